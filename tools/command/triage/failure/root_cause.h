/* The root cause of a failure is the first step that broke the rule of Raft
 * behind it. It is saved with the failure, so that a replay after a fix can
 * check that this step now keeps the rule. */
#ifndef TOOLS_ROOT_CAUSE_H
#define TOOLS_ROOT_CAUSE_H

#include "tools/command/triage/failure/failure.h"

struct root_cause {
    uint64_t step; /* Its number in the run; 0 if there is none. */
    char rule[FAILURE_WHAT_SIZE]; /* Rule name, such as "durable_first". */
    /* Number of the step whose breach of the rule led to the failure: `step`, a
     * later one, or 0 if that is unknown. */
    uint64_t shown_in;
};

/* Returns whether the scenario's runs are short enough to record for
 * root_cause_find(). It extrapolates from `result`, which may have ended
 * early. */
bool root_cause_is_affordable(const struct sim_scenario *scenario,
                              const struct sim_run_result *result);

/* Returns the root cause of a finished run that recorded its steps. */
struct root_cause root_cause_find(struct sim_simulation *simulation);

/* Returns whether `rule` was checked in a run of the Raft `type` that ended
 * with `result`. If it was not, that run cannot show that the rule is kept. */
bool root_cause_is_checked(const char *rule, const struct sim_node_type *type,
                           const struct sim_run_result *result);

#endif
