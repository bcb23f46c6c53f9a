/* Checks that the other build, that of --against, runs its own code. A search
 * path such as LD_LIBRARY_PATH or PYTHONPATH can lead both builds to the new
 * code, and each new failure would then count as old. */
#ifndef TOOLS_CAUSES_OTHER_FILES_H
#define TOOLS_CAUSES_OTHER_FILES_H

#include <stdbool.h>

#include "tools/command/cli/strvec.h"

struct loaded_build {
    const char *node;    /* The value of --node or of --against. */
    struct strvec files; /* The real paths of what it was seen to load. */
    /* Only for the other build: what it loads without the search paths. */
    struct strvec own_files;
};

/* Warns if two values of --node name the same Raft, and returns whether so. */
bool other_files_warn_if_same(const char *node, const char *against);

/* Warns if this build loads a file from the project of the other one. */
void other_files_warn_if_borrowing(const struct loaded_build *here,
                                   const struct loaded_build *other);

/* Returns false, after naming the file, if the other build loads code of this
 * one. It warns of a doubt that it cannot settle. */
bool other_files_check(const struct loaded_build *here,
                       const struct loaded_build *other);

#endif
