/* The composer writes a scenario from a seed: a workload, three faults that
 * overlap, and an ending. The result is an ordinary scenario in JSON.
 *
 * Many defects need the state that one fault leaves, and then another fault. So
 * the seeds from 1 on take the kinds of fault in a fixed order, in which each
 * kind follows each other kind once before any such pair comes again. All other
 * choices are drawn from the rows of tables.h.
 *
 * A scenario has only faults that a correct Raft survives. Where a fault stays
 * for good, the simulator decides whether progress is still due (majority.h).
 */
#ifndef TOOLS_COMPOSE_H
#define TOOLS_COMPOSE_H

#include <stdint.h>

#include "sim/node.h"

#define COMPOSE_FAULTS 3u

/* What a node must support for a row, besides the bits SIM_FEATURE_... */
#define COMPOSE_STATE (UINT64_C(1) << 32) /* It shows its role and its log. */
#define COMPOSE_DRIFT (UINT64_C(1) << 33) /* Its clocks may be wrong. */
#define COMPOSE_FIVE (UINT64_C(1) << 34)  /* It runs on up to five nodes. */
#define COMPOSE_READS (UINT64_C(1) << 35) /* Its own service answers reads. */

/* Returns what the type supports. `max_nodes` is its limit, or 0. */
uint64_t compose_support(const struct sim_node_type *type, uint64_t max_nodes);

/* Returns how many kinds of fault such a node gets. */
uint32_t compose_n_kinds(uint64_t support);

/* Returns how many seeds it takes to reach every ordered pair of those kinds.
 */
uint64_t compose_cycle(uint64_t support);

/* Writes the seed's kinds of fault in their order, each below
 * compose_n_kinds(). */
void compose_kinds(uint64_t support, uint64_t seed,
                   uint32_t kinds[COMPOSE_FAULTS]);

/* Returns the scenario, to be freed. Its description names its faults. */
char *compose_scenario(uint64_t support, uint64_t seed);

#endif
