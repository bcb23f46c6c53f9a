/* The command line that a word of --node stands for, where that is a program.
 */
#ifndef TOOLS_LAUNCH_H
#define TOOLS_LAUNCH_H

#include "tools/cli/arguments.h"

enum launch_kind {
    LAUNCH_NONE,    /* a shared object, or nothing that is known */
    LAUNCH_COMMAND, /* it has a space in it, and is not the name of a file */
    LAUNCH_KIT,     /* a name: NAME.kit prints the command line */
    LAUNCH_FOLDER,  /* of Go code: go.kit builds it, and prints that */
    LAUNCH_PYTHON,  /* a file *.py that is not to be run by itself */
    LAUNCH_FILE,    /* a path that can be run, unless it can be loaded */
};

enum launch_kind launch_kind_of(const char *word);

/* The words of the command line, to be freed. The
 * variables that programs get are set in this process. None, after saying so on
 * stderr, if there is no such program. */
struct arguments launch_words(const char *word, enum launch_kind kind);

#endif
