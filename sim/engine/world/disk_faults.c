/* Injects and handles disk faults of simulated machines: failed writes, lost
 * durable writes, and corrupted records, with which a node refuses to start. */
#include "sim/configuration.h"
#include "sim/engine/world/cluster_internal.h"

/* --- errors --------------------------------------------------------------- */

enum sim_unfinished
cluster__unfinished_policy(const struct sim_cluster *cluster, uint32_t node,
                           enum sim_unfinished policy)
{
    return policy == SIM_UNFINISHED_USUAL
               ? sim_scenario_disk(cluster->scenario, node).unfinished_writes
               : policy;
}

static bool is_supervised(const struct sim_cluster *cluster)
{
    return (cluster->type->assumes & SIM_ASSUMES_SUPERVISOR) != 0;
}

/* Tells the node of the failure, and returns whether it stops. A node that
 * cannot be told stops with its machine. */
static bool report_to_node(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_input input = {.kind = SIM_INPUT_FAILED};
    input.failed.write_id = machine->durable_write_id + 1;
    if (machine->host != NULL) { /* delayed write reports are cancelled */
        input.failed.write_id = machine->host->state.reported_write_id + 1;
        machine->host->state.owes_report = false;
    }
    if (!sim_cluster_can(cluster, SIM_FEATURE_DISK_ERRORS)) {
        machine->stopped_by_disk = true;
        return true;
    }
    if (is_supervised(cluster)) {
        machine->exempt.failed_write = true;
        observers__exempt(cluster, node);
    }
    cluster__step(cluster, node, &input);
    return machine->stopped_by_disk;
}

void cluster__write_failed(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    cluster->counts.write_errors++;
    SIM_REPORT(cluster, SIM_WORLD_WRITE_FAILED, .node = node,
               .number = machine->durable_write_id + 1);
    if (report_to_node(cluster, node)) {
        cluster__go_down_on_disk_error(cluster, node);
    }
}

/* Takes a program down that has ended after it read a corrupted byte. */
static void go_down_corrupted(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    SIM_REPORT(cluster, SIM_WORLD_START_REFUSED, .node = node,
               .text = cluster->type->reason(machine->node));
    machine->stopped_by_disk = false;
    machine->down_for_good = true;
    cluster->n_down_for_good++;
    cluster__go_down(cluster, node, false, SIM_UNFINISHED_KEPT,
                     sim_disk_prng(machine->disk));
}

void cluster__go_down_on_disk_error(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    if (machine->exempt.damaged_file &&
        !sim_kernel_had_disk_error(machine->kernel)) {
        go_down_corrupted(cluster, node);
        return;
    }
    sim_cluster_report_node(cluster, SIM_WORLD_DOWN_BY_WRITE, node);
    enum sim_unfinished unfinished =
        cluster__unfinished_policy(cluster, node, SIM_UNFINISHED_USUAL);
    cluster__lose_writes(cluster, node, 0, unfinished,
                         sim_disk_prng(machine->disk));
    cluster__go_down(cluster, node, false, unfinished,
                     sim_disk_prng(machine->disk));
}

void sim_cluster_stop_if_disk_failed(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    bool has_gone_on =
        machine->kernel != NULL
            ? sim_kernel_had_disk_error(machine->kernel)
            : machine->node != NULL && machine->exempt.failed_write;
    if (has_gone_on) {
        machine->stopped_by_disk = true;
        cluster__go_down_on_disk_error(cluster, node);
    }
}

/* --- what was durable ----------------------------------------------------- */

void cluster__enable_write_loss(struct sim_cluster *cluster)
{
    for (uint32_t node = 1; node <= cluster->n; node++) {
        struct sim_disk *disk = cluster->machines[node].disk;
        sim_disk_remember(disk);
        sim_disk_set_lies(
            disk, sim_scenario_disk(cluster->scenario, node).fsync_lie_ppm);
    }
}

void cluster__lose_writes(struct sim_cluster *cluster, uint32_t node,
                          uint64_t lost_us, enum sim_unfinished unfinished,
                          struct sim_prng *prng)
{
    struct sim_disk *disk = cluster->machines[node].disk;
    if (!sim_disk_take_back(disk, cluster->now_us, lost_us, unfinished, prng)) {
        return;
    }
    sim_tip tip = sim_disk_log(disk);
    struct sim_hard_state hard_state = sim_disk_hard_state(disk);
    uint64_t last = sim_log_tree_position(cluster->tree, tip).index;
    SIM_REPORT(cluster, SIM_WORLD_WRITES_LOST, .node = node,
               .term = hard_state.term, .number = last);
    observers__loss(cluster, node);
}

/* --- corruption ----------------------------------------------------------- */

