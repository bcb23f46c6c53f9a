/* Implements `raftsim help KEY` for the keys of a scenario. */
#ifndef TOOLS_HELP_KEY_H
#define TOOLS_HELP_KEY_H

#include <stdbool.h>
#include <stdio.h>

/* Describes on one screen the key `name`, which may be the end of a path, such
 * as "link.drop". Returns false if there is no such key. */
bool help_describe_key(const char *name, FILE *out);

#endif
