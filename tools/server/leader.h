/* The leader's side of writes. It proposes each server's batches of commands to
 * the Raft node, and sends that server the outcome as soon as they are applied.
 * A server writes through several lanes: each is a Raft client session with at
 * most one batch in flight. */
#ifndef SERVER_LEADER_H
#define SERVER_LEADER_H

#include "raft/raft.h"
#include "tools/server/buffer.h"

struct server;

/* A pending request of a lane: to open a session, or to append a batch. */
struct leader_request {
    raft_id from;  /* the requesting server; RAFT_NONE: the slot is free */
    uint32_t lane; /* the lane's index on that server */
    struct raft_position opening; /* log position of the new session */
    uint64_t session;             /* the id of the batch's session */
    uint64_t sequence;            /* the batch's number in that session */
    struct raft_position entry;   /* where that batch was added to the log */
};

#define LEADER_REQUESTS 64u /* slots, for all lanes of all servers */

/* Asks the Raft node to append a lane's batch. */
void leader_propose(struct server *server, raft_id from, uint32_t lane,
                    uint64_t session, uint64_t sequence, struct slice commands);

/* Handles a lane's message `frame`, of `kind` PEERS_SESSION or PEERS_PROPOSAL
 * (see peers.h): asks the Raft node for a session, or to append a batch. */
void leader_receive(struct server *server, raft_id from, uint8_t kind,
                    struct slice frame);

/* Handle the Raft node's decision on a request: it is in the log at `position`,
 * or refused. `tag` names the server and lane (server_tag() in server.h). */
void leader_accepted(struct server *server, uint64_t tag,
                     struct raft_position position);
void leader_rejected(struct server *server, uint64_t tag);

/* Tells the lane, if any, that waits for the entry at `index` that it is
 * applied. `replies` has the results of the entry's commands. */
void leader_applied(struct server *server, uint64_t index,
                    const struct raft_entry *entry, struct slice replies);

#endif
