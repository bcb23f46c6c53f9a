/* What values mean, where that depends on the whole history.
 *
 * In JSON Lines, a number is the same as a string of the letters that it is
 * written with anywhere in the file, because many a store gives back as a
 * string what was written as a number. "" and [] are no value there, nor in a
 * history of Jepsen's that has "get" or "append", as Porcupine's do. What is
 * appended is an item on a key that holds lists, and text on any other.
 */
#ifndef SIM_HISTORY_FORMATS_NORMALIZE_H
#define SIM_HISTORY_FORMATS_NORMALIZE_H

#include "sim/history_formats/operations.h"

/* Does what operations_id() does, for a value in JSON Lines. */
uint64_t normalize_id(struct operations *operations,
                      const struct data_value *value);

/* Normalizes the values once all operations are there. Each key starts with
 * `initial`, which is not in the file. Returns false if the history is
 * refused. */
bool normalize_values(struct operations *operations,
                      const struct data_value *initial);

#endif
