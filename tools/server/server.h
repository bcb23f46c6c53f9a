/* A raftkv key-value server: a Raft node and its I/O. All of it runs in one
 * libuv loop, except for the disk (store.h).
 *
 *   clients.c    connections, and the memory that they hold
 *   requests.c   a connection's requests, in their order
 *   commands.c   what a request asks for, and transactions
 *   writes.c     commands on their way to the leader and back, in batches
 *   leader.c     the leader's side of the writes of all servers
 *   reads.c      GETs that wait until this server may answer them
 *   node.c       the node: its inputs, and its outputs carried out
 *   machine.c    the state machine
 *   store.c      the disk
 *   peers.c      links to the other servers
 *   members.c    servers that join or leave
 *   failover.c   what happens when the leader's process dies
 *
 * In each round of the loop, callbacks take in what came and pass it to the
 * node; server_flush() then gives the node, in one piece, what clients asked
 * for, and sends what there is to send. */
#ifndef SERVER_SERVER_H
#define SERVER_SERVER_H

#include <uv.h>

#include "tools/server/clients.h"
#include "tools/server/failover.h"
#include "tools/server/leader.h"
#include "tools/server/machine.h"
#include "tools/server/peers.h"
#include "tools/server/reads.h"
#include "tools/server/store.h"

/* A client gets an error if the cluster makes no progress for this time. */
#define SERVER_TIMEOUT_US ((uint64_t)5000000)

/* The reason in the error that clients get after a disk failure. */
#define SERVER_DISK_FAILED "the disk of this server has failed"

/* The limit on Raft client sessions: far more than all servers use at once. */
#define SERVER_SESSIONS 1024u

struct server {
    uv_loop_t loop;
    struct folder folder;           /* the data directory */
    struct table_metadata metadata; /* its ids and addresses, as stored */
    bool trusts_network;            /* any user and machine may connect */

    /* `raft` and `store` are NULL from a disk failure until the restart. */
    struct raft *raft;
    struct store *store;        /* the disk thread */
    struct raft_view view;      /* the node's state after its latest input */
    struct store_status disk;   /* the disk thread's status, as last polled */
    uint64_t disk_retry_us;     /* when to reopen a failed disk */
    bool has_logged_corruption; /* a damaged Raft message was logged */

    struct machine machine;  /* the replicated state machine */
    uint64_t peers_version;  /* machine.n_changes when `peers` was updated */
    uint64_t log_bytes;      /* log bytes applied since the last snapshot */
    uint64_t keep_from;      /* first log index that compaction will keep */
    uint64_t next_keep_from; /* the next `keep_from`, after 4 MiB of log */
    uint64_t recent_bytes;   /* log bytes applied from `next_keep_from` on */

    struct clients clients;   /* incoming connections */
    struct reads reads;       /* GETs that wait for a ReadIndex query */
    struct peers peers;       /* outgoing links to the other servers */
    struct failover failover; /* reports that the leader's process is dead */

    struct writes_lane lanes[WRITES_LANES]; /* its writes, for the leader */
    struct leader_request proposed[LEADER_REQUESTS]; /* all, while it leads */

    uint64_t leaving_since_us; /* when a signal asked it to stop, or 0 */
    uv_timer_t deadline;       /* the node's timer */
    uint64_t deadline_us;      /* when that timer is due */
    uv_timer_t tick;           /* drives the periodic ..._tick() functions */
    uv_async_t disk_wakeup;    /* wakes the loop on a commit or disk failure */
    uv_prepare_t flush;        /* calls server_flush() in each round */
    uv_signal_t signals[2];    /* SIGTERM and SIGINT */
};

/* The kind of input that a reply of the node belongs to. */
enum server_tag {
    SERVER_PROPOSAL, /* a batch of writes */
    SERVER_SESSION,  /* opening a client session */
    SERVER_READ,     /* a ReadIndex query */
    SERVER_CHANGE,   /* a membership change */
    SERVER_TRANSFER, /* a leadership transfer */
};

/* Returns the tag that matches a Raft input to its reply. `from` is the server
 * that asks, or 0 for a read. `slot` (< 256) is its lane (writes.h) for a
 * proposal or session, else 0. The caller ORs a read's number into the tag. */
uint64_t server_tag(enum server_tag kind, raft_id from, uint32_t slot);

uint64_t server_now_us(void); /* monotonic; the clock of all _us instants */

/* Gives the node an input, and carries out its outputs. Must not be called
 * while an output is carried out. */
void server_step(struct server *server, struct raft_input *input);

/* Serves until a signal or the cluster ends it, and returns the exit code. The
 * folder must be open, `metadata` must be its own, and `socket` must listen. */
int server_run(struct server *server, int socket);

/* Serves clients, and sends queued writes, reads and messages. */
void server_flush(struct server *server);

/* Handles a message from another server. `kind` is an enum peers_kind. */
void server_receive(struct server *server, raft_id from, uint8_t kind,
                    struct slice frame);

/* Ends this server, because the cluster has removed it. */
void server_end(struct server *server);

/* Prints a line for the operator. */
__attribute__((format(printf, 2, 3))) void
server_log(const struct server *server, const char *format, ...);

#endif
