/* A list such as "/nemeses/3,/nemeses/7" leaves these nemeses out of a run.
 *
 * They never act. Each nemesis draws from a stream of its own, and a scenario
 * draws by position in the file, so everything else is drawn as before. So two
 * runs of one seed, with and without a nemesis, first differ by what it did. */
#ifndef TOOLS_WITHOUT_H
#define TOOLS_WITHOUT_H

#include "sim/scenario/scenario.h"

bool without_is_list(const char *text);

/* Leaves the nemeses of a list, which may be NULL, out of the scenario at
 * `path`. Returns false, after printing why, if the scenario lacks one. */
bool without_apply(const char *list, struct sim_scenario *scenario,
                   const char *path);

#endif
