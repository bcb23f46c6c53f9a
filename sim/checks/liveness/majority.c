#include "sim/checks/liveness/majority.h"

#include <assert.h>
#include <stdint.h>

#include "sim/configuration.h"
#include "sim/engine/faults/faults.h"
#include "sim/engine/random/distribution.h"
#include "sim/engine/world/cluster.h"
#include "sim/engine/world/disk.h"
#include "sim/engine/world/network.h"
#include "sim/scenario/parsed.h"

#define PPM INT64_C(1000000)

/* Programs give up a call after 50 ms of their own time, or later. A call may
 * take two round trips, because it has to connect first. */
#define SHORT_ROUND_TRIP_US UINT64_C(25000)

/* Sums of a few of these do not overflow. */
#define ENDLESS_US SIM_MAX_DURATION_US

/* --- by the scenario ------------------------------------------------------ */

/* Returns the longest time from a request to its durable answer. */
static uint64_t round_us(const struct sim_scenario *scenario)
{
    return 2 * (sim_distribution_longest_us(&scenario->network.delay) +
                sim_distribution_longest_us(&scenario->disk_write) +
                sim_distribution_longest_us(&scenario->disk_fsync) +
                sim_distribution_longest_us(&scenario->host.written) +
                sim_distribution_longest_us(&scenario->host.send)) +
           sim_distribution_longest_us(&scenario->host.timer);
}

/* A rule that strikes one message in all is over once that has arrived. A Raft
 * has to get over it as over any short fault. */
static bool has_lasting_rule(const struct sim_scenario *scenario)
{
    const struct sim_message_rule *rule = scenario->rules;
    return scenario->n_rules > 1 ||
           (scenario->n_rules == 1 &&
            (rule->since_us == 0 || rule->first < rule->last ||
             rule->delay_us > 2 * scenario->raft.election_timeout_max_us));
}

/* Like sim_majority_is_timely(), for nodes that have the scenario's timeouts.
 */
static bool is_timely_at_first(const struct sim_cluster *cluster)
{
    const struct sim_scenario *scenario = cluster->scenario;
    const struct sim_link_settings *network = &scenario->network;
    int64_t fastest_ppm = 0;
    int64_t slowest_ppm = 0;
    if (network->drop_ppm > 0 || network->bandwidth > 0 ||
        scenario->n_links > 0 || has_lasting_rule(scenario) ||
        scenario->n_raft_by_node > 0 || scenario->n_disk_by_node > 0 ||
        scenario->n_host_by_node > 0 || scenario->disk_fsync_error_ppm > 0) {
        return false;
    }
    for (uint32_t i = 0; i < scenario->n_clocks; i++) {
        int64_t rate_ppm = scenario->clocks[i].rate_ppm;
        fastest_ppm = rate_ppm > fastest_ppm ? rate_ppm : fastest_ppm;
        slowest_ppm = rate_ppm < slowest_ppm ? rate_ppm : slowest_ppm;
    }
    uint64_t heartbeat_us = scenario->raft.heartbeat_interval_us *
                            (uint64_t)PPM / (uint64_t)(PPM + slowest_ppm);
    return heartbeat_us + round_us(scenario) <
           scenario->raft.election_timeout_min_us * (uint64_t)PPM /
               (uint64_t)(PPM + fastest_ppm);
}

bool sim_majority_is_timely(const struct sim_cluster *cluster)
{
    return !sim_scenario_changes_settings(cluster->scenario) &&
           is_timely_at_first(cluster);
}

/* Returns the settings of the first node that runs, or else the scenario's. */
static const struct sim_node_options *
settings_of(const struct sim_cluster *cluster)
{
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (sim_cluster_runs(cluster, node)) {
            return cluster->machines[node].options;
        }
    }
    return &cluster->scenario->raft;
}

/* Like sim_majority_is_timely(), but restarts may have changed the settings.
 * All nodes that run then have to elect their leaders in the same way. */
