/* Runs simulations in worker processes, and yields an outcome for each seed.
 * A job is a range of seeds to run with the same options and scenario files.
 *
 * A "death" is a run whose worker crashed, hung or printed garbage; a new
 * worker goes on with the next seed. A seed whose worker got SIGTERM, SIGINT or
 * SIGHUP is tried once more. A worker that refuses its work, as with a usage
 * error, ends all jobs, because every other one would refuse too.
 *
 * Outcomes of one job come in order; those of different jobs as they happen.
 * "Derive from" a struct means: embed it as the first member of another. */
#ifndef TOOLS_DRIVER_H
#define TOOLS_DRIVER_H

#include "tools/command/report/remark_counts.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/process/pool.h"

/* When the exit code 2, 126 or 127 of a worker is a refusal of its work. */
enum job_refusal {
    REFUSAL_WITH_REASON, /* only if it has printed on stderr */
    REFUSAL_ALWAYS,      /* always: its node never calls exit() */
    REFUSAL_NEVER,       /* never: the exit counts as a death */
};

/* A job. Derive from it to add context. It and all that it points to must live
 * until `end` is called. */
struct job {
    /* Options and seeds. `until_failure` ends it at any failure or death. */
    struct run_request request;
    const char *executable;   /* the raftsim program of its workers */
    const char *const *files; /* scenarios, which take turns for each seed; more
                                 than one only with `until_failure` */
    uint32_t n_files;
    bool replays;    /* `files` is one saved failure, to replay */
    bool is_scratch; /* `files` are temporary: print no command with them */
    struct pool_limits limits; /* for each of its workers */
    /* Its worker may have done other jobs, and go on to more. Only for a node
     * that keeps nothing from one run to the next. */
    bool shares_worker;
    /* It examines an earlier run. So it is not counted, and is still done when
     * the time is up. */
    bool examines;
    enum job_refusal refusal;
    /* Whether the seed of a death is run again, alone, to add the end of its
     * trace to the failure. The job then keeps the failure until its end. */
    bool wants_last_steps;
    struct remark_counts *remarks; /* counts runs' warnings; or NULL */

    /* Gets one seed's outcome, and owns it. Returns false to end the job. */
    bool (*take)(struct job *self, struct outcome *outcome);
    /* Called when no worker runs the job any more, also if it was cut short. */
    void (*end)(struct job *self);

    /* The rest belongs to the driver, and is zero at first. */
    uint64_t n_done;        /* outcomes so far */
    bool has_begun;         /* a worker that had this job has ended */
    bool is_over;           /* no further outcome is to come */
    bool was_terminated;    /* the present run is a retry after a signal */
    uint32_t n_workers;     /* workers that run this job now */
    char draws[DRAWS_SIZE]; /* seeds of this run's settings, or "" */
    struct outcome earlier; /* only this run's `survived` failures so far */
    struct outcome death;   /* it waits for the failures before it */
};

enum driver_end {
    DRIVER_DONE,     /* nothing has ended the jobs early */
    DRIVER_STOPPED,  /* by driver_stop() */
    DRIVER_GIVEN_UP, /* by driver_give_up() */
    DRIVER_INTERRUPTED,
};

/* Returns the exit code for an error or an interrupt, and otherwise 0. */
enum exit_code driver_exit_code(enum driver_end end);

struct driver_worker;

/* The caller sets `n_workers`, `next` and `on_tick`, and leaves the rest zero.
 * Derive from it to add context. */
struct driver {
    struct pool_client client; /* the callbacks that `pool` calls */
    uint32_t n_workers;        /* most workers at the same time */
    /* Returns a job for an idle worker, or NULL if there is none now. */
    struct job *(*next)(struct driver *self);
    /* Called several times a second, to draw `bar`. */
    void (*on_tick)(struct driver *self);

    struct progress_bar bar;   /* to be cleared before anything is printed */
    uint64_t n_runs, n_failed; /* runs so far, in all jobs */
    enum driver_end end;

    bool has_printed_problem;      /* driver_give_up() has printed its line */
    struct pool *pool;             /* starts and watches the processes */
    struct driver_worker *workers; /* indexed by the pool's numbers */
    size_t n_submitted, capacity;  /* length and capacity of `workers` */
    uint32_t n_open;               /* number of workers that have not ended */
    size_t first_reusable; /* workers before this one get no further job */
};

/* Returns whether the limit on open files allows this many workers at once, and
 * prints why if it does not. */
bool driver_can_afford(uint32_t n_workers);

/* Runs all jobs to their end or an interrupt, and calls each one's `end`. */
enum driver_end driver_run(struct driver *driver);

/* Returns whether the job, which may be NULL, would still be done. */
bool driver_takes(const struct driver *driver, const struct job *job);

/* For callbacks: adds a job, which comes before those of `next`. */
void driver_add(struct driver *driver, struct job *job);

/* Gives further jobs new processes, because the environment has changed. */
void driver_renew_workers(struct driver *driver);

/* Ends all jobs early, without an error. */
void driver_stop(struct driver *driver);

/* Ends all jobs, because they cannot be done. Prints "raftsim: PROGRAM:
 * PROBLEM" the first time, unless `problem` is NULL. */
void driver_give_up(struct driver *driver, const char *program,
                    const char *problem);

#endif
