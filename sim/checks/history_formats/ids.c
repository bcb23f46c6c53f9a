#include "sim/checks/history_formats/ids.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/checks/history_formats/number.h"

struct ids ids_new(void)
{
    return (struct ids){.table = sim_intern_new()};
}

void ids_free(struct ids *ids)
{
    sim_intern_free(ids->table);
    free(ids->bytes);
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

/* Sorts the `n` items, of known sizes, that were put from `start` on. */
static void sort_items(struct ids *ids, size_t start, struct item *items,
                       size_t n)
{
    char *copy = sim_calloc(ids->size - start, 1);
    memcpy(copy, ids->bytes + start, ids->size - start);
    for (size_t i = 0; i < n; i++) {
        items[i].bytes = i == 0 ? copy : items[i - 1].bytes + items[i - 1].size;
    }
    qsort(items, n, sizeof *items, by_bytes);
    ids->size = start;
    for (size_t i = 0; i < n; i++) {
        put(ids, items[i].bytes, items[i].size);
    }
    free(copy);
}

/* NOLINTBEGIN(misc-no-recursion): DATA_MAX_DEPTH limits it. */
static void put_edn(struct ids *ids, const struct data_value *value,
                    unsigned depth);

/* Puts what is between brackets, sorted unless it is a list. */
static void put_inside(struct ids *ids, const struct data_value *value,
                       unsigned depth)
{
    bool is_map = value->kind == DATA_MAP;
    bool has_colons = is_map && (ids->is_json || ids->words_are_text);
    struct data_reader reader = data_inside(value);
    struct data_value item;
    struct data_value mapped;
    struct item *items = NULL;
    size_t n = 0;
    size_t capacity = 0;
    size_t start = ids->size;
    while (has_colons ? data_next_pair(&reader, &item, &mapped)
                      : data_next(&reader, &item)) {
        size_t item_start = ids->size;
        put_edn(ids, &item, depth);
        put_byte(ids, ' ');
        if (is_map && (has_colons || data_next(&reader, &mapped))) {
            put_edn(ids, &mapped, depth);
            put_byte(ids, ' ');
        } else if (is_map && reader.problem == NULL) {
            reader.problem = "a value is missing here";
        }
        items = sim_grow(items, &capacity, n + 1, sizeof *items);
        items[n++].size = ids->size - item_start;
    }
    if (reader.problem != NULL) {
        refuse(ids, reader.at, reader.problem);
    } else if (n > 1 && value->kind != DATA_LIST) {
        sort_items(ids, start, items, n);
    }
    ids->size -= n > 0 ? 1 : 0;
    free(items);
}

/* Puts a value that is within `depth` brackets. */
static void put_edn(struct ids *ids, const struct data_value *value,
                    unsigned depth)
{
    if (value->tag != NULL) {
        put(ids, value->tag, value->tag_size);
        put_byte(ids, ' ');
        check_text(ids, value->tag, value->tag + value->tag_size);
    }
    size_t start = ids->size;
    if (value->kind == DATA_NOTHING) {
        put(ids, "nil", 3);
    } else if (value->kind == DATA_STRING) {
        put_string(ids, value);
        quote(ids, start);
    } else if (value->kind == DATA_WORD || value->kind == DATA_KEYWORD) {
        put(ids, ":", value->kind == DATA_KEYWORD ? 1 : 0);
        put_word(ids, value);
    } else if (depth == DATA_MAX_DEPTH) {
        refuse(ids, value->begin, "too many brackets in each other");
    } else {
        put(ids, "#", value->kind == DATA_SET ? 1 : 0);
        put_byte(ids, value->kind == DATA_LIST ? '[' : '{');
        put_inside(ids, value, depth + 1);
        put_byte(ids, value->kind == DATA_LIST ? ']' : '}');
    }
}
/* NOLINTEND(misc-no-recursion) */

/* --- ids ------------------------------------------------------------------ */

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
        put_edn(ids, value, 0);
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
