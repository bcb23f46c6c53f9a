#include "tools/server/keys.h"

#include <assert.h>
#include <inttypes.h>
#include <stdckdint.h>
#include <stdio.h>
#include <string.h>

#include "tools/server/resp.h"

/* The size of a key that is not there. */
#define ABSENT SIZE_MAX

/* The longest value that an ADD makes. */
#define MAX_NUMBER (sizeof "-9223372036854775808" - 1)

/* Returns how many bytes a pair with a value of this size counts for. */
static size_t cost_of(struct slice key, size_t size)
{
    return size == ABSENT ? 0 : key.size + size + 64;
}

static size_t total_of(const struct map *map)
{
    return map->n_bytes + 64 * map->n_items;
}

static size_t size_of(const struct map *map, struct slice key)
{
    struct slice value;
    return map_get(map, key, &value) ? value.size : ABSENT;
}

static void say_full(struct buffer *out)
{
    resp_error(out, "OOM the cluster holds %zu MiB, its limit; delete keys",
               KEYS_MAX_BYTES >> 20);
}

/* Returns whether the flags of a SET allow it. */
static bool applies(const struct batch_command *set, bool is_present)
{
    return (set->flags & (is_present ? BATCH_IF_ABSENT : BATCH_IF_PRESENT)) ==
           0;
}

/* --- single commands ------------------------------------------------------ */

/* Returns whether a new value fits, and otherwise adds an error. */
static bool has_room(const struct map *map, struct slice key, size_t size,
                     struct buffer *out)
{
    size_t before = cost_of(key, size_of(map, key));
    size_t after = cost_of(key, size);
    if (after > before && total_of(map) - before + after > KEYS_MAX_BYTES) {
        say_full(out);
        return false;
    }
    return true;
}

static void get(const struct map *map, struct slice key, size_t *room,
                struct buffer *out)
{
    struct slice value;
    if (!map_get(map, key, &value)) {
        resp_null(out, RESP_2);
    } else if (value.size <= *room) {
        *room -= value.size;
        resp_string(out, value);
    }
}

static void set(struct map *map, struct batch_command *command, size_t *room,
                struct buffer *out)
{
    struct slice key = read_slice(&command->arguments);
    struct slice value = read_slice(&command->arguments);
    bool is_applied = applies(command, size_of(map, key) != ABSENT);
    if (is_applied && !has_room(map, key, value.size, out)) {
        return;
    }
    if (batch_gives_value(command)) {
        get(map, key, room, out);
    } else if (is_applied) {
        resp_line(out, "OK");
    } else {
        resp_null(out, RESP_2);
    }
    if (is_applied) {
        map_set(map, key, value);
    }
}

static void delete_keys(struct map *map, struct batch_command *command,
                        struct buffer *out)
{
    int64_t deleted = 0;
    for (uint32_t i = 0; i < command->n_arguments; i++) {
        struct slice key = read_slice(&command->arguments);
        deleted += map_remove(map, key) ? 1 : 0;
    }
    resp_integer(out, deleted);
}

static void add(struct map *map, struct batch_command *command,
                struct buffer *out)
{
    char text[24];
    int64_t number = 0;
    struct slice key = read_slice(&command->arguments);
    struct slice old;
    if (map_get(map, key, &old) && !resp_number(old, &number)) {
        resp_error(out, "ERR value is not an integer or out of range");
        return;
    }
    int64_t more =
        command->n_arguments == 2 ? (int64_t)batch_read_number(command) : 1;
    if (ckd_add(&number, number, more)) {
        resp_error(out, "ERR increment or decrement would overflow");
        return;
    }
    int size = snprintf(text, sizeof text, "%" PRId64, number);
    if (has_room(map, key, (size_t)size, out)) {
        struct slice value = {(const uint8_t *)text, (size_t)size};
        map_set(map, key, value);
        resp_integer(out, number);
    }
}

static void apply_single(struct map *map, struct batch_command *command,
                         size_t *room, struct buffer *out)
{
    if (command->kind == BATCH_SET) {
        set(map, command, room, out);
    } else if (command->kind == BATCH_DELETE) {
        delete_keys(map, command, out);
    } else if (command->kind == BATCH_ADD) {
        add(map, command, out);
    } else if (command->kind == BATCH_GET) {
        get(map, read_slice(&command->arguments), room, out);
    } else {
        assert(command->kind == BATCH_REPLY);
        struct slice reply = read_slice(&command->arguments);
        buffer_add(out, reply.bytes, reply.size);
    }
}

/* --- transactions --------------------------------------------------------- */

/* A transaction must not run into a limit halfway, so it is first tried on the
 * sizes of the values alone. They are exact, or too large after an ADD. */
struct dry_run {
    const struct map *map;
    struct map sizes; /* a size_t for each key that it has changed */
    size_t total;     /* bytes of all data */
    size_t replied;   /* bytes of values */
};

static size_t size_in(const struct dry_run *run, struct slice key)
{
    struct slice found;
    size_t size;
    if (!map_get(&run->sizes, key, &found)) {
        return size_of(run->map, key);
    }
    memcpy(&size, found.bytes, sizeof size);
    return size;
}

static void resize(struct dry_run *run, struct slice key, size_t size)
{
    size_t old = size_in(run, key);
    if (size != old) {
        run->total += cost_of(key, size) - cost_of(key, old);
        map_set(&run->sizes, key,
                (struct slice){(const uint8_t *)&size, sizeof size});
    }
}

static void try_single(struct dry_run *run, struct batch_command *command)
{
    struct slice key = read_slice(&command->arguments);
    size_t size = size_in(run, key);
    if (batch_gives_value(command) && size != ABSENT) {
        run->replied += size;
    }
    if (command->kind == BATCH_SET && applies(command, size != ABSENT)) {
        resize(run, key, read_slice(&command->arguments).size);
    } else if (command->kind == BATCH_ADD &&
               (size == ABSENT || size < MAX_NUMBER)) {
        resize(run, key, MAX_NUMBER);
    } else if (command->kind == BATCH_DELETE) {
        resize(run, key, ABSENT);
        for (uint32_t i = 1; i < command->n_arguments; i++) {
            resize(run, read_slice(&command->arguments), ABSENT);
        }
    }
}

/* Returns whether it stays within the limits, and otherwise adds an error. */
static bool fits(const struct map *map, struct batch_command transaction,
                 size_t room, struct buffer *out)
{
    struct dry_run run = {.map = map, .total = total_of(map)};
    bool has_fit = true;
    for (uint32_t i = 0; i < transaction.n_arguments && has_fit; i++) {
        struct batch_command command = batch_read_inner(&transaction);
        try_single(&run, &command);
        has_fit = run.total <= KEYS_MAX_BYTES && run.replied <= room;
    }
    map_free(&run.sizes);
    if (run.total > KEYS_MAX_BYTES) {
        say_full(out);
    } else if (run.replied > room) {
        resp_error(out,
                   "EXECABORT Transaction discarded because it reads more than "
                   "%zu MiB; split it, or use a pipeline without MULTI",
                   BATCH_MAX_VALUE_BYTES >> 20);
    }
    return has_fit;
}

void keys_apply(struct map *map, struct batch_command *command, size_t *room,
                struct buffer *out)
{
    if (command->kind != BATCH_TRANSACTION) {
        apply_single(map, command, room, out);
    } else if (fits(map, *command, *room, out)) {
        resp_array(out, command->n_arguments);
        for (uint32_t i = 0; i < command->n_arguments; i++) {
            struct batch_command inner = batch_read_inner(command);
            apply_single(map, &inner, room, out);
        }
    }
}
