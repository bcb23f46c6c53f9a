#include "tools/command/search/plan/plan.h"

#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/engine/faults/asks.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/program.h"
#include "tools/command/search/compose/quiet.h"
#include "tools/command/triage/causes/baseline.h"

/* Optional features, which are not reported as missing if a Raft lacks them. */
#define OPT_INS ((uint32_t)SIM_FEATURE_UPGRADE | SIM_FEATURE_CORRUPTION)

/* These are reported as missing only for a library with such callbacks. */
#define FAILED_CALLS                                                           \
    ((uint32_t)SIM_FEATURE_FAILED_SAVES | SIM_FEATURE_FAILED_SENDS)

/* A swarm may be about one of these features. If it draws another that the Raft
 * lacks, such as members, the run goes without. */
#define SWARM_SUBJECTS                                                         \
    (SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_TRANSFER | SIM_FEATURE_READS |        \
     SIM_FEATURE_LEASES)

/* A swarm is left out if one reason holds for all of its first seeds. */
#define SWARM_SAMPLE_SEEDS 16u

char *test_plan_path(const struct test_plan *plan, uint32_t topic,
                     const char *name)
{
    return sim_format("%s/%s%s.json", plan->folder, test_topic_folder(topic),
                      name);
}

struct quiet_runs test_quiet_runs(const struct test_plan *plan,
                                  const struct test_scenario *scenario)
{
    return (struct quiet_runs){scenario->family, plan->target.compose_support};
}

static struct sim_phrase name_of(uint32_t topic, const char *scenario)
{
    return sim_phrase("%s%s", test_topic_folder(topic), scenario);
}

struct strvec test_plan_all_scenarios(void)
{
    struct strvec names = shipped_swarms();
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        const struct test_scenario *each = test_topics[topic].scenarios;
        for (; each != NULL && each->name != NULL; each++) {
            strvec_add(&names, "%s", name_of(topic, each->name).text);
        }
    }
    return names;
}

/* --- what is left out ----------------------------------------------------- */

static enum test_omission check_swarm(const struct test_plan *plan,
                                      const struct test_entry *entry)
{
    const struct test_target *target = &plan->target;
    uint32_t lacks = SWARM_SUBJECTS & ~target->features;
    bool is_too_large = target->max_nodes > 0;
    bool wipes = !target->permits_wipes;
    char *path = test_plan_path(plan, entry->topic, entry->scenario.name);
    for (uint64_t seed = 1;
         seed <= SWARM_SAMPLE_SEEDS && (lacks != 0 || is_too_large || wipes);
         seed++) {
        struct sim_scenario *drawn = input_scenario(path, &seed);
        lacks &= drawn != NULL ? sim_scenario_asks(drawn) : 0;
        is_too_large &= drawn != NULL && drawn->nodes > target->max_nodes;
        wipes &= drawn != NULL && sim_scenario_loses_writes(drawn);
        sim_scenario_free(drawn);
    }
    free(path);
    return lacks != 0     ? OMITTED_FOR_FEATURE
           : is_too_large ? OMITTED_FOR_CLUSTER_SIZE
           : wipes        ? OMITTED_FOR_WIPES
                          : TEST_NOT_OMITTED;
}

/* Returns the features that a Raft can have while it hides its state. */
static uint32_t features_without_state(const struct scope *scope)
{
    return SIM_FEATURE_FILES | SIM_FEATURE_SERVICE |
           (scope->claims_lead ? PROGRAM_ADMIN_FEATURES : 0);
}

