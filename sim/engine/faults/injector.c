#include <assert.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/configuration.h"
#include "sim/engine/faults/injector_internal.h"
#include "sim/engine/queue/event_queue.h"
#include "sim/engine/world/network.h"
#include "sim/explain/trace/event.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/parsed.h"

struct sim_injector *sim_injector_new(struct sim_cluster *cluster,
                                      struct sim_clients *clients)
{
    const struct sim_scenario *scenario = cluster->scenario;
    struct sim_injector *injector = sim_calloc(1, sizeof *injector);
    injector->cluster = cluster;
    injector->clients = clients;
    injector->notes =
        sim_calloc((size_t)scenario->n_faults + scenario->n_nemeses,
                   sizeof *injector->notes);
    injector->stacks = sim_calloc(cluster->n + 1, sizeof *injector->stacks);

    sim_cluster_attach(cluster, &injector->context);
    return injector;
}

struct sim_fault_context *sim_injector_context(struct sim_injector *injector)
{
    return &injector->context;
}

void sim_injector_free(struct sim_injector *injector)
{
    if (injector == NULL) {
        return;
    }
    for (uint32_t i = 0; i < injector->n_items; i++) {
        free(injector->items[i].event);
    }
    for (uint32_t node = 0; node <= injector->cluster->n; node++) {
        for (enum node_setting setting = 0; setting < NODE_SETTINGS;
             setting++) {
            free(injector->stacks[node][setting].items);
        }
    }
    free(injector->stacks);
    free(injector->reach.links);
    free(injector->items);
    free(injector->notes);
    free(injector->context.events);
    free(injector);
}

/* --- faults that last ----------------------------------------------------- */

/* Returns whether the action halts a machine, which the cluster counts
 * itself. */
static bool halts(const struct sim_action *action)
{
    return sim_action_effect(action) == SIM_EFFECT_DOWN ||
           sim_action_effect(action) == SIM_EFFECT_PAUSED;
}

static bool is_on_links(const struct active_fault *fault)
{
    return fault->action != NULL && sim_action_is_on_links(fault->action);
}

uint32_t sim_injector_count(const struct sim_injector *injector)
{
    return injector->n_active + injector->n_leaving;
}

bool sim_injector_has_links(const struct sim_injector *injector)
{
    return injector->n_on_links > 0;
}

struct sim_set sim_injector_faulty_disks(const struct sim_injector *injector)
{
    return injector->nodes[SETS_DISK];
}

struct sim_set sim_injector_faulty_clocks(const struct sim_injector *injector)
{
    return injector->nodes[SETS_CLOCK];
}

/* Returns a bit for each node_setting of the action. */
static uint32_t settings_of(const struct sim_action *action)
{
    if (action->kind == SIM_ACTION_DISK) {
        return 1u << SETS_DISK |
               (uint32_t)action->has_write << SETS_WRITE_LATENCY |
               (uint32_t)action->has_fsync << SETS_FSYNC_LATENCY |
               (uint32_t)action->has_fsync_errors << SETS_FSYNC_ERRORS |
               (uint32_t)action->full << SETS_FULL |
               (uint32_t)action->hangs << SETS_HUNG;
    }
    if (action->kind == SIM_ACTION_FAIL_CALLS) {
        uint32_t settings = 0;
        for (enum sim_call_kind kind = 0; kind < SIM_CALL_KIND_COUNT; kind++) {
            settings |= (uint32_t)sim_action_fails(action, kind) << kind;
        }
        return settings << SETS_CALLS;
    }
    return action->kind == SIM_ACTION_CLOCK   ? 1u << SETS_CLOCK
           : action->kind == SIM_ACTION_PAUSE ? 1u << SETS_PAUSED
           : halts(action)                    ? 1u << SETS_DOWN
                                              : 0;
}

/* Returns NULL if the fault has ended. */
static struct active_fault *fault_of(const struct sim_injector *injector,
                                     struct stacked_fault stacked)
{
    struct active_fault *fault = &injector->items[stacked.slot];
    return fault->action != NULL && fault->serial == stacked.serial ? fault
                                                                    : NULL;
}

const struct sim_action *injector__latest(const struct sim_injector *injector,
                                          enum node_setting setting,
                                          uint32_t node)
{
    const struct fault_stack *stack = &injector->stacks[node][setting];
    return stack->count > 0
               ? fault_of(injector, stack->items[stack->count - 1])->action
               : NULL;
}

/* Adds the fault in the slot to the stacks of its nodes, or takes it off them
 * if it has ended. */
