/* Runs one simulation to its end for a person who waits for it: with a progress
 * line, an ear for Ctrl-C, a look at the wall clock, and the trace on its way
 * to where it was asked for. */
#ifndef TOOLS_RUNNER_H
#define TOOLS_RUNNER_H

#include "sim/explain/blame.h"
#include "sim/explain/why.h"
#include "sim/run/double_check.h"
#include "sim/run/samples.h"
#include "sim/simulation.h"
#include "tools/command/cli/progress_bar.h"

#include <stdio.h>

/* Looks at a run that is over, with its story if it has one, before it is gone.
 * Derive from it to add context. */
struct runner_guest {
    void (*look)(struct runner_guest *self,
                 const struct sim_simulation *simulation,
                 const struct sim_why_story *story);
};

struct runner_options {
    struct sim_options simulation; /* its trace is set by the runner */
    const char *node;              /* the word of its node_type (load/node.h) */
    FILE *trace;                   /* in whatever format; NULL: none */
    bool verbose;                  /* the trace, a story, to stderr as well */
    bool tells_death; /* a node that takes the process with it: where that was
                         (runner/death.h) */
    bool situations;  /* all in the summary, not their number */
    bool is_brief;    /* see sim_simulation_skip_statistics() */
    struct sim_remarks *remarks; /* gets those of a run that is over; NULL */
    struct sim_samples *samples; /* the same, but for runner_run_twice() */
    struct runner_guest *guest;  /* of runner_explain(); NULL: nobody */
};

struct runner_outcome {
    struct sim_result result;
    uint64_t wall_us;
    struct runner_mark {
        uint64_t slices; /* of the runner's loop; 0: none was made */
        uint64_t hash;
    } mark;           /* an early point of a run of programs */
    bool interrupted; /* by Ctrl-C: the result is of the part that ran */
    int trace_error;  /* errno of a trace that could not be written: the run
                         was stopped there; else 0 */
    char obstacles[SIM_MAX_UNMET + 1][SIM_OBSTACLE_SIZE]; /* what was in the
                         way of each unmet expectation, and
                         [SIM_OBSTACLE_TO_PROGRESS]; empty: nobody asked, or it
                         cannot be told */
    struct sim_blame blame; /* only runner_explain() sets it */
};

/* From now on Ctrl-C ends the current run in good order; a second one ends the
 * process. So does the first, if a node keeps the process from calling
 * runner_is_interrupted() for two seconds. */
void runner_catch_interrupt(void);

/* Whether an interrupt was caught. */
bool runner_is_interrupted(void);

/* Whether a node ended the run: it refused its input, or is a program that did
 * not answer. Then that is what went wrong, even if it comes in another step
 * each time. */
bool runner_is_ended_by_node(const struct sim_result *result);

/* `bar`, which was started, shows how far it has come; NULL: nothing does. */
void runner_run(const struct sim_scenario *scenario,
                const struct runner_options *options, struct progress_bar *bar,
                struct runner_outcome *outcome);

/* The same, run twice side by side (sim/run/double_check.h): the outcome is of
 * the first. True if the two differ; then `difference` says how, and is to be
 * cleared. */
bool runner_run_twice(const struct sim_scenario *scenario,
                      const struct runner_options *options,
                      struct progress_bar *bar, struct runner_outcome *outcome,
                      struct sim_difference *difference);

/* The same as runner_run(), with the story of the violation that ended the run,
 * or of the expectations that it missed, in at most `max_lines` lines (see
 * sim_simulation_tell_why()), and with the outcome's obstacles; the options
 * have `explain`. False if there was neither. */
bool runner_explain(const struct sim_scenario *scenario,
                    const struct runner_options *options,
                    struct progress_bar *bar, size_t max_lines,
                    struct runner_outcome *outcome,
                    struct sim_why_story *story);

/* Finds the outcome's obstacles: a run that missed expectations is run again
 * for that, unless it is too long to be recorded. */
void runner_find_obstacles(const struct sim_scenario *scenario,
                           const struct runner_options *options,
                           struct runner_outcome *outcome);

/* Whether a second run differs up to the outcome's mark, if it has one. Of a
 * long run, that costs much less than runner_story(). */
bool runner_begins_otherwise(const struct sim_scenario *scenario,
                             const struct runner_options *options,
                             const struct runner_outcome *outcome);

/* The story of the last `steps` steps of a run that ended in a violation or a
 * broken contract: it is run again, up to the same end. The string is to be
 * freed. NULL if the second run was interrupted, or if it differed from the
 * first, which `*differs` says: then something in it does not repeat. */
char *runner_story(const struct sim_scenario *scenario,
                   const struct runner_options *options,
                   const struct runner_outcome *outcome, uint64_t steps,
                   bool *differs);

#endif
