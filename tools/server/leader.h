/* The leader's side of writes. It proposes each server's batches of commands to
 * the Raft node, and sends that server the outcome as soon as they are applied.
 * A lane is one of a server's client sessions (writes.h). */
#ifndef SERVER_LEADER_H
#define SERVER_LEADER_H

#include "raft/raft.h"
#include "tools/server/buffer.h"

struct server;

/* A pending request of a lane: to open a session, or to append a batch. */
struct leader_request {
    raft_id from; /* RAFT_NONE: the slot is free */
    uint32_t lane;
    struct raft_position opening; /* the entry that opens the session */
    uint64_t session;             /* the session and sequence of a batch */
    uint64_t sequence;
    struct raft_position entry; /* where that batch was added to the log */
};

#define LEADER_REQUESTS 64u /* slots, for all lanes of all servers */

struct leader {
    struct leader_request requests[LEADER_REQUESTS];
};

/* Ask the Raft node for a new session, or to append a batch, for a lane. */
void leader_open_session(struct server *server, raft_id from, uint32_t lane);
void leader_propose(struct server *server, raft_id from, uint32_t lane,
                    uint64_t session, uint64_t sequence, struct slice commands);

/* Decodes a PEERS_SESSION or PEERS_PROPOSAL, and calls a function above. */
void leader_receive(struct server *server, raft_id from, uint8_t kind,
                    struct slice frame);

/* Handle the Raft node's decision on the request with this server_tag(). */
void leader_accepted(struct server *server, uint64_t tag,
                     struct raft_position position);
void leader_rejected(struct server *server, uint64_t tag);

/* Notes that an entry was applied, with these replies. */
void leader_applied(struct server *server, uint64_t index,
                    const struct raft_entry *entry, struct slice replies);

#endif
