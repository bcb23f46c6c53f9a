/* The leader's part in the writes of all servers, including its own. It hands
 * them to the node, and sends each server the outcome as soon as it has applied
 * them. So a server need not wait for the node's next message. */
#ifndef SERVER_LEADER_H
#define SERVER_LEADER_H

#include "raft/raft.h"
#include "tools/server/buffer.h"

struct server;

/* A request that a lane (writes.h) of a server is waiting for. */
struct leader_request {
    raft_id from; /* RAFT_NONE: the slot is free */
    uint32_t lane;
    struct raft_position
        opening;      /* the entry that opens its session, if it asks for one */
    uint64_t session; /* otherwise the session and sequence of a batch */
    uint64_t sequence;
    struct raft_position entry; /* where that batch was added to the log */
};

#define LEADER_REQUESTS 64u

struct leader {
    struct leader_request requests[LEADER_REQUESTS];
};

void leader_open_session(struct server *server, raft_id from, uint32_t lane);
void leader_propose(struct server *server, raft_id from, uint32_t lane,
                    uint64_t session, uint64_t sequence, struct slice commands);

/* Takes one of these requests as another server has sent it. */
void leader_receive(struct server *server, raft_id from, uint8_t kind,
                    struct slice frame);

/* Take the node's reply to a request. */
void leader_accepted(struct server *server, uint64_t tag,
                     struct raft_position position);
void leader_rejected(struct server *server, uint64_t tag);

/* Notes that an entry was applied, with these replies. */
void leader_applied(struct server *server, uint64_t index,
                    const struct raft_entry *entry, struct slice replies);

#endif
