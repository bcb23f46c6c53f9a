/* Warns when a saved failure or a shrunk scenario is run with another Raft, or
 * another raftsim (failure/machine.h), than the one it came from. Such a
 * run may well pass, and would look like a confirmed fix.
 *
 * A note is two lines that are safe to print: what ran, and the command that
 * runs the file's own implementation. It is to be freed, and NULL if there is
 * nothing to note. `program` is as it was typed, and `command` is a word such
 * as "explain". */
#ifndef TOOLS_ORIGIN_H
#define TOOLS_ORIGIN_H

#include <stdio.h>

#include "tools/command/failure/subject.h"
#include "tools/command/runner/request.h"

/* Returns the note for the scenario at `path`, if the request runs it with the
 * built-in library although its key `shrunk_with` (or NULL) names another. A
 * user who gives any other --node has chosen it, and gets a note only if the
 * request has its type and `machine_version` is not that of this raftsim. */
char *origin_of_scenario(const struct run_request *request, const char *program,
                         const char *command, const char *path,
                         const struct sim_scenario *scenario);

/* Returns the note for the failure at `path`, if `node` runs it although it was
 * saved with another. If only the node's binary is another, the note names both
 * binaries. */
char *origin_of_node(const char *node, const struct sim_node_type *type,
                     const char *program, const char *command, const char *path,
                     const struct artifact *artifact);

/* Returns that note, followed by the one on a change of raftsim. */
char *origin_of_failure(const char *node, const struct sim_node_type *type,
                        const char *program, const char *command,
                        const char *path, const struct artifact *artifact);

/* Returns whichever of the two the subject has. */
char *origin_of_subject(const struct subject *subject, const char *command);

/* Prints a note, unless it is NULL, and frees it. */
void origin_print(char *note, FILE *out);

#endif
