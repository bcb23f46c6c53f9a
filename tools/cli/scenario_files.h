/* The scenario files that a command line names. A folder stands for the files
 * in it whose names end with .json, in the order of names; folders in it and
 * hidden files are left out. For the names of shipped scenarios, see shipped.h.
 */
#ifndef TOOLS_SCENARIO_FILES_H
#define TOOLS_SCENARIO_FILES_H

#include <stdbool.h>
#include <stddef.h>

/* All zero: none. */
struct scenario_files {
    char **paths;
    size_t count, capacity;
};

/* Adds the files of each operand. False, after saying so on stderr, if a folder
 * cannot be read or has none; the other operands are added all the same. To be
 * freed in both cases. */
bool scenario_files_add(struct scenario_files *files, char **operands,
                        int count);

void scenario_files_free(struct scenario_files *files);

/* Whether the path is that of a stream, such as standard input, which gives its
 * bytes once. */
bool scenario_files_is_stream(const char *path);

#endif