/* Returns whether these nodes suffice to recover. A majority of full voters has
 * every committed entry, and elects one of its own. With witnesses that is not
 * certain: what they hold may be complete on one full voter only. While the
 * members change, the configuration of any log may turn out to rule; if
 * `members_only`, that of a node outside the leader's members is of the past.
 */
static bool suffice_to_recover(const struct sim_cluster *cluster,
                               const struct sim_set *nodes, bool members_only)
{
    struct sim_set members = sim_configuration_members(cluster->members);
    struct sim_set full = sim_set_without(nodes, &cluster->witnesses);
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine *machine = &cluster->machines[node];
        if (!machine->down_for_good &&
            (!members_only || sim_set_has(&members, node)) &&
            !sim_set_is_empty(&machine->members.voters) &&
            !sim_configuration_is_quorum(&machine->members, &full)) {
            return false;
        }
    }
    return sim_configuration_is_quorum(cluster->members, &full);
}

bool cluster__can_recover(const struct sim_cluster *cluster)
{
    struct sim_set startable = {0};
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (!cluster->machines[node].down_for_good &&
            !cluster->machines[node].exempt.damaged_file) {
            sim_set_add(&startable, node);
        }
    }
    return suffice_to_recover(cluster, &startable, true);
}

/* Returns whether the node is a voter in any log. */
static bool is_voter_in_any_log(const struct sim_cluster *cluster,
                                uint32_t node)
{
    bool found = sim_configuration_is_voter(cluster->members, node);
    for (uint32_t i = 1; i <= cluster->n; i++) {
        found = found ||
                sim_configuration_is_voter(&cluster->machines[i].members, node);
    }
    return found;
}

/* Returns whether enough sound disks are left without this one. */
static bool can_lose_disk(const struct sim_cluster *cluster, uint32_t node)
{
    struct sim_set sound = {0};
    for (uint32_t i = 1; i <= cluster->n; i++) {
        if (i != node && sim_disk_is_sound(cluster->machines[i].disk) &&
            !cluster->machines[i].exempt.damaged_file) {
            sim_set_add(&sound, i);
        }
    }
    return !is_voter_in_any_log(cluster, node) ||
           suffice_to_recover(cluster, &sound, false);
}

bool sim_cluster_corrupt(struct sim_cluster *cluster, uint32_t node,
                         enum sim_record record, bool allow_unrecoverable)
{
    if (!allow_unrecoverable && !can_lose_disk(cluster, node)) {
        sim_cluster_report_node(cluster, SIM_WORLD_CORRUPTION_SPARED, node);
        return false;
    }
    struct sim_machine *machine = &cluster->machines[node];
    bool has_files = machine->kernel != NULL;
    if (has_files ? !sim_kernel_corrupt(machine->kernel, record,
                                        sim_disk_prng(machine->disk))
                  : !sim_disk_corrupt(machine->disk, record)) {
        sim_cluster_report_node(cluster, SIM_WORLD_NOTHING_TO_CORRUPT, node);
        return false;
    }
    cluster->n_damaged += has_files && !machine->exempt.damaged_file;
    machine->exempt.damaged_file = has_files;
    observers__corruption(cluster, node, true);
    return true;
}

void sim_cluster_end_errors(struct sim_cluster *cluster)
{
    cluster->errors_ended = true;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        sim_disk_set_errors(cluster->machines[node].disk, 0, false);
        sim_cluster_stop_if_disk_failed(cluster, node);
    }
}

static void report_refused_start(struct sim_cluster *cluster, uint32_t node,
                                 const struct sim_disk_finding *finding)
{
    enum sim_record record =
        finding->corrupt[SIM_RECORD_ENTRY]        ? SIM_RECORD_ENTRY
        : finding->corrupt[SIM_RECORD_HARD_STATE] ? SIM_RECORD_HARD_STATE
                                                  : SIM_RECORD_SNAPSHOT;
    SIM_REPORT(cluster, SIM_WORLD_START_REFUSED, .node = node, .record = record,
               .number = finding->corrupt_index);
}

bool cluster__verify_disk(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    bool is_sound = sim_disk_is_sound(machine->disk);
    struct sim_disk_finding finding = sim_disk_read_back(machine->disk);
    if (finding.torn_index > 0) {
        cluster->counts.torn_records++;
        SIM_REPORT(cluster, SIM_WORLD_TORN_RECORD, .node = node,
                   .number = finding.torn_index);
    }
    observers__read_back(cluster, node, finding.torn_index > 0, !is_sound);
    if (!is_sound) {
        report_refused_start(cluster, node, &finding);
        cluster->n_down_for_good += machine->down_for_good ? 0 : 1;
        machine->down_for_good = true;
    } else if (machine->down_for_good) {
        /* A program tries again, and may find what its last attempt left. */
        cluster->n_down_for_good--;
        machine->down_for_good = false;
    }
    return is_sound;
}
