/* Follows the admin requests (to change members, transfer or take a snapshot)
 * to nodes that hide their state, and so knows their members as an operator
 * does: from the responses alone. All nodes begin as voters. One at a time is
 * removed or added again, and that change stays open until an attempt is
 * answered with OK, or all are refused. So the real members differ from the
 * known ones by at most one node, and the others are a majority either way. */
#include "sim/configuration.h"
#include "sim/engine/world/cluster_internal.h"

/* With fewer, the node of an open change could be needed for a majority. */
#define MIN_VOTERS 2u

/* A node has joined once it has run for so many election timeouts. */
#define JOINING_TIMEOUTS 4u

struct member {
    uint32_t generation; /* how often the node was added again */
    /* It may not be changed again, because an earlier attempt may still take
     * effect and undo that. */
    bool is_fixed;
};

struct admin {
    struct sim_configuration next; /* The open change leads to these members. */
    struct sim_configuration sure; /* These are members either way. */
    uint32_t n_attempts; /* its attempts not refused; 0: none is open */
    /* The added node that has not joined yet, or SIM_NONE; its start count. */
    uint32_t joiner, joiner_incarnation;
    uint64_t since_us, last_us; /* the joiner runs since; its latest step */
    struct member nodes[];      /* The index is the node, from 1. */
};

void cluster__add_admin(struct sim_cluster *cluster)
{
    world_of(cluster)->admin = sim_calloc(
        1, sizeof(struct admin) + (cluster->n + 1) * sizeof(struct member));
}

uint32_t cluster__n_rejoins(const struct sim_cluster *cluster, uint32_t node)
{
    const struct admin *admin = world_of(cluster)->admin;
    return admin != NULL ? admin->nodes[node].generation : 0;
}

/* Returns the one voter that differs, or SIM_NONE for any other change. */
static uint32_t changed_node(const struct sim_configuration *members,
                             const struct sim_configuration *next)
{
    struct sim_set either = sim_set_union(&members->voters, &next->voters);
    struct sim_set both = sim_set_intersection(&members->voters, &next->voters);
    struct sim_set changed = sim_set_without(&either, &both);
    return sim_set_count(&changed) == 1 && sim_set_is_empty(&next->learners) &&
                   sim_set_count(&next->voters) >= MIN_VOTERS
               ? sim_set_next(&changed, SIM_NONE)
               : SIM_NONE;
}

static void set_sure_members(struct sim_cluster *cluster,
                             const struct sim_configuration *members)
{
    struct admin *admin = world_of(cluster)->admin;
    admin->sure = *members;
    sim_set_remove(&admin->sure.voters, cluster->counts.served.changing);
    cluster->members = &admin->sure;
}

struct sim_admin_response cluster__admin_change(struct sim_cluster *cluster,
                                                uint32_t node,
                                                struct sim_input *input)
{
    struct admin *admin = world_of(cluster)->admin;
    struct sim_service_counts *served = &cluster->counts.served;
    const struct sim_configuration *members = &cluster->machines[node].members;
    uint32_t changed = changed_node(members, input->change.members);
    if (admin->n_attempts == 0) {
        if (changed == SIM_NONE || input->change.joint ||
            admin->nodes[changed].is_fixed) {
            return (struct sim_admin_response){.reason = SIM_NEVER_SO};
        }
        if (admin->joiner != SIM_NONE) {
            return (struct sim_admin_response){.reason = SIM_LATER};
        }
        admin->next = *input->change.members;
        served->changing = changed;
    }
    bool is_asked = changed == served->changing;
    input->change.members = &admin->next;
    input->change.joint = false;
    /* The result may come in the same step. */
    admin->n_attempts++;
    sim_set_add(&served->removed, served->changing);
    cluster->machines[served->changing].exempt.removed = true;
    set_sure_members(cluster, members);
    cluster__step(cluster, node, input);
    struct sim_admin_response response = step_of(cluster)->response;
    if (!response.accepted) {
        cluster__take_admin_results(
            cluster, SIM_NONE,
            (struct sim_claim){.changed = served->changing,
                               .outcome = SIM_OUTCOME_REFUSED});
    }
    return is_asked ? response
                    : (struct sim_admin_response){.reason = SIM_LATER};
}

