/* Lists the names in a folder. */
#ifndef TOOLS_FOLDER_H
#define TOOLS_FOLDER_H

#include "tools/command/cli/strvec.h"

/* Sets `names` to the sorted names that end with `suffix`, with that cut off:
 * "a" for a.so and ".so"; "" gives all. Returns false and sets errno if the
 * folder cannot be read. */
bool folder_stems(const char *folder, const char *suffix, struct strvec *names);

/* Returns whether the name ends with ".json", in small or capital letters. */
bool folder_is_json_name(const char *name);

/* Like folder_stems(), for the whole names of regular, visible .json files. */
bool folder_json_files(const char *folder, struct strvec *names);

/* Returns `name` relative to the working folder if it is below that, and else
 * unchanged. The caller frees it. */
char *folder_shorten(const char *name);

#endif
