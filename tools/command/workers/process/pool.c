#include "tools/command/workers/process/pool.h"

#include <assert.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/process/stopwatch.h"
#include "tools/command/workers/process/watchdog.h"

/* The pool polls only so long if a worker has closed its pipe. */
#define ENDING_TURN_MS 2

/* How long to wait for the end of a worker whose pipe has just closed. */
#define ENDING_US 500u

/* Descriptors needed: a worker's three pipes and both ends of its kill pipe;
 * and those of the rest of this process. */
#define FILES_OF_WORKER 5u
#define FILES_BESIDES 32u

#define CHUNK_SIZE ((size_t)65536)

/* This much is read from one worker before the others have their turn. */
#define CHUNKS_AT_ONCE 16u

/* A pipe holds less than this. */
#define REST_SIZE ((size_t)1 << 20)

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
    struct crash_file crash_file;
    struct watchdog watchdog;
};

enum job_state {
    JOB_WAITS,
    JOB_RUNS,
    JOB_ENDED, /* its lines or its end are still to be reported */
};

struct job {
    enum job_state state;
    struct strvec words;     /* The command line of a program. */
    struct child_work *work; /* What a copy calls, or NULL. */
    bool is_deputy;
    struct pool_limits limits;
    struct pool_worker worker;
    bool reads;        /* its standard input */
    char *early_input; /* before it was started */
    size_t early_size;
    bool stopped; /* by the client */
};

struct pool {
    struct pool_options options;
    struct pool_client *client;
    struct job **jobs; /* by number; NULL once reported */
    size_t capacity;
    uint32_t n_jobs;
    uint32_t next;   /* the first that waits */
    uint32_t oldest; /* all before it are reported */
    struct job **running;
    uint32_t n_running;
    struct pollfd *polled;
};

/* --- the client's calls --------------------------------------------------- */

uint32_t pool_processors(void)
{
    long count = sysconf(_SC_NPROCESSORS_ONLN);
    return count > 0 ? (uint32_t)sim_min((uint64_t)count, POOL_MAX_WORKERS) : 1;
}

uint32_t pool_afford(uint32_t workers)
{
    struct rlimit limit;
    rlim_t wanted = FILES_BESIDES + (rlim_t)workers * FILES_OF_WORKER;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= wanted) {
        return workers;
    }
    struct rlimit raised = limit;
    raised.rlim_cur = wanted < limit.rlim_max ? wanted : limit.rlim_max;
    if (setrlimit(RLIMIT_NOFILE, &raised) == 0) {
        limit = raised;
    }
    return limit.rlim_cur >= wanted ? workers
           : limit.rlim_cur < FILES_BESIDES
               ? 0
               : (uint32_t)((limit.rlim_cur - FILES_BESIDES) / FILES_OF_WORKER);
}

struct pool *pool_new(const struct pool_options *options,
                      struct pool_client *client)
{
    assert(options->workers >= 1);
    assert(options->workers <= POOL_MAX_WORKERS);
    struct pool *pool = sim_calloc(1, sizeof *pool);
    pool->options = *options;
    pool->client = client;
    pool->running = sim_calloc(options->workers, sizeof(struct job *));
    pool->polled =
        sim_calloc((size_t)options->workers * 2, sizeof *pool->polled);
    return pool;
}

static uint32_t add_job(struct pool *pool, struct job like)
{
    struct job *job = sim_calloc(1, sizeof *job);
    *job = like;
    job->worker.complaint = sim_calloc(POOL_COMPLAINT_SIZE + 1, 1);
    SIM_PUSH(pool->jobs, pool->n_jobs, pool->capacity, job);
    return pool->n_jobs - 1;
}

uint32_t pool_submit(struct pool *pool, const char *const *argv,
                     const struct pool_limits *limits)
{
    assert(argv[0] != NULL);
    struct job job = {.limits = *limits};
    strvec_add_words(&job.words, argv);
    return add_job(pool, job);
}

uint32_t pool_submit_reader(struct pool *pool, const char *const *argv,
                            const struct pool_limits *limits)
{
    uint32_t job = pool_submit(pool, argv, limits);
    pool->jobs[job]->reads = true;
    return job;
}

uint32_t pool_submit_copy(struct pool *pool, struct child_work *work,
                          const struct pool_limits *limits)
{
    return add_job(
        pool, (struct job){.work = work, .limits = *limits, .reads = true});
}

