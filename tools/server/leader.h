/* What a leader does for the writes of all servers, its own among them: it
 * hands them to the node, and tells each server what became of them as soon as
 * it has applied them itself. So a server need not wait for the
 * next message of the node, which would bring the same news. */
#ifndef SERVER_LEADER_H
#define SERVER_LEADER_H

#include "raft/raft.h"
#include "tools/server/buffer.h"

struct server;

/* What a lane (writes.h) of a server is waiting for. */
struct leader_wish {
    raft_id from; /* RAFT_NONE: a free place */
    uint32_t lane;
    struct raft_position opening; /* the entry that opens its session; or ... */
    uint64_t session;             /* ... the session and sequence of a batch */
    uint64_t sequence;
    struct raft_position entry; /* where that batch was added to the log */
};

#define LEADER_WISHES 64u

struct leader {
    struct leader_wish wishes[LEADER_WISHES];
};

void leader_open_session(struct server *server, raft_id from, uint32_t lane);
void leader_propose(struct server *server, raft_id from, uint32_t lane,
                    uint64_t session, uint64_t sequence, struct slice commands);

/* The same, as another server sent it. */
void leader_receive(struct server *server, raft_id from, uint8_t kind,
                    struct slice frame);

/* The node's answer to one of them. */
void leader_accepted(struct server *server, uint64_t tag,
                     struct raft_position position);
void leader_rejected(struct server *server, uint64_t tag);

/* An entry was applied, with these answers. */
void leader_applied(struct server *server, uint64_t index,
                    const struct raft_entry *entry, struct slice answers);

#endif
