/* One worker of a pool: a child and its output. Private to the pool. */
#ifndef TOOLS_POOL_WORKER_H
#define TOOLS_POOL_WORKER_H

#include "tools/command/process/pool.h"
#include "tools/command/process/stopwatch.h"

/* The output of a worker that was not handed on yet. */
struct pool_text {
    char *bytes;
    size_t size, capacity;
    size_t tail; /* bytes after the last newline */
};

struct pool_worker {
    struct child child;
    struct stopwatch silence; /* since its latest line, or its start */
    struct pool_text text;    /* from its standard output */
    char *complaint;          /* POOL_COMPLAINT_SIZE bytes and a zero */
    size_t complaint_size;
};

/* Reads what is there to be read, without waiting. */
void pool_worker__read(struct pool_worker *worker);

/* Reads what a worker that has ended left in its pipes. */
void pool_worker__read_rest(struct pool_worker *worker);

#endif
