/* Nemeses that are left out of a run: "/nemeses/3,/nemeses/7".
 *
 * They never act. Each nemesis draws from a stream of its own, and a scenario
 * draws by place in the file, so everything else is drawn as it was before: of
 * two runs of one seed, with and without a nemesis, the first difference is
 * what that nemesis did. */
#ifndef TOOLS_WITHOUT_H
#define TOOLS_WITHOUT_H

#include "sim/scenario/scenario.h"

bool without_is_list(const char *text);

/* Leaves the nemeses of a list, which may be NULL, out of the scenario at
 * `path`. Returns false, after printing why, if the scenario lacks one. */
bool without_apply(const char *list, struct sim_scenario *scenario,
                   const char *path);

#endif
