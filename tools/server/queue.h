/* Clients in a row, first come, first served. A client can leave at any time.
 */
#ifndef SERVER_QUEUE_H
#define SERVER_QUEUE_H

struct kv_client;

/* All zero is an empty one. */
struct queue {
    struct queue_place *first;
    struct queue_place *last;
};

/* Part of a client; in one queue at a time. */
struct queue_place {
    struct kv_client *client;
    struct queue *queue; /* NULL: it is in none */
    struct queue_place *before;
    struct queue_place *after;
};

/* Takes the place out of its queue, if it is in one, and puts it last. */
void queue_add(struct queue *queue, struct queue_place *place);

/* NULL if the queue is empty. */
struct kv_client *queue_first(const struct queue *queue);

/* Does nothing if the place is in no queue. */
void queue_leave(struct queue_place *place);

#endif
