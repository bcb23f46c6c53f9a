/* Implements --without, whose list, such as "/nemeses/3,/nemeses/7", disables
 * nemeses of a scenario.
 *
 * Each nemesis has its own random stream, so all other choices stay the same,
 * and runs with and without a nemesis first differ where it acts. */
#ifndef TOOLS_WITHOUT_H
#define TOOLS_WITHOUT_H

#include "sim/scenario/parsed.h"

bool without_is_list(const char *text); /* Checks the syntax of a list. */

/* Leaves the nemeses of a list, which may be NULL, out of the scenario at
 * `path`. Returns false, after printing why, if the scenario lacks one. */
bool without_apply(const char *list, struct sim_scenario *scenario,
                   const char *path);

#endif
