/* Reads and prints the value of --draws, a list of 16 seeds: "17,17,4,...".
 * Each "one_of" and "chance" of a scenario is decided by one of them. */
#ifndef TOOLS_DRAWS_H
#define TOOLS_DRAWS_H

#include <stdbool.h>

#include "sim/scenario/draws.h"
#include "tools/command/cli/input.h"

/* Buffer size for such a list as text, with its NUL. */
#define DRAWS_SIZE 336u

/* Parses the list into `draws`. Returns false if it is malformed. */
bool draws_read(const char *text, struct sim_draws *draws);

/* Writes the list into `text`, which has DRAWS_SIZE bytes, and returns it. */
const char *draws_print(const struct sim_draws *draws, char *text);

/* Returns the text with all its choices made by `draws`, such a list, and with
 * `seed` as its "seed". Empty `draws` give a copy. The caller frees `bytes`. */
struct input_text draws_make(const struct input_text *text, uint64_t seed,
                             const char *draws);

/* Parses `text`, read from `path`. `*seed`, unless NULL, replaces the text's
 * seed, which makes the choices if `draws` is empty. If the scenario is
 * invalid, prints why and returns NULL. */
struct sim_scenario *draws_scenario(const char *path,
                                    const struct input_text *text,
                                    const uint64_t *seed, const char *draws);

#endif
