/* How faults that last at once mix, and what is left when one ends. */
#undef NDEBUG
#include <assert.h>

#include "sim/faults/injector_internal.h"

/* --- disks ---------------------------------------------------------------- */

/* The node's disk gets each latency, and the chance of errors, from the latest
 * fault that says one, or from the scenario. It is full, or hangs, as long as
 * one fault says so. */
void injector__mix_disk(struct sim_injector *injector, uint32_t node)
{
    struct sim_cluster *cluster = injector->cluster;
    struct sim_disk_of_node usual = sim_scenario_disk(cluster->scenario, node);
    const struct sim_distribution *write = usual.write;
    const struct sim_distribution *fsync = usual.fsync;
    uint32_t error_ppm = cluster->errors_ended ? 0 : usual.fsync_error_ppm;
    bool full = false;
    bool hangs = false;
    uint64_t write_serial = 0;
    uint64_t fsync_serial = 0;
    uint64_t error_serial = 0;
    for (uint32_t i = 0; i < injector->n_items; i++) {
        const struct active_fault *fault = &injector->items[i];
        if (fault->serial == 0 || fault->action->kind != SIM_ACTION_DISK ||
            !sim_node_list_has(&fault->reach.nodes, node)) {
            continue;
        }
        if (fault->action->has_write && fault->serial > write_serial) {
            write = &fault->action->write;
            write_serial = fault->serial;
        }
        if (fault->action->has_fsync && fault->serial > fsync_serial) {
            fsync = &fault->action->fsync;
            fsync_serial = fault->serial;
        }
        if (fault->action->has_fsync_errors && fault->serial > error_serial) {
            error_ppm = fault->action->fsync_error_ppm;
            error_serial = fault->serial;
        }
        full = full || fault->action->full;
        hangs = hangs || fault->action->hangs;
    }
    struct sim_disk *disk = cluster->machines[node].disk;
    sim_disk_set_latency(disk, write, fsync);
    sim_disk_set_errors(disk, error_ppm, full);
    sim_disk_set_hung(disk, hangs);
    uint64_t completes_us;
    if (sim_disk_start_over(disk, cluster->now_us, &completes_us)) {
        sim_event_queue_push(cluster->queue, completes_us, SIM_QUEUE_DISK, node,
                             sim_disk_generation(disk));
    }
}

/* --- slots ---------------------------------------------------------------- */

void injector__free_slot(struct sim_injector *injector,
                         struct active_fault *fault)
{
    injector__settle(injector, fault);
    if (!injector__is_about_lives(fault)) {
        injector->n_active--;
    }
    fault->serial = 0;
}

/* --- undoing -------------------------------------------------------------- */

/* The latest fault of this kind that a node still has, or NULL. A crash and a
 * stop are of one kind. */
static const struct active_fault *remaining(const struct sim_injector *injector,
                                            enum sim_action_kind kind,
                                            uint32_t node)
{
    const struct active_fault *latest = NULL;
    for (uint32_t i = 0; i < injector->n_items; i++) {
        const struct active_fault *fault = &injector->items[i];
        if (fault->serial != 0 &&
            (fault->action->kind == kind ||
             (injector__is_down(kind) &&
              injector__is_down(fault->action->kind))) &&
            sim_node_list_has(&fault->reach.nodes, node) &&
            (latest == NULL || fault->serial > latest->serial)) {
            latest = fault;
        }
    }
    return latest;
}

const struct active_fault *injector__other(const struct sim_injector *injector,
                                           const struct active_fault *fault,
                                           uint32_t node)
{
    const struct active_fault *latest = NULL;
    for (uint32_t i = 0; i < injector->n_items; i++) {
        const struct active_fault *other = &injector->items[i];
        if (other->serial != 0 && other->serial != fault->serial &&
            other->action->kind == fault->action->kind &&
            sim_node_list_has(&other->reach.nodes, node) &&
            (latest == NULL || other->serial > latest->serial)) {
            latest = other;
        }
    }
    return latest;
}

/* Whether another fault keeps the node down, or paused, for as long. */
static bool is_held_as_long(const struct sim_injector *injector,
                            const struct active_fault *fault, uint32_t node)
{
    for (uint32_t i = 0; i < injector->n_items; i++) {
        const struct active_fault *other = &injector->items[i];
        if (other->serial != 0 && other->serial != fault->serial &&
            injector__is_about_lives(other) &&
            injector__is_down(other->action->kind) ==
                injector__is_down(fault->action->kind) &&
            other->until_us >= fault->until_us &&
            sim_node_list_has(&other->reach.nodes, node)) {
            return true;
        }
    }
    return false;
}

