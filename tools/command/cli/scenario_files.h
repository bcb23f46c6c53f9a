/* Turns command-line operands into paths of scenario files. A folder stands for
 * its visible *.json files, sorted by name. A bare name, such as
 * "leader-crash", may stand for a scenario that comes with raftsim. */
#ifndef TOOLS_SCENARIO_FILES_H
#define TOOLS_SCENARIO_FILES_H

#include "tools/command/cli/strvec.h"

/* Adds the files of each operand. Returns false, after printing why, if a
 * folder cannot be read or has none; it still adds the other operands.
 * The caller frees the list in both cases. */
bool scenario_files_add(struct strvec *files, char **operands, int count);

bool scenario_files_is_folder(const char *path);

/* Adds one folder's files. If it has none, returns false after an error that
 * calls them `what`, such as "saved failures". */
bool scenario_files_add_folder(struct strvec *files, const char *folder,
                               const char *what);

/* Returns whether the path is that of a stream, such as standard input, which
 * gives its bytes once. */
bool scenario_files_is_stream(const char *path);

#endif
