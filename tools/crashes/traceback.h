/* Reads the stack that a program prints when it crashes, or when it is asked
 * for it. These forms are known:
 *
 *   at FILE:LINE, in FUNCTION              the kits
 *   #0 0x4f2a in FUNCTION FILE:LINE        sanitizers
 *   File "FILE", line LINE, in FUNCTION    Python, outermost frame first
 *   FUNCTION(...) and a line FILE:LINE     Go, after "goroutine 1 [running]:"
 *
 * Frames of a language's own library are left out. */
#ifndef TOOLS_CRASHES_TRACEBACK_H
#define TOOLS_CRASHES_TRACEBACK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/text.h"

#define TRACEBACK_MAX_FRAMES 8u

struct traceback_frame {
    char file[400], function[112]; /* Not yet safe to print. */
    unsigned long line;
};

/* A frame of a goroutine's stack, which Go prints in two lines. */
struct go_frame {
    char function[512]; /* With its package's path, without its arguments. */
    const char *file;   /* The rest of the second line, from the file on. */
    int file_size;
    unsigned long line;
};

enum go_line { GO_LINE_OTHER, GO_LINE_ENDS_FRAME, GO_LINE_ENDS_STACK };

/* Takes the next line of such a stack into `frame`, which is zeroed at first.
 * It leaves no frame out. */
enum go_line traceback_read_go(struct go_frame *frame, const char *line);

/* Reads a line 'File "a.py", line 4, in f'. Returns false for any other. */
bool traceback_read_python(struct traceback_frame *frame, const char *line);

/* Reads a sanitizer's frame without symbols: "#1 0x7f31  (/tmp/a.so+0x2b4e)".
 * Returns its file, to be freed, or NULL for any other line. */
char *traceback_read_address(const char *line, uint64_t *address);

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
    struct go_frame go; /* The frame that is being read. */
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
