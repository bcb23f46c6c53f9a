#include "sim/history_formats/names.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/history_formats/number.h"

struct names names_new(void)
{
    return (struct names){.table = sim_intern_new()};
}

void names_free(struct names *names)
{
    sim_intern_free(names->table);
    free(names->bytes);
    free(names->starts);
}

/* --- bytes ---------------------------------------------------------------- */

/* Returns where `size` more bytes can be written. */
static char *room(struct names *names, size_t size)
{
    names->bytes =
        sim_grow(names->bytes, &names->capacity, names->size + size + 1, 1);
    return names->bytes + names->size;
}

static void put(struct names *names, const void *bytes, size_t size)
{
    memcpy(room(names, size), bytes, size);
    names->size += size;
}

static void put_byte(struct names *names, unsigned byte)
{
    *room(names, 1) = (char)byte;
    names->size++;
}

static void refuse(struct names *names, const char *at, const char *problem)
{
    if (names->problem == NULL) {
        names->problem = problem;
        names->problem_at = at;
    }
}

/* Checks that the file has valid text between these positions. */
static void check_text(struct names *names, const char *begin, const char *end)
{
    for (const char *at = begin; at < end; at++) {
        if ((unsigned char)*at >= NAMES_ITEM) {
            refuse(names, at, "this text is not UTF-8");
        }
    }
}

/* --- values without brackets ---------------------------------------------- */

static void put_string(struct names *names, const struct data_value *string)
{
    size_t size = data_unescape(
        string, room(names, (size_t)(string->end - string->begin)));
    if (size == SIZE_MAX) {
        refuse(names, string->begin, "a string with an unknown escape");
    } else {
        names->size += size;
    }
}

/* Puts quotes around what was put from `start` on. */
static void quote(struct names *names, size_t start)
{
    size_t more = 2;
    for (size_t i = start; i < names->size; i++) {
        more += names->bytes[i] == '"' || names->bytes[i] == '\\' ? 1 : 0;
    }
    char *to = room(names, more) + more;
    *--to = '"';
    for (size_t i = names->size; i > start; i--) {
        char character = names->bytes[i - 1];
        *--to = character;
        if (character == '"' || character == '\\') {
            *--to = '\\';
        }
    }
    *--to = '"';
    names->size += more;
}

/* Returns whether JSON has this word. Python writes the last three. */
static bool is_json_word(const struct data_value *word)
{
    return word->kind == DATA_WORD &&
           (data_is(word, "true") || data_is(word, "false") ||
            data_is(word, "NaN") || data_is(word, "Infinity") ||
            data_is(word, "-Infinity"));
}

