/* Finds out whether an applied fault was idle: made no difference to any node,
 * like a cut of a node that stays down. Each scripted step and nemesis has a
 * note that keeps the answer for all its faults. */
#include "sim/configuration.h"
#include "sim/engine/faults/injector_internal.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/world/disk.h"
#include "sim/engine/world/network.h"
#include "sim/explain/trace/event.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/parsed.h"

static bool is_up(const struct sim_cluster *cluster, uint32_t node)
{
    return node == SIM_NONE || cluster->machines[node].node != NULL;
}

/* Sums the nodes' starts, and the writes since each one's latest start. */
static struct fault_use use_of(const struct sim_cluster *cluster,
                               const struct sim_set *nodes)
{
    struct fault_use use = {0, 0, 0};
    SIM_SET_FOR_EACH (node, nodes) {
        use.starts += cluster->machines[node].incarnation;
        use.writes += cluster->machines[node].last_write_id;
        use.failed_calls += cluster->machines[node].calls.n_injected;
    }
    return use;
}

/* --- faults that set what was set already --------------------------------- */

#define NO_CHANGE_TEXT "what it sets was so before"

static bool is_same(const struct sim_distribution *a,
                    const struct sim_distribution *b)
{
    return a->kind == b->kind && a->kind != SIM_PERCENTILES &&
           a->low_us == b->low_us &&
           (a->kind == SIM_FIXED || a->high_us == b->high_us);
}

static bool leaves_links_as_is(const struct sim_cluster *cluster,
                               const struct active_fault *fault)
{
    const struct sim_link_settings *usual = &cluster->scenario->network;
    const struct sim_weather *weather = &fault->action->weather;
    bool same =
        fault->action->kind == SIM_ACTION_LINK &&
        cluster->scenario->n_links == 0 &&
        (!weather->has_delay || is_same(&weather->delay, &usual->delay)) &&
        (!weather->has_drop || weather->drop_ppm == usual->drop_ppm) &&
        (!weather->has_duplicate ||
         weather->duplicate_ppm == usual->duplicate_ppm);
    for (uint32_t i = 0; i < fault->event->n_links; i++) {
        struct sim_pair link = fault->event->links[i];
        same = same && sim_network_is_usual(cluster->network, link.a, link.b);
    }
    return same;
}

static bool leaves_disk_as_is(const struct sim_injector *injector,
                              const struct active_fault *fault, uint32_t node)
{
    const struct sim_action *action = fault->action;
    struct sim_disk_of_node usual =
        sim_scenario_disk(injector->cluster->scenario, node);
    return injector__latest(injector, SETS_DISK, node) == NULL &&
           !action->full && !action->hangs &&
           (!action->has_write || is_same(&action->write, usual.write)) &&
           (!action->has_fsync || is_same(&action->fsync, usual.fsync)) &&
           (!action->has_fsync_errors ||
            action->fsync_error_ppm == usual.fsync_error_ppm);
}

/* --- why a fault is idle so far, or NULL ---------------------------------- */

static const char *why_links_idle(const struct sim_cluster *cluster,
                                  struct active_fault *fault)
{
    if (leaves_links_as_is(cluster, fault)) {
        return NO_CHANGE_TEXT;
    }
    for (uint32_t i = 0; i < fault->event->n_links; i++) {
        struct sim_pair link = fault->event->links[i];
        if (is_up(cluster, link.a) && is_up(cluster, link.b)) {
            return NULL;
        }
        if (!is_up(cluster, link.a)) {
            sim_set_add(&fault->awaited, link.a);
        }
        if (!is_up(cluster, link.b)) {
            sim_set_add(&fault->awaited, link.b);
        }
    }
    return "each link that it selected led to or from a node that was down all "
           "the time";
}

