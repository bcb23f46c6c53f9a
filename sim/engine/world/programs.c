/* Handles nodes that run as child processes ("programs"): their starts,
 * failures and exits, and the data that they store and sync on their own. */
#include "sim/checks/safety/checker.h"
#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/store.h"

/* --- a start -------------------------------------------------------------- */

static struct sim_entry *read_log_up_to(const struct sim_logs *logs,
                                        struct sim_position last)
{
    const struct sim_cluster *cluster = logs->cluster;
    sim_tip tip = cluster__find_log(cluster, logs->node, last);
    if (tip == SIM_NO_TIP) {
        return NULL;
    }
    struct sim_entry *entries =
        sim_calloc((size_t)last.index + 1, sizeof *entries);
    for (uint64_t i = last.index; i > 0; i--) {
        entries[i - 1] = sim_log_tree_entry(cluster->tree, tip);
        tip = sim_log_tree_parent(cluster->tree, tip);
    }
    return entries;
}

static bool is_committed(const struct sim_logs *logs, struct sim_position entry)
{
    const struct sim_cluster *cluster = logs->cluster;
    for (uint32_t i = 1; i <= cluster->n; i++) {
        const struct sim_machine *machine = &cluster->machines[i];
        if (machine->node != NULL &&
            machine->view.commit_index >= entry.index) {
            sim_tip tip =
                sim_log_tree_ancestor(cluster->tree, machine->tip, entry.index);
            return tip != SIM_NO_TIP &&
                   sim_log_tree_position(cluster->tree, tip).term == entry.term;
        }
    }
    return false;
}

static bool is_for_candidate(const struct sim_logs *logs,
                             struct sim_hard_state vote, uint64_t first_term)
{
    const struct sim_cluster *cluster = logs->cluster;
    if (vote.vote == logs->node) {
        return cluster->highest_term < vote.term;
    }
    if (vote.vote == SIM_NONE || vote.vote > cluster->n) {
        return false;
    }
    const struct sim_machine *other = &cluster->machines[vote.vote];
    return other->view.hard_state.term == vote.term &&
           other->view.role != SIM_FOLLOWER &&
           other->campaigned_term < first_term;
}

/* Sets the simulated disk to the state that the program has recovered. */
static void take_recovered_state(struct sim_cluster *cluster, uint32_t node,
                                 const struct sim_image *found)
{
    sim_snapshot_number snapshot = SIM_NO_SNAPSHOT;
    sim_tip tip = SIM_ROOT;
    for (uint64_t i = 0; i < found->n_entries; i++) {
        tip = sim_log_tree_append(cluster->tree, tip, &found->entries[i], NULL);
        if (i + 1 == found->snapshot.position.index) {
            snapshot = sim_archive_put(cluster->archive, tip, &found->snapshot);
        }
    }
    sim_disk_preload(cluster->machines[node].disk, snapshot, tip,
                     found->hard_state);
    sim_archive_release(cluster->archive, snapshot);
    observers__recovery(cluster, node, tip, found->hard_state);
}

