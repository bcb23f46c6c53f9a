/* Whose Raft is run: the one that is built in, a shared object that was made
 * elsewhere (see sim/node.h), or a program. */
#ifndef TOOLS_NODE_H
#define TOOLS_NODE_H

#include "sim/node.h"
#include "tools/cli/command.h"

bool node_is_builtin(const char *word);

/* Sets `*type` to the implementation that the word of --node names:
 * "builtin"; the path of a shared object or of a program, with a '/' in it; the
 * name of a shared object, NAME.so in one of the directories of RAFTSIM_NODES
 * (a list with ':'), or that came with the command; or a program in one of the
 * ways of launch.h. It stays loaded. EXIT_AS_EXPECTED; or, after saying so on
 * stderr, EXIT_BAD_INPUT if there is no such file, and EXIT_BROKEN if it is no
 * adapter that can be used. The word is one that the user gave. */
enum exit_code node_load(const char *word, const struct sim_node_type **type);

/* The same for a word that the saved failure at `path` holds. That takes the
 * user's consent (consent.h); without it, the result is EXIT_BAD_INPUT.
 * `program` and `command` are as they were typed: "raftsim", "replay". */
enum exit_code node_load_saved(const char *word, const char *path,
                               const char *program, const char *command,
                               const struct sim_node_type **type);

/* Checks that the type that was loaded last can start a node. Returns
 * EXIT_BAD_INPUT for a program that never gives a first answer, after printing
 * its error on stderr. */
enum exit_code node_check_start(const struct sim_node_type *type);

/* How long a run may take by the wall clock until its process counts as hung.
 * Programs take far longer than libraries, and are not waited for without end.
 */
uint64_t node_patience_us(const struct sim_node_type *type);

#endif
