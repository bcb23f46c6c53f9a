#include "sim/explain/stall/observer.h"

#include "sim/configuration.h"
#include "sim/engine/faults/injector.h"
#include "sim/engine/world/clock.h"
#include "sim/engine/world/cluster.h"
#include "sim/engine/world/disk.h"
#include "sim/engine/world/host.h"
#include "sim/engine/world/network.h"
#include "sim/explain/stall/internal.h"

static uint32_t state_if(bool is_so, enum sim_state state)
{
    return is_so ? (uint32_t)state : 0;
}

static void note_machines(const struct sim_stall_observer *observer,
                          struct sim_epoch *epoch)
{
    struct sim_set disks = sim_injector_faulty_disks(observer->injector);
    struct sim_set clocks = sim_injector_faulty_clocks(observer->injector);
    for (uint32_t node = 1; node <= epoch->n; node++) {
        const struct sim_machine *machine = &observer->cluster->machines[node];
        bool up = machine->node != NULL;
        bool busy = machine->host != NULL && !machine->paused &&
                    machine->host->state.stalled_until_us > epoch->from_us;
        epoch->of[node].rate_ppm = sim_clock_rate_ppm(&machine->clock);
        epoch->of[node].states =
            state_if(!up, SIM_STATE_DOWN) |
            state_if(machine->down_for_good, SIM_STATE_REFUSING) |
            state_if(up && (machine->paused || busy), SIM_STATE_PAUSED) |
            state_if(busy, SIM_STATE_BUSY) |
            state_if(sim_cluster_has_call_errors(observer->cluster, node),
                     SIM_STATE_CALLS_FAIL) |
            state_if(sim_set_has(&disks, node), SIM_STATE_DISK_FAULTY) |
            state_if(sim_disk_is_hung(machine->disk), SIM_STATE_DISK_HUNG) |
            state_if(sim_set_has(&clocks, node), SIM_STATE_CLOCK_FAULTY) |
            state_if(machine->requests_cut + machine->responses_cut > 0,
                     SIM_STATE_NO_CLIENTS) |
            state_if(up && machine->view.role == SIM_LEADER, SIM_STATE_LEADING);
    }
    epoch->of[epoch->leader].states |= SIM_STATE_LEADER;
}

/* Returns the state of the node's links to a majority of `others`, which may
 * include itself. */
static uint32_t state_of_links(const struct sim_epoch *epoch, uint32_t node,
                               const struct sim_set *others)
{
    struct sim_set open = stall__linked(epoch, node, others);
    struct sim_set intact = sim_set_without(&open, &epoch->of[node].degraded);
    for (uint32_t other = 1; other <= epoch->n; other++) {
        if (sim_set_has(&epoch->of[other].degraded, node)) {
            sim_set_remove(&intact, other);
        }
    }
    return !sim_set_has_majority(&open, others)
               ? SIM_STATE_CUT_OFF
               : state_if(!sim_set_has_majority(&intact, others),
                          SIM_STATE_LINKS_FAULTY);
}

static void note_links(const struct sim_cluster *cluster,
                       struct sim_epoch *epoch)
{
    const struct sim_network *network = cluster->network;
    for (uint32_t from = 1; from <= epoch->n; from++) {
        for (uint32_t to = 1; to <= epoch->n; to++) {
            if (to == from || sim_network_is_usual(network, from, to)) {
                continue;
            }
            bool blocked = sim_network_is_blocked(network, from, to) ||
                           sim_network_is_held(network, from, to);
            sim_set_add(blocked ? &epoch->of[from].blocked
                                : &epoch->of[from].degraded,
                        to);
        }
    }
    struct sim_set leader = sim_epoch_nodes(epoch, SIM_STATE_LEADER);
    for (uint32_t node = 1; node <= epoch->n; node++) {
        epoch->of[node].states |=
            state_of_links(epoch, node, &cluster->members->voters) |
            (epoch->leader == SIM_NONE ? 0
                                       : state_of_links(epoch, node, &leader));
    }
}

SIM_RARE static void record_epoch(struct sim_stall_observer *observer)
{
    const struct sim_cluster *cluster = observer->cluster;
    struct sim_epoch *epoch =
        sim_timeline_draft(observer->timeline, cluster->now_us);
    epoch->leader = cluster->leader;
    note_machines(observer, epoch);
    if (sim_injector_has_links(observer->injector)) {
        note_links(cluster, epoch);
    }
    stall__note_possible_majority(cluster, epoch);
    sim_timeline_commit(observer->timeline);
    sim_timeline_draft(&observer->leaderless, cluster->now_us)
        ->of[SIM_NONE]
        .states =
        state_if(cluster->leader == SIM_NONE && !cluster->traits.hides_role,
                 SIM_STATE_LEADER);
    sim_timeline_commit(&observer->leaderless);
}

void sim_stall_observer_update(struct sim_stall_observer *observer,
                               bool fault_ended)
{
    if (observer->is_off) {
        return;
    }
    uint64_t seen = sim_faults_count(observer->faults) +
                    observer->cluster->counts.role_changes +
                    observer->cluster->counts.view_changes;
    if (seen != observer->seen || fault_ended) {
        observer->seen = seen;
        record_epoch(observer);
    }
}

void sim_stall_observer_init(struct sim_stall_observer *observer,
                             const struct sim_cluster *cluster,
                             struct sim_clients *clients,
                             const struct sim_injector *injector,
                             const struct sim_faults *faults)
{
    *observer = (struct sim_stall_observer){
        .base = {stall__judge_wait},
        .cluster = cluster,
        .clients = clients,
        .injector = injector,
        .faults = faults,
        .own = sim_timeline_new(cluster->n, true),
        .leaderless = sim_timeline_new(0, true),
    };
    observer->timeline = cluster->recorder != NULL
                             ? &cluster->recorder->timeline
                             : &observer->own;
    sim_clients_judge_waits(clients, &observer->base);
}

void sim_stall_observer_free(struct sim_stall_observer *observer)
{
    sim_timeline_free(&observer->own);
    sim_timeline_free(&observer->leaderless);
}
