/* Says which broken rule can lead to the violation of which property. */
#ifndef SIM_WHY_CONSEQUENCES_H
#define SIM_WHY_CONSEQUENCES_H

#include <stdbool.h>

#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checker.h"

/* Returns whether a breach of the rule can make a later step violate the
 * property. */
bool sim_why_can_lead_to(const struct sim_rule *rule,
                         enum sim_property property);

#endif
