/* Groups the instructions of a step into statements of the library. Their
 * callers come from the recorded calls, so tail calls lose none. */
#ifndef TOOLS_STEPPER_STATEMENTS_H
#define TOOLS_STEPPER_STATEMENTS_H

#include <stdbool.h>
#include <stddef.h>

#include "tools/command/triage/stepper/processor.h"
#include "tools/symbols/symbols.h"

#define MAX_LIBRARY_FRAMES 5u

/* The innermost of the library's frames, from the inside out. */
struct library_stack {
    const struct source_frame *frames[MAX_LIBRARY_FRAMES];
    size_t count;
};

/* A call, as positions among the instructions: its first one, and the one to
 * which it returns. That is 0 if there is no call, or it does not return. */
struct call_span {
    size_t start, end;
};

/* Consecutive instructions of one line, with the code outside the library that
 * they call. Without debug information, a whole function counts as one line. */
struct statement {
    size_t start;               /* The position of its first instruction. */
    struct library_stack stack; /* Empty between two calls of the library. */
    struct call_span entry;     /* The adapter's call of the library. */
    bool calls_back;            /* It calls the adapter. */
    struct call_span callback;  /* Its last such call that was not inlined. */
    bool reenters;              /* The adapter then calls the library again. */
    /* The compiler has merged equal code of several lines into it, or into its
     * call, so its stack may be that of another one. */
    bool is_merged;
};

struct statements {
    struct statement *items; /* In the order in which they ran. */
    size_t count, capacity;
    /* The files did not tell library and adapter apart. The adapter is then the
     * outermost function, and whatever is called through a pointer. */
    bool is_undivided;
    unsigned nesting; /* How many callbacks are under way around them. */
};

/* The caller frees the `items`. */
struct statements statements_of(const struct instructions *instructions);

/* Returns the statements that run while the adapter calls the library from the
 * callbacks of `outer`, which is one of `all`. Their stacks end in the
 * adapter's function that makes this call. The caller frees the `items`. */
struct statements statements_within(const struct instructions *instructions,
                                    const struct statements *all,
                                    const struct statement *outer);

#endif
