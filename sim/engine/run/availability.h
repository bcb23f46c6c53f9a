/* The availability of a cluster: for how long no node led, and how long after
 * each fault it took until something new was committed.
 *
 * Only actions that break something count: a crash, a pause, a cut, a disk that
 * fails, a clock that jumps, ... The cluster has recovered from one when it
 * commits an entry that did not exist at the fault; so recovery is measured
 * only while clients or new leaders supply work. A fault that is still open at
 * the end counts as unrecovered, unless a leader is running and has had nothing
 * to commit since.
 *
 * This only observes; the run is the same without it. */
#ifndef SIM_AVAILABILITY_H
#define SIM_AVAILABILITY_H

#include "sim/engine/world/cluster.h"

struct sim_availability {
    uint64_t leaderless_us;      /* the total time without a leader */
    uint64_t recoveries;         /* the number of faults recovered from */
    uint64_t recovery_us;        /* the sum of their recovery times */
    uint64_t longest_us;         /* the longest recovery time */
    uint64_t seen_us;            /* the instant of the last advance */
    uint64_t seen_disruptions;   /* the count of faults at the last update */
    uint64_t seen_commits;       /* the commit index at the last update */
    struct sim_open_fault *open; /* not recovered from, oldest first */
    size_t n_open, capacity;     /* used and allocated items of `open` */
};

/* Frees the open faults. The initial state is all zero. */
void sim_availability_free(struct sim_availability *availability);

/* Adds the time from `seen_us` to `time_us` to `leaderless_us` if the cluster
 * has no leader. Call it before each event that may change the leader. */
void sim_availability_advance(struct sim_availability *availability,
                              const struct sim_cluster *cluster,
                              uint64_t time_us);

/* Notes new faults and recoveries. `disruptions` counts all faults so far. */
void sim_availability_update(struct sim_availability *availability,
                             const struct sim_cluster *cluster,
                             uint64_t disruptions);

/* Returns the number of unrecovered faults. `*since_us` gets the time that has
 * passed since the oldest of them, or 0. */
uint64_t
sim_availability_unrecovered(const struct sim_availability *availability,
                             const struct sim_cluster *cluster,
                             uint64_t *since_us);

#endif
