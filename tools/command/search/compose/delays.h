/* The runs in which all links are slow. Many Rafts give up a call after a limit
 * that raftsim cannot see, and an answer that comes just within it meets a node
 * that has moved on. So the seeds go through all delays up to the shortest
 * election timeout. Each lap halves the gaps that the earlier ones have left.
 *
 * No Raft has to be available on such links, so only safety is judged. */
#ifndef TOOLS_COMPOSE_DELAYS_H
#define TOOLS_COMPOSE_DELAYS_H

#include <cjson/cJSON.h>
#include <stdint.h>

/* Returns the number of seeds that spread over the whole range once. */
uint32_t delays_lap(uint64_t support);

/* Returns the sentence that says what happens with `seed`, to be freed. */
char *delays_describe(uint64_t support, uint64_t seed);

/* Adds all that is not a description or a seed to `scenario`. */
void delays_add_scenario(cJSON *scenario, uint64_t support, uint64_t seed);

#endif
