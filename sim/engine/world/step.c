/* Runs one step of a node: gives it one input, and checks and carries out
 * ("takes") its outputs. READY allows a read; the operator changes members. */
#include <assert.h>
#include <inttypes.h>

#include "sim/checks/safety/checker.h"
#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/node_calls.h"

/* --- timers --------------------------------------------------------------- */

/* Queues an event for the node's deadline. An earlier event stays and checks
 * again, so a deadline that each heartbeat puts off costs nothing. */
void cluster__arm_timer(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->node == NULL || !machine->has_timer) {
        return;
    }
    uint64_t due_us =
        sim_clock_virtual_from_local(&machine->clock, machine->timer_local_us);
    if (due_us < cluster->now_us) {
        due_us = cluster->now_us;
    }
    if (due_us >= machine->timer_event_us || due_us == SIM_NO_EVENT) {
        return;
    }
    machine->timer_generation++;
    machine->timer_event_us = due_us;
    sim_event_queue_push(cluster->queue, due_us, SIM_QUEUE_TIMER, node,
                         machine->timer_generation);
}

/* --- answers -------------------------------------------------------------- */

/* Returns whether the input has to be answered in its own step: a read may
 * wait. */
static bool needs_answer(const struct sim_input *input)
{
    switch (input->kind) {
    case SIM_INPUT_PROPOSAL:
    case SIM_INPUT_SESSION:
    case SIM_INPUT_CHANGE:
    case SIM_INPUT_TRANSFER:
        return true;
    case SIM_INPUT_START:
    case SIM_INPUT_MESSAGE:
    case SIM_INPUT_TIMER:
    case SIM_INPUT_WRITTEN:
    case SIM_INPUT_READ:
    case SIM_INPUT_SNAPSHOT:
    case SIM_INPUT_FAILED:
        break;
    }
    return false;
}

/* Returns whether the input is the operator's, which reads the answer
 * itself. */
static bool is_admin_request(const struct sim_input *input)
{
    return input->kind == SIM_INPUT_CHANGE || input->kind == SIM_INPUT_TRANSFER;
}

/* Takes an ACCEPTED or a REJECTED. Returns whether it answers the step's input,
 * because a read of an earlier step may be rejected as well. */
static bool take_answer(struct sim_cluster *cluster, uint32_t node,
                        const struct sim_input *input,
                        const struct sim_output *output, bool answered)
{
    bool accepted = output->kind == SIM_OUTPUT_ACCEPTED;
    uint64_t tag = accepted ? output->accepted.tag : output->rejected.tag;
    uint64_t asked = 0;
    bool is_asked =
        needs_answer(input) && sim_input_asks(input, &asked) && asked == tag;
    if (!is_asked && !accepted && cluster__refuse_read(cluster, node, output)) {
        return false;
    }
    if (!is_asked && !accepted && cluster->traits.exempt.unknown_index) {
        cluster__refuse_unindexed(cluster, node, output);
        return false;
    }
    if (!is_asked || answered) {
        sim_cluster_violate(cluster,
                            is_asked ? SIM_CHECK_ANSWERED_TWICE
                                     : SIM_CHECK_ANSWER_NOT_ASKED,
                            "node %u: %s with tag %" PRIu64 ", %s", node,
                            accepted ? "ACCEPTED" : "REJECTED", tag,
                            is_asked ? "which was answered already"
                                     : "but there is no such request");
        return false;
    }
    if (is_admin_request(input)) {
        step_of(cluster)->response.accepted = accepted;
        step_of(cluster)->response.reason =
            accepted ? SIM_NOT_LEADER : output->rejected.reason;
    } else if (accepted && output->accepted.position.index == 0 &&
               cluster->traits.exempt.unknown_index) {
        cluster__await_unindexed(cluster, node, input);
    } else if (accepted) {
        cluster__await_command(cluster, node, output);
    } else {
        cluster__refuse(cluster, node, output);
    }
    return true;
}

/* Answers a read from the state machine as the whole step has left it. */
static void take_ready(struct sim_cluster *cluster, uint32_t node,
                       const struct sim_output *output)
{
    uint64_t applied = cluster->machines[node].last_applied;
    if (output->ready.index > applied) {
        sim_cluster_violate(cluster, SIM_CHECK_READY_BEFORE_APPLIED,
                            "node %u: READY at %" PRIu64
                            ", but the node has applied only up to %" PRIu64,
                            node, output->ready.index, applied);
    } else if (cluster->machines[node].lacks_state) {
        sim_cluster_violate(
            cluster, SIM_CHECK_READY_WITHOUT_STATE,
            "node %u: READY with tag %" PRIu64
            ", but the node's state lacks commands, like that of a witness",
            node, output->ready.tag);
    } else if (!cluster__respond_to_read(cluster, node, output->ready.tag)) {
        sim_cluster_violate(cluster, SIM_CHECK_READY_NOT_ASKED,
                            "node %u: READY with tag %" PRIu64
                            ", but no read with that tag is waiting",
                            node, output->ready.tag);
    }
}

