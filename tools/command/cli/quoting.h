/* These functions make command lines that a person can paste into a shell. */
#ifndef TOOLS_QUOTING_H
#define TOOLS_QUOTING_H

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"

/* Returns a line like "raftsim run a.json", to be freed. `path` may be NULL. */
char *quoting_command(const char *program, const char *command,
                      const char *path);

/* Like quoting_command(), and adds "--node NODE" unless `node` is NULL. */
char *quoting_with_node(const char *program, const char *command,
                        const char *path, const char *node);

/* Appends a space and the word, in single quotes if it needs them. */
void quoting_add(struct sim_text *line, const char *word);

/* Returns whether a command line from a file has the form of those that repeat
 * a run: one 'run' or 'replay', with nothing that a shell would act on. */
bool quoting_is_safe_repeat(const char *command);

#endif
