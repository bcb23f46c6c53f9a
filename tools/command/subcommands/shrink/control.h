/* The control is a correct Raft that must pass a shrunk (minimized) scenario,
 * so that the scenario shows a real defect. It runs in a child process. */
#ifndef TOOLS_SHRINK_CONTROL_H
#define TOOLS_SHRINK_CONTROL_H

#include "tools/command/triage/shrink/shrink.h"

/* Runs the scenario with the seeds from first to last, inclusive. If `control`
 * names a Raft ("builtin", "./my.so", ...), it is passed as --node to this
 * raftsim, whose argv[0] is `program`. Otherwise it is another raftsim's
 * executable. The child is stopped at the shrinker's deadline, in `oracle`. */
enum control_result control_run(const char *control, const char *program,
                                const struct cJSON *scenario,
                                uint64_t first_seed, uint64_t last_seed,
                                const struct oracle *oracle);

#endif
