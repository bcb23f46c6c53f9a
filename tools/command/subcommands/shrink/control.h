/* Runs the shrinker's control (shrink/shrink.h) as a raftsim command in a
 * process of its own: this command with another node, or one that was built
 * with a correct library. */
#ifndef TOOLS_SHRINK_CONTROL_H
#define TOOLS_SHRINK_CONTROL_H

#include "tools/command/shrink/shrink.h"

/* Runs the scenario with the seeds from `first_seed` to `last_seed`. If
 * `control` is "builtin", the name of an adapter or a path that ends in ".so",
 * it is a node for this command, which was started as `program`; else it is a
 * command. */
enum control_result control_run(const char *control, const char *program,
                                const struct cJSON *scenario,
                                uint64_t first_seed, uint64_t last_seed,
                                const struct oracle *oracle);

#endif
