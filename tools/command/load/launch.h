/* The command line of a program that a word of --node names. */
#ifndef TOOLS_LAUNCH_H
#define TOOLS_LAUNCH_H

#include "tools/command/cli/arguments.h"

enum launch_kind {
    LAUNCH_NONE,    /* a shared object, or nothing that is known */
    LAUNCH_COMMAND, /* it has a space in it, and is not the name of a file */
    LAUNCH_KIT,     /* a name: NAME.kit prints the command line */
    LAUNCH_FOLDER,  /* a folder of Go code: go.kit builds it */
    LAUNCH_PYTHON,  /* a file *.py that is not executable */
    LAUNCH_NATIVE,  /* a file *.json: the settings of the native kit */
    LAUNCH_FILE,    /* a path that can be run, unless it can be loaded */
};

enum launch_kind launch_kind_of(const char *word);

/* Returns the words of the command line, to be freed, and sets the variables
 * for programs in this process. If there is no such program, prints that on
 * stderr and returns no words. */
struct arguments launch_words(const char *word, enum launch_kind kind);

#endif
