#include "sim/engine/world/observers.h"

#include <string.h>

#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/survivable.h"
#include "sim/engine/world/cluster_internal.h"
#include "sim/explain/trace/contents.h"
#include "sim/explain/trace/disk_errors.h"
#include "sim/explain/trace/listener.h"
#include "sim/explain/trace/operations.h"

static struct sim_trace_moment now(const struct sim_cluster *cluster)
{
    return (struct sim_trace_moment){cluster->step, cluster->now_us};
}

/* Returns whether a node answers reads by lease. */
static bool has_leases(const struct sim_scenario *scenario)
{
    bool has = false;
    for (uint32_t node = 1; node <= scenario->nodes; node++) {
        has = has || sim_scenario_raft(scenario, node)->lease_reads;
    }
    return has;
}

void observers__new(struct sim_cluster *cluster,
                    const struct sim_run_options *options)
{
    const struct sim_scenario *scenario = cluster->scenario;
    cluster->trace =
        sim_trace_new(cluster->type, options->trace, options->trace_from_step);
    sim_trace_set_format(cluster->trace, options->trace_format);
    sim_trace_set_watcher(cluster->trace, options->watcher);
    if (options->unhashed) {
        sim_trace_leave_unhashed(cluster->trace);
    }
    sim_trace_run(cluster->trace,
                  &(struct sim_trace_run){.scenario = scenario,
                                          .seed = options->seed,
                                          .members = &cluster->initial});
    if (!options->checks) {
        return;
    }
    cluster->checker =
        sim_checker_new(cluster->tree, cluster->memberships, cluster->n);
    sim_checker_set_type(cluster->checker, options->node_type);
    cluster->survived = sim_checker_survive(
        cluster->checker, (struct sim_continuation){scenario->continue_after,
                                                    scenario->continue_at});
    cluster->situations = sim_situations_new(
        cluster->tree, cluster->memberships, cluster->n, has_leases(scenario));
    if (scenario->expect.keeps_promises) {
        world_of(cluster)->settings =
            sim_settings_new(cluster->checker, cluster->type);
    }
    if (options->explain || scenario->expect.keeps_rules) {
        cluster->recorder =
            sim_recorder_new(cluster->tree, cluster->memberships, cluster->n,
                             has_leases(scenario));
        cluster->recorder->is_shown = options->explain;
        cluster->recorder->survived = cluster->survived;
        cluster->recorder->only_rule = scenario->only_rule;
        for (uint32_t node = 1; node <= cluster->n; node++) {
            sim_recorder_set_node(cluster->recorder, node, cluster->type,
                                  sim_scenario_raft(scenario, node));
        }
    }
}

void observers__free(struct sim_cluster *cluster)
{
    sim_settings_free(world_of(cluster)->settings);
    sim_checker_free(cluster->checker);
    sim_situations_free(cluster->situations);
    sim_trace_free(cluster->trace);
    sim_recorder_free(cluster->recorder);
}

void sim_cluster_drop_coverage(struct sim_cluster *cluster)
{
    sim_situations_free(cluster->situations);
    cluster->situations = NULL;
}

static void record_time(struct sim_cluster *cluster)
{
    if (cluster->checker != NULL) {
        sim_checker_set_time(cluster->checker, cluster->step, cluster->now_us);
    }
    if (cluster->recorder != NULL) {
        sim_recorder_set_time(cluster->recorder, cluster->step,
                              cluster->now_us);
    }
}

void sim_cluster_set_time(struct sim_cluster *cluster, uint64_t time_us)
{
    cluster->now_us = time_us;
    record_time(cluster);
}

/* --- steps --------------------------------------------------------------- */

/* Returns whether the node was given this image, of its own state machine, in
 * this step. */
static bool is_given(const struct sim_input *input,
                     const struct sim_snapshot *snapshot)
{
    return input->kind == SIM_INPUT_SNAPSHOT &&
           input->snapshot.index == snapshot->position.index &&
           input->snapshot.size == snapshot->image_size &&
           (snapshot->image_size == 0 ||
            memcmp(input->snapshot.image, snapshot->image,
                   snapshot->image_size) == 0);
}

