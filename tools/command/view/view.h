/* Runs a scenario or a saved failure, and writes the run as an HTML page. */
#ifndef TOOLS_VIEW_H
#define TOOLS_VIEW_H

#include "tools/command/cli/command.h"
#include "tools/command/triage/failure/subject.h"

/* The options of 'raftsim view'. */
struct view {
    struct subject subject; /* the scenario or saved failure to run */
    uint64_t max_bytes;     /* the page's size limit; a longer run is cut */
    const char *output;     /* the page's path; "-": standard output; NULL:
                               NAME-SEED.html in the current directory */
};

/* Runs the file that the command line names, writes the page and prints its
 * path. Returns an exit code that 'raftsim help view' lists. */
enum exit_code view_make(struct view *view, const struct command_line *line);

#endif