static enum test_omission check_script(const struct test_target *target,
                                       const struct test_scenario *scenario)
{
    const struct scope *scope = &target->scope;
    uint32_t lacks = scenario->needs & ~target->features;
    if ((lacks & FAILED_CALLS) != 0 && !target->is_library) {
        return OMITTED_FOR_CALLS;
    }
    if ((lacks & OPT_INS) != 0) {
        return (lacks & SIM_FEATURE_UPGRADE) != 0 ? OMITTED_FOR_UPGRADE
                                                  : OMITTED_FOR_CORRUPTION;
    }
    if (scope_tests_state(scope)) {
        if (scenario->visibility == TEST_WITHOUT_STATE) {
            return OMITTED_FOR_SHOWN_STATE;
        }
    } else if (scenario->visibility == TEST_WITH_STATE ||
               (lacks & ~features_without_state(scope)) != 0) {
        return OMITTED_FOR_HIDDEN_STATE;
    }
    if (lacks != 0) {
        return lacks == scope_missing(scope, lacks) ? OMITTED_FOR_FEATURE
                                                    : OMITTED_FOR_OWN_LEASES;
    }
    if (scenario->family == QUIET_REQUESTS && !target->permits_any_node) {
        return OMITTED_FOR_ANY_NODE;
    }
    if (scenario->family == QUIET_ROLES &&
        (target->compose_support & COMPOSE_FIVE_NODES) == 0) {
        return OMITTED_FOR_CLUSTER_SIZE;
    }
    if (scenario->has_large_values && target->cuts_large_values) {
        return OMITTED_FOR_VALUE_SIZE;
    }
    bool fits_size =
        (target->max_nodes == 0 || scenario->min_nodes <= target->max_nodes) &&
        (scenario->max_nodes == 0 || scenario->max_nodes >= target->min_nodes);
    return fits_size ? TEST_NOT_OMITTED : OMITTED_FOR_CLUSTER_SIZE;
}

/* Attacks are not in a baseline's list. They decide whether a new breach fails.
 */
static bool is_newer_than_baseline(const struct test_plan *plan,
                                   const struct test_entry *entry)
{
    const struct baseline *baseline = plan->target.baseline;
    return baseline != NULL &&
           test_topics[entry->topic].kind != TOPIC_FOLLOW_UP &&
           baseline_predates(baseline,
                             name_of(entry->topic, entry->scenario.name).text);
}

enum test_omission test_plan_check(const struct test_plan *plan,
                                   const struct test_entry *entry)
{
    enum test_omission omission =
        test_topics[entry->topic].kind == TOPIC_SWARMS
            ? check_swarm(plan, entry)
            : check_script(&plan->target, &entry->scenario);
    if (omission == TEST_NOT_OMITTED && is_newer_than_baseline(plan, entry)) {
        return OMITTED_FOR_BASELINE;
    }
    return omission == TEST_NOT_OMITTED && !test_settings_fit(plan, entry)
               ? OMITTED_FOR_SET
               : omission;
}

/* --- the entries ---------------------------------------------------------- */

static void add_entry(struct test_plan *plan, uint32_t topic,
                      struct test_scenario scenario)
{
    struct test_entry entry = {scenario, .topic = topic};
    entry.scenario.needs |= test_topics[topic].needs;
    entry.omission = test_plan_check(plan, &entry);
    SIM_PUSH(plan->entries, plan->count, plan->capacity, entry);
}

/* Returns the first entry of the topic that runs with at least `seeds` required
 * seeds beside generated runs, or NULL. */
static struct test_entry *find_running(const struct test_plan *plan,
                                       uint32_t topic, uint32_t seeds)
{
    for (size_t i = 0; i < plan->count; i++) {
        struct test_entry *entry = &plan->entries[i];
        if (entry->topic == topic && entry->omission == TEST_NOT_OMITTED &&
            test_required_seeds(&entry->scenario, TEST_ALL_GENERATED) >=
                seeds) {
            return entry;
        }
    }
    return NULL;
}

static bool is_running_quiet(const struct test_entry *entry)
{
    return entry->scenario.rank == TEST_QUIET &&
           entry->omission == TEST_NOT_OMITTED;
}

static struct test_generated generated_runs(const struct test_plan *plan)
{
    struct test_generated generated = {
        .has_composed =
            find_running(plan, test_topic_of(TOPIC_COMPOSED), 0) != NULL};
    for (size_t i = 0; i < plan->count; i++) {
        const struct test_entry *entry = &plan->entries[i];
        bool is_first = entry->scenario.family == QUIET_RETURNS;
        generated.has_quiet |= is_running_quiet(entry) && is_first;
        bool is_single = test_is_of_single_faults(entry);
        generated.has_families |= is_running_quiet(entry) && !is_first;
        generated.has_episodes |= is_running_quiet(entry) && is_single;
    }
    return generated;
}

