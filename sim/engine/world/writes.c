/* The machine's disk: what its node writes, and what waits for that. */
#include <inttypes.h>

#include "sim/base/memory.h"
#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/sites.h"

/* --- logs and places ------------------------------------------------------ */

/* Returns the part of the log `tip` that ends at `position`, or SIM_NO_TIP. */
static sim_tip part_of(const struct sim_cluster *cluster, sim_tip tip,
                       struct sim_position position)
{
    if (tip == SIM_NO_TIP) {
        return SIM_NO_TIP;
    }
    sim_tip part = sim_log_tree_ancestor(cluster->tree, tip, position.index);
    if (part == SIM_NO_TIP ||
        sim_log_tree_position(cluster->tree, part).term != position.term) {
        return SIM_NO_TIP;
    }
    return part;
}

sim_tip cluster__find_log(const struct sim_cluster *cluster, uint32_t node,
                          struct sim_position position)
{
    sim_tip found = part_of(cluster, cluster->machines[node].tip, position);
    for (uint32_t i = 1; i <= cluster->n && found == SIM_NO_TIP; i++) {
        const struct sim_machine *machine = &cluster->machines[i];
        found = part_of(cluster, machine->tip, position);
        if (found == SIM_NO_TIP) {
            found = part_of(cluster, sim_disk_log(machine->disk), position);
        }
    }
    return found;
}

/* --- writes --------------------------------------------------------------- */

static void note_writing(struct sim_cluster *cluster, uint32_t node,
                         const struct sim_write *write)
{
    NOTE_EVENT(cluster, SIM_EVENT_WRITING, .node = node,
               .vote =
                   write->has_hard_state && write->hard_state.vote != SIM_NONE,
               .entries = write->n_entries > 0, .snapshot = write->has_snapshot,
               .truncation = write->truncate_from > 0);
}

/* What a write makes of the log. */
struct change {
    sim_tip snapshot; /* the log that its snapshot stands for, or SIM_NO_TIP */
    sim_tip base;     /* the log after the truncation */
    uint64_t first_index; /* the first entry left after the drop */
    uint64_t snapshot_index;
};

/* Finds the log of the write's snapshot. A snapshot that the log does not
 * contain has to drop all entries. Returns false after a breach. */
static bool take_snapshot(struct sim_cluster *cluster, uint32_t node,
                          const struct sim_write *write, struct change *change)
{
    const struct sim_machine *machine = &cluster->machines[node];
    if (!write->has_snapshot) {
        return true;
    }
    struct sim_position position = write->snapshot.position;
    change->snapshot = cluster__find_log(cluster, node, position);
    change->snapshot_index = position.index;
    if (change->snapshot == SIM_NO_TIP) {
        sim_cluster_violate(cluster, SIM_CHECK_SNAPSHOT_OF_UNKNOWN_LOG,
                            "node %u: WRITE has a snapshot up to entry %" PRIu64
                            " of term %" PRIu64 ", which is not in any log",
                            node, position.index, position.term);
        return false;
    }
    uint64_t end = sim_log_tree_position(cluster->tree, machine->tip).index;
    bool has_entries = machine->first_index <= end;
    bool drops_all = write->truncate_from > 0 &&
                     write->truncate_from <= machine->first_index;
    if (has_entries && !drops_all &&
        !sim_log_tree_contains(cluster->tree, machine->tip, change->snapshot)) {
        sim_cluster_violate(cluster, SIM_CHECK_SNAPSHOT_BESIDE_OTHER_LOG,
                            "node %u: WRITE has a snapshot up to entry %" PRIu64
                            " of term %" PRIu64
                            ", which is not in the node's log, but it does not "
                            "truncate that log",
                            node, position.index, position.term);
        return false;
    }
    return true;
}

/* Applies the truncation, and returns false after a breach. A log that has lost
 * all after its snapshot goes on there. What the snapshot made void before this
 * life is already gone from the log. */
