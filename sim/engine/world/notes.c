/* After a step, updates the cluster's leader, members and counts, and notes the
 * events that scripted faults wait for. `seen` describes the step. */
#include "sim/configuration.h"
#include "sim/engine/random/acts.h"
#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/observers.h"
#include "sim/engine/world/sites.h"

/* A node with threads that campaigns so often within one election timeout would
 * take hours for a virtual second. */
#define MAX_CAMPAIGNS 50u

static bool is_awaited(struct sim_cluster *cluster, enum sim_event_kind kind)
{
    return (world_of(cluster)->faults->awaited_kinds >> kind & 1u) != 0;
}

void cluster__note(struct sim_cluster *cluster,
                   const struct sim_trigger_event *event)
{
    struct sim_fault_context *faults = world_of(cluster)->faults;
    if (!is_awaited(cluster, event->kind)) {
        return;
    }
    SIM_PUSH(faults->events, faults->n_events, faults->capacity, *event);
}

void sim_cluster_note_progress(struct sim_cluster *cluster)
{
    /* If the nodes hide their roles, no leader may be known. */
    uint32_t leader = sim_cluster_aim(cluster).leader;
    NOTE_EVENT(cluster, SIM_EVENT_PROGRESS,
               .node = leader != SIM_NONE ? leader : 1);
}

/* Records that a timer made the node ask for votes, or for pre-votes. */
static void note_campaign(struct sim_cluster *cluster,
                          const struct sim_observation *seen)
{
    enum sim_role role = seen->after->role;
    if (seen->input->kind == SIM_INPUT_TIMER &&
        (role == SIM_CANDIDATE || role == SIM_PRE_CANDIDATE)) {
        sim_recording_campaign(cluster->recording, cluster->now_us, seen->node);
    }
}

static void limit_campaign_rate(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t now_us = local_now_us(cluster, machine);
    uint64_t since_us = now_us - machine->campaigns_from_us;
    /* A program with a timeout of its own is scaled to the scenario's. */
    if (since_us >= machine->options->election_timeout_min_us ||
        since_us >= cluster->scenario->raft.election_timeout_min_us) {
        machine->campaigns_from_us = now_us;
        machine->campaigns = 0;
    }
    if (++machine->campaigns == MAX_CAMPAIGNS) {
        sim_cluster_violate(cluster, SIM_CHECK_ELECTIONS_WITHOUT_END,
                            "node %u: it has begun %u elections within one "
                            "election timeout: it does not wait between them",
                            node, MAX_CAMPAIGNS);
    }
}

SIM_RARE static void note_commit(struct sim_cluster *cluster,
                                 const struct sim_observation *seen)
{
    uint64_t index = seen->after->commit_index;
    NOTE_EVENT(cluster, SIM_EVENT_COMMITTED, .node = seen->node, .index = index,
               .backlog = (uint32_t)(index - seen->before->commit_index));
}

/* A node may have campaigned unseen in any term that it has left, unless it has
 * voted for another node in it. */
static void note_campaigned_term(struct sim_machine *machine,
                                 const struct sim_observation *seen)
{
    struct sim_hard_state had = seen->before->hard_state;
    uint64_t term = seen->after->hard_state.term;
    if (term > had.term + 1 || had.vote == SIM_NONE || had.vote == seen->node) {
        machine->campaigned_term = term > had.term ? term - 1 : had.term;
    }
}

SIM_RARE static void note_new_term(struct sim_cluster *cluster,
                                   const struct sim_observation *seen)
{
    uint32_t node = seen->node;
    const struct sim_view *after = seen->after;
    uint64_t term = after->hard_state.term;
    if (cluster->traits.has_threads && after->role == SIM_CANDIDATE &&
        (after->hard_state.vote == node ||
         after->hard_state.vote == SIM_NONE)) {
        limit_campaign_rate(cluster, node);
    }
    if (step_of(cluster)->delivered != NULL &&
        step_of(cluster)->delivered->message.kind == SIM_MESSAGE_TIMEOUT_NOW) {
        cluster->transfer_term = term;
    }
    NOTE_EVENT(cluster, SIM_EVENT_TERM, .node = node, .term = term);
}

