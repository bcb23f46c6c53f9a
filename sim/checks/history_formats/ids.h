/* Interns the keys, values and clients of a history: equal ones get one id.
 *
 * EDN or JSON defines equality: the order within maps and sets does not
 * count, nor the spelling of numbers and strings, nor whether a list has round
 * or square brackets; 7, "7", :a, "a", nil, "" and [] all differ.
 *
 * An id stands for bytes; joining two strings' or lists' bytes appends them:
 *
 *   nil, null      none; its id is 0
 *   a string       its text
 *   a list         for each item, IDS_ITEM and its bytes as a string or as
 *                  anything else
 *   anything else  IDS_OTHER, and the value in EDN with one spelling for each
 *                  value. So is the empty list, and a list within a list
 */
#ifndef SIM_HISTORY_FORMATS_IDS_H
#define SIM_HISTORY_FORMATS_IDS_H

#include "sim/base/intern.h"
#include "sim/checks/history_formats/data.h"

/* Marks within those bytes, which no text in UTF-8 has. */
#define IDS_ITEM 0xfeu
#define IDS_OTHER 0xffu

/* The table of ids, and the state of the value that is being added. The caller
 * sets the two flags, to suit the file's format, before ids_add(). */
struct ids {
    struct sim_intern *table;
    bool is_json;           /* Whether the next value is JSON, not EDN. */
    bool words_are_text;    /* Whether 5 and "5" are the same value. */
    char *bytes;            /* Buffer for the bytes of the next value. */
    size_t size, capacity;  /* Used and allocated bytes of that buffer. */
    const char *problem;    /* Why the last value has no id, or NULL. */
    const char *problem_at; /* Where in the file's text that problem is. */
};

/* The bytes of a value, or a part of them. */
struct value_bytes {
    const uint8_t *at;
    uint32_t size;
};

struct ids ids_new(void);
void ids_free(struct ids *ids);

/* Returns the id of a value. Returns 0 for nil, and if it sets `problem`. */
uint64_t ids_add(struct ids *ids, const struct data_value *value);

/* Returns the id of the bytes, which must not point into the table. */
uint64_t ids_add_bytes(struct ids *ids, const void *bytes, size_t size);

/* Returns the bytes that an id stands for. For 0, `at` is NULL. */
struct value_bytes ids_bytes(const struct ids *ids, uint64_t id);

/* Returns whether these are the bytes of a list that has items. */
bool ids_is_list(struct value_bytes value);

/* Removes the first item from a list that has items, and returns it. */
struct value_bytes ids_take_item(struct value_bytes *list);

/* Returns the id of the list whose only item is the value `id`. */
uint64_t ids_as_item(struct ids *ids, uint64_t id);
/* Maps an IDS_OTHER value, such as 7, to the id of "7"; other ids stay. */
uint64_t ids_as_text(struct ids *ids, uint64_t id);

#endif
