/* Turns `word`, the value of --node, into the command line of a node that runs
 * as a child process. */
#ifndef TOOLS_LAUNCH_H
#define TOOLS_LAUNCH_H

#include <stdio.h>

#include "tools/command/cli/strvec.h"

enum launch_kind {
    LAUNCH_NONE,    /* A shared object, or nothing that is known. */
    LAUNCH_COMMAND, /* Text with a space, which is not the name of a file. */
    LAUNCH_KIT,     /* A shipped kit, whose program NAME.kit prints argv. */
    LAUNCH_FOLDER,  /* A folder of Go code, which go.kit builds. */
    LAUNCH_PYTHON,  /* A file *.py that is not executable. */
    LAUNCH_NATIVE,  /* A file *.json that describes a compiled server. */
    LAUNCH_FILE,    /* An executable, unless it is a shared object. */
};

enum launch_kind launch_kind_of(const char *word);

/* Returns the command line, to be freed, and sets the environment variables
 * that programs need. On an error, prints it and returns an empty list. */
struct strvec launch_argv(const char *word, enum launch_kind kind);

/* Runs a kit's own program with `input`, which may be NULL. Returns what it
 * prints, to be freed; that is "" if it fails. */
char *launch_run_kit(char *const *argv, FILE *input);

#endif
