/* Infers what a node does not show of itself from its inputs and outputs.
 * Nothing is inferred that a step did not give away: a leader that steps down
 * in silence stays a leader until something says otherwise. */
#include <inttypes.h>

#include "sim/engine/world/cluster_internal.h"

/* --- from messages -------------------------------------------------------- */

/* Raises the term to that of a message, because its sender cannot be behind. */
static void enter_term(struct sim_view *view, uint32_t shows, uint64_t term)
{
    if ((shows & SIM_SHOWS_HARD_STATE) == 0 && term > view->hard_state.term) {
        view->hard_state = (struct sim_hard_state){.term = term};
    }
}

static void take_role(struct sim_view *view, uint32_t shows, enum sim_role role)
{
    if ((shows & SIM_SHOWS_ROLE) == 0) {
        view->role = role;
    }
}

/* Infers the state of a message's sender. */
static void conclude_from_send(struct sim_view *view, uint32_t shows,
                               const struct sim_message *message)
{
    switch (message->kind) {
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
        take_role(view, shows, SIM_PRE_CANDIDATE);
        return;
    case SIM_MESSAGE_VOTE_REQUEST:
        enter_term(view, shows, message->term);
        take_role(view, shows, SIM_CANDIDATE);
        return;
    case SIM_MESSAGE_APPEND_REQUEST:
    case SIM_MESSAGE_INSTALL_REQUEST:
    case SIM_MESSAGE_TIMEOUT_NOW:
        enter_term(view, shows, message->term);
        take_role(view, shows, SIM_LEADER);
        if ((shows & SIM_SHOWS_COMMIT_INDEX) == 0 &&
            message->commit_index > view->commit_index) {
            view->commit_index = message->commit_index;
        }
        return;
    case SIM_MESSAGE_VOTE_RESPONSE:
    case SIM_MESSAGE_APPEND_RESPONSE:
    case SIM_MESSAGE_INSTALL_RESPONSE:
        enter_term(view, shows, message->term);
        if (message->granted) {
            take_role(view, shows, SIM_FOLLOWER);
        }
        return;
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_KIND_COUNT:
        return;
    }
}

/* Infers the node's leader from the sender of a request of its own term. */
static void conclude_leader(const struct sim_cluster *cluster, uint32_t node,
                            const struct sim_view *before)
{
    struct sim_view *view = &cluster->machines[node].view;
    const struct sim_packet *packet = step_of(cluster)->delivered;
    if (view->role == SIM_LEADER) {
        view->leader = node;
    } else if (packet != NULL &&
               (packet->message.kind == SIM_MESSAGE_APPEND_REQUEST ||
                packet->message.kind == SIM_MESSAGE_INSTALL_REQUEST) &&
               packet->message.term == view->hard_state.term) {
        view->leader = packet->from;
    } else {
        view->leader = view->hard_state.term == before->hard_state.term
                           ? before->leader
                           : SIM_NONE;
    }
}

static void conclude_from_outputs(const struct sim_cluster *cluster,
                                  uint32_t node, uint32_t shows,
                                  const struct sim_view *before,
                                  const struct sim_outputs *outputs)
{
    const struct sim_node_type *type = cluster->type;
    const struct sim_machine *machine = &cluster->machines[node];
    struct sim_view *view = &cluster->machines[node].view;
    for (size_t i = 0; i < outputs->count; i++) {
        const struct sim_output *output = &outputs->items[i];
        if (output->kind == SIM_OUTPUT_WRITE && output->write.has_hard_state &&
            (shows & SIM_SHOWS_HARD_STATE) == 0) {
            view->hard_state = output->write.hard_state;
        }
    }
    if (view->hard_state.term != before->hard_state.term) {
        take_role(view, shows, SIM_FOLLOWER);
    }
    for (size_t i = 0; i < outputs->count; i++) {
        const struct sim_output *output = &outputs->items[i];
        if (output->kind == SIM_OUTPUT_SEND) {
            struct sim_message message;
            type->classify(output->send.bytes, output->send.size, &message);
            if (output->send.after_write > machine->durable_write_id) {
                /* A library that waits for its disk is not there yet: it may
                 * have counted what this write makes durable. */
                message.commit_index = 0;
            }
            conclude_from_send(view, shows, &message);
        }
    }
}

/* --- from what was written and applied ------------------------------------ */

/* A log may keep entries that its snapshot covers, so a truncation that is
 * within the log can still go behind the snapshot. */
static void conclude_snapshot(struct sim_cluster *cluster, uint32_t node,
                              struct sim_view *view)
{
    const struct sim_machine *machine = &cluster->machines[node];
    const struct sim_log_tree *tree = cluster->tree;
    sim_tip last =
        sim_log_tree_ancestor(tree, machine->tip, machine->snapshot_index);
    if (last != SIM_NO_TIP) {
        view->snapshot = sim_log_tree_position(tree, last);
        return;
    }
    sim_cluster_violate(cluster, SIM_CHECK_TRUNCATES_BEFORE_LOG,
                        "node %u: it truncated its log, which now ends at "
                        "%" PRIu64 ", behind its snapshot up to entry %" PRIu64,
                        node, sim_log_tree_position(tree, machine->tip).index,
                        machine->snapshot_index);
}

