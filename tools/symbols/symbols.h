/* Finds the function, the file and the line that belong to an address in
 * machine code, from the debug information and the symbols of its ELF file.
 *
 * Nothing is loaded before the first look-up, and no server is ever asked. All
 * results are cached, and live as long as the process. The functions allocate
 * memory, and only one thread may call them. */
#ifndef TOOLS_SYMBOLS_H
#define TOOLS_SYMBOLS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct source_frame {
    /* Such as "raft::Server::vote", without parameters; "" if it is unknown. */
    const char *function;
    /* The source's path. Without debug information, that of the ELF file. */
    const char *file;
    uint32_t line;     /* 0 if it is unknown. */
    bool has_source;   /* `file` is a source: the code was built with -g. */
    bool is_of_system; /* By symbols_is_of_system(), for either file. */
    /* If the function was inlined: the address at which it is entered, minus
     * the one that was looked up. Otherwise, or if that is unknown, 0. */
    int64_t entry_offset;
    const char *object; /* The path of the ELF file. */
};

/* The function that an instruction is from, and then the functions that it was
 * inlined into, each with the line of its call. */
struct source_frames {
    const struct source_frame *items;
    size_t count;
};

/* Returns at least one frame for an address as the file at `path` gives it,
 * that is, without the offset at which it was loaded. For a return address,
 * subtract 1 to get the line of the call. */
struct source_frames symbols_in_file(const char *path, uint64_t address);

/* The same for an address in this process. Returns no frame if the address is
 * not within the program or one of its loaded libraries. */
struct source_frames symbols_in_process(uintptr_t address);

/* The same, but returns no frame for the program itself, or for a runtime. */
struct source_frames symbols_in_library(uintptr_t address);

/* A zeroed list is empty. Its owner frees `items`. */
struct symbol_addresses {
    uintptr_t *items;
    size_t count, capacity;
};

/* Appends the address of the symbol in each of this process's libraries that
 * defines it, even without exporting it. Those of the system are left out. */
void symbols_find_in_libraries(const char *name, struct symbol_addresses *list);

struct symbol_variable {
    char *name;             /* As in the source. */
    uint64_t address, size; /* As the file gives them. */
};

/* The caller frees `items`, and each name. */
struct symbol_variables {
    struct symbol_variable *items;
    size_t count, capacity;
};

/* Returns the file's static and global variables that are not constant or
 * thread-local. Go's runtime keeps its state in those, so a file with it has
 * none. */
struct symbol_variables symbols_variables(const char *path);

/* Returns whether any of the file's code was built with -g. */
bool symbols_has_source(const char *path);

/* Returns whether a source or a library belongs to the system or to the runtime
 * of a language, or is a header that raftsim gives to users. */
bool symbols_is_of_system(const char *path);

/* Returns whether an ELF file is raftsim, or the runtime of C, C++ or a
 * sanitizer. Another library of the system may be the Raft under test. */
bool symbols_is_runtime(const char *path);

/* Returns NULL if files can be read. Otherwise all frames lack a function and a
 * line, and it returns a clause for the user, such as "libdw is missing;
 * install libdw1". */
const char *symbols_missing(void);

#endif
