/* A hunt is a mutation test: it runs scenarios on mutants of raft/ (builds with
 * one known defect), seed after seed, until a run detects each mutant.
 *
 * A mutant's "ground" is the scenarios that its patch names, or else the
 * general ones. A "start" is one independent search in a worker process: start
 * k runs all scenarios of the ground with the seed k * HUNT_SEED_DISTANCE, then
 * with the next seed, and so on. It ends when a run fails (the mutant is found)
 * or its processor time is spent (the mutant escaped). One word names the
 * failure: the violated property, "expectation", "contract", "not_repeatable",
 * "crash" (a signal), "hang" (no output for WORKERS_SILENCE_US, or for the last
 * HUNT_HANG_CPU_US of the budget), "garbage" (unreadable output) or "exit N".
 *
 * The "control" is the unmutated build. When start k is over for all mutants of
 * a ground, the control runs the same seeds, for as much processor time as the
 * longest of them and, within the budget, as many runs. Its failures are false
 * alarms. It also repeats each run that found a mutant, and the find is void if
 * it fails with the same word. If the control quits, the hunt is given up.
 *
 * An "ablation" repeats the run that found a mutant without one of its nemeses
 * (random, recurring faults). If the result changes, that nemesis was needed.
 * If none was, the run is repeated without all of them. */
#ifndef TOOLS_HUNT_H
#define TOOLS_HUNT_H

#include <stdio.h>

#include "tools/command/jobs/driver.h"
#include "tools/command/subcommands/hunt/corpus.h"

#include "sim/scenario/scenario.h"

#define HUNT_SEED_DISTANCE UINT64_C(1000000000000)

/* Processor time without output that counts as a hang; a run takes some ms. */
#define HUNT_HANG_CPU_US UINT64_C(3000000)

#define HUNT_MAX_STARTS 1000u

struct hunt_options {
    struct run_request request;
    const char *control;          /* Path of the unmutated raftsim. */
    const char *const *scenarios; /* Paths of the general scenarios. */
    uint32_t n_scenarios;
    bool only_general; /* Whether to ignore the scenarios that patches name. */
    uint32_t starts;   /* Starts for each mutant, 1 to HUNT_MAX_STARTS. */
    uint32_t workers;
    uint64_t budget_us; /* processor time of each start */
    bool once;          /* Whether a mutant's starts end at its first find. */
};

enum hunt_state {
    HUNT_PENDING, /* The start is not over, or was interrupted. */
    HUNT_FOUND,
    HUNT_ESCAPED, /* out of budget */
    HUNT_SKIPPED, /* The mutant needed no further start. */
};

/* One start of one mutant. */
struct hunt_start {
    enum hunt_state state;
    bool begun;                   /* Whether its worker was started. */
    uint64_t runs, steps, cpu_us; /* Totals; `steps` omits a crashed run. */
    /* The remaining fields describe the run that found the mutant. */
    char what[FAILURE_WHAT_SIZE]; /* The word for the failure. */
    uint32_t scenario;            /* Index in the hunt's scenarios. */
    uint64_t seed;
    char draws[DRAWS_SIZE]; /* Value of --draws that repeats it. */
    bool *drawn, *needed;   /* For each nemesis: was it on, and needed? */
    uint32_t n_open;        /* Number of unfinished ablations. */
    uint32_t n_needed;
    bool checked;        /* Whether the control has repeated the run. */
    bool shared;         /* Whether the control failed in the same way. */
    bool any_of_several; /* Whether only removing all nemeses matters. */
};

/* One start of the control on one ground. */
struct hunt_control {
    bool begun, over;
    uint64_t runs, steps, cpu_us;
    char what[FAILURE_WHAT_SIZE]; /* Word for a false alarm, or "". */
    uint32_t scenario;
    uint64_t seed;
};

/* A scenario file, and the names of its nemeses in the file's order. */
struct hunt_scenario {
    char *path;
    char *text;
    size_t size;
    char **nemeses;       /* Such as "crash leader". */
    const char **actions; /* Such as "crash". */
    uint32_t n_nemeses;
};

/* The scenarios on which a mutant is hunted. */
struct hunt_ground {
    uint32_t *scenarios; /* Indexes in the hunt's scenarios. */
    const char **paths;  /* Paths of these scenarios. */
    uint32_t n_scenarios;
};

struct hunt {
    struct hunt_options options;
    const struct corpus *corpus;
    struct hunt_scenario *scenarios; /* Those of all grounds, each once. */
    uint32_t n_scenarios;
    struct hunt_ground *grounds;
    uint32_t n_grounds;
    uint32_t *ground_of;           /* Index of each mutant's ground. */
    struct hunt_start *starts;     /* Indexed by [mutant][start]. */
    struct hunt_control *controls; /* Indexed by [ground][start]. */
    uint32_t n_controls;
    enum driver_end end;
};

/* Reads the scenarios. Returns false, after printing why, if one is invalid or
 * there are too many workers. Call hunt_free() in any case. */
bool hunt_init(struct hunt *hunt, const struct hunt_options *options,
               const struct corpus *corpus);

/* Runs the hunt until it ends or is interrupted, and shows its progress. */
void hunt_run(struct hunt *hunt);

struct hunt_start *hunt_start_of(const struct hunt *hunt, size_t mutant,
                                 uint32_t start);

void hunt_free(struct hunt *hunt);

/* --- what came of it (metrics.c, summary.c) ------------------------------- */

/* Returns how many starts found the mutant, as confirmed by the control. */
uint32_t hunt_found(const struct hunt *hunt, size_t mutant);

/* Returns how many of the mutant's starts were begun. */
uint32_t hunt_begun(const struct hunt *hunt, size_t mutant);

/* Returns how many runs of the control failed. */
uint32_t hunt_false_alarms(const struct hunt *hunt);

/* Prints the tables and the summary, as text or Markdown. `enough` is the
 * number of starts that have to find a mutant. */
void hunt_print(const struct hunt *hunt, uint32_t enough, bool markdown,
                FILE *out);

#endif
