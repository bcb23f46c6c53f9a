/* The quiet runs in which a partial partition stays: one in which two nodes
 * reach a third, but not each other. A shape is a set of links on three to five
 * nodes, of which node 1 leads when it begins. Each lap through the seeds has
 * every shape once, apart from those that only number the followers otherwise.
 *
 * The shapes that most often stall come first: a majority is connected, but one
 * of its nodes still hears a leader that reaches no majority. The shapes
 * without a connected majority come last, and only test safety and recovery. */
#ifndef TOOLS_COMPOSE_SHAPES_H
#define TOOLS_COMPOSE_SHAPES_H

#include <cjson/cJSON.h>
#include <stdint.h>

#define SHAPES_REQUIRED 1u /* The first seeds that a pass requires. */

/* Returns the number of shapes for a node with this `support` (compose.h). */
uint32_t shapes_count(uint64_t support);

/* Returns the sentence that says what happens with `seed`, to be freed. */
char *shapes_describe(uint64_t support, uint64_t seed);

/* Adds all that is not a description or a seed to `scenario`. */
void shapes_add_scenario(cJSON *scenario, uint64_t support, uint64_t seed);

#endif
