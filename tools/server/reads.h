/* Linearizable reads. This server answers a GET itself, once the node has
 * confirmed that its state machine is as new as any reply that a client got
 * before the GET came.
 *
 * Queries (ReadIndex) are numbered. A client needs the success of any query
 * made after its GETs came. So clients share queries, and any later query makes
 * up for one that fails. */
#ifndef SERVER_READS_H
#define SERVER_READS_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/server/queue.h"

struct server;

struct reads {
    struct queue waiting; /* clients, sorted by the query they need */
    uint64_t asked;       /* the number of the latest query */
    bool was_rejected;    /* query `asked` has failed */
    uint64_t retry_us;    /* monotonic time at which to retry that query */
    uint64_t permitted;   /* the highest query that succeeded */
    uint64_t forgotten;   /* last query voided by a disk failure; 0: none */
    uint32_t n_open;      /* queries without a reply */
};

/* Queues the client until a new query succeeds. Returns that query's number. */
uint64_t reads_wait(struct server *server, struct kv_client *client);

/* Returns whether the state machine is new enough for this query. That lasts
 * until the disk fails, which sets the state machine back. */
bool reads_are_permitted(const struct server *server, uint64_t query);

/* Makes a query for the clients that wait. */
void reads_send(struct server *server);

/* Handle the Raft node's answer to a query, whose number is in `tag`. */
void reads_ready(struct server *server, uint64_t tag);
void reads_rejected(struct server *server, uint64_t tag);

/* Fails all clients that wait, because the node has stopped. */
void reads_reset(struct server *server);

#endif