static void update_stacks(struct sim_injector *injector, uint32_t slot,
                          uint32_t settings)
{
    const struct active_fault *fault = &injector->items[slot];
    for (enum node_setting setting = 0; settings >> setting != 0; setting++) {
        for (uint32_t i = 0;
             (settings >> setting & 1u) != 0 && i < fault->event->n_nodes;
             i++) {
            uint32_t node = fault->event->nodes[i];
            struct fault_stack *stack = &injector->stacks[node][setting];
            if (fault->action != NULL) {
                stack->until_us = sim_max(
                    stack->count > 0 ? stack->until_us : 0, fault->until_us);
                SIM_PUSH(stack->items, stack->count, stack->capacity,
                         (struct stacked_fault){slot, fault->serial});
                sim_set_add(&injector->nodes[setting], node);
            }
            while (stack->count > 0 &&
                   fault_of(injector, stack->items[stack->count - 1]) == NULL) {
                stack->count--;
            }
            if (stack->count == 0) {
                sim_set_remove(&injector->nodes[setting], node);
            }
        }
    }
}

/* Gives the fault the first free slot. Healing undoes faults in the order of
 * their slots, so that order is in the hashes. */
static void remember(struct sim_injector *injector,
                     const struct active_fault *fault)
{
    uint32_t slot = injector->first_free;
    while (slot < injector->n_items && injector->items[slot].action != NULL) {
        slot++;
    }
    if (slot == injector->n_items) {
        injector->items =
            sim_grow(injector->items, &injector->capacity, ++injector->n_items,
                     sizeof *injector->items);
    } else {
        free(injector->items[slot].event);
    }
    injector->items[slot] = *fault;
    injector->items[slot].event = sim_world_event_copy(fault->event);
    injector->first_free = slot + 1;
    injector->n_active += halts(fault->action) ? 0 : 1;
    injector->n_on_links += is_on_links(fault);
    update_stacks(injector, slot, settings_of(fault->action));
    if (fault->until_us != SIM_UNLIMITED) {
        sim_event_queue_push(injector->cluster->queue, fault->until_us,
                             SIM_QUEUE_UNDO, slot, fault->serial);
    }
}

static void free_slot(struct sim_injector *injector, struct active_fault *fault)
{
    uint32_t slot = (uint32_t)(fault - injector->items);
    uint32_t settings = settings_of(fault->action);
    injector__judge_effect(injector, fault);
    injector->first_free = (uint32_t)sim_min(injector->first_free, slot);
    injector->n_active -= halts(fault->action) ? 0 : 1;
    injector->n_on_links -= is_on_links(fault);
    fault->action = NULL;
    update_stacks(injector, slot, settings);
}

void injector__release(struct sim_injector *injector, enum node_setting setting,
                       uint32_t node)
{
    assert(setting == SETS_DOWN || setting == SETS_PAUSED);
    struct fault_stack *stack = &injector->stacks[node][setting];
    sim_set_remove(&injector->nodes[setting], node);
    while (stack->count > 0) {
        struct active_fault *fault =
            fault_of(injector, stack->items[--stack->count]);
        if (fault == NULL) {
            continue;
        }
        struct sim_world_event *event = fault->event;
        uint32_t kept = 0;
        for (uint32_t j = 0; j < event->n_nodes; j++) {
            if (event->nodes[j] != node) {
                event->nodes[kept++] = event->nodes[j];
            }
        }
        event->n_nodes = kept;
        if (kept == 0) {
            free_slot(injector, fault);
        }
    }
}

/* --- applying ------------------------------------------------------------- */

/* Returns whether a machine that is down or paused stays so for longer by this
 * fault than by all others. Call it before the fault is remembered. */
static bool prolongs(const struct sim_injector *injector,
                     const struct active_fault *fault)
{
    const struct sim_action *action = fault->action;
    bool pauses = action->kind == SIM_ACTION_PAUSE;
    for (uint32_t i = 0; halts(action) && i < fault->event->n_nodes; i++) {
        uint32_t node = fault->event->nodes[i];
        const struct fault_stack *others =
            &injector->stacks[node][pauses ? SETS_PAUSED : SETS_DOWN];
        if ((!pauses || injector->cluster->machines[node].paused) &&
            (others->count == 0 || others->until_us < fault->until_us)) {
            return true;
        }
    }
    return false;
}

