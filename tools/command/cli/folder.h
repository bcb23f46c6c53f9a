/* Lists the names in a folder. */
#ifndef TOOLS_FOLDER_H
#define TOOLS_FOLDER_H

#include <stdbool.h>

#include "tools/command/cli/strvec.h"

/* Lists, in order and without `suffix`, the names that end with it; "" gives
 * all. Returns false and sets errno if the folder cannot be read. */
bool folder_stems(const char *folder, const char *suffix, struct strvec *names);

/* Returns whether the name ends with ".json", in small or capital letters. */
bool folder_is_json_name(const char *name);

/* Lists the files that a folder of scenarios or of saved failures
 * stands for: its regular .json files that are not hidden. */
bool folder_json_files(const char *folder, struct strvec *names);

/* Returns the path from the working folder if the file is below that, and else
 * as it is. The caller frees it. */
char *folder_shorten(const char *name);

#endif
