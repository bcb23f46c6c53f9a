/* Runs one simulation to its end for the command line: shows progress, handles
 * Ctrl-C, writes the trace, and starts smoke runs, which test a node's adapter
 * without faults. Here, a step is one simulated event. An obstacle is a text
 * with the tables of a stall or a missed expectation. */
#ifndef TOOLS_RUNNER_H
#define TOOLS_RUNNER_H

#include "sim/checks/expect/listing.h"
#include "sim/engine/run/double_check.h"
#include "sim/engine/run/failures.h"
#include "sim/engine/run/samples.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/blame.h"
#include "sim/explain/why/tables.h"
#include "sim/explain/why/why.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/workers/runner/tail.h"

#include <stdio.h>

/* Step limit for a recording that the user did not ask for (about 100 MB). */
#define RUNNER_MAX_RECORDED_STEPS 200000u

/* The tables of a stall among seven nodes fit in an obstacle of this size. */
#define RUNNER_OBSTACLE_SIZE 4096u

/* What is said of a run that its `patience` has stopped. */
#define RUNNER_TOO_SLOW                                                        \
    "the run was stopped, because it made far more steps than the saved run"

/* A run is stopped once it has exceeded both the wall-clock time and the steps.
 */
struct runner_patience {
    uint64_t wall_us; /* 0 means that it is never stopped. */
    /* It may make `steps`, and more for each millisecond of virtual time. */
    uint64_t steps, steps_per_ms;
};

/* A callback for a finished run, before it is freed. `story` is its
 * explanation, or NULL. To add context, embed this as a first member. */
struct runner_inspector {
    void (*inspect)(struct runner_inspector *self,
                    const struct sim_simulation *simulation,
                    const struct sim_why_story *story);
};

struct runner_options {
    struct sim_run_options simulation; /* The runner sets its trace. */
    const char *node;                  /* The value of --node. */
    FILE *trace;                       /* File for the trace, or NULL. */
    bool verbose;        /* Whether the trace goes to stderr as well. */
    bool numbers_steps;  /* Whether a trace in text numbers its steps. */
    bool reports_death;  /* Whether a crash prints its seed and step. */
    bool situations;     /* Whether the summary lists each coverage point. */
    bool is_brief;       /* Whether to skip statistics, for speed. */
    bool keeps_coverage; /* Whether a brief run counts coverage points. */
    bool is_quiet;       /* Whether to discard what the nodes print. */
    bool is_replay;      /* Whether it repeats a saved failure. */
    bool finds_blame;    /* Whether runner_run() sets the outcome's `blame`. */
    struct runner_patience patience;
    const char *rule; /* Name of a rule to check in each step, or NULL. */

    /* Each of the rest may be NULL. */
    struct sim_remarks *remarks; /* Gets notes on parts without effect. */
    struct sim_expectations *expectations; /* Gets their results. */
    struct sim_samples *samples; /* Gets measured waits, unless run twice. */
    struct tail *tail; /* Gets the last steps, for runner_last_steps(). */
    struct runner_inspector *inspector; /* Called by runner_explain(). */
    struct sim_sites *sites;            /* Gets those of single faults. */
    struct sim_listener *listener;      /* Gets the faults and the leaders. */
};

struct runner_outcome {
    struct sim_run_result result;
    struct sim_failures failures; /* All that it has failed before its end. */
    uint64_t wall_us;             /* How long the run took. */
    uint64_t largest_batch; /* Most entries that a follower took at once. */
    struct runner_checkpoint {
        uint64_t slices; /* Length, in units of 256 steps; 0: none. */
        uint64_t hash;   /* Hash of those steps. */
    } checkpoint;        /* The first steps, if the nodes are programs. */
    bool interrupted;    /* Whether Ctrl-C has cut the run short. */
    bool is_too_slow;    /* `patience` gave it SIM_VERDICT_STEP_LIMIT. */
    int trace_error;     /* The errno of a write that stopped the run, or 0. */
    /* Why each unmet expectation was missed, and at [SIM_OBSTACLE_TO_PROGRESS]
     * why progress stalled. A text is empty if not requested or not known. */
    char obstacles[SIM_MAX_UNMET + 1][RUNNER_OBSTACLE_SIZE];
    uint64_t violation_step; /* First step that broke `rule`, or 0. */
    bool is_only_suspect;    /* The rule's own check has held all the same. */
    struct sim_blame blame;  /* The step that caused the failure. */
};

