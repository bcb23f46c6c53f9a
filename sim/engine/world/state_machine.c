/* Runs a node's key-value state machine: checks and applies entries, and takes
 * and restores snapshots. */
#include <inttypes.h>

#include "sim/checks/model/phrases.h"
#include "sim/configuration.h"
#include "sim/engine/world/cluster_internal.h"

/* Marks the state as unknown, because its entries have no payload. */
static void lose_state(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    machine->lacks_state = true;
    sim_kv_clear(machine->kv);
    step_of(cluster)->n_states = 0;
}

/* Returns whether the node is a witness, and notes a violation if it is not. */
static bool may_lack_state(struct sim_cluster *cluster, uint32_t node,
                           enum sim_check check, uint64_t index)
{
    if (sim_set_has(&cluster->witnesses, node)) {
        return true;
    }
    sim_cluster_violate(
        cluster, check,
        "node %u: %s %" PRIu64 ", but the node is not a witness", node,
        check == SIM_CHECK_APPLY_WITHOUT_PAYLOAD
            ? "APPLY without the payload of entry"
            : "RESTORE without a state up to",
        index);
    return false;
}

static void restore_image(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_output *output)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t index = output->restore.position.index;
    machine->lacks_state = false;
    step_of(cluster)->n_states = 0;
    if (output->restore.size == 0 && index == 0) {
        sim_kv_clear(machine->kv);
        return;
    }
    if (output->restore.size == 0) {
        if (may_lack_state(cluster, node, SIM_CHECK_RESTORE_WITHOUT_PAYLOAD,
                           index)) {
            lose_state(cluster, node);
        }
        return;
    }
    if (!sim_kv_restore(machine->kv, output->restore.image,
                        output->restore.size)) {
        sim_cluster_violate(
            cluster, SIM_CHECK_RESTORE_UNREADABLE_IMAGE,
            "node %u: RESTORE up to %" PRIu64
            " with %zu bytes that are not an image of the state machine",
            node, index, output->restore.size);
    }
}

/* Returns false if the node promises to apply only durable entries, and its
 * disk lacks the log that ends at `tip`. */
static bool may_apply_up_to(const struct sim_cluster *cluster, uint32_t node,
                            sim_tip tip)
{
    return !sim_cluster_can(cluster, SIM_FEATURE_APPLIES_DURABLE) ||
           sim_log_tree_contains(
               cluster->tree, sim_disk_log(cluster->machines[node].disk), tip);
}

/* Returns whether an entry applied out of order is left to the checker. In a
 * program it is the Raft's doing, not an adapter's, and so a violation. */
static bool checker_reports_order(const struct sim_cluster *cluster)
{
    return cluster->checker != NULL &&
           (cluster->traits.chooses_apply_order ||
            (cluster->type->assumes & SIM_ASSUMES_OWN_APPLY_ORDER) != 0);
}

void cluster__take_restore(struct sim_cluster *cluster, uint32_t node,
                           const struct sim_input *input,
                           const struct sim_output *output)
{
    struct cluster_step *step = step_of(cluster);
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_position position = output->restore.position;
    sim_tip tip = cluster__find_log(cluster, node, position);
    if (position.index < machine->last_applied) {
        if (checker_reports_order(cluster)) {
            return;
        }
        sim_cluster_violate(cluster, SIM_CHECK_RESTORE_WENT_BACK,
                            "node %u: RESTORE up to %" PRIu64
                            ", but the node has already applied up to %" PRIu64,
                            node, position.index, machine->last_applied);
        return;
    }
    if (tip == SIM_NO_TIP) {
        sim_cluster_violate(
            cluster, SIM_CHECK_RESTORE_OF_UNKNOWN_LOG,
            "node %u: it restored a snapshot up to %s, which is not in any log",
            node, sim_phrase_entry(position).text);
        return;
    }
    if (!may_apply_up_to(cluster, node, tip)) {
        sim_cluster_violate(cluster, SIM_CHECK_RESTORE_BEFORE_DURABLE,
                            "node %u: RESTORE up to entry %" PRIu64
                            " of term %" PRIu64
                            ", which is not durable on the node's disk",
                            node, position.index, position.term);
        return;
    }
    if (machine->host != NULL) {
        host__work(cluster, node, output);
    }
    restore_image(cluster, node, output);
    machine->last_applied = position.index;
    step->restored = !machine->lacks_state;
    step->restored_tip = tip;
    step->restored_state = sim_kv_hash(machine->kv);
    if (!machine->lacks_state &&
        sim_kv_applied(machine->kv) != position.index) {
        machine->lacks_state =
            true; /* the state is of another index: see the hash */
    }
    cluster__skip_commands(cluster, node, position.index);
    if (input->kind != SIM_INPUT_START) {
        cluster->counts.installs++;
        NOTE_EVENT(cluster, SIM_EVENT_RESTORED, .node = node,
                   .index = position.index);
    }
}

