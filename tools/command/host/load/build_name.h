/* Names the build of a Raft by a hash of its code, so that `merge` can refuse
 * the reports of two builds. The name depends neither on folders nor on the
 * machine's own libraries and interpreters. */
#ifndef TOOLS_BUILD_NAME_H
#define TOOLS_BUILD_NAME_H

#include <stdint.h>

#include "sim/node.h"
#include "tools/command/cli/strvec.h"

/* `word` is the value of --node, `type` that node, and `loaded` the files that
 * it was seen to load (program/sources.h). */
uint64_t build_name(const char *word, const struct sim_node_type *type,
                    const struct strvec *loaded);

#endif
