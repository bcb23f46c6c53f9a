/* A transfer of leadership that a leader has accepted. Whether the target is
 * elected is left to the two (dissertation, 3.10). */
#ifndef SIM_HANDOVER_H
#define SIM_HANDOVER_H

#include "sim/world/cluster.h"

struct sim_handover {
    uint32_t from, to; /* to: SIM_NONE: any other one */
    uint64_t term;     /* the latest leader's; `from` may be an older leader */
    uint64_t until_us; /* then it has failed; 0: none is under way */
};

/* Notes that the leader `from` has accepted a transfer, and forgets the
 * last. */
void sim_handover_begin(struct sim_handover *handover,
                        const struct sim_cluster *cluster, uint32_t from,
                        uint32_t to);

/* Returns true once: after the event in which the target becomes the next
 * leader, within twice the longest election timeout of `from`. */
bool sim_handover_look(struct sim_handover *handover,
                       const struct sim_cluster *cluster);

/* Returns whether the node shows that it leads, or if it hides its role,
 * whether faults aim at it. */
bool sim_seems_to_lead(const struct sim_cluster *cluster, uint32_t node);

#endif
