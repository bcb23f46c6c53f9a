/* A pool of workers, which run side by side and report in lines on their
 * standard output. All work that a node may crash or hang is done by a pool.
 *
 * A job is one worker from its start to its end. That is a program with its
 * work on its command line, or a copy of this process. The pool keeps up to
 * `workers` of them running, in the order in which they were submitted, and
 * hands each whole line to the client as it comes. What a worker does takes
 * only that worker: it may crash, hang, go on for ever, eat memory or print
 * what it likes, and all that comes of it is how its job ended. A last line
 * without its newline is not reported: the worker died while it wrote it.
 *
 * Lines and ends of one job always come in order, its end last. An ordered pool
 * also keeps the jobs in the order in which they were submitted: what a later
 * one reports is held back until the earlier ones have ended, so that the
 * client sees the same, byte for byte, whatever the number of workers. (What is
 * held back is kept in memory.)
 *
 * Workers read nothing (standard input is empty) but for those that are told
 * their work, piece by piece, with pool_say(). All are in process groups of
 * their own, so that the Ctrl-C of a terminal reaches only who runs the pool,
 * and leave no core files. When a job ends, for whatever reason, everything
 * that its worker started in its group ends as well. If the pool's own process
 * is killed, Linux kills them all.
 *
 * What a worker prints to standard error is not shown; the end of it is kept
 * for who asks why a job ended.
 *
 * One thread, no signal handlers.
 */
#ifndef TOOLS_POOL_H
#define TOOLS_POOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/cli/options.h"
#include "tools/command/workers/process/child.h"

/* Set in the environment of a worker: the pool will see how it ends. */
#define POOL_WORKER_VARIABLE "RAFTSIM_WORKER"

#define POOL_MAX_WORKERS 1024u

/* No report is longer; who writes such a line has lost his mind. */
#define POOL_MAX_LINE ((size_t)16 * 1024 * 1024)

/* How much of a worker's standard error is kept: room for the last steps of a
 * run that tells its story there. */
#define POOL_COMPLAINT_SIZE 4096u

/* Far more than a run takes; what leaks shall not take the machine. */
#define WORKERS_MEMORY_BYTES (UINT64_C(2) << 30)

/* A run takes some milliseconds, seldom a second. */
#define WORKERS_SILENCE_US UINT64_C(30000000)

/* A worker's `is_diagnosing` gives it this many limits of a run for repeating
 * that, and so much time for the rest of the diagnosis. */
#define WORKERS_REPEATS 4u
#define WORKERS_DIAGNOSIS_US UINT64_C(600000000)

/* 0: no limit. */
struct pool_limits {
    uint64_t cpu_us;       /* processor time of the worker in all */
    uint64_t silence_us;   /* from its start, or from one line, to the next
                              line, as stopwatch.h measures it */
    uint64_t memory_bytes; /* its address space: beyond, it gets no more.
                              With ASan, its resident memory */
    uint64_t step_us;      /* for one step of an adapter */
};

/* Who gives the work and is told of it: derive from it to add context. The
 * functions may call all that stands below but the last three. */
struct pool_client {
    /* `size` bytes, without the newline; there may be any byte among them. One
     * more byte, a zero, follows. Valid until it returns. NULL: not wanted. */
    void (*line)(struct pool_client *self, uint32_t job, const char *line,
                 size_t size);
    void (*end)(struct pool_client *self, uint32_t job,
                const struct child_end *end);
    /* Some times a second, for a progress bar; NULL: not wanted. */
    void (*turn)(struct pool_client *self);
};

struct pool_options {
    uint32_t workers; /* at the same time, 1 to POOL_MAX_WORKERS */
    bool ordered;
    /* Asked again and again; once it says true, everything ends. NULL: never.
     * A signal that makes it true should not restart system calls. */
    bool (*is_interrupted)(void);
};

struct pool;

/* Returns how long a run with this limit may take together with its diagnosis.
 */
uint64_t pool_time_with_diagnosis_us(uint64_t silence_us);

/* How many workers the machine has processors for, at least 1. */
uint32_t pool_processors(void);

/* The option --jobs. Its uint32_t says how many workers run at once. */
extern const struct option_row jobs_option[];
/* The same for `raftsim replay`, in which -j means --json. */
extern const struct option_row jobs_long_option[];

/* How many of so many workers the limit on open files allows. It is raised
 * first if need be, as far as the system lets. */
uint32_t pool_afford(uint32_t workers);

/* `client` must outlive the pool. */
struct pool *pool_new(const struct pool_options *options,
                      struct pool_client *client);

/* One more job: the program argv[0] with its arguments, NULL at the end; all is
 * copied. Returns its number: 0 for the first, then 1, 2, ... */
uint32_t pool_submit(struct pool *pool, const char *const *argv,
                     const struct pool_limits *limits);

/* The same for a program that reads its standard input: what pool_say() sends,
 * until pool_hush(). */
uint32_t pool_submit_reader(struct pool *pool, const char *const *argv,
                            const struct pool_limits *limits);

/* The same for a reader that is a copy of this process, as it is when the job
 * starts. It calls `work`, which has to last until then. Its lines may have any
 * length. */
uint32_t pool_submit_copy(struct pool *pool, struct child_work *work,
                          const struct pool_limits *limits);

/* The same for a copy that acts for this process: it has the same standard
 * streams, environment, process group and limits. So it reports no lines, and
 * `memory_bytes` only limits the resident memory of an adapter. */
uint32_t pool_submit_deputy(struct pool *pool, struct child_work *work,
                            const struct pool_limits *limits);

/* Sends text to a reader, or keeps it until that is started. Keep it to a few
 * kilobytes before the next line that the worker prints. What does not arrive,
 * because the worker has died, is no error: its end is reported. */
void pool_say(struct pool *pool, uint32_t job, const char *text, size_t size);

/* Ends the standard input of a reader that is running. */
void pool_hush(struct pool *pool, uint32_t job);

/* Ends a job that is not needed any more: no further line of it is reported,
 * and it ends as CHILD_STOPPED, whether it was running or waiting. Nothing
 * happens to one that has ended. */
void pool_stop(struct pool *pool, uint32_t job);

/* Sends SIGTERM to a job that is running. */
void pool_terminate(struct pool *pool, uint32_t job);

/* The processor time of a job until now; 0 once its end was reported. */
uint64_t pool_cpu_us(const struct pool *pool, uint32_t job);

/* Returns whether a running job has set `had_slow_step` in its crash record. */
bool pool_had_slow_step(const struct pool *pool, uint32_t job);

/* Runs all jobs, those submitted meanwhile as well. True when each has ended;
 * false if interrupted: then nothing runs any more, whole lines of the workers
 * that ran were still reported (in an ordered pool with gaps), their jobs ended
 * as CHILD_INTERRUPTED, and jobs that had not begun got no end. */
bool pool_run(struct pool *pool);

/* Does a part of that, and waits for the workers for at most CHILD_TURN_US. */
void pool_turn(struct pool *pool);

/* Ends the jobs that still run, and reports nothing of them. */
void pool_free(struct pool *pool);

#endif
