/* The command 'view' of a build without zlib: it says what is missing. */

#include <stdio.h>

#include "tools/command/view/view.h"

const char *const cmd_view_lacks =
    "this build makes no pages, because zlib was missing; install zlib1g-dev "
    "and build again";

enum exit_code view_make(struct view *view, const struct command_line *line)
{
    (void)view;
    (void)line;
    fprintf(stderr, "raftsim: %s\n", cmd_view_lacks);
    return EXIT_BAD_INPUT;
}
