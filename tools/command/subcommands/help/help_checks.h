/* Describes a single check, property or rule. */
#ifndef TOOLS_HELP_CHECKS_H
#define TOOLS_HELP_CHECKS_H

#include <stdbool.h>
#include <stdio.h>

/* Prints what has this name, as a failure prints it. The name of a check may
 * lack its property. Returns false if nothing has the name. */
bool help_describe_check(const char *name, FILE *out);

#endif
