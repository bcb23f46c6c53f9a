/* Keeps the set of heap blocks that nodes have allocated and not freed, through
 * the hooks of AddressSanitizer. LeakSanitizer finds no pointer in that set. */
#ifndef TOOLS_GUARD_BLOCKS_H
#define TOOLS_GUARD_BLOCKS_H

#include <stddef.h>
#include <stdint.h>

#include "sim/engine/world/monitor.h"

/* Empties the set. From now on, it gets what this thread allocates within a
 * node's call. The process has to have ASan's runtime. */
void blocks_begin(void);

size_t blocks_count(void);

/* Returns the address of the next block of the set, or 0 after the last.
 * `*cursor` is 0 at first. */
uintptr_t blocks_next(size_t *cursor);

/* Returns the call that allocated a block of the set, or NULL for any other
 * address. Its `number` counts the allocations since blocks_begin(). */
const struct sim_node_call *blocks_origin(uintptr_t address);

#endif
