/* Creates and frees the simulated cluster, and answers simple queries on it. */
#include <stdint.h>
#include <stdlib.h>

#include "sim/base/intern.h"
#include "sim/checks/model/memberships.h"
#include "sim/checks/safety/checker.h"
#include "sim/configuration.h"
#include "sim/engine/node/node_type.h"
#include "sim/engine/world/cluster_internal.h"
#include "sim/engine/world/node_calls.h"
#include "sim/engine/world/store.h"

/* --- new and free --------------------------------------------------------- */

static void init_machine(struct sim_cluster *cluster, uint32_t node,
                         uint64_t seed)
{
    const struct sim_scenario *scenario = cluster->scenario;
    struct sim_machine *machine = &cluster->machines[node];
    uint64_t offset_us = 0;
    int32_t rate_ppm = 0;
    for (uint32_t i = 0; i < scenario->n_clocks; i++) {
        const struct sim_clock_setting *clock = &scenario->clocks[i];
        if (sim_targets_cover(&clock->nodes, node)) {
            offset_us = clock->offset_us;
            rate_ppm = clock->rate_ppm;
        }
    }
    machine->clock = sim_clock_new(offset_us, rate_ppm);
    machine->usual_rate_ppm = rate_ppm;
    machine->omitted = sim_window_new(sizeof(uint64_t), 0);
    struct sim_disk_of_node disk = sim_scenario_disk(scenario, node);
    machine->disk = sim_disk_new(cluster->tree, cluster->archive, seed, node,
                                 disk.write, disk.fsync);
    sim_disk_set_errors(machine->disk, disk.fsync_error_ppm, false);
    machine->store = cluster->traits.owns_storage ? sim_store_new() : NULL;
    machine->options = sim_scenario_raft(scenario, node);
    machine->next_options = machine->options;
    machine->host = host__new(cluster, node, seed);
    machine->kv = sim_kv_new();
    machine->tip = SIM_NO_TIP;
    machine->timer_event_us = SIM_NO_EVENT;
    sim_disk_record(machine->disk, cluster->recording, node);
    machine->seeds = sim_recording_stream(
        cluster->recording,
        scenario->has_random_seed ? scenario->random_seed : seed,
        SIM_STREAM_NODE, node, 0);
    machine->crash_prng = sim_recording_stream(cluster->recording, seed,
                                               SIM_STREAM_CRASH, node, 0);
    machine->client_prng = sim_recording_stream(
        cluster->recording, seed, SIM_STREAM_CLIENT, node, UINT64_C(1) << 32);
}

struct sim_cluster *sim_cluster_new(const struct sim_scenario *scenario,
                                    const struct sim_run_options *options,
                                    struct sim_event_queue *queue)
{
    struct world *world = sim_calloc(1, sizeof *world);
    struct sim_cluster *cluster = &world->base;
    cluster->scenario = scenario;
    world->type = sim_node_type_complete(options->node_type);
    cluster->type = &world->type;
    cluster->traits = sim_traits_of(cluster->type);
    cluster->knows_leaders =
        !cluster->traits.hides_role &&
        sim_property_hidden(SIM_ELECTION_SAFETY, options->node_type) == NULL;
    cluster->queue = queue;
    cluster->n = scenario->nodes;
    cluster->tree = sim_log_tree_new();
    cluster->archive = sim_archive_new();
    if (cluster->traits.has_text_outputs) {
        world->long_commands = sim_intern_new();
    }
    cluster->initial = cluster__initial_members(scenario, cluster->type);
    cluster->memberships =
        sim_memberships_new(cluster->tree, cluster->type, &cluster->initial);
    cluster->members = &cluster->initial;
    cluster->witnesses = cluster->initial.witnesses;
    cluster->ever_members = sim_configuration_members(&cluster->initial);
    cluster->recording = options->recording;
    cluster->network = sim_network_new(scenario, options->seed);
    sim_network_record(cluster->network, options->recording);
    if (scenario->has_fifo ? scenario->fifo
                           : (cluster->type->assumes & SIM_ASSUMES_FIFO) != 0) {
        sim_network_set_fifo(cluster->network);
    }
    cluster->packets = sim_packets_new();
    observers__new(cluster, options);
    cluster->machines =
        sim_calloc((size_t)cluster->n + 1, sizeof *cluster->machines);
    cluster->tips = sim_calloc((size_t)cluster->n + 1, sizeof *cluster->tips);
    for (uint32_t node = 1; node <= cluster->n; node++) {
        init_machine(cluster, node, options->seed);
        cluster->tips[node] = SIM_NO_TIP;
    }
    cluster__add_kernels(cluster);
    client_programs__new(cluster, options->seed);
    if (cluster->traits.hides_role) {
        cluster__add_guess(cluster);
        cluster__add_claims(cluster);
        cluster__add_admin(cluster);
    }
    cluster__preload_disks(cluster);
    if (sim_scenario_loses_writes(scenario) && !cluster->traits.owns_storage) {
        cluster__enable_write_loss(cluster);
    }
    cluster__plan_reclaim(cluster, options);
    return cluster;
}

void sim_cluster_attach(struct sim_cluster *cluster,
                        struct sim_fault_context *context)
{
    world_of(cluster)->faults = context;
}

void sim_cluster_free(struct sim_cluster *cluster)
{
    if (cluster == NULL) {
        return;
    }
    for (uint32_t node = 1; node <= cluster->n; node++) {
        struct sim_machine *machine = &cluster->machines[node];
        if (machine->node != NULL) {
            cluster__begin_call(cluster, node, SIM_FUNCTION_DESTROY);
            cluster->type->destroy(machine->node);
            cluster__end_call(cluster);
        }
        sim_disk_free(machine->disk);
        sim_store_free(machine->store);
        sim_kv_free(machine->kv);
        free(machine->sends);
        free(machine->commands);
        free(machine->unindexed);
        free(machine->reads);
        sim_window_free(&machine->omitted);
        free(machine->deferred);
        host__free(machine->host);
    }
    client_programs__free(cluster);
    sim_kernels_free(world_of(cluster)->kernels);
    sim_intern_free(world_of(cluster)->long_commands);
    free(world_of(cluster)->guess);
    free(world_of(cluster)->claims);
    free(world_of(cluster)->admin);
    crashes__free(&world_of(cluster)->crashes);
    free(cluster->machines);
    free(cluster->tips);
    free(step_of(cluster)->states);
    free(world_of(cluster)->wakeups);
    free(world_of(cluster)->image);
    observers__free(cluster);
    sim_network_free(cluster->network);
    sim_packets_free(cluster->packets);
    sim_memberships_free(cluster->memberships);
    sim_archive_free(cluster->archive);
    sim_log_tree_free(cluster->tree);
    free(cluster);
}

/* --- questions ------------------------------------------------------------ */

bool sim_cluster_is_up(const struct sim_cluster *cluster, uint32_t node)
{
    return cluster->machines[node].node != NULL;
}

bool sim_cluster_runs(const struct sim_cluster *cluster, uint32_t node)
{
    const struct sim_machine *machine = &cluster->machines[node];
    return machine->node != NULL && !machine->paused;
}

bool sim_cluster_is_whole(const struct sim_cluster *cluster)
{
    return cluster->n_running + cluster->n_down_for_good == cluster->n &&
           ((cluster->n_down_for_good | cluster->n_damaged) == 0 ||
            cluster__can_recover(cluster));
}

bool sim_cluster_can(const struct sim_cluster *cluster, uint32_t features)
{
    return (cluster->type->features & features) == features;
}
