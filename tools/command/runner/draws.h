/* Several seeds can share the draws of a scenario (sim/scenario/draws.h). A
 * command line has them in one word, one for each share: "17,17,4,...". */
#ifndef TOOLS_DRAWS_H
#define TOOLS_DRAWS_H

#include <stdbool.h>

#include "sim/scenario/draws.h"
#include "tools/command/cli/input.h"

/* This is room for the word and its NUL. */
#define DRAWS_SIZE 336u

/* Reads such a word. Returns false if the text is not one. */
bool draws_read(const char *text, struct sim_draws *draws);

/* Writes the word into `text`, which has DRAWS_SIZE bytes, and returns it. */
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
