/* Tells whether a follower that lacks entries is getting nearer to its leader's
 * log. With the scenario's "waits_for_followers", that prolongs the checks of
 * progress.h, served.h and audit.h, because Raft sets no pace: a leader may go
 * back by one entry for each refusal (paper, Figure 2), and send one entry at a
 * time.
 *
 * Only the entries up to a fixed goal count, because clients may never stop
 * sending new ones. Parts of a snapshot do not count, because they look the
 * same when a leader sends them over and over. */
#ifndef SIM_APPROACH_H
#define SIM_APPROACH_H

#include "sim/engine/world/cluster.h"

/* No check is prolonged once it has lasted so many times "progress_within". */
#define SIM_APPROACH_MAX_WAITS 20u

/* How far one node has come. The last two are those of its machine. */
struct sim_approach_node {
    uint64_t shared; /* The length of the log that it shares with the leader. */
    uint64_t applied;
    uint64_t refused_index, opaque_received;
};

/* The state of all nodes at one moment. */
struct sim_approach {
    uint64_t elections; /* The run's count. */
    struct sim_approach_node nodes[SIM_MAX_NODES + 1];
};

void sim_approach_sample(struct sim_approach *approach,
                         const struct sim_cluster *cluster);

/* Returns whether one of `followers` has come nearer to the index `goal` since
 * the sample. `waited_us` is how long the wait has lasted. */
bool sim_approach_is_nearer(const struct sim_approach *approach,
                            const struct sim_cluster *cluster,
                            const struct sim_set *followers, uint64_t goal,
                            uint64_t waited_us);

#endif
