/* The scenario files that a command line names. A folder stands for the files
 * in it whose names end with .json, in the order of names; folders in it and
 * hidden files are left out. For the names of shipped scenarios, see shipped.h.
 */
#ifndef TOOLS_SCENARIO_FILES_H
#define TOOLS_SCENARIO_FILES_H

#include <stdbool.h>
#include <stddef.h>

#include "tools/command/cli/arguments.h"

/* Adds the files of each operand. Returns false, after printing why, if a
 * folder cannot be read or has none; the other operands are added all the same.
 * The caller frees the list in both cases. */
bool scenario_files_add(struct arguments *files, char **operands, int count);

bool scenario_files_is_folder(const char *path);

/* Adds the files of one folder. `what` names them in an error: "saved
 * failures". */
bool scenario_files_add_folder(struct arguments *files, const char *folder,
                               const char *what);

/* Returns whether the path is that of a stream, such as standard input, which
 * gives its bytes once. */
bool scenario_files_is_stream(const char *path);

#endif
