#include "sim/faults/handover.h"

void sim_handover_begin(struct sim_handover *handover,
                        const struct sim_cluster *cluster, uint32_t from,
                        uint32_t to)
{
    uint32_t leader = cluster->leader;
    uint64_t term = cluster->machines[from].view.hard_state.term;
    if (leader != SIM_NONE &&
        cluster->machines[leader].view.hard_state.term > term) {
        term = cluster->machines[leader].view.hard_state.term;
    }
    *handover = (struct sim_handover){
        .from = from,
        .to = to,
        .term = term,
        .until_us =
            cluster->now_us +
            2 * cluster->machines[from].options->election_timeout_max_us,
    };
}

bool sim_handover_look(struct sim_handover *handover,
                       const struct sim_cluster *cluster)
{
    if (handover->until_us == 0) {
        return false;
    }
    uint32_t leader = sim_cluster_aim(cluster).leader;
    if (leader == SIM_NONE ||
        (cluster->traits.hides_role
             ? leader == handover->from
             : cluster->machines[leader].view.hard_state.term <=
                   handover->term)) {
        return false;
    }
    bool requested = handover->to != SIM_NONE ? leader == handover->to
                                              : leader != handover->from;
    bool in_time = cluster->now_us <= handover->until_us;
    handover->until_us = 0;
    return requested && in_time;
}

bool sim_seems_to_lead(const struct sim_cluster *cluster, uint32_t node)
{
    return cluster->traits.hides_role
               ? sim_cluster_aim(cluster).leader == node
               : cluster->machines[node].view.role == SIM_LEADER;
}
