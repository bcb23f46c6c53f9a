/* Stops a node that runs in this process, in gdb, at the entry of its step().
 *
 * raftsim replaces itself by gdb, which starts raftsim again. That process
 * sends itself a signal with the function's address just before the call. So
 * neither raftsim nor the node needs symbols for it. */
#ifndef TOOLS_REPLAY_GDB_H
#define TOOLS_REPLAY_GDB_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/node.h"
#include "tools/command/cli/strvec.h"

/* Runs the command in gdb. Returns only if that fails, after printing why. */
void gdb_start(const struct strvec *command);

/* Returns whether gdb_start() has led to this process. */
bool gdb_is_waiting(void);

/* Returns a type that is like `type`, but stops before this step of the next
 * run. A process has only one. */
const struct sim_node_type *gdb_stop_at(const struct sim_node_type *type,
                                        uint64_t step);

bool gdb_has_stopped(void);

#endif
