/* Walks the call stacks of code that the dynamic linker of this process does
 * not know, such as a server that the native kit has loaded. */
#ifndef TOOLS_SYMBOLS_UNWIND_H
#define TOOLS_SYMBOLS_UNWIND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct loaded_file {
    char *path;          /* NULL ends a list. */
    uintptr_t from, end; /* The addresses that it occupies in memory. */
    uintptr_t bias;      /* An address in memory minus that in the file. */
};

/* Its address must not change after its first use. */
struct unwinder {
    const struct loaded_file *files; /* They are read at the first use. */
    /* Copies memory. Returns false if it cannot be read. */
    bool (*read)(uintptr_t address, void *data, size_t size);
    const uint64_t *registers; /* Of the innermost frame, in DWARF's order. */
    unsigned n_registers;
    struct Dwfl *session; /* NULL at first. */
};

/* Stores an address within the current instruction of each frame, innermost
 * first. Returns their number, which is at most `room`, and 0 without libdw. */
size_t symbols_unwind(struct unwinder *unwinder, uintptr_t *addresses,
                      size_t room);

#endif
