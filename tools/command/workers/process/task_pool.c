#include "tools/command/workers/process/task_pool.h"

#include <assert.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/workers/process/pool.h"

/* A worker reads each text with a NUL at its end. Its reply ends with a NUL and
 * a newline. */
struct worker {
    struct child_work base;
    bool has_job;
    uint32_t job; /* Its number in the pool. */
    bool is_busy;
    struct worker_task *task; /* It is NULL if that was dropped. */
    struct worker_task *copy; /* It is shared with the process. */
    struct sim_text reply;
};

struct task_pool {
    struct pool_client base;
    struct pool *pool;
    struct task_pool_options options;
    struct worker_task *waiting;
    struct worker *workers;
};

/* --- in a worker ---------------------------------------------------------- */

static int serve(struct child_work *self)
{
    struct worker_task *task = ((struct worker *)self)->copy;
    FILE *in = fdopen(fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3), "r");
    FILE *out = fdopen(fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3), "w");
    int nowhere = open("/dev/null", O_RDWR | O_CLOEXEC);
    for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; stream++) {
        dup2(nowhere, stream);
    }
    signal(SIGTERM, SIG_DFL);

    char *text = NULL;
    size_t capacity = 0;
    while (in != NULL && out != NULL &&
           getdelim(&text, &capacity, '\0', in) > 0) {
        task->run(task, text, out);
        fputc('\0', out);
        fputc('\n', out);
        fflush(out);
    }
    _exit(EXIT_FAILURE); /* No task has returned. */
}

/* --- in the process that waits -------------------------------------------- */

static struct worker *worker_of(struct task_pool *self, uint32_t job)
{
    struct worker *worker = self->workers;
    while (!worker->has_job || worker->job != job) {
        worker++;
        assert(worker < self->workers + self->options.workers);
    }
    return worker;
}

static void end_task(struct worker *worker, const struct child_end *end)
{
    struct worker_task *task = worker->task;
    if (task != NULL) {
        memcpy(task, worker->copy, task->size);
        task->has_ended = true;
        task->end = *end;
        task->end.complaint = "";
        task->reply = worker->reply.bytes;
        if (!end->returned && task->take_death != NULL) {
            task->take_death(task);
        }
        task->end.record = NULL;
    } else {
        free(worker->reply.bytes);
    }
    worker->reply = (struct sim_text){0};
    worker->task = NULL;
}

static void take_line(struct pool_client *client, uint32_t job,
                      const char *line, size_t size)
{
    struct task_pool *self = (struct task_pool *)client;
    struct worker *worker = worker_of(self, job);
    if (size == 0 || line[size - 1] != '\0') {
        sim_text_add(&worker->reply, "%s\n", line);
        return;
    }

    if (size > 1) {
        sim_text_put(&worker->reply, line);
    }
    end_task(worker, &(struct child_end){.returned = true});
    if (self->options.keeps_workers) {
        worker->is_busy = false;
    } else {
        pool_stop(self->pool, job);
    }
}

static void take_end(struct pool_client *client, uint32_t job,
                     const struct child_end *end)
{
    struct worker *worker = worker_of((struct task_pool *)client, job);
    end_task(worker, end);
    worker->has_job = false;
    worker->is_busy = false;
}

struct task_pool *task_pool_new(const struct task_pool_options *options)
{
    struct task_pool *self = sim_calloc(1, sizeof *self);
    uint32_t n = (uint32_t)sim_max(1, pool_afford(options->workers));
    self->base = (struct pool_client){.line = take_line, .end = take_end};
    self->pool = pool_new(&(struct pool_options){.workers = n}, &self->base);
    self->options = *options;
    self->options.workers = n;
    self->workers = sim_calloc(n, sizeof *self->workers);
    for (uint32_t i = 0; i < n; i++) {
        self->workers[i].base.run = serve;
        self->workers[i].copy = child_share(options->task_size);
    }
    return self;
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

static void begin_task(struct task_pool *self, struct worker *worker)
{
    static const struct pool_limits limits = {.memory_bytes =
                                                  WORKERS_MEMORY_BYTES};
    struct worker_task *task = self->waiting;
    self->waiting = task->next;
    worker->task = task;
    worker->is_busy = true;
    memcpy(worker->copy, task, task->size);

    if (!worker->has_job) {
        worker->job = pool_submit_copy(self->pool, &worker->base, &limits);
        worker->has_job = true;
    }
    pool_say(self->pool, worker->job, task->text, strlen(task->text) + 1);
}

bool task_pool_wait(struct task_pool *pool, const struct worker_task *task)
{
    if (task->has_ended) {
        return true;
    }
    for (uint32_t i = 0; i < pool->options.workers; i++) {
        if (!pool->workers[i].is_busy && pool->waiting != NULL) {
            begin_task(pool, &pool->workers[i]);
        }
    }
    pool_turn(pool->pool);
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
            pool_stop(pool->pool, worker->job);
        }
    }
}

void task_pool_free(struct task_pool *pool)
{
    if (pool == NULL) {
        return;
    }
    pool_free(pool->pool);
    for (uint32_t i = 0; i < pool->options.workers; i++) {
        child_unshare(pool->workers[i].copy, pool->options.task_size);
        free(pool->workers[i].reply.bytes);
    }
    free(pool->workers);
    free(pool);
}
