/* Warns when a saved failure or a shrunk (minimized) scenario is run with
 * another Raft, or another version of raftsim, than the one it came from. Such
 * a run may well pass, and would look like a confirmed fix.
 *
 * A note is two lines that are safe to print: what differs, and a command to
 * run instead. It is to be freed, and NULL if nothing differs. `program` is
 * raftsim's name as typed, `command` a subcommand such as "explain", `node` the
 * value of --node, `type` that node as loaded, `artifact` the saved failure,
 * and `path` the file that is run. */
#ifndef TOOLS_ORIGIN_H
#define TOOLS_ORIGIN_H

#include <stdio.h>

#include "tools/command/triage/failure/subject.h"
#include "tools/command/workers/runner/request.h"

/* Returns the note for a scenario that another raftsim shrank, or that runs
 * with the built-in Raft although it was shrunk with another Raft. */
char *origin_of_scenario(const struct run_request *request, const char *program,
                         const char *command, const char *path,
                         const struct sim_scenario *scenario);

/* Returns the note for a failure that was saved with another --node than
 * `node`, or with another binary of it; the note then names both binaries. */
char *origin_of_node(const char *node, const struct sim_node_type *type,
                     const char *program, const char *command, const char *path,
                     const struct artifact *artifact);

/* Returns origin_of_node(), followed by a note if raftsim has changed. */
char *origin_of_failure(const char *node, const struct sim_node_type *type,
                        const char *program, const char *command,
                        const char *path, const struct artifact *artifact);

/* Returns the note for `subject`, which is a saved failure or a scenario. */
char *origin_of_subject(const struct subject *subject, const char *command);

/* Prints a note, unless it is NULL, and frees it. */
void origin_print(char *note, FILE *out);

#endif
