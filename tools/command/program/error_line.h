#ifndef TOOLS_ERROR_LINE_H
#define TOOLS_ERROR_LINE_H

#include <stdbool.h>

/* Returns whether a line on a program's stderr states an error as runtimes do:
 * "KeyError: 3". A line of a log, such as "using the mirror", does not. */
bool error_line_matches(const char *line);

#endif
