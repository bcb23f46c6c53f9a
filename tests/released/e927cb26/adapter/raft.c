/* The Raft of raft.h. Each change first takes its memory, then saves, and only
 * then changes the state, so an error leaves the server as it was. */
#include "raft.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

static uint64_t min(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t max(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static void *copy(struct raft *raft, const void *bytes, size_t size)
{
    void *memory = raft->host.resize(NULL, size + 1);
    if (memory != NULL && size > 0) {
        memcpy(memory, bytes, size);
    }
    return memory;
}

/* A message that cannot be sent is like a lost one. */
static bool send_to(struct raft *raft, uint32_t to, struct message message)
{
    message.term = raft->term;
    return raft->host.send(raft->host.user, to, &message);
}

static void reset_election_timer(struct raft *raft)
{
    uint64_t jitter_us = (uint64_t)rand() % raft->timeout_us;
    raft->host.set_timer(raft->host.user, raft->timeout_us + jitter_us);
}

static bool set_vote(struct raft *raft, uint64_t term, uint32_t vote)
{
    if (!raft->host.save_vote(raft->host.user, term, vote)) {
        return false;
    }
    raft->term = term;
    raft->vote = vote;
    return true;
}

static void step_down(struct raft *raft)
{
    if (raft->state == LEADER) {
        reset_election_timer(raft);
    }
    raft->state = FOLLOWER;
    raft->leader = 0;
}

/* --- the log -------------------------------------------------------------- */

static struct entry *entry_at(const struct raft *raft, uint64_t index)
{
    return &raft->log[index - raft->snapshot.index - 1];
}

static uint64_t term_at(const struct raft *raft, uint64_t index)
{
    return index == raft->snapshot.index ? raft->snapshot.term
                                         : entry_at(raft, index)->term;
}

static bool has_entry(const struct raft *raft, uint64_t index, uint64_t term)
{
    return index < raft->snapshot.index ||
           (index <= raft->last_index && term_at(raft, index) == term);
}

/* Finds the roles after the entry `last`, and returns the last change's index.
 */
static uint64_t find_roles(const struct raft *raft, uint64_t last,
                           struct roles *roles)
{
    uint64_t change_index = 0;
    *roles = raft->snapshot.roles;
    for (uint64_t index = raft->snapshot.index + 1; index <= last; index++) {
        if (entry_at(raft, index)->is_change) {
            const struct change *change = entry_at(raft, index)->data;
            roles->of[change->server] = change->role;
            change_index = index;
        }
    }
    return change_index;
}

static void drop_entries(struct raft *raft, uint64_t first_index)
{
    while (raft->last_index >= first_index) {
        free((void *)entry_at(raft, raft->last_index--)->data);
    }
}

/* Makes room for the entry, and replaces its data with a copy. */
static bool prepare_entry(struct raft *raft, struct entry *entry)
{
    size_t length = (size_t)(raft->last_index - raft->snapshot.index);
    struct entry *log =
        raft->host.resize(raft->log, (length + 1) * sizeof *log);
    if (log == NULL) {
        return false;
    }
    raft->log = log;
    entry->data = copy(raft, entry->data, entry->size);
    return entry->data != NULL;
}

static void put_entry(struct raft *raft, uint64_t index, struct entry entry)
{
    drop_entries(raft, index);
    *entry_at(raft, ++raft->last_index) = entry;
    if (entry.is_change || index <= raft->change_index) {
        raft->change_index = find_roles(raft, index, &raft->roles);
    }
}

static bool store_entry(struct raft *raft, uint64_t index, struct entry entry)
{
    if (!prepare_entry(raft, &entry)) {
        return false;
    }
    if (!raft->host.save_entry(raft->host.user, index, &entry)) {
        free((void *)entry.data);
        return false;
    }
    put_entry(raft, index, entry);
    return true;
}

static void commit(struct raft *raft, uint64_t last)
{
    while (raft->commit_index < last) {
        uint64_t index = ++raft->commit_index;
        raft->host.apply(raft->host.user, index, entry_at(raft, index));
    }
}

/* --- snapshots ------------------------------------------------------------ */

/* Saves the snapshot, and replaces its image with a copy. */
static bool store_snapshot(struct raft *raft, struct snapshot *snapshot,
                           bool keeps_log)
{
    void *image = copy(raft, snapshot->image, snapshot->size);
    if (image == NULL ||
        !raft->host.save_snapshot(raft->host.user, snapshot, keeps_log)) {
        free(image);
        return false;
    }
    snapshot->image = image;
    return true;
}

static void replace_log(struct raft *raft, const struct snapshot *snapshot)
{
    drop_entries(raft, raft->snapshot.index + 1);
    free((void *)raft->snapshot.image);
    raft->snapshot = *snapshot;
    raft->roles = snapshot->roles;
    raft->change_index = 0;
    raft->commit_index = raft->last_index = snapshot->index;
    if (snapshot->index > 0) {
        raft->host.restore(raft->host.user, snapshot);
    }
}

void raft_compact(struct raft *raft, uint64_t index, const void *image,
                  size_t size)
{
    struct snapshot own = {term_at(raft, index), index, .image = image,
                           .size = size};
    find_roles(raft, index, &own.roles);
    if (!store_snapshot(raft, &own, true)) {
        return;
    }
    for (uint64_t each = raft->snapshot.index + 1; each <= index; each++) {
        free((void *)entry_at(raft, each)->data);
    }
    memmove(raft->log, entry_at(raft, index + 1),
            (size_t)(raft->last_index - index) * sizeof *raft->log);
    free((void *)raft->snapshot.image);
    raft->snapshot = own;
}

/* --- the leader ----------------------------------------------------------- */

static bool send_entries(struct raft *raft, uint32_t to)
{
    uint64_t before = max(raft->peers[to].next_index - 1, raft->snapshot.index);
    struct message request = {APPEND, .log_term = term_at(raft, before),
                              .log_index = before,
                              .commit_index = raft->commit_index};
    if (raft->peers[to].next_index <= raft->snapshot.index) {
        request.type = INSTALL;
        request.snapshot = &raft->snapshot;
    } else if (before < raft->last_index) {
        request.entries = entry_at(raft, before + 1);
        request.n_entries = (size_t)min(raft->last_index - before, MAX_ENTRIES);
    }
    return send_to(raft, to, request);
}

static void replicate(struct raft *raft)
{
    raft->host.set_timer(raft->host.user, raft->heartbeat_us);
    for (uint32_t id = 1; id <= raft->n_servers; id++) {
        if (id != raft->me && raft->roles.of[id] != ABSENT) {
            send_entries(raft, id);
        }
    }
}

/* Returns whether most voters have the entry or, for 0, have voted. */
static bool has_majority(const struct raft *raft, uint64_t index)
{
    int lead = 0;
    for (uint32_t id = 1; id <= raft->n_servers; id++) {
        const struct peer *peer = &raft->peers[id];
        bool counts = index > 0 ? peer->match_index >= index : peer->has_voted;
        if (raft->roles.of[id] == VOTER) {
            lead += counts ? 1 : -1;
        }
    }
    return lead > 0;
}

/* A server is needed until its removal is committed (dissertation, 4.2.2). */
static bool may_lead(const struct raft *raft)
{
    struct roles committed = raft->roles;
    if (raft->change_index > raft->commit_index) {
        find_roles(raft, raft->change_index - 1, &committed);
    }
    return raft->roles.of[raft->me] == VOTER || committed.of[raft->me] == VOTER;
}

static void advance_commit_index(struct raft *raft)
{
    uint64_t index = raft->commit_index;
    while (index < raft->last_index && has_majority(raft, index + 1)) {
        index++;
    }
    if (term_at(raft, index) == raft->term) {
        commit(raft, index);
    }
}

static bool is_transferring(const struct raft *raft)
{
    return raft->now_us < raft->transfer_end_us;
}

static uint64_t append(struct raft *raft, struct entry entry)
{
    if (raft->state != LEADER || is_transferring(raft) ||
        !store_entry(raft, raft->last_index + 1, entry)) {
        return 0;
    }
    raft->peers[raft->me].match_index = raft->last_index;
    advance_commit_index(raft);
    replicate(raft);
    return raft->last_index;
}

uint64_t raft_submit(struct raft *raft, const void *command, size_t size)
{
    return append(raft, (struct entry){raft->term, false, command, size});
}

uint64_t raft_change(struct raft *raft, struct change change)
{
    if (raft->change_index > raft->commit_index ||
        term_at(raft, raft->commit_index) != raft->term) {
        return 0;
    }
    return append(raft,
                  (struct entry){raft->term, true, &change, sizeof change});
}

/* Returns the other voter with the longest log, or 0. */
static uint32_t best_successor(const struct raft *raft)
{
    uint32_t best = 0;
    for (uint32_t id = 1; id <= raft->n_servers; id++) {
        if (id != raft->me && raft->roles.of[id] == VOTER &&
            raft->peers[id].match_index >= raft->peers[best].match_index) {
            best = id;
        }
    }
    return best;
}

bool raft_transfer(struct raft *raft, uint32_t to)
{
    to = to != 0 ? to : best_successor(raft);
    if (raft->state != LEADER || to == 0 || is_transferring(raft)) {
        return false;
    }
    raft->successor = to;
    raft->transfer_end_us = raft->now_us + raft->timeout_us;
    send_entries(raft, to);
    return true;
}

/* A new leader's no-op is tried again until it is stored. */
static void beat(struct raft *raft)
{
    if (term_at(raft, raft->last_index) == raft->term ||
        raft_submit(raft, NULL, 0) == 0) {
        replicate(raft);
    }
}

static void on_appended(struct raft *raft, uint32_t from,
                        const struct message *reply)
{
    struct peer *peer = &raft->peers[from];
    if (raft->state != LEADER || reply->term != raft->term) {
        return;
    }
    if (reply->ok) {
        peer->match_index = max(peer->match_index, reply->log_index);
        advance_commit_index(raft);
    }
    peer->next_index = max(peer->match_index, reply->log_index) + 1;
    if (!may_lead(raft)) {
        step_down(raft);
    } else if (is_transferring(raft) && from == raft->successor &&
               peer->match_index == raft->last_index) {
        send_to(raft, from, (struct message){.type = TIMEOUT_NOW});
    }
}

/* --- the follower --------------------------------------------------------- */

/* Returns whether the log now has all that the request covers. */
static bool merge(struct raft *raft, const struct message *request)
{
    if (!has_entry(raft, request->log_index, request->log_term)) {
        if (request->type != INSTALL) {
            return false;
        }
        struct snapshot sent = *request->snapshot;
        if (!store_snapshot(raft, &sent, false)) {
            return false;
        }
        replace_log(raft, &sent);
    }
    for (size_t i = 0; i < request->n_entries; i++) {
        uint64_t index = request->log_index + 1 + i;
        if (!has_entry(raft, index, request->entries[i].term) &&
            !store_entry(raft, index, request->entries[i])) {
            return false;
        }
    }
    return true;
}

static void on_append(struct raft *raft, uint32_t from,
                      const struct message *request)
{
    struct message reply = {APPENDED, .log_index = raft->commit_index};
    if (request->term == raft->term) {
        raft->state = FOLLOWER;
        raft->leader = from;
        raft->heard_us = raft->now_us;
        reset_election_timer(raft);
        reply.ok = merge(raft, request);
    }
    if (reply.ok) {
        reply.log_index = request->log_index + request->n_entries;
        commit(raft, min(request->commit_index, reply.log_index));
    }
    send_to(raft, from, reply);
}

/* --- elections ------------------------------------------------------------ */

static void count_vote(struct raft *raft, uint32_t voter)
{
    raft->peers[voter].has_voted = true;
    if (has_majority(raft, 0)) {
        raft->state = LEADER;
        raft->leader = raft->me;
        raft->transfer_end_us = 0;
        beat(raft);
    }
}

static void campaign(struct raft *raft, bool is_asked)
{
    reset_election_timer(raft);
    if (!may_lead(raft) || !set_vote(raft, raft->term + 1, raft->me)) {
        return;
    }
    raft->state = CANDIDATE;
    raft->leader = 0;

    uint64_t last = raft->last_index;
    struct message request = {REQUEST_VOTE, .log_term = term_at(raft, last),
                              .log_index = last, .ok = is_asked};
    for (uint32_t id = 1; id <= raft->n_servers; id++) {
        raft->peers[id] = (struct peer){.next_index = last + 1};
        if (id != raft->me && raft->roles.of[id] == VOTER) {
            send_to(raft, id, request);
        }
    }
    count_vote(raft, raft->me);
}

static void on_request_vote(struct raft *raft, uint32_t from,
                            const struct message *request)
{
    uint64_t last_term = term_at(raft, raft->last_index);
    bool is_up_to_date = request->log_term != last_term
                             ? request->log_term > last_term
                             : request->log_index >= raft->last_index;
    struct message reply = {.type = VOTE};
    if (request->term == raft->term && is_up_to_date &&
        (raft->vote == 0 || raft->vote == from)) {
        reply.ok = set_vote(raft, raft->term, from);
        reset_election_timer(raft);
    }
    send_to(raft, from, reply);
}

/* A removed server must not depose a leader (dissertation, 4.2.3). */
static bool is_disruption(const struct raft *raft, uint32_t from,
                          const struct message *message)
{
    bool has_leader =
        raft->state == LEADER ||
        (raft->leader != 0 && raft->now_us - raft->heard_us < raft->timeout_us);
    return message->type == REQUEST_VOTE && !message->ok && has_leader &&
           raft->roles.of[from] != VOTER;
}

/* --- the server ----------------------------------------------------------- */

void raft_start(struct raft *raft, const struct snapshot *snapshot)
{
    struct snapshot own = *snapshot;
    own.image = copy(raft, own.image, own.size);
    if (own.image == NULL) {
        abort();
    }
    replace_log(raft, &own);
    reset_election_timer(raft);
}

void raft_load(struct raft *raft, const struct entry *entry)
{
    struct entry own = *entry;
    if (!prepare_entry(raft, &own)) {
        abort();
    }
    put_entry(raft, raft->last_index + 1, own);
}

void raft_close(struct raft *raft)
{
    drop_entries(raft, raft->snapshot.index + 1);
    free(raft->log);
    free((void *)raft->snapshot.image);
}

void raft_timeout(struct raft *raft)
{
    if (raft->state == LEADER) {
        beat(raft);
    } else {
        campaign(raft, false);
    }
}

void raft_receive(struct raft *raft, uint32_t from,
                  const struct message *message)
{
    if (message->term > raft->term) {
        if (is_disruption(raft, from, message) ||
            !set_vote(raft, message->term, 0)) {
            return;
        }
        step_down(raft);
    }
    bool is_current = message->term == raft->term;
    switch (message->type) {
    case REQUEST_VOTE:
        on_request_vote(raft, from, message);
        break;
    case VOTE:
        if (raft->state == CANDIDATE && is_current && message->ok) {
            count_vote(raft, from);
        }
        break;
    case APPEND:
    case INSTALL:
        on_append(raft, from, message);
        break;
    case APPENDED:
        on_appended(raft, from, message);
        break;
    case TIMEOUT_NOW:
        if (is_current) {
            campaign(raft, true);
        }
        break;
    }
}
