/* Runs adapters that were built with AddressSanitizer or UBSan. A sanitizer's
 * runtime has to be the first library of a process, and reads its options when
 * that starts. So raftsim starts anew with both, and its workers inherit them.
 */
#ifndef TOOLS_SANITIZER_H
#define TOOLS_SANITIZER_H

#include <stdbool.h>

/* Keeps the arguments of main(), with which raftsim starts anew. */
void sanitizer_keep_arguments(char **argv);

/* Returns true if the shared object at `path`, with the libraries that it
 * needs, can be loaded as this process is. Otherwise it replaces the process,
 * or prints why it cannot and returns false. */
bool sanitizer_prepare(const char *path);

enum leak_mode {
    LEAKS_OFF, /* No adapter has needed ASan, or the user set detect_leaks=0. */
    LEAKS_REMARK,
    LEAKS_FAIL, /* The user set detect_leaks=1. */
};

enum leak_mode sanitizer_leak_mode(void);

/* Returns whether the error is from a sanitizer, or from a check of UBSan,
 * that the latest adapter is not known to have. */
bool sanitizer_is_missing_for(const char *error);

/* Takes the runtime out of the environment, for other programs than raftsim. */
void sanitizer_restore_environment(void);

#endif