/* --- outputs -------------------------------------------------------------- */

static void take_timer(struct sim_cluster *cluster, uint32_t node,
                       const struct sim_output *output)
{
    struct sim_machine *machine = &cluster->machines[node];
    machine->has_timer = true;
    machine->timer_local_us = output->timer.deadline_us;
    cluster__arm_timer(cluster, node);
}

/* Takes the READY outputs last, so that reads see all that was applied. */
static void take_ready_outputs(struct sim_cluster *cluster, uint32_t node,
                               const struct sim_outputs *outputs)
{
    for (size_t i = 0; i < outputs->count; i++) {
        if (outputs->items[i].kind == SIM_OUTPUT_READY) {
            take_ready(cluster, node, &outputs->items[i]);
        }
    }
}

/* A summary of a step's outputs. */
struct taken {
    uint32_t kinds; /* a mask with a bit for each kind of output */
    size_t sends;   /* the number of messages, which are yet to be sent */
    bool answer;    /* the input was answered */
};

/* Takes all outputs but the messages, which leave after the step is checked,
 * and returns their summary. */
static struct taken take_outputs(struct sim_cluster *cluster, uint32_t node,
                                 const struct sim_input *input,
                                 struct sim_outputs outputs)
{
    struct taken taken = {.answer = false};
    uint32_t writes = 0;
    bool reads = false;
    const struct sim_output *output = outputs.items;
    for (size_t n = outputs.count; n > 0; n--, output++) {
        taken.kinds |= sim_output_bit(output->kind);
        switch (output->kind) {
        case SIM_OUTPUT_WRITE:
            if (writes++ > 0 &&
                (cluster->type->assumes & SIM_ASSUMES_SEVERAL_WRITES) == 0) {
                sim_cluster_violate(cluster, SIM_CHECK_TWO_WRITES_IN_STEP,
                                    "node %u: step() returned two WRITEs, but "
                                    "only one is allowed",
                                    node);
            }
            cluster__take_write(cluster, node, &output->write);
            break;
        case SIM_OUTPUT_TIMER:
            take_timer(cluster, node, output);
            break;
        case SIM_OUTPUT_ACCEPTED:
        case SIM_OUTPUT_REJECTED:
            taken.answer =
                take_answer(cluster, node, input, output, taken.answer) ||
                taken.answer;
            break;
        case SIM_OUTPUT_RESTORE:
            cluster__take_restore(cluster, node, input, output);
            break;
        case SIM_OUTPUT_APPLY:
            cluster__take_apply(cluster, node, output);
            break;
        case SIM_OUTPUT_RESULT:
            cluster__take_result(cluster, node, output);
            break;
        case SIM_OUTPUT_SEND:
            taken.sends++;
            break;
        case SIM_OUTPUT_READY:
            reads = true;
            break;
        case SIM_OUTPUT_WARNING:
        case SIM_OUTPUT_HELD:
            break;
        }
    }
    if (reads) {
        take_ready_outputs(cluster, node, &outputs);
    }
    return taken;
}

SIM_RARE static void report_no_answer(struct sim_cluster *cluster,
                                      uint32_t node,
                                      const struct sim_input *input)
{
    uint64_t asked = 0;
    sim_input_asks(input, &asked);
    sim_cluster_violate(cluster, SIM_CHECK_NO_ANSWER,
                        "node %u: step() neither ACCEPTED nor REJECTED the "
                        "request with tag %" PRIu64,
                        node, asked);
}

/* Takes the `n` messages among the outputs. */
static void take_sends(struct sim_cluster *cluster, uint32_t node,
                       const struct sim_outputs *outputs, size_t n)
{
    for (size_t i = 0; n > 0 && i < outputs->count; i++) {
        if (outputs->items[i].kind == SIM_OUTPUT_SEND) {
            cluster__take_send(cluster, node, &outputs->items[i]);
            n--;
        }
    }
}

/* --- a step --------------------------------------------------------------- */

