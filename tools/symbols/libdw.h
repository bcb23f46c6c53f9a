/* The functions of elfutils' libdw. The library is loaded when it is first
 * needed, because loading it would add 1% to the instructions of a short run.
 *
 * Only sources that are built if `libdw.found()` may include this header. */
#ifndef TOOLS_SYMBOLS_LIBDW_H
#define TOOLS_SYMBOLS_LIBDW_H

#include <elfutils/libdwfl.h>
#include <stdbool.h>

struct libdw {
#define FUNCTION(name) __typeof__(name) *(name);
#include "tools/symbols/libdw.def"
#undef FUNCTION
};

/* The functions are there once libdw_load() has returned true. */
extern struct libdw libdw;

/* Loads the library at the first call. Returns false if it is not installed. */
bool libdw_load(void);

/* Returns a new session that never asks a server for debug information, or NULL
 * if the library is not installed. */
Dwfl *libdw_begin(void);

/* Returns the ELF file at `path` with the addresses that it has in the file, or
 * NULL if it cannot be read. It stays open as long as the process lives. */
Dwfl_Module *libdw_module(const char *path);

/* Returns the full path of a source that the unit names. The caller frees it.
 */
char *libdw_source_path(Dwarf_Die *unit, const char *name);

#endif
