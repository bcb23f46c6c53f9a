/* Tracks the running leader of the highest term, and each node's members. */
#include "sim/checks/model/memberships.h"
#include "sim/configuration.h"
#include "sim/engine/world/cluster_internal.h"

/* Sets the cluster's members from the leader's log, unless unreadable. */
static void adopt_leaders_members(struct sim_cluster *cluster)
{
    if (cluster->leader == SIM_NONE) {
        return;
    }
    const struct sim_configuration *members = sim_memberships_of(
        cluster->memberships, cluster->machines[cluster->leader].tip);
    if (members != NULL) {
        cluster->members = members;
    }
}

void cluster__find_leader(struct sim_cluster *cluster)
{
    uint64_t term = 0;
    uint32_t before = cluster->leader;
    cluster->counts.role_changes++;
    cluster->leader = SIM_NONE;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (machine->node != NULL && machine->view.role == SIM_LEADER &&
            machine->view.hard_state.term > term) {
            term = machine->view.hard_state.term;
            cluster->leader = node;
        }
    }
    if (cluster->leader != before) {
        cluster->counts.view_changes++;
    }
    if (cluster->leader != SIM_NONE &&
        cluster->leader != cluster->last_leaders[0]) {
        cluster->last_leaders[1] = cluster->last_leaders[0];
        cluster->last_leaders[0] = cluster->leader;
    }
    adopt_leaders_members(cluster);
}

bool cluster__update_members(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_configuration members = cluster->initial;
    if (cluster->traits.hides_role && machine->incarnation > 1) {
        return false; /* Only admin.c changes them. */
    }
    if (cluster->type->members != NULL) {
        cluster__ask_for_members(cluster, node, &members);
    } else {
        const struct sim_configuration *logged =
            sim_memberships_of(cluster->memberships, machine->tip);
        members = logged != NULL ? *logged : members;
    }
    if (node == cluster->leader) {
        adopt_leaders_members(cluster);
    }
    if (sim_configuration_equal(&members, &machine->members)) {
        return false;
    }
    machine->members = members;
    cluster->witnesses = sim_set_union(&cluster->witnesses, &members.witnesses);
    struct sim_set all = sim_configuration_members(&members);
    cluster->ever_members = sim_set_union(&cluster->ever_members, &all);
    cluster->counts.view_changes++;
    return true;
}
