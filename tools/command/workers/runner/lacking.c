#include "tools/command/workers/runner/lacking.h"

#include "sim/base/memory.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/faults/trigger_needs.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/random/distribution.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/actions.h"

/* --- what the nodes have -------------------------------------------------- */

uint32_t features_with_provided(const struct sim_node_type *type)
{
    struct sim_traits traits = sim_traits_of(type);
    uint32_t features = type->features;
    if (!traits.owns_storage) {
        features |= SIM_FEATURE_LOST_WRITES | SIM_FEATURE_CORRUPTION;
    }
    if (!traits.owns_storage || !traits.refuses_initial_logs) {
        features |= SIM_FEATURE_INITIAL_LOGS;
    }
    return features;
}

static uint32_t abilities_of(const struct sim_node_type *type)
{
    struct sim_traits traits = sim_traits_of(type);
    bool counts_ticks = (type->assumes & SIM_ASSUMES_TICKS) != 0;
    bool takes_corrupt = (type->permits & SIM_PERMITS_CORRUPT_MESSAGES) != 0;
    return (traits.serves_appends ? ABILITY_APPENDS : 0u) |
           (traits.serves_deletes ? ABILITY_DELETES : 0u) |
           (traits.serves_writes ? 0u : ABILITY_COMPARE_AND_SET) |
           (traits.lacks_learners ? 0u : ABILITY_LEARNERS) |
           (traits.hides_role ? 0u : ABILITY_INITIAL_MEMBERS) |
           (takes_corrupt ? ABILITY_CORRUPT_MESSAGES : 0u) |
           (counts_ticks ? 0u : ABILITY_LATE_TIMERS) |
           (type->begin_snapshot != NULL ? ABILITY_LATE_SNAPSHOTS : 0u);
}

const char *ability_name(uint32_t ability)
{
    static const char *const names[] = {
        "appends",     "deletes",         "compare_and_set",
        "learners",    "initial_members", "corrupt_messages",
        "late_timers", "late_snapshots",
    };
    for (uint32_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (ability == UINT32_C(1) << i) {
            return names[i];
        }
    }
    return NULL;
}

/* --- the list ------------------------------------------------------------- */

struct search {
    uint32_t features, abilities; /* Those that the nodes have. */
    struct sim_traits traits;
    struct sim_phrase object; /* The JSON pointer of the keys' object. */
    struct lacking_keys keys;
};

static void add(struct search *search, const char *name, struct lacking_key key)
{
    key.features &= ~search->features;
    key.abilities &= ~search->abilities;
    if (key.features != 0 || key.abilities != 0) {
        key.pointer = sim_phrase("%s/%s", search->object.text, name);
        SIM_PUSH(search->keys.items, search->keys.count, search->keys.capacity,
                 key);
    }
}

static void need(struct search *search, const char *name, bool applies,
                 uint32_t features)
{
    if (applies) {
        add(search, name, (struct lacking_key){.features = features});
    }
}

static void need_ability(struct search *search, const char *name, bool applies,
                         uint32_t abilities)
{
    if (applies) {
        add(search, name, (struct lacking_key){.abilities = abilities});
    }
}

/* --- settings ------------------------------------------------------------- */

static void search_raft(struct search *search,
                        const struct sim_node_options *raft)
{
    need(search, "pre_vote", raft->pre_vote, SIM_FEATURE_PRE_VOTE);
    need(search, "check_quorum", raft->check_quorum, SIM_FEATURE_CHECK_QUORUM);
    need(search, "lease_reads", raft->lease_reads,
         SIM_FEATURE_LEASES | SIM_FEATURE_READS);
    need(search, "max_uncommitted_bytes", true, SIM_FEATURE_BACK_PRESSURE);
    need(search, "failed_allocations", raft->failed_allocations_ppm > 0,
         SIM_FEATURE_FAILED_ALLOCATIONS);
    need_ability(search, "corrupt_messages", raft->corrupt_messages_ppm > 0,
                 ABILITY_CORRUPT_MESSAGES);
}

static void search_members(struct search *search,
                           const struct sim_scenario *scenario)
{
    struct lacking_key key = {.features = 0};
    bool are_all_voters = scenario->n_members == scenario->nodes;
    for (uint32_t i = 0; i < scenario->n_members; i++) {
        const struct sim_initial_member *member = &scenario->members[i];
        key.features |= member->priority > 0 ? SIM_FEATURE_PRIORITIES : 0u;
        key.features |=
            member->as == SIM_AS_WITNESS ? SIM_FEATURE_WITNESSES : 0u;
        key.abilities |= member->as == SIM_AS_LEARNER ? ABILITY_LEARNERS : 0u;
        are_all_voters = are_all_voters && member->as == SIM_AS_VOTER;
    }
    if (scenario->n_members > 0 && !are_all_voters) {
        key.features |= SIM_FEATURE_MEMBERS;
        key.abilities |= ABILITY_INITIAL_MEMBERS;
    }
    add(search, "members", key);
}

static void search_workload(struct search *search,
                            const struct sim_scenario *scenario)
{
    const struct sim_workload *workload = &scenario->workload;
    need(search, "sessions", workload->sessions, SIM_FEATURE_SESSIONS);
    need(search, "operations/read_lease",
         workload->weights[SIM_OPERATION_READ_LEASE] > 0, SIM_FEATURE_LEASES);
    need_ability(search, "operations/compare_and_set",
                 workload->weights[SIM_OPERATION_COMPARE_AND_SET] > 0,
                 ABILITY_COMPARE_AND_SET);
    need_ability(search, "appends", scenario->lasting.appends_ppm > 0,
                 ABILITY_APPENDS);
    need_ability(search, "deletes", scenario->lasting.deletes_ppm > 0,
                 ABILITY_DELETES);
}

