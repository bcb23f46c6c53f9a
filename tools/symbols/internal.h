/* What the files of this module share. */
#ifndef TOOLS_SYMBOLS_INTERNAL_H
#define TOOLS_SYMBOLS_INTERNAL_H

#include "tools/symbols/symbols.h"

struct frame_list {
    struct source_frame *items; /* Innermost first. */
    size_t count, capacity;
};

/* Reads the frames of an address from the file; there may be none. Their
 * booleans are not set, and `file` is NULL without debug information. */
struct frame_list symbols__read(const char *path, uint64_t address);

/* Returns the address of a symbol that the file defines, or 0. */
uint64_t symbols__address_of(const char *path, const char *name);

/* Returns the name of a symbol's function as its source has it, with its scopes
 * but without types. Returns NULL if it is mangled and cannot be decoded. The
 * caller frees it. */
char *symbols__readable_name(const char *symbol);

/* Returns the name of a symbol's variable, to be freed. */
char *symbols__variable_name(const char *symbol);

#endif
