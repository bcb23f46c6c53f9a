#include "sim/faults/injector_internal.h"

#include <stdio.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/percent.h"
#include "sim/faults/acts.h"

struct sim_injector *sim_injector_new(struct sim_cluster *cluster,
                                      struct sim_clients *clients)
{
    struct sim_injector *injector = sim_calloc(1, sizeof *injector);
    injector->cluster = cluster;
    injector->clients = clients;
    injector__begin_notes(injector);
    return injector;
}

void sim_injector_free(struct sim_injector *injector)
{
    if (injector == NULL) {
        return;
    }
    for (uint32_t i = 0; i < injector->n_items; i++) {
        free(injector->items[i].reach.links);
    }
    free(injector->fresh.reach.links);
    free(injector->items);
    free(injector->notes);
    free(injector);
}

uint32_t sim_injector_count(const struct sim_injector *injector)
{
    return injector->n_active + injector->n_leaving;
}

bool sim_injector_has_links(const struct sim_injector *injector)
{
    for (uint32_t i = 0; i < injector->n_items; i++) {
        if (injector->items[i].serial != 0 &&
            injector__is_about_links(&injector->items[i])) {
            return true;
        }
    }
    return false;
}

struct sim_set sim_injector_nodes(const struct sim_injector *injector,
                                  enum sim_action_kind kind)
{
    struct sim_set nodes = {0};
    for (uint32_t i = 0; i < injector->n_items; i++) {
        const struct active_fault *fault = &injector->items[i];
        if (fault->serial == 0 || fault->action->kind != kind) {
            continue;
        }
        for (uint32_t j = 0; j < fault->reach.nodes.count; j++) {
            sim_set_add(&nodes, fault->reach.nodes.nodes[j]);
        }
    }
    return nodes;
}

/* --- doing ---------------------------------------------------------------- */

/* Of lives and their ends the cluster has a line for each node. */
static bool tells_itself(const struct sim_action *action)
{
    return action->kind == SIM_ACTION_CRASH ||
           action->kind == SIM_ACTION_RESTART ||
           action->kind == SIM_ACTION_PAUSE ||
           action->kind == SIM_ACTION_RESUME || action->kind == SIM_ACTION_STOP;
}

/* A node, or the clients; at most 16 bytes. */
static int put_end(char *text, const char *before, uint32_t node)
{
    return node == SIM_NONE ? snprintf(text, 16, "%sclients", before)
                            : snprintf(text, 16, "%s%u", before, node);
}

/* " 35% of messages lost, 10% twice:": what the links do from now on. */
static int put_weather(char *text, size_t size,
                       const struct sim_weather *weather)
{
    char percent[SIM_PERCENT_SIZE];
    const char *what =
        weather->has_kind ? sim_message_kind_name(weather->kind) : "messages";
    size_t used = 0;
    if (weather->has_drop) {
        used += (size_t)snprintf(text, size, " %s of %s lost,",
                                 sim_percent(weather->drop_ppm, percent), what);
    }
    if (weather->has_duplicate) {
        used += (size_t)snprintf(text + used, size - used, " %s of %s twice,",
                                 sim_percent(weather->duplicate_ppm, percent),
                                 what);
    }
    if (weather->has_delay) {
        used += (size_t)snprintf(text + used, size - used,
                                 " another delay of %s,", what);
    }
    if (used > 0) {
        text[used - 1] = ':';
    }
    return (int)used;
}

void injector__tell(const struct sim_injector *injector,
                    const struct active_fault *fault, const char *prefix)
{
    struct sim_cluster *cluster = injector->cluster;
    if (!sim_trace_wants_event(cluster->trace) || tells_itself(fault->action)) {
        return;
    }
    char text[384];
    int used = fault->action->kind == SIM_ACTION_LINK && prefix[0] == '\0'
                   ? put_weather(text, sizeof text, &fault->action->weather)
                   : 0;
    int most = used + 200;
    uint32_t n_nodes = /* links from some nodes to others name both */
        fault->reach.to.count > 0 ? 0 : fault->reach.nodes.count;
    for (uint32_t i = 0; i < n_nodes && used < most; i++) {
        used += put_end(text + used, " ", fault->reach.nodes.nodes[i]);
    }
    for (uint32_t i = 0; i < fault->reach.n_links && used < most; i++) {
        used +=
            put_end(text + used, i > 0 ? ", " : " ", fault->reach.links[i].a);
        used += put_end(text + used, "->", fault->reach.links[i].b);
    }
    if (fault->action->kind == SIM_ACTION_HEAL) {
        used = snprintf(text, sizeof text, "%s",
                        fault->action->heal_all ? " all" : " network");
    }
    snprintf(text + used, sizeof text - (size_t)used, "%s",
             used >= most ? " ..." : "");
    sim_trace_event(cluster->trace, cluster->now_us, "%s%s:%s", prefix,
                    sim_action_name(fault->action->kind), text);
}

