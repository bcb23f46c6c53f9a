#include "sim/history_formats/ids.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/history_formats/number.h"

struct ids ids_new(void)
{
    return (struct ids){.table = sim_intern_new()};
}

void ids_free(struct ids *ids)
{
    sim_intern_free(ids->table);
    free(ids->bytes);
    free(ids->starts);
}

/* --- bytes ---------------------------------------------------------------- */

/* Returns where `size` more bytes can be written. */
static char *room(struct ids *ids, size_t size)
{
    ids->bytes = sim_grow(ids->bytes, &ids->capacity, ids->size + size + 1, 1);
    return ids->bytes + ids->size;
}

static void put(struct ids *ids, const void *bytes, size_t size)
{
    memcpy(room(ids, size), bytes, size);
    ids->size += size;
}

static void put_byte(struct ids *ids, unsigned byte)
{
    *room(ids, 1) = (char)byte;
    ids->size++;
}

static void refuse(struct ids *ids, const char *at, const char *problem)
{
    if (ids->problem == NULL) {
        ids->problem = problem;
        ids->problem_at = at;
    }
}

/* Checks that the file has valid text between these positions. */
static void check_text(struct ids *ids, const char *begin, const char *end)
{
    for (const char *at = begin; at < end; at++) {
        if ((unsigned char)*at >= IDS_ITEM) {
            refuse(ids, at, "this text is not UTF-8");
        }
    }
}

/* --- values without brackets ---------------------------------------------- */

static void put_string(struct ids *ids, const struct data_value *string)
{
    size_t size =
        data_unescape(string, room(ids, (size_t)(string->end - string->begin)));
    if (size == SIZE_MAX) {
        refuse(ids, string->begin, "a string with an unknown escape");
    } else {
        ids->size += size;
    }
}

/* Puts quotes around what was put from `start` on. */
static void quote(struct ids *ids, size_t start)
{
    size_t more = 2;
    for (size_t i = start; i < ids->size; i++) {
        more += ids->bytes[i] == '"' || ids->bytes[i] == '\\' ? 1 : 0;
    }
    char *to = room(ids, more) + more;
    *--to = '"';
    for (size_t i = ids->size; i > start; i--) {
        char character = ids->bytes[i - 1];
        *--to = character;
        if (character == '"' || character == '\\') {
            *--to = '\\';
        }
    }
    *--to = '"';
    ids->size += more;
}

/* Returns whether JSON has this word. Python writes the last three. */
static bool is_json_word(const struct data_value *word)
{
    return word->kind == DATA_WORD &&
           (data_is(word, "true") || data_is(word, "false") ||
            data_is(word, "NaN") || data_is(word, "Infinity") ||
            data_is(word, "-Infinity"));
}

static void put_word(struct ids *ids, const struct data_value *word)
{
    size_t size = (size_t)(word->end - word->begin);
    size_t spelled = number_canonical(word, ids->is_json || ids->words_are_text,
                                      room(ids, size + NUMBER_MORE_BYTES));
    if (spelled > 0) {
        ids->size += spelled;
        return;
    }
    if (ids->is_json && !is_json_word(word)) {
        refuse(ids, word->begin,
               "this word is not a value in JSON; write a number, true, false, "
               "null or a string in double quotes");
    }
    put(ids, word->begin, size);
}

/* --- a value in EDN ------------------------------------------------------- */

struct item {
    const char *bytes;
    size_t size;
};

static int by_bytes(const void *x, const void *y)
{
    const struct item *a = x;
    const struct item *b = y;
    int order =
        memcmp(a->bytes, b->bytes, a->size < b->size ? a->size : b->size);
    if (order != 0) {
        return order;
    }
    return a->size < b->size ? -1 : a->size > b->size;
}

