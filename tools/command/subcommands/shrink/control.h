/* The control is a correct Raft that must pass a shrunk scenario, so that the
 * scenario shows a real defect. This module runs it in a
 * child process: this raftsim with another node, or another raftsim. */
#ifndef TOOLS_SHRINK_CONTROL_H
#define TOOLS_SHRINK_CONTROL_H

#include "tools/command/shrink/shrink.h"

/* Runs the scenario with each of the seeds. If `control` is "builtin", an
 * adapter's name or a path that ends in ".so", it is a node for this raftsim,
 * which was started as `program`; else it is a command. `oracle` gives the
 * deadline at which the child is stopped. */
enum control_result control_run(const char *control, const char *program,
                                const struct cJSON *scenario,
                                uint64_t first_seed, uint64_t last_seed,
                                const struct oracle *oracle);

#endif
