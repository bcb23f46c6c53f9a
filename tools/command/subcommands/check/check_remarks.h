/* Finds the parts of a scenario that test nothing, whatever the seed. */
#ifndef TOOLS_CHECK_REMARKS_H
#define TOOLS_CHECK_REMARKS_H

#include "sim/scenario/scenario.h"

/* Finds the remarks of a valid scenario, and where each stands in the text: in
 * `locations`, in the order of the text, with the same pointer and text. The
 * caller frees both. */
void check_remarks(const char *text, size_t size, struct sim_remarks *remarks,
                   struct sim_scenario_problems *locations);

#endif
