/* A pool of workers: child processes that run side by side, and report in lines
 * on standard output. It uses one thread and no signal handlers.
 *
 * A job is one worker's run from start to end. Jobs start in the order of
 * submission, and the client gets each whole line, and then the job's end. An
 * unfinished last line is dropped. A worker that crashes or hangs affects only
 * its own job. An ordered pool holds a job's output in memory until all earlier
 * jobs have ended, so the client sees the same for any number of workers.
 *
 * Each worker has its own process group, which ends with the job, or on Linux
 * with this process. It gets no Ctrl-C and leaves no core file. Its stdin is
 * empty unless it is a reader. Only the end of its stderr is kept. */
#ifndef TOOLS_POOL_H
#define TOOLS_POOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/cli/options.h"
#include "tools/command/process/child.h"

/* This variable is set in the environment of each worker. */
#define POOL_WORKER_VARIABLE "RAFTSIM_WORKER"

#define POOL_MAX_WORKERS 1024u

/* A worker that prints a longer line is killed. */
#define POOL_MAX_LINE ((size_t)16 * 1024 * 1024)

/* This many bytes at the end of a worker's stderr are kept. */
#define POOL_COMPLAINT_SIZE 4096u

/* Default limit on a worker's address space. It is 0, no limit, with
 * AddressSanitizer, which reserves far more. */
#if defined(__SANITIZE_ADDRESS__)
#define WORKERS_MEMORY_BYTES 0
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define WORKERS_MEMORY_BYTES 0
#endif
#endif
#ifndef WORKERS_MEMORY_BYTES
#define WORKERS_MEMORY_BYTES (UINT64_C(2) << 30)
#endif

/* Default for `silence_us`. A run seldom takes more than a second. */
#define WORKERS_SILENCE_US UINT64_C(30000000)

/* A worker's limits. 0 means no limit. */
struct pool_limits {
    uint64_t cpu_us;       /* processor time of the worker in all */
    uint64_t silence_us;   /* from its start, or from one line, to the next
                              line, as stopwatch.h measures it */
    uint64_t memory_bytes; /* its address space */
};

/* Callbacks that get the workers' lines and ends. Derive from it to add
 * context. They may call any function below but pool_run() and pool_free(). */
struct pool_client {
    /* Gets a line of `size` arbitrary bytes, with a NUL in place of its
     * newline, which is valid until it returns. May be NULL. */
    void (*line)(struct pool_client *self, uint32_t job, const char *line,
                 size_t size);
    void (*end)(struct pool_client *self, uint32_t job,
                const struct child_end *end);
    /* Called several times a second, for a progress bar. May be NULL. */
    void (*turn)(struct pool_client *self);
};

struct pool_options {
    uint32_t workers; /* at the same time, 1 to POOL_MAX_WORKERS */
    bool ordered;
    /* Polled; once it returns true, all jobs end. May be NULL. A signal that
     * makes it true should not restart system calls. */
    bool (*is_interrupted)(void);
};

struct pool;

/* Returns the number of processors, from 1 to POOL_MAX_WORKERS. */
uint32_t pool_processors(void);

/* The option --jobs. Its uint32_t says how many workers run at once. */
extern const struct option_row jobs_option[];

/* Raises the limit on open files as far as needed and possible, and returns how
 * many of these workers it allows. */
uint32_t pool_afford(uint32_t workers);

/* `client` must outlive the pool. */
struct pool *pool_new(const struct pool_options *options,
                      struct pool_client *client);

/* Adds a job for a copy of `argv`, and returns its number, from 0. */
uint32_t pool_submit(struct pool *pool, const char *const *argv,
                     const struct pool_limits *limits);

/* Does the same for a reader: a worker whose stdin pool_say() writes. */
uint32_t pool_submit_reader(struct pool *pool, const char *const *argv,
                            const struct pool_limits *limits);

/* Sends text to a reader, or keeps it until that starts. Send at most a few
 * kilobytes before its next line. Text for a dead worker is dropped. */
void pool_say(struct pool *pool, uint32_t job, const char *text, size_t size);

/* Ends the standard input of a reader that is running. */
void pool_hush(struct pool *pool, uint32_t job);

/* Ends a running or waiting job as CHILD_STOPPED, and drops its further lines.
 * It does nothing once the job's end was reported. */
void pool_stop(struct pool *pool, uint32_t job);

/* The processor time of a job until now; 0 once its end was reported. */
uint64_t pool_cpu_us(const struct pool *pool, uint32_t job);

/* The end of what a job has printed on stderr; "" once its end was reported. */
const char *pool_complaint(const struct pool *pool, uint32_t job);

/* Runs all jobs, also those submitted meanwhile. Returns false if interrupted.
 * Running jobs then report their whole lines (an ordered pool with gaps) and
 * end as CHILD_INTERRUPTED; waiting jobs get no end. */
bool pool_run(struct pool *pool);

/* The pool must not be running. */
void pool_free(struct pool *pool);

#endif
