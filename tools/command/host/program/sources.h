/* Notes the files of code that the nodes have loaded: programs, shared
 * libraries and Python's modules. --against compares them between its builds.
 */
#ifndef TOOLS_PROGRAM_SOURCES_H
#define TOOLS_PROGRAM_SOURCES_H

#include <sys/types.h>

#include "sim/node.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/lines.h"

/* Call it before the node is loaded. Otherwise nothing is noted. */
void sources_watch(void);

/* Notes what a node's process and its descendants have mapped as code. */
void sources_note_process(pid_t process);

/* Returns the real paths that were noted since the last call, and those of the
 * Python files in `lines`. They are sorted, and to be freed. */
struct strvec sources_take(const struct sim_node_type *type,
                           const struct lines *lines);

#endif
