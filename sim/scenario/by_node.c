/* Queries on a parsed scenario: a node's Raft, disk and host settings (the last
 * "by_node" item that names it wins), and whether a scripted fault or a nemesis
 * changes settings or loses durable writes. */
#include "sim/scenario/parsed.h"

bool sim_targets_cover(const struct sim_targets *targets, uint32_t node)
{
    for (uint32_t i = 0; i < targets->count; i++) {
        const struct sim_target *target = &targets->items[i];
        if (target->kind == SIM_TARGET_ALL || target->node == node) {
            return true;
        }
    }
    return false;
}

const struct sim_node_options *
sim_scenario_raft(const struct sim_scenario *scenario, uint32_t node)
{
    const struct sim_node_options *raft = &scenario->raft;
    for (uint32_t i = 0; i < scenario->n_raft_by_node; i++) {
        if (sim_targets_cover(&scenario->raft_by_node[i].nodes, node)) {
            raft = &scenario->raft_by_node[i].raft;
        }
    }
    return raft;
}

struct sim_disk_of_node sim_scenario_disk(const struct sim_scenario *scenario,
                                          uint32_t node)
{
    struct sim_disk_of_node disk = {
        .write = &scenario->disk_write,
        .fsync = &scenario->disk_fsync,
        .fsync_error_ppm = scenario->disk_fsync_error_ppm,
        .fsync_lie_ppm = scenario->disk_fsync_lie_ppm,
        .unfinished_writes = scenario->unfinished_writes,
    };
    for (uint32_t i = 0; i < scenario->n_disk_by_node; i++) {
        const struct sim_disk_exception *other = &scenario->disk_by_node[i];
        if (sim_targets_cover(&other->nodes, node)) {
            disk = (struct sim_disk_of_node){
                .write = &other->disk.write,
                .fsync = &other->disk.fsync,
                .fsync_error_ppm = other->disk.fsync_error_ppm,
                .fsync_lie_ppm = other->disk.fsync_lie_ppm,
                .unfinished_writes = other->disk.unfinished_writes,
            };
        }
    }
    return disk;
}

const struct sim_host_settings *
sim_scenario_host(const struct sim_scenario *scenario, uint32_t node)
{
    const struct sim_host_settings *host = &scenario->host;
    for (uint32_t i = 0; i < scenario->n_host_by_node; i++) {
        if (sim_targets_cover(&scenario->host_by_node[i].nodes, node)) {
            host = &scenario->host_by_node[i].host;
        }
    }
    return host;
}

const struct sim_node_options *sim_action_raft(const struct sim_action *action,
                                               uint32_t node)
{
    return action->kind == SIM_ACTION_MESH || action->raft == NULL
               ? NULL
               : &action->raft[node];
}

/* An action gives settings for all nodes or none, so node 1 stands for all. */
bool sim_scenario_changes_settings(const struct sim_scenario *scenario)
{
    bool any = false;
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        any = any || sim_action_raft(&scenario->faults[i].action, 1) != NULL;
    }
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        any = any || (scenario->nemeses[i].enabled &&
                      sim_action_raft(&scenario->nemeses[i].action, 1) != NULL);
    }
    return any;
}

static bool is_crash_losing_writes(const struct sim_action *action)
{
    return action->kind == SIM_ACTION_CRASH && action->lost_us > 0;
}

bool sim_scenario_loses_writes(const struct sim_scenario *scenario)
{
    bool any = false;
    for (uint32_t node = 1; node <= scenario->nodes; node++) {
        any = any || sim_scenario_disk(scenario, node).fsync_lie_ppm > 0;
    }
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        any = any || is_crash_losing_writes(&scenario->faults[i].action);
    }
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        any = any || (scenario->nemeses[i].enabled &&
                      is_crash_losing_writes(&scenario->nemeses[i].action));
    }
    return any;
}
