/* Reads and prints the value of --draws: "17,17,4,...". Each of these seeds
 * makes a share of a scenario's random choices (sim/scenario/draws.h). */
#ifndef TOOLS_DRAWS_H
#define TOOLS_DRAWS_H

#include <stdbool.h>

#include "sim/scenario/draws.h"
#include "tools/command/cli/input.h"

/* Size of that text, with its NUL. */
#define DRAWS_SIZE 336u

/* Returns false if the text is not such a list. */
bool draws_read(const char *text, struct sim_draws *draws);

/* Writes the list into `text`, which has DRAWS_SIZE bytes, and returns it. */
const char *draws_print(const struct sim_draws *draws, char *text);

/* Returns the scenario's text with these draws made, so that they are the same
 * for each seed. The caller frees `bytes`. Empty `draws` give a copy. */
struct input_text draws_make(const struct input_text *text, uint64_t seed,
                             const char *draws);

/* Returns the scenario with these draws, or with those of its seed if `draws`
 * is empty. It prints problems as input_parse() does. */
struct sim_scenario *draws_scenario(const char *path,
                                    const struct input_text *text,
                                    const uint64_t *seed, const char *draws);

#endif
