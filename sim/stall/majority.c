/* Diagnoses whether a majority of the voters works and is connected, in an
 * epoch (a time without changes of faults, leader or members), and why not.
 * Each node counts by the members in its own log, and a node with other members
 * and a newer log refuses to follow it. This is what Raft cannot do without;
 * sim/liveness/majority.h is stricter: when Raft has to work. */
#include "sim/configuration.h"
#include "sim/node.h"
#include "sim/stall/internal.h"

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

/* --- at this moment ------------------------------------------------------- */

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
    if (!can_lead) {
        epoch->of[SIM_NONE].states |=
            SIM_STATE_NO_MAJORITY | (witnesses ? SIM_STATE_ONLY_WITNESSES : 0);
    } else if (!reached) {
        epoch->of[SIM_NONE].states |= SIM_STATE_OUT_OF_REACH;
    }
    const struct sim_configuration *newest =
        &find_newest(cluster, &working)->members;
    epoch->members =
        *(sim_configuration_is_empty(newest) ? cluster->members : newest);
}

/* --- why there was none --------------------------------------------------- */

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

/* Adds the latest change of the members without which there would have been a
 * majority in the epoch of this number. */
static void add_harmful_change(struct stall *stall, size_t number)
{
    const struct sim_epoch *now = sim_timeline_get(stall->timeline, number);
    for (size_t i = number; i > 0; i--) {
        const struct sim_epoch *after = sim_timeline_get(stall->timeline, i);
        const struct sim_configuration *before =
            &sim_timeline_get(stall->timeline, i - 1)->members;
        if (!could_elect_leader(now, before)) {
            continue;
        }
        struct sim_set had =
            sim_set_union(&before->voters, &before->old_voters);
        struct sim_set removed = sim_set_without(&had, &now->members.voters);
        struct sim_set added = sim_set_without(&now->members.voters, &had);
        struct sim_interval since = {after->from_us, now->from_us};
        if (!sim_set_is_empty(&removed)) {
            STALL_ADD(stall, SIM_CAUSE_VOTERS_REMOVED, .time = since,
                      .nodes = removed);
        }
        if (!sim_set_is_empty(&added)) {
            STALL_ADD(stall, SIM_CAUSE_VOTERS_ADDED, .time = since,
                      .nodes = added);
        }
        return;
    }
}

bool stall__no_majority(struct stall *stall, struct sim_interval time)
{
    struct sim_extent lack = sim_timeline_extent(
        stall->timeline, time, SIM_NONE, SIM_STATE_NO_MAJORITY);
    /* An exchange shows why nodes that all work do not follow each other. */
    if (lack.us == 0 || lack.us < sim_length_us(time) / 3 ||
        !sim_set_is_empty(&stall->exchangers)) {
        return false;
    }
    size_t number = sim_timeline_find(stall->timeline, lack.longest.from_us);
    const struct sim_epoch *epoch = sim_timeline_get(stall->timeline, number);
    struct sim_set members = sim_configuration_members(&epoch->members);
    bool witnesses =
        (epoch->of[SIM_NONE].states & SIM_STATE_ONLY_WITNESSES) != 0;
    STALL_ADD(stall,
              witnesses ? SIM_CAUSE_NO_FULL_VOTER : SIM_CAUSE_NO_MAJORITY,
              .time = lack.longest, .nodes = members);
    stall__add_faults(stall, SIM_CAUSE_FAULTS, lack.longest.from_us, &members);
    add_harmful_change(stall, number);
    struct sim_set unaware = sim_epoch_nodes(epoch, SIM_STATE_NO_MEMBERS);
    unaware = sim_set_intersection(&epoch->members.voters, &unaware);
    if (!sim_set_is_empty(&unaware)) {
        STALL_ADD(stall, SIM_CAUSE_MEMBERS_FORGOTTEN, .nodes = unaware);
    }
    if (witnesses) {
        STALL_ADD(stall, SIM_CAUSE_WITNESSES,
                  .nodes = epoch->members.witnesses);
    }
    return true;
}