bool injector__prolongs(const struct sim_injector *injector,
                        const struct active_fault *fault)
{
    bool pauses = fault->action->kind == SIM_ACTION_PAUSE;
    for (uint32_t i = 0;
         injector__is_about_lives(fault) && i < fault->reach.nodes.count; i++) {
        uint32_t node = fault->reach.nodes.nodes[i];
        if ((!pauses || injector->cluster->machines[node].paused) &&
            !is_held_as_long(injector, fault, node)) {
            return true;
        }
    }
    return false;
}

/* Those that went down because a write failed start again when the trouble of
 * their disk is over, unless they are to be down for another reason. */
static void bring_back(struct sim_injector *injector, uint32_t node)
{
    const struct sim_machine *machine = &injector->cluster->machines[node];
    if (machine->node == NULL && machine->stopped &&
        !sim_disk_is_full(machine->disk) &&
        remaining(injector, SIM_ACTION_CRASH, node) == NULL) {
        sim_cluster_start(injector->cluster, node);
    }
}

/* The fault's slot is free already; others may still hold the node. */
static void undo_at_node(struct sim_injector *injector,
                         enum sim_action_kind kind, uint32_t node)
{
    struct sim_cluster *cluster = injector->cluster;
    const struct active_fault *other = remaining(injector, kind, node);
    if (injector__is_down(kind) && other == NULL) {
        injector__stay(injector, node);
        sim_cluster_start(cluster, node);
    } else if (kind == SIM_ACTION_PAUSE && other == NULL) {
        sim_cluster_resume(cluster, node);
    } else if (kind == SIM_ACTION_DISK) {
        injector__mix_disk(injector, node);
        bring_back(injector, node);
    } else if (kind == SIM_ACTION_CLOCK) {
        sim_cluster_set_clock_rate(cluster, node,
                                   other == NULL
                                       ? cluster->machines[node].usual_rate_ppm
                                       : other->action->rate_ppm);
    }
}

static void open_link(struct sim_cluster *cluster, struct sim_pair link)
{
    if (link.a == SIM_NONE || link.b == SIM_NONE) {
        sim_cluster_cut_clients(cluster, link.a, link.b, false);
    } else {
        sim_network_unblock(cluster->network, link.a, link.b);
    }
}

static void undo(struct sim_injector *injector, struct active_fault *fault)
{
    struct sim_network *network = injector->cluster->network;
    const struct sim_reach *reach = &fault->reach;
    enum sim_action_kind kind = fault->action->kind;
    injector__tell(injector, fault, "end of ");
    uint32_t serial = (uint32_t)fault->serial;
    injector__free_slot(injector, fault);
    if (kind == SIM_ACTION_LINK) {
        sim_network_remove_weather(network, serial);
    } else if (kind == SIM_ACTION_CLOG) {
        for (uint32_t i = 0; i < reach->n_links; i++) {
            sim_network_unhold(network, reach->links[i].a, reach->links[i].b);
        }
        sim_cluster_forward_released(injector->cluster);
    } else if (injector__is_about_links(fault)) {
        for (uint32_t i = 0; i < reach->n_links; i++) {
            open_link(injector->cluster, reach->links[i]);
        }
    } else {
        for (uint32_t i = 0; i < reach->nodes.count; i++) {
            undo_at_node(injector, kind, reach->nodes.nodes[i]);
        }
    }
}

bool sim_injector_undo(struct sim_injector *injector, uint32_t slot,
                       uint64_t serial)
{
    assert(slot < injector->n_items);
    struct active_fault *fault = &injector->items[slot];
    struct sim_trace *trace = injector->cluster->trace;
    if (fault->serial != serial) {
        return false;
    }
    sim_trace_set_cause(trace, fault->action->list, fault->action->place);
    undo(injector, fault);
    sim_trace_set_cause(trace, NULL, 0);
    return true;
}

void injector__heal_network(struct sim_injector *injector)
{
    for (uint32_t i = 0; i < injector->n_items; i++) {
        struct active_fault *fault = &injector->items[i];
        if (fault->serial != 0 && injector__is_about_links(fault)) {
            injector__free_slot(injector, fault);
        }
    }
    sim_network_heal(injector->cluster->network);
    sim_cluster_reconnect_clients(injector->cluster);
    sim_cluster_forward_released(injector->cluster);
}

static void heal_machines(struct sim_injector *injector)
{
    for (uint32_t i = 0; i < injector->n_items; i++) {
        if (injector->items[i].serial != 0) {
            undo(injector, &injector->items[i]);
        }
    }
    for (uint32_t node = 1; node <= injector->cluster->n; node++) {
        injector__stay(injector, node);
        sim_cluster_start(injector->cluster, node);
        sim_cluster_resume(injector->cluster, node);
    }
}

void sim_injector_heal(struct sim_injector *injector)
{
    injector__settle_all(injector);
    injector__heal_network(injector);
    heal_machines(injector);
}
