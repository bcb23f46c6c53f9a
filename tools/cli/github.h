/* Annotations for GitHub, where its runner starts the command: lines that the
 * runner looks for in the output, and shows beside the files of a change. */
#ifndef TOOLS_GITHUB_H
#define TOOLS_GITHUB_H

#include <stdbool.h>
#include <stdio.h>

/* The runner shows no more of one step. */
#define GITHUB_MAX_ANNOTATIONS 10u

/* Whether GITHUB_ACTIONS says that it is the runner who reads. */
bool github_is_reading(void);

/* The file to which the runner wants a summary added; NULL: none. */
const char *github_summary_path(void);

/* An error: in the scenario `path`, or NULL; its title, what went wrong, and
 * the command that shows it again. */
void github_annotate(const char *path, const char *title, const char *problem,
                     const char *command, FILE *out);

#endif
