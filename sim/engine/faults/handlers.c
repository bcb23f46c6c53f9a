/* Applies and undoes each action of a scenario; the table at the end lists the
 * handlers. One that applies returns whether it took effect. Faults overlap
 * freely, so an undo looks at those that remain. */
#include "sim/engine/clients/script.h"
#include "sim/engine/clients/service.h"
#include "sim/engine/faults/injector_internal.h"
#include "sim/engine/world/disk.h"
#include "sim/engine/world/network.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/parsed.h"

/* --- machines ------------------------------------------------------------- */

static bool crash(struct sim_injector *injector,
                  const struct sim_action *action, uint32_t node)
{
    return sim_cluster_crash(injector->cluster, node, action->unfinished_writes,
                             action->lost_us);
}

static void start_again(struct sim_injector *injector, uint32_t node)
{
    if (injector__latest(injector, SETS_DOWN, node) == NULL) {
        injector__cancel_stop(injector, node);
        sim_cluster_start(injector->cluster, node);
    }
}

/* Crashes the node if it is up, and starts it. False if neither happened. */
static bool restart(struct sim_injector *injector,
                    const struct sim_action *action, uint32_t node)
{
    injector__release(injector, SETS_DOWN, node);
    injector__release(injector, SETS_PAUSED, node);
    injector__cancel_stop(injector, node);
    bool was_up = crash(injector, action, node);
    return sim_cluster_start(injector->cluster, node) || was_up;
}

static bool upgrade(struct sim_injector *injector,
                    const struct sim_action *action, uint32_t node)
{
    bool was_old = sim_cluster_upgrade(injector->cluster, node);
    return injector__stop(injector, action, node) || was_old;
}

static bool pause_node(struct sim_injector *injector,
                       const struct sim_action *action, uint32_t node)
{
    (void)action;
    return sim_cluster_pause(injector->cluster, node);
}

static void end_pause(struct sim_injector *injector, uint32_t node)
{
    if (injector__latest(injector, SETS_PAUSED, node) == NULL) {
        sim_cluster_resume(injector->cluster, node);
    }
}

static bool resume(struct sim_injector *injector,
                   const struct sim_action *action, uint32_t node)
{
    (void)action;
    injector__release(injector, SETS_PAUSED, node);
    return sim_cluster_resume(injector->cluster, node);
}

static bool compact(struct sim_injector *injector,
                    const struct sim_action *action, uint32_t node)
{
    return sim_cluster_compact(injector->cluster, node, action->keep);
}

/* --- clocks --------------------------------------------------------------- */

static bool disturb_clock(struct sim_injector *injector,
                          const struct sim_action *action, uint32_t node)
{
    if (action->has_rate) {
        sim_cluster_set_clock_rate(injector->cluster, node, action->rate_ppm);
    }
    if (sim_action_day_shift_us(action) != 0) {
        sim_cluster_shift_day(injector->cluster, node, action->jump_us);
    } else if (action->jump_us > 0) {
        sim_cluster_jump_clock(injector->cluster, node,
                               (uint64_t)action->jump_us);
    }
    return true;
}

static void restore_clock(struct sim_injector *injector, uint32_t node)
{
    sim_cluster_set_clock_rate(injector->cluster, node,
                               injector__clock_rate(injector, node));
}

int32_t injector__clock_rate(const struct sim_injector *injector, uint32_t node)
{
    const struct sim_action *latest =
        injector__latest(injector, SETS_CLOCK, node);
    return latest != NULL ? latest->rate_ppm
                          : injector->cluster->machines[node].usual_rate_ppm;
}

static bool expire_timer(struct sim_injector *injector,
                         const struct sim_action *action, uint32_t node)
{
    (void)action;
    return sim_cluster_expire_timer(injector->cluster, node);
}

/* --- disks ---------------------------------------------------------------- */

/* Sets each latency of the disk, and its chance of errors, from the latest
 * fault that has one, or from the scenario. The disk is full, or hangs, as long
 * as one fault says so. */
static void update_disk(struct sim_injector *injector, uint32_t node)
{
    struct sim_cluster *cluster = injector->cluster;
    struct sim_disk_of_node usual = sim_scenario_disk(cluster->scenario, node);
    const struct sim_action *write =
        injector__latest(injector, SETS_WRITE_LATENCY, node);
    const struct sim_action *fsync =
        injector__latest(injector, SETS_FSYNC_LATENCY, node);
    const struct sim_action *errors =
        injector__latest(injector, SETS_FSYNC_ERRORS, node);
    uint32_t usual_ppm = cluster->errors_ended ? 0 : usual.fsync_error_ppm;
    struct sim_disk *disk = cluster->machines[node].disk;
    sim_disk_set_latency(disk, write != NULL ? &write->write : usual.write,
                         fsync != NULL ? &fsync->fsync : usual.fsync);
    sim_disk_set_errors(disk,
                        errors != NULL ? errors->fsync_error_ppm : usual_ppm,
                        injector__latest(injector, SETS_FULL, node) != NULL);
    sim_disk_set_hung(disk,
                      injector__latest(injector, SETS_HUNG, node) != NULL);
    sim_cluster_restart_batch(cluster, node);
}

