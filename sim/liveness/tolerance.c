#include "sim/liveness/tolerance.h"

#include <inttypes.h>

#include "sim/faults/faults.h"
#include "sim/liveness/majority.h"

/* Programs give up a call after 50 ms of their own time, or later. A call may
 * take two round trips, because it has to connect first. */
#define SHORT_ROUND_TRIP_US UINT64_C(25000)

/* Sums of a few of these do not overflow. */
#define ENDLESS_US SIM_MAX_DURATION_US

static uint64_t most(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static bool is_hit(const struct sim_tolerance *tolerance,
                   enum sim_action_kind kind, uint32_t node)
{
    struct sim_set nodes = sim_injector_nodes(tolerance->injector, kind);
    return sim_set_has(&nodes, node);
}

static bool is_absent(const struct sim_cluster *cluster, uint32_t node,
                      const struct sim_set *core)
{
    return !sim_cluster_runs(cluster, node) ||
           (!sim_set_has(core, node) &&
            sim_majority_is_away(cluster, node, core));
}

/* Returns the longest round trip from the node to any that is not absent. */
static uint64_t round_trip_us(const struct sim_cluster *cluster, uint32_t node,
                              const struct sim_set *core)
{
    uint64_t longest_us = 0;
    for (uint32_t other = 1; other <= cluster->n; other++) {
        if (other != node && !is_absent(cluster, other, core)) {
            longest_us =
                most(longest_us,
                     sim_network_longest_us(cluster->network, node, other) +
                         sim_network_longest_us(cluster->network, other, node));
        }
    }
    return longest_us;
}

/* Returns how long an answer of the node may take; ENDLESS_US or more if it may
 * never come, or if the node has another fault than being slow. */
static uint64_t answer_us(const struct sim_tolerance *tolerance, uint32_t node,
                          const struct sim_set *core)
{
    const struct sim_machine *machine = &tolerance->cluster->machines[node];
    if (is_hit(tolerance, SIM_ACTION_CLOCK, node) ||
        machine->requests_cut > 0 || machine->answers_cut > 0) {
        return ENDLESS_US;
    }
    /* A write may have to wait for the one before it. */
    return round_trip_us(tolerance->cluster, node, core) +
           2 * sim_disk_longest_us(machine->disk);
}

/* Returns whether the nodes may give up a call to this one before it answers.
 */
static bool may_time_out(const struct sim_tolerance *tolerance, uint32_t node,
                         const struct sim_set *core)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    uint64_t trip_us = round_trip_us(cluster, node, core);
    return (cluster->traits.has_threads || cluster->traits.timeouts_us > 0) &&
           (is_hit(tolerance, SIM_ACTION_DISK, node) || trip_us >= ENDLESS_US ||
            sim_faults_felt_us(cluster, trip_us) > SHORT_ROUND_TRIP_US);
}

static bool steps_down(const struct sim_cluster *cluster)
{
    return cluster->scenario->raft.check_quorum &&
           sim_cluster_can(cluster, SIM_FEATURE_CHECK_QUORUM);
}

static bool ignores_disruption(const struct sim_cluster *cluster)
{
    return steps_down(cluster) && cluster->scenario->raft.pre_vote &&
           sim_cluster_can(cluster, SIM_FEATURE_PRE_VOTE);
}

/* Puts a node that is not in the core into the sets that it belongs to. Returns
 * false if it may keep a correct Raft from working. */
static bool place_node(struct sim_tolerance *tolerance, uint32_t node,
                       const struct sim_set *core)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    const struct sim_node_options *raft = &cluster->scenario->raft;
    const struct sim_machine *machine = &cluster->machines[node];
    bool leads =
        sim_cluster_runs(cluster, node) && machine->view.role == SIM_LEADER;
    if (is_absent(cluster, node, core)) {
        return !leads || steps_down(cluster) || machine->requests_cut > 0;
    }
    uint64_t takes_us = answer_us(tolerance, node, core);
    bool is_timely =
        raft->heartbeat_interval_us + takes_us < raft->election_timeout_min_us;
    bool answers =
        takes_us < ENDLESS_US && !may_time_out(tolerance, node, core);
    if (answers) {
        sim_set_add(&tolerance->following, node);
    }
    if (answers && is_timely) {
        sim_set_add(&tolerance->serving, node);
    } else if (leads || !cluster->knows_leaders ||
               (takes_us >= ENDLESS_US &&
                is_hit(tolerance, SIM_ACTION_DISK, node))) {
        return false;
    }
    return (is_timely && !sim_majority_was_removed(cluster, node)) ||
           ignores_disruption(cluster);
}

/* Returns whether those that serve are a quorum by the log of each of them. */
static bool has_quorum(const struct sim_tolerance *tolerance)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    const struct sim_set *serving = &tolerance->serving;
    SIM_SET_FOR_EACH (node, serving) {
        const struct sim_configuration *own = &cluster->machines[node].members;
        if (!sim_configuration_is_empty(own) &&
            !sim_configuration_is_quorum(own, serving)) {
            return false;
        }
    }
    return sim_configuration_is_quorum(sim_cluster_members(cluster), serving);
}

bool sim_tolerance_review(struct sim_tolerance *tolerance)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    const struct sim_configuration *members = sim_cluster_members(cluster);
    struct sim_set voters =
        sim_set_union(&members->voters, &members->old_voters);
    struct sim_set core =
        sim_majority_core(cluster, tolerance->injector, &voters);
    bool works = sim_majority_is_timely(cluster) &&
                 sim_set_is_empty(&cluster->witnesses) &&
                 !sim_set_is_empty(&core);
    tolerance->serving = core;
    tolerance->following = core;
    for (uint32_t node = 1; works && node <= cluster->n; node++) {
        works = sim_set_has(&core, node) || place_node(tolerance, node, &core);
    }
    tolerance->is_demanded = works && has_quorum(tolerance);
    return tolerance->is_demanded;
}

/* --- in words ------------------------------------------------------------- */

/* Returns NULL if nothing is wrong with the node. */
static const char *fault_of(const struct sim_tolerance *tolerance,
                            uint32_t node, const struct sim_set *core)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    if (sim_set_has(core, node)) {
        return NULL;
    }
    if (!sim_cluster_runs(cluster, node)) {
        return sim_cluster_is_up(cluster, node) ? "paused" : "down";
    }
    if (is_absent(cluster, node, core)) {
        return "cut off";
    }
    return answer_us(tolerance, node, core) < ENDLESS_US ? "slow" : "disturbed";
}

void sim_tolerance_add_faults(struct sim_text *text,
                              const struct sim_tolerance *tolerance)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    struct sim_set core =
        sim_majority_core(cluster, tolerance->injector, &tolerance->serving);
    uint32_t count = 0;
    for (uint32_t node = 1; tolerance->is_demanded && node <= cluster->n;
         node++) {
        const char *fault = fault_of(tolerance, node, &core);
        if (fault != NULL) {
            sim_text_add(text, "%snode %" PRIu32 " %s",
                         count++ > 0 ? " and " : "", node, fault);
        }
    }
    if (count == 0) {
        sim_text_put(text, "nothing broken");
    }
}