bool cluster__begin_program(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_image *image)
{
    if (cluster->type->program == NULL) {
        return false;
    }
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_program_start start = {
        .now_us = local_now_us(cluster, machine),
        .incarnation = machine->incarnation + 1,
        .is_upgraded = machine->runs_new_version,
        .first_members = cluster->traits.hides_role && machine->incarnation > 0
                             ? &machine->members
                             : &cluster->initial,
        .generation = cluster__n_rejoins(cluster, node),
        .usual = &cluster->scenario->raft,
        .snapshot_every = cluster->scenario->snapshots.every,
        .snapshot_keep = cluster->scenario->snapshots.keep,
        .image = image,
        .kernel = machine->kernel,
        .logs = {read_log_up_to, is_committed, is_for_candidate, cluster, node},
        .long_commands = world_of(cluster)->long_commands,
        .served = &cluster->counts.served,
        .longest_wait_us = &cluster->counts.longest_wait_us,
        .threads = &machine->threads,
        .exempt = &machine->exempt,
        .applies = &cluster->counts.applies};
    struct sim_image found;
    if (cluster->scenario->preempts &&
        cluster->now_us < cluster->scenario->duration_us) {
        start.preempts_until_us = sim_clock_local_from_virtual(
            &machine->clock, cluster->scenario->duration_us);
    }
    machine->exempt.exited = false;
    machine->threads = 0;
    if (machine->kernel != NULL) {
        cluster__update_day(cluster, node);
        machine->starting_until_us =
            cluster->now_us + cluster->scenario->raft.election_timeout_max_us;
    }
    if (machine->store != NULL) {
        start.data = sim_store_read(machine->store, &start.n_data);
    }
    if (!cluster->type->program->begin(machine->node, &start, &found)) {
        return false;
    }
    take_recovered_state(cluster, node, &found);
    return true;
}

/* --- a failure ------------------------------------------------------------ */

static enum sim_check check_of_end(const struct sim_program_end *end,
                                   bool cannot_restart)
{
    return end->crash[0] != '\0' ? SIM_CHECK_STEP_REFUSED_INPUT
           : cannot_restart      ? SIM_CHECK_CANNOT_RESTART
           : end->has_ended      ? SIM_CHECK_NODE_ENDED
           : end->is_invalid     ? SIM_CHECK_INVALID_STATE
                                 : SIM_CHECK_STEP_REFUSED_INPUT;
}

void cluster__take_failed_step(struct sim_cluster *cluster, uint32_t node,
                               bool is_start)
{
    const struct sim_machine *machine = &cluster->machines[node];
    const struct sim_node_type *type = cluster->type;
    const char *reason =
        type->reason != NULL ? type->reason(machine->node) : NULL;
    const struct sim_program_end end = type->program != NULL
                                           ? type->program->end(machine->node)
                                           : (struct sim_program_end){0};
    if (cluster->contract[0] != '\0' ||
        !observers__unknown_snapshot(cluster, node, end.snapshot,
                                     is_start ? 0 : end.term)) {
        return;
    }
    bool cannot_restart =
        machine->incarnation > 1 &&
        (is_start
             ? end.has_ended || end.is_invalid
             : end.has_ended && cluster->now_us < machine->starting_until_us);
    cluster->program_end = end;
    sim_cluster_violate(cluster, check_of_end(&end, cannot_restart),
                        "node %u: %s", node,
                        reason != NULL ? reason : "step() refused its input");
    if (cannot_restart) {
        cluster->headline =
            sim_phrase("Node %u cannot start after %s", node,
                       !machine->has_crashed              ? "it was stopped"
                       : cluster__loses_unsynced(cluster) ? "a power failure"
                                                          : "a crash");
    } else if (end.crash[0] != '\0') {
        cluster->headline = sim_phrase(
            "Node %u crashed: %s", node,
            end.crash_message[0] != '\0' ? end.crash_message : end.crash);
    } else if (end.is_silent) {
        cluster->headline = sim_phrase("A step of node %u does not end", node);
    }
}

/* --- an exit on purpose --------------------------------------------------- */

/* A program is back once it has stayed up for so many election timeouts. */
#define STABLE_TIMEOUTS 4u

/* Restarts it in an election timeout. It counts as up, to hide no stall. */
static void schedule_restart(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t timeout_us = cluster->scenario->raft.election_timeout_max_us;
    machine->stable_at_us =
        cluster->now_us + (1 + STABLE_TIMEOUTS) * timeout_us;
    sim_event_queue_push(cluster->queue, cluster->now_us + timeout_us,
                         SIM_QUEUE_EXITED, node, machine->incarnation);
}

