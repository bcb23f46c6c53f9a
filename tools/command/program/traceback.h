/* Reads the stack that a program prints when it crashes, or when it is asked
 * for it. These forms are known:
 *
 *   at FILE:LINE, in FUNCTION              the kits
 *   #0 0x4f2a in FUNCTION FILE:LINE        sanitizers
 *   File "FILE", line LINE, in FUNCTION    Python, outermost frame first
 *   FUNCTION(...) and a line FILE:LINE     Go, after "goroutine 1 [running]:"
 *
 * Frames of a language's own library are left out. */
#ifndef TOOLS_PROGRAM_TRACEBACK_H
#define TOOLS_PROGRAM_TRACEBACK_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/text.h"

#define TRACEBACK_MAX_FRAMES 8u

struct traceback_frame {
    char file[400], function[112]; /* Both are safe to print. */
    unsigned long line;
};

/* A zeroed traceback is empty. */
struct traceback {
    struct traceback_frame frames[TRACEBACK_MAX_FRAMES]; /* Innermost first. */
    size_t n_frames;

    enum traceback_state {
        TRACEBACK_OUTSIDE,
        TRACEBACK_IN_PYTHON,
        TRACEBACK_IN_GO,
        TRACEBACK_IN_SANITIZER,
        TRACEBACK_COMPLETE, /* Stacks of other threads may follow. */
    } state;
    char go_function[112]; /* The function whose location comes next. */
};

void traceback_clear(struct traceback *traceback);

/* Takes a line without its end. Returns whether it belongs to a stack. */
bool traceback_take_line(struct traceback *traceback, const char *line);

/* Returns the frame that tells this crash from others, or NULL if there is
 * none. That is the innermost one outside of helpers such as assert(). A stack
 * can overflow in any call, so for `is_overflow` it is one of the recursion. */
const struct traceback_frame *traceback_site(const struct traceback *traceback,
                                             bool is_overflow);

/* Returns "raft.c:120", without the folder. */
struct sim_phrase traceback_location(const struct traceback_frame *frame);

/* Adds a newline and "  at FILE:LINE, in FUNCTION" for each frame. */
void traceback_add(struct sim_text *text, const struct traceback *traceback);

#endif
