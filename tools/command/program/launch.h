/* Turns the value of --node into the command line of a program. */
#ifndef TOOLS_LAUNCH_H
#define TOOLS_LAUNCH_H

#include "tools/command/cli/strvec.h"

enum launch_kind {
    LAUNCH_NONE,    /* A shared object, or nothing that is known. */
    LAUNCH_COMMAND, /* Text with a space, which is not the name of a file. */
    LAUNCH_KIT,     /* A name for which NAME.kit prints the command line. */
    LAUNCH_FOLDER,  /* A folder of Go code, which go.kit builds. */
    LAUNCH_PYTHON,  /* A file *.py that is not executable. */
    LAUNCH_NATIVE,  /* A file *.json with settings of the native kit. */
    LAUNCH_FILE,    /* A path that can be run, unless it can be loaded. */
};

enum launch_kind launch_kind_of(const char *word);

/* Returns the command line, to be freed, and sets the variables
 * for programs in this process. If there is no such program, prints that on
 * stderr and returns an empty list. */
struct strvec launch_argv(const char *word, enum launch_kind kind);

#endif
