/* Starts, stops, crashes, pauses and upgrades simulated machines, sets their
 * clocks, and makes timers expire early. */
#include <stdlib.h>

#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/node_calls.h"
#include "sim/engine/world/store.h"

/* --- starts and stops ----------------------------------------------------- */

/* Returns the entries on the disk as the node wrote them; to be freed. */
static struct sim_entry *durable_entries(struct sim_cluster *cluster,
                                         uint32_t node, uint64_t *n)
{
    const struct sim_machine *machine = &cluster->machines[node];
    uint64_t first = sim_disk_first(machine->disk);
    sim_tip tip = sim_disk_tip(machine->disk);
    uint64_t last = sim_log_tree_position(cluster->tree, tip).index;
    *n = last >= first ? last - first + 1 : 0;
    struct sim_entry *entries = sim_calloc((size_t)*n + 1, sizeof *entries);
    for (uint64_t i = *n; i > 0; i--) {
        struct sim_entry *entry = &entries[i - 1];
        *entry = sim_log_tree_entry(cluster->tree, tip);
        if (cluster__is_omitted(machine, tip)) {
            entry->omitted = true;
            entry->data = NULL;
            entry->size = 0;
        }
        tip = sim_log_tree_parent(cluster->tree, tip);
    }
    return entries;
}

/* Returns all that is durable, with these entries. */
static struct sim_image durable_image(const struct sim_cluster *cluster,
                                      uint32_t node,
                                      const struct sim_entry *entries,
                                      uint64_t n)
{
    const struct sim_disk *disk = cluster->machines[node].disk;
    return (struct sim_image){
        .hard_state = sim_disk_hard_state(disk),
        .snapshot = sim_archive_get(cluster->archive, sim_disk_snapshot(disk)),
        .first_index = sim_disk_first(disk),
        .entries = entries,
        .n_entries = n,
    };
}

static struct sim_node *create_node(struct sim_cluster *cluster, uint32_t node,
                                    const struct sim_image *image)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_node_options options = *machine->options;
    options.id = node;
    options.n_nodes = cluster->n;
    options.state_machine = &sim_kv_functions;
    options.random_seed = sim_prng_next(&machine->seeds);
    cluster__begin_calls(cluster, node, options.random_seed);
    if (machine->kernel != NULL) {
        sim_kernel_start(machine->kernel, options.random_seed);
    }
    cluster__begin_call(cluster, node, SIM_FUNCTION_CREATE);
    if (sim_monitor != NULL && sim_monitor->begin_node != NULL) {
        sim_monitor->begin_node(options.random_seed);
    }
    struct sim_node *created = cluster->type->create(&options, image);
    cluster__end_call(cluster);
    return created;
}

/* Resets the machine for a new start, without a log that a snapshot made
 * void. */
static void begin_incarnation(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    const struct sim_disk *disk = machine->disk;
    machine->tip = sim_disk_log(disk);
    cluster->tips[node] = machine->tip;
    machine->snapshot_index =
        sim_archive_get(cluster->archive, sim_disk_snapshot(disk))
            .position.index;
    bool replaced = machine->tip != sim_disk_tip(disk);
    machine->void_log = sim_disk_log_is_void(disk);
    machine->first_index =
        replaced ? machine->snapshot_index + 1 : sim_disk_first(disk);
    machine->last_write_id = 0;
    machine->durable_write_id = 0;
    machine->last_applied = 0;
    machine->compaction_asked = false;
    machine->has_timer = false;
    machine->ticks_to_skip = 0;
    machine->lacks_state = false;
    machine->incarnation++;
    machine->n_syncs = 0;
    sim_kv_clear(machine->kv);
    cluster__begin_view(cluster, node);
    cluster__update_members(cluster, node);
}

void sim_cluster_set_next_options(struct sim_cluster *cluster, uint32_t node,
                                  const struct sim_node_options *options)
{
    cluster->machines[node].next_options = options;
}

bool sim_cluster_upgrade(struct sim_cluster *cluster, uint32_t node)
{
    bool was_old = !cluster->machines[node].has_new_version;
    cluster->machines[node].has_new_version = true;
    return was_old;
}

