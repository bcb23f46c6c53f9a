/* A plan: a list of requests, each with its seeds, and a callback that gets
 * their outcomes.
 *
 * Seeds come in batches (runner/batches.h), and the items take turns: all
 * with their first batch, then all with their second. A batch is a job of the
 * driver (driver.h). A node that was loaded, which may keep something between
 * runs, has a process of its own for each batch. Processes are reused for the
 * built-in node, and for a program that stays alive, which is slow to start.
 *
 * Whichever worker is done first, the callback gets the batches in that order.
 * So whatever is made of them is the same for any number of workers. */
#ifndef TOOLS_PLAN_H
#define TOOLS_PLAN_H

#include "tools/command/jobs/driver.h"

/* The rounds in which an item has a batch. If this is all zero, it has one in
 * each. */
struct plan_turns {
    uint32_t period; /* The rounds from one turn to the next. */
    uint32_t first;  /* The round of its first turn, below `period`. */
};

struct plan_item {
    struct run_request request;       /* with a range of seeds */
    const struct sim_node_type *type; /* the type of the request's node */
    const char *path;                 /* a scenario, */
    bool replays;                     /* or a saved failure of its one seed */
    bool is_scratch;                  /* see struct job */
    uint32_t batch_size;              /* in seeds; 0: guide_batch_size() */
    struct plan_turns turns;
};

/* Some seeds of an item. */
struct plan_batch {
    size_t item;                  /* its position in the plan */
    uint64_t number;              /* see batch_of() */
    struct seeds seeds;           /* those of the batch that the item has */
    struct outcome *outcomes;     /* from the first seed on; */
    size_t n_outcomes;            /* fewer only if it was cut short */
    struct remark_counts remarks; /* those of these runs */
};

/* The first five fields are required. Derive from it to add context. */
struct plan {
    const struct plan_item *items;
    size_t n_items;
    /* Gets each batch, which is valid until it returns. It may stop the driver,
     * and has to clear the driver's bar before it prints. */
    void (*take)(struct plan *self, const struct plan_batch *batch,
                 struct driver *driver);
    const char *executable; /* what the workers run */
    uint32_t n_workers;

    /* Gets each death at once and in no order, because a batch of runs that
     * hang takes minutes. */
    void (*note_death)(struct plan *self, size_t item,
                       const struct outcome *outcome);
    /* Called several times a second. It may end the driver. */
    void (*turn)(struct plan *self, struct driver *driver);
    /* All batches of an item come before those of the next. A worker is shared
     * only by items with the same request, so fewer are started. */
    bool is_item_by_item;
    bool hang_ends_batch;     /* its later seeds are not run */
    bool is_foreign;          /* the executable is not this command itself */
    uint32_t shard, shards;   /* only the batches of this part, from 1 */
    uint64_t time_us;         /* then no further batch is begun */
    uint64_t silence_us;      /* wall time of a run; 0: node_run_timeout_us() */
    uint64_t memory_bytes;    /* for each worker; 0: WORKERS_MEMORY_BYTES */
    enum job_refusal refusal; /* see struct job */
    bool wants_last_steps;    /* likewise */
    enum {
        PLAN_BAR,   /* on a terminal */
        PLAN_LINES, /* also now and then a line elsewhere, and one at the end */
        PLAN_QUIET,
    } progress;       /* on stderr */
    bool was_refused; /* plan_run() sets it if it has printed a problem. */
};

/* Runs the plan, and returns how it ended. If it is given up or interrupted,
 * the callback still gets the runs so far. */
enum driver_end plan_run(struct plan *plan);

/* Returns how many turns an item has in the first rounds. */
uint64_t plan_turns(struct plan_turns turns, uint64_t rounds);

/* Returns the limit on the address space of each worker. */
uint64_t plan_memory_bytes(const struct plan *plan);

/* The options for a struct plan: its shard, and the limits of its workers. */
extern const struct option_row plan_rows[];

#endif