SIM_RARE static void report_needless_stop(struct sim_cluster *cluster,
                                          uint32_t node)
{
    const struct sim_node_type *type = cluster->type;
    const char *reason = type->reason != NULL
                             ? type->reason(cluster->machines[node].node)
                             : NULL;
    if (reason == NULL || reason[0] == '\0') {
        sim_cluster_violate(
            cluster, SIM_CHECK_STOPPED_WITHOUT_WRITE_ERROR,
            "node %u: step() stopped the node, but no write had failed", node);
        return;
    }
    sim_cluster_violate(
        cluster, SIM_CHECK_STOPPED_WITHOUT_WRITE_ERROR,
        "node %u stopped, but no fault had made a call of it fail: %s", node,
        reason);
    cluster->headline = sim_phrase("Node %u stops by itself: %s", node, reason);
}

/* Notes the violation when step() returns a status that it may not. */
SIM_RARE static void report_bad_status(struct sim_cluster *cluster,
                                       uint32_t node,
                                       const struct sim_input *input,
                                       enum sim_node_status status)
{
    switch (status) {
    case SIM_NODE_NO_MEMORY:
        sim_cluster_violate(cluster, SIM_CHECK_STEP_WITHOUT_MEMORY,
                            "node %u: step() ran out of memory", node);
        return;
    case SIM_NODE_REFUSED:
        cluster__take_failed_step(cluster, node,
                                  input->kind == SIM_INPUT_START);
        return;
    case SIM_NODE_STOPPED:
        report_needless_stop(cluster, node);
        return;
    case SIM_NODE_OK:
        break;
    }
    sim_cluster_violate(cluster, SIM_CHECK_STEP_UNKNOWN_STATUS,
                        "node %u: step() returned an unknown status", node);
}

static void record_step(struct sim_cluster *cluster, uint32_t node,
                        const struct sim_input *input)
{
    const struct sim_packet *packet = step_of(cluster)->delivered;
    struct sim_recorded_step step = {.time_us = cluster->now_us,
                                     .node = node,
                                     .input = (uint8_t)input->kind};
    if (packet != NULL) {
        step.message = (uint8_t)packet->message.kind;
        step.from = packet->from;
    }
    sim_recording_step(cluster->recording, &step);
}

static bool sets_timer(const struct sim_outputs *outputs)
{
    for (size_t i = 0; i < outputs->count; i++) {
        if (outputs->items[i].kind == SIM_OUTPUT_TIMER) {
            return true;
        }
    }
    return false;
}

/* Calls the node's step(). Returns false if the outputs cannot be used. */
static bool call_node(struct sim_cluster *cluster, uint32_t node,
                      const struct sim_input *input,
                      struct sim_outputs *outputs)
{
    struct cluster_step *step = step_of(cluster);
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->kernel != NULL && input->kind != SIM_INPUT_START) {
        sim_kernel_begin_step(machine->kernel);
        cluster__update_day(cluster, node);
        if (input->kind == SIM_INPUT_MESSAGE || input->kind == SIM_INPUT_READ ||
            input->kind == SIM_INPUT_PROPOSAL) {
            machine->starting_until_us = 0;
        }
    }
    step->has_effect = false;
    step->n_states = 0;
    step->restored = false;
    step->snapshot_tip = SIM_NO_TIP;
    cluster__begin_call(cluster, node, SIM_FUNCTION_STEP);
    enum sim_node_status status =
        cluster->type->step(machine->node, input, outputs);
    cluster__end_call(cluster);
    machine->stopped_by_disk =
        status == SIM_NODE_STOPPED &&
        (input->kind == SIM_INPUT_FAILED || machine->kernel != NULL ||
         machine->exempt.failed_call || machine->exempt.failed_write);
    if (status != SIM_NODE_OK && !machine->stopped_by_disk) {
        report_bad_status(cluster, node, input, status);
        return false;
    }
    if (!cluster__check_outputs(cluster, node, outputs)) {
        return false;
    }
    if (machine->stopped_by_disk && sets_timer(outputs)) {
        sim_cluster_violate(
            cluster, SIM_CHECK_OUTPUTS_WHEN_STOPPED,
            "node %u: step() stopped the node, but returned a TIMER", node);
        return false;
    }
    if (stops_midway(machine, outputs)) {
        return true;
    }
    cluster__inspect(cluster, node);
    return cluster__check_view(cluster, node);
}

/* Takes, notes and checks a step's outputs; then its messages leave. A step
 * that has failed with a violation is only noted, for the explanation. */