/* Sorts the items from start `first` on; each has a space behind it. */
static void sort_items(struct ids *ids, size_t first)
{
    size_t n = ids->n_starts - first;
    if (n < 2) {
        return;
    }
    const size_t *starts = &ids->starts[first];
    size_t size = ids->size - starts[0];
    char *copy = sim_calloc(size, 1);
    struct item *items = sim_calloc(n, sizeof *items);
    memcpy(copy, ids->bytes + starts[0], size);
    for (size_t i = 0; i < n; i++) {
        size_t end = i + 1 < n ? starts[i + 1] : ids->size;
        items[i] = (struct item){copy + starts[i] - starts[0], end - starts[i]};
    }
    qsort(items, n, sizeof *items, by_bytes);
    ids->size = starts[0];
    for (size_t i = 0; i < n; i++) {
        put(ids, items[i].bytes, items[i].size);
    }
    free(items);
    free(copy);
}

/* Each open bracket has one of these. */
struct level {
    enum data_kind kind;
    struct data_reader reader;
    size_t first_start;
    size_t n_read;             /* Keys count, too. */
    struct data_value pending; /* In JSON, it belongs to the last key read. */
};

/* Puts all of a value, or else its opening bracket and returns true. */
static bool open_value(struct ids *ids, const struct data_value *value)
{
    if (value->tag != NULL) {
        put(ids, value->tag, value->tag_size);
        put_byte(ids, ' ');
        check_text(ids, value->tag, value->tag + value->tag_size);
    }
    size_t start = ids->size;
    switch (value->kind) {
    case DATA_NOTHING:
        put(ids, "nil", 3);
        return false;
    case DATA_STRING:
        put_string(ids, value);
        quote(ids, start);
        return false;
    case DATA_KEYWORD:
        put_byte(ids, ':');
        put_word(ids, value);
        return false;
    case DATA_WORD:
        put_word(ids, value);
        return false;
    case DATA_SET:
        put(ids, "#{", 2);
        return true;
    case DATA_LIST:
    case DATA_MAP:
        put_byte(ids, value->kind == DATA_LIST ? '[' : '{');
        return true;
    }
    return false;
}

static bool next_in(struct ids *ids, struct level *level,
                    struct data_value *value)
{
    bool is_map = level->kind == DATA_MAP;
    bool is_value = is_map && level->n_read % 2 == 1;
    bool is_there = true;
    if (!is_map || !(ids->is_json || ids->words_are_text)) {
        is_there = data_next(&level->reader, value);
    } else if (is_value) {
        *value = level->pending;
    } else {
        is_there = data_next_pair(&level->reader, value, &level->pending);
    }
    if (level->reader.problem != NULL) {
        refuse(ids, level->reader.at, level->reader.problem);
    } else if (!is_there && is_value) {
        refuse(ids, level->reader.at, "a value is missing here");
    }
    if (is_there && !is_value && level->kind != DATA_LIST) {
        ids->starts = sim_grow(ids->starts, &ids->starts_capacity,
                               ids->n_starts + 1, sizeof *ids->starts);
        ids->starts[ids->n_starts++] = ids->size;
    }
    level->n_read += is_there ? 1 : 0;
    return is_there;
}

static void close_level(struct ids *ids, const struct level *level)
{
    sort_items(ids, level->first_start);
    ids->n_starts = level->first_start;
    ids->size -= level->n_read > 0 ? 1 : 0;
    put_byte(ids, level->kind == DATA_LIST ? ']' : '}');
}

static void put_edn(struct ids *ids, struct data_value value)
{
    struct level levels[DATA_MAX_DEPTH];
    size_t depth = 0;
    for (;;) {
        if (!open_value(ids, &value)) {
            put_byte(ids, ' ');
        } else if (depth == DATA_MAX_DEPTH) {
            refuse(ids, value.begin, "too many brackets in each other");
            return;
        } else {
            levels[depth++] = (struct level){.kind = value.kind,
                                             .reader = data_inside(&value),
                                             .first_start = ids->n_starts};
        }
        while (depth > 0 && !next_in(ids, &levels[depth - 1], &value)) {
            close_level(ids, &levels[--depth]);
            put_byte(ids, ' ');
        }
        if (depth == 0) {
            ids->size--;
            return;
        }
    }
}

/* --- ids ---------------------------------------------------------------- */

