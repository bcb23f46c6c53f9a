/* Tells the code of a Raft library from that of its adapter. A source file is
 * the adapter's if it uses the names of raftsim's interface. */
#ifndef TOOLS_STEPPER_OWNERS_H
#define TOOLS_STEPPER_OWNERS_H

#include <stdbool.h>

#include "sim/base/table.h"
#include "tools/symbols/symbols.h"

enum owner {
    /* The system, a language's runtime, or generated code and its runtime. What
     * such code does counts for its caller. */
    OWNER_NONE,
    OWNER_RAFTSIM, /* A function of sim/library.h or sim/answers.h. */
    OWNER_ADAPTER,
    OWNER_LIBRARY,
    OWNER_UNKNOWN, /* There is no debug information. */
};

/* Returns whose code a frame is. `files` is a cache, which begins empty. Give
 * it the frames in the order in which they ran: if no source can be read, the
 * first one is taken for the adapter. */
enum owner owner_of(struct sim_table *files, const struct source_frame *frame);

/* Returns the frame's line of source without its indentation, to be freed. It
 * is empty if it cannot be read. */
char *owner_line_of(const struct source_frame *frame);

/* Returns whether the frame's source is written in Go. */
bool owner_is_go(const struct source_frame *frame);

#endif
