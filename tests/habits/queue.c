/* Keeps a node's outputs beyond its next step. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tests/habits/habits.h"

static void *copy_bytes(struct queue *queue, const void *bytes, size_t size)
{
    if (size == 0) {
        return NULL;
    }
    void *copy = memcpy(sim_calloc(1, size), bytes, size);
    SIM_PUSH(queue->copies, queue->n_copies, queue->copies_capacity, copy);
    return copy;
}

static const struct sim_entry *
copy_entries(struct queue *queue, const struct sim_entry *entries, size_t count)
{
    struct sim_entry *copy = copy_bytes(queue, entries, count * sizeof *copy);
    for (size_t i = 0; i < count; i++) {
        if (copy[i].data != NULL) {
            copy[i].data = copy_bytes(queue, copy[i].data, copy[i].size);
        }
    }
    return copy;
}

static void copy_write(struct queue *queue, struct sim_write *write)
{
    struct sim_snapshot *snapshot = &write->snapshot;
    write->entries = copy_entries(queue, write->entries, write->n_entries);
    if (write->has_snapshot) {
        snapshot->meta = copy_bytes(queue, snapshot->meta, snapshot->meta_size);
        snapshot->image =
            copy_bytes(queue, snapshot->image, snapshot->image_size);
    }
}

void queue_add(struct queue *queue, const struct sim_output *output)
{
    struct sim_output copy = *output;
    if (copy.kind == SIM_OUTPUT_WRITE) {
        copy_write(queue, &copy.write);
    } else if (copy.kind == SIM_OUTPUT_SEND) {
        copy.send.bytes = copy_bytes(queue, copy.send.bytes, copy.send.size);
    } else if (copy.kind == SIM_OUTPUT_RESTORE) {
        copy.restore.image =
            copy_bytes(queue, copy.restore.image, copy.restore.size);
    } else if (copy.kind == SIM_OUTPUT_APPLY) {
        copy.apply.entries =
            copy_entries(queue, copy.apply.entries, copy.apply.n_entries);
    }
    SIM_PUSH(queue->items, queue->count, queue->capacity, copy);
}

void queue_move(struct queue *from, struct queue *to,
                bool (*leaves)(const struct sim_output *))
{
    struct queue rest = {.count = 0};
    for (size_t i = 0; i < from->count; i++) {
        const struct sim_output *output = &from->items[i];
        queue_add(leaves == NULL || leaves(output) ? to : &rest, output);
    }
    queue_clear(from);
    *from = rest;
}

void queue_clear(struct queue *queue)
{
    for (size_t i = 0; i < queue->n_copies; i++) {
        free(queue->copies[i]);
    }
    free((void *)queue->copies);
    free(queue->items);
    *queue = (struct queue){.count = 0};
}
