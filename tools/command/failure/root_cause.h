/* The root cause of a failure is the first step that broke the rule of Raft
 * behind it. It is saved with the failure, so that a replay after a fix can
 * check that this step now keeps the rule. */
#ifndef TOOLS_ROOT_CAUSE_H
#define TOOLS_ROOT_CAUSE_H

#include "tools/command/failure/failure.h"

struct root_cause {
    uint64_t step;                /* 0 if no step is to blame. */
    char rule[FAILURE_WHAT_SIZE]; /* Name of the rule. */
    uint64_t shown_in; /* Guilty step that `explain` names; 0 if unknown. */
};

/* Returns whether the scenario's runs are short enough to record for
 * root_cause_find(). It extrapolates from `result`, which may have ended
 * early. */
bool root_cause_is_affordable(const struct sim_scenario *scenario,
                              const struct sim_result *result);

/* Returns the root cause of a finished run that had the option `explain`. */
struct root_cause root_cause_find(struct sim_simulation *simulation);

/* Returns whether the rule was checked in a later run. If it was off, that run
 * cannot show that the step keeps it. */
bool root_cause_is_checked(const char *rule, const struct sim_node_type *type,
                           const struct sim_result *result);

#endif
