#include "sim/world/store.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

struct change {
    struct sim_data data; /* owns its key and bytes */
    uint64_t sync;        /* the first that covers it; 0: none yet */
};

struct sim_store {
    struct sim_data *keys; /* each owns its key and bytes */
    size_t n_keys, keys_capacity;
    struct change *changes;
    size_t n_changes, changes_capacity;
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
    while (store->n_changes > 0) {
        release(&store->changes[--store->n_changes].data);
    }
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
    free(store->changes);
    free(store);
}

/* Returns the bytes of `a`, then those of `b`; the caller frees them. */
static const uint8_t *join(const struct sim_data *a, const struct sim_data *b)
{
    uint8_t *bytes = sim_calloc(a->size + b->size + 1, 1);
    if (a->size > 0) {
        memcpy(bytes, a->bytes, a->size);
    }
    if (b->size > 0) {
        memcpy(bytes + a->size, b->bytes, b->size);
    }
    return bytes;
}

void sim_store_change(struct sim_store *store,
                      const struct sim_data_changes *changes)
{
    store->changes =
        sim_grow(store->changes, &store->changes_capacity,
                 store->n_changes + changes->count + 1, sizeof *store->changes);
    for (size_t i = 0; i < changes->count; i++) {
        struct sim_data data = changes->items[i];
        data.key = sim_strdup(data.key);
        data.bytes = join(&data, &(struct sim_data){.size = 0});
        store->changes[store->n_changes++] = (struct change){.data = data};
    }
    for (size_t i = store->n_changes;
         changes->sync > 0 && i > 0 && store->changes[i - 1].sync == 0; i--) {
        store->changes[i - 1].sync = changes->sync;
    }
}

/* Returns the position at which the key is, or has to be inserted. */
static size_t place_of(const struct sim_store *store, const char *key)
{
    size_t low = 0;
    size_t high = store->n_keys;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (strcmp(store->keys[middle].key, key) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* Takes over what the change owns. */
static void apply(struct sim_store *store, struct sim_data change)
{
    size_t place = place_of(store, change.key);
    store->keys = sim_grow(store->keys, &store->keys_capacity,
                           store->n_keys + 1, sizeof *store->keys);
    struct sim_data *at = &store->keys[place];
    if (place == store->n_keys || strcmp(at->key, change.key) != 0) {
        memmove(at + 1, at, (store->n_keys++ - place) * sizeof *at);
        *at = (struct sim_data){.size = 0};
    }
    if (change.kind == SIM_DATA_ADD) {
        const uint8_t *both = join(at, &change);
        free((void *)change.bytes);
        change.bytes = both;
        change.size += at->size;
    }
    release(at);
    *at = change;
    if (change.kind == SIM_DATA_DELETE) {
        release(at);
        memmove(at, at + 1, (--store->n_keys - place) * sizeof *at);
    }
}

static void apply_first(struct sim_store *store, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        apply(store, store->changes[i].data);
    }
    store->n_changes -= count;
    if (count > 0) {
        memmove(store->changes, store->changes + count,
                store->n_changes * sizeof *store->changes);
    }
}

void sim_store_sync(struct sim_store *store, uint64_t sync)
{
    size_t count = sync == UINT64_MAX ? store->n_changes : 0;
    while (count < store->n_changes && store->changes[count].sync != 0 &&
           store->changes[count].sync <= sync) {
        count++;
    }
    apply_first(store, count);
}

void sim_store_crash(struct sim_store *store, enum sim_unfinished unfinished,
                     struct sim_prng *prng)
{
    size_t count = unfinished == SIM_UNFINISHED_LOST ? 0 : store->n_changes;
    if (count > 0 && unfinished != SIM_UNFINISHED_KEPT) {
        count = (size_t)sim_prng_between(prng, 0, count);
    }
    while (count > 0 && store->changes[count - 1].data.is_joined) {
        count--;
    }
    apply_first(store, count);
    drop_changes(store);
}

const struct sim_data *sim_store_read(const struct sim_store *store,
                                      size_t *count)
{
    *count = store->n_keys;
    return store->keys;
}
