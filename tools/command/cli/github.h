/* GitHub's runner looks for annotations in the output of a command that it
 * starts, and shows them beside the files of a change. */
#ifndef TOOLS_GITHUB_H
#define TOOLS_GITHUB_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

/* The runner shows no more than this for one step. */
#define GITHUB_MAX_ANNOTATIONS 10u

/* Returns whether GITHUB_ACTIONS says that the runner reads the output. */
bool github_is_reading(void);

/* Returns the file to which the runner wants a summary added, or NULL. */
const char *github_summary_path(void);

/* Prints an error annotation for the file `path`, which may be NULL, and its
 * `line`, which may be 0. `command` reproduces the problem. */
void github_annotate(const char *path, uint64_t line, const char *title,
                     const char *problem, const char *command, FILE *out);

/* Prints the same as a warning. */
void github_warn(const char *path, uint64_t line, const char *title,
                 const char *problem, const char *command, FILE *out);

#endif
