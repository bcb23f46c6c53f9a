#include "sim/engine/faults/asks.h"

#include "sim/engine/faults/trigger_needs.h"
#include "sim/engine/node/traits.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/actions.h"

/* --- the script ----------------------------------------------------------- */

static bool is_several(const struct sim_action *action)
{
    return action->nodes.count > 1 ||
           (action->nodes.count == 1 &&
            !sim_target_is_one(action->nodes.items[0].kind));
}

/* Returns the features that the action needs. Only when it happens is it known
 * whether several voters change; one node alone needs no joint consensus. */
static uint32_t asks_of_action(const struct sim_action *action)
{
    bool is_joint =
        sim_action_effect(action) == SIM_EFFECT_MEMBERS &&
        (action->joint == SIM_JOINT_ALWAYS ||
         (action->joint == SIM_JOINT_AUTO &&
          (is_several(action) || action->kind == SIM_ACTION_REPLACE ||
           action->kind == SIM_ACTION_MEMBERS)));
    return sim_action_needs(action) | (is_joint ? SIM_FEATURE_JOINT : 0u);
}

uint32_t sim_trigger_needs(const struct sim_trigger *trigger)
{
    if (trigger->kind != SIM_TRIGGER_WHEN) {
        return 0;
    }
    if (trigger->event == SIM_EVENT_CONFIGURED) {
        return SIM_FEATURE_MEMBERS |
               (trigger->has_joint && trigger->joint ? SIM_FEATURE_JOINT : 0u);
    }
    bool is_snapshot = trigger->event == SIM_EVENT_RESTORED ||
                       (trigger->event == SIM_EVENT_WRITING &&
                        trigger->writing == SIM_WRITING_SNAPSHOT);
    return is_snapshot ? SIM_FEATURE_SNAPSHOTS : 0u;
}

/* --- what is so from the start -------------------------------------------- */

static uint32_t asks_of_members(const struct sim_scenario *scenario)
{
    uint32_t features = scenario->n_members > 0 ? SIM_FEATURE_MEMBERS : 0;
    for (uint32_t i = 0; i < scenario->n_members; i++) {
        const struct sim_initial_member *member = &scenario->members[i];
        features |= member->as == SIM_AS_WITNESS ? SIM_FEATURE_WITNESSES : 0;
        features |= member->priority > 0 ? SIM_FEATURE_PRIORITIES : 0;
    }
    return features;
}

static uint32_t asks_of_options(const struct sim_node_options *raft)
{
    return (raft->lease_reads ? SIM_FEATURE_LEASES | SIM_FEATURE_READS : 0u) |
           (raft->max_uncommitted_bytes != SIM_USUAL_UNCOMMITTED_BYTES
                ? SIM_FEATURE_BACK_PRESSURE
                : 0u) |
           (raft->failed_allocations_ppm > 0 ? SIM_FEATURE_FAILED_ALLOCATIONS
                                             : 0u);
}

static uint32_t uses_of_options(const struct sim_node_options *raft)
{
    return (raft->pre_vote ? SIM_FEATURE_PRE_VOTE : 0u) |
           (raft->check_quorum ? SIM_FEATURE_CHECK_QUORUM : 0u);
}

/* Returns the features that the action uses, also by the settings it gives. */
static uint32_t uses_of_action(const struct sim_action *action)
{
    const struct sim_node_options *raft = sim_action_raft(action, 1);
    return sim_action_type(action)->uses |
           (raft != NULL ? asks_of_options(raft) | uses_of_options(raft) : 0u);
}

/* --- what is expected ----------------------------------------------------- */

static uint32_t asks_of_window(const struct sim_expect_window *window)
{
    return (window->snapshots_at_least + window->installs_at_least > 0
                ? SIM_FEATURE_SNAPSHOTS
                : 0u) |
           (window->reads_at_least > 0 ? SIM_FEATURE_READS : 0u);
}

uint32_t sim_scenario_asks(const struct sim_scenario *scenario)
{
    uint32_t features = asks_of_members(scenario);
    for (uint32_t node = 1; node <= scenario->nodes; node++) {
        features |= asks_of_options(sim_scenario_raft(scenario, node));
    }
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        if (!scenario->faults[i].optional) {
            features |= sim_trigger_needs(&scenario->faults[i].trigger) |
                        asks_of_action(&scenario->faults[i].action);
        }
    }
    features |= asks_of_window(&scenario->expect.whole);
    for (uint32_t i = 0; i < scenario->expect.n_during; i++) {
        features |= asks_of_window(&scenario->expect.during[i]);
    }
    return features;
}

uint32_t sim_scenario_uses(const struct sim_scenario *scenario)
{
    uint32_t features = 0;
    for (uint32_t node = 1; node <= scenario->nodes; node++) {
        features |= uses_of_options(sim_scenario_raft(scenario, node));
    }
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        if (scenario->nemeses[i].enabled) {
            features |= asks_of_action(&scenario->nemeses[i].action) |
                        uses_of_action(&scenario->nemeses[i].action);
        }
    }
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        features |= uses_of_action(&scenario->faults[i].action);
    }
    features |= scenario->snapshots.every > 0 ? SIM_FEATURE_SNAPSHOTS : 0u;
    return features & ~sim_scenario_asks(scenario);
}

uint32_t sim_action_needs_records(const struct sim_action *action)
{
    if (action->kind == SIM_ACTION_CORRUPT) {
        return SIM_FEATURE_CORRUPTION;
    }
    bool loses = action->kind == SIM_ACTION_CRASH && action->lost_us > 0;
    return loses ? SIM_FEATURE_LOST_WRITES : 0u;
}

uint32_t sim_scenario_lacks(const struct sim_scenario *scenario,
                            const struct sim_node_type *type)
{
    uint32_t lacks = sim_scenario_asks(scenario) & ~type->features;
    struct sim_traits traits = sim_traits_of(type);
    if (!traits.owns_storage) {
        return lacks;
    }
    if (scenario->n_initial > 0 && traits.refuses_initial_logs) {
        lacks |= SIM_FEATURE_INITIAL_LOGS;
    }
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        lacks |= sim_action_needs_records(&scenario->faults[i].action) &
                 ~type->features;
    }
    return lacks |
           (sim_scenario_loses_writes(scenario) ? SIM_FEATURE_LOST_WRITES : 0u);
}

/* --- words ---------------------------------------------------------------- */

const char *sim_feature_name(uint32_t feature)
{
    static const char *const names[] = {
        "snapshots",       "members",         "witnesses",
        "transfer",        "reads",           "sessions",
        "disk_errors",     "applies_durable", "pre_vote",
        "check_quorum",    "leases",          "priorities",
        "joint_consensus", "back_pressure",   "failed_allocations",
        "checks_changes",  "failed_saves",    "failed_sends",
    };
    for (uint32_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (feature == UINT32_C(1) << i) {
            return names[i];
        }
    }
    return feature == SIM_FEATURE_INITIAL_LOGS  ? "initial_logs"
           : feature == SIM_FEATURE_LOST_WRITES ? "lost_writes"
           : feature == SIM_FEATURE_CORRUPTION  ? "corruption"
           : feature == SIM_FEATURE_FILES       ? "files"
           : feature == SIM_FEATURE_SERVICE     ? "service"
           : feature == SIM_FEATURE_UPGRADE     ? "upgrade"
                                                : NULL;
}