/* Checks the image of the step's snapshot before any node restores it.
 * Witnesses have none. */
static void check_image(struct sim_cluster *cluster, uint32_t node,
                        const struct sim_input *input,
                        const struct sim_snapshot *snapshot)
{
    if (snapshot->image_size == 0 || snapshot->position.index == 0) {
        return;
    }
    if (is_given(input, snapshot)) {
        sim_checker_image(cluster->checker, node, snapshot->position.index,
                          NULL);
        return;
    }
    struct sim_kv *kv = sim_kv_new();
    sim_kv_restore(kv, snapshot->image, snapshot->image_size);
    uint64_t state = sim_kv_hash(kv);
    sim_kv_free(kv);
    sim_checker_image(cluster->checker, node, snapshot->position.index, &state);
}

/* Checks the step's last snapshot, which stands for the log `tip`. */
static void check_snapshot(struct sim_cluster *cluster, uint32_t node,
                           const struct sim_input *input,
                           const struct sim_outputs *outputs, sim_tip tip)
{
    const struct sim_node_type *type = cluster->type;
    for (size_t i = outputs->count; i-- > 0;) {
        const struct sim_output *output = &outputs->items[i];
        if (output->kind == SIM_OUTPUT_WRITE && output->write.has_snapshot) {
            const struct sim_snapshot *snapshot = &output->write.snapshot;
            struct sim_configuration members;
            bool readable = type->snapshot_configuration != NULL &&
                            type->snapshot_configuration(
                                snapshot->meta, snapshot->meta_size, &members);
            sim_checker_snapshot(cluster->checker, node, tip,
                                 readable ? &members : NULL);
            check_image(cluster, node, input, snapshot);
            return;
        }
    }
}

/* Checks what the step made of the state machine. */
static void check_state(struct sim_cluster *cluster, uint32_t node)
{
    struct cluster_step *step = step_of(cluster);
    if (step->restored) {
        sim_checker_restored(cluster->checker, node, step->restored_tip,
                             step->restored_state);
    }
    if (step->n_states == 0) {
        return;
    }
    uint64_t first = cluster->machines[node].last_applied + 1 - step->n_states;
    for (size_t i = 0; i < step->n_states; i++) {
        sim_checker_state(cluster->checker, node, first + i, step->states[i]);
    }
}

void observers__begin_step(struct sim_cluster *cluster,
                           const struct sim_observation *seen)
{
    sim_trace_begin_step(cluster->trace, seen);
}

void observers__drop_step(struct sim_cluster *cluster)
{
    sim_trace_drop_step(cluster->trace);
}

/* Returns whether the disk has failed a call since the node's last step. */
static bool take_disk_error(struct sim_machine *machine)
{
    uint64_t before = machine->n_disk_errors;
    machine->n_disk_errors = sim_kernel_disk_errors(machine->kernel);
    return machine->n_disk_errors > before;
}

void observers__step(struct sim_cluster *cluster,
                     const struct sim_observation *seen)
{
    struct cluster_step *step = step_of(cluster);
    struct sim_machine *machine = &cluster->machines[seen->node];
    bool has_disk_error = machine->kernel != NULL && take_disk_error(machine);
    if (has_disk_error) {
        sim_trace_note_disk_error(cluster->trace, seen->step);
    }
    sim_trace_step(cluster->trace, seen);
    if (cluster->checker == NULL) {
        return;
    }
    if (cluster->recorder != NULL) {
        const struct sim_packet *packet = step->delivered;
        sim_recorder_step(cluster->recorder, seen,
                          packet == NULL ? REC_NONE : packet->recorded);
        if (has_disk_error) {
            sim_recorder_note_disk_error(cluster->recorder, seen->node);
        }
    }
    sim_checker_step(cluster->checker, seen);
    if (cluster->situations != NULL) {
        sim_situations_step(cluster->situations, seen);
    }
    if (machine->exempt.failed_call && machine->exempt.ended) {
        cluster->counts.stopped_steps++;
    } else if (world_of(cluster)->settings != NULL) {
        sim_settings_step(world_of(cluster)->settings, seen);
    }
    if (step->snapshot_tip != SIM_NO_TIP) {
        check_snapshot(cluster, seen->node, seen->input, seen->outputs,
                       step->snapshot_tip);
    }
    check_state(cluster, seen->node);
}

