/* A range may be written as ["1ms", "5ms"] or as "1ms..5ms", and stands for a
 * uniform distribution where a key takes a distribution. Code that edits a
 * scenario's JSON spells the ranges out first, and so needs to know only the
 * list and {"uniform": [...]}. This header is not installed. */
#ifndef SIM_SCENARIO_RANGES_H
#define SIM_SCENARIO_RANGES_H

#include <stddef.h>

/* Returns the JSON with each "a..b" in one of those two forms, to be freed, or
 * NULL if it is not JSON. `*size` is the size of `text`, then the result's. */
char *sim_scenario_spell_ranges(const char *text, size_t *size);

#endif
