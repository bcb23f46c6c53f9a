#include "sim/liveness/majority.h"

#define PPM INT64_C(1000000)

/* --- by the scenario ------------------------------------------------------ */

bool sim_majority_is_timely(const struct sim_cluster *cluster)
{
    const struct sim_scenario *scenario = cluster->scenario;
    const struct sim_link_settings *network = &scenario->network;
    int64_t fastest_ppm = 0;
    int64_t slowest_ppm = 0;
    if (network->drop_ppm > 0 || network->bandwidth > 0 ||
        scenario->n_links > 0 || scenario->n_rules > 0 ||
        scenario->n_raft_by_node > 0 || scenario->n_disk_by_node > 0 ||
        scenario->n_host_by_node > 0 || scenario->disk_fsync_error_ppm > 0 ||
        sim_scenario_changes_settings(scenario)) {
        return false;
    }
    for (uint32_t i = 0; i < scenario->n_clocks; i++) {
        int64_t rate_ppm = scenario->clocks[i].rate_ppm;
        fastest_ppm = rate_ppm > fastest_ppm ? rate_ppm : fastest_ppm;
        slowest_ppm = rate_ppm < slowest_ppm ? rate_ppm : slowest_ppm;
    }
    uint64_t round_us =
        2 * (sim_distribution_longest_us(&network->delay) +
             sim_distribution_longest_us(&scenario->disk_write) +
             sim_distribution_longest_us(&scenario->disk_fsync) +
             sim_distribution_longest_us(&scenario->host.written) +
             sim_distribution_longest_us(&scenario->host.send)) +
        sim_distribution_longest_us(&scenario->host.timer);
    uint64_t heartbeat_us = scenario->raft.heartbeat_interval_us *
                            (uint64_t)PPM / (uint64_t)(PPM + slowest_ppm);
    return heartbeat_us + round_us < scenario->raft.election_timeout_min_us *
                                         (uint64_t)PPM /
                                         (uint64_t)(PPM + fastest_ppm);
}

/* --- at this moment ------------------------------------------------------- */

static bool is_usual(const struct sim_cluster *cluster, uint32_t a, uint32_t b)
{
    return sim_network_is_usual(cluster->network, a, b) &&
           sim_network_is_usual(cluster->network, b, a);
}

static bool is_linked(const struct sim_cluster *cluster, uint32_t node,
                      const struct sim_set *to)
{
    SIM_SET_FOR_EACH (other, to) {
        if (!is_usual(cluster, node, other)) {
            return false;
        }
    }
    return true;
}

bool sim_majority_is_away(const struct sim_cluster *cluster, uint32_t node,
                          const struct sim_set *from)
{
    SIM_SET_FOR_EACH (other, from) {
        if (!sim_network_is_blocked(cluster->network, node, other) ||
            !sim_network_is_blocked(cluster->network, other, node)) {
            return false;
        }
    }
    return true;
}

bool sim_majority_was_removed(const struct sim_cluster *cluster, uint32_t node)
{
    struct sim_set members =
        sim_configuration_members(sim_cluster_members(cluster));
    return !sim_set_has(&members, node) &&
           !sim_configuration_is_empty(&cluster->machines[node].members);
}

/* The largest set of voters that all reach each other which is found by
 * beginning with each of them in turn. */
static struct sim_set find_core(const struct sim_cluster *cluster,
                                const struct sim_set *usable)
{
    struct sim_set best = {0};
    SIM_SET_FOR_EACH (first, usable) {
        struct sim_set core = {0};
        sim_set_add(&core, first);
        SIM_SET_FOR_EACH (node, usable) {
            if (node != first && is_linked(cluster, node, &core)) {
                sim_set_add(&core, node);
            }
        }
        if (sim_set_count(&core) > sim_set_count(&best)) {
            best = core;
        }
        if (sim_set_equal(&best, usable)) {
            break;
        }
    }
    return best;
}

/* Voters that run, and that only links can disturb. */
static struct sim_set find_usable(const struct sim_cluster *cluster,
                                  const struct sim_set *voters,
                                  const struct sim_set *damaged)
{
    struct sim_set usable = {0};
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (sim_set_has(voters, node) && sim_cluster_runs(cluster, node) &&
            !sim_set_has(damaged, node) && machine->requests_cut == 0 &&
            machine->answers_cut == 0) {
            sim_set_add(&usable, node);
        }
    }
    return usable;
}

struct sim_set sim_majority_core(const struct sim_cluster *cluster,
                                 const struct sim_injector *injector,
                                 const struct sim_set *nodes)
{
    struct sim_set disks = sim_injector_nodes(injector, SIM_ACTION_DISK);
    struct sim_set clocks = sim_injector_nodes(injector, SIM_ACTION_CLOCK);
    struct sim_set damaged = sim_set_union(&disks, &clocks);
    struct sim_set usable = find_usable(cluster, nodes, &damaged);
    return find_core(cluster, &usable);
}

bool sim_majority_works(const struct sim_cluster *cluster,
                        const struct sim_injector *injector, bool leader_stays)
{
    const struct sim_configuration *members = sim_cluster_members(cluster);
    const struct sim_node_options *raft = &cluster->scenario->raft;
    struct sim_set disks = sim_injector_nodes(injector, SIM_ACTION_DISK);
    struct sim_set clocks = sim_injector_nodes(injector, SIM_ACTION_CLOCK);
    struct sim_set damaged = sim_set_union(&disks, &clocks);
    struct sim_set core =
        sim_majority_core(cluster, injector, &members->voters);
    bool steps_down = raft->check_quorum &&
                      sim_cluster_can(cluster, SIM_FEATURE_CHECK_QUORUM);
    bool is_robust = raft->pre_vote &&
                     sim_cluster_can(cluster, SIM_FEATURE_PRE_VOTE) &&
                     (leader_stays || steps_down);
    if (sim_configuration_is_joint(members) ||
        !sim_set_is_empty(&members->witnesses) ||
        !sim_set_has_majority(&core, &members->voters)) {
        return false;
    }
    for (uint32_t node = 1; node <= cluster->n; node++) {
        bool is_harmless = sim_set_has(&core, node) ||
                           !sim_cluster_runs(cluster, node) ||
                           sim_majority_is_away(cluster, node, &core) ||
                           (!sim_set_has(&damaged, node) &&
                            !sim_majority_was_removed(cluster, node) &&
                            is_linked(cluster, node, &core));
        bool keeps_clients = !steps_down && !sim_set_has(&core, node) &&
                             sim_cluster_runs(cluster, node) &&
                             cluster->machines[node].view.role == SIM_LEADER;
        if (keeps_clients && !leader_stays) {
            return false;
        }
        if (!is_harmless && (!is_robust || sim_set_has(&disks, node) ||
                             (leader_stays && sim_set_has(&clocks, node)))) {
            return false;
        }
    }
    return true;
}
