/* Prints keys, values and clients for people, without control characters. */
#ifndef SIM_HISTORY_FORMATS_VALUE_H
#define SIM_HISTORY_FORMATS_VALUE_H

#include "sim/base/text.h"
#include "sim/history_formats/operations.h"

/* Appends 5, "two words", [1 2], or nothing. A string of one word has no quotes
 * in the formats that have nothing to confuse it with. What is too long for a
 * line loses its middle. */
void value_add(struct sim_text *text, const struct operations *operations,
               uint64_t value);

/* Does the same for something that was appended. A list's item stands alone. */
void value_add_part(struct sim_text *text, const struct operations *operations,
                    uint64_t value);

/* Does the same for a value's bytes, or for some of them. */
void value_add_bytes(struct sim_text *text, const struct operations *operations,
                     struct value_bytes value);

/* Appends any bytes, whole, as a string of JSON. */
void value_add_quoted(struct sim_text *text, const void *bytes, size_t size);

#endif
