/* A FIFO queue of clients, which a client can leave at any time. */
#ifndef SERVER_QUEUE_H
#define SERVER_QUEUE_H

struct kv_client;

/* A zeroed struct is an empty queue. */
struct queue {
    struct queue_link *first;
    struct queue_link *last;
};

/* A list node inside a client. Each link is in at most one queue. */
struct queue_link {
    struct kv_client *client;
    struct queue *queue;       /* NULL: it is in none */
    struct queue_link *before; /* toward the first; NULL at the front */
    struct queue_link *after;  /* toward the last; NULL at the back */
};

/* Takes the link out of its queue, if it is in one, and puts it last. */
void queue_add(struct queue *queue, struct queue_link *link);

/* Returns the first client without removing it, or NULL if there is none. */
struct kv_client *queue_first(const struct queue *queue);

/* Takes the link out of its queue, if it is in one. */
void queue_leave(struct queue_link *link);

#endif
