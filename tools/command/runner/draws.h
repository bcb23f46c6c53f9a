/* Reads and prints the value of --draws, a list of seeds: "17,17,4,...". Each
 * seed decides some of the scenario's "one_of" and "chance" choices. */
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

/* Returns the scenario's text with its choices fixed as `draws` decides them,
 * and others by `seed`. The caller frees `bytes`. Empty `draws` give a copy. */
struct input_text draws_make(const struct input_text *text, uint64_t seed,
                             const char *draws);

/* Parses the scenario, with the choices of `draws`, or if that is empty, of
 * `*seed` (NULL: its own). If it is invalid, prints why and returns NULL. */
struct sim_scenario *draws_scenario(const char *path,
                                    const struct input_text *text,
                                    const uint64_t *seed, const char *draws);

#endif