static void disturb_clock(struct sim_cluster *cluster,
                          const struct sim_action *action, uint32_t node)
{
    if (action->has_rate) {
        sim_cluster_set_clock_rate(cluster, node, action->rate_ppm);
    }
    if (action->jump_us > 0) {
        sim_cluster_jump_clock(cluster, node, (uint64_t)action->jump_us);
    }
}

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

/* The script's step whose action it is, from 1 on; 0: it is of a nemesis. */
static uint32_t step_of(const struct sim_scenario *scenario,
                        const struct sim_action *action)
{
    bool is_step = action->place < scenario->n_faults &&
                   action == &scenario->faults[action->place].action;
    return is_step ? (uint32_t)action->place + 1 : 0;
}

static void ask(struct sim_injector *injector, const struct sim_action *action,
                uint32_t node)
{
    struct sim_client_action what;
    struct sim_client_order order = {
        .operation = operation_of(action),
        .node = node,
        .key = action->key,
        .value = action->value,
        .name = action->client,
        .step = step_of(injector->cluster->scenario, action),
    };
    sim_clients_order(injector->clients, injector->cluster->now_us, &order,
                      &what);
    sim_cluster_carry_out(injector->cluster, &what);
}

/* A node that somebody brings back is not held by older faults any more. */
static void release_node(struct sim_injector *injector,
                         enum sim_action_kind kind, uint32_t node)
{
    for (uint32_t i = 0; i < injector->n_items; i++) {
        struct active_fault *fault = &injector->items[i];
        if (fault->serial != 0 && fault->action->kind == kind &&
            sim_node_list_remove(&fault->reach.nodes, node) &&
            fault->reach.nodes.count == 0) {
            injector__free_slot(injector, fault);
        }
    }
}

/* One that is up goes down first, as in a crash. */
static bool restart(struct sim_injector *injector, uint32_t node)
{
    struct sim_cluster *cluster = injector->cluster;
    release_node(injector, SIM_ACTION_CRASH, node);
    release_node(injector, SIM_ACTION_STOP, node);
    release_node(injector, SIM_ACTION_PAUSE, node);
    injector__stay(injector, node);
    bool was_up = sim_cluster_crash(cluster, node, SIM_UNFINISHED_USUAL);
    return sim_cluster_start(cluster, node) || was_up;
}

/* True if it changed something. */
static bool do_to_node(struct sim_injector *injector,
                       const struct sim_action *action, uint32_t node)
{
    struct sim_cluster *cluster = injector->cluster;
    switch (action->kind) {
    case SIM_ACTION_CRASH:
        return sim_cluster_crash_and_lose(
            cluster, node, action->unfinished_writes, action->lost_us);
    case SIM_ACTION_RESTART:
        return restart(injector, node);
    case SIM_ACTION_PAUSE:
        return sim_cluster_pause(cluster, node);
    case SIM_ACTION_RESUME:
        release_node(injector, SIM_ACTION_PAUSE, node);
        return sim_cluster_resume(cluster, node);
    case SIM_ACTION_DISK:
        injector__mix_disk(injector, node);
        return true;
    case SIM_ACTION_CORRUPT:
        return sim_cluster_corrupt(cluster, node, action->record,
                                   action->beyond);
    case SIM_ACTION_CLOCK:
        disturb_clock(cluster, action, node);
        return true;
    case SIM_ACTION_EXPIRE:
        return sim_cluster_expire_timer(cluster, node);
    case SIM_ACTION_PROPOSE:
    case SIM_ACTION_READ:
        ask(injector, action, node);
        return true;
    case SIM_ACTION_STOP:
        return injector__stop(injector, node);
    case SIM_ACTION_COMPACT:
        return sim_cluster_compact(cluster, node, action->keep);
    case SIM_ACTION_PARTITION:
    case SIM_ACTION_ISOLATE:
    case SIM_ACTION_CUT:
    case SIM_ACTION_BRIDGE:
    case SIM_ACTION_MESH:
    case SIM_ACTION_CLOG:
    case SIM_ACTION_LINK:
    case SIM_ACTION_HEAL:
    case SIM_ACTION_KIND_COUNT:
        return false; /* these are about links */
    case SIM_ACTION_ADD:
    case SIM_ACTION_REMOVE:
    case SIM_ACTION_PROMOTE:
    case SIM_ACTION_DEMOTE:
    case SIM_ACTION_REPLACE:
    case SIM_ACTION_MEMBERS:
    case SIM_ACTION_TRANSFER:
        return false; /* these are the operator's */
    }
    return false;
}

