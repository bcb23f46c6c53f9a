/* Nodes that are programs: each start of a node starts a process, which gets a
 * line of JSON for each input and prints a line for each answer. The page
 * tools/nodes/README.md has the protocol. */
#ifndef TOOLS_PROGRAM_H
#define TOOLS_PROGRAM_H

#include <stdbool.h>

#include "sim/node.h"

/* Whether --node with this word means a command line: it has a space in it, and
 * is not the name of a file. */
bool program_is_command(const char *word);

/* The type of nodes that run this command line, with quotes as in a shell, or
 * if `is_path`, this file without arguments. It is there until the process
 * ends. Only nodes of the type that was asked for last can be created. NULL,
 * after saying so on stderr, if there is no such program. */
const struct sim_node_type *program_type(const char *word, bool is_path);

bool program_is_type(const struct sim_node_type *type);

/* Whether what nodes print on their standard error goes to this process's: not
 * if a run is only made again, to learn more of it. False at first. */
void program_show_errors(bool shows);

#endif
