/* A saved failure names the rule behind it, and where the run first broke that
 * rule, because the code that did so is gone when a fix is checked. */
#ifndef TOOLS_ROOT_CAUSE_H
#define TOOLS_ROOT_CAUSE_H

#include "tools/command/failure/failure.h"

struct root_cause {
    uint64_t step;                /* It is 0 if no step is to blame. */
    char rule[FAILURE_WHAT_SIZE]; /* The step was the first to break it. */
    uint64_t shown_in; /* The guilty step of the explanation; 0 if unknown. */
};

/* Returns whether whole runs of the scenario are short enough to be explained,
 * going by this one, which a failure may have cut short. */
bool root_cause_is_affordable(const struct sim_scenario *scenario,
                              const struct sim_result *result);

/* Finds that step of a run with `explain` that has ended. */
struct root_cause root_cause_find(struct sim_simulation *simulation);

/* Returns whether the rule was checked in a later run. If it was off, that run
 * cannot show that the step keeps it. */
bool root_cause_is_checked(const char *rule, const struct sim_result *result);

#endif
