/* Smoke runs are runs without faults that test the user's file for a kit. A
 * smoke run depends only on that file and the cluster size, so a replay gets
 * the same result. */
#ifndef TOOLS_SMOKE_H
#define TOOLS_SMOKE_H

#include "sim/node.h"
#include "tools/command/cli/strvec.h"

/* Makes a smoke run for each new suspicion, a sign in earlier runs of `type`
 * that the file has a mistake, as when an operation never works. If a mistake
 * is confirmed, prints it and refuses the program: see program_is_refused(). */
void smoke_check_suspicions(const struct sim_node_type *type);

/* Makes a smoke run until something has worked for each client program. If it
 * ends before that, and has not failed, this prints the programs' last lines,
 * and returns why, to be freed. Otherwise it returns NULL. Of the user's
 * settings `set`, only those of the duration and the nodes apply. */
char *smoke_why_clients_idle(const struct sim_node_type *type,
                             const struct strvec *set);

/* Tests whether a native server truncates or refuses long client commands,
 * though its file states no limit. If so, prints the limit and returns true. */
bool smoke_print_unstated_limit(const struct sim_node_type *type);

/* Returns whether the glue truncates a command of this size. It returns false
 * if the server only refuses the command, or fails. */
bool smoke_cuts_commands(const struct sim_node_type *type, uint32_t bytes);

/* Returns the mask of the Raft's abilities that generated scenarios may use.
 * It lacks large values (COMPOSE_LARGE) if the glue truncates them. */
uint64_t smoke_compose_support(const struct sim_node_type *type);

#endif
