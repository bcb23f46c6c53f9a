#include "tools/server/map.h"

#include <string.h>

struct slice map_key(const struct map_item *item)
{
    return (struct slice){item->bytes, item->key_size};
}

struct slice map_value(const struct map_item *item)
{
    return (struct slice){item->bytes + item->key_size, item->value_size};
}

/* Returns the link that points to the item of this key, or that would. */
static struct map_item **find(const struct map *map, struct slice key,
                              uint64_t hash)
{
    struct map_item **at = &map->slots[hash & (map->n_slots - 1)];
    while (*at != NULL && ((*at)->hash != hash || (*at)->key_size != key.size ||
                           memcmp((*at)->bytes, key.bytes, key.size) != 0)) {
        at = &(*at)->next;
    }
    return at;
}

bool map_get(const struct map *map, struct slice key, struct slice *value)
{
    const struct map_item *item =
        map->n_slots == 0 ? NULL : *find(map, key, checksum(0, key));
    if (item != NULL) {
        *value = map_value(item);
    }
    return item != NULL;
}

static void make_room(struct map *map)
{
    if (map->n_items < map->n_slots) {
        return;
    }
    struct map larger = {.n_slots = map->n_slots == 0 ? 64 : map->n_slots * 2};
    larger.slots = memory_new(larger.n_slots * sizeof(struct map_item *));
    for (size_t i = 0; i < map->n_slots; i++) {
        struct map_item *item = map->slots[i];
        while (item != NULL) {
            struct map_item *next = item->next;
            struct map_item **slot =
                &larger.slots[item->hash & (larger.n_slots - 1)];
            item->next = *slot;
            *slot = item;
            item = next;
        }
    }
    memory_resize(map->slots, 0);
    map->slots = larger.slots;
    map->n_slots = larger.n_slots;
}

static void remove_item(struct map *map, struct map_item **at)
{
    struct map_item *item = *at;
    *at = item->next;
    map->n_items--;
    map->n_bytes -= (size_t)item->key_size + item->value_size;
    memory_resize(item, 0);
}

void map_set(struct map *map, struct slice key, struct slice value)
{
    make_room(map);
    uint64_t hash = checksum(0, key);
    struct map_item *item =
        memory_resize(NULL, sizeof *item + key.size + value.size);
    item->hash = hash;
    item->key_size = (uint32_t)key.size;
    item->value_size = (uint32_t)value.size;
    if (key.size > 0) {
        memcpy(item->bytes, key.bytes, key.size);
    }
    if (value.size > 0) {
        memcpy(item->bytes + key.size, value.bytes, value.size);
    }
    struct map_item **at = find(map, key, hash);
    if (*at != NULL) {
        remove_item(map, at);
    }
    item->next = *at;
    *at = item;
    map->n_items++;
    map->n_bytes += key.size + value.size;
}

bool map_remove(struct map *map, struct slice key)
{
    if (map->n_slots == 0) {
        return false;
    }
    struct map_item **at = find(map, key, checksum(0, key));
    if (*at == NULL) {
        return false;
    }
    remove_item(map, at);
    return true;
}

const struct map_item *map_next(const struct map *map,
                                const struct map_item *item)
{
    if (item != NULL && item->next != NULL) {
        return item->next;
    }
    size_t slot = item == NULL ? 0 : (item->hash & (map->n_slots - 1)) + 1;
    while (slot < map->n_slots && map->slots[slot] == NULL) {
        slot++;
    }
    /* Items are scattered in memory: a prefetch makes this 4 times as fast. */
    if (slot + 16 < map->n_slots && map->slots[slot + 16] != NULL) {
        __builtin_prefetch(map->slots[slot + 16]);
        __builtin_prefetch((const char *)map->slots[slot + 16] + 64);
    }
    return slot < map->n_slots ? map->slots[slot] : NULL;
}

void map_free(struct map *map)
{
    const struct map_item *item = map_next(map, NULL);
    while (item != NULL) {
        const struct map_item *next = map_next(map, item);
        memory_resize((void *)item, 0);
        item = next;
    }
    memory_resize(map->slots, 0);
    *map = (struct map){0};
}
