/* The kind of a word of --node decides the command line of its program. */
#ifndef TOOLS_LAUNCH_H
#define TOOLS_LAUNCH_H

#include "tools/command/cli/strvec.h"

enum launch_kind {
    LAUNCH_NONE,    /* It is a shared object, or nothing that is known. */
    LAUNCH_COMMAND, /* It has a space in it, and is not the name of a file. */
    LAUNCH_KIT,     /* It is a name, and NAME.kit prints the command line. */
    LAUNCH_FOLDER,  /* It is a folder of Go code, which go.kit builds. */
    LAUNCH_PYTHON,  /* It is a file *.py that is not executable. */
    LAUNCH_NATIVE,  /* It is a file *.json with settings of the native kit. */
    LAUNCH_FILE,    /* It is a path that can be run, unless it can be loaded. */
};

enum launch_kind launch_kind_of(const char *word);

/* Returns the words of the command line, to be freed, and sets the variables
 * for programs in this process. If there is no such program, prints that on
 * stderr and returns no words. */
struct strvec launch_argv(const char *word, enum launch_kind kind);

#endif
