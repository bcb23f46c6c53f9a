/* When a failure was decided: how often the run fails if chance goes another
 * way from a moment on, while the faults stay as they fell. Where that rises to
 * always, it was decided. */
#ifndef TOOLS_DECIDED_H
#define TOOLS_DECIDED_H

#include <stdio.h>

#include "tools/run/runner.h"

/* So many moments at most. */
#define DECIDED_MOMENTS 44u

struct decided {
    struct {
        uint64_t time_us;       /* from then on */
        uint32_t failed;        /* of `tries` runs, in the same way */
    } moments[DECIDED_MOMENTS]; /* rising */
    uint32_t count;             /* 0: nothing failed, or the run is too long */
    uint32_t tries;
    uint64_t always_us; /* from then on all fail */
};

/* Looks for it in about `steps` steps, of all runs together; the result depends
 * on that, and not on the time it takes. `options` are those of the run, which
 * has failed as `result` says; they have its recording if it was saved with
 * one. An interrupt ends the search, and leaves `count` at 0. */
void decided_find(const struct sim_scenario *scenario,
                  const struct sim_options *options,
                  const struct sim_result *result, uint64_t steps,
                  struct decided *decided);

/* A table with bars. */
void decided_print(const struct decided *decided, FILE *out);

#endif
