/* A run that is made twice, side by side, and compared step by step.
 *
 * The same scenario, seed and build must give the same run. Otherwise something
 * depends on an address, uninitialized memory, static state or a real clock.
 * Two simulations in one process take turns of some thousand events, and
 * compare the hash of each step.
 *
 * Once they differ, both are repeated with traces, to show what they did. A
 * difference that does not recur in several tries is reported by its step only.
 *
 * The first run is the one that would have been made anyway: only it has the
 * trace and the recording that the options ask for, and it goes on to its end
 * after the second has diverged.
 */
#ifndef SIM_DOUBLE_CHECK_H
#define SIM_DOUBLE_CHECK_H

#include "sim/engine/run/simulation.h"
#include "sim/explain/trace/trace.h"

/* What one of the two runs did in the step at which they diverge. */
struct sim_side {
    bool has_step;    /* false: its run had ended before */
    uint64_t time_us; /* the virtual time of the step */
    char *trace;      /* its trace lines, or how it ended; owned */
};

/* The first step that is not the same in both. */
struct sim_difference {
    uint64_t step; /* its number, from 1 */
    bool at_end;   /* all steps are the same, but the results differ */
    bool parts[SIM_PART_COUNT]; /* if time/node, input, outputs, state differ */
    struct sim_side sides[2];   /* the first run, and the second */
};

struct sim_double_check;

/* Returns a new pair of runs. `scenario` must outlive it. */
struct sim_double_check *
sim_double_check_new(const struct sim_scenario *scenario,
                     const struct sim_run_options *options);

/* Advances each run by at most `events` events. Returns SIM_VERDICT_RUNNING
 * until the first has ended, and the second has ended or diverged. */
enum sim_verdict sim_double_check_advance(struct sim_double_check *check,
                                          uint64_t events);

/* Returns the first run, which `check` owns, for reading its result. */
struct sim_simulation *sim_double_check_first(struct sim_double_check *check);

/* Returns whether the two have diverged so far. */
bool sim_double_check_differs(const struct sim_double_check *check);

/* Describes how the two have diverged, for which it makes both runs again. Free
 * the result with sim_difference_clear(). */
void sim_double_check_describe(const struct sim_double_check *check,
                               struct sim_difference *difference);

/* Does the same without traces, for which it makes no run and destroys no node.
 */
void sim_double_check_locate(const struct sim_double_check *check,
                             struct sim_difference *difference);

void sim_double_check_free(struct sim_double_check *check);

/* Writes the differing parts to `text`, such as "its input and its outputs", or
 * "" if they are unknown. Returns `text`. */
#define SIM_DIFFERENCE_PARTS_SIZE 96u
const char *sim_difference_parts(const struct sim_difference *difference,
                                 char text[SIM_DIFFERENCE_PARTS_SIZE]);

/* Frees the traces, and zeroes `difference`. */
void sim_difference_clear(struct sim_difference *difference);

#endif