static void apply_entry(struct sim_cluster *cluster, uint32_t node,
                        uint64_t index, const struct sim_entry *entry)
{
    struct cluster_step *step = step_of(cluster);
    struct sim_machine *machine = &cluster->machines[node];
    if (entry->omitted && !machine->lacks_state &&
        may_lack_state(cluster, node, SIM_CHECK_APPLY_WITHOUT_PAYLOAD, index)) {
        lose_state(cluster, node);
    }
    if (machine->lacks_state) {
        cluster__respond_to_commands(cluster, node, index, entry, NULL);
        return;
    }
    struct sim_kv_result result = sim_kv_apply(machine->kv, index, entry);
    step->states[step->n_states] = sim_kv_hash(machine->kv);
    step->n_states++;
    if (machine->commands_count + machine->n_unindexed > 0) { /* a leader */
        cluster__respond_to_commands(cluster, node, index, entry, &result);
    }
}

void cluster__take_apply(struct sim_cluster *cluster, uint32_t node,
                         const struct sim_output *output)
{
    struct cluster_step *step = step_of(cluster);
    struct sim_machine *machine = &cluster->machines[node];
    if (output->apply.first_index != machine->last_applied + 1) {
        if (checker_reports_order(cluster)) {
            return;
        }
        sim_cluster_violate(cluster, SIM_CHECK_APPLY_OUT_OF_ORDER,
                            "node %u: APPLY begins at %" PRIu64
                            ", but the node has applied up to %" PRIu64,
                            node, output->apply.first_index,
                            machine->last_applied);
        return;
    }
    uint64_t last = machine->last_applied + output->apply.n_entries;
    sim_tip tip = sim_log_tree_ancestor(cluster->tree, machine->tip, last);
    if (tip != SIM_NO_TIP && !may_apply_up_to(cluster, node, tip)) {
        sim_cluster_violate(cluster, SIM_CHECK_APPLY_BEFORE_DURABLE,
                            "node %u: APPLY up to %" PRIu64
                            ", which is not durable on the node's disk",
                            node, last);
        return;
    }
    if (machine->host != NULL) {
        host__work(cluster, node, output);
    }
    step->states = sim_grow(step->states, &step->states_capacity,
                            step->n_states + output->apply.n_entries,
                            sizeof *step->states);
    for (uint32_t i = 0; i < output->apply.n_entries; i++) {
        machine->last_applied++;
        apply_entry(cluster, node, machine->last_applied,
                    &output->apply.entries[i]);
    }
}

bool sim_cluster_compact(struct sim_cluster *cluster, uint32_t node,
                         uint64_t keep)
{
    struct world *world = world_of(cluster);
    struct sim_machine *machine = &cluster->machines[node];
    if (!sim_cluster_runs(cluster, node) ||
        !sim_cluster_can(cluster, SIM_FEATURE_SNAPSHOTS) ||
        (machine->last_applied <= machine->snapshot_index &&
         !cluster->traits.hides_commits) ||
        (machine->host != NULL && machine->host->state.is_saving)) {
        return false;
    }
    uint64_t index = machine->last_applied;
    struct sim_input input = {.kind = SIM_INPUT_SNAPSHOT};
    input.snapshot.index = index;
    input.snapshot.keep_from = keep < index ? index + 1 - keep : 1;
    if (!machine->lacks_state) {
        size_t size = sim_kv_image_size(machine->kv);
        world->image = sim_grow(world->image, &world->image_capacity, size, 1);
        sim_kv_image(machine->kv, world->image);
        input.snapshot.image = world->image;
        input.snapshot.size = size;
    }
    if (machine->host == NULL || !host__defer_snapshot(cluster, node, &input)) {
        cluster__step(cluster, node, &input);
    }
    return true;
}

static bool is_compaction_due(const struct sim_cluster *cluster, uint32_t node)
{
    const struct sim_machine *machine = &cluster->machines[node];
    uint64_t every = cluster->scenario->snapshots.every;
    return every > 0 && machine->last_applied >= machine->snapshot_index &&
           machine->last_applied - machine->snapshot_index >= every &&
           sim_cluster_can(cluster, SIM_FEATURE_SNAPSHOTS);
}

void cluster__plan_snapshot(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (!machine->compaction_asked && is_compaction_due(cluster, node)) {
        machine->compaction_asked = true;
        sim_event_queue_push(cluster->queue, cluster->now_us, SIM_QUEUE_COMPACT,
                             node, 0);
    }
}

void cluster__compact_event(struct sim_cluster *cluster,
                            const struct sim_event *event)
{
    struct sim_machine *machine = &cluster->machines[event->a];
    if (machine->node == NULL) {
        return;
    }
    machine->compaction_asked = false;
    if (cluster->traits.hides_commits || is_compaction_due(cluster, event->a)) {
        sim_cluster_compact(cluster, event->a,
                            cluster->scenario->snapshots.keep);
    }
}
