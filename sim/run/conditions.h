/* Tells the recorder of a run that is to be explained what the world is like
 * (sim/explain/conditions.h), whenever that may have changed. */
#ifndef SIM_RUN_CONDITIONS_H
#define SIM_RUN_CONDITIONS_H

#include "sim/faults/faults.h"
#include "sim/world/cluster.h"

/* What changes with them. All zero: nothing was noted yet. */
struct sim_conditions {
    bool noted;
    uint64_t faults, starts, crashes;
    uint32_t n_running;
};

/* After each event of a run with a recorder, in which a damage was `undone` or
 * not. */
void sim_conditions_look(struct sim_conditions *seen,
                         const struct sim_cluster *cluster,
                         const struct sim_injector *injector,
                         const struct sim_faults *faults, bool undone);

#endif