static bool take_truncation(struct sim_cluster *cluster, uint32_t node,
                            const struct sim_write *write,
                            struct change *change)
{
    const struct sim_machine *machine = &cluster->machines[node];
    uint64_t end = sim_log_tree_position(cluster->tree, machine->tip).index;
    bool of_void_log =
        machine->void_log && write->truncate_from <= machine->first_index;
    if (write->truncate_from > end + 1) {
        sim_cluster_violate(cluster, SIM_CHECK_TRUNCATES_BEYOND_LOG,
                            "node %u: WRITE truncates from %" PRIu64
                            ", but the node's log ends at %" PRIu64,
                            node, write->truncate_from, end);
        return false;
    }
    if (write->truncate_from > 0 && !of_void_log) {
        end = write->truncate_from - 1;
        change->base = sim_log_tree_ancestor(cluster->tree, machine->tip, end);
        if (change->base == SIM_NO_TIP) {
            change->base = SIM_ROOT; /* before the entries that any node has */
        }
    }
    if (change->snapshot != SIM_NO_TIP &&
        !sim_log_tree_contains(cluster->tree, change->base, change->snapshot)) {
        change->base = change->snapshot;
        change->first_index = change->snapshot_index + 1;
        return true;
    }
    if (write->truncate_from == 0 || of_void_log ||
        write->truncate_from >= change->first_index) {
        return true;
    }
    if (change->snapshot_index < machine->snapshot_index) {
        sim_cluster_violate(
            cluster, SIM_CHECK_TRUNCATES_BEFORE_LOG,
            "node %u: it installed a snapshot up to entry %" PRIu64
            ", although it had one up to entry %" PRIu64,
            node, change->snapshot_index, machine->snapshot_index);
    } else {
        sim_cluster_violate(cluster, SIM_CHECK_TRUNCATES_BEFORE_LOG,
                            "node %u: WRITE truncates from %" PRIu64
                            ", but the node's log begins at %" PRIu64,
                            node, write->truncate_from, change->first_index);
    }
    return false;
}

/* Applies the drop. Returns false if it goes beyond the snapshot. */
static bool take_drop(struct sim_cluster *cluster, uint32_t node,
                      const struct sim_write *write, struct change *change)
{
    if (write->drop_before > change->snapshot_index + 1) {
        sim_cluster_violate(cluster, SIM_CHECK_DROPS_BEYOND_SNAPSHOT,
                            "node %u: WRITE drops entries before %" PRIu64
                            ", but the node's snapshot ends at %" PRIu64,
                            node, write->drop_before, change->snapshot_index);
        return false;
    }
    if (write->drop_before > change->first_index) {
        change->first_index = write->drop_before;
    }
    return true;
}

/* Finds what the write makes of the log, before its entries. Returns false if
 * it does not fit the log. */
static bool find_change(struct sim_cluster *cluster, uint32_t node,
                        const struct sim_write *write, struct change *change)
{
    const struct sim_machine *machine = &cluster->machines[node];
    if (write->id != machine->last_write_id + 1) {
        sim_cluster_violate(cluster, SIM_CHECK_WRONG_WRITE_ID,
                            "node %u: WRITE has id %" PRIu64
                            ", but the next id is %" PRIu64,
                            node, write->id, machine->last_write_id + 1);
        return false;
    }
    *change = (struct change){.snapshot = SIM_NO_TIP,
                              .base = machine->tip,
                              .first_index = machine->first_index,
                              .snapshot_index = machine->snapshot_index};
    if (!take_snapshot(cluster, node, write, change) ||
        !take_truncation(cluster, node, write, change) ||
        !take_drop(cluster, node, write, change)) {
        return false;
    }
    if (machine->void_log && write->n_entries > 0 &&
        write->truncate_from == 0) {
        sim_cluster_violate(
            cluster, SIM_CHECK_ENTRIES_AFTER_REPLACED_LOG,
            "node %u: WRITE has entries but does not truncate the log that the "
            "node's snapshot replaced, part of which is still on disk",
            node);
        return false;
    }
    uint64_t end = sim_log_tree_position(cluster->tree, change->base).index;
    if (write->n_entries > 0 && write->first_index != end + 1) {
        sim_cluster_violate(cluster, SIM_CHECK_GAP_IN_LOG,
                            "node %u: WRITE begins at %" PRIu64
                            ", but the node's log ends at %" PRIu64,
                            node, write->first_index, end);
        return false;
    }
    return true;
}