static void complete_change(struct sim_cluster *cluster, uint32_t node,
                            uint32_t changed)
{
    struct admin *admin = world_of(cluster)->admin;
    bool is_added = sim_set_has(&admin->next.voters, changed);
    admin->nodes[changed].is_fixed = admin->n_attempts > 1;
    admin->n_attempts = 0;
    for (uint32_t each = 1; each <= cluster->n; each++) {
        cluster->machines[each].members = admin->next;
    }
    cluster->counts.view_changes++;
    SIM_REPORT(cluster, SIM_WORLD_ADMIN_DONE, .node = node,
               .text = sim_phrase("has %s node %u",
                                  is_added ? "added" : "removed", changed)
                           .text);
    NOTE_EVENT(cluster, SIM_EVENT_CONFIGURED, .node = node);
    /* A Raft may stop itself when it is removed, so the node starts again. */
    if (is_added) {
        admin->nodes[changed].generation++;
        admin->joiner = changed;
        admin->joiner_incarnation = 0;
        sim_event_queue_push(cluster->queue, cluster->now_us, SIM_QUEUE_EXITED,
                             changed, cluster->machines[changed].incarnation);
    }
}

/* Notes a step of the joiner, and clears `joiner` once it has run long enough.
 * Changes wait for that, because they could keep it from joining. */
static void follow_joiner(struct sim_cluster *cluster)
{
    struct admin *admin = world_of(cluster)->admin;
    const struct sim_machine *machine = &cluster->machines[admin->joiner];
    uint64_t timeout_us = cluster->scenario->raft.election_timeout_max_us;
    if (machine->incarnation != admin->joiner_incarnation ||
        machine->exempt.exited ||
        cluster->now_us - admin->last_us > 2 * timeout_us) {
        admin->joiner_incarnation = machine->incarnation;
        admin->since_us = cluster->now_us;
    }
    admin->last_us = cluster->now_us;
    if (cluster->now_us - admin->since_us >= JOINING_TIMEOUTS * timeout_us &&
        !sim_disk_has_unfinished(machine->disk)) {
        admin->joiner = SIM_NONE;
    }
}

void cluster__take_admin_results(struct sim_cluster *cluster, uint32_t node,
                                 struct sim_claim claim)
{
    struct admin *admin = world_of(cluster)->admin;
    struct sim_service_counts *served = &cluster->counts.served;
    served->admin_done |= claim.admin_done;
    if ((claim.admin_done >> SIM_ADMIN_SNAPSHOT & 1u) != 0) {
        SIM_REPORT(cluster, SIM_WORLD_ADMIN_DONE, .node = node,
                   .text = "has taken a snapshot");
    }
    if ((claim.admin_done >> SIM_ADMIN_TRANSFER & 1u) != 0) {
        SIM_REPORT(cluster, SIM_WORLD_ADMIN_DONE, .node = node,
                   .text = "transfers its leadership");
    }
    if (node != SIM_NONE && node == admin->joiner) {
        follow_joiner(cluster);
    }
    if (admin->n_attempts == 0 || claim.changed != served->changing) {
        return;
    }
    if (claim.outcome == SIM_OUTCOME_OK) {
        complete_change(cluster, node, claim.changed);
    } else if (claim.outcome == SIM_OUTCOME_REFUSED) {
        admin->n_attempts--;
    }
    if (admin->n_attempts == 0) {
        admin->sure = cluster->machines[1].members;
        if (claim.outcome == SIM_OUTCOME_REFUSED &&
            sim_set_has(&admin->sure.voters, served->changing)) {
            cluster->machines[served->changing].exempt.removed = false;
        }
        served->changing = SIM_NONE;
    }
}
