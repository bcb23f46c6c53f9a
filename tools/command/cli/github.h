/* Reports to GitHub Actions. Its runner shows a summary of each step, and looks
 * for annotations in the output, which it shows beside the changed files. */
#ifndef TOOLS_GITHUB_H
#define TOOLS_GITHUB_H

#include <stdint.h>
#include <stdio.h>

/* The runner shows no more than this for one step. */
#define GITHUB_MAX_ANNOTATIONS 10u

/* Returns the file to which the runner wants a summary added, or NULL. */
const char *github_summary_path(void);

/* Adds a command's output to that file, and `details` in Markdown if there is
 * room for them. An error is printed, but does not fail the command. */
void github_add_summary(const char *command, const char *text,
                        const char *details);

/* Prints an "error" or a "warning" for the file `path`, which may be NULL, and
 * its `line`, which may be 0. `command` reproduces the problem. Prints nothing
 * if no runner reads the output, or if it would show no further annotation. */
void github_annotate(const char *level, const char *path, uint64_t line,
                     const char *title, const char *problem,
                     const char *command, FILE *out);

#endif
