/* The names in a folder. */
#ifndef TOOLS_FOLDER_H
#define TOOLS_FOLDER_H

#include <stdbool.h>

#include "tools/cli/arguments.h"

/* Those that are longer than `suffix` and end with it, in order. False, with
 * none and errno, if the folder cannot be read. */
bool folder_list(const char *folder, const char *suffix,
                 struct arguments *names);

/* The same, each without the suffix. */
bool folder_stems(const char *folder, const char *suffix,
                  struct arguments *names);

#endif
