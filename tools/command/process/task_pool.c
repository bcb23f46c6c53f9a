#include "tools/command/process/task_pool.h"

#include <assert.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/process/crash_record.h"
#include "tools/command/process/pool.h"

/* A worker's standard input is a socket. It carries each text and each reply,
 * with a NUL at the end. */
struct worker {
    struct child_work base;
    struct child child;
    bool is_busy;
    struct worker_task *task; /* It is NULL if that was dropped. */
    struct worker_task *copy; /* It is shared with the process. */
    struct sim_text reply;
    struct crash_file crash_file;
};

struct task_pool {
    struct task_pool_options options;
    struct worker_task *waiting;
    struct worker *workers;
    struct pollfd *polled;
};

/* --- in a worker ---------------------------------------------------------- */

static int serve(struct child_work *self)
{
    struct worker_task *task = ((struct worker *)self)->copy;
    FILE *in = fdopen(fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3), "r");
    FILE *out = fdopen(fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3), "w");
    char *text = NULL;
    size_t capacity = 0;
    dup2(STDOUT_FILENO, STDIN_FILENO); /* A task reads /dev/null. */
    signal(SIGTERM, SIG_DFL);
    while (in != NULL && out != NULL &&
           getdelim(&text, &capacity, '\0', in) > 0) {
        task->run(task, text, out);
        fputc('\0', out);
        fflush(out);
    }
    _exit(EXIT_FAILURE); /* No task has returned. */
}

/* --- in the process that waits -------------------------------------------- */

struct task_pool *task_pool_new(const struct task_pool_options *options)
{
    struct task_pool *pool = sim_calloc(1, sizeof *pool);
    uint32_t n = (uint32_t)sim_max(1, pool_afford(options->workers));
    pool->options = *options;
    pool->options.workers = n;
    pool->workers = sim_calloc(n, sizeof *pool->workers);
    pool->polled = sim_calloc(n, sizeof *pool->polled);
    return pool;
}

void task_pool_add(struct task_pool *pool, struct worker_task *task)
{
    assert(task->size <= pool->options.task_size);
    struct worker_task **last = &pool->waiting;
    while (*last != NULL) {
        last = &(*last)->next;
    }
    *last = task;
}

static void end_task(const struct task_pool *pool, struct worker *worker,
                     bool returned)
{
    struct worker_task *task = worker->task;
    if (worker->is_busy && !(returned && pool->options.keeps_workers)) {
        child_finish(&worker->child, CHILD_STOPPED);
    }
    if (task != NULL) {
        memcpy(task, worker->copy, task->size);
        task->has_ended = true;
        task->end = returned
                        ? (struct child_end){.returned = true, .complaint = ""}
                        : worker->child.end;
        task->reply = worker->reply.bytes;
        if (!returned && task->take_death != NULL) {
            task->take_death(task);
        }
        task->end.record = NULL;
    } else {
        free(worker->reply.bytes);
    }
    worker->reply = (struct sim_text){0};
    worker->task = NULL;
    worker->is_busy = false;
}

static void begin_task(struct task_pool *pool, struct worker *worker)
{
    const struct child_options options = {.work = &worker->base,
                                          .variable = POOL_WORKER_VARIABLE,
                                          .in = CHILD_PIPE,
                                          .out = CHILD_NOWHERE,
                                          .err = CHILD_NOWHERE,
                                          .own_group = true,
                                          .no_core_dump = true,
                                          .memory_bytes = WORKERS_MEMORY_BYTES,
                                          .crash_file = &worker->crash_file};
    struct worker_task *task = worker->task = pool->waiting;
    pool->waiting = task->next;
    if (worker->copy == NULL) {
        worker->base.run = serve;
        worker->crash_file = crash_file_new();
        worker->copy = child_share(pool->options.task_size);
    }
    memcpy(worker->copy, task, task->size);
    worker->is_busy =
        worker->child.pid > 0 || child_start(&worker->child, &options);
    if (worker->is_busy) {
        child_write(&worker->child, task->text, strlen(task->text) + 1, true);
    } else {
        end_task(pool, worker, false);
    }
}

/* Reads what has arrived. Returns whether the reply is complete. */
static bool read_reply(struct worker *worker)
{
    char bytes[4096];
    struct pollfd readable = {.fd = worker->child.in, .events = POLLIN};
    size_t got;
    while (poll(&readable, 1, 0) > 0 &&
           (got = child_read(&worker->child.in, bytes, sizeof bytes)) > 0) {
        if (bytes[0] != '\0') {
            sim_text_add(&worker->reply, "%.*s", (int)got, bytes);
        }
        if (bytes[got - 1] == '\0') {
            return true;
        }
    }
    return false;
}

static void poll_worker(const struct task_pool *pool, struct worker *worker)
{
    bool has_died =
        child_wait(&worker->child, worker->child.in < 0 ? CHILD_TURN_US : 0);
    bool returned = read_reply(worker);
    if (has_died) {
        child_close_all(&worker->child);
    }
    if (returned || has_died) {
        end_task(pool, worker, returned);
    }
}

bool task_pool_wait(struct task_pool *pool, const struct worker_task *task)
{
    uint32_t n = pool->options.workers;
    int timeout_ms = (int)(CHILD_TURN_US / 1000u);
    for (uint32_t i = 0; i < n && !task->has_ended; i++) {
        struct worker *worker = &pool->workers[i];
        if (!worker->is_busy && pool->waiting != NULL) {
            begin_task(pool, worker);
        }
        pool->polled[i] = (struct pollfd){
            .fd = worker->is_busy ? worker->child.in : -1, .events = POLLIN};
        if (worker->is_busy && worker->child.in < 0) {
            timeout_ms = 0; /* poll_worker() waits for its end. */
        }
    }
    if (!task->has_ended) {
        poll(pool->polled, n, timeout_ms);
    }
    for (uint32_t i = 0; i < n; i++) {
        if (pool->workers[i].is_busy) {
            poll_worker(pool, &pool->workers[i]);
        }
    }
    return task->has_ended;
}

void task_pool_drop(struct task_pool *pool)
{
    pool->waiting = NULL;
    for (uint32_t i = 0; i < pool->options.workers; i++) {
        struct worker *worker = &pool->workers[i];
        worker->task = NULL;
        if (worker->is_busy && pool->options.keeps_workers) {
            worker->copy->is_dropped = true;
        } else if (worker->is_busy) {
            end_task(pool, worker, false);
        }
    }
}

void task_pool_free(struct task_pool *pool)
{
    if (pool == NULL) {
        return;
    }
    for (uint32_t i = 0; i < pool->options.workers; i++) {
        struct worker *worker = &pool->workers[i];
        if (worker->child.pid > 0) {
            child_finish(&worker->child, CHILD_STOPPED);
        }
        if (worker->copy != NULL) {
            child_unshare(worker->copy, pool->options.task_size);
        }
        crash_file_free(&worker->crash_file);
        free(worker->reply.bytes);
    }
    free(pool->workers);
    free(pool->polled);
    free(pool);
}
