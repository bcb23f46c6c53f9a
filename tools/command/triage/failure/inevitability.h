/* Finds when a failure became inevitable, for `explain --when`. It counts how
 * often the run fails if the random choices change from some time on, while the
 * faults stay the same. */
#ifndef TOOLS_INEVITABILITY_H
#define TOOLS_INEVITABILITY_H

#include <stdio.h>

#include "tools/command/workers/runner/runner.h"

/* The most points in time that are tried. */
#define INEVITABILITY_POINTS 44u

struct inevitability {
    struct {
        uint64_t time_us;           /* Virtual time when the choices change. */
        uint32_t failed;            /* Runs that still had the same failure. */
    } points[INEVITABILITY_POINTS]; /* Sorted by time. */
    uint32_t count;     /* Points used; 0 if the run passed, or is too long. */
    uint32_t tries;     /* Runs for each point. */
    uint64_t always_us; /* Earliest `time_us` from which all runs fail. */
};

/* Fills `inevitability`, with a budget of about `steps` steps for all runs, so
 * wall-clock time has no effect. `options` (with any recording) and `result`
 * are those of the failed run. An interrupt leaves `count` at 0. */
void inevitability_find(const struct sim_scenario *scenario,
                        const struct sim_run_options *options,
                        const struct sim_run_result *result, uint64_t steps,
                        struct inevitability *inevitability);

/* Prints each point's time and its percentage of failed runs, with a bar. */
void inevitability_print(const struct inevitability *inevitability, FILE *out);

#endif
