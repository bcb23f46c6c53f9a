/* Finds when a failure became inevitable. It counts how often the run fails if
 * the random choices change from some point on while the faults stay the same.
 * The failure was decided where that rises to always. */
#ifndef TOOLS_INEVITABILITY_H
#define TOOLS_INEVITABILITY_H

#include <stdio.h>

#include "tools/command/runner/runner.h"

/* The most points in time that are tried. */
#define INEVITABILITY_POINTS 44u

struct inevitability {
    struct {
        uint64_t time_us; /* the choices change from then on */
        uint32_t failed;  /* how many of `tries` runs failed in the same way */
    } points[INEVITABILITY_POINTS]; /* in the order of time */
    uint32_t count; /* 0: nothing failed, or the run is too long */
    uint32_t tries;
    uint64_t always_us; /* all runs fail from then on */
};

/* Searches for about `steps` steps, counted over all runs, so the result does
 * not depend on wall-clock time. `options` are those of the run, which has
 * failed as `result` says; they have its recording if it was saved with one. An
 * interrupt ends the search, and leaves `count` at 0. */
void inevitability_find(const struct sim_scenario *scenario,
                        const struct sim_options *options,
                        const struct sim_result *result, uint64_t steps,
                        struct inevitability *inevitability);

/* Prints a table with bars. */
void inevitability_print(const struct inevitability *inevitability, FILE *out);

#endif
