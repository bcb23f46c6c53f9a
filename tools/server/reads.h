/* Permission to read. This server answers a GET itself, once the node has said
 * that its state machine is as new as what any client was told before the GET
 * came.
 *
 * Questions to the node are numbered. A client needs a yes to any question that
 * was asked after its GETs came, so clients share questions, and a question
 * that fails is made up for by any later one. */
#ifndef SERVER_READS_H
#define SERVER_READS_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/server/queue.h"

struct server;

struct reads {
    struct queue waiting; /* by rising question */
    uint64_t asked;       /* the latest question, */
    bool was_rejected;    /* whether that one failed, */
    uint64_t again_us;    /* and when the next may be asked then */
    uint64_t permitted;   /* the latest that got a yes */
    uint64_t forgotten;   /* the latest to an earlier node of this process */
    uint32_t n_open;      /* without an answer */
};

/* The client waits for requests_permit(). Gives the number of its question. */
uint64_t reads_wait(struct server *server, struct kv_client *client);

/* Whether the state machine is new enough for a client with this question. That
 * lasts until the disk fails, which sets the state machine back. */
bool reads_are_permitted(const struct server *server, uint64_t question);

/* Asks the node for those that wait. */
void reads_send(struct server *server);

/* What the node answers. */
void reads_ready(struct server *server, uint64_t tag);
void reads_rejected(struct server *server, uint64_t tag);

/* The node is gone: tells all that wait. */
void reads_reset(struct server *server);

#endif
