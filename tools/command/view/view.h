/* Runs a scenario or a saved failure, and writes the run as an HTML page. */
#ifndef TOOLS_VIEW_H
#define TOOLS_VIEW_H

#include "tools/command/cli/command.h"
#include "tools/command/failure/subject.h"

struct view {
    struct subject subject;
    uint64_t max_bytes; /* for the page; what does not fit is left out */
    const char *output; /* the page's path; "-": standard output; NULL:
                           NAME-SEED.html, as artifact_path() names failures */
};

/* Runs the line's operand, writes the page and says where it is. Exit codes are
 * those of help_view. */
enum exit_code view_make(struct view *view, const struct command_line *line);

#endif