static bool is_timely_now(const struct sim_cluster *cluster)
{
    const struct sim_node_options *usual = &cluster->scenario->raft;
    const struct sim_node_options *first = settings_of(cluster);
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_node_options *own = cluster->machines[node].options;
        if (sim_cluster_runs(cluster, node) &&
            (own->election_timeout_min_us != usual->election_timeout_min_us ||
             own->election_timeout_max_us != usual->election_timeout_max_us ||
             own->heartbeat_interval_us != usual->heartbeat_interval_us ||
             own->pre_vote != first->pre_vote ||
             own->check_quorum != first->check_quorum)) {
            return false;
        }
    }
    return is_timely_at_first(cluster);
}

/* --- the core, and the other nodes ---------------------------------------- */

struct survey {
    const struct sim_cluster *cluster;
    struct sim_set disks, clocks; /* the nodes with such a fault */
    struct sim_set core;
};

static bool is_linked(const struct sim_cluster *cluster, uint32_t node,
                      const struct sim_set *to)
{
    SIM_SET_FOR_EACH (other, to) {
        if (!sim_network_is_usual(cluster->network, node, other) ||
            !sim_network_is_usual(cluster->network, other, node)) {
            return false;
        }
    }
    return true;
}

/* Returns the largest set of linked nodes that is found by beginning with each
 * of the usable ones in turn. */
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

static bool lacks_clients(const struct sim_machine *machine)
{
    return machine->requests_cut > 0 || machine->responses_cut > 0;
}

/* Returns the faults of this moment, with the core among these `nodes`. */
static struct survey survey_of(const struct sim_cluster *cluster,
                               const struct sim_injector *injector,
                               const struct sim_set *nodes)
{
    struct survey survey = {.cluster = cluster,
                            .disks = sim_injector_faulty_disks(injector),
                            .clocks = sim_injector_faulty_clocks(injector)};
    struct sim_set usable = {0};
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (cluster->machines[node].exempt.damaged_file ||
            sim_cluster_has_call_errors(cluster, node)) {
            sim_set_add(&survey.disks, node);
        }
        if (sim_set_has(nodes, node) && sim_cluster_runs(cluster, node) &&
            !sim_set_has(&survey.disks, node) &&
            !sim_set_has(&survey.clocks, node) &&
            !lacks_clients(&cluster->machines[node])) {
            sim_set_add(&usable, node);
        }
    }
    survey.core = find_core(cluster, &usable);
    return survey;
}

static bool is_absent(const struct survey *survey, uint32_t node)
{
    const struct sim_network *network = survey->cluster->network;
    if (!sim_cluster_runs(survey->cluster, node)) {
        return true;
    }
    SIM_SET_FOR_EACH (other, &survey->core) {
        if (other == node || !sim_network_is_blocked(network, node, other) ||
            !sim_network_is_blocked(network, other, node)) {
            return false;
        }
    }
    return true;
}

static bool leads(const struct sim_cluster *cluster, uint32_t node)
{
    return sim_cluster_runs(cluster, node) &&
           cluster->machines[node].view.role == SIM_LEADER;
}

/* Returns whether the node knows members, and is not one in the leader's log.
 * No leader tells it anything, so it may campaign for ever (dissertation,
 * 4.2.3). */
static bool was_removed(const struct sim_cluster *cluster, uint32_t node)
{
    struct sim_set members = sim_configuration_members(cluster->members);
    return !sim_set_has(&members, node) &&
           !sim_configuration_is_empty(&cluster->machines[node].members);
}

static bool has_check_quorum(const struct sim_cluster *cluster)
{
    return settings_of(cluster)->check_quorum &&
           sim_cluster_can(cluster, SIM_FEATURE_CHECK_QUORUM);
}

