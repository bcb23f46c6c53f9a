/* The simulator inside a page, as WebAssembly: a run that the page advances,
 * and whose records it draws.
 *
 * The page puts text into play_input(), calls a function, and reads what it has
 * to say from play_output(). There is one run at a time. */
#ifndef TOOLS_PLAYGROUND_SIMULATOR_H
#define TOOLS_PLAYGROUND_SIMULATOR_H

#include <stddef.h>

/* Returns the buffer for a text of the page: a scenario, or any JSON. */
char *play_input(size_t size);

/* Returns the last function's output, which has as many bytes as it
 * returned. */
const char *play_output(void);

/* Begins the run of the scenario in the input, with its own seed, and returns
 * 0. Otherwise the run before goes on, and the output lists what is wrong. */
size_t play_open(size_t size);

/* Lets the run go on up to this virtual time, or to its end. */
void play_run(double until_us);

/* Outputs what 'raftsim view' puts into its page, and the hash so far. */
size_t play_data(void);

/* Outputs the JSON in the input, which has no spaces, laid out for
 * people. */
size_t play_pretty(size_t size);

#endif
