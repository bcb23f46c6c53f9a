/* Finds the nodes or directed links that a scenario's action, such as a crash
 * or a partition, hits when it happens. */
#ifndef SIM_REACH_H
#define SIM_REACH_H

#include "sim/engine/faults/targets.h"

struct sim_reach {
    /* the targets, or the sending ends of links; none for partition and mesh */
    struct sim_node_list nodes;
    struct sim_node_list to; /* actions on links: the receiving ends */
    struct sim_node_list by; /* replace: the replacements */
    bool has_sides;          /* the action splits the nodes into groups */
    /* by node: its group, from 1; 0 if it is in none, as a bridge is.
     * [SIM_NONE] is the clients' group, or 0 */
    uint8_t side[SIM_MAX_NODES + 1];
    /* the server to which a change or a transfer is sent; SIM_NONE: the
     * leader */
    uint32_t ask;
    /* the links to block, hold or change, from a to b. They may repeat, and
     * SIM_NONE is the clients */
    struct sim_pair *links;
    size_t links_capacity;
    uint32_t n_links;
};

/* Fills `reach` anew, and returns false if a target does not exist now. `prng`
 * makes the choices, and the target "it" means `trigger_node`, the node whose
 * event set the action off, or SIM_NONE. The caller finally frees `links`. */
bool sim_reach_find(struct sim_reach *reach, const struct sim_action *action,
                    const struct sim_cluster *cluster, struct sim_prng *prng,
                    uint32_t trigger_node);

/* Logs the action and its targets, if the run is being recorded for replay.
 * `*duration_us` is how long the fault lasts; NULL: it is never undone. */
void sim_reach_record(const struct sim_reach *reach,
                      const struct sim_action *action,
                      const struct sim_cluster *cluster,
                      const uint64_t *duration_us);

#endif
