/* Writes numbers of JSON and EDN in a canonical spelling, for comparison. */
#ifndef SIM_HISTORY_FORMATS_NUMBER_H
#define SIM_HISTORY_FORMATS_NUMBER_H

#include "sim/checks/history_formats/data.h"

/* A spelling is at most this much longer than the word that it is made from. */
#define NUMBER_MORE_BYTES 64u

/* Writes the canonical spelling of a word (an unquoted token) to `to`, without
 * a NUL, and returns its size; 0 if it is not a decimal number. No digit is
 * rounded. In JSON, 1, 1.0 and 1e0 all give "1". In EDN, 1 and 1N give "1",
 * 1.0 and 1e0 give "1.0", and the exact decimal 1M gives "1M". */
size_t number_canonical(const struct data_value *word, bool is_json, char *to);

#endif
