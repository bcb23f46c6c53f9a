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
 *   a list         for each item, NAMES_ITEM and its bytes as a string or as
 *                  anything else
 *   anything else  NAMES_OTHER, and the value in EDN with one spelling for each
 *                  value. So is the empty list, and a list within a list
 */
#ifndef SIM_HISTORY_FORMATS_NAMES_H
#define SIM_HISTORY_FORMATS_NAMES_H

#include "sim/base/intern.h"
#include "sim/history_formats/data.h"

/* No text in UTF-8 has these bytes. */
#define NAMES_ITEM 0xfeu
#define NAMES_OTHER 0xffu

struct names {
    struct sim_intern *table;
    bool is_json;  /* The next value is in JSON, not in EDN. */
    bool is_loose; /* A number or a word is the string of its letters. */
    char *bytes;   /* A name is made here. */
    size_t size, capacity;
    size_t *starts; /* The items of its open sets and maps begin here. */
    size_t n_starts, starts_capacity;
    const char *problem; /* It says why the last value has no name. */
    const char *problem_at;
};

/* These are the bytes of a value, or a part of them. */
struct name_part {
    const uint8_t *at;
    uint32_t size;
};

struct names names_new(void);
void names_free(struct names *names);

/* Returns the number of a value; 0 also if there is a problem. */
uint64_t names_add(struct names *names, const struct data_value *value);

/* Returns the number of some bytes, which are not the table's own. */
uint64_t names_add_bytes(struct names *names, const void *bytes, size_t size);

/* Returns the bytes that a number stands for. For 0, `at` is NULL. */
struct name_part names_bytes(const struct names *names, uint64_t name);

/* Returns whether these are the bytes of a list that has items. */
bool names_is_list(struct name_part value);

/* Takes the first item off such a list, and returns it. */
struct name_part names_take_item(struct name_part *list);

/* Returns the number of a list of one value, or of a text with a value's
 * letters. */
uint64_t names_as_item(struct names *names, uint64_t name);
uint64_t names_as_text(struct names *names, uint64_t name);

#endif
