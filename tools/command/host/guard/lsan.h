/* Asks LeakSanitizer which blocks of blocks.h no pointer leads to. It runs in a
 * fork, because it ends its process if it cannot work. */
#ifndef TOOLS_GUARD_LSAN_H
#define TOOLS_GUARD_LSAN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/engine/world/monitor.h"

/* No node is running, so a pointer on the stack or in a register is stale. */
#define LSAN_OPTIONS "use_stacks=0:use_registers=0"

/* The report has to list each block of each leak, which needs its stack. */
#define LSAN_REPORT_OPTIONS                                                    \
    "report_objects=1:max_leaks=0:malloc_context_size=30"

/* ASan keeps so many frames by default. */
#define LSAN_MAX_FRAMES 30u

/* The leaked blocks that one stack has allocated. */
struct lsan_leak {
    void *frames[LSAN_MAX_FRAMES]; /* Within each call; the innermost first. */
    size_t n_frames;
    uint64_t n_blocks;
    struct sim_node_call origin; /* Of the first, as by blocks_origin(). */
    bool is_direct;              /* No other leaked block points to them. */
};

/* A zeroed list is empty. Its owner frees `items`. */
struct lsan_leaks {
    struct lsan_leak *items;
    size_t count, capacity;
};

/* Sets the frames of `leak` to those that have allocated the block. */
void lsan_stack_of(uintptr_t block, struct lsan_leak *leak);

/* Appends the leaks that no earlier call has found. Returns NULL, or a clause
 * that says why it cannot search. */
const char *lsan_find(struct lsan_leaks *leaks);

#endif