/* Returns how many of the seeds that scripts have given up the entry wants. */
static uint64_t wanted_seeds(const struct test_plan *plan,
                             const struct test_entry *entry)
{
    if (is_running_quiet(entry)) {
        return quiet_n_required(test_quiet_runs(plan, &entry->scenario));
    }
    return entry->scenario.is_addition && entry->omission == TEST_NOT_OMITTED
               ? test_required_seeds(&entry->scenario, TEST_ALL_GENERATED)
               : 0;
}

/* Each entry in turn takes what it wants of `n_seeds`, but never the last one.
 * The composed runs get the rest. Without those, the first quiet ones do. */
static void deal_seeds(struct test_plan *plan, uint32_t n_seeds)
{
    struct test_entry *heir =
        find_running(plan, test_topic_of(TOPIC_COMPOSED), 0);
    for (size_t i = 0; i < plan->count && n_seeds > 0; i++) {
        struct test_entry *entry = &plan->entries[i];
        uint32_t taken =
            (uint32_t)sim_min(n_seeds - 1, wanted_seeds(plan, entry));
        entry->required_seeds += taken;
        n_seeds -= taken;
        if (heir == NULL && is_running_quiet(entry)) {
            heir = entry;
        }
    }

    if (heir != NULL) {
        heir->required_seeds += n_seeds;
    }
}

/* Generated runs get the seeds that they replace, so a pass needs as many runs
 * with them as without, and a user's --runs stays large enough. A topic never
 * loses all of its runs to them. */
static void require_seeds(struct test_plan *plan)
{
    const struct test_generated generated = generated_runs(plan);
    uint32_t n_replaced = 0;
    for (size_t i = 0; i < plan->count; i++) {
        struct test_entry *entry = &plan->entries[i];
        if (entry->omission != TEST_NOT_OMITTED ||
            entry->scenario.is_addition ||
            test_topics[entry->topic].kind != TOPIC_SCRIPTED) {
            continue;
        }
        uint32_t all =
            test_required_seeds(&entry->scenario, (struct test_generated){0});
        uint32_t kept = test_required_seeds(&entry->scenario, generated);
        entry->required_seeds =
            kept == 0 && find_running(plan, entry->topic, 1) == NULL ? 1 : kept;
        plan->required_runs += all;
        n_replaced += all - entry->required_seeds;
        if (entry->required_seeds == 0) {
            entry->omission = OMITTED_FOR_COMPOSED;
        }
    }
    deal_seeds(plan, n_replaced);
}

static void record(const struct test_plan *plan, struct test_verdict *verdict)
{
    uint32_t unreported =
        OPT_INS | (plan->target.is_library ? 0 : FAILED_CALLS);
    for (size_t i = 0; i < plan->count; i++) {
        const struct test_entry *entry = &plan->entries[i];
        enum test_omission *skipped = &verdict->skipped[entry->topic];
        verdict->required[entry->topic] += entry->required_seeds;
        verdict->lacks |= test_topics[entry->topic].needs &
                          ~plan->target.features & ~unreported;
        if (entry->omission != TEST_NOT_OMITTED) {
            test_verdict_omit(verdict, entry->topic, entry->scenario.name,
                              entry->omission);
        }
        if (entry->omission == OMITTED_FOR_SET) {
            strvec_add(&verdict->left_out, "%s", entry->scenario.name);
        }
        if (entry->omission > *skipped &&
            find_running(plan, entry->topic, 0) == NULL) {
            *skipped = entry->omission;
        }
    }
}

void test_plan_make(struct test_plan *plan, struct test_verdict *verdict)
{
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        for (const struct test_scenario *scenario =
                 test_topics[topic].scenarios;
             scenario != NULL && scenario->name != NULL; scenario++) {
            add_entry(plan, topic, *scenario);
        }
    }
    for (size_t i = 0; i < plan->swarms.count; i++) {
        add_entry(plan, test_topic_of(TOPIC_SWARMS),
                  (struct test_scenario){.name = plan->swarms.items[i]});
    }
    require_seeds(plan);
    record(plan, verdict);
}

void test_plan_clear(struct test_plan *plan)
{
    free(plan->folder);
    strvec_free(&plan->swarms);
    free(plan->entries);
    free(plan->single_faults);
}