/* Installs a handler with which Ctrl-C ends the current run cleanly, and a
 * second Ctrl-C ends the process. The first one ends it too, if a node blocks
 * calls of runner_is_interrupted() for two seconds. */
void runner_catch_interrupt(void);

bool runner_is_interrupted(void); /* Returns whether Ctrl-C was pressed. */

/* Returns whether a node ended the run: it refused its input, or is a program
 * that did not answer. That is then the failure, even if its step varies. */
bool runner_is_ended_by_node(const struct sim_run_result *result);

/* From now on, the nodes of a run that has not passed are never destroyed. A
 * crash in destroy() then cannot hide that run's failure. */
void runner_keep_failed_nodes(void);

/* Frees a simulation, unless its nodes are kept. */
void runner_free(struct sim_simulation *simulation);

/* Runs the scenario. A started `bar` shows the progress, unless it is NULL. */
void runner_run(const struct sim_scenario *scenario,
                const struct runner_options *options, struct progress_bar *bar,
                struct runner_outcome *outcome);

/* Runs the scenario twice side by side (sim/engine/run/double_check.h). The
 * outcome is the first run's. Returns true if the two differ; `difference` then
 * says how, and has to be cleared. */
bool runner_run_twice(const struct sim_scenario *scenario,
                      const struct runner_options *options,
                      struct progress_bar *bar, struct runner_outcome *outcome,
                      struct sim_difference *difference);

/* Does as runner_run(), and fills the outcome's `obstacles` and `blame`. The
 * caller sets `options->simulation.explain`. `story` explains the violation or
 * the missed expectations in at most `max_lines` lines. Returns false if there
 * was neither. */
bool runner_explain(const struct sim_scenario *scenario,
                    const struct runner_options *options,
                    struct progress_bar *bar, size_t max_lines,
                    struct runner_outcome *outcome,
                    struct sim_why_story *story);

/* Repeats a failed run with a record of its steps, and sets `outcome->blame`.
 * Returns false if the second run has ended differently. */
bool runner_find_blame(const struct sim_scenario *scenario,
                       const struct runner_options *options,
                       struct runner_outcome *outcome);

/* Fills `outcome->obstacles` by repeating a run that missed expectations,
 * unless that run is too long to be recorded. */
void runner_find_obstacles(const struct sim_scenario *scenario,
                           const struct runner_options *options,
                           struct runner_outcome *outcome);

/* Returns the tables of a violation by repeating its run. There are none if the
 * run has no violation, or is too long to be recorded. */
struct sim_tables runner_find_tables(const struct sim_scenario *scenario,
                                     const struct runner_options *options,
                                     const struct runner_outcome *outcome);

/* Repeats only the steps of `outcome->checkpoint`, if any, and returns whether
 * their hash differs. That costs much less than runner_last_steps(). */
bool runner_prefix_differs(const struct sim_scenario *scenario,
                           const struct runner_options *options,
                           const struct runner_outcome *outcome);

/* Repeats a run that violated a property or the node interface, and returns the
 * trace of its last `steps` steps, to be freed. Returns NULL if the second run
 * was interrupted, or differed from the first, which sets `*differs`. A costly
 * run is not repeated if `options->tail` has those steps. */
char *runner_last_steps(const struct sim_scenario *scenario,
                        const struct runner_options *options,
                        const struct runner_outcome *outcome, uint64_t steps,
                        bool *differs);

#endif
