/* Implements `raftsim help KEY` for the keys of a scenario. */
#ifndef TOOLS_HELP_KEY_H
#define TOOLS_HELP_KEY_H

#include <stdbool.h>
#include <stdio.h>

#include "tools/command/cli/strvec.h"

/* Describes on one screen the key `name`, which may be the end of a path, such
 * as "link.drop". Returns false if there is no such key. */
bool help_describe_key(const char *name, FILE *out);

/* Returns the paths of the keys whose name or description has the word, to be
 * freed. */
struct strvec help_keys_mentioning(const char *word);

#endif
