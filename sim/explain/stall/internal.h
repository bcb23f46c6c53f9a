/* Internal interface of the observer, which says why a client waited. The
 * timeline lists a run's epochs: times without changes of faults, leader or
 * members. */
#ifndef SIM_STALL_INTERNAL_H
#define SIM_STALL_INTERNAL_H

#include "sim/explain/stall/observer.h"

/* Returns the nodes of `among` whose links with `node` are open both ways. */
struct sim_set stall__linked(const struct sim_epoch *epoch, uint32_t node,
                             const struct sim_set *among);

/* Stores in `epoch` the members, and whether a majority can work. */
void stall__note_possible_majority(const struct sim_cluster *cluster,
                                   struct sim_epoch *epoch);

/* Sets the reason of a client's wait. `judge` is a sim_stall_observer. */
void stall__judge_wait(struct sim_wait_judge *judge, struct sim_wait *wait);

#endif
