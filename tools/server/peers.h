/* TCP links between raftkv servers. Each server connects to each other one, and
 * only sends on that link. Replies come over the other server's link.
 *
 * A link begins with a greeting, the Redis request RAFTKV LINK VERSION CLUSTER
 * FROM TO ADDRESS: the protocol version, the decimal ids of the cluster, sender
 * and receiver, and the sender's address. After the reply +OK follow frames:
 * the payload's size in 4 bytes, the kind in one, and the payload. A lane is
 * the index of one of the Raft client sessions that carry a server's writes. */
#ifndef SERVER_PEERS_H
#define SERVER_PEERS_H

#include <uv.h>

#include "raft/raft.h"
#include "tools/server/buffer.h"

enum peers_kind {
    PEERS_MESSAGE = 1, /* a message of the Raft node */
    PEERS_PROPOSAL,    /* to the leader: a lane (4 bytes), session, sequence (8
                          each), commands */
    PEERS_SESSION,     /* to the leader: a lane needs a session */
    PEERS_OPENED,      /* from the leader: lane, session, 8 unused bytes */
    PEERS_APPLIED,     /* from the leader: lane, session, sequence, replies */
    PEERS_REFUSED,     /* from the leader: a lane that has to ask again */
    PEERS_REFUSED_BY,  /* to all: the id and term of a leader whose port
                          refused the sender's TCP connection */
};

#define PEERS_MAX_FRAME ((size_t)32 << 20) /* bytes of payload */

struct server;
struct peers_link;

struct peer { /* another server, in a list that is sorted by id */
    struct peer *next;
    raft_id id;
    char address[64];
    struct peers_link *link; /* the outgoing connection, or NULL */
    bool is_up;              /* the greeting was accepted */
    struct buffer queue;     /* frames that are not yet written */
    uint64_t retry_us;       /* monotonic time at which to connect again */
    uint64_t lost_us;        /* when its last accepted link was lost */
    char problem[200];       /* the error that was printed last */
};

/* The header of a Raft message that waits for a disk write. */
struct peers_deferred {
    uint64_t after_write; /* the id of the write that must be durable */
    raft_id to;
    size_t size; /* bytes of the message */
};

struct peers {
    struct peer *first;     /* the list of the other servers */
    struct buffer deferred; /* each a struct peers_deferred and the message */
};

/* Adds the other servers with their last known addresses. */
void peers_open(struct server *server);

/* Queues a frame. If there is no link, or its queue is full, the frame is
 * dropped, as the network might have dropped it. */
void peers_send(struct server *server, raft_id to, enum peers_kind kind,
                struct slice bytes);

/* Sends a Raft message once the write with the id `after_write` is durable. */
void peers_defer(struct server *server, raft_id to, uint64_t after_write,
                 struct slice message);

/* Sends the deferred messages whose writes have become durable. */
void peers_release(struct server *server);

/* Drops the deferred messages, because the disk has failed. */
void peers_reset(struct server *server);

/* Updates the list after a change of the state machine's servers. */
void peers_learn(struct server *server);

/* Connects where there is no link. */
void peers_tick(struct server *server);

/* Reconnects links older than 1 s, to learn if this server was removed. */
void peers_renew(struct server *server);

/* Writes what was queued. */
void peers_flush(struct server *server);

/* Answers the greeting of another server, given its words from VERSION on.
 * Returns its id, or RAFT_NONE if it is refused. */
raft_id peers_greet(struct server *server, const struct slice *words, size_t n,
                    struct buffer *reply);

/* Handles the complete frames in `bytes`, and returns the bytes consumed, or
 * more than `bytes.size` if a frame is too large. */
size_t peers_receive(struct server *server, raft_id from, struct slice bytes);

#endif
