/* Writes the scenario of a quiet run, in which the cluster has to depend on one
 * node. Busy runs repair the hidden damage of a node, or never rely on that
 * node. A quiet run has a few single commands, and no snapshot but those that
 * it orders. It has four phases:
 *
 *   absence    Node 3 goes away.
 *   interlude  The others write, compact, or change their members or leader.
 *   recovery   Node 3 returns, and may crash at each of its syncs in turn.
 *   duty       The cluster cannot go on without node 3.
 *
 * The first seeds take the rows of quiet_stories in their order. Each further
 * lap through that table shifts the absence, recovery and duty of every row,
 * until each interlude has met every combination of them. */
#ifndef TOOLS_COMPOSE_QUIET_H
#define TOOLS_COMPOSE_QUIET_H

#include <stdint.h>

/* Returns the number of seeds in a lap, for a node with this `support`, as
 * compose_support() gives it. */
uint32_t quiet_lap(uint64_t support);

/* Returns the scenario of `seed` in JSON, to be freed. */
char *quiet_scenario(uint64_t support, uint64_t seed);

/* Returns the sentences that say what happens in it, to be freed. */
char *quiet_describe(uint64_t support, uint64_t seed);

#endif
