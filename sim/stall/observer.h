/* Keeps the timeline of a run, and finds out from it why a client waited. */
#ifndef SIM_STALL_OBSERVER_H
#define SIM_STALL_OBSERVER_H

#include "sim/clients/waits.h"
#include "sim/faults/faults.h"
#include "sim/record/timeline.h"

struct sim_stall_observer {
    struct sim_wait_judge base;
    const struct sim_cluster *cluster;
    const struct sim_clients *clients;
    const struct sim_injector *injector;
    const struct sim_faults *faults;
    struct sim_timeline *timeline; /* the recorder's, or else `own` */
    struct sim_timeline own;
    /* Only whether any node leads. It reaches back further than `own` if there
     * are many faults. */
    struct sim_timeline leaderless;
    bool is_off; /* the timeline is not needed */
    uint64_t
        /* The count of faults and changes of roles and members at the last
         * update. */
        seen;
};

/* Lets the observer classify the clients' waits. The other arguments outlive
 * it, and its address must not change. */
void sim_stall_observer_init(struct sim_stall_observer *observer,
                             const struct sim_cluster *cluster,
                             struct sim_clients *clients,
                             const struct sim_injector *injector,
                             const struct sim_faults *faults);
void sim_stall_observer_free(struct sim_stall_observer *observer);

/* Updates the timeline after an event, in which a fault was `fault_ended` or
 * not. */
void sim_stall_observer_update(struct sim_stall_observer *observer,
                               bool fault_ended);

#endif