uint32_t pool_submit_deputy(struct pool *pool, struct child_work *work,
                            const struct pool_limits *limits)
{
    return add_job(
        pool, (struct job){.work = work, .limits = *limits, .is_deputy = true});
}

void pool_say(struct pool *pool, uint32_t job, const char *text, size_t size)
{
    assert(job < pool->n_jobs);
    struct job *reader = pool->jobs[job];
    if (reader != NULL && reader->state == JOB_WAITS) {
        assert(reader->reads);
        reader->early_input =
            sim_realloc(reader->early_input, reader->early_size + size, 1);
        memcpy(reader->early_input + reader->early_size, text, size);
        reader->early_size += size;
    } else if (reader != NULL && reader->state == JOB_RUNS) {
        child_write(&reader->worker.child, text, size, true);
    }
}

void pool_hush(struct pool *pool, uint32_t job)
{
    assert(job < pool->n_jobs);
    if (pool->jobs[job] != NULL && pool->jobs[job]->state == JOB_RUNS) {
        child_close(&pool->jobs[job]->worker.child.in);
    }
}

void pool_stop(struct pool *pool, uint32_t job)
{
    assert(job < pool->n_jobs);
    if (pool->jobs[job] != NULL) {
        pool->jobs[job]->stopped = true;
        child_kill(&pool->jobs[job]->worker.child, CHILD_STOPPED);
    }
}

void pool_terminate(struct pool *pool, uint32_t job)
{
    assert(job < pool->n_jobs);
    if (pool->jobs[job] != NULL && pool->jobs[job]->state == JOB_RUNS) {
        kill(pool->jobs[job]->worker.child.pid, SIGTERM);
    }
}

uint64_t pool_cpu_us(const struct pool *pool, uint32_t job)
{
    assert(job < pool->n_jobs);
    return pool->jobs[job] == NULL
               ? 0
               : child_cpu_us(&pool->jobs[job]->worker.child);
}

bool pool_had_slow_step(const struct pool *pool, uint32_t job)
{
    assert(job < pool->n_jobs);
    const struct crash_record *record =
        pool->jobs[job] != NULL ? pool->jobs[job]->worker.crash_file.record
                                : NULL;
    return record != NULL && record->had_slow_step != 0;
}

/* --- reporting to the client ---------------------------------------------- */

static void report_lines(struct pool *pool, uint32_t number)
{
    struct job *job = pool->jobs[number];
    struct pool_text *text = &job->worker.text;
    size_t whole = text->size - text->tail;
    for (size_t at = 0;
         at < whole && !job->stopped && pool->client->line != NULL;) {
        char *end = memchr(text->bytes + at, '\n', whole - at);
        assert(end != NULL); /* `whole` ends with a newline */
        size_t size = (size_t)(end - (text->bytes + at));
        *end = '\0';
        pool->client->line(pool->client, number, text->bytes + at, size);
        at += size + 1;
    }
    if (whole > 0) {
        memmove(text->bytes, text->bytes + whole, text->tail);
        text->size = text->tail;
    }
}

static void free_job(struct job *job)
{
    strvec_free(&job->words);
    free(job->worker.text.bytes);
    free(job->worker.complaint);
    crash_file_free(&job->worker.crash_file);
    free(job->early_input);
    free(job);
}

static void report_job(struct pool *pool, uint32_t number)
{
    struct job *job = pool->jobs[number];
    if (job == NULL || job->state == JOB_WAITS) {
        return;
    }
    report_lines(pool, number);
    if (job->state == JOB_ENDED) {
        struct child_end end = job->worker.child.end;
        end.kind = job->stopped ? CHILD_STOPPED : end.kind;
        end.complaint = job->worker.complaint;
        pool->client->end(pool->client, number, &end);
        pool->jobs[number] = NULL;
        free_job(job);
    }
}

/* All that may be reported now. */
static void report_all(struct pool *pool)
{
    for (uint32_t i = pool->oldest; i < pool->next; i++) {
        report_job(pool, i);
        bool is_reported = pool->jobs[i] == NULL;
        if (is_reported && i == pool->oldest) {
            pool->oldest++;
        }
        if (!is_reported && pool->options.ordered) {
            return;
        }
    }
}

