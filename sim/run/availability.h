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
 * This only observes; the run is the same without it.
 */
#ifndef SIM_AVAILABILITY_H
#define SIM_AVAILABILITY_H

#include "sim/world/cluster.h"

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

/* Adds the time up to the instant `time_us`; the leader must be unchanged. */
void sim_availability_advance(struct sim_availability *availability,
                              const struct sim_cluster *cluster,
                              uint64_t time_us);

/* Notes recoveries after an event; `disruptions` counts the faults so far. */
void sim_availability_update(struct sim_availability *availability,
                             const struct sim_cluster *cluster,
                             uint64_t disruptions);

/* Returns the number of unrecovered faults; `*since_us` is the oldest's age. */
uint64_t
sim_availability_unrecovered(const struct sim_availability *availability,
                             const struct sim_cluster *cluster,
                             uint64_t *since_us);

#endif
