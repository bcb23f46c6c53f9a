/* Loads the implementation to be run: the built-in one, a shared object that
 * was made elsewhere (see sim/node.h), or a program, which runs as a child
 * process. `word` is always a value of --node. */
#ifndef TOOLS_NODE_H
#define TOOLS_NODE_H

#include "sim/node.h"
#include "tools/command/cli/command.h"

/* Returns whether the word selects raftsim's own Raft library. */
bool node_is_builtin(const char *word);
bool node_type_is_builtin(const struct sim_node_type *type);

/* Call it first, with the arguments of main(). An adapter with a sanitizer
 * makes raftsim start anew, which is best done before any input is read.
 * Returns false after printing why that cannot be done. */
bool node_prepare_process(char **argv);

/* Does the same for the node of a saved failure, if the user has agreed to it.
 */
void node_prepare_saved(const char *word);

/* Sets `*type` to the implementation that the user's value of --node names:
 * "builtin"; the path of a shared object or of a program, with a '/' in it; the
 * name of a shared object, NAME.so in one of the directories of RAFTSIM_NODES
 * (a list with ':'), or that came with the command; or a command line, *.py,
 * *.json or Go folder. It stays loaded. Returns EXIT_AS_EXPECTED, or prints an
 * error and returns EXIT_BAD_INPUT if there is no such file, and EXIT_BROKEN if
 * it does not implement the interface of sim/node.h. */
enum exit_code node_load(const char *word, const struct sim_node_type **type);

/* Returns whether the word names anything that node_load() would try. */
bool node_exists(const char *word);

/* Does what node_load() does for the value in the saved failure at `path`. The
 * user must have agreed to run it; otherwise the result is EXIT_BAD_INPUT.
 * `program` and `command` are as they were typed: "raftsim", "replay". */
enum exit_code node_load_saved(const char *word, const char *path,
                               const char *program, const char *command,
                               const struct sim_node_type **type);

/* Checks that the type that was loaded last can start a node. Returns
 * EXIT_BAD_INPUT for a program that never gives a first answer, after printing
 * its error on stderr. */
enum exit_code node_check_start(const struct sim_node_type *type);

/* Returns the wall-clock time after which a run counts as hung. Programs take
 * far longer than libraries, and each of their steps has its own limit. */
uint64_t node_run_timeout_us(const struct sim_node_type *type);

#endif
