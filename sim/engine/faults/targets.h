/* Resolves the symbolic targets of a scenario's action, such as "leader" or "a
 * follower", to nodes when the action happens. In a joint configuration, the
 * old voters count as voters. */
#ifndef SIM_TARGETS_H
#define SIM_TARGETS_H

#include "sim/engine/world/cluster.h"

/* Nodes in the order in which they were named; the clients are SIM_NONE. */
struct sim_node_list {
    uint32_t nodes[SIM_MAX_NODES + 1];
    uint32_t count;
};

/* The state of resolving one action's targets. The target "rest" and random
 * choices skip the nodes with `is_named`. "it" means `trigger_node`. */
struct sim_naming {
    const struct sim_cluster *cluster;
    struct sim_prng *prng;            /* makes the random choices */
    enum sim_action_kind action;      /* the kind of action, such as a crash */
    uint32_t trigger_node;            /* the node that triggered the action */
    bool is_named[SIM_MAX_NODES + 1]; /* by node: listed already */
};

/* Lists the nodes that `targets` are now. Returns false if one does not exist:
 * no leader, no candidate, no node to choose from, a number beyond the cluster.
 * A set ("followers", "crashed") may be empty. */
bool sim_naming_resolve(struct sim_naming *naming,
                        const struct sim_targets *targets,
                        struct sim_node_list *list);

bool sim_node_list_has(const struct sim_node_list *list, uint32_t node);

#endif
