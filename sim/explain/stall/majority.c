/* Finds out whether a majority of the voters works and is connected, in an
 * epoch (a time without changes of faults, leader or members).
 * Each node counts by the members in its own log, and a node with other members
 * and a newer log refuses to follow it. This is what Raft cannot do without;
 * sim/checks/liveness/majority.h is stricter: when Raft has to work. */
#include "sim/configuration.h"
#include "sim/explain/stall/internal.h"
#include "sim/node.h"

struct sim_set stall__linked(const struct sim_epoch *epoch, uint32_t node,
                             const struct sim_set *among)
{
    struct sim_set linked = sim_set_without(among, &epoch->of[node].blocked);
    for (uint32_t other = 1; other <= epoch->n; other++) {
        if (sim_set_has(&epoch->of[other].blocked, node)) {
            sim_set_remove(&linked, other);
        }
    }
    return linked;
}

static struct sim_set working_nodes(const struct sim_epoch *epoch)
{
    struct sim_set all = sim_epoch_nodes(epoch, 0);
    struct sim_set out = sim_epoch_nodes(epoch, SIM_STATES_NOT_WORKING);
    return sim_set_without(&all, &out);
}

static bool is_non_witness_voter(const struct sim_configuration *members,
                                 uint32_t node)
{
    return sim_configuration_is_voter(members, node) &&
           !sim_set_has(&members->witnesses, node);
}

static bool could_elect_leader(const struct sim_epoch *epoch,
                               const struct sim_configuration *members)
{
    struct sim_set working = working_nodes(epoch);
    SIM_SET_FOR_EACH (node, &working) {
        struct sim_set linked = stall__linked(epoch, node, &working);
        if (is_non_witness_voter(members, node) &&
            sim_configuration_is_quorum(members, &linked)) {
            return true;
        }
    }
    return false;
}

static bool has_newer_log(const struct sim_machine *a,
                          const struct sim_machine *b)
{
    return sim_position_compare(a->view.last, b->view.last) > 0;
}

static bool has_quorum(const struct sim_cluster *cluster,
                       const struct sim_epoch *epoch, uint32_t node,
                       const struct sim_set *working)
{
    const struct sim_machine *own = &cluster->machines[node];
    struct sim_set following = stall__linked(epoch, node, working);
    for (uint32_t other = 1; other <= epoch->n; other++) {
        const struct sim_machine *voter = &cluster->machines[other];
        if (has_newer_log(voter, own) &&
            !sim_configuration_same_voters(&voter->members, &own->members)) {
            sim_set_remove(&following, other);
        }
    }
    return sim_configuration_is_quorum(&own->members, &following);
}

/* Returns the machine with the newest log among those that work, or among all
 * if none does. */
static const struct sim_machine *find_newest(const struct sim_cluster *cluster,
                                             const struct sim_set *working)
{
    const struct sim_machine *newest = NULL;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if ((sim_set_has(working, node) || sim_set_is_empty(working)) &&
            (newest == NULL ||
             has_newer_log(&cluster->machines[node], newest))) {
            newest = &cluster->machines[node];
        }
    }
    return newest;
}

void stall__note_possible_majority(const struct sim_cluster *cluster,
                                   struct sim_epoch *epoch)
{
    struct sim_set working = working_nodes(epoch);
    bool can_lead = false;
    bool witnesses = false;
    bool reached = false;
    for (uint32_t node = 1; node <= epoch->n && !(can_lead && reached);
         node++) {
        const struct sim_configuration *members =
            &cluster->machines[node].members;
        if (sim_set_has(&working, node) &&
            has_quorum(cluster, epoch, node, &working)) {
            can_lead = can_lead || is_non_witness_voter(members, node);
            witnesses = witnesses || sim_set_has(&members->witnesses, node);
            reached =
                reached || (epoch->of[node].states & SIM_STATE_NO_CLIENTS) == 0;
        }
    }

    const struct sim_configuration *newest =
        &find_newest(cluster, &working)->members;
    epoch->members =
        *(sim_configuration_is_empty(newest) ? cluster->members : newest);

    /* Nodes that merely disagree about the members do not lack a majority. */
    if (!can_lead && !could_elect_leader(epoch, &epoch->members)) {
        epoch->of[SIM_NONE].states |=
            SIM_STATE_NO_MAJORITY | (witnesses ? SIM_STATE_ONLY_WITNESSES : 0);
    } else if (can_lead && !reached) {
        epoch->of[SIM_NONE].states |= SIM_STATE_OUT_OF_REACH;
    }
}
