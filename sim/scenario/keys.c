/* Walks the tree of keys. */
#include "sim/scenario/keys.h"

#include <assert.h>
#include <string.h>

#include "sim/base/json.h"

bool sim_keys_have(const struct sim_keys *keys, const char *name)
{
    size_t i = 0;
    while (i < keys->count && !sim_json_same_key(keys->names[i], name)) {
        i++;
    }
    return i < keys->count;
}

bool sim_keys_have_row(const struct sim_keys *keys, const struct sim_key *key)
{
    size_t i = 0;
    while (i < keys->count && keys->rows[i] != key) {
        i++;
    }
    return i < keys->count;
}

static void append(struct sim_keys *keys, const struct sim_key *key)
{
    assert(keys->count < SIM_MAX_KEYS);
    keys->rows[keys->count] = key;
    keys->names[keys->count++] = key->name;
}

/* NOLINTBEGIN(misc-no-recursion): tables include tables. */
static void add_table(struct sim_keys *keys, const struct sim_key *table);

/* Adds the keys of a type: the variants first, then the keys beside them. */
static void add_type(struct sim_keys *keys, const struct sim_key_type *type)
{
    const struct sim_key *variant;
    struct sim_keys beside;
    if (type->form != SIM_FORM_VARIANTS) {
        add_table(keys, type->keys);
        return;
    }
    const struct sim_key *last = NULL; /* Neighbours often share a table. */
    beside.count = 0;
    for (size_t i = 0; (variant = type->variant(i)) != NULL; i++) {
        append(keys, variant);
        if (variant->with != NULL && variant->with != last) {
            last = variant->with;
            add_table(&beside, last);
        }
    }
    for (size_t i = 0; i < beside.count; i++) {
        size_t first = 0;
        while (!sim_json_same_key(beside.names[first], beside.names[i])) {
            first++;
        }
        if (first == i) {
            append(keys, beside.rows[i]);
        }
    }
}

static void add_row(struct sim_keys *keys, const struct sim_key *key)
{
    if (key->name != NULL) {
        append(keys, key);
    } else if (key->type != NULL) {
        add_type(keys, key->type);
    } else {
        add_table(keys, key->with);
    }
}

static void add_table(struct sim_keys *keys, const struct sim_key *table)
{
    for (; !sim_key_is_end(table); table++) {
        add_row(keys, table);
    }
}
/* NOLINTEND(misc-no-recursion) */

void sim_keys_list(const struct sim_key *table, struct sim_keys *keys)
{
    keys->count = 0;
    add_table(keys, table);
}

void sim_keys_changes(const struct sim_key *table, struct sim_keys *keys)
{
    keys->count = 0;
    for (; !sim_key_is_end(table); table++) {
        if (table->changes) {
            add_row(keys, table);
        }
    }
}

void sim_keys_below(const struct sim_key *key, struct sim_keys *keys)
{
    const struct sim_key_type *type = key->type;
    keys->count = 0;
    type = type->form == SIM_FORM_LIST ? type->item : type;
    add_type(keys, type);
    if (type->form == SIM_FORM_OBJECT) {
        append(keys, &sim_key_comment);
    }
}

void sim_keys_taking(const struct sim_key_type *type, const struct sim_key *key,
                     struct sim_keys *keys)
{
    const struct sim_key *variant;
    keys->count = 0;
    for (size_t i = 0; (variant = type->variant(i)) != NULL; i++) {
        struct sim_keys beside;
        sim_keys_list(variant->with, &beside);
        if (sim_keys_have_row(&beside, key)) {
            append(keys, variant);
        }
    }
}

/* Returns the key below `key` named by the first `size` bytes of `name`. */
static const struct sim_key *find_below(const struct sim_key *key,
                                        const char *name, size_t size)
{
    struct sim_keys keys;
    sim_keys_below(key, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        if (strlen(keys.names[i]) == size &&
            memcmp(keys.names[i], name, size) == 0) {
            return keys.rows[i];
        }
    }
    return NULL;
}

const struct sim_key *sim_key_below(const struct sim_key *key, const char *name)
{
    return find_below(key, name, strlen(name));
}

const struct sim_key *sim_key_find(const char *path)
{
    const struct sim_key *key = &sim_key_top;
    bool is_list = false;
    for (bool more = *path != '\0'; more && key != NULL;) {
        size_t size = strcspn(path, ".");
        if (is_list && size > 0 && strspn(path, "0123456789") == size) {
            is_list = false;
        } else {
            key = find_below(key, path, size);
            is_list = key != NULL && key->type->form == SIM_FORM_LIST;
        }
        more = path[size] == '.';
        path += size + 1;
    }
    return key;
}

size_t sim_key_keywords(const struct sim_key_type *type,
                        struct sim_keyword words[SIM_MAX_KEYS])
{
    const struct sim_keyword *word = type->keywords;
    const char *name;
    size_t count = 0;
    while (type->name_of != NULL && (name = type->name_of(count)) != NULL) {
        assert(count + 1 < SIM_MAX_KEYS);
        words[count] = (struct sim_keyword){.name = name, .value = count};
        count++;
    }
    for (; word != NULL && word->name != NULL; word++) {
        assert(count + 1 < SIM_MAX_KEYS);
        words[count++] = *word;
    }
    if (type->extra.name != NULL) {
        words[count++] = type->extra;
    }
    return count;
}