/* Returns whether hard states are durable before the step is over. */
static bool is_at_once(const struct sim_cluster *cluster)
{
    return (cluster->type->assumes & SIM_ASSUMES_HARD_STATE_AT_ONCE) != 0;
}

/* Returns the commit index to store with the write. */
static uint32_t commit_index_of(const struct sim_cluster *cluster,
                                const struct sim_write *write)
{
    return (cluster->type->assumes & SIM_ASSUMES_MEMBERS_AT_COMMIT) != 0
               ? write->commit_index
               : 0;
}

static void time_batch(struct sim_cluster *cluster, uint32_t node,
                       uint64_t completes_us)
{
    sim_event_queue_push(cluster->queue, completes_us, SIM_QUEUE_DISK, node,
                         sim_disk_generation(cluster->machines[node].disk));
}

void cluster__await_batch(struct sim_cluster *cluster, uint32_t node,
                          uint64_t completes_us)
{
    uint64_t number = ++cluster->machines[node].n_syncs;
    time_batch(cluster, node, completes_us);
    NOTE_EVENT(cluster, SIM_EVENT_SYNCING, .node = node, .index = number);
    struct sim_sites *sites = world_of(cluster)->faults->sites;
    if (sites != NULL) {
        sim_sites_add_sync(sites, cluster->now_us, node);
    }
}

void sim_cluster_restart_batch(struct sim_cluster *cluster, uint32_t node)
{
    uint64_t completes_us;
    if (sim_disk_start_over(cluster->machines[node].disk, cluster->now_us,
                            &completes_us)) {
        time_batch(cluster, node, completes_us);
    }
}

static void submit(struct sim_cluster *cluster, uint32_t node,
                   const struct sim_write *write, const struct change *change)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_disk_write disk_write = {
        .id = write->id,
        .has_hard_state = write->has_hard_state && !is_at_once(cluster),
        .hard_state = write->hard_state,
        .commit_index = commit_index_of(cluster, write),
        .base = change->base,
        .drop_before = write->drop_before,
        .tip = machine->tip,
    };
    if (write->has_snapshot) {
        disk_write.snapshot = sim_archive_put(
            cluster->archive, change->snapshot, &write->snapshot);
    }
    uint64_t completes_us;
    if (machine->store != NULL) {
        sim_disk_show(machine->disk, &disk_write);
    } else if (sim_disk_submit(machine->disk, cluster->now_us, &disk_write,
                               &completes_us)) {
        cluster__await_batch(cluster, node, completes_us);
    }
}

void cluster__take_write(struct sim_cluster *cluster, uint32_t node,
                         const struct sim_write *write)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct change change;
    if (!find_change(cluster, node, write, &change)) {
        return;
    }
    machine->last_write_id = write->id;
    machine->tip = change.base;
    machine->void_log = machine->void_log && write->truncate_from == 0;
    machine->first_index = change.first_index;
    machine->snapshot_index = change.snapshot_index;
    if (write->has_snapshot) {
        step_of(cluster)->snapshot_tip = change.snapshot;
    }
    for (uint32_t i = 0; i < write->n_entries; i++) {
        machine->tip = sim_log_tree_append(cluster->tree, machine->tip,
                                           &write->entries[i], NULL);
        cluster__note_omitted(machine, machine->tip, write->entries[i].omitted);
    }
    cluster->tips[node] = machine->tip;
    submit(cluster, node, write, &change);
    note_writing(cluster, node, write);
}