/* --- nodes --------------------------------------------------------------- */

void observers__start(struct sim_cluster *cluster, uint32_t node,
                      const struct sim_image *image)
{
    struct sim_machine *machine = &cluster->machines[node];
    machine->n_disk_errors = 0;
    if (sim_trace_wants_records(cluster->trace)) {
        sim_trace_life(cluster->trace, now(cluster),
                       &(struct sim_trace_life){.node = node,
                                                .life = machine->incarnation,
                                                .image = image,
                                                .view = &machine->view,
                                                .members = &machine->members});
    }
    record_time(cluster);
    if (cluster->checker != NULL) {
        /* A hidden log has no changes of the members. */
        sim_checker_boot(cluster->checker, node, machine->tip,
                         image->hard_state, &machine->view,
                         cluster->traits.hides_role ? &cluster->initial
                                                    : &machine->members);
        if (cluster->situations != NULL) {
            sim_situations_boot(cluster->situations, node, cluster->now_us,
                                machine->tip, image->hard_state, &machine->view,
                                &machine->members);
        }
    }
    if (world_of(cluster)->settings != NULL) {
        sim_settings_boot(world_of(cluster)->settings, node, machine->options,
                          &machine->view, &machine->members);
    }
    if (cluster->recorder != NULL) {
        sim_recorder_set_node(cluster->recorder, node, cluster->type,
                              machine->options);
        sim_recorder_boot(cluster->recorder, node, machine->tip,
                          image->hard_state, &machine->view,
                          machine->first_index);
    }
}

void observers__exempt(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_node_exemptions exempt = cluster->machines[node].exempt;
    if (cluster->checker != NULL && exempt.failed_write) {
        sim_checker_disk_failed(cluster->checker, node);
    }
    if (cluster->recorder != NULL) {
        sim_recorder_exempt(cluster->recorder, node, exempt);
    }
}

void observers__call_failed(struct sim_cluster *cluster, uint32_t node,
                            uint32_t down_peer)
{
    observers__exempt(cluster, node);
    if (world_of(cluster)->settings != NULL) {
        sim_settings_call_failed(world_of(cluster)->settings, node, down_peer);
    }
}

void observers__leader(struct sim_cluster *cluster, uint32_t node,
                       uint64_t term)
{
    sim_trace_leader(cluster->trace, cluster->now_us, node, term);
}

void observers__claim(struct sim_cluster *cluster, uint32_t node, uint64_t term,
                      uint64_t time_us)
{
    if (cluster->checker != NULL) {
        record_time(cluster);
        sim_checker_claim(cluster->checker, node, term, time_us);
    }
}

void observers__unshown_votes(struct sim_cluster *cluster, uint32_t node,
                              struct sim_unshown_votes votes)
{
    for (size_t i = 0; cluster->checker != NULL && i < votes.count; i++) {
        sim_checker_unshown_vote(cluster->checker, node, votes.items[i]);
    }
    if (cluster->recorder != NULL) {
        sim_recorder_unshown_log(cluster->recorder, node,
                                 votes.has_unshown_log);
    }
}

void observers__crash(struct sim_cluster *cluster, uint32_t node)
{
    if (cluster->situations != NULL) {
        sim_situations_crash(cluster->situations, node);
    }
    if (cluster->recorder != NULL) {
        sim_recorder_crash(cluster->recorder, node,
                           cluster->machines[node].stopped_by_disk);
    }
}

void observers__down(struct sim_cluster *cluster, uint32_t node)
{
    sim_trace_crash(cluster->trace, now(cluster), node);
    if (cluster->checker != NULL) {
        sim_checker_crash(cluster->checker, node);
    }
}

void observers__clock_jump(struct sim_cluster *cluster, uint32_t node)
{
    if (cluster->situations != NULL) {
        sim_situations_jump(cluster->situations, node, cluster->now_us);
    }
}