static bool has_pre_vote(const struct sim_cluster *cluster)
{
    return settings_of(cluster)->pre_vote &&
           sim_cluster_can(cluster, SIM_FEATURE_PRE_VOTE);
}

/* Returns whether a majority can be counted. Nodes that hide their log may go
 * by any members that they have had. */
static bool knows_members(const struct sim_cluster *cluster)
{
    return sim_set_is_empty(&cluster->counts.served.removed);
}

/* --- while faults come and go --------------------------------------------- */

/* Returns whether a node outside the core may keep that from working. */
static bool may_disturb(const struct survey *survey, uint32_t node,
                        bool leader_stays)
{
    const struct sim_cluster *cluster = survey->cluster;
    bool may_keep_clients = !leader_stays && !has_check_quorum(cluster);
    bool has_bad_clock = sim_set_has(&survey->clocks, node);
    if (may_keep_clients && leads(cluster, node)) {
        return true;
    }
    if (is_absent(survey, node)) {
        return false;
    }
    if (sim_set_has(&survey->disks, node) || (leader_stays && has_bad_clock)) {
        return true;
    }
    bool may_campaign = has_bad_clock ||
                        (was_removed(cluster, node) &&
                         sim_set_has(&cluster->ever_members, node)) ||
                        !is_linked(cluster, node, &survey->core);
    return may_campaign && (may_keep_clients || !has_pre_vote(cluster));
}

bool sim_majority_is_undisturbed(const struct sim_cluster *cluster,
                                 const struct sim_injector *injector,
                                 bool leader_stays)
{
    const struct sim_configuration *members = cluster->members;
    struct survey survey = survey_of(cluster, injector, &members->voters);
    bool works = knows_members(cluster) &&
                 !sim_configuration_is_joint(members) &&
                 sim_set_is_empty(&members->witnesses) &&
                 sim_set_has_majority(&survey.core, &members->voters);
    for (uint32_t node = 1; works && node <= cluster->n; node++) {
        works = sim_set_has(&survey.core, node) ||
                !may_disturb(&survey, node, leader_stays);
    }
    return works;
}

bool sim_majority_lacks_leader(const struct sim_cluster *cluster,
                               const struct sim_injector *injector)
{
    if (cluster->leader == SIM_NONE) {
        return sim_has_no_leader(cluster);
    }
    struct survey survey =
        survey_of(cluster, injector, &cluster->members->voters);
    return is_absent(&survey, cluster->leader);
}

/* --- while faults stay ---------------------------------------------------- */

/* Returns the longest round trip from the node to any that is not absent. */
static uint64_t round_trip_us(const struct survey *survey, uint32_t node)
{
    const struct sim_network *network = survey->cluster->network;
    uint64_t longest_us = 0;
    for (uint32_t other = 1; other <= survey->cluster->n; other++) {
        if (other != node && !is_absent(survey, other)) {
            uint64_t us = sim_network_longest_us(network, node, other) +
                          sim_network_longest_us(network, other, node);
            longest_us = us > longest_us ? us : longest_us;
        }
    }
    return longest_us;
}

/* Returns how long an answer of the node may take; ENDLESS_US or more if it may
 * never come, or if the node has another fault than being slow. */
static uint64_t response_us(const struct survey *survey, uint32_t node)
{
    const struct sim_machine *machine = &survey->cluster->machines[node];
    if (sim_set_has(&survey->clocks, node) || lacks_clients(machine)) {
        return ENDLESS_US;
    }
    /* A write may have to wait for the one before it. */
    return round_trip_us(survey, node) + 2 * sim_disk_longest_us(machine->disk);
}

/* Returns whether a call to the node may be given up before it answers. */
static bool may_time_out(const struct survey *survey, uint32_t node)
{
    const struct sim_cluster *cluster = survey->cluster;
    uint64_t trip_us = round_trip_us(survey, node);
    return cluster->traits.exempt.call_timeouts &&
           (sim_set_has(&survey->disks, node) || trip_us >= ENDLESS_US ||
            sim_faults_felt_us(cluster, trip_us) > SHORT_ROUND_TRIP_US);
}

