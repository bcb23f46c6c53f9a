/* Decides which saves, sends and allocations of a node return an error, for
 * nodes that ask through struct sim_calls.
 *
 * Each kind fails with the chance that "fail_calls" gives it. A save also fails
 * on a full disk, a send if its receiver is down, and an allocation by the
 * setting failed_allocations. A call that fails has no effect. The write that
 * may or may not be durable is another fault, which disk.h describes. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/engine/random/prng.h"
#include "sim/engine/world/cluster.h"
#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/disk.h"
#include "sim/engine/world/observers.h"
#include "sim/explain/trace/event.h"
#include "sim/node.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/actions.h"

/* This keeps the draws apart from those that a node makes with its seed. */
#define STREAM_OF_CALLS UINT64_C(0x63616c6c73)

static bool is_hit_by_fault(const struct sim_cluster *cluster,
                            struct sim_machine *machine,
                            enum sim_call_kind kind)
{
    if (kind == SIM_CALL_SAVE && sim_disk_is_full(machine->disk)) {
        return true;
    }
    uint32_t ppm = machine->calls.failing_ppm[kind];
    if (kind == SIM_CALL_ALLOCATION && ppm == 0 && !cluster->errors_ended) {
        ppm = machine->options->failed_allocations_ppm;
    }
    return ppm > 0 && sim_prng_chance(&machine->calls.prng, ppm);
}

static bool fails(struct sim_calls *base, enum sim_call_kind kind, uint32_t to)
{
    struct sim_machine_calls *calls = (struct sim_machine_calls *)base;
    struct sim_cluster *cluster = calls->cluster;
    uint32_t node = cluster->calling;
    struct sim_machine *machine = &cluster->machines[node];
    if (calls != &machine->calls || (uint32_t)kind >= SIM_CALL_KIND_COUNT ||
        !sim_cluster_can(cluster, sim_call_feature(kind))) {
        return false;
    }

    /* Raft has to work while a peer is down, so that error excuses nothing. */
    bool is_refused = kind == SIM_CALL_SEND && to >= 1 && to <= cluster->n &&
                      cluster->machines[to].node == NULL;
    if (!is_refused && !is_hit_by_fault(cluster, machine, kind)) {
        return false;
    }
    calls->n_failed[kind]++;
    calls->n_injected += !is_refused;
    machine->exempt.failed_call |= !is_refused;
    observers__call_failed(cluster, node, is_refused ? to : SIM_NONE);
    SIM_REPORT(cluster, SIM_WORLD_CALL_FAILED, .node = node, .call = kind,
               .number = to);
    return true;
}

void cluster__begin_calls(struct sim_cluster *cluster, uint32_t node,
                          uint64_t seed)
{
    struct sim_machine *machine = &cluster->machines[node];
    machine->calls.base.fails = fails;
    machine->calls.cluster = cluster;
    machine->calls.prng.state = seed ^ STREAM_OF_CALLS;
    if (machine->exempt.failed_call) {
        machine->exempt.failed_call = false;
        machine->exempt.ended = false;
        observers__exempt(cluster, node);
    }
}

/* A fault that waits for an event may crash the node in the midst of a step. */
static bool is_up(const struct sim_machine *machine, uint64_t incarnation)
{
    return machine->node != NULL && machine->incarnation == incarnation;
}

/* A library that blocks has waited for each save before it went on. So these
 * writes end now, and the messages and applied entries behind them follow. */
static void complete_writes(struct sim_cluster *cluster, uint32_t node)
{
    struct sim_machine *machine = &cluster->machines[node];
    struct sim_disk *disk = machine->disk;
    uint64_t durable_before = machine->durable_write_id;
    uint64_t incarnation = machine->incarnation;
    uint64_t completes_us;
    bool is_writing = sim_disk_is_writing(disk) && !sim_disk_is_hung(disk);
    while (is_writing && sim_disk_complete(disk, sim_disk_generation(disk)) ==
                             SIM_DISK_DONE) {
        cluster__finish_writes(cluster, node);
        is_writing = sim_disk_start_next(disk, cluster->now_us, &completes_us);
    }

    /* The node stops in that step too, which takes it down. */
    if (is_up(machine, incarnation) &&
        machine->durable_write_id > durable_before) {
        step_of(cluster)->delivered = NULL;
        cluster__report_written(cluster, node);
    }
}

void cluster__go_down_on_call_error(struct sim_cluster *cluster, uint32_t node,
                                    bool has_acted)
{
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t incarnation = machine->incarnation;
    if (has_acted && machine->node != NULL) {
        complete_writes(cluster, node);
    }
    if (!is_up(machine, incarnation)) {
        return;
    }

    sim_cluster_report_node(cluster, SIM_WORLD_DOWN_BY_CALL, node);
    cluster__go_down(
        cluster, node, false,
        cluster__unfinished_policy(cluster, node, SIM_UNFINISHED_USUAL),
        &cluster->machines[node].crash_prng);

    /* Without a fault whose end would start it, it starts at once. A node that
     * stayed down would call off the wait for progress, and hide a stall. */
    if (!sim_cluster_has_call_errors(cluster, node) &&
        !sim_disk_is_full(cluster->machines[node].disk)) {
        step_of(cluster)->delivered = NULL;
        sim_cluster_start(cluster, node);
    }
}

bool sim_cluster_has_call_errors(const struct sim_cluster *cluster,
                                 uint32_t node)
{
    const uint32_t *ppm = cluster->machines[node].calls.failing_ppm;
    return ppm[SIM_CALL_SAVE] > 0 || ppm[SIM_CALL_SEND] > 0 ||
           ppm[SIM_CALL_ALLOCATION] > 0;
}

uint64_t sim_cluster_call_errors(const struct sim_cluster *cluster,
                                 enum sim_call_kind kind)
{
    uint64_t count = 0;
    for (uint32_t node = 1; node <= cluster->n; node++) {
        const struct sim_machine_calls *calls = &cluster->machines[node].calls;
        count += calls->n_failed[kind];
        if (kind == SIM_CALL_ALLOCATION) {
            count += calls->base.own_failed_allocations;
        }
    }
    return count;
}
