/* The parts of raftsim's adapter for libraft that differ between 0.15 and 0.22.
 *
 * 0.22 has a new interface, raft_step(), and keeps that of 0.15 as a layer on
 * top of it. The adapter uses the old interface with both versions. */

#include <raft.h>

#include "tools/nodes/libraft.h"

#ifdef RAFT_VERSION_NUMBER /* 0.22 */

/* Without a tracer, libraft does not format its traces. A leader refuses
 * commands if a majority reports little room on disk, which no node here
 * does. */
void libraft_version_init(struct libraft *self)
{
    self->raft.tracer = NULL;
    raft_set_capacity_threshold(&self->raft, 0);
}

/* libraft counts entries, not messages. Its own default is never raised. */
void libraft_version_limit_inflight(struct libraft *self)
{
    uint64_t entries = (uint64_t)self->options.max_inflight_messages *
                       self->options.max_entries_per_message;
    if (entries < self->raft.max_inflight_entries) {
        raft_set_max_inflight_entries(&self->raft, (unsigned)entries);
    }
}

static void run_callback(struct raft_apply *req)
{
    switch (req->type) {
    case RAFT_COMMAND:
        req->cb(req, req->status, req->result);
        return;
    case RAFT_BARRIER:
        ((struct raft_barrier *)req)
            ->cb((struct raft_barrier *)req, req->status);
        return;
    case RAFT_CHANGE:
        ((struct raft_change *)req)->cb((struct raft_change *)req, req->status);
        return;
    default:
        ((struct raft_transfer *)req)->cb((struct raft_transfer *)req);
        return;
    }
}

/* Requests that are done wait in a ring, linked by their `queue`: next and
 * previous. The function that calls back for them is not exported. It belongs
 * to libraft's own network code, which calls it after each event. */
void libraft_version_run_callbacks(struct libraft *self)
{
    void **ring = self->raft.legacy.requests;
    while (ring[0] != ring) {
        void **first = ring[0];
        void **second = first[0];
        ring[0] = second;
        second[1] = ring;
        run_callback((struct raft_apply *)((char *)first -
                                           offsetof(struct raft_apply, queue)));
    }
}

/* The trail is a ring with one record for each term of the log. */
static unsigned last_record(const struct raft_trail *trail)
{
    return (trail->back + trail->size - 1) % trail->size;
}

/* A leader's snapshot waits while the server takes one itself, but it is
 * already the end of the log in memory. And within a step, the library cannot
 * be asked while a new record lacks its index. */
uint64_t libraft_version_last(const struct libraft *self)
{
    const struct raft_trail *trail = &self->raft.trail;
    bool is_unsettled = self->is_in_step && trail->front != trail->back &&
                        trail->records[last_record(trail)].index == 0;
    return self->raft.legacy.snapshot_pending != NULL || is_unsettled
               ? self->answers.end
               : raft_last_index((struct raft *)&self->raft);
}

/* A heartbeat can commit that waiting snapshot, which says nothing about the
 * old log unless libraft applies it. An index beyond the snapshot is wrong for
 * either log, so it is shown. */
uint64_t libraft_version_commit_index(const struct libraft *self)
{
    const struct raft *raft = &self->raft;
    bool is_of_snapshot =
        raft->legacy.snapshot_pending != NULL &&
        raft->commit_index > raft->last_applied &&
        raft->commit_index <= raft_last_index((struct raft *)raft);
    return is_of_snapshot ? raft->last_applied : raft->commit_index;
}

/* Within a step, the adapter may have no copy of the last entry yet. */
uint64_t libraft_version_last_term(const struct libraft *self, uint64_t last)
{
    const struct raft_trail *trail = &self->raft.trail;
    uint64_t term = libraft_log_term(self, last);
    return term == 0 && self->is_in_step && trail->front != trail->back
               ? trail->records[last_record(trail)].term
               : term;
}

void libraft_version_clear_queue(struct libraft *self)
{
    for (unsigned i = 0; i < self->raft.n_messages_cap; i++) {
        self->raft.messages[i].type = 0;
    }
}

/* Entries and snapshots get into a message only when the library sends it. */
static bool is_complete(const struct raft_message *message)
{
    switch (message->type) {
    case RAFT_APPEND_ENTRIES:
        return message->append_entries.n_entries == 0;
    case RAFT_APPEND_ENTRIES_RESULT:
    case RAFT_REQUEST_VOTE:
    case RAFT_REQUEST_VOTE_RESULT:
    case RAFT_TIMEOUT_NOW:
        return true;
    default:
        return false;
    }
}

void libraft_version_send_queue(struct libraft *self)
{
    for (unsigned i = 0; i < self->raft.n_messages_cap; i++) {
        if (is_complete(&self->raft.messages[i])) {
            struct raft_io_send *req = raft_calloc(1, sizeof *req);
            self->io.send(&self->io, req, &self->raft.messages[i], NULL);
        }
    }
}

/* An answer to the leader of an older term has an uninitialized last_log_index,
 * which would keep a run from repeating. */
void libraft_version_send(const struct libraft *self,
                          struct raft_message *message)
{
    if (message->type == RAFT_APPEND_ENTRIES_RESULT &&
        message->append_entries_result.term > self->message_term) {
        message->append_entries_result.last_log_index = 0;
    }
}

#else /* 0.15 */

static void no_trace(struct raft_tracer *tracer, const char *file, int line,
                     const char *message)
{
    (void)tracer;
    (void)file;
    (void)line;
    (void)message;
}

void libraft_version_init(struct libraft *self)
{
    self->tracer.emit = no_trace;
    self->raft.tracer = &self->tracer;
}

void libraft_version_limit_inflight(struct libraft *self)
{
    (void)self;
}

void libraft_version_run_callbacks(struct libraft *self)
{
    (void)self;
}

uint64_t libraft_version_last(const struct libraft *self)
{
    return raft_last_index((struct raft *)&self->raft);
}

uint64_t libraft_version_commit_index(const struct libraft *self)
{
    return self->raft.commit_index;
}

uint64_t libraft_version_last_term(const struct libraft *self, uint64_t last)
{
    return libraft_log_term(self, last);
}

void libraft_version_clear_queue(struct libraft *self)
{
    (void)self;
}

void libraft_version_send_queue(struct libraft *self)
{
    (void)self;
}

void libraft_version_send(const struct libraft *self,
                          struct raft_message *message)
{
    (void)self;
    (void)message;
}

#endif
