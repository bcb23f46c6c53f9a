#include "sim/engine/world/store.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"

struct change {
    struct sim_data data; /* owns its key and bytes */
    uint64_t sync;        /* the first that covers it; 0: none yet */
};

struct sim_store {
    struct sim_data *keys; /* each owns its key and bytes */
    size_t *capacities;    /* of the bytes of each key */
    size_t n_keys, keys_capacity, capacities_capacity;
    struct change *changes; /* those before `first` have been applied */
    size_t first, n_changes, changes_capacity;
    uint64_t bytes_moved;
};

struct sim_store *sim_store_new(void)
{
    return sim_calloc(1, sizeof(struct sim_store));
}

static void release(const struct sim_data *data)
{
    free((void *)data->key);
    free((void *)data->bytes);
}

static void drop_changes(struct sim_store *store)
{
    while (store->n_changes > store->first) {
        release(&store->changes[--store->n_changes].data);
    }
    store->first = store->n_changes = 0;
}

void sim_store_free(struct sim_store *store)
{
    if (store == NULL) {
        return;
    }
    drop_changes(store);
    for (size_t i = 0; i < store->n_keys; i++) {
        release(&store->keys[i]);
    }
    free(store->keys);
    free(store->capacities);
    free(store->changes);
    free(store);
}

static void move(struct sim_store *store, void *to, const void *from,
                 size_t size)
{
    if (size > 0) {
        memmove(to, from, size);
        store->bytes_moved += size;
    }
}

/* Adds bytes to those of `data`, and keeps a zero byte after them. */
static void append(struct sim_store *store, struct sim_data *data,
                   size_t *capacity, const uint8_t *bytes, size_t size)
{
    size_t needed = data->size + size + 1;
    store->bytes_moved += needed > *capacity ? data->size : 0;
    uint8_t *all = sim_grow((void *)data->bytes, capacity, needed, 1);
    move(store, all + data->size, bytes, size);
    data->size += size;
    data->bytes = all;
    all[data->size] = 0;
}

void sim_store_change(struct sim_store *store,
                      const struct sim_data_changes *changes)
{
    store->changes =
        sim_grow(store->changes, &store->changes_capacity,
                 store->n_changes + changes->count + 1, sizeof *store->changes);
    for (size_t i = 0; i < changes->count; i++) {
        const struct sim_data *item = &changes->items[i];
        struct sim_data data = {.key = sim_strdup(item->key),
                                .kind = item->kind,
                                .is_joined = item->is_joined};
        append(store, &data, &(size_t){0}, item->bytes, item->size);
        store->changes[store->n_changes++] = (struct change){.data = data};
    }
    for (size_t i = store->n_changes; changes->sync > 0 && i > store->first &&
                                      store->changes[i - 1].sync == 0;
         i--) {
        store->changes[i - 1].sync = changes->sync;
    }
}

/* Returns the position at which the key is, or has to be inserted. */
static size_t slot_of(const struct sim_store *store, const char *key)
{
    size_t at;
    SIM_BISECT(at, 0, store->n_keys, strcmp(store->keys[at].key, key) < 0);
    return at;
}

/* Moves the keys from the position `from` on to the position `to`. */
static void shift_keys(struct sim_store *store, size_t from, size_t to)
{
    size_t count = store->n_keys - from;
    store->n_keys = to + count;
    store->keys = sim_grow(store->keys, &store->keys_capacity, store->n_keys,
                           sizeof *store->keys);
    store->capacities = sim_grow(store->capacities, &store->capacities_capacity,
                                 store->n_keys, sizeof *store->capacities);
    move(store, store->keys + to, store->keys + from,
         count * sizeof *store->keys);
    move(store, store->capacities + to, store->capacities + from,
         count * sizeof *store->capacities);
}

/* Takes over what the change owns. */
static void apply(struct sim_store *store, struct sim_data change)
{
    size_t slot = slot_of(store, change.key);
    if (slot == store->n_keys ||
        strcmp(store->keys[slot].key, change.key) != 0) {
        shift_keys(store, slot, slot + 1);
    } else if (change.kind == SIM_DATA_ADD) {
        append(store, &store->keys[slot], &store->capacities[slot],
               change.bytes, change.size);
        release(&change);
        return;
    } else {
        release(&store->keys[slot]);
    }
    store->keys[slot] = change;
    store->capacities[slot] = change.size + 1;
    if (change.kind == SIM_DATA_DELETE) {
        release(&change);
        shift_keys(store, slot + 1, slot);
    }
}

/* Applies the changes before the position `end`. The others move up only when
 * they are the minority, so a change is moved once on average. */
static void apply_until(struct sim_store *store, size_t end)
{
    for (; store->first < end; store->first++) {
        apply(store, store->changes[store->first].data);
    }
    if (end > store->n_changes - end) {
        store->n_changes -= end;
        store->first = 0;
        move(store, store->changes, store->changes + end,
             store->n_changes * sizeof *store->changes);
    }
}

void sim_store_sync(struct sim_store *store, uint64_t sync)
{
    size_t end = sync == UINT64_MAX ? store->n_changes : store->first;
    while (end < store->n_changes && store->changes[end].sync != 0 &&
           store->changes[end].sync <= sync) {
        end++;
    }
    apply_until(store, end);
}

void sim_store_crash(struct sim_store *store, enum sim_unfinished unfinished,
                     struct sim_prng *prng)
{
    size_t count =
        unfinished == SIM_UNFINISHED_LOST ? 0 : store->n_changes - store->first;
    if (count > 0 && unfinished != SIM_UNFINISHED_KEPT) {
        count = (size_t)sim_prng_between(prng, 0, count);
    }
    while (count > 0 &&
           store->changes[store->first + count - 1].data.is_joined) {
        count--;
    }
    apply_until(store, store->first + count);
    drop_changes(store);
}

uint64_t sim_store_bytes_moved(const struct sim_store *store)
{
    return store->bytes_moved;
}

const struct sim_data *sim_store_read(const struct sim_store *store,
                                      size_t *count)
{
    *count = store->n_keys;
    return store->keys;
}
