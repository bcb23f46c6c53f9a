/* What a run has failed beside the violation, the misuse or the limit that has
 * ended it. Each of these is a failure of its own, so that an excuse for one
 * does not cover the others. */
#ifndef SIM_RUN_FAILURES_H
#define SIM_RUN_FAILURES_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/engine/run/simulation.h"

struct sim_rule_failure {
    const char *rule;       /* Its name, which lives for ever. */
    struct sim_unmet unmet; /* The first step that has broken it. */
};

struct sim_failures {
    bool is_violation_expected;
    /* Only those that were due, and without "keeps_rules". */
    struct sim_unmet misses[SIM_MAX_UNMET];
    uint32_t n_misses;
    /* With "keeps_rules". The rule whose breach has ended the run, or has led
     * to that end, is left out, because it is the same failure. */
    struct sim_rule_failure rules[SIM_MAX_BREACHES];
    uint32_t n_rules;
};

/* Call it once, when the run is over, and after the list of its expectations.
 */
void sim_simulation_list_failures(struct sim_simulation *simulation,
                                  struct sim_failures *failures);

#endif
