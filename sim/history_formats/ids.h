/* Gives numbers to keys, values and clients: equal ones get the same.
 *
 * EDN or JSON defines equality: the order within maps and sets does not
 * count, nor the spelling of numbers and strings, nor whether a list has round
 * or square brackets; 7, "7", :a, "a", nil, "" and [] all differ.
 *
 * A number stands for bytes, made so that appending joins them:
 *
 *   nil, null      none; its number is 0
 *   a string       its text
 *   a list         for each item, IDS_ITEM and its bytes as a string or as
 *                  anything else
 *   anything else  IDS_OTHER, and the value in EDN with one spelling for each
 *                  value. So is the empty list, and a list within a list
 */
#ifndef SIM_HISTORY_FORMATS_IDS_H
#define SIM_HISTORY_FORMATS_IDS_H

#include "sim/base/intern.h"
#include "sim/history_formats/data.h"

/* No text in UTF-8 has these bytes. */
#define IDS_ITEM 0xfeu
#define IDS_OTHER 0xffu

struct ids {
    struct sim_intern *table;
    bool is_json;        /* The next value is in JSON, not in EDN. */
    bool words_are_text; /* A number or a word is the string of its letters. */
    char *bytes;         /* An id is made here. */
    size_t size, capacity;
    const char *problem; /* It says why the last value has no id. */
    const char *problem_at;
};

/* These are the bytes of a value, or a part of them. */
struct value_bytes {
    const uint8_t *at;
    uint32_t size;
};

struct ids ids_new(void);
void ids_free(struct ids *ids);

/* Returns the number of a value; 0 also if there is a problem. */
uint64_t ids_add(struct ids *ids, const struct data_value *value);

/* Returns the number of some bytes, which are not the table's own. */
uint64_t ids_add_bytes(struct ids *ids, const void *bytes, size_t size);

/* Returns the bytes that a number stands for. For 0, `at` is NULL. */
struct value_bytes ids_bytes(const struct ids *ids, uint64_t id);

/* Returns whether these are the bytes of a list that has items. */
bool ids_is_list(struct value_bytes value);

/* Takes the first item off such a list, and returns it. */
struct value_bytes ids_take_item(struct value_bytes *list);

/* Returns the number of a list of one value, or of a text with a value's
 * letters. */
uint64_t ids_as_item(struct ids *ids, uint64_t id);
uint64_t ids_as_text(struct ids *ids, uint64_t id);

#endif