static const char *why_disks_idle(const struct sim_injector *injector,
                                  struct active_fault *fault)
{
    const char *idle = NO_CHANGE_TEXT;
    for (uint32_t i = 0; i < fault->event->n_nodes; i++) {
        uint32_t node = fault->event->nodes[i];
        if (leaves_disk_as_is(injector, fault, node)) {
            continue;
        }
        if (sim_disk_has_unfinished(injector->cluster->machines[node].disk)) {
            return NULL;
        }
        sim_set_add(&fault->awaited, node);
        idle = "no node that it selected wrote anything in that time";
    }
    return idle;
}

static const char *why_clocks_idle(const struct sim_injector *injector,
                                   struct active_fault *fault)
{
    const char *idle = "no node that it selected was up in that time";
    bool moves_day = sim_action_day_shift_us(fault->action) != 0;
    bool has_day = sim_traits_of(injector->cluster->type).makes_calls;
    if (moves_day && !has_day && !fault->action->has_rate) {
        return "this implementation does not have a time of day";
    }
    for (uint32_t i = 0; i < fault->event->n_nodes; i++) {
        uint32_t node = fault->event->nodes[i];
        if (fault->action->jump_us == 0 &&
            fault->action->rate_ppm == injector__clock_rate(injector, node)) {
            idle = NO_CHANGE_TEXT;
        } else if (is_up(injector->cluster, node) || (moves_day && has_day)) {
            return NULL;
        } else if (fault->action->has_rate) {
            sim_set_add(&fault->awaited, node);
        }
    }
    return idle;
}

static const char *why_calls_idle(struct active_fault *fault)
{
    fault->awaited = sim_world_event_nodes(fault->event);
    return "no call failed in that time";
}

/* --- notes ---------------------------------------------------------------- */

/* Returns the note of a step's or a nemesis' action, or NULL for another. */
static struct fault_note *note_of(const struct sim_injector *injector,
                                  const struct sim_action *action)
{
    const struct sim_scenario *scenario = injector->cluster->scenario;
    size_t i = action->place;
    if (i < scenario->n_faults && action == &scenario->faults[i].action) {
        return &injector->notes[i];
    }
    return i < scenario->n_nemeses && action == &scenario->nemeses[i].action
               ? &injector->notes[scenario->n_faults + i]
               : NULL;
}

void injector__note_effect(struct sim_injector *injector,
                           struct active_fault *fault)
{
    struct fault_note *note = note_of(injector, fault->action);
    fault->idle = sim_action_is_on_links(fault->action)
                      ? why_links_idle(injector->cluster, fault)
                  : fault->action->kind == SIM_ACTION_DISK
                      ? why_disks_idle(injector, fault)
                  : fault->action->kind == SIM_ACTION_CLOCK
                      ? why_clocks_idle(injector, fault)
                  : fault->action->kind == SIM_ACTION_FAIL_CALLS
                      ? why_calls_idle(fault)
                      : NULL;
    fault->used = use_of(injector->cluster, &fault->awaited);
    if (note != NULL) {
        note->had_effect = note->had_effect || fault->idle == NULL;
        note->idle = fault->idle;
    }
}

void injector__judge_effect(const struct sim_injector *injector,
                            struct active_fault *fault)
{
    struct fault_note *note = note_of(injector, fault->action);
    struct fault_use used = use_of(injector->cluster, &fault->awaited);
    if (note != NULL && fault->idle != NULL) {
        bool has_written = used.starts != fault->used.starts ||
                           used.writes != fault->used.writes;
        note->had_effect =
            note->had_effect || used.failed_calls != fault->used.failed_calls ||
            (has_written && fault->action->kind != SIM_ACTION_FAIL_CALLS);
        fault->idle = NULL; /* what comes later is not its doing */
    }
}

void sim_injector_judge_effects(const struct sim_injector *injector)
{
    for (uint32_t i = 0; i < injector->n_items; i++) {
        if (injector->items[i].action != NULL) {
            injector__judge_effect(injector, &injector->items[i]);
        }
    }
}

const char *sim_injector_why_idle(const struct sim_injector *injector,
                                  const struct sim_action *action)
{
    const struct fault_note *note = note_of(injector, action);
    return note == NULL || note->had_effect ? NULL : note->idle;
}
