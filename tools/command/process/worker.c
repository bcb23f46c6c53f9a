#include "tools/command/process/worker.h"

#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/wall_clock.h"

#define CHUNK_SIZE ((size_t)65536)

/* This much is read from one worker before the others have their turn. */
#define CHUNKS_AT_ONCE 16u

/* A pipe holds less than this. */
#define REST_SIZE ((size_t)1 << 20)

/* Returns false when there is nothing more for now. */
static bool read_lines(struct pool_worker *worker)
{
    struct pool_text *text = &worker->text;
    text->bytes =
        sim_grow(text->bytes, &text->capacity, text->size + CHUNK_SIZE + 1, 1);
    char *added = text->bytes + text->size;
    size_t got = child_read(&worker->child.out, added, CHUNK_SIZE);
    size_t tail = 0;
    while (tail < got && added[got - tail - 1] != '\n') {
        tail++;
    }
    text->size += got;
    if (tail < got) {
        text->tail = tail;
        worker->silence = stopwatch_at(wall_clock_us());
    } else {
        text->tail += got;
    }
    return got > 0;
}

/* Keeps the end of standard error. Returns false if there was nothing. */
static bool read_complaint(struct pool_worker *worker)
{
    char bytes[POOL_COMPLAINT_SIZE];
    size_t got = child_read(&worker->child.err, bytes, sizeof bytes);
    size_t old = worker->complaint_size;
    if (old + got > POOL_COMPLAINT_SIZE) {
        size_t excess = old + got - POOL_COMPLAINT_SIZE;
        memmove(worker->complaint, worker->complaint + excess, old - excess);
        old -= excess;
    }
    memcpy(worker->complaint + old, bytes, got);
    worker->complaint_size = old + got;
    worker->complaint[worker->complaint_size] = '\0';
    return got > 0;
}

void pool_worker__read(struct pool_worker *worker)
{
    for (unsigned i = 0; i < CHUNKS_AT_ONCE && read_lines(worker); i++) {
    }
    for (unsigned i = 0; i < CHUNKS_AT_ONCE && read_complaint(worker); i++) {
    }
}

/* Reads a limited amount: a process that left the group may keep writing. */
void pool_worker__read_rest(struct pool_worker *worker)
{
    for (size_t i = 0; i < REST_SIZE / CHUNK_SIZE &&
                       worker->text.tail <= POOL_MAX_LINE && read_lines(worker);
         i++) {
    }
    for (size_t i = 0;
         i < REST_SIZE / POOL_COMPLAINT_SIZE && read_complaint(worker); i++) {
    }
}
