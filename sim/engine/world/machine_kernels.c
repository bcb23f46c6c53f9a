/* Connects the simulated kernels, which serve the system calls of nodes, to the
 * cluster's network, event queue and disks. */
#include <stdint.h>

#include "sim/checks/safety/checker.h"
#include "sim/engine/linux/machine_numbers.h"
#include "sim/engine/world/cluster_internal.h"

/* A sync's id on the disk is this plus its ticket, the kernel's own id. */
#define SYNC_ID_BASE (UINT64_C(1) << 63)

/* Linux repeats a packet after 200 ms, which is about this share of the usual
 * election timeouts of real servers. */
#define RETRIES_PER_TIMEOUT 8u

#define SECOND_US UINT64_C(1000000)

/* --- what kernels ask of the world ---------------------------------------- */

static uint64_t now_us(void *context)
{
    return ((const struct sim_cluster *)context)->now_us;
}

/* Sends a kernel's packet; returns its number in the recording, or REC_NONE. */
static uint32_t post_packet(void *context, const struct sim_kernel_packet *sent)
{
    struct sim_cluster *cluster = context;
    if (sent->from > cluster->n || sent->to > cluster->n) {
        client_programs__post(cluster, sent);
        return REC_NONE;
    }
    struct sim_packet *packet =
        sim_packets_get(cluster->packets,
                        sim_packets_put(cluster->packets, sent->from, sent->to,
                                        sent->bytes, sent->size, 1));
    packet->given_term = cluster->machines[sent->from].view.hard_state.term;
    packet->recorded = sent->is_resent ? sent->last_posted : REC_NONE;
    if (sent->is_new) {
        cluster->machines[sent->from].starting_until_us = 0;
        observers__send(cluster, packet);
    }
    uint32_t number = packet->recorded;
    cluster__post(cluster, packet, 0);
    return number;
}

static bool is_linked(void *context, uint32_t one, uint32_t other)
{
    const struct sim_cluster *cluster = context;
    if (one > cluster->n || other > cluster->n) {
        uint32_t node = one < other ? one : other;
        return node <= cluster->n &&
               cluster->machines[node].requests_cut == 0 &&
               cluster->machines[node].responses_cut == 0;
    }
    return !sim_network_is_blocked(cluster->network, one, other) &&
           !sim_network_is_blocked(cluster->network, other, one);
}

static void set_alarm(void *context, uint32_t node, uint64_t at_us,
                      uint64_t alarm)
{
    struct sim_cluster *cluster = context;
    sim_event_queue_push(cluster->queue, at_us, SIM_QUEUE_KERNEL,
                         node <= cluster->n ? node : SIM_NONE, alarm);
}

static void begin_sync(void *context, uint32_t node, uint64_t ticket)
{
    struct sim_cluster *cluster = context;
    uint64_t completes_us;
    cluster__guess_write(cluster, node);
    if (sim_disk_sync(cluster->machines[node].disk, cluster->now_us,
                      SYNC_ID_BASE + ticket, &completes_us)) {
        cluster__await_batch(cluster, node, completes_us);
    }
}

static bool is_disk_full(void *context, uint32_t node)
{
    const struct sim_cluster *cluster = context;
    return node <= cluster->n && sim_disk_is_full(cluster->machines[node].disk);
}

static bool refuses_write(void *context, uint32_t node)
{
    struct sim_cluster *cluster = context;
    bool refuses =
        node <= cluster->n && sim_disk_draw_error(cluster->machines[node].disk);
    cluster->counts.write_errors += refuses;
    return refuses;
}

static void report_file_event(void *context, uint32_t node, const char *text)
{
    crashes__add_files(context, node, text);
    SIM_REPORT(context, SIM_WORLD_FILES, .node = node, .text = text);
}

uint64_t sim_cluster_second_us(const struct sim_cluster *cluster)
{
    const struct sim_node_options *usual = &cluster->scenario->raft;
    uint64_t own_us = cluster->traits.timeouts_us;
    return own_us == 0 ? SECOND_US
                       : 1 + SECOND_US *
                                 (usual->election_timeout_min_us +
                                  usual->election_timeout_max_us) /
                                 own_us;
}