static void conclude_from_log(struct sim_cluster *cluster, uint32_t node,
                              uint32_t shows, struct sim_view *view)
{
    const struct sim_machine *machine = &cluster->machines[node];
    const struct sim_log_tree *tree = cluster->tree;
    if ((shows & SIM_SHOWS_LAST) == 0) {
        view->last = sim_log_tree_position(tree, machine->tip);
    }
    if ((shows & SIM_SHOWS_SNAPSHOT) == 0) {
        conclude_snapshot(cluster, node, view);
    }
    if ((shows & SIM_SHOWS_CONFIGURATION) == 0) {
        view->configuration = sim_log_tree_position(
            tree, sim_log_tree_configuration(tree, machine->tip));
    }
    if ((shows & SIM_SHOWS_LAST_APPLIED) == 0) {
        view->last_applied = machine->last_applied;
    }
    if ((shows & SIM_SHOWS_COMMIT_INDEX) == 0 &&
        machine->last_applied > view->commit_index) {
        view->commit_index = machine->last_applied;
    }
}

/* --- both ----------------------------------------------------------------- */

void cluster__inspect(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_view *view = &machine->view;
    uint32_t shows = cluster->type->shows;
    if (shows == SIM_SHOWS_ALL) {
        cluster->type->inspect(machine->node, view);
        return;
    }
    struct sim_view shown = *view;
    cluster->type->inspect(machine->node, &shown);
    view->role = (shows & SIM_SHOWS_ROLE) != 0 ? shown.role : view->role;
    if ((shows & SIM_SHOWS_HARD_STATE) != 0) {
        view->hard_state = shown.hard_state;
    }
    if ((shows & SIM_SHOWS_LEADER) != 0) {
        view->leader = shown.leader;
    }
    if ((shows & SIM_SHOWS_LAST) != 0) {
        view->last = shown.last;
    }
    if ((shows & SIM_SHOWS_COMMIT_INDEX) != 0) {
        view->commit_index = shown.commit_index;
    }
    if ((shows & SIM_SHOWS_LAST_APPLIED) != 0) {
        view->last_applied = shown.last_applied;
    }
    if ((shows & SIM_SHOWS_SNAPSHOT) != 0) {
        view->snapshot = shown.snapshot;
    }
    if ((shows & SIM_SHOWS_CONFIGURATION) != 0) {
        view->configuration = shown.configuration;
    }
}

void cluster__begin_view(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    machine->leads_after_vote = false;
    machine->view =
        (struct sim_view){.hard_state = sim_disk_hard_state(machine->disk)};
    conclude_from_log(cluster, node, cluster->type->shows, &machine->view);
    cluster__inspect(cluster, node);
    cluster__check_view(cluster, node);
}

/* Returns the fields of the view that this step's outputs do not decide. */
static uint32_t shown_in_step(const struct sim_cluster *cluster, uint32_t node,
                              const struct sim_outputs *outputs)
{
    const struct sim_node_type *type = cluster->type;
    if (!stops_midway(&cluster->machines[node], outputs)) {
        return type->shows;
    }

    /* Such a node's log does not tell which members it uses. */
    return (type->assumes & SIM_ASSUMES_MEMBERS_AT_COMMIT) != 0
               ? type->shows & SIM_SHOWS_CONFIGURATION
               : 0;
}

/* The only voter sends as a leader in the step of its campaign. If it stops
 * there, it leads only in the next step, which reports its vote as durable. */
static void hold_role_for_vote(struct sim_machine *machine)
{
    struct sim_view *view = &machine->view;
    bool has_voted =
        sim_disk_hard_state(machine->disk).term >= view->hard_state.term;
    if (view->role == SIM_LEADER && !has_voted) {
        view->role = SIM_CANDIDATE;
        machine->leads_after_vote = true;
    } else if (machine->leads_after_vote && has_voted) {
        view->role = SIM_LEADER;
    }
}

void cluster__complete_view(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_view *before,
                            const struct sim_outputs *outputs)
{
    uint32_t shows = shown_in_step(cluster, node, outputs);
    struct sim_machine *machine = &cluster->machines[node];
    if (shows == SIM_SHOWS_ALL && !machine->leads_after_vote) {
        return;
    }
    struct sim_view *view = &machine->view;
    const uint32_t in_outputs =
        SIM_SHOWS_ROLE | SIM_SHOWS_HARD_STATE | SIM_SHOWS_COMMIT_INDEX;
    if ((shows & in_outputs) != in_outputs) {
        conclude_from_outputs(cluster, node, shows, before, outputs);
    }
    if (stops_midway(machine, outputs) || machine->leads_after_vote) {
        hold_role_for_vote(machine);
    }
    conclude_from_log(cluster, node, shows, view);
    if ((shows & SIM_SHOWS_LEADER) == 0) {
        conclude_leader(cluster, node, before);
    }
}
