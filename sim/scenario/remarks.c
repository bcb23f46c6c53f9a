/* Warns of the parts of a scenario that test nothing, without running it. */

#include <stdint.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/parsed.h"

/* Returns whether a partition is like [1, 2] among five nodes, which is often
 * meant as [[1, 2], "rest"]. A user that means it writes [[1], [2]]. */
static bool isolates_each_node(const struct sim_scenario *scenario,
                               const struct sim_action *action)
{
    if (action->kind != SIM_ACTION_PARTITION || action->has_lists ||
        action->n_groups < 2 || action->n_groups >= scenario->nodes) {
        return false;
    }
    for (uint32_t i = 0; i < action->n_groups; i++) {
        if (!sim_target_is_one(action->groups[i].items[0].kind)) {
            return false;
        }
    }
    return true;
}

static void remark_singletons(const struct sim_scenario *scenario,
                              const struct sim_action *action,
                              struct sim_remarks *remarks)
{
    if (isolates_each_node(scenario, action)) {
        struct sim_phrase pointer =
            sim_phrase("%s/%u", action->list, (unsigned)action->place);
        sim_remarks_add(remarks, SIM_REMARK_EACH_ALONE, pointer.text,
                        "this partition puts each of these %u nodes into a "
                        "group of its own; to keep them together, write "
                        "[[..., ...], \"rest\"]; if it is meant, write each as "
                        "a list, [[...], [...]]",
                        (unsigned)action->n_groups);
    }
}

/* Returns whether the word stands for a role or a random set, and so need not
 * select the same nodes twice. */
static bool selects_anew(enum sim_target_kind kind)
{
    return kind != SIM_TARGET_NODE && kind != SIM_TARGET_ANY &&
           kind != SIM_TARGET_ALL && kind != SIM_TARGET_CRASHED &&
           kind != SIM_TARGET_PAUSED && kind != SIM_TARGET_REST &&
           kind != SIM_TARGET_IT && kind != SIM_TARGET_FORMER_LEADER;
}

/* Returns a bit for each such word among the action's nodes. */
static uint64_t words_selecting_anew(const struct sim_action *action)
{
    uint64_t words = 0;
    for (uint32_t i = 0; i < action->nodes.count; i++) {
        enum sim_target_kind kind = action->nodes.items[i].kind;
        words |= selects_anew(kind) ? UINT64_C(1) << kind : 0;
    }
    return words;
}

/* Remarks on each action `undo` that repeats the word of a fault above it that
 * has this effect and no end. `selector` names the nodes that are affected. */
static void remark_other_node(const struct sim_scenario *scenario,
                              enum sim_action_kind undo, enum sim_effect effect,
                              const char *selector, struct sim_remarks *remarks)
{
    const char *name = sim_action_name(undo);
    uint64_t pending = 0;
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        const struct sim_fault *fault = &scenario->faults[i];
        const struct sim_action *action = &fault->action;
        uint64_t words = words_selecting_anew(action);
        if (sim_action_effect(action) == effect && !fault->has_duration) {
            pending |= words;
        } else if (action->kind == undo && (words & pending) != 0) {
            struct sim_phrase pointer = sim_phrase(
                "%s/%u/%s", action->list, (unsigned)action->place, name);
            sim_remarks_add(remarks, SIM_REMARK_OTHER_NODE, pointer.text,
                            "this word selects anew, so the node that it "
                            "selected in a fault above can stay %s; give that "
                            "fault a \"for\", or write \"%s\": \"%s\"",
                            selector, name, selector);
        } else if ((action->kind == undo && words == 0) ||
                   (action->kind == SIM_ACTION_HEAL && action->heal_all)) {
            pending = 0; /* This may have brought the nodes back. */
        }
    }
}

static bool is_about_snapshots(const struct sim_trigger *trigger)
{
    return trigger->event == SIM_EVENT_RESTORED ||
           (trigger->event == SIM_EVENT_WRITING &&
            trigger->writing == SIM_WRITING_SNAPSHOT) ||
           ((trigger->event == SIM_EVENT_SENT ||
             trigger->event == SIM_EVENT_RECEIVED) &&
            (trigger->message == SIM_MESSAGE_INSTALL_REQUEST ||
             trigger->message == SIM_MESSAGE_INSTALL_RESPONSE));
}

/* Returns whether the action can cause a snapshot. A new member, or one whose
 * disk has lost its start, may get the cluster's initial snapshot. */
static bool may_need_snapshots(const struct sim_action *action)
{
    return action->kind == SIM_ACTION_COMPACT ||
           sim_action_effect(action) == SIM_EFFECT_MEMBERS ||
           (action->kind == SIM_ACTION_CRASH && action->lost_us > 0);
}

static bool may_have_snapshots(const struct sim_scenario *scenario)
{
    bool may = scenario->snapshots.every > 0 ||
               sim_scenario_loses_writes(scenario) || scenario->n_members > 0;
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        may = may || may_need_snapshots(&scenario->faults[i].action);
    }
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        may = may || may_need_snapshots(&scenario->nemeses[i].action);
    }
    return may;
}