void cluster__add_kernels(struct sim_cluster *cluster)
{
    if (!cluster->traits.makes_calls) {
        return;
    }
    const struct sim_kernel_world world = {
        .context = cluster,
        .retry_us = 1 + cluster->scenario->raft.election_timeout_min_us /
                            RETRIES_PER_TIMEOUT,
        .second_us = sim_cluster_second_us(cluster),
        .has_scratch_files = cluster->traits.has_scratch_files,
        .fsync_keeps_names = cluster->scenario->fsync_keeps_names,
        .n_clients =
            sim_client_machines(cluster->traits.n_client_programs, cluster->n),
        .now_us = now_us,
        .post = post_packet,
        .is_linked = is_linked,
        .set_alarm = set_alarm,
        .begin_sync = begin_sync,
        .is_disk_full = is_disk_full,
        .refuses_write = refuses_write,
        .report = report_file_event};
    world_of(cluster)->kernels =
        sim_kernels_new(cluster->n + world.n_clients, &world);
    for (uint32_t node = 1; node <= cluster->n; node++) {
        cluster->machines[node].kernel =
            sim_kernel_of(world_of(cluster)->kernels, node);
    }
}

/* --- steps ---------------------------------------------------------------- */

void cluster__update_day(struct sim_cluster *cluster, uint32_t node)
{
    const struct sim_machine *machine = &cluster->machines[node];
    int64_t second = (int64_t)sim_cluster_second_us(cluster);
    sim_kernel_set_day_shift(machine->kernel,
                             machine->day_us / second * (int64_t)SECOND_US +
                                 machine->day_us % second * (int64_t)SECOND_US /
                                     second);
}

/* Ends the kernel's part of a node's step, and returns whether it sent. */
bool cluster__end_kernel_step(struct sim_cluster *cluster,
                              const struct sim_observation *seen)
{
    const struct sim_machine *machine = &cluster->machines[seen->node];
    const struct sim_view *before = seen->before;
    const struct sim_view *after = seen->after;
    /* A leader that wins or commits counts what is on its own disk. */
    bool has_counted = after->role == SIM_LEADER &&
                       (before->role != SIM_LEADER ||
                        before->hard_state.term != after->hard_state.term ||
                        before->commit_index != after->commit_index ||
                        sim_observation_has(seen, SIM_OUTPUT_APPLY));
    bool has_sent = sim_kernel_end_step(
        machine->kernel, has_counted || step_of(cluster)->has_effect ||
                             sim_observation_has(seen, SIM_OUTPUT_SEND));
    if (has_sent && cluster->traits.hides_role) {
        cluster__guess_from_send(cluster, seen);
    }
    return has_sent;
}

/* --- events --------------------------------------------------------------- */

bool cluster__is_kernel_packet(const struct sim_cluster *cluster,
                               const struct sim_packet *packet)
{
    return world_of(cluster)->kernels != NULL && packet->from != SIM_NONE &&
           sim_kernel_is_packet(packet->bytes, packet->size);
}

bool cluster__deliver_to_kernel(struct sim_cluster *cluster,
                                const struct sim_packet *packet)
{
    const struct sim_machine *machine = &cluster->machines[packet->to];
    sim_kernels_deliver(world_of(cluster)->kernels, packet->from, packet->to,
                        packet->bytes, packet->size);
    return sim_kernel_has_events(machine->kernel);
}

void cluster__kernel_event(struct sim_cluster *cluster,
                           const struct sim_event *event)
{
    if (client_programs__take_event(cluster, event)) {
        return;
    }
    sim_kernels_fire_alarm(world_of(cluster)->kernels, event->b);
    if (sim_kernel_has_events(cluster->machines[event->a].kernel)) {
        cluster__step(cluster, event->a,
                      &(struct sim_input){.kind = SIM_INPUT_TIMER});
    }
}

bool cluster__end_kernel_sync(struct sim_cluster *cluster, uint32_t node,
                              uint64_t id, bool has_failed)
{
    if (id < SYNC_ID_BASE) {
        return false;
    }
    sim_kernel_end_sync(cluster->machines[node].kernel, has_failed);
    world_of(cluster)->last_sync_id = id - SYNC_ID_BASE;
    return true;
}

void cluster__report_kernel_syncs(struct sim_cluster *cluster, uint32_t node)
{
    const struct sim_kernel *kernel = cluster->machines[node].kernel;
    if (kernel != NULL && sim_kernel_has_events(kernel)) {
        struct sim_input input = {.kind = SIM_INPUT_WRITTEN};
        input.written.write_id = world_of(cluster)->last_sync_id;
        cluster__step(cluster, node, &input);
    }
}

const char *sim_cluster_unsynced_folder(const struct sim_cluster *cluster)
{
    const struct sim_kernels *kernels = world_of(cluster)->kernels;
    return kernels != NULL ? sim_kernels_unsynced_folder(kernels) : "";
}
