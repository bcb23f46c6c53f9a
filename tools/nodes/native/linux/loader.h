/* Loads the program under test as execve() would, but into this process (the
 * kit) and at fixed addresses, so that runs are reproducible. */
#ifndef NATIVE_LOADER_H
#define NATIVE_LOADER_H

#include <stdint.h>

/* The top (highest address) of the main thread's stack. */
#define LOADER_STACK_END ((uintptr_t)0xff00000000)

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

/* Loads the program and runs it in this thread. Both lists end with NULL. */
_Noreturn void loader_run(const char *path, char *const *arguments,
                          char *const *environment);

/* Maps a vDSO among the program's addresses, and returns where. (vdso.c) */
uintptr_t vdso_make(void);

#endif
