/* What was wrong at the servers, and when: finds out why a client waited.
 *
 * Each time that a node goes up or down, takes or loses a role, or a fault
 * begins or ends, the state of all nodes is looked at, and what is new is noted
 * with its time. When the longest wait so far ends, these notes say what was so
 * for most of it: at the server that the client waited for, and whether there
 * was a leader. The latest notes are kept; of a time before them only how it
 * ended is known.
 */
#ifndef SIM_TROUBLES_H
#define SIM_TROUBLES_H

#include "sim/clients/waits.h"
#include "sim/faults/faults.h"
#include "sim/faults/injector.h"
#include "sim/world/cluster.h"

struct sim_trouble_note {
    uint64_t time_us;
    uint32_t node; /* SIM_NONE: the cluster */
    uint32_t state;
};

struct sim_troubles {
    struct sim_wait_judge base;
    const struct sim_cluster *cluster;
    const struct sim_injector *injector;
    const struct sim_faults *faults;
    uint64_t seen; /* faults and changes of roles, at the last look */
    struct sim_trouble_note *notes; /* oldest first */
    size_t capacity, n_notes;
    uint32_t first[SIM_MAX_NODES + 1]; /* by node: before the oldest note, */
    uint32_t last[SIM_MAX_NODES + 1];  /* and now */
};

/* All outlive it. Sets up `*troubles`, whose address must stay. */
void sim_troubles_init(struct sim_troubles *troubles,
                       const struct sim_cluster *cluster,
                       const struct sim_injector *injector,
                       const struct sim_faults *faults);
void sim_troubles_free(struct sim_troubles *troubles);

/* After each event, in which a damage was `undone` or not. */
void sim_troubles_look(struct sim_troubles *troubles, bool undone);

#endif