static void do_to_link(struct sim_injector *injector,
                       const struct active_fault *fault, struct sim_pair link)
{
    struct sim_network *network = injector->cluster->network;
    if (link.a == SIM_NONE || link.b == SIM_NONE) {
        sim_cluster_cut_clients(injector->cluster, link.a, link.b, true);
    } else if (fault->action->kind == SIM_ACTION_CLOG) {
        sim_network_hold(network, link.a, link.b);
    } else if (fault->action->kind == SIM_ACTION_LINK) {
        sim_network_apply_weather(network, link.a, link.b,
                                  &fault->action->weather,
                                  (uint32_t)fault->serial);
    } else {
        sim_network_block(network, link.a, link.b);
    }
}

/* --- the whole ------------------------------------------------------------ */

/* Moves the fresh fault to a slot of its own, with the links it holds. */
static struct active_fault *remember(struct sim_injector *injector,
                                     const uint64_t *duration_us)
{
    uint32_t slot = 0;
    while (slot < injector->n_items && injector->items[slot].serial != 0) {
        slot++;
    }
    if (slot == injector->n_items) {
        injector->items =
            sim_grow(injector->items, &injector->capacity,
                     (size_t)injector->n_items + 1, sizeof *injector->items);
        injector->items[slot] = (struct active_fault){0};
        injector->n_items++;
    }
    struct active_fault *fault = &injector->items[slot];
    struct active_fault old = *fault;
    *fault = injector->fresh;
    injector->fresh.reach.links = old.reach.links;
    injector->fresh.reach.links_capacity = old.reach.links_capacity;
    if (!injector__is_about_lives(fault)) {
        injector->n_active++;
    }
    fault->until_us = duration_us == NULL
                          ? SIM_UNLIMITED
                          : injector->cluster->now_us + *duration_us;
    if (duration_us != NULL) {
        sim_event_queue_push(injector->cluster->queue, fault->until_us,
                             SIM_QUEUE_UNDO, slot, fault->serial);
    }
    return fault;
}

/* True if it changed something. */
static bool take_effect(struct sim_injector *injector,
                        const struct active_fault *fault)
{
    const struct sim_action *action = fault->action;
    const struct sim_reach *reach = &fault->reach;
    bool effect = reach->n_links > 0;
    for (uint32_t i = 0; i < reach->n_links; i++) {
        do_to_link(injector, fault, reach->links[i]);
    }
    for (uint32_t i = 0; i < reach->nodes.count; i++) {
        effect = do_to_node(injector, action, reach->nodes.nodes[i]) || effect;
    }
    if (action->kind != SIM_ACTION_HEAL) {
        return effect;
    }
    if (action->heal_all) {
        sim_injector_heal(injector);
    } else {
        injector__heal_network(injector);
    }
    return true;
}

enum sim_fault_outcome sim_injector_apply(struct sim_injector *injector,
                                          const struct sim_action *action,
                                          struct sim_prng *prng,
                                          const uint64_t *duration_us)
{
    struct active_fault *fault = &injector->fresh;
    fault->action = action;
    if (!sim_reach_find(&fault->reach, action, injector->cluster, prng)) {
        return SIM_FAULT_NO_TARGET;
    }
    sim_trace_set_cause(injector->cluster->trace, action->list, action->place);
    injector->last_serial++;
    fault->serial = injector->last_serial;
    bool reaches = injector__is_about_links(fault)
                       ? fault->reach.n_links > 0
                       : fault->reach.nodes.count > 0;
    if (reaches && sim_action_lasts(action)) {
        fault = remember(injector, duration_us);
    }
    injector__note(injector, fault);
    injector__tell(injector, fault, "");
    bool effect = take_effect(injector, fault);
    if (effect) {
        sim_recording_act(injector->cluster->recording,
                          injector->cluster->now_us, injector->cluster->n,
                          action, &fault->reach, duration_us);
    }
    sim_trace_set_cause(injector->cluster->trace, NULL, 0);
    return effect                                ? SIM_FAULT_DONE
           : injector__prolongs(injector, fault) ? SIM_FAULT_PROLONGED
                                                 : SIM_FAULT_NO_EFFECT;
}
