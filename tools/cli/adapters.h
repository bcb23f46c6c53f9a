/* Where adapters are: shared objects with a Raft library, by name. They are
 * looked for in the folders of RAFTSIM_NODES (a list with ':'), in nodes/
 * beside this program, and where those that came with it were installed. */
#ifndef TOOLS_ADAPTERS_H
#define TOOLS_ADAPTERS_H

#include "tools/cli/arguments.h"

/* The path of NAME with this suffix in the first of these folders that has it,
 * to be freed; or NULL. */
char *adapters_file(const char *name, const char *suffix);

/* The path of NAME.so, or a word with a '/' in it as it is; to be freed. NULL
 * if there is no such file. */
char *adapters_find(const char *word);

/* "builtin" and the name of each adapter or kit, folder by folder; a name may
 * come twice. To be freed. */
struct arguments adapters_names(void);

#endif