bool sim_cluster_start(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->node != NULL || !cluster__verify_disk(cluster, node)) {
        return false;
    }
    machine->stopped_by_disk = false;
    machine->exempt.failed_write = false;
    bool is_changed = machine->options != machine->next_options;
    machine->options = machine->next_options;
    if (machine->has_new_version && !machine->runs_new_version) {
        machine->runs_new_version = true;
        sim_cluster_report_node(cluster, SIM_WORLD_NEW_VERSION, node);
    }
    uint64_t n = 0;
    struct sim_entry *entries = durable_entries(cluster, node, &n);
    struct sim_image image = durable_image(cluster, node, entries, n);
    machine->node = create_node(cluster, node, &image);
    if (machine->node == NULL) {
        free(entries);
        sim_cluster_violate(
            cluster, SIM_CHECK_REFUSED_DURABLE_STATE,
            "node %u: create() refused the state that was durable", node);
        return false;
    }
    if (cluster__begin_program(cluster, node, &image)) {
        free(entries);
        entries = durable_entries(cluster, node, &n);
        image = durable_image(cluster, node, entries, n);
    }
    cluster->n_running++;
    cluster->counts.role_changes++;
    begin_incarnation(cluster, node);
    NOTE_EVENT(cluster, SIM_EVENT_TERM, .node = node,
               .term = machine->view.hard_state.term);
    if (machine->incarnation > 1) {
        cluster->counts.restarts++;
        sim_cluster_report_node(cluster, SIM_WORLD_RESTART, node);
        if (is_changed) {
            sim_cluster_report_node(cluster, SIM_WORLD_OTHER_SETTINGS, node);
        }
        NOTE_EVENT(cluster, SIM_EVENT_RESTARTED, .node = node);
    }
    observers__start(cluster, node, &image);
    free(entries);
    struct sim_input input = {.kind = SIM_INPUT_START};
    input.start.commit_index = sim_disk_commit_index(machine->disk);
    input.start.calls = &machine->calls.base;
    cluster__step(cluster, node, &input);
    client_programs__note_start(cluster, node);
    return true;
}

/* Drops what had come to a paused machine, or was about to leave it. */
static void drop_packets(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->host != NULL) {
        host__reset(cluster, node);
    }
    for (size_t i = 0; i < machine->deferred_count; i++) {
        const struct sim_event *event = &machine->deferred[i];
        if (event->kind == SIM_QUEUE_RECEIPT ||
            event->kind == SIM_QUEUE_REQUEST) {
            cluster__drop_packet(cluster, (uint32_t)event->b);
        } else if (event->kind == SIM_QUEUE_KERNEL) {
            sim_event_queue_push(cluster->queue, cluster->now_us, event->kind,
                                 event->a, event->b);
        }
    }
    machine->deferred_count = 0;
    for (; machine->sends_count > 0; machine->sends_count--) {
        sim_packets_drop(cluster->packets,
                         machine->sends[machine->sends_first].packet);
        machine->sends_first =
            cluster__ring_at(machine->sends_first, 1, machine->sends_capacity);
    }
    cluster__forget_clients(cluster, node);
}

void cluster__go_down(struct sim_cluster *cluster, uint32_t node, bool is_crash,
                      enum sim_unfinished unfinished, struct sim_prng *prng)
{
    struct sim_machine *machine = &cluster->machines[node];
    drop_packets(cluster, node);
    cluster__begin_call(cluster, node, SIM_FUNCTION_DESTROY);
    cluster->type->destroy(machine->node);
    cluster__end_call(cluster);
    machine->node = NULL;
    cluster->n_running -= machine->paused ? 0 : 1;
    machine->paused = false;
    machine->timer_generation++;
    machine->timer_event_us = SIM_NO_EVENT;
    observers__crash(cluster, node);
    machine->has_crashed = is_crash;
    if (machine->kernel != NULL) {
        sim_kernel_stop(machine->kernel,
                        is_crash && cluster__loses_unsynced(cluster),
                        unfinished, prng);
    }
    if (machine->store != NULL) {
        sim_store_crash(machine->store, unfinished, prng);
    }
    sim_disk_crash(machine->disk, unfinished, prng);
    cluster__finish_writes(cluster, node);
    machine->tip = SIM_NO_TIP;
    cluster->tips[node] = SIM_NO_TIP;
    observers__down(cluster, node);
    cluster__find_leader(cluster);
}

bool sim_cluster_crash(struct sim_cluster *cluster, uint32_t node,
                       enum sim_unfinished policy, uint64_t lost_us)
{
    struct sim_machine *machine = &cluster->machines[node];
    enum sim_unfinished unfinished =
        cluster__unfinished_policy(cluster, node, policy);
    if (machine->node == NULL) {
        return false;
    }
    cluster->counts.crashes++;
    crashes__add(cluster, node);
    SIM_REPORT(cluster, SIM_WORLD_CRASH, .node = node,
               .hides_role = cluster->traits.hides_role,
               .role = machine->view.role,
               .term = machine->view.hard_state.term,
               .has_unfinished = sim_disk_has_unfinished(machine->disk),
               .unfinished = unfinished);
    cluster__lose_writes(cluster, node, lost_us, unfinished,
                         &machine->crash_prng);
    cluster__go_down(cluster, node, true, unfinished, &machine->crash_prng);
    return true;
}