static void take_step(struct sim_cluster *cluster, struct sim_observation *seen,
                      bool has_failed)
{
    uint32_t node = seen->node;
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t applied_before = machine->last_applied;
    struct taken taken = {.answer = false};
    seen->tip_after = seen->tip_before;
    if (!has_failed) {
        if (seen->outputs->count > 0) {
            taken = take_outputs(cluster, node, seen->input, *seen->outputs);
        }
        if (!taken.answer && needs_answer(seen->input) &&
            !machine->stopped_by_disk) {
            report_no_answer(cluster, node, seen->input);
        }
        cluster__complete_view(cluster, node, seen->before, seen->outputs);
        seen->kinds = taken.kinds;
        seen->tip_after = machine->tip;
    }
    seen->members = cluster__note_step(cluster, seen);
    const struct sim_write *kept =
        has_failed ? NULL
                   : cluster__keep_hard_state(cluster, node, seen->outputs);
    if (machine->store != NULL && !has_failed) {
        machine->exempt.failed_write =
            machine->kernel != NULL &&
            sim_kernel_had_disk_error(machine->kernel);
        machine->exempt.ended = machine->stopped_by_disk;
        if (machine->exempt.failed_write || machine->exempt.ended) {
            observers__exempt(cluster, node);
        }
        cluster__take_data(cluster, seen);
    }
    bool stops_later = machine->stopped_by_disk && machine->kernel == NULL &&
                       seen->input->kind != SIM_INPUT_FAILED;
    if (stops_later || stops_midway(machine, seen->outputs)) {
        machine->exempt.failed_call = true;
        machine->exempt.ended = true;
        observers__exempt(cluster, node);
    }
    observers__step(cluster, seen);
    if (has_failed) {
        return;
    }
    if (kept != NULL) {
        observers__hard_state_written(cluster, node, kept->id);
    }
    take_sends(cluster, node, seen->outputs, taken.sends);
    if (machine->kernel != NULL && machine->stopped_by_disk) {
        step_of(cluster)->response =
            (struct sim_admin_response){.reason = SIM_LATER};
        cluster__go_down_on_disk_error(cluster, node);
        return;
    }
    if (stops_later) {
        cluster__go_down_on_call_error(cluster, node,
                                       stops_midway(machine, seen->outputs));
        return;
    }
    if (machine->kernel != NULL) {
        taken.sends += cluster__end_kernel_step(cluster, seen);
        cluster__handle_exit(cluster, node);
    }
    if (machine->ticks_to_skip > 0 && seen->input->kind == SIM_INPUT_TIMER) {
        cluster__skip_tick(cluster, node, taken.sends > 0);
    }
    if (machine->last_applied > applied_before) {
        cluster__plan_snapshot(cluster, node);
    }
}

void cluster__step(struct sim_cluster *cluster, uint32_t node,
                   struct sim_input *input)
{
    struct cluster_step *step = step_of(cluster);
    struct sim_machine *machine = &cluster->machines[node];
    assert(machine->node != NULL);
    struct sim_view before = machine->view;
    struct sim_outputs outputs = {NULL, 0};
    input->now_us = local_now_us(cluster, machine);
    cluster->step++;
    if (cluster->recording != NULL) {
        record_step(cluster, node, input);
    }
    struct sim_observation seen = {.step = cluster->step,
                                   .time_us = cluster->now_us,
                                   .node = node,
                                   .input = input,
                                   .outputs = &outputs,
                                   .before = &before,
                                   .after = &machine->view,
                                   .tip_before = machine->tip};
    if (step->delivered != NULL) {
        seen.message = &step->delivered->message;
        seen.posted_us = step->delivered->posted_us;
    }
    /* The hash is one long chain: begun here, its first part goes on while the
     * processor is at the node's step. */
    observers__begin_step(cluster, &seen);
    bool is_prompted = world_of(cluster)->pile.is_open &&
                       input->kind != SIM_INPUT_MESSAGE &&
                       input->kind != SIM_INPUT_WRITTEN;
    uint32_t n_before = is_prompted ? sim_packets_count(cluster->packets) : 0;
    bool has_failed = !call_node(cluster, node, input, &outputs);
    if (has_failed && cluster->contract[0] != '\0') {
        observers__drop_step(cluster);
    } else {
        take_step(cluster, &seen, has_failed);
    }
    if (is_prompted && sim_packets_count(cluster->packets) > n_before) {
        world_of(cluster)->pile.n_prompted +=
            sim_packets_count(cluster->packets) - n_before;
    }
}

struct sim_admin_response sim_cluster_administer(struct sim_cluster *cluster,
                                                 uint32_t node,
                                                 struct sim_input *input)
{
    struct cluster_step *step = step_of(cluster);
    assert(sim_cluster_runs(cluster, node));
    assert(is_admin_request(input));
    step->response = (struct sim_admin_response){.reason = SIM_LATER};
    if (input->kind == SIM_INPUT_CHANGE && cluster->traits.hides_role) {
        step->response = cluster__admin_change(cluster, node, input);
    } else {
        cluster__step(cluster, node, input);
    }
    if (input->kind == SIM_INPUT_CHANGE && step->response.accepted) {
        cluster->counts.changes++;
    }
    return step->response;
}
