/* Which lines on the standard error of a program state an error. */
#ifndef TOOLS_ERROR_LINE_H
#define TOOLS_ERROR_LINE_H

#include <stdbool.h>

/* Returns whether a runtime states an error in this form, as in "KeyError: 3".
 * A line of a log, such as "using the mirror", does not state one. */
bool error_line_matches(const char *line);

#endif