/* Puts a node that is not in the core into the sets that it belongs to. Returns
 * false if it may keep a correct Raft from working. */
static bool classify_node(struct sim_tolerance *tolerance,
                          const struct survey *survey, uint32_t node)
{
    assert(!sim_set_has(&survey->core, node));
    const struct sim_cluster *cluster = survey->cluster;
    const struct sim_node_options *raft = &cluster->scenario->raft;
    if (is_absent(survey, node)) {
        return !leads(cluster, node) || has_check_quorum(cluster) ||
               cluster->machines[node].requests_cut > 0;
    }
    uint64_t takes_us = response_us(survey, node);
    bool is_timely =
        raft->heartbeat_interval_us + takes_us < raft->election_timeout_min_us;
    bool answers = takes_us < ENDLESS_US && !may_time_out(survey, node);
    tolerance->excuses_slow_node |= takes_us < ENDLESS_US && !answers;
    if (answers) {
        sim_set_add(&tolerance->following, node);
    }
    if (answers && is_timely) {
        sim_set_add(&tolerance->serving, node);
    } else if (leads(cluster, node) || !cluster->knows_leaders ||
               (takes_us >= ENDLESS_US && sim_set_has(&survey->disks, node))) {
        return false;
    }
    return (is_timely && !was_removed(cluster, node)) ||
           (has_check_quorum(cluster) && has_pre_vote(cluster));
}

/* Returns whether the voter can neither lead nor vote for the candidate. The
 * candidate's log has the change that added the voter, but the voter's own log
 * has entries of a later term in its place. So the voter does not campaign, and
 * finds the candidate behind. Raft has no way out of that. */
static bool is_lost_voter(const struct sim_cluster *cluster, uint32_t voter,
                          uint32_t candidate)
{
    const struct sim_machine *own = &cluster->machines[voter];
    const struct sim_view *other = &cluster->machines[candidate].view;
    return !sim_set_has(&own->members.voters, voter) &&
           !sim_set_has(&own->members.old_voters, voter) &&
           own->view.configuration.index < other->configuration.index &&
           own->view.last.term > other->last.term;
}

/* Returns whether those that serve are a quorum by the log of each of them. */
static bool has_quorum(const struct sim_tolerance *tolerance)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    const struct sim_set *serving = &tolerance->serving;
    SIM_SET_FOR_EACH (node, serving) {
        const struct sim_configuration *own = &cluster->machines[node].members;
        struct sim_set voting = *serving;
        SIM_SET_FOR_EACH (voter, serving) {
            if (is_lost_voter(cluster, voter, node)) {
                sim_set_remove(&voting, voter);
            }
        }
        if (!sim_configuration_is_empty(own) &&
            !sim_configuration_is_quorum(own, &voting)) {
            return false;
        }
    }
    return sim_configuration_is_quorum(cluster->members, serving);
}

bool sim_majority_tolerates_faults(struct sim_tolerance *tolerance)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    const struct sim_configuration *members = cluster->members;
    struct sim_set voters =
        sim_set_union(&members->voters, &members->old_voters);
    struct survey survey = survey_of(cluster, tolerance->injector, &voters);
    bool works = knows_members(cluster) && is_timely_now(cluster) &&
                 sim_set_is_empty(&cluster->witnesses) &&
                 !sim_set_is_empty(&survey.core);
    tolerance->serving = survey.core;
    tolerance->following = survey.core;
    tolerance->excuses_slow_node = false;
    for (uint32_t node = 1; works && node <= cluster->n; node++) {
        works = sim_set_has(&survey.core, node) ||
                classify_node(tolerance, &survey, node);
    }
    struct sim_set only_serving =
        sim_set_without(&tolerance->serving, &tolerance->following);
    assert(sim_set_is_empty(&only_serving));
    tolerance->is_demanded = works && has_quorum(tolerance);
    return tolerance->is_demanded;
}