void cluster__handle_exit(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_program_end end = cluster->type->program->end(machine->node);
    if (end.has_exited && !machine->exempt.exited) {
        machine->exempt.exited = true;
        machine->exits++;
        SIM_REPORT(cluster, SIM_WORLD_EXIT, .node = node,
                   .number = end.exit_code);
        schedule_restart(cluster, node);
    }
}

void sim_cluster_forget_exits(struct sim_cluster *cluster)
{
    for (uint32_t node = 1; node <= cluster->n; node++) {
        cluster->machines[node].exits = 0;
    }
}

void sim_cluster_restart_exited(struct sim_cluster *cluster, uint32_t node,
                                uint64_t incarnation)
{
    const struct sim_machine *machine = &cluster->machines[node];
    if (machine->incarnation == incarnation && machine->paused) {
        schedule_restart(cluster, node);
    } else if (machine->incarnation == incarnation &&
               sim_cluster_stop(cluster, node)) {
        sim_cluster_start(cluster, node);
    }
}

/* --- before a stall is reported ------------------------------------------- */

const char *sim_cluster_review_replies(const struct sim_cluster *cluster,
                                       bool of_reads)
{
    const struct sim_program *program = cluster->type->program;
    const char *patterns = "";
    for (uint32_t node = 1; program != NULL && node <= cluster->n; node++) {
        struct sim_node *running = cluster->machines[node].node;
        if (running != NULL) {
            patterns = program->review_replies(running, of_reads);
        }
    }
    return patterns;
}

/* --- data of its own ------------------------------------------------------ */

bool cluster__loses_unsynced(const struct sim_cluster *cluster)
{
    enum sim_storage storage = cluster->type->program->storage;
    return storage == SIM_STORAGE_SYNCED ||
           (storage == SIM_STORAGE_FILES && cluster->scenario->loses_unsynced);
}

void cluster__take_data(struct sim_cluster *cluster,
                        const struct sim_observation *seen)
{
    uint32_t node = seen->node;
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_data_changes changes =
        cluster->type->program->changes(machine->node);
    uint64_t completes_us;
    sim_store_change(machine->store, &changes);
    step_of(cluster)->has_effect |= changes.count > 0;
    if (cluster->traits.hides_role) {
        cluster__guess_from_step(cluster, seen);
    }
    if (changes.count > 0) {
        cluster__guess_write(cluster, node);
    }
    if (!cluster__loses_unsynced(cluster) ||
        seen->input->kind == SIM_INPUT_START) {
        sim_store_sync(machine->store, UINT64_MAX);
    }
    if (changes.sync > 0 && sim_disk_sync(machine->disk, cluster->now_us,
                                          changes.sync, &completes_us)) {
        cluster__await_batch(cluster, node, completes_us);
    }
    if (cluster->traits.hides_role && cluster->type->program->claim != NULL) {
        cluster__take_claim(cluster, node,
                            cluster->type->program->claim(machine->node));
    }
    if (cluster->type->program->unshown_votes != NULL) {
        observers__unshown_votes(
            cluster, node,
            cluster->type->program->unshown_votes(machine->node));
    }
    if (sim_observation_has(seen, SIM_OUTPUT_WRITE)) {
        observers__disk(cluster, node);
        if (!sim_disk_has_unfinished(machine->disk)) {
            cluster__note_stored(cluster, node, machine->tip);
        }
    }
}

bool cluster__finish_syncs(struct sim_cluster *cluster, uint32_t node,
                           bool has_failed)
{
    bool has_store = false;
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_disk_write write;
    while (sim_disk_next_durable(machine->disk, &write)) {
        bool is_of_store =
            !cluster__end_kernel_sync(cluster, node, write.id, has_failed);
        has_store = has_store || is_of_store;
        if (has_failed) {
            continue;
        }
        cluster->counts.writes++;
        if (is_of_store) {
            machine->durable_write_id = write.id;
            sim_store_sync(machine->store, write.id);
        }
        cluster__note_stored(cluster, node, machine->tip);
    }
    return has_store;
}
