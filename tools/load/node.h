/* Whose Raft is run: the one that is built in, a shared object that was made
 * elsewhere (see sim/node.h), or a program. */
#ifndef TOOLS_NODE_H
#define TOOLS_NODE_H

#include "tools/cli/command.h"
#include "tools/run/runner.h"

bool node_is_builtin(const char *word);

/* Sets `options->simulation.node_type` to the type of the word `options->node`:
 * "builtin"; the path of a shared object or of a program, with a '/' in it; the
 * name of a shared object, NAME.so in one of the directories of RAFTSIM_NODES
 * (a list with ':'), or that came with the command; or a command line, with a
 * space in it. It stays loaded. EXIT_AS_EXPECTED; or, after saying so on
 * stderr, EXIT_BAD_INPUT if there is no such file, and EXIT_BROKEN if it is no
 * adapter that can be used. The word is one that the user gave. */
enum exit_code node_set(struct runner_options *options);

/* The same for the saved failure at `path`, which names `node`. That is taken
 * if `options->node` is NULL, and only with the user's consent (consent.h);
 * without it, the result is EXIT_BAD_INPUT. `program` and `command` are as they
 * were typed: "raftsim", "replay". */
enum exit_code node_set_from(struct runner_options *options, const char *node,
                             const char *path, const char *program,
                             const char *command);

/* How long a run may take by the wall clock until its process counts as hung.
 * Programs take far longer than libraries, and are not waited for without end.
 */
uint64_t node_patience_us(const struct sim_node_type *type);

#endif