void observers__client(struct sim_cluster *cluster,
                       const struct sim_client_action *action)
{
    sim_trace_operation_of(cluster->trace, now(cluster), action,
                           world_of(cluster)->faults->action);
    if (cluster->recorder != NULL) {
        sim_recorder_operation(cluster->recorder, action);
    }
}

void observers__client_packet(struct sim_cluster *cluster, uint32_t program,
                              const struct sim_packet *packet)
{
    bool is_request = packet->from > cluster->n;
    sim_trace_client_packet(cluster->trace, cluster->now_us, program,
                            is_request ? packet->to : packet->from, is_request,
                            packet->bytes, packet->size);
}

void observers__client_exit(struct sim_cluster *cluster, uint32_t program,
                            const struct sim_client_step *step)
{
    if (cluster->checker != NULL) {
        sim_checker_client_exit(cluster->checker, program, step);
    }
}

/* --- disks --------------------------------------------------------------- */

void observers__preload(struct sim_cluster *cluster, uint32_t node, sim_tip log,
                        struct sim_hard_state hard_state)
{
    if (cluster->checker != NULL) {
        sim_checker_durable(cluster->checker, node, log, hard_state);
    }
}

static inline void show_disk(struct sim_cluster *cluster, uint32_t node,
                             bool has_lost)
{
    if (cluster->checker == NULL) {
        return;
    }
    const struct sim_disk *disk = cluster->machines[node].disk;
    sim_tip tip = sim_disk_log(disk);
    struct sim_hard_state hard_state = sim_disk_hard_state(disk);
    if (has_lost) {
        sim_checker_lose(cluster->checker, node, tip, hard_state);
    } else {
        record_time(cluster);
        sim_checker_durable(cluster->checker, node, tip, hard_state);
    }
    if (cluster->situations != NULL) {
        sim_situations_durable(cluster->situations, node, tip, hard_state);
    }
    if (cluster->recorder != NULL) {
        sim_recorder_durable(cluster->recorder, node, tip, hard_state);
    }
}

void observers__disk(struct sim_cluster *cluster, uint32_t node)
{
    show_disk(cluster, node, false);
}

void observers__recovery(struct sim_cluster *cluster, uint32_t node,
                         sim_tip tip, struct sim_hard_state hard_state)
{
    if (cluster->checker != NULL) {
        record_time(cluster);
        const struct sim_kernel *kernel = cluster->machines[node].kernel;
        if (kernel != NULL && sim_kernel_damage_read(kernel) != NULL) {
            sim_checker_forgive(cluster->checker, node, tip);
        }
        sim_checker_recover(cluster->checker, node, tip, hard_state);
    }
    if (cluster->situations != NULL) {
        sim_situations_durable(cluster->situations, node, tip, hard_state);
    }
}

bool observers__unknown_snapshot(struct sim_cluster *cluster, uint32_t node,
                                 struct sim_position last, uint64_t term)
{
    if (cluster->checker == NULL || last.index == 0) {
        return true;
    }
    record_time(cluster);
    return sim_checker_unknown_snapshot(cluster->checker, node, last, term);
}

void observers__loss(struct sim_cluster *cluster, uint32_t node)
{
    show_disk(cluster, node, true);
}

void observers__write(struct sim_cluster *cluster, uint32_t node,
                      sim_tip before, const struct sim_disk_write *write)
{
    if (sim_trace_wants_records(cluster->trace)) {
        struct sim_trace_durable durable = {
            .node = node,
            .write_id = write->id,
            .crash = cluster->machines[node].node == NULL,
            .hard_state = write->has_hard_state,
            .snapshot = write->snapshot != SIM_NO_SNAPSHOT,
            .truncated = write->base != before,
            .dropped = write->drop_before > 0,
            .n_entries =
                sim_log_tree_position(cluster->tree, write->tip).index -
                sim_log_tree_position(cluster->tree, write->base).index,
        };
        sim_trace_durable(cluster->trace, now(cluster), &durable);
    }
    observers__disk(cluster, node);
}

