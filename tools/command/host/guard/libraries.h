/* The shared objects that loading an adapter has brought into this process,
 * without the runtimes of C, C++ and the sanitizers. */
#ifndef TOOLS_GUARD_LIBRARIES_H
#define TOOLS_GUARD_LIBRARIES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Any function, cast to this type. */
typedef void (*library_function)(void);

/* Does as dlopen(). The other functions are about the latest adapter. */
void *libraries_load(const char *path);

/* Returns the path of each library, and NULL after the last. `*bias` is an
 * address in memory minus that in the file. */
const char *libraries_path(size_t index, uintptr_t *bias);

/* Returns whether they import a symbol that fits a pattern of fnmatch(). */
bool libraries_import(const char *pattern);

/* Lets them call `replacement` in place of the C library's function `name`.
 * raftsim itself, and a library that defines that name, are not affected. */
void libraries_redirect(const char *name, library_function replacement);

#endif
