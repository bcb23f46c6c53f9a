/* Gives tasks to the workers of a pool (pool.h) that are copies of this
 * process.
 *
 * A worker may be kept from task to task, with whatever it has started. It is
 * then older than its task, so a task has its input by value or in its text.
 * If a task ends its worker, later tasks get a new one.
 *
 * Each worker has a process group and a memory limit; its output is dropped. */
#ifndef TOOLS_TASK_POOL_H
#define TOOLS_TASK_POOL_H

#include "tools/command/workers/process/child.h"

/* Derive from it to add input and results. The worker gets a copy, which
 * replaces the task when that has ended, also if the worker has died. */
struct worker_task {
    /* The worker calls this with its own copy of the text. If it dies, only
     * the whole lines of its reply arrive. */
    void (*run)(struct worker_task *self, const char *text, FILE *reply);
    /* Unless it is NULL, the process that waits calls this when the worker has
     * died. `end.record` is valid only during that call. */
    void (*take_death)(struct worker_task *self);
    size_t size;      /* Size of the derived struct. */
    const char *text; /* Input, which has to outlast the task. */

    /* Whether task_pool_drop() cancelled it; a worker's run() should end. */
    volatile bool is_dropped;

    bool has_ended; /* Whether run() has returned or the worker has died. */
    struct child_end end; /* How the worker died; or only `returned` is set. */
    char *reply;          /* What run() wrote, or NULL. The caller frees it. */
    struct worker_task *next; /* Next waiting task. */
};

struct task_pool_options {
    uint32_t workers;   /* Most tasks at the same time. */
    bool keeps_workers; /* Without this, each task has a new process. */
    size_t task_size;   /* Size of the largest task. */
};

struct task_pool;

struct task_pool *task_pool_new(const struct task_pool_options *options);

/* Adds a task, which has to last until it has ended or is dropped. Tasks begin
 * in this order, and only within task_pool_wait(). */
void task_pool_add(struct task_pool *pool, struct worker_task *task);

/* Runs tasks for up to 50 ms, and returns whether `task` has ended. */
bool task_pool_wait(struct task_pool *pool, const struct worker_task *task);

/* Forgets all tasks that have not ended, without waiting for a kept worker. */
void task_pool_drop(struct task_pool *pool);

/* Ends the workers with all that they have started. `pool` may be NULL. */
void task_pool_free(struct task_pool *pool);

#endif