void observers__hard_state_written(struct sim_cluster *cluster, uint32_t node,
                                   uint64_t write_id)
{
    struct sim_trace_durable durable = {
        .node = node, .write_id = write_id, .hard_state = true};
    sim_trace_durable(cluster->trace, now(cluster), &durable);
}

void observers__corruption(struct sim_cluster *cluster, uint32_t node,
                           bool is_corrupted)
{
    if (cluster->situations != NULL) {
        sim_situations_rot(cluster->situations, node, is_corrupted);
    }
}

void observers__read_back(struct sim_cluster *cluster, uint32_t node,
                          bool is_torn, bool is_corrupted)
{
    if (cluster->situations != NULL) {
        struct sim_situation_start start = {
            .torn = is_torn,
            .rotten = is_corrupted,
            .void_log = sim_disk_log_is_void(cluster->machines[node].disk)};
        sim_situations_start(cluster->situations, node, &start);
    }
}

/* --- messages ------------------------------------------------------------ */

/* A stream has no messages whose fields could be summed up, so more of its data
 * is kept than a line of the trace has. */
static void describe_packet(struct sim_text *line,
                            const struct sim_cluster *cluster,
                            const struct sim_packet *packet)
{
    if (cluster->traits.makes_calls &&
        sim_kernel_is_packet(packet->bytes, packet->size)) {
        sim_kernel_describe(line, packet->bytes, packet->size,
                            (size_t)2 * SIM_KERNEL_PREVIEW_SIZE);
    } else {
        sim_trace_add_contents(line, cluster->type, packet->bytes, packet->size,
                               packet->message.place);
    }
}

SIM_RARE static void record_packet(const struct sim_cluster *cluster,
                                   const struct sim_packet *packet,
                                   bool is_loss)
{
    char text[2 * SIM_DESCRIPTION_SIZE];
    struct sim_text line = sim_text_in(text, sizeof text);
    bool keeps_contents = cluster->recorder->keeps_contents;
    if (packet->from > cluster->n || packet->to > cluster->n) {
        return; /* One end is a client program. */
    }
    if (keeps_contents) {
        describe_packet(&line, cluster, packet);
    }
    sim_recorder_packet(
        cluster->recorder,
        (struct rec_packet){.from = (uint8_t)packet->from,
                            .to = (uint8_t)packet->to,
                            .is_loss = is_loss,
                            .is_of_kernel = packet->recorded == REC_NONE,
                            .granted = packet->message.granted,
                            .has_entries = packet->message.n_entries > 0,
                            .kind = packet->message.kind},
        keeps_contents ? text : NULL);
}

void observers__send(struct sim_cluster *cluster, struct sim_packet *packet)
{
    if (world_of(cluster)->settings != NULL) {
        sim_settings_send(world_of(cluster)->settings, packet->from, packet->to,
                          &packet->message);
    }
    if (cluster->recorder != NULL) {
        packet->recorded = sim_recorder_send(cluster->recorder, packet->from,
                                             packet->to, &packet->message);
    }
}

void observers__leave(struct sim_cluster *cluster,
                      const struct sim_packet *packet)
{
    uint32_t from = packet->from;
    uint32_t to = packet->to;
    sim_trace_leave(cluster->trace, now(cluster), from, to, packet->bytes,
                    packet->size);
    if (cluster->recorder != NULL && packet->recorded != REC_NONE) {
        sim_recorder_leaves(cluster->recorder, packet->recorded);
    }
    if (cluster->recorder != NULL && cluster->recorder->is_shown) {
        record_packet(cluster, packet, false);
    }
    /* The kernel of a killed process still sends. */
    if (cluster->checker != NULL && cluster->machines[from].node != NULL) {
        sim_checker_send_given(cluster->checker, from, to, &packet->message,
                               packet->given_term);
        if (cluster->situations != NULL) {
            sim_situations_send(cluster->situations, from, to,
                                &packet->message);
        }
    }
}

