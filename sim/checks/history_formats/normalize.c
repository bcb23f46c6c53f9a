/* Decides which values are equal, where that depends on the whole history.
 *
 * In JSON Lines, a number is the same as a string that spells it anywhere in
 * the file, because many stores return a written number as a string. "" and []
 * mean nil there, and in a Jepsen history that has "get" or "append", as
 * Porcupine's do. An appended value is an item on a key that holds lists, and
 * text on any other. An id is the number of an interned value; 0 is nil. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/checks/history_formats/formats.h"
#include "sim/checks/history_formats/number.h"
#include "sim/checks/history_formats/value.h"

/* --- numbers and strings in JSON Lines ------------------------------------ */

/* Bits kept per id, each cleared once the file has the value in that form. */
enum { NOT_A_NUMBER = 1, NOT_A_STRING = 2 };

uint64_t normalize_id(struct operations *operations,
                      const struct data_value *value)
{
    struct ids *ids = &operations->ids;
    uint64_t id = operations_id(operations, value);
    if (id == 0 || value->tag != NULL) {
        return id;
    }
    if (value->kind == DATA_STRING) {
        *operations_scratch(operations, id) &= ~(uint32_t)NOT_A_STRING;
    } else if (value->kind == DATA_WORD) {
        size_t size = (size_t)(value->end - value->begin);
        if (size != ids->size || memcmp(ids->bytes, value->begin, size) != 0) {
            id = ids_add_bytes(ids, value->begin, size);
        }
        *operations_scratch(operations, id) &= ~(uint32_t)NOT_A_NUMBER;
    }
    return id;
}

/* Returns the id of the number that `id` spells, or else `id`. */
static uint64_t as_number(struct operations *operations, uint64_t id)
{
    uint32_t size;
    const char *bytes =
        (const char *)sim_intern_bytes(operations->ids.table, id, &size);
    struct data_value word = {
        .begin = bytes, .end = bytes + size, .kind = DATA_WORD};
    char *spelling = sim_calloc((size_t)size + NUMBER_MORE_BYTES, 1);
    size_t spelled = number_canonical(&word, true, spelling);
    if (spelled > 0 &&
        (spelled != size || memcmp(spelling, bytes, size) != 0)) {
        id = ids_add_bytes(&operations->ids, spelling, spelled);
    }
    free(spelling);
    return id;
}

/* --- values that are the same --------------------------------------------- */

/* Returns an array, to be freed: for each id, the id of its normal form. */
static uint64_t *find_meanings(struct operations *operations, bool has_appends)
{
    static const uint8_t empty_list[] = {IDS_OTHER, '[', ']'};
    struct ids *ids = &operations->ids;
    bool is_lines = operations->format == FORMAT_LINES;
    uint64_t empty[] = {ids_add_bytes(ids, NULL, 0),
                        ids_add_bytes(ids, empty_list, sizeof empty_list)};
    size_t n = sim_intern_count(ids->table) + 1;
    uint64_t *meanings = sim_calloc(n, sizeof *meanings);
    uint64_t both = 0;
    for (size_t id = 1; id < n; id++) {
        uint32_t note = *operations_scratch(operations, id);
        bool is_number = is_lines && (note & NOT_A_NUMBER) == 0;
        meanings[id] = is_number ? as_number(operations, id) : id;
        if (is_number && both == 0 &&
            (note & *operations_scratch(operations, meanings[id]) &
             NOT_A_STRING) == 0) {
            both = id;
        }
    }
    if (is_lines || (format_is_jepsen(operations->format) &&
                     (has_appends || operations->has_gets))) {
        meanings[empty[0]] = 0;
        meanings[empty[1]] = 0;
    }
    if (both != 0) {
        struct sim_text *text = notes_remark(&operations->notes);
        value_add(text, operations, both);
        sim_text_put(text,
                     " is in the file with and without quotes; in JSON Lines "
                     "that is one value");
    }
    return meanings;
}

/* --- what is appended ----------------------------------------------------- */

/* A shape: what a value is, or a key's values apart from the appended ones. */
enum { HAS_LISTS = 1, HAS_LISTS_OF_LISTS = 2 };