/* Puts a value as a string, or as anything else (see ids.h). */
static void put_whole(struct ids *ids, const struct data_value *value)
{
    bool is_word = value->kind == DATA_WORD || value->kind == DATA_KEYWORD;
    if (value->tag == NULL && value->kind == DATA_STRING) {
        put_string(ids, value);
    } else if (value->tag == NULL && is_word && ids->words_are_text) {
        put_word(ids, value);
    } else {
        put_byte(ids, IDS_OTHER);
        put_edn(ids, *value);
    }
}

static void put_items(struct ids *ids, const struct data_value *list)
{
    struct data_reader items = data_inside(list);
    struct data_value item;
    while (data_next(&items, &item)) {
        put_byte(ids, IDS_ITEM);
        put_whole(ids, &item);
    }
    if (items.problem != NULL) {
        refuse(ids, items.at, items.problem);
    } else if (ids->size == 0) {
        put_whole(ids, list);
    }
}

uint64_t ids_add_bytes(struct ids *ids, const void *bytes, size_t size)
{
    return sim_intern_add(ids->table, bytes, (uint32_t)size);
}

uint64_t ids_add(struct ids *ids, const struct data_value *value)
{
    ids->problem = NULL;
    ids->size = 0;
    ids->n_starts = 0;
    if (value->kind == DATA_NOTHING && value->tag == NULL) {
        return 0;
    }
    check_text(ids, value->begin, value->end);
    if (value->kind == DATA_LIST && value->tag == NULL) {
        put_items(ids, value);
    } else {
        put_whole(ids, value);
    }
    if (ids->size > UINT32_MAX / 2) {
        refuse(ids, value->begin, "this value is too large");
    }
    return ids->problem == NULL ? ids_add_bytes(ids, ids->bytes, ids->size) : 0;
}

struct value_bytes ids_bytes(const struct ids *ids, uint64_t id)
{
    struct value_bytes bytes = {0};
    if (id != 0) {
        bytes.at = sim_intern_bytes(ids->table, id, &bytes.size);
    }
    return bytes;
}

bool ids_is_list(struct value_bytes value)
{
    return value.size > 0 && value.at[0] == IDS_ITEM;
}

struct value_bytes ids_take_item(struct value_bytes *list)
{
    const uint8_t *begin = list->at + 1;
    const uint8_t *next = memchr(begin, IDS_ITEM, list->size - 1);
    uint32_t size = next != NULL ? (uint32_t)(next - begin) : list->size - 1;
    *list = (struct value_bytes){begin + size, list->size - 1 - size};
    return (struct value_bytes){begin, size};
}

/* Puts the items of a list in EDN. */
static void put_list(struct ids *ids, struct value_bytes list)
{
    put_byte(ids, IDS_OTHER);
    for (unsigned before = '['; list.size > 0; before = ' ') {
        struct value_bytes item = ids_take_item(&list);
        put_byte(ids, before);
        size_t start = ids->size;
        if (item.size > 0 && item.at[0] == IDS_OTHER) {
            put(ids, item.at + 1, item.size - 1);
            continue;
        }
        put(ids, item.at, item.size);
        struct data_value word = {.begin = (const char *)item.at,
                                  .end = (const char *)item.at + item.size,
                                  .kind = DATA_WORD};
        if (!ids->words_are_text ||
            number_canonical(&word, true,
                             room(ids, item.size + NUMBER_MORE_BYTES)) == 0) {
            quote(ids, start);
        }
    }
    put_byte(ids, ']');
}

uint64_t ids_as_item(struct ids *ids, uint64_t id)
{
    struct value_bytes value = ids_bytes(ids, id);
    ids->size = 0;
    put_byte(ids, IDS_ITEM);
    if (id == 0) {
        put_byte(ids, IDS_OTHER);
        put(ids, "nil", 3);
    } else if (ids_is_list(value)) {
        put_list(ids, value);
    } else {
        put(ids, value.at, value.size);
    }
    return ids_add_bytes(ids, ids->bytes, ids->size);
}

uint64_t ids_as_text(struct ids *ids, uint64_t id)
{
    struct value_bytes value = ids_bytes(ids, id);
    if (value.size == 0 || value.at[0] != IDS_OTHER) {
        return id;
    }
    ids->size = 0;
    put(ids, value.at + 1, value.size - 1);
    return ids_add_bytes(ids, ids->bytes, ids->size);
}
