/* Shows what the Raft's state will be after any instruction of a segment: the
 * code that the current thread runs from now until its next system call.
 *
 * A segment depends only on memory and registers. So a fork of this process
 * runs it, stops, and asks the glue. The fork cannot reach raftsim, and the
 * server itself is not touched, even if the glue crashes on a change that is
 * half made. */
#ifndef NATIVE_PREVIEW_H
#define NATIVE_PREVIEW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <ucontext.h>

#include "tools/nodes/native/debug/stacks.h"

#define PREVIEW_MAX_ENTRIES 65536u /* A longer log cannot be read. */
#define PREVIEW_MAX_TRAPS 262144u  /* The most for preview_measure(). */

/* A position is the number of the segment's instructions that have run: 0, one
 * below the result of preview_measure(), or this. */
#define PREVIEW_END SIZE_MAX

struct preview {
    uint64_t term, vote, role, commit; /* `role` is an enum sim_role. */
    uint64_t snapshot;                 /* Its last index, or 0. */
    size_t n_entries;
    uint64_t
        terms[PREVIEW_MAX_ENTRIES]; /* Of the entries after the snapshot. */
};

/* Renews the limit on a step's work. Once that or the limit of the incarnation
 * is reached, the functions that take a segment fail. */
void preview_begin_step(void);

/* Returns the present state, or NULL if it cannot be read. The result of this
 * and the next function is valid until either is called again. */
const struct preview *preview_now(void);

/* Returns the state at a position of the segment that begins with the registers
 * `start`, or NULL if it cannot be read. */
const struct preview *preview_state(ucontext_t *start, size_t position);

/* Lists the segment's instructions in up to `max_traps` single steps, and
 * returns their number. */
size_t preview_measure(ucontext_t *start, size_t max_traps);

/* Returns the stack at a position, or an empty one. */
struct call_stack preview_stack(ucontext_t *start, size_t position);

#endif
