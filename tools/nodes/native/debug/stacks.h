/* The call stacks of the server under test, and their source locations.
 *
 * They are used only after a failure. Without libdw, or without debug
 * information, a stack has no location. */
#ifndef NATIVE_STACKS_H
#define NATIVE_STACKS_H

#include "tools/nodes/native/linux/threads.h"
#include "tools/symbols/unwind.h"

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
    const char *build; /* The file with that code, or NULL. */
};

struct locations {
    struct source_location items[STACK_MAX_LOCATIONS]; /* Innermost first. */
    size_t count;
};

/* Returns the server's executable and libraries, as of the first call since
 * it was loaded. */
const struct loaded_file *stacks_objects(void);

/* Returns whether one of those that are the user's was built with -g. */
bool stacks_have_source(void);

/* Returns the stack of a thread that has entered raftsim's code. If the thread
 * handles a signal, this is where the signal came. */
struct call_stack stacks_of(const struct thread *thread);

/* Returns the locations in the user's source, without system libraries. */
struct locations stacks_locate(const struct call_stack *stack);

/* Returns whether the name of one of the 5 innermost functions has `text`. */
bool stacks_is_in(const struct call_stack *stack, const char *text);

/* Parses the locations in the stack trace that Go prints. Modifies the text. */
struct locations stacks_read_go(char *traceback);

/* Returns " It is at FILE:LINE, in FUNCTION, called from ..." for the thread,
 * or
 * "". */
const char *stacks_describe(const struct thread *thread);

#endif