void observers__outcome(struct sim_cluster *cluster,
                        const struct sim_packet *packet,
                        enum observed_outcome outcome)
{
    static const char *const names[] = {
        [OBSERVED_LOST] = "lost",
        [OBSERVED_LOST_IN_FLIGHT] = "lost on the way",
        [OBSERVED_FOUND_DOWN] = "arrives while the node is down",
        [OBSERVED_ABSORBED] = "is handled by the kernel alone",
        [OBSERVED_DOUBLED] = "doubled",
        [OBSERVED_HELD] = "held",
        [OBSERVED_RELEASED] = "released",
    };
    bool is_lost =
        outcome == OBSERVED_LOST || outcome == OBSERVED_LOST_IN_FLIGHT;
    bool is_cut =
        is_lost && cluster->situations != NULL &&
        sim_network_is_blocked(cluster->network, packet->from, packet->to);
    if (is_cut) {
        sim_situations_cut(cluster->situations, packet->from, packet->to);
    }
    if (cluster->recorder != NULL && packet->recorded != REC_NONE) {
        if (is_lost) {
            sim_recorder_lost(cluster->recorder, packet->recorded,
                              is_cut ? REC_LOST_BY_CUT : REC_LOST_BY_CHANCE);
        } else if (outcome == OBSERVED_ABSORBED) {
            sim_recorder_lost(cluster->recorder, packet->recorded,
                              REC_DISCARDED);
        } else if (outcome == OBSERVED_FOUND_DOWN) {
            sim_recorder_lost(cluster->recorder, packet->recorded,
                              REC_RECEIVER_DOWN);
        }
    }
    if (cluster->recorder != NULL && cluster->recorder->is_shown &&
        (is_lost || outcome == OBSERVED_FOUND_DOWN)) {
        record_packet(cluster, packet, true);
    }
    sim_trace_message(cluster->trace, cluster->now_us, packet->from, packet->to,
                      packet->bytes, packet->size, names[outcome]);
    if (outcome == OBSERVED_DOUBLED) {
        sim_trace_doubled(cluster->trace);
    }
}

/* --- the past ------------------------------------------------------------ */

bool observers__need_all(const struct sim_cluster *cluster)
{
    return cluster->recorder != NULL ||
           (cluster->checker != NULL &&
            sim_checker_violation(cluster->checker) != NULL);
}

void observers__add_tips(const struct sim_cluster *cluster,
                         const struct sim_set *gone, struct sim_tips *live,
                         struct sim_tips *asked)
{
    if (cluster->checker != NULL) {
        sim_checker_tips(cluster->checker, gone, live, asked);
        if (cluster->situations != NULL) {
            sim_situations_tips(cluster->situations, gone, live);
        }
    }
}

sim_tip observers__reclaimable(const struct sim_cluster *cluster, sim_tip tip,
                               uint64_t index, const struct sim_set *gone)
{
    if (cluster->checker == NULL) {
        return sim_log_tree_ancestor(cluster->tree, tip, index);
    }
    index = sim_checker_bound(cluster->checker, index, gone);
    return index == 0 ? SIM_NO_TIP
                      : sim_checker_committed_tip(cluster->checker, index);
}

void observers__reclaim(struct sim_cluster *cluster, uint64_t index,
                        const struct sim_set *gone,
                        const struct sim_configuration *held[2])
{
    if (cluster->checker != NULL) {
        sim_checker_rulers(cluster->checker, held);
        sim_checker_reclaim(cluster->checker, index, gone);
    }
}

/* --- events --------------------------------------------------------------- */

bool sim_cluster_is_observed(const struct sim_cluster *cluster)
{
    return cluster->recorder != NULL || sim_trace_wants_text(cluster->trace) ||
           sim_trace_has_listener(cluster->trace);
}

void sim_cluster_report(struct sim_cluster *cluster,
                        const struct sim_world_event *event)
{
    struct sim_world_event copy = *event;
    copy.origin =
        copy.origin != NULL ? copy.origin : world_of(cluster)->faults->action;
    if (cluster->recorder != NULL) {
        sim_recorder_event(cluster->recorder, &copy);
    }
    sim_trace_world_event(cluster->trace, cluster->now_us, &copy);
}

void sim_cluster_report_node(struct sim_cluster *cluster,
                             enum sim_world_event_kind kind, uint32_t node)
{
    SIM_REPORT(cluster, kind, .node = node);
}
