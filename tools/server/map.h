/* An in-memory hash table with chaining, from byte strings to byte strings. */
#ifndef SERVER_MAP_H
#define SERVER_MAP_H

#include "tools/server/buffer.h"

struct map_item {
    struct map_item *next; /* in the same slot */
    uint64_t hash;         /* the key's hash */
    uint32_t key_size;
    uint32_t value_size;
    uint8_t bytes[]; /* the key, then the value */
};

/* A zeroed struct is an empty map. */
struct map {
    struct map_item **slots; /* the first item of each chain, or NULL */
    size_t n_slots;          /* 0, or a power of 2 */
    size_t n_items;
    size_t n_bytes; /* the size of all keys and values */
};

/* Returns false for an unknown key. `value` is valid until the key changes. */
bool map_get(const struct map *map, struct slice key, struct slice *value);

/* Sets a key. `value` may point to the present value. */
void map_set(struct map *map, struct slice key, struct slice value);

/* Returns false if there was no such key. */
bool map_remove(struct map *map, struct slice key);

/* Returns the item after `item`, or the first for NULL; NULL at the end. */
const struct map_item *map_next(const struct map *map,
                                const struct map_item *item);

struct slice map_key(const struct map_item *item);
struct slice map_value(const struct map_item *item);

void map_free(struct map *map);

#endif
