/* Reports to GitHub Actions. Its runner shows a summary of each workflow step,
 * and shows the annotations in the output beside the changed files. */
#ifndef TOOLS_GITHUB_H
#define TOOLS_GITHUB_H

#include <stdint.h>
#include <stdio.h>

/* The runner shows at most this many annotations for one step. */
#define GITHUB_MAX_ANNOTATIONS 10u

/* Returns the file to which the runner wants a summary added, or NULL. */
const char *github_summary_path(void);

/* Adds `text`, the output of `command`, to the summary, and `details` in
 * Markdown if they fit. An error is printed, but does not fail the command. */
void github_add_summary(const char *command, const char *text,
                        const char *details);

/* Prints to `out` an annotation of `level` "error" or "warning" for `path` (or
 * NULL) and `line` (or 0). Below its `title` come the text `problem` and the
 * shell `command` that reproduces it. Prints nothing outside GitHub Actions, or
 * after GITHUB_MAX_ANNOTATIONS. */
void github_annotate(const char *level, const char *path, uint64_t line,
                     const char *title, const char *problem,
                     const char *command, FILE *out);

#endif
