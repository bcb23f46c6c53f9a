/* Stops machines cleanly. A leader first transfers its leadership
 * (dissertation, 3.10), for at most one election timeout. */
#include "sim/engine/faults/injector_internal.h"
#include "sim/engine/queue/event_queue.h"

/* Identifies the transfer request; clients and the operator use other tags. */
#define TAG UINT64_MAX

/* Asks a leader to transfer its leadership, and returns whether it accepts. */
static bool try_transfer(struct sim_cluster *cluster, uint32_t node)
{
    if (!sim_cluster_runs(cluster, node) || !sim_seems_to_lead(cluster, node) ||
        !sim_cluster_can(cluster, SIM_FEATURE_TRANSFER)) {
        return false;
    }
    struct sim_input input = {.kind = SIM_INPUT_TRANSFER};
    input.transfer.tag = TAG;
    input.transfer.to = SIM_NONE;
    return sim_cluster_administer(cluster, node, &input).accepted;
}

bool injector__stop(struct sim_injector *injector,
                    const struct sim_action *action, uint32_t node)
{
    (void)action;
    struct sim_cluster *cluster = injector->cluster;
    if (injector->stop_by_us[node] > 0) {
        return false;
    }
    if (!try_transfer(cluster, node)) {
        return sim_cluster_stop(cluster, node);
    }
    uint64_t limit_us =
        cluster->machines[node].options->election_timeout_max_us;
    injector->stop_by_us[node] = cluster->now_us + limit_us;
    injector->n_leaving++;
    /* An event of its own, so that the limit is kept to the microsecond. */
    sim_event_queue_push(cluster->queue, injector->stop_by_us[node],
                         SIM_QUEUE_STOP, node, 0);
    sim_cluster_report_node(cluster, SIM_WORLD_STOP_PUT_OFF, node);
    return true;
}

void injector__cancel_stop(struct sim_injector *injector, uint32_t node)
{
    injector->n_leaving -= injector->stop_by_us[node] > 0 ? 1 : 0;
    injector->stop_by_us[node] = 0;
}

bool sim_injector_is_stopping(const struct sim_injector *injector,
                              uint32_t node)
{
    return injector->stop_by_us[node] > 0;
}

void sim_injector_look(struct sim_injector *injector)
{
    struct sim_cluster *cluster = injector->cluster;
    for (uint32_t node = 1; injector->n_leaving > 0 && node <= cluster->n;
         node++) {
        uint64_t limit_us = injector->stop_by_us[node];
        if (limit_us > 0 &&
            (cluster->now_us >= limit_us || !sim_cluster_runs(cluster, node) ||
             !sim_seems_to_lead(cluster, node))) {
            injector__cancel_stop(injector, node);
            sim_cluster_stop(cluster, node);
        }
    }
}
