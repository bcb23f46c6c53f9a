/* The call stacks of the server under test, and their source locations.
 *
 * libdw unwinds them, and addr2line names the locations. Both are used only
 * after a failure. Without the first, a stack has one frame; without the
 * second, or without debug information, it has no location. */
#ifndef NATIVE_STACKS_H
#define NATIVE_STACKS_H

#include "tools/nodes/native/linux/threads.h"

#define STACK_MAX_CALLS 64u    /* Frames that a call_stack keeps. */
#define STACK_MAX_LOCATIONS 8u /* Source lines that are reported. */

/* Each address is within an instruction, and the innermost comes first. */
struct call_stack {
    uintptr_t addresses[STACK_MAX_CALLS];
    size_t count;
};

/* The texts live as long as the process. */
struct source_location {
    const char *file, *function;
    unsigned long line;
    uintptr_t address; /* The code's address; 0 if it is not known. */
};

struct locations {
    struct source_location items[STACK_MAX_LOCATIONS]; /* Innermost first. */
    size_t count;
};

/* A loaded ELF file. */
struct object {
    char *path;          /* NULL ends a list. */
    uintptr_t from, end; /* The addresses that it occupies in memory. */
    uintptr_t bias;      /* An address in memory minus that in the file. */
};

/* Returns the server's executable and libraries, as of the first call. */
const struct object *stacks_objects(void);

/* Returns the stack of a thread that has entered raftsim's code. If the thread
 * handles a signal, this is where the signal came. */
struct call_stack stacks_of(const struct thread *thread);

/* Returns the locations in the user's source, without system libraries. */
struct locations stacks_locate(const struct call_stack *stack);

/* Returns whether the name of one of the 5 innermost functions has `text`. */
bool stacks_is_in(const struct call_stack *stack, const char *text);

/* Parses the locations in the stack trace that Go prints. Modifies the text. */
struct locations stacks_read_go(char *traceback);

/* Returns " It is at FILE:LINE, in FUNCTION, called from ..." for the current
 * thread, or "". */
const char *stacks_describe(void);

#endif
