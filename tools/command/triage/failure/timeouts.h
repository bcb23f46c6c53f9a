/* Finds out how long a Raft's election timeouts are. If the Raft does not
 * declare them, a few runs of the scenario test/probe.json measure them. */
#ifndef TOOLS_TIMEOUTS_H
#define TOOLS_TIMEOUTS_H

#include <stdint.h>

#include "tools/command/workers/runner/runner.h"

#define TIMEOUTS_PROBE_SEEDS 2u /* The seeds from 1 on that are run. */

/* The most steps of such a run for a program, which could go on for minutes.
 * Unlike a limit on time, it is the same on every machine. */
#define TIMEOUTS_PROBE_STEPS_OF_PROGRAM 20000u

/* Takes the figures of a run of the probe that has passed. `*shortest_us` is
 * the shortest election timeout that any run has shown, or 0. */
void timeouts_take_probe(uint64_t *shortest_us, uint64_t elections,
                         uint64_t leaderless_us);

/* Returns the sum of the shortest and the longest timeout, as a rate has it:
 * the declared one, or else the one that fits `shortest_us`. 0 is unknown. */
uint64_t timeouts_sum_us(const struct sim_node_type *type,
                         uint64_t shortest_us);

/* Returns that sum, and runs the probe if the Raft declares no timeouts. */
uint64_t timeouts_find_sum_us(const struct runner_options *options);

#endif