/* --- what is durable ------------------------------------------------------ */

/* Returns the step's last hard state that is durable at once, or NULL. */
static const struct sim_write *
hard_state_at_once(const struct sim_cluster *cluster,
                   const struct sim_outputs *outputs)
{
    if (!is_at_once(cluster)) {
        return NULL;
    }
    for (size_t i = outputs->count; i-- > 0;) {
        const struct sim_output *output = &outputs->items[i];
        if (output->kind == SIM_OUTPUT_WRITE && output->write.has_hard_state) {
            return &output->write;
        }
    }
    return NULL;
}

const struct sim_write *
cluster__keep_hard_state(struct sim_cluster *cluster, uint32_t node,
                         const struct sim_outputs *outputs)
{
    const struct sim_write *write = hard_state_at_once(cluster, outputs);
    if (write != NULL) {
        sim_disk_put_hard_state(cluster->machines[node].disk, write->hard_state,
                                commit_index_of(cluster, write));
        observers__disk(cluster, node);
    }
    return write;
}

void cluster__note_stored(struct sim_cluster *cluster, uint32_t node,
                          sim_tip tip)
{
    uint64_t index = sim_log_tree_position(cluster->tree, tip).index;
    NOTE_EVENT(cluster, SIM_EVENT_STORED, .node = node, .index = index);
}

void cluster__finish_writes(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_disk_write write;
    sim_tip before = sim_disk_tip(machine->disk);
    bool was_sound = sim_disk_is_sound(machine->disk);
    while (sim_disk_next_durable(machine->disk, &write)) {
        cluster->counts.writes++;
        sim_tip tip = sim_disk_log(machine->disk);
        observers__write(cluster, node, before, &write);
        before = write.tip;
        if (!was_sound) {
            was_sound = sim_disk_is_sound(machine->disk);
            observers__corruption(cluster, node, !was_sound);
        }
        machine->durable_write_id = write.id;
        cluster__note_stored(cluster, node, tip);
        cluster__release_sends(cluster, node);
    }
}

void cluster__disk_event(struct sim_cluster *cluster, uint32_t node,
                         uint64_t generation)
{
    struct sim_machine *machine = &cluster->machines[node];
    enum sim_disk_end end = sim_disk_complete(machine->disk, generation);
    bool has_failed = end == SIM_DISK_FAILED;
    if (end == SIM_DISK_STALE) {
        return;
    }
    /* A kernel's sync fails by itself; any other write takes the machine down.
     */
    bool is_own = true;
    if (machine->kernel != NULL && has_failed) {
        sim_disk_forget_failure(machine->disk);
    }
    if (machine->store != NULL) {
        is_own = cluster__finish_syncs(cluster, node, has_failed) ||
                 machine->kernel == NULL;
    }
    if (has_failed && is_own) {
        cluster__write_failed(cluster, node);
        return;
    }
    cluster->counts.write_errors += has_failed;
    if (machine->host != NULL && is_own) {
        host__owe_report(cluster, node);
    }
    if (machine->store == NULL) {
        cluster__finish_writes(cluster, node);
    }
    uint64_t completes_us;
    if (sim_disk_start_next(machine->disk, cluster->now_us, &completes_us)) {
        cluster__await_batch(cluster, node, completes_us);
    }
    if (machine->kernel != NULL) {
        cluster__report_kernel_syncs(cluster, node);
    }
    if (machine->host == NULL && is_own && machine->node != NULL) {
        cluster__report_written(cluster, node);
    }
}

void cluster__report_written(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_input input = {.kind = SIM_INPUT_WRITTEN};
    input.written.write_id = cluster->machines[node].durable_write_id;
    cluster__step(cluster, node, &input);
}
