/* Keys, values and clients as people read them: never a character that steers a
 * terminal. */
#ifndef TOOLS_HISTORY_VALUE_H
#define TOOLS_HISTORY_VALUE_H

#include "sim/base/text.h"
#include "tools/commands/history/operations.h"

/* 5, "two words", [1 2], or nothing. A string of one word has no quotes in the
 * formats that have nothing to confuse it with. What is too long for a line
 * loses its middle. */
void value_add(struct sim_text *text, const struct operations *operations,
               uint64_t value);

/* The same of something that was appended: an item of a list stands alone. */
void value_add_part(struct sim_text *text, const struct operations *operations,
                    uint64_t value);

/* The same of a value's bytes, or of some of them. */
void value_add_bytes(struct sim_text *text, const struct operations *operations,
                     const uint8_t *bytes, uint32_t size);

/* Any bytes, whole, as a string of JSON. */
void value_add_quoted(struct sim_text *text, const void *bytes, size_t size);

#endif
