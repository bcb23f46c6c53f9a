/* A smoke run is a run without faults, which decides whether the user's file
 * for a kit works. It depends on nothing but that file and the size of the
 * cluster, so a replay comes to the same decision. */
#ifndef TOOLS_SMOKE_H
#define TOOLS_SMOKE_H

#include "sim/node.h"

/* Makes a smoke run for each new suspicion (program/suspicion.h). If one is
 * confirmed, prints the mistake and ends the process with EXIT_BAD_INPUT. */
void smoke_check_suspicions(const struct sim_node_type *type);

/* Tries whether a server behind the native kit cuts or refuses long commands,
 * although its file states no limit. If so, prints the limit on stderr and
 * returns true: a failure then says nothing about its Raft. */
bool smoke_print_unstated_limit(const struct sim_node_type *type);

/* Tries whether the native kit stops at a command of this size, because the
 * glue cuts it. A server that refuses it, or fails, does not count. */
bool smoke_cuts_commands(const struct sim_node_type *type, uint32_t bytes);

/* Returns compose_support(), without large values if the glue cuts them. */
uint64_t smoke_compose_support(const struct sim_node_type *type);

#endif
