/* Writes numbers of JSON and EDN in a canonical spelling, for comparison. */
#ifndef SIM_HISTORY_FORMATS_NUMBER_H
#define SIM_HISTORY_FORMATS_NUMBER_H

#include "sim/history_formats/data.h"

/* A spelling is at most this much longer than the word that it is made from. */
#define NUMBER_MORE_BYTES 64u

/* Writes the canonical spelling of a word to `to`, and returns its size; 0 if
 * it is not a decimal number. No digit is rounded. In JSON, 1, 1.0 and 1e0 are
 * one number; in EDN, 1 and 1N are an integer, 1.0 and 1e0 a floating-point
 * number, and 1M an exact decimal. */
size_t number_canonical(const struct data_value *word, bool is_json, char *to);

#endif