/* --- the workers ---------------------------------------------------------- */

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

static void read_output(struct pool_worker *worker)
{
    for (unsigned i = 0; i < CHUNKS_AT_ONCE && read_lines(worker); i++) {
    }
    for (unsigned i = 0; i < CHUNKS_AT_ONCE && read_complaint(worker); i++) {
    }
}

/* Reads what a worker that has ended left, up to a limit: a process that left
 * the group may keep writing. */
static void read_rest(struct pool_worker *worker)
{
    for (size_t i = 0; i < REST_SIZE / CHUNK_SIZE &&
                       worker->text.tail <= POOL_MAX_LINE && read_lines(worker);
         i++) {
    }
    for (size_t i = 0;
         i < REST_SIZE / POOL_COMPLAINT_SIZE && read_complaint(worker); i++) {
    }
}

/* The pool measures processor time itself; the system's limit is for a program
 * whose pool is stopped. */
static struct child_options options_of(const struct job *job)
{
    const struct crash_file *crash_file = &job->worker.crash_file;
    if (job->is_deputy) {
        return (struct child_options){.work = job->work,
                                      .crash_file = crash_file};
    }
    return (struct child_options){.argv = (char *const *)job->words.items,
                                  .work = job->work,
                                  .variable = POOL_WORKER_VARIABLE,
                                  .in = job->reads ? CHILD_PIPE : CHILD_NOWHERE,
                                  .out = CHILD_PIPE,
                                  .err = CHILD_PIPE,
                                  .own_group = true,
                                  .no_core_dump = true,
                                  .cpu_us = job->limits.cpu_us,
                                  .memory_bytes = job->limits.memory_bytes,
                                  .crash_file = crash_file};
}

static void start_job(struct pool *pool, struct job *job)
{
    struct pool_worker *worker = &job->worker;
    const struct child_options options = options_of(job);
    worker->crash_file = crash_file_new();
    bool has_started = !job->stopped && child_start(&worker->child, &options);
    child_close(&worker->crash_file.descriptor);
    if (!has_started) {
        job->state = JOB_ENDED;
        return;
    }
    job->state = JOB_RUNS;
    worker->watchdog = (struct watchdog){.record = worker->crash_file.record,
                                         .process = worker->child.pid};
    worker->silence = stopwatch_at(wall_clock_us());
    child_write(&worker->child, job->early_input, job->early_size, true);
    pool->running[pool->n_running++] = job;
}

static void start_jobs(struct pool *pool)
{
    while (pool->next < pool->n_jobs &&
           pool->n_running < pool->options.workers) {
        start_job(pool, pool->jobs[pool->next++]);
    }
}

/* Returns the pipe that is closed when the worker ends, or -1 once it is. */
static int lifeline_of(const struct job *job)
{
    return job->is_deputy ? job->worker.child.status : job->worker.child.out;
}

/* Sleeps until one of them has something to say. */
static void wait_for_output(struct pool *pool)
{
    nfds_t count = 0;
    int timeout_ms = (int)(CHILD_TURN_US / 1000u);
    for (uint32_t i = 0; i < pool->n_running; i++) {
        const struct job *job = pool->running[i];
        const int both[2] = {lifeline_of(job), job->worker.child.err};
        for (int j = 0; j < 2; j++) {
            if (both[j] >= 0) {
                pool->polled[count++] =
                    (struct pollfd){.fd = both[j], .events = POLLIN};
            }
        }
        if (lifeline_of(job) < 0) {
            timeout_ms = ENDING_TURN_MS;
        }
    }
    /* An interrupt cuts it short, and so might any error. */
    (void)poll(pool->polled, count, timeout_ms);
}

/* Kills a worker whose time is up. If one step has taken most of it, that step
 * hangs. If its run still makes steps, that run is only long. A budget of
 * processor time is for all runs, and says nothing about the last one. */
static void time_out(struct job *job, enum child_end_kind reason)
{
    struct pool_worker *worker = &job->worker;
    uint64_t silence_us = job->limits.silence_us;
    if (silence_us > 0 &&
        watchdog_finds_hang(&worker->watchdog, silence_us / 2)) {
        worker->crash_file.record->limit = silence_us;
        reason = CHILD_SILENT;
    } else if (reason == CHILD_SILENT &&
               watchdog_sees_steps(&worker->watchdog)) {
        worker->crash_file.record->was_stepping = 1;
    }
    child_kill(&worker->child, reason);
}

