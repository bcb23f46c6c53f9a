#include "sim/checks/liveness/rest.h"

#include "sim/checks/model/log_tree.h"
#include "sim/engine/world/cluster.h"

/* The probe is held back for this many election timeouts without a leader. A
 * Raft may hibernate, and elect one only for a command. */
#define LEADERLESS_TIMEOUTS 10u

/* A laggard that needs longer after the probe may just be slow. */
#define PROMPT_TIMEOUTS 10u

/* A follower may ignore pre-votes for one timeout, and wait one more before it
 * asks for its own. The rest allows for connections that have to be opened. */
#define VACANT_TIMEOUTS 5u

/* --- entries reach all members -------------------------------------------- */

struct sim_settling sim_settling_begin(const struct sim_cluster *cluster)
{
    return (struct sim_settling){.index = cluster->committed,
                                 .began_us = cluster->now_us,
                                 .laggard = SIM_NONE};
}

/* Returns the term of the node's entry at `index`, or 0 if that is not known.
 */
static uint64_t term_at(const struct sim_cluster *cluster, uint32_t node,
                        uint64_t index)
{
    sim_tip entry = sim_log_tree_ancestor(cluster->tree,
                                          cluster->machines[node].tip, index);
    return entry != SIM_NO_TIP
               ? sim_log_tree_position(cluster->tree, entry).term
               : 0;
}

static bool lacks_entry(const struct sim_cluster *cluster, uint32_t node,
                        uint64_t index)
{
    const struct sim_view *view = &cluster->machines[node].view;
    if (!sim_cluster_runs(cluster, node) || view->commit_index >= index ||
        view->snapshot.index >= index) {
        return false;
    }
    if (view->last.index < index || cluster->leader == SIM_NONE) {
        return view->last.index < index;
    }
    uint64_t own = term_at(cluster, node, index);
    uint64_t leaders = term_at(cluster, cluster->leader, index);
    return own != 0 && leaders != 0 && own != leaders;
}

bool sim_settling_look(struct sim_settling *settling,
                       const struct sim_cluster *cluster,
                       const struct sim_set *members)
{
    uint32_t laggard = SIM_NONE;
    SIM_SET_FOR_EACH (node, members) {
        if (laggard == SIM_NONE &&
            lacks_entry(cluster, node, settling->index)) {
            laggard = node;
        }
    }
    uint64_t last = cluster->machines[laggard].view.last.index;
    uint64_t parts = cluster->machines[laggard].parts_received;
    if (laggard != settling->laggard || last != settling->laggard_last ||
        parts != settling->laggard_parts ||
        cluster->counts.elections != settling->elections) {
        settling->laggard = laggard;
        settling->laggard_last = last;
        settling->laggard_parts = parts;
        settling->elections = cluster->counts.elections;
        settling->still_since_us = cluster->now_us;
    }
    return laggard != SIM_NONE &&
           (cluster->leader != SIM_NONE ||
            cluster->now_us - settling->still_since_us <
                sim_timeouts_us(cluster, LEADERLESS_TIMEOUTS));
}

bool sim_settling_is_stuck(const struct sim_settling *settling,
                           const struct sim_cluster *cluster)
{
    uint64_t still_us = cluster->now_us - settling->still_since_us;
    return settling->laggard != SIM_NONE && cluster->leader != SIM_NONE &&
           cluster->leader != settling->laggard &&
           2 * still_us >= cluster->now_us - settling->began_us &&
           still_us > sim_timeouts_us(cluster, PROMPT_TIMEOUTS);
}

bool sim_settling_needed_probe(const struct sim_settling *settling,
                               const struct sim_cluster *cluster,
                               uint64_t probe_us)
{
    return cluster->counts.elections == settling->elections &&
           cluster->now_us - probe_us <=
               sim_timeouts_us(cluster, PROMPT_TIMEOUTS);
}

/* --- a term begins in time ------------------------------------------------ */

void sim_vacancy_look(struct sim_vacancy *vacancy,
                      const struct sim_tolerance *tolerance, bool has_changed)
{
    const struct sim_cluster *cluster = tolerance->cluster;
    if (has_changed || cluster->leader != vacancy->leader ||
        cluster->highest_term != vacancy->term) {
        vacancy->since_us = cluster->now_us;
        vacancy->term = cluster->highest_term;
        vacancy->leader = cluster->leader;
        return;
    }
    if (vacancy->late_until_us > 0 ||
        cluster->now_us - vacancy->since_us <
            sim_timeouts_us(cluster, VACANT_TIMEOUTS)) {
        return;
    }
    if (sim_majority_lacks_leader(cluster, tolerance->injector) &&
        sim_majority_is_timely(cluster) &&
        sim_majority_is_undisturbed(cluster, tolerance->injector, true)) {
        vacancy->late_from_us = vacancy->since_us;
        vacancy->late_until_us = cluster->now_us;
    }
    vacancy->since_us = cluster->now_us;
}