static uint8_t shape_of(const struct operations *operations, uint64_t value)
{
    struct value_bytes bytes = ids_bytes(&operations->ids, value);
    if (!ids_is_list(bytes)) {
        return 0;
    }
    for (uint32_t i = 1; i + 1 < bytes.size; i++) {
        if (bytes.at[i] == IDS_OTHER && bytes.at[i + 1] == '[') {
            return HAS_LISTS | HAS_LISTS_OF_LISTS;
        }
    }
    return HAS_LISTS;
}

/* Returns whether the value is in EDN, and begins with these two characters. */
static bool opens_with(const struct operations *operations, uint64_t value,
                       const char *characters)
{
    struct value_bytes bytes = ids_bytes(&operations->ids, value);
    return bytes.size > 2 && bytes.at[0] == IDS_OTHER &&
           memcmp(bytes.at + 1, characters, 2) == 0;
}

/* Returns the value as it is appended. A list adds its items, unless the key
 * holds lists of lists. `value` is as in the file, and `meaning` is what that
 * stands for. */
static uint64_t as_appended(struct operations *operations, uint8_t shape,
                            uint64_t value, uint64_t meaning)
{
    bool is_list = shape_of(operations, meaning) != 0 ||
                   opens_with(operations, value, "[]");
    if (is_list && (shape & HAS_LISTS_OF_LISTS) == 0) {
        return meaning;
    }
    if ((shape & HAS_LISTS) == 0) {
        return ids_as_text(&operations->ids, meaning);
    }
    return ids_as_item(&operations->ids, meaning != 0 ? meaning : value);
}

static bool normalize_appends(struct operations *operations,
                              const uint64_t *meanings)
{
    size_t n_ids = sim_intern_count(operations->ids.table) + 1;
    uint8_t *shapes = sim_calloc(n_ids, sizeof *shapes);
    bool *grows = sim_calloc(n_ids, sizeof *grows);
    uint8_t at_first = shape_of(operations, operations->initial);
    for (size_t i = 0; i < operations->count; i++) {
        const struct operation *each = &operations->items[i];
        const struct sim_history_request *request = &each->request;
        grows[request->key] = grows[request->key] || request->appends;
        shapes[request->key] |=
            (uint8_t)(at_first | shape_of(operations, each->result.value) |
                      shape_of(operations, request->expected) |
                      shape_of(operations,
                               request->appends ? 0 : request->value));
    }
    for (size_t i = 0; i < operations->count; i++) {
        struct operation *each = &operations->items[i];
        struct sim_history_request *request = &each->request;
        if (request->appends) {
            request->value =
                as_appended(operations, shapes[request->key], request->value,
                            meanings[request->value]);
        } else if (grows[request->key] &&
                   opens_with(operations, each->result.value, "#{")) {
            operations_refuse(operations, operations->text + each->ended_at,
                              "this reads a set, but clients append; only "
                              "registers are checked");
        }
    }
    free(shapes);
    free(grows);
    return operations->problem == NULL;
}

/* --- the whole history ---------------------------------------------------- */

bool normalize_values(struct operations *operations,
                      const struct data_value *initial)
{
    struct ids *ids = &operations->ids;
    uint64_t first = ids_add(ids, initial);
    if (ids->problem != NULL) {
        return operations_refuse(operations, operations->text,
                                 "--initial-value does not suit this file: %s",
                                 ids->problem);
    }
    bool has_appends = false;
    for (size_t i = 0; i < operations->count; i++) {
        has_appends = has_appends || operations->items[i].request.appends;
    }
    uint64_t *meanings = find_meanings(operations, has_appends);
    operations->initial = meanings[first];
    for (size_t i = 0; i < operations->count; i++) {
        struct operation *each = &operations->items[i];
        each->result.value = meanings[each->result.value];
        each->request.expected = meanings[each->request.expected];
        if (!each->request.appends) {
            each->request.value = meanings[each->request.value];
        }
    }
    bool is_valid = !has_appends || normalize_appends(operations, meanings);
    free(meanings);
    return is_valid;
}