bool sim_cluster_stop(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->node == NULL) {
        return false;
    }
    bool finishes =
        !sim_disk_is_hung(machine->disk) && !sim_disk_is_full(machine->disk);
    SIM_REPORT(cluster, SIM_WORLD_STOP, .node = node,
               .hides_role = cluster->traits.hides_role,
               .role = machine->view.role,
               .term = machine->view.hard_state.term);
    cluster__go_down(cluster, node, false,
                     finishes ? SIM_UNFINISHED_KEPT
                              : cluster__unfinished_policy(
                                    cluster, node, SIM_UNFINISHED_USUAL),
                     &machine->crash_prng);
    return true;
}

bool sim_cluster_pause(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->node == NULL || machine->paused) {
        return false;
    }
    sim_cluster_report_node(cluster, SIM_WORLD_PAUSE, node);
    machine->paused = true;
    cluster->n_running--;
    return true;
}

bool sim_cluster_resume(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (!machine->paused) {
        return false;
    }
    sim_cluster_report_node(cluster, SIM_WORLD_RESUME, node);
    machine->paused = false;
    cluster->n_running++;
    for (size_t i = 0; i < machine->deferred_count; i++) {
        const struct sim_event *event = &machine->deferred[i];
        sim_event_queue_push(cluster->queue, cluster->now_us, event->kind,
                             event->a, event->b);
    }
    machine->deferred_count = 0;
    return true;
}

/* --- clocks --------------------------------------------------------------- */

void sim_cluster_set_clock_rate(struct sim_cluster *cluster, uint32_t node,
                                int32_t rate_ppm)
{
    struct sim_machine *machine = &cluster->machines[node];
    sim_clock_set_rate(&machine->clock, cluster->now_us, rate_ppm);
    cluster__arm_timer(cluster, node);
}

void sim_cluster_jump_clock(struct sim_cluster *cluster, uint32_t node,
                            uint64_t by_us)
{
    struct sim_machine *machine = &cluster->machines[node];
    sim_clock_jump(&machine->clock, cluster->now_us, by_us);
    observers__clock_jump(cluster, node);
    cluster__arm_timer(cluster, node);
}

void sim_cluster_shift_day(struct sim_cluster *cluster, uint32_t node,
                           int64_t by_us)
{
    int64_t us = cluster->machines[node].day_us + by_us;
    cluster->machines[node].day_us =
        us > SIM_MAX_DAY_SHIFT_US    ? SIM_MAX_DAY_SHIFT_US
        : us < -SIM_MAX_DAY_SHIFT_US ? -SIM_MAX_DAY_SHIFT_US
                                     : us;
}

/* To force a timeout on a node that polls for it, its clock skips from timer to
 * timer (ticks) until it sends or begins a term, whose requests may have to
 * wait for the disk: at most so many ticks or timeouts. */
#define MAX_SKIPPED_TICKS 10000u
#define MAX_SKIPPED_TIMEOUTS 4u

/* Jumps the node's clock ahead, or all clocks if it needs them in step. */
static void advance_clock(struct sim_cluster *cluster, uint32_t node,
                          uint64_t by_us)
{
    bool is_steady = (cluster->type->assumes & SIM_ASSUMES_STEADY_CLOCKS) != 0;
    for (uint32_t each = 1; each <= cluster->n; each++) {
        if (each == node || is_steady) {
            sim_cluster_jump_clock(cluster, each, by_us);
        }
    }
}

bool sim_cluster_expire_timer(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t local_us = local_now_us(cluster, machine);
    machine->skip_below_term = machine->view.hard_state.term + 1;
    if (machine->node == NULL || !machine->has_timer) {
        return false;
    }
    bool ticks = (cluster->type->assumes & SIM_ASSUMES_TICKS) != 0;
    if (ticks || (cluster->type->promises & SIM_PROMISES_TIMEOUTS) == 0) {
        machine->ticks_to_skip =
            MAX_SKIPPED_TICKS; /* also if a tick is due at this moment */
        machine->skip_until_us =
            local_us +
            MAX_SKIPPED_TIMEOUTS * machine->options->election_timeout_max_us;
    }
    if (machine->timer_local_us > local_us) {
        advance_clock(cluster, node, machine->timer_local_us - local_us);
        return true;
    }
    return ticks;
}

void cluster__skip_tick(struct sim_cluster *cluster, uint32_t node,
                        bool has_sent)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t local_us = local_now_us(cluster, machine);
    bool is_alone = machine->view.role == SIM_LEADER &&
                    (cluster->type->assumes & SIM_ASSUMES_TICKS) == 0;
    bool campaigns = machine->view.hard_state.term >= machine->skip_below_term;
    if (machine->node == NULL || !machine->has_timer || has_sent || is_alone ||
        campaigns || machine->timer_local_us > machine->skip_until_us) {
        machine->ticks_to_skip = 0;
    }
    if (machine->ticks_to_skip > 0) {
        machine->ticks_to_skip--;
        if (machine->timer_local_us > local_us) {
            advance_clock(cluster, node, machine->timer_local_us - local_us);
        }
    }
}
