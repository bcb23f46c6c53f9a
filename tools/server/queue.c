#include "tools/server/queue.h"

#include <stddef.h>

void queue_add(struct queue *queue, struct queue_link *link)
{
    queue_leave(link);
    link->queue = queue;
    link->before = queue->last;
    *(queue->last == NULL ? &queue->first : &queue->last->after) = link;
    queue->last = link;
}

struct kv_client *queue_first(const struct queue *queue)
{
    return queue->first == NULL ? NULL : queue->first->client;
}

void queue_leave(struct queue_link *link)
{
    struct queue *queue = link->queue;
    if (queue == NULL) {
        return;
    }
    *(link->before == NULL ? &queue->first : &link->before->after) =
        link->after;
    *(link->after == NULL ? &queue->last : &link->after->before) = link->before;
    *link = (struct queue_link){.client = link->client};
}
