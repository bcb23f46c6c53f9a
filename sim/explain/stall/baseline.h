/* The baseline latency: how long a response takes with the scenario's disks and
 * links, without any fault. It explains why a client waited.
 *
 * Only the simplest path counts. A command goes from the client to the leader,
 * which stores it and sends it to the others; a majority answers when their
 * disks have it. A read needs no disk. A follower asks the leader first. Each
 * part may have to wait until the one before it is done, so it counts twice.
 */
#ifndef SIM_BASELINE_H
#define SIM_BASELINE_H

#include "sim/engine/clients/waits.h"
#include "sim/engine/world/cluster.h"

/* Returns whether the slowest part of that path takes half of `wait` or more,
 * and then sets its `reason`, `nodes` and `takes_us`. `faulty` has the nodes
 * with a disk fault for most of the wait; `down_nodes` were down during it. */
bool sim_baseline_explains(const struct sim_cluster *cluster,
                           const struct sim_set *faulty,
                           const struct sim_set *down_nodes,
                           struct sim_wait *wait);

/* Returns the approximate median of the distribution. */
uint64_t sim_baseline_median_us(const struct sim_distribution *distribution);

/* Returns the approximate median latency of a small command, from a client and
 * back, over the slowest link and with the slowest disk. */
uint64_t sim_baseline_round_trip_us(const struct sim_cluster *cluster);

#endif
