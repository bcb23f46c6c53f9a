/* Prints keys, values and clients for people, without control characters. */
#ifndef SIM_HISTORY_FORMATS_VALUE_H
#define SIM_HISTORY_FORMATS_VALUE_H

#include "sim/checks/history_formats/operations.h"

/* Appends the value with this id: 5, "two words", [1 2], or the word "nothing"
 * for 0. A one-word string has quotes only in Jepsen's formats. A long value
 * loses its middle. */
void value_add(struct sim_text *text, const struct operations *operations,
               uint64_t value);

/* Like value_add(), but prints a list of one item as that item: [5] as 5. */
void value_add_part(struct sim_text *text, const struct operations *operations,
                    uint64_t value);

/* Like value_add(), but takes the value's bytes in place of its id. */
void value_add_bytes(struct sim_text *text, const struct operations *operations,
                     struct value_bytes value);

/* Appends any bytes, whole, as a string of JSON. */
void value_add_quoted(struct sim_text *text, const void *bytes, size_t size);

#endif
