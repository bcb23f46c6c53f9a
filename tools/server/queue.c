#include "tools/server/queue.h"

#include <stddef.h>

void queue_add(struct queue *queue, struct queue_place *place)
{
    queue_leave(place);
    place->queue = queue;
    place->before = queue->last;
    *(queue->last == NULL ? &queue->first : &queue->last->after) = place;
    queue->last = place;
}

struct kv_client *queue_first(const struct queue *queue)
{
    return queue->first == NULL ? NULL : queue->first->client;
}

void queue_leave(struct queue_place *place)
{
    struct queue *queue = place->queue;
    if (queue == NULL) {
        return;
    }
    *(place->before == NULL ? &queue->first : &place->before->after) =
        place->after;
    *(place->after == NULL ? &queue->last : &place->after->before) =
        place->before;
    *place = (struct queue_place){.client = place->client};
}