static bool disturb_disk(struct sim_injector *injector,
                         const struct sim_action *action, uint32_t node)
{
    (void)action;
    update_disk(injector, node);
    return true;
}

/* Starts a node that went down because a write or a call failed, unless it is
 * to be down for another reason. */
static void start_after_error(struct sim_injector *injector, uint32_t node)
{
    const struct sim_machine *machine = &injector->cluster->machines[node];
    if (machine->node == NULL && machine->stopped_by_disk &&
        !sim_disk_is_full(machine->disk) &&
        injector__latest(injector, SETS_DOWN, node) == NULL) {
        sim_cluster_start(injector->cluster, node);
    }
}

static void restore_disk(struct sim_injector *injector, uint32_t node)
{
    update_disk(injector, node);
    sim_cluster_stop_if_disk_failed(injector->cluster, node);
    start_after_error(injector, node);
}

static bool corrupt(struct sim_injector *injector,
                    const struct sim_action *action, uint32_t node)
{
    return sim_cluster_corrupt(injector->cluster, node, action->record,
                               action->beyond);
}

/* --- calls ---------------------------------------------------------------- */

/* Sets each chance of an error from the latest fault that has one. */
static void update_calls(struct sim_injector *injector, uint32_t node)
{
    uint32_t *failing_ppm = injector->cluster->machines[node].calls.failing_ppm;
    for (uint32_t kind = 0; kind < SIM_CALL_KIND_COUNT; kind++) {
        const struct sim_action *latest =
            injector__latest(injector, SETS_CALLS + kind, node);
        failing_ppm[kind] = latest != NULL ? latest->failing_ppm[kind] : 0;
    }
}

static bool fail_calls(struct sim_injector *injector,
                       const struct sim_action *action, uint32_t node)
{
    (void)action;
    update_calls(injector, node);
    return true;
}

static void restore_calls(struct sim_injector *injector, uint32_t node)
{
    update_calls(injector, node);
    start_after_error(injector, node);
}

/* --- links ---------------------------------------------------------------- */

/* Begins or ends a cut or a clog. Returns whether it has any link. */
static bool set_links(struct sim_cluster *cluster,
                      const struct active_fault *fault, bool begins)
{
    for (uint32_t i = 0; i < fault->event->n_links; i++) {
        struct sim_pair link = fault->event->links[i];
        if (fault->action->kind == SIM_ACTION_CLOG) {
            (begins ? sim_network_hold : sim_network_unhold)(cluster->network,
                                                             link.a, link.b);
        } else if (link.a == SIM_NONE || link.b == SIM_NONE) {
            sim_cluster_cut_clients(cluster, link.a, link.b, begins);
        } else {
            (begins ? sim_network_block : sim_network_unblock)(cluster->network,
                                                               link.a, link.b);
        }
    }
    return fault->event->n_links > 0;
}

static bool cut(struct sim_injector *injector, const struct active_fault *fault)
{
    return set_links(injector->cluster, fault, true);
}

static void end_cut(struct sim_injector *injector,
                    const struct active_fault *fault)
{
    set_links(injector->cluster, fault, false);
    if (fault->action->kind == SIM_ACTION_CLOG) {
        sim_cluster_forward_released(injector->cluster);
    }
}

static bool disturb_links(struct sim_injector *injector,
                          const struct active_fault *fault)
{
    const struct sim_pair *links = fault->event->links;
    for (uint32_t i = 0; i < fault->event->n_links; i++) {
        sim_network_apply_weather(injector->cluster->network, links[i].a,
                                  links[i].b, &fault->action->weather,
                                  (uint32_t)fault->serial);
    }
    /* No progress is due in spite of a delay that ends by itself. */
    if (fault->until_us != SIM_UNLIMITED) {
        sim_network_keep_slow(injector->cluster->network,
                              (uint32_t)fault->serial);
    }
    return fault->event->n_links > 0;
}

static void restore_links(struct sim_injector *injector,
                          const struct active_fault *fault)
{
    sim_network_remove_weather(injector->cluster->network,
                               (uint32_t)fault->serial);
}

