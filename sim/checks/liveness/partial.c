#include "sim/checks/liveness/partial.h"

#include <stdbool.h>
#include <stdint.h>

#include "sim/base/text.h"
#include "sim/checks/liveness/majority.h"
#include "sim/checks/liveness/progress.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/safety/checks.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/clients/probe.h"
#include "sim/engine/world/cluster.h"
#include "sim/engine/world/network.h"
#include "sim/explain/stall/stall.h"
#include "sim/node.h"

/* These count the longest election timeouts. In the worst partition of five
 * nodes, a correct Raft commits after about one campaign in five. */
#define WAIT_TIMEOUTS 50u
#define HELD_TIMEOUTS 10u

/* A leader may repair a log by one entry in each round trip (paper, Figure 2),
 * and its successor begins again. So many entries fit between two campaigns. */
#define MAX_LAG_ENTRIES 4u

static bool can_check(const struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    struct sim_tolerance tolerance = progress->tolerance;
    return cluster->scenario->expect.despite_faults && cluster->knows_leaders &&
           !cluster->traits.hides_log && !cluster->traits.hides_commits &&
           sim_majority_is_partly_connected(cluster, tolerance.injector) &&
           !sim_majority_tolerates_faults(&tolerance);
}

/* Returns whether the leader reaches a majority that lacks few of its entries.
 */
static bool has_close_majority(const struct sim_cluster *cluster,
                               uint32_t leader)
{
    const struct sim_machine *own = &cluster->machines[leader];
    struct sim_set close = {0};
    sim_set_add(&close, leader);
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (node == leader || !sim_cluster_runs(cluster, node) ||
            !sim_network_is_usual(cluster->network, leader, node)) {
            continue;
        }
        uint64_t shared = sim_log_tree_common(cluster->tree, own->tip,
                                              cluster->machines[node].tip);
        if (shared + MAX_LAG_ENTRIES >= own->view.last.index) {
            sim_set_add(&close, node);
        }
    }
    return sim_configuration_is_quorum(cluster->members, &close);
}

static void count_leader(struct sim_partial *partial,
                         const struct sim_cluster *cluster)
{
    if (partial->leader == SIM_NONE ||
        !sim_majority_is_reached_by(cluster, partial->leader)) {
        return;
    }
    if (has_close_majority(cluster, partial->leader)) {
        partial->n_close_leaders++;
    } else {
        partial->n_distant_leaders++;
    }
}

/* A Raft without a no-op commits nothing unless its leader gets a command. */
static void ask_leader(struct sim_partial *partial,
                       struct sim_progress *progress)
{
    struct sim_cluster *cluster = progress->cluster;
    bool is_new = cluster->leader != partial->leader ||
                  cluster->counts.elections != partial->elections;
    if (is_new) {
        partial->leader = cluster->leader;
        partial->elections = cluster->counts.elections;
        partial->leader_since_us = cluster->now_us;
        count_leader(partial, cluster);
    }
    if (cluster->leader == SIM_NONE ||
        (!is_new &&
         cluster->now_us - partial->asked_us < sim_timeouts_us(cluster, 1))) {
        return;
    }

    struct sim_client_action action;
    sim_clients_probe_once(progress->clients, cluster->now_us, SIM_PROBE_WRITE,
                           cluster->leader, &action);
    sim_cluster_carry_out(cluster, &action);
    partial->asked_us = cluster->now_us;
}

/* Returns whether a node that reaches a majority hears the leader, and is in
 * its term. */
static bool keeps_a_follower(const struct sim_cluster *cluster, uint32_t leader)
{
    uint64_t term = cluster->machines[leader].view.hard_state.term;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (node != leader && sim_cluster_runs(cluster, node) &&
            cluster->machines[node].view.hard_state.term == term &&
            !sim_network_is_blocked(cluster->network, leader, node) &&
            sim_majority_is_reached_by(cluster, node)) {
            return true;
        }
    }
    return false;
}

/* Returns whether one leader has for long held a part of the majority. */
static bool is_held(const struct sim_partial *partial,
                    const struct sim_cluster *cluster)
{
    return partial->leader != SIM_NONE &&
           !sim_majority_is_reached_by(cluster, partial->leader) &&
           keeps_a_follower(cluster, partial->leader) &&
           cluster->now_us - partial->leader_since_us >=
               sim_timeouts_us(cluster, HELD_TIMEOUTS);
}

/* Returns whether the leader has appended none of its commands, although no
 * earlier one is waiting. */
static bool takes_no_commands(const struct sim_cluster *cluster,
                              uint32_t leader)
{
    const struct sim_view *view = &cluster->machines[leader].view;
    return view->last.index == view->commit_index;
}

static bool may_stay_leader(const struct sim_cluster *cluster, uint32_t leader)
{
    return sim_cluster_can(cluster, SIM_FEATURE_CHECK_QUORUM)
               ? !cluster->machines[leader].options->check_quorum
               : !takes_no_commands(cluster, leader);
}

static void fail(const struct sim_partial *partial,
                 struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    struct sim_text text = {0};
    sim_text_add(&text,
                 "a majority of the voters was connected from %s to %s, but "
                 "nothing was committed.",
                 sim_time(partial->since_us).text,
                 sim_time(partial->until_us).text);
    if (is_held(partial, cluster)) {
        sim_text_add(&text,
                     " Node %u reached no majority%s, but went on leading "
                     "(dissertation, 6.2).",
                     partial->leader,
                     takes_no_commands(cluster, partial->leader)
                         ? " and appended no command"
                         : "");
    }
    struct sim_symptom symptom = {.kind = SIM_SYMPTOM_FEW_COMMITS,
                                  .time.from_us = partial->since_us};
    sim_progress_fail(progress, SIM_CHECK_PARTIAL_PARTITION, symptom, &text);
}

static enum sim_partial_state go_on(struct sim_partial *partial,
                                    struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    if (cluster->committed > partial->committed) {
        return SIM_PARTIAL_COMMITTED;
    }
    if (!can_check(progress)) {
        return SIM_PARTIAL_OVER;
    }

    ask_leader(partial, progress);
    if (is_held(partial, cluster) &&
        may_stay_leader(cluster, partial->leader)) {
        return SIM_PARTIAL_HELD;
    }
    if (cluster->now_us - partial->since_us <
        sim_timeouts_us(cluster, WAIT_TIMEOUTS)) {
        return SIM_PARTIAL_WAITS;
    }
    if (partial->n_distant_leaders > 0 &&
        partial->n_distant_leaders >= partial->n_close_leaders) {
        return SIM_PARTIAL_LAGS;
    }
    if (cluster->checker != NULL) {
        fail(partial, progress);
    }
    return SIM_PARTIAL_FAILED;
}

bool sim_partial_look(struct sim_partial *partial,
                      struct sim_progress *progress)
{
    const struct sim_cluster *cluster = progress->cluster;
    if (partial->state == SIM_PARTIAL_NOT_BEGUN) {
        partial->since_us = cluster->now_us;
        partial->committed = cluster->committed;
    }
    partial->until_us = cluster->now_us;
    partial->state = go_on(partial, progress);
    return partial->state == SIM_PARTIAL_WAITS;
}
