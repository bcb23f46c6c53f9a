/* Finds adapters, the shared objects that hold a Raft library, by name. It
 * looks in the folders of RAFTSIM_NODES (a list with ':'), in nodes/ beside
 * this program, and where the shipped adapters were installed. */
#ifndef TOOLS_ADAPTERS_H
#define TOOLS_ADAPTERS_H

#include "tools/command/cli/strvec.h"

/* Returns the path of the file `name` + `suffix` in the first of these folders
 * that has it, to be freed, or NULL. */
char *adapters_file(const char *name, const char *suffix);

/* Does the same if that file came with raftsim, and returns its real path.
 * Returns NULL for a file of the user's. */
char *adapters_shipped_file(const char *name, const char *suffix);

/* Returns the path of the adapter `word`.so, or `word` itself if it has a '/',
 * to be freed. Returns NULL if there is no such file. */
char *adapters_find(const char *word);

/* Returns all names that --node takes, to be freed. */
struct strvec adapters_names(void);

#endif