static uint64_t shortest_us(const struct sim_distribution *distribution)
{
    return distribution->kind == SIM_PERCENTILES
               ? distribution->points[0].value_us
               : distribution->low_us;
}

static bool never_fires(const struct sim_scenario *scenario,
                        const struct sim_nemesis *nemesis)
{
    uint64_t end_us = sim_min(nemesis->until_us, scenario->duration_us);
    return !nemesis->has_trigger &&
           nemesis->from_us + shortest_us(&nemesis->every) >= end_us;
}

/* Returns whether "to" draws a node outside "from", which names all nodes. */
static bool has_no_node_to_draw(const struct sim_action *action)
{
    return sim_action_type(action)->operands == SIM_OPERANDS_ENDS &&
           action->from.count == 1 &&
           action->from.items[0].kind == SIM_TARGET_ALL &&
           action->to.count == 1 &&
           action->to.items[0].kind != SIM_TARGET_NODE &&
           action->to.items[0].kind != SIM_TARGET_LEADER &&
           action->to.items[0].kind != SIM_TARGET_IT &&
           action->to.items[0].kind != SIM_TARGET_FORMER_LEADER &&
           sim_target_is_one(action->to.items[0].kind);
}

static void remark_idle_nemesis(const struct sim_scenario *scenario, uint32_t i,
                                bool snapshots, struct sim_remarks *remarks)
{
    const struct sim_nemesis *nemesis = &scenario->nemeses[i];
    const char *why = NULL;
    if (never_fires(scenario, nemesis)) {
        why = "its first turn comes after its end; shorten \"every\"";
    } else if (has_no_node_to_draw(&nemesis->action)) {
        why = "\"to\" draws a node that \"from\" does not name, but that names "
              "all; write \"from\": \"rest\"";
    } else if (nemesis->has_trigger && !snapshots &&
               is_about_snapshots(&nemesis->trigger)) {
        why = "there are no snapshots without \"snapshots\" or \"compact\"";
    }
    if (why != NULL) {
        struct sim_phrase pointer = sim_phrase("/nemeses/%u", (unsigned)i);
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, pointer.text,
                        "this nemesis never strikes: %s", why);
    }
}

static bool is_exact_clock(const struct sim_scenario *scenario, uint32_t i)
{
    return scenario->clocks[i].rate_ppm == 0 &&
           scenario->clocks[i].offset_us == 0 && !scenario->drawn_clocks[i];
}

/* Remarks on a clock with usual settings, unless it undoes an earlier item. */
static void remark_clock(const struct sim_scenario *scenario, uint32_t i,
                         struct sim_remarks *remarks)
{
    bool changes = !is_exact_clock(scenario, i);
    for (uint32_t j = 0; j < i; j++) {
        for (uint32_t node = 1; node <= scenario->nodes; node++) {
            changes = changes ||
                      (!is_exact_clock(scenario, j) &&
                       sim_targets_cover(&scenario->clocks[i].nodes, node) &&
                       sim_targets_cover(&scenario->clocks[j].nodes, node));
        }
    }
    if (changes) {
        return;
    }
    struct sim_phrase pointer = sim_phrase("/clocks/%u", (unsigned)i);
    sim_remarks_add(
        remarks, SIM_REMARK_NO_EFFECT, pointer.text,
        "this changes no clock: a \"rate\" of 0%% is the usual one, "
        "and there is no \"offset\"");
}

static void remark_leases_off(const struct sim_scenario *scenario,
                              struct sim_remarks *remarks)
{
    if (scenario->workload.clients > 0 && !scenario->raft.lease_reads &&
        scenario->workload.weights[SIM_OPERATION_READ_LEASE] > 0) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK,
                        "/workload/operations/read_lease",
                        "each of these reads goes through a majority, because "
                        "\"lease_reads\" is off in \"raft\"");
    }
}

void sim_scenario_remark(const struct sim_scenario *scenario,
                         struct sim_remarks *remarks)
{
    bool snapshots = may_have_snapshots(scenario);
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        remark_singletons(scenario, &scenario->faults[i].action, remarks);
    }
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        if (scenario->nemeses[i].enabled) {
            remark_singletons(scenario, &scenario->nemeses[i].action, remarks);
            remark_idle_nemesis(scenario, i, snapshots, remarks);
        }
    }
    for (uint32_t i = 0; i < scenario->n_clocks; i++) {
        remark_clock(scenario, i, remarks);
    }
    remark_other_node(scenario, SIM_ACTION_RESTART, SIM_EFFECT_DOWN, "crashed",
                      remarks);
    remark_other_node(scenario, SIM_ACTION_RESUME, SIM_EFFECT_PAUSED, "paused",
                      remarks);
    remark_leases_off(scenario, remarks);
}