static void put_word(struct names *names, const struct data_value *word)
{
    size_t size = (size_t)(word->end - word->begin);
    size_t spelled = number_spell(word, names->is_json || names->is_loose,
                                  room(names, size + NUMBER_MORE_BYTES));
    if (spelled > 0) {
        names->size += spelled;
        return;
    }
    if (names->is_json && !is_json_word(word)) {
        refuse(names, word->begin,
               "this word is not a value in JSON; write a number, true, false, "
               "null or a string in double quotes");
    }
    put(names, word->begin, size);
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
static void sort_items(struct names *names, size_t first)
{
    size_t n = names->n_starts - first;
    if (n < 2) {
        return;
    }
    const size_t *starts = &names->starts[first];
    size_t size = names->size - starts[0];
    char *copy = sim_calloc(size, 1);
    struct item *items = sim_calloc(n, sizeof *items);
    memcpy(copy, names->bytes + starts[0], size);
    for (size_t i = 0; i < n; i++) {
        size_t end = i + 1 < n ? starts[i + 1] : names->size;
        items[i] = (struct item){copy + starts[i] - starts[0], end - starts[i]};
    }
    qsort(items, n, sizeof *items, by_bytes);
    names->size = starts[0];
    for (size_t i = 0; i < n; i++) {
        put(names, items[i].bytes, items[i].size);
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
static bool open_value(struct names *names, const struct data_value *value)
{
    if (value->tag != NULL) {
        put(names, value->tag, value->tag_size);
        put_byte(names, ' ');
        check_text(names, value->tag, value->tag + value->tag_size);
    }
    size_t start = names->size;
    switch (value->kind) {
    case DATA_NOTHING:
        put(names, "nil", 3);
        return false;
    case DATA_STRING:
        put_string(names, value);
        quote(names, start);
        return false;
    case DATA_KEYWORD:
        put_byte(names, ':');
        put_word(names, value);
        return false;
    case DATA_WORD:
        put_word(names, value);
        return false;
    case DATA_SET:
        put(names, "#{", 2);
        return true;
    case DATA_LIST:
    case DATA_MAP:
        put_byte(names, value->kind == DATA_LIST ? '[' : '{');
        return true;
    }
    return false;
}

static bool next_in(struct names *names, struct level *level,
                    struct data_value *value)
{
    bool is_map = level->kind == DATA_MAP;
    bool is_value = is_map && level->n_read % 2 == 1;
    bool is_there = true;
    if (!is_map || !(names->is_json || names->is_loose)) {
        is_there = data_next(&level->reader, value);
    } else if (is_value) {
        *value = level->pending;
    } else {
        is_there = data_next_pair(&level->reader, value, &level->pending);
    }
    if (level->reader.problem != NULL) {
        refuse(names, level->reader.at, level->reader.problem);
    } else if (!is_there && is_value) {
        refuse(names, level->reader.at, "a value is missing here");
    }
    if (is_there && !is_value && level->kind != DATA_LIST) {
        names->starts = sim_grow(names->starts, &names->starts_capacity,
                                 names->n_starts + 1, sizeof *names->starts);
        names->starts[names->n_starts++] = names->size;
    }
    level->n_read += is_there ? 1 : 0;
    return is_there;
}

static void close_level(struct names *names, const struct level *level)
{
    sort_items(names, level->first_start);
    names->n_starts = level->first_start;
    names->size -= level->n_read > 0 ? 1 : 0;
    put_byte(names, level->kind == DATA_LIST ? ']' : '}');
}

static void put_edn(struct names *names, struct data_value value)
{
    struct level levels[DATA_MAX_DEPTH];
    size_t depth = 0;
    for (;;) {
        if (!open_value(names, &value)) {
            put_byte(names, ' ');
        } else if (depth == DATA_MAX_DEPTH) {
            refuse(names, value.begin, "too many brackets in each other");
            return;
        } else {
            levels[depth++] = (struct level){.kind = value.kind,
                                             .reader = data_inside(&value),
                                             .first_start = names->n_starts};
        }
        while (depth > 0 && !next_in(names, &levels[depth - 1], &value)) {
            close_level(names, &levels[--depth]);
            put_byte(names, ' ');
        }
        if (depth == 0) {
            names->size--;
            return;
        }
    }
}

/* --- names ---------------------------------------------------------------- */

/* Puts a value as a string, or as anything else (see names.h). */
static void put_whole(struct names *names, const struct data_value *value)
{
    bool is_word = value->kind == DATA_WORD || value->kind == DATA_KEYWORD;
    if (value->tag == NULL && value->kind == DATA_STRING) {
        put_string(names, value);
    } else if (value->tag == NULL && is_word && names->is_loose) {
        put_word(names, value);
    } else {
        put_byte(names, NAMES_OTHER);
        put_edn(names, *value);
    }
}

static void put_items(struct names *names, const struct data_value *list)
{
    struct data_reader items = data_inside(list);
    struct data_value item;
    while (data_next(&items, &item)) {
        put_byte(names, NAMES_ITEM);
        put_whole(names, &item);
    }
    if (items.problem != NULL) {
        refuse(names, items.at, items.problem);
    } else if (names->size == 0) {
        put_whole(names, list);
    }
}

uint64_t names_add_bytes(struct names *names, const void *bytes, size_t size)
{
    return sim_intern_add(names->table, bytes, (uint32_t)size);
}

uint64_t names_add(struct names *names, const struct data_value *value)
{
    names->problem = NULL;
    names->size = 0;
    names->n_starts = 0;
    if (value->kind == DATA_NOTHING && value->tag == NULL) {
        return 0;
    }
    check_text(names, value->begin, value->end);
    if (value->kind == DATA_LIST && value->tag == NULL) {
        put_items(names, value);
    } else {
        put_whole(names, value);
    }
    if (names->size > UINT32_MAX / 2) {
        refuse(names, value->begin, "this value is too large");
    }
    return names->problem == NULL
               ? names_add_bytes(names, names->bytes, names->size)
               : 0;
}

struct name_part names_bytes(const struct names *names, uint64_t name)
{
    struct name_part bytes = {0};
    if (name != 0) {
        bytes.at = sim_intern_bytes(names->table, name, &bytes.size);
    }
    return bytes;
}

bool names_is_list(struct name_part value)
{
    return value.size > 0 && value.at[0] == NAMES_ITEM;
}

struct name_part names_take_item(struct name_part *list)
{
    const uint8_t *begin = list->at + 1;
    const uint8_t *next = memchr(begin, NAMES_ITEM, list->size - 1);
    uint32_t size = next != NULL ? (uint32_t)(next - begin) : list->size - 1;
    *list = (struct name_part){begin + size, list->size - 1 - size};
    return (struct name_part){begin, size};
}

/* Puts the items of a list in EDN. */
static void put_list(struct names *names, struct name_part list)
{
    put_byte(names, NAMES_OTHER);
    for (unsigned before = '['; list.size > 0; before = ' ') {
        struct name_part item = names_take_item(&list);
        put_byte(names, before);
        size_t start = names->size;
        if (item.size > 0 && item.at[0] == NAMES_OTHER) {
            put(names, item.at + 1, item.size - 1);
            continue;
        }
        put(names, item.at, item.size);
        struct data_value word = {.begin = (const char *)item.at,
                                  .end = (const char *)item.at + item.size,
                                  .kind = DATA_WORD};
        if (!names->is_loose ||
            number_spell(&word, true,
                         room(names, item.size + NUMBER_MORE_BYTES)) == 0) {
            quote(names, start);
        }
    }
    put_byte(names, ']');
}

uint64_t names_as_item(struct names *names, uint64_t name)
{
    struct name_part value = names_bytes(names, name);
    names->size = 0;
    put_byte(names, NAMES_ITEM);
    if (name == 0) {
        put_byte(names, NAMES_OTHER);
        put(names, "nil", 3);
    } else if (names_is_list(value)) {
        put_list(names, value);
    } else {
        put(names, value.at, value.size);
    }
    return names_add_bytes(names, names->bytes, names->size);
}

uint64_t names_as_text(struct names *names, uint64_t name)
{
    struct name_part value = names_bytes(names, name);
    if (value.size == 0 || value.at[0] != NAMES_OTHER) {
        return name;
    }
    names->size = 0;
    put(names, value.at + 1, value.size - 1);
    return names_add_bytes(names, names->bytes, names->size);
}