uint64_t pool_time_with_diagnosis_us(uint64_t silence_us)
{
    return (1 + WORKERS_REPEATS) * silence_us + WORKERS_DIAGNOSIS_US;
}

static bool is_diagnosing(const struct pool_worker *worker)
{
    const struct crash_record *record = worker->crash_file.record;
    return record != NULL && record->is_diagnosing != 0;
}

static void enforce(struct job *job, bool was_diagnosing)
{
    const struct pool_limits *limits = &job->limits;
    struct pool_worker *worker = &job->worker;
    uint64_t step_us =
        limits->step_us > 0 ? limits->step_us : limits->silence_us;
    if (worker->child.was_killed) {
        return;
    }
    if (job->work == NULL && worker->text.tail > POOL_MAX_LINE) {
        child_kill(&worker->child, CHILD_LONG_LINE);
    } else if (step_us > 0 && watchdog_finds_hang(&worker->watchdog, step_us)) {
        child_kill(&worker->child, CHILD_SILENT);
    } else if (limits->memory_bytes > 0 &&
               watchdog_finds_memory_full(&worker->watchdog,
                                          limits->memory_bytes)) {
        kill(worker->child.pid, SIGKILL);
    } else if (limits->cpu_us > 0 &&
               child_cpu_us(&worker->child) >= limits->cpu_us) {
        time_out(job, CHILD_CPU_LIMIT);
    } else if (limits->silence_us > 0 &&
               stopwatch_has_reached(
                   &worker->silence, worker->child.pid,
                   was_diagnosing
                       ? pool_time_with_diagnosis_us(limits->silence_us)
                       : limits->silence_us)) {
        time_out(job, CHILD_SILENT);
    }
}

/* Its worker has ended, or is killed because the pool was interrupted. */
static void end_job(struct job *job)
{
    child_kill(&job->worker.child, CHILD_INTERRUPTED);
    read_rest(&job->worker);
    child_finish(&job->worker.child, CHILD_INTERRUPTED);
    job->state = JOB_ENDED;
}

static void look_at_workers(struct pool *pool)
{
    uint32_t still = 0;
    for (uint32_t i = 0; i < pool->n_running; i++) {
        struct job *job = pool->running[i];
        struct child *child = &job->worker.child;
        bool was_open = child->out >= 0;
        /* The line that ends a diagnosis comes before the flag is cleared. */
        bool was_diagnosing = is_diagnosing(&job->worker);
        read_output(&job->worker);
        enforce(job, was_diagnosing);
        /* Only a wait reads the pipe of a deputy. */
        bool may_be_ending = job->is_deputy || (was_open && child->out < 0);
        if (child_wait(child, may_be_ending ? ENDING_US : 0)) {
            end_job(job);
        } else {
            pool->running[still++] = job;
        }
    }
    pool->n_running = still;
}

/* --- the life of a pool --------------------------------------------------- */

static bool is_interrupted(const struct pool *pool)
{
    return pool->options.is_interrupted != NULL &&
           pool->options.is_interrupted();
}

static void end_all(struct pool *pool)
{
    while (pool->n_running > 0) {
        end_job(pool->running[--pool->n_running]);
    }
}

void pool_turn(struct pool *pool)
{
    start_jobs(pool);
    if (pool->n_running > 0) {
        wait_for_output(pool);
    }
    look_at_workers(pool);
    report_all(pool);
    if (pool->client->turn != NULL) {
        pool->client->turn(pool->client);
    }
}

bool pool_run(struct pool *pool)
{
    while (pool->oldest < pool->n_jobs) {
        if (is_interrupted(pool)) {
            end_all(pool);
            report_all(pool);
            return false;
        }
        pool_turn(pool);
    }
    return true;
}

void pool_free(struct pool *pool)
{
    if (pool == NULL) {
        return;
    }
    end_all(pool);
    for (uint32_t i = 0; i < pool->n_jobs; i++) {
        if (pool->jobs[i] != NULL) {
            free_job(pool->jobs[i]);
        }
    }
    free(pool->jobs);
    free(pool->running);
    free(pool->polled);
    free(pool);
}