SIM_RARE static void note_role_or_term(struct sim_cluster *cluster,
                                       const struct sim_observation *seen)
{
    if (seen->after->role == SIM_LEADER) {
        cluster->counts.elections++;
        observers__leader(cluster, seen->node, seen->after->hard_state.term);
        NOTE_EVENT(cluster, SIM_EVENT_LEADER_ELECTED, .node = seen->node,
                   .term = seen->after->hard_state.term);
    }
    cluster__find_leader(cluster);
}

static void note_view_changes(struct sim_cluster *cluster,
                              const struct sim_observation *seen)
{
    const struct sim_view *before = seen->before;
    const struct sim_view *after = seen->after;
    uint64_t term = after->hard_state.term;
    bool new_term = term != before->hard_state.term;
    if (term > cluster->highest_term) {
        cluster->highest_term = term;
    }
    if (new_term) {
        note_campaigned_term(&cluster->machines[seen->node], seen);
        note_new_term(cluster, seen);
    }
    if (after->commit_index > before->commit_index) {
        if (after->commit_index > cluster->committed) {
            cluster->committed = after->commit_index;
        }
        if (is_awaited(cluster, SIM_EVENT_COMMITTED)) {
            note_commit(cluster, seen);
        }
    }
    if (after->last.index >
            before->last.index + cluster->counts.largest_batch &&
        after->role == SIM_FOLLOWER && seen->input->kind != SIM_INPUT_START &&
        after->snapshot.index == before->snapshot.index) {
        cluster->counts.largest_batch = after->last.index - before->last.index;
    }
    if (after->role != before->role || new_term) {
        note_role_or_term(cluster, seen);
    }
}

static void note_site(struct sim_cluster *cluster,
                      const struct sim_observation *seen)
{
    struct sim_sites *sites = world_of(cluster)->faults->sites;
    if (sites != NULL) {
        sim_sites_add_step(sites, seen);
    }
    if (is_awaited(cluster, SIM_EVENT_STEPPED) && sim_step_is_site(seen)) {
        NOTE_EVENT(cluster, SIM_EVENT_STEPPED, .node = seen->node);
    }
}

/* Returns the members if the step may have changed them, else NULL. */
static const struct sim_configuration *
note_members(struct sim_cluster *cluster, const struct sim_observation *seen)
{
    bool logged =
        seen->tip_after != seen->tip_before &&
        sim_log_tree_configuration(cluster->tree, seen->tip_after) !=
            sim_log_tree_configuration(cluster->tree, seen->tip_before);
    bool shown = sim_position_compare(seen->after->configuration,
                                      seen->before->configuration) != 0;
    if (!logged && !shown) {
        return NULL;
    }
    if (logged && seen->after->role == SIM_LEADER) {
        cluster->counts.configurations++;
    }
    const struct sim_machine *machine = &cluster->machines[seen->node];
    if (cluster__update_members(cluster, seen->node)) {
        NOTE_EVENT(cluster, SIM_EVENT_CONFIGURED, .node = seen->node,
                   .joint = sim_configuration_is_joint(&machine->members));
    }
    return &machine->members;
}

/* Counts a snapshot of the node's own, which covers what it has applied. A
 * leader's covers more, or was restored in this very step. */
static void count_snapshot(struct sim_cluster *cluster, uint32_t node)
{
    struct cluster_step *step = step_of(cluster);
    sim_tip tip = step->snapshot_tip;
    if (tip == SIM_NO_TIP) {
        return;
    }
    bool is_installed = step->restored && step->restored_tip == tip;
    if (!is_installed && sim_log_tree_position(cluster->tree, tip).index <=
                             cluster->machines[node].last_applied) {
        cluster->counts.snapshots++;
    }
}

const struct sim_configuration *
cluster__note_step(struct sim_cluster *cluster,
                   const struct sim_observation *seen)
{
    const struct sim_configuration *members = note_members(cluster, seen);
    note_view_changes(cluster, seen);
    note_campaign(cluster, seen);
    count_snapshot(cluster, seen->node);
    note_site(cluster, seen);
    return members;
}