static bool heal(struct sim_injector *injector,
                 const struct active_fault *fault)
{
    if (fault->action->heal_all) {
        sim_injector_heal(injector);
    } else {
        injector__heal_network(injector);
    }
    return true;
}

/* --- clients -------------------------------------------------------------- */

static enum sim_operation operation_of(const struct sim_action *action)
{
    if (action->kind == SIM_ACTION_PROPOSE) {
        return action->compare ? SIM_OPERATION_COMPARE_AND_SET
                               : SIM_OPERATION_SET;
    }
    switch (action->by_way) {
    case SIM_READ_BY_MAJORITY:
        break;
    case SIM_READ_BY_LEASE:
        return SIM_OPERATION_READ_LEASE;
    case SIM_READ_BY_LOG:
        return SIM_OPERATION_READ_LOG;
    }
    return SIM_OPERATION_READ;
}

/* Returns the action's position in the script, from 1, or 0 if it is random. */
static uint32_t step_of(const struct sim_scenario *scenario,
                        const struct sim_action *action)
{
    bool is_step = action->place < scenario->n_faults &&
                   action == &scenario->faults[action->place].action;
    return is_step ? (uint32_t)action->place + 1 : 0;
}

static bool send_request(struct sim_injector *injector,
                         const struct sim_action *action, uint32_t node)
{
    struct sim_client_action what;
    struct sim_client_order request = {
        .operation = operation_of(action),
        .node = node,
        .key = action->key,
        .value = action->kind == SIM_ACTION_PROPOSE ? action->value : NULL,
        .name = action->client,
        .step = step_of(injector->cluster->scenario, action),
    };
    uint64_t now_us = injector->cluster->now_us;
    if (injector->cluster->traits.lacks_service) {
        return true; /* Only client programs can ask such a node. */
    }
    if (action->all_keys) {
        uint64_t key = 0;
        bool has_read = false;
        while (injector->cluster->traits.serves_reads &&
               sim_clients_read_next(injector->clients, now_us, request, &key,
                                     &what)) {
            sim_cluster_carry_out(injector->cluster, &what);
            has_read = true;
        }
        return has_read;
    }
    const struct sim_script_manner manner = {action->write_way, action->once};
    sim_clients_submit(injector->clients, now_us, &request, manner, &what);
    sim_cluster_carry_out(injector->cluster, &what);
    return true;
}

/* --- the table ------------------------------------------------------------ */

static const struct fault_handler handlers[] = {
    [SIM_ACTION_CRASH] = {crash, start_again, .is_silent = true},
    [SIM_ACTION_STOP] = {injector__stop, start_again, .is_silent = true},
    [SIM_ACTION_UPGRADE] = {upgrade, start_again, .is_silent = true},
    [SIM_ACTION_RESTART] = {restart, .is_silent = true},
    [SIM_ACTION_PAUSE] = {pause_node, end_pause, .is_silent = true},
    [SIM_ACTION_RESUME] = {resume, .is_silent = true},
    [SIM_ACTION_COMPACT] = {.apply_at = compact},
    [SIM_ACTION_CLOCK] = {.apply_at = disturb_clock, .undo_at = restore_clock},
    [SIM_ACTION_EXPIRE] = {.apply_at = expire_timer},
    [SIM_ACTION_DISK] = {.apply_at = disturb_disk, .undo_at = restore_disk},
    [SIM_ACTION_FAIL_CALLS] = {fail_calls, .undo_at = restore_calls},
    [SIM_ACTION_CORRUPT] = {.apply_at = corrupt},
    [SIM_ACTION_PARTITION] = {.apply = cut, .undo = end_cut},
    [SIM_ACTION_ISOLATE] = {.apply = cut, .undo = end_cut},
    [SIM_ACTION_CUT] = {.apply = cut, .undo = end_cut},
    [SIM_ACTION_BRIDGE] = {.apply = cut, .undo = end_cut},
    [SIM_ACTION_MESH] = {.apply = cut, .undo = end_cut},
    [SIM_ACTION_CLOG] = {.apply = cut, .undo = end_cut},
    [SIM_ACTION_LINK] = {.apply = disturb_links, .undo = restore_links},
    [SIM_ACTION_HEAL] = {.apply = heal},
    [SIM_ACTION_PROPOSE] = {.apply_at = send_request},
    [SIM_ACTION_READ] = {.apply_at = send_request},
};
static_assert(sizeof handlers / sizeof *handlers == SIM_ACTION_KIND_COUNT);

const struct fault_handler *injector__handler(const struct sim_action *action)
{
    return &handlers[action->kind];
}
