/* A worker is a child and its output. Only the pool includes this header. */
#ifndef TOOLS_POOL_WORKER_H
#define TOOLS_POOL_WORKER_H

#include "tools/command/process/pool.h"
#include "tools/command/process/stopwatch.h"

/* This output of a worker was not handed on yet. */
struct pool_text {
    char *bytes;
    size_t size, capacity;
    size_t tail; /* So many bytes follow the last newline. */
};

struct pool_worker {
    struct child child;
    struct stopwatch silence; /* It runs since the latest line, or the start. */
    struct pool_text text;    /* This comes from its standard output. */
    char *complaint;          /* It has POOL_COMPLAINT_SIZE bytes and a NUL. */
    size_t complaint_size;
};

/* Reads what is there to be read, without waiting. */
void pool_worker__read(struct pool_worker *worker);

/* Reads what a worker that has ended left in its pipes. */
void pool_worker__read_rest(struct pool_worker *worker);

#endif
