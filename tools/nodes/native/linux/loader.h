/* Loads the program under test as execve() would, but into this process (the
 * kit) and at fixed addresses, so that runs are reproducible. */
#ifndef NATIVE_LOADER_H
#define NATIVE_LOADER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The top (highest address) of the main thread's stack. */
#define LOADER_STACK_END ((uintptr_t)0xff00000000)

/* Returns the first program `name` on the host's PATH, to be freed, or NULL. A
 * shim is a script in a folder "shims", as pyenv and asdf have them. It needs
 * child processes, so it is skipped unless the search `takes_shims`. */
char *loader_search(const char *name, bool takes_shims);

/* Returns whether the host's file begins as machine code or a script does. */
bool loader_knows_format(const char *path);

/* Returns the path of the executable `name`, to be freed. Ends the run if there
 * is none, or if the kit cannot run it. The error names the `package` to
 * install, unless that is NULL. */
char *loader_find(const char *name, const char *package);

/* Ends the run if the executable at `path` is built with a sanitizer whose
 * memory would overlap the kit's. */
void sanitizers_refuse(const char *path);

/* Returns the address minus the executable's load address, as addr2line(1)
 * takes it. Returns 0 unless it is in the executable's own code. */
uintptr_t loader_code_offset(uintptr_t address);

/* Returns the number of texts before the NULL of a list, which may be NULL. */
size_t loader_count(char *const *list);

/* Loads the program or script at the host's `path`, and runs it in this thread.
 * `name` is what its caller has called that file. Both lists end with NULL, and
 * have to stay valid. */
_Noreturn void loader_run(const char *path, const char *name,
                          char *const *arguments, char *const *environment);

/* Maps a vDSO among the program's addresses, and returns where. (vdso.c) */
uintptr_t vdso_make(void);

#endif
