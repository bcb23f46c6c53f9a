/* RTLD_DEFAULT needs this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/blocks.h"

#include <dlfcn.h>
#include <stdbool.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/workers/process/crash_record.h"

#define FIRST_CAPACITY 1024u

struct block {
    uintptr_t key; /* The complement of its address; 0 in a free slot. */
    struct sim_node_call origin;
};

/* A hash table with linear probing. The hooks have no argument for it. */
static struct {
    struct block *slots;
    size_t count, capacity; /* The capacity is a power of two. */
    uint64_t n_allocations;
} blocks;

/* It is false in other threads, and while the table itself allocates. */
static _Thread_local bool is_watching;

/* Returns the slot that has the key, or the free one in which it belongs. */
static struct block *slot_of(uintptr_t key)
{
    size_t mask = blocks.capacity - 1;
    size_t at = (size_t)(key * UINT64_C(0x9e3779b97f4a7c15) >> 32) & mask;
    while (blocks.slots[at].key != 0 && blocks.slots[at].key != key) {
        at = (at + 1) & mask;
    }
    return &blocks.slots[at];
}

static void resize(size_t capacity)
{
    struct block *old = blocks.slots;
    size_t n_old = blocks.capacity;
    is_watching = false;
    blocks.slots = sim_calloc(capacity, sizeof *old);
    blocks.capacity = capacity;
    for (size_t i = 0; i < n_old; i++) {
        if (old[i].key != 0) {
            *slot_of(old[i].key) = old[i];
        }
    }
    free(old);
    is_watching = true;
}

static void on_malloc(const volatile void *address, size_t size)
{
    (void)size;
    if (!is_watching ||
        crash_record_own()->call.function == SIM_FUNCTION_NONE) {
        return;
    }
    if (++blocks.count > blocks.capacity / 2) {
        resize(2 * blocks.capacity);
    }
    struct block block = {~(uintptr_t)address, crash_record_own()->call};
    block.origin.number = ++blocks.n_allocations;
    *slot_of(block.key) = block;
}

static void on_free(const volatile void *address)
{
    struct block *slot = is_watching ? slot_of(~(uintptr_t)address) : NULL;
    if (slot == NULL || slot->key == 0) {
        return;
    }
    slot->key = 0;
    blocks.count--;

    /* The gap must not hide the blocks after it. */
    size_t mask = blocks.capacity - 1;
    for (size_t at = (size_t)(slot - blocks.slots + 1) & mask;
         blocks.slots[at].key != 0; at = (at + 1) & mask) {
        struct block moved = blocks.slots[at];
        blocks.slots[at].key = 0;
        *slot_of(moved.key) = moved;
    }
}

void blocks_begin(void)
{
    if (blocks.slots == NULL) {
        int (*install)(void (*)(const volatile void *, size_t),
                       void (*)(const volatile void *));
        *(void **)&install =
            dlsym(RTLD_DEFAULT, "__sanitizer_install_malloc_and_free_hooks");
        install(on_malloc, on_free);
    }
    blocks.count = 0;
    blocks.capacity = 0;
    blocks.n_allocations = 0;
    resize(FIRST_CAPACITY);
}

size_t blocks_count(void)
{
    return blocks.count;
}

uintptr_t blocks_next(size_t *cursor)
{
    while (*cursor < blocks.capacity) {
        uintptr_t key = blocks.slots[(*cursor)++].key;
        if (key != 0) {
            return ~key;
        }
    }
    return 0;
}

const struct sim_node_call *blocks_origin(uintptr_t address)
{
    const struct block *slot = slot_of(~address);
    return slot->key != 0 ? &slot->origin : NULL;
}