static void search_settings(struct search *search,
                            const struct sim_scenario *scenario)
{
    search->object = sim_phrase("%s", "");
    search_members(search, scenario);
    need_ability(search, "host/timer",
                 sim_distribution_longest_us(&scenario->host.timer) > 0,
                 ABILITY_LATE_TIMERS);
    need_ability(search, "snapshots/save",
                 sim_distribution_longest_us(&scenario->snapshot_save) > 0,
                 ABILITY_LATE_SNAPSHOTS);
    need(search, "snapshots", scenario->snapshots.every > 0,
         SIM_FEATURE_SNAPSHOTS);
    need(search, "initial", scenario->n_initial > 0, SIM_FEATURE_INITIAL_LOGS);
    need(search, "disk/fsync_lies", scenario->disk_fsync_lie_ppm > 0,
         SIM_FEATURE_LOST_WRITES);

    search->object = sim_phrase("/workload");
    search_workload(search, scenario);

    search->object = sim_phrase("/raft");
    search_raft(search, &scenario->raft);
    for (uint32_t i = 0; i < scenario->n_raft_by_node; i++) {
        search->object = sim_phrase("/raft/by_node/%u", i);
        search_raft(search, &scenario->raft_by_node[i].raft);
    }
    for (uint32_t i = 0; i < scenario->n_disk_by_node; i++) {
        search->object = sim_phrase("/disk/by_node/%u", i);
        need(search, "fsync_lies",
             scenario->disk_by_node[i].disk.fsync_lie_ppm > 0,
             SIM_FEATURE_LOST_WRITES);
    }
}

/* --- steps and nemeses ---------------------------------------------------- */

static void search_request(struct search *search,
                           const struct sim_action *action)
{
    need_ability(search, "propose/as", action->write_way == SIM_WRITE_APPEND,
                 ABILITY_APPENDS);
    need_ability(search, "propose/as", action->write_way == SIM_WRITE_DELETE,
                 ABILITY_DELETES);
    need_ability(search, "propose/compare", action->compare,
                 ABILITY_COMPARE_AND_SET);
    need(search, "read/by", action->by_way == SIM_READ_BY_LEASE,
         SIM_FEATURE_LEASES);
    need(search, "read/by",
         action->by_way == SIM_READ_BY_MAJORITY && !search->traits.serves_reads,
         SIM_FEATURE_READS);
}

static void search_action(struct search *search,
                          const struct sim_trigger *trigger,
                          const struct sim_action *action)
{
    bool is_request = sim_action_effect(action) == SIM_EFFECT_CLIENT;
    bool is_change = sim_action_effect(action) == SIM_EFFECT_MEMBERS;
    bool makes_learner =
        action->kind == SIM_ACTION_DEMOTE ||
        (action->kind == SIM_ACTION_ADD && action->as == SIM_AS_LEARNER);
    bool is_unserved =
        is_request && (search->traits.lacks_service ||
                       (action->all_keys && !search->traits.serves_reads));
    size_t n_before = search->keys.count;
    add(search, sim_action_name(action->kind),
        (struct lacking_key){
            .features = sim_action_needs(action) | sim_trigger_needs(trigger) |
                        sim_action_needs_records(action) |
                        (is_unserved ? SIM_FEATURE_SERVICE : 0u),
            .abilities = makes_learner ? ABILITY_LEARNERS : 0u,
            .is_essential = true});
    if (search->keys.count > n_before) {
        return;
    }

    need(search, "joint", is_change && action->joint == SIM_JOINT_ALWAYS,
         SIM_FEATURE_JOINT);
    need(search, "at_once", is_change && action->at_once,
         SIM_FEATURE_CHECKS_CHANGES);
    if (is_request) {
        search_request(search, action);
    }
    const struct sim_node_options *raft = sim_action_raft(action, 1);
    if (raft != NULL) {
        search->object = sim_phrase("%s/raft", search->object.text);
        search_raft(search, raft);
    }
}

/* --- the whole scenario --------------------------------------------------- */

static void search_window(struct search *search,
                          const struct sim_expect_window *window)
{
    need(search, "snapshots_at_least", window->snapshots_at_least > 0,
         SIM_FEATURE_SNAPSHOTS);
    need(search, "installs_at_least", window->installs_at_least > 0,
         SIM_FEATURE_SNAPSHOTS);
    need(search, "reads_at_least",
         window->reads_at_least > 0 && !search->traits.serves_reads,
         SIM_FEATURE_READS);
}

struct lacking_keys lacking_keys_of(const struct sim_scenario *scenario,
                                    const struct sim_node_type *type)
{
    struct search search = {.features = features_with_provided(type),
                            .abilities = abilities_of(type),
                            .traits = sim_traits_of(type)};
    search_settings(&search, scenario);
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        const struct sim_fault *fault = &scenario->faults[i];
        if (!fault->optional) {
            search.object = sim_phrase("/faults/%u", i);
            search_action(&search, &fault->trigger, &fault->action);
        }
    }
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        const struct sim_nemesis *nemesis = &scenario->nemeses[i];
        if (nemesis->enabled) {
            search.object = sim_phrase("/nemeses/%u", i);
            search_action(&search, &nemesis->trigger, &nemesis->action);
        }
    }

    search.object = sim_phrase("/expect");
    search_window(&search, &scenario->expect.whole);
    for (uint32_t i = 0; i < scenario->expect.n_during; i++) {
        search.object = sim_phrase("/expect/during/%u", i);
        search_window(&search, &scenario->expect.during[i]);
    }
    return search.keys;
}
