#include "sim/checks/liveness/approach.h"

#include "sim/base/numbers.h"
#include "sim/checks/model/log_tree.h"

static bool has_running_leader(const struct sim_cluster *cluster)
{
    return !cluster->traits.hides_commits && cluster->leader != SIM_NONE &&
           sim_cluster_runs(cluster, cluster->leader);
}

static struct sim_approach_node sample_node(const struct sim_cluster *cluster,
                                            uint32_t node)
{
    const struct sim_machine *machine = &cluster->machines[node];
    struct sim_approach_node now = {.applied = machine->last_applied,
                                    .refused_index = machine->refused_index,
                                    .opaque_received =
                                        machine->opaque_received};
    if (has_running_leader(cluster) && sim_cluster_runs(cluster, node)) {
        now.shared = sim_log_tree_common(cluster->tree,
                                         cluster->machines[cluster->leader].tip,
                                         machine->tip);
    }
    return now;
}

void sim_approach_sample(struct sim_approach *approach,
                         const struct sim_cluster *cluster)
{
    approach->elections = cluster->counts.elections;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        approach->nodes[node] = sample_node(cluster, node);
    }
}

/* Returns whether the leader has gone further back in its log. Messages that
 * raftsim cannot read do not show that. The leader then gets an election
 * timeout for each entry, which is longer than any correct heartbeat. */
static bool goes_back(const struct sim_cluster *cluster,
                      struct sim_approach_node then,
                      struct sim_approach_node now, uint64_t goal,
                      uint64_t waited_us)
{
    uint64_t round_us = cluster->scenario->raft.election_timeout_min_us;
    return now.shared < goal && (now.refused_index < then.refused_index ||
                                 (now.opaque_received > then.opaque_received &&
                                  waited_us / round_us < goal - now.shared));
}

bool sim_approach_is_nearer(const struct sim_approach *approach,
                            const struct sim_cluster *cluster,
                            const struct sim_set *followers, uint64_t goal,
                            uint64_t waited_us)
{
    if (!has_running_leader(cluster)) {
        return false;
    }
    bool has_same_leader = approach->elections == cluster->counts.elections;
    SIM_SET_FOR_EACH (node, followers) {
        struct sim_approach_node then = approach->nodes[node];
        struct sim_approach_node now = sample_node(cluster, node);
        if (node != cluster->leader &&
            (sim_min(now.shared, goal) > then.shared ||
             sim_min(now.applied, goal) > then.applied ||
             (has_same_leader &&
              goes_back(cluster, then, now, goal, waited_us)))) {
            return true;
        }
    }
    return false;
}
