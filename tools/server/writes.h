/* Sends the write commands of raftkv's clients to the leader, in batches.
 *
 * A lane is a Raft client session with one batch in flight. Clients queue at a
 * lane, each with a run of consecutive commands; the next batch is made of the
 * first runs that fit. A batch is sent again if the leader changes or does not
 * answer; its session ensures that it is applied once. Each connection keeps to
 * one lane, so a command that timed out is not applied after its later ones. */
#ifndef SERVER_WRITES_H
#define SERVER_WRITES_H

#include "raft/raft.h"
#include "tools/server/batch.h"
#include "tools/server/queue.h"

#define WRITES_LANES 4u /* on each server */

struct server;

/* Consecutive commands of one client. All zero is an empty run. */
struct writes_run {
    struct buffer commands; /* encoded; emptied when put into a batch */
    uint32_t n_commands;
    struct batch_needs needs; /* the batch format and reply room it needs */
    bool is_sent;             /* it was put into a batch */
    uint32_t n_before;        /* commands of others before it in its batch */
};

/* One session with the leader, and the clients that write through it. */
struct writes_lane {
    struct queue waiting; /* clients whose runs are not sent yet */
    struct queue sent;    /* those that still wait for `batch`, in its order */
    struct buffer batch;  /* empty if none is in flight */
    uint64_t session;     /* the session's id; 0: none yet */
    uint64_t sequence;    /* the number of `batch` in that session */
    raft_id leader;       /* the server that got the last request */
    uint64_t term;        /* the term in which it was sent last */
    uint64_t retry_us;    /* monotonic time at which to resend */
    uint64_t moved_us;    /* monotonic time when a batch was last applied */
    bool skipped_entries; /* a snapshot was installed since the batch began,
                             and may hide that the batch was applied */
};

/* Adds a command, as batch_command() and its arguments make it. Returns false
 * if the run is full, which an empty one never is. */
bool writes_extend(struct writes_run *run, struct slice command);
void writes_clear(struct writes_run *run); /* empties the run for reuse */

/* Queues the client's run, until requests_reply() or requests_fail(). */
void writes_wait(struct server *server, struct kv_client *client);

/* Submits a command of the server itself, and drops its reply. The command is
 * dropped if the first lane has a batch in flight. */
void writes_offer(struct server *server, struct slice command);

/* Sends each lane's next batch or session request, or resends it if due. */
void writes_send(struct server *server);

/* Handles the leader's reply, of `kind` PEERS_OPENED, _APPLIED or _REFUSED. */
void writes_receive(struct server *server, uint8_t kind, struct slice frame);

/* Hands `replies` to the waiting clients if the applied entry is a lane's. */
void writes_applied(struct server *server, const struct raft_entry *entry,
                    struct slice replies);

/* Resends each batch, because an installed snapshot may have covered it. */
void writes_restored(struct server *server);

/* Fails the clients whose commands were sent, because the node has stopped. */
void writes_reset(struct server *server);

#endif
