/* A plan runs a list of scenarios, each with its seeds, in worker processes.
 *
 * Seeds come in batches, and the scenarios (items) take turns in rounds:
 * all first batches, then all second ones. The driver gives each batch to a
 * worker. Workers are reused only for the built-in node and for programs that
 * stay alive, because other nodes may keep state between runs.
 *
 * `take` gets the batches in that order, whichever worker is done first,
 * so results are the same for any number of workers. */
#ifndef TOOLS_PLAN_H
#define TOOLS_PLAN_H

#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/examination.h"

/* The rounds in which an item has a batch; all zero means every round. */
struct plan_turns {
    uint32_t period; /* The rounds from one turn to the next. */
    uint32_t first;  /* The round of its first turn, below `period`. */
};

struct plan_item {
    struct run_request request;       /* with a range of seeds */
    const struct sim_node_type *type; /* the type of the request's node */
    const char *path;                 /* a scenario, or a saved failure */
    /* `path` is a saved failure. It is replayed with its own seed, unless the
     * request's seeds are `given`. */
    bool replays;
    bool is_scratch;     /* `path` is deleted when the command ends */
    uint32_t batch_size; /* seeds per batch; 0: the default */
    struct plan_turns turns;
    /* Unless NULL, the range and the batches have positions in this list, from
     * 1, in place of seeds. That needs a `batch_size` of 1. */
    const uint64_t *seed_list;
    /* Unless NULL, `take` gets each failure only after its examination. */
    const struct examiner *examiner;
};

struct plan_items {
    struct plan_item *items;
    size_t count, capacity;
};

/* Some seeds of an item. */
struct plan_batch {
    size_t item;                  /* index in the plan's `items` */
    uint64_t number;              /* 1 for the batch with seed 1, and so on */
    struct seeds seeds;           /* its range of seeds, within the item's */
    struct outcome *outcomes;     /* one for each seed, in order */
    size_t n_outcomes;            /* fewer than the seeds if cut short */
    struct remark_counts remarks; /* warnings on what was not tested */
};

/* The first five fields are required. Derive from it to add context. */
struct plan {
    const struct plan_item *items;
    size_t n_items;
    /* Gets each batch, which is valid until it returns. It may stop the driver,
     * and has to clear the driver's bar before it prints. */
    void (*take)(struct plan *self, const struct plan_batch *batch,
                 struct driver *driver);
    const char *executable; /* path of the program that the workers run */
    uint32_t n_workers;     /* most workers at the same time */

    /* Unless NULL, gets each run whose worker died, at once and in no order,
     * because a batch of runs that hang takes minutes. */
    void (*note_death)(struct plan *self, size_t item,
                       const struct outcome *outcome);
    /* Unless NULL, called before the first run and after each plan_pause(),
     * when no worker runs, so that it may run other plans. `has_runs` says
     * whether any seed is left. The plan goes on if it returns DRIVER_DONE. */
    enum driver_end (*between_runs)(struct plan *self, bool has_runs);
    /* Called several times a second, or NULL. It may stop the driver. */
    void (*on_tick)(struct plan *self, struct driver *driver);
    /* All batches of an item come before those of the next. A worker is shared
     * only by items with the same request, so fewer are started. */
    bool is_item_by_item;
    bool hang_ends_batch;   /* a hung run skips the rest of its batch */
    bool is_foreign;        /* `executable` is the user's: reuse no worker */
    uint32_t shard, shards; /* 2, 3: run only part 2 of 3; 0: all */
    uint64_t time_us;       /* start batches for this long; 0: no limit */
    uint64_t silence_us;    /* longest wait for a run's result; 0: default */
    uint64_t memory_bytes;  /* limit of each worker; 0: the default */
    /* Unless NULL, these replace all limits of a worker. */
    const struct pool_limits *limits;
    enum job_refusal refusal; /* which exits of a worker end the whole plan */
    bool wants_last_steps;    /* rerun a seed that killed its worker, traced */
    enum {
        PLAN_BAR,     /* a progress bar, only on a terminal */
        PLAN_LINES,   /* also occasional lines without a terminal */
        PLAN_QUIET,   /* nothing */
    } progress;       /* how progress is shown on stderr */
    bool was_refused; /* set by plan_run() if it printed an error */
    bool is_paused;   /* from plan_pause() until the runs go on */
};

/* Runs the plan, and returns how it ended. If it is given up or interrupted,
 * `take` still gets the runs so far. */
enum driver_end plan_run(struct plan *plan);

/* For `take`: ends the runs that are under way, and calls `between_runs`. Each
 * item then goes on after the last of its seeds that `take` has had. */
void plan_pause(struct plan *plan, struct driver *driver);

/* Returns how many batches an item gets in the first `rounds` rounds. */
uint64_t plan_turns(struct plan_turns turns, uint64_t rounds);

/* Returns the limit on the address space of each worker. */
uint64_t plan_memory_bytes(const struct plan *plan);

/* The command-line options that set a plan's shard and its workers' limits. */
extern const struct option_row plan_rows[];

#endif
