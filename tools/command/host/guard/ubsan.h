/* Reads from the file of a shared object how it was built with UBSan. Both
 * functions return false if the file cannot be read. */
#ifndef TOOLS_GUARD_UBSAN_H
#define TOOLS_GUARD_UBSAN_H

#include <stdbool.h>

/* Returns whether the runtime is within the file, as with -static-libubsan. */
bool ubsan_has_runtime(const char *path);

/* Returns whether the file shows that it has the check that reports `error`. */
bool ubsan_has_check(const char *path, const char *error);

#endif