/* Returns whether a partition is all that keeps the node out of the core. */
static bool is_only_partitioned(const struct survey *survey, uint32_t node)
{
    const struct sim_cluster *cluster = survey->cluster;
    const struct sim_network *network = cluster->network;
    for (uint32_t other = 1; other <= cluster->n; other++) {
        if (other != node &&
            !(sim_network_is_usual(network, node, other) &&
              sim_network_is_usual(network, other, node)) &&
            !(sim_network_is_blocked(network, node, other) &&
              sim_network_is_blocked(network, other, node))) {
            return false;
        }
    }
    return sim_set_has(&cluster->members->voters, node) &&
           !sim_set_has(&survey->disks, node) &&
           !sim_set_has(&survey->clocks, node) &&
           !lacks_clients(&cluster->machines[node]);
}

bool sim_majority_is_partly_connected(const struct sim_cluster *cluster,
                                      const struct sim_injector *injector)
{
    const struct sim_configuration *members = cluster->members;
    struct survey survey = survey_of(cluster, injector, &members->voters);
    uint64_t n_others = 0;
    bool is_partial = false;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (!sim_cluster_runs(cluster, node)) {
            continue;
        }
        if (!sim_configuration_equal(&cluster->machines[node].members,
                                     members) ||
            !is_only_partitioned(&survey, node)) {
            return false;
        }
        if (!sim_set_has(&survey.core, node)) {
            n_others++;
            is_partial = is_partial || !is_absent(&survey, node);
        }
    }
    return is_partial && knows_members(cluster) && is_timely_now(cluster) &&
           !sim_configuration_is_joint(members) &&
           sim_set_is_empty(&cluster->witnesses) &&
           sim_configuration_is_quorum(members, &survey.core) &&
           2 * n_others * round_us(cluster->scenario) <
               cluster->scenario->raft.election_timeout_min_us;
}

bool sim_majority_is_reached_by(const struct sim_cluster *cluster,
                                uint32_t node)
{
    struct sim_set reached = {0};
    for (uint32_t other = 1; other <= cluster->n; other++) {
        if (sim_cluster_runs(cluster, other) &&
            (other == node ||
             sim_network_is_usual(cluster->network, node, other))) {
            sim_set_add(&reached, other);
        }
    }
    return sim_configuration_is_quorum(cluster->members, &reached);
}

/* Returns what is wrong with a node outside the core. */
static const char *fault_of(const struct survey *survey, uint32_t node)
{
    if (!sim_cluster_runs(survey->cluster, node)) {
        return sim_cluster_is_up(survey->cluster, node) ? "paused" : "down";
    }
    if (is_absent(survey, node)) {
        return "cut off";
    }
    return response_us(survey, node) < ENDLESS_US ? "slow" : "disturbed";
}

void sim_tolerance_add_faults(struct sim_text *text,
                              const struct sim_tolerance *tolerance)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    struct survey survey =
        survey_of(cluster, tolerance->injector, &tolerance->serving);
    uint32_t count = 0;
    for (uint32_t node = 1; tolerance->is_demanded && node <= cluster->n;
         node++) {
        if (!sim_set_has(&survey.core, node)) {
            sim_text_add(text, "%snode %u %s", count++ > 0 ? " and " : "", node,
                         fault_of(&survey, node));
        }
    }
    if (count == 0) {
        sim_text_put(text, "nothing broken");
    }
}

bool sim_has_no_leader(const struct sim_cluster *cluster)
{
    bool may_be_mute = (cluster->type->shows & SIM_SHOWS_ROLE) == 0 &&
                       sim_set_count(&cluster->members->voters) == 1;
    return cluster->leader == SIM_NONE && !may_be_mute &&
           cluster->knows_leaders;
}