/* Runs the fault's handler, and returns whether it changed something. */
static bool take_effect(struct sim_injector *injector,
                        const struct active_fault *fault)
{
    const struct fault_handler *handler = injector__handler(fault->action);
    bool is_unsent = injector->cluster->traits.lacks_service &&
                     sim_action_effect(fault->action) == SIM_EFFECT_CLIENT;
    if (!handler->is_silent && !is_unsent) {
        sim_cluster_report(injector->cluster, fault->event);
    }
    if (handler->apply != NULL) {
        return handler->apply(injector, fault);
    }
    bool effect = false;
    for (uint32_t i = 0; i < fault->event->n_nodes; i++) {
        uint32_t node = fault->event->nodes[i];
        const struct sim_node_options *other =
            sim_action_raft(fault->action, node);
        if (other != NULL) {
            sim_cluster_set_next_options(injector->cluster, node, other);
        }
        effect = handler->apply_at(injector, fault->action, node) || effect;
    }
    return effect;
}

enum sim_fault_outcome sim_injector_apply(struct sim_injector *injector,
                                          const struct sim_action *action,
                                          struct sim_prng *prng,
                                          uint32_t trigger_node,
                                          const uint64_t *duration_us)
{
    struct sim_cluster *cluster = injector->cluster;
    struct sim_reach *reach = &injector->reach;
    if (!sim_reach_find(reach, action, cluster, prng, trigger_node)) {
        return SIM_FAULT_NO_TARGET;
    }
    struct sim_world_event event = {
        .kind = SIM_WORLD_FAULT,
        .origin = action,
        .action = action,
        .nodes = reach->nodes.nodes,
        /* Links from some nodes to others name both. */
        .n_nodes = reach->to.count > 0 ? 0 : reach->nodes.count,
        .links = reach->links,
        .n_links = reach->n_links,
        .number = ++injector->last_serial,
    };
    struct active_fault fault = {
        .action = action,
        .event = &event,
        .serial = event.number,
        .until_us = duration_us == NULL ? SIM_UNLIMITED
                                        : cluster->now_us + *duration_us,
    };
    uint32_t reached = is_on_links(&fault) ? event.n_links : event.n_nodes;
    bool is_longer = prolongs(injector, &fault);
    injector__note_effect(injector, &fault);
    if (reached > 0 && sim_action_lasts(action)) {
        remember(injector, &fault);
    }
    injector->context.action = action;
    bool effect = take_effect(injector, &fault);
    injector->context.action = NULL;
    if (!effect) {
        return is_longer ? SIM_FAULT_PROLONGED : SIM_FAULT_NO_EFFECT;
    }
    sim_reach_record(reach, action, cluster, duration_us);
    return SIM_FAULT_DONE;
}

/* --- undoing -------------------------------------------------------------- */

static void undo(struct sim_injector *injector, struct active_fault *slot)
{
    const struct active_fault fault = *slot;
    const struct fault_handler *handler = injector__handler(fault.action);
    struct sim_world_event end = *fault.event;
    end.kind = SIM_WORLD_FAULT_END;
    end.origin = NULL;
    if (!handler->is_silent) {
        sim_cluster_report(injector->cluster, &end);
    }
    free_slot(injector, slot);
    if (handler->undo != NULL) {
        handler->undo(injector, &fault);
        return;
    }
    for (uint32_t i = 0; i < end.n_nodes; i++) {
        handler->undo_at(injector, end.nodes[i]);
    }
}

bool sim_injector_undo(struct sim_injector *injector, uint32_t slot,
                       uint64_t serial)
{
    assert(slot < injector->n_items);
    struct active_fault *fault = &injector->items[slot];
    if (fault->action == NULL || fault->serial != serial) {
        return false;
    }
    injector->context.action = fault->action;
    undo(injector, fault);
    injector->context.action = NULL;
    return true;
}

void injector__heal_network(struct sim_injector *injector)
{
    for (uint32_t i = 0; injector->n_on_links > 0; i++) {
        if (is_on_links(&injector->items[i])) {
            free_slot(injector, &injector->items[i]);
        }
    }
    sim_network_heal(injector->cluster->network);
    sim_cluster_reconnect_clients(injector->cluster);
    sim_cluster_forward_released(injector->cluster);
}

void sim_injector_heal(struct sim_injector *injector)
{
    sim_injector_judge_effects(injector);
    injector__heal_network(injector);
    for (uint32_t i = 0; i < injector->n_items; i++) {
        if (injector->items[i].action != NULL) {
            undo(injector, &injector->items[i]);
        }
    }
    for (uint32_t node = 1; node <= injector->cluster->n; node++) {
        injector__cancel_stop(injector, node);
        sim_cluster_start(injector->cluster, node);
        sim_cluster_resume(injector->cluster, node);
    }
}
