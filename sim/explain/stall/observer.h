/* Keeps a run's timeline (its faults, leaders and members over time), and finds
 * out from it why a client waited. */
#ifndef SIM_STALL_OBSERVER_H
#define SIM_STALL_OBSERVER_H

#include "sim/engine/clients/waits.h"
#include "sim/engine/faults/faults.h"
#include "sim/explain/record/timeline.h"

struct sim_stall_observer {
    struct sim_wait_judge base; /* the callback that classifies a wait */
    const struct sim_cluster *cluster;
    const struct sim_clients *clients;
    const struct sim_injector *injector; /* knows the active faults */
    const struct sim_faults *faults;     /* decides when faults happen */
    struct sim_timeline *timeline;       /* the recorder's, or else `own` */
    struct sim_timeline own; /* a timeline for runs without a recorder */
    /* When no node led. It reaches further back than `own`. */
    struct sim_timeline leaderless;
    bool is_off; /* nothing needs the timeline, so it is not updated */
    /* The sum of faults, role changes and member changes at the last update. */
    uint64_t seen;
};

/* Lets the observer classify the clients' waits. The other arguments outlive
 * it, and its address must not change. */
void sim_stall_observer_init(struct sim_stall_observer *observer,
                             const struct sim_cluster *cluster,
                             struct sim_clients *clients,
                             const struct sim_injector *injector,
                             const struct sim_faults *faults);
void sim_stall_observer_free(struct sim_stall_observer *observer);

/* Updates the timeline after an event; `fault_ended`: it ended a fault. */
void sim_stall_observer_update(struct sim_stall_observer *observer,
                               bool fault_ended);

#endif
