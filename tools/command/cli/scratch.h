/* A temporary folder, which is made when it is first needed. */
#ifndef TOOLS_CLI_SCRATCH_H
#define TOOLS_CLI_SCRATCH_H

#include "tools/command/cli/strvec.h"

/* All zero at first. */
struct scratch {
    char *folder;
    struct strvec files; /* Each file in the folder has to be listed here. */
};

/* Returns the folder; NULL, after printing why, if it cannot be made. */
const char *scratch_folder(struct scratch *scratch);

/* Returns the path of a new file NAME-N.json with this text, which `scratch`
 * owns; NULL, after printing why, if it cannot be written. */
const char *scratch_write(struct scratch *scratch, const char *name,
                          const char *text);

/* Removes the files and the folder. */
void scratch_clear(struct scratch *scratch);

#endif
