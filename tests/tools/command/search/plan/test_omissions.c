/* Tests which scenarios `raftsim test` plans for a Raft, and the reasons that
 * it gives for omitting the others. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/engine/faults/asks.h"
#include "tests/tools/command/search/plan/plans.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/search/plan/reasons.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/failure/migrate.h"

static struct planned_test test;

static void clear_plan(void)
{
    planned_test_clear(&test);
    test = (struct planned_test){.set.count = 0};
}

TestSuite(omissions, .fini = clear_plan);

/* Makes a new plan in `test`, with one value of --set, or NULL. */
static void make_plan(struct test_target target, const char *setting)
{
    clear_plan();
    planned_test_make(&test, target, setting);
}

static void expect_omission(const char *scenario, enum test_omission reason)
{
    const struct test_entry *entry = entry_named(&test.plan, scenario);
    cr_expect_eq(entry->omission, reason, "%s: %d", scenario, entry->omission);
    cr_expect(reason == TEST_NOT_OMITTED ||
                  test_omits(&test.verdict, entry->topic, reason),
              "the verdict lacks %s", scenario);
}

/* Expects this reason for a topic that has no runs. */
static void expect_untested(const char *topic, const char *clause)
{
    struct sim_text text = {0};
    test_add_why_untested(&text, &test.verdict, topic_named(topic));
    cr_expect_str_eq(text.bytes, clause, "%s: %s", topic, text.bytes);
    free(text.bytes);
}

static uint64_t required_runs_of(const char *topic)
{
    return test.verdict.required[topic_named(topic)];
}

Test(omissions, each_scenario_is_shipped_and_has_a_name_of_its_own)
{
    make_plan(target_with(0), NULL);
    for (size_t i = 0; i < test.plan.count; i++) {
        const struct test_entry *entry = &test.plan.entries[i];
        const char *name = entry->scenario.name;
        char *path = test_plan_path(&test.plan, entry->topic, name);
        cr_expect_eq(access(path, R_OK), 0, "%s", path);
        cr_expect_eq(entry_named(&test.plan, name), entry, "%s", name);
        free(path);
    }
}

Test(omissions, each_topic_has_required_runs_or_a_reason)
{
    const struct test_target targets[] = {
        target_with(0), target_with(SIM_FEATURES_ALL), target_without_state()};
    for (size_t i = 0; i < 3 * sizeof targets / sizeof *targets; i++) {
        struct test_target target = targets[i / 3];
        target.min_nodes = target.max_nodes = (uint64_t[]){0, 1, 3}[i % 3];
        make_plan(target, NULL);
        cr_expect_eq(test_sum(test.verdict.required), test.plan.required_runs);
        for (uint32_t topic = 0; topic < test_n_topics; topic++) {
            cr_expect(test_topics[topic].scenarios == NULL ||
                          (test.verdict.required[topic] > 0) ==
                              (test.verdict.skipped[topic] == TEST_NOT_OMITTED),
                      "%s of target %zu", test_topics[topic].name, i);
        }
    }
}

Test(omissions, a_feature_that_the_raft_lacks_is_named)
{
    make_plan(target_with(SIM_FEATURE_MEMBERS), NULL);
    expect_omission("members", TEST_NOT_OMITTED);
    expect_omission("churn-reads", OMITTED_FOR_FEATURE);
    expect_untested("joint-consensus", "the node does not declare joint");
    expect_untested("upgrade", "the node has no new version");
    cr_expect_eq(test.verdict.lacks & SIM_FEATURE_UPGRADE, 0,
                 "an upgrade is optional");

    struct test_target target = target_with(0);
    target.scope.has_own_leases = true;
    make_plan(target, NULL);
    expect_untested("leases",
                    "a scenario cannot control the node's own leases");
}

Test(omissions, only_supported_sizes_of_cluster_are_run)
{
    struct test_target target =
        target_with(SIM_FEATURE_SERVICE | SIM_FEATURE_MEMBERS);
    target.min_nodes = target.max_nodes = 3;
    make_plan(target, NULL);
    expect_omission("second-vote", OMITTED_FOR_CLUSTER_SIZE);
    expect_omission("leads-again", OMITTED_FOR_CLUSTER_SIZE);
    expect_omission("swarm-joiners", OMITTED_FOR_CLUSTER_SIZE);
    expect_omission("long-logs", TEST_NOT_OMITTED);
    expect_omission("swarm", TEST_NOT_OMITTED);
    expect_untested("single-node",
                    "the node does not run in a cluster of that size");
    cr_expect_not(test_omits(&test.verdict, topic_named("replication"),
                             OMITTED_FOR_CLUSTER_SIZE));

    target.max_nodes = 5;
    make_plan(target, NULL);
    expect_omission("second-vote", TEST_NOT_OMITTED);
    expect_omission("swarm-joiners", TEST_NOT_OMITTED);
}

Test(omissions, the_screen_says_of_each_topic_that_it_lost_a_size_of_cluster)
{
    static const char *const topics[] = {"elections", "partitions", "swarms"};
    struct test_target target = target_with(SIM_FEATURE_SERVICE);
    target.max_nodes = 3;
    make_plan(target, NULL);
    for (size_t i = 0; i < sizeof topics / sizeof *topics; i++) {
        struct sim_text text = {0};
        test.verdict.runs[topic_named(topics[i])] = 1;
        test_add_topic(&text, &test.verdict, topic_named(topics[i]));
        cr_expect_str_eq(
            text.bytes,
            "1 run (without a scenario for another size of cluster)");
        free(text.bytes);
    }
}

Test(omissions,
     the_size_of_the_cluster_is_blamed_for_a_feature_that_the_raft_has)
{
    struct test_target target = target_with(SIM_FEATURE_CORRUPTION);
    target.max_nodes = 1;
    make_plan(target, NULL);
    expect_untested("corruption",
                    "the node does not run in a cluster of that size");
}

Test(omissions, a_swarm_is_left_out_only_if_it_is_about_what_the_raft_lacks)
{
    struct test_target target = target_with(0);
    make_plan(target, NULL);
    expect_omission("swarm", TEST_NOT_OMITTED);
    expect_omission("swarm-leases", OMITTED_FOR_FEATURE);
    expect_omission("swarm-transfers", OMITTED_FOR_FEATURE);

    target = target_with(SIM_FEATURES_ALL);
    make_plan(target, NULL);
    expect_omission("swarm-leases", TEST_NOT_OMITTED);
    expect_omission("swarm-returns", OMITTED_FOR_WIPES);

    target.permits_wipes = true;
    make_plan(target, NULL);
    expect_omission("swarm-returns", TEST_NOT_OMITTED);
}

Test(omissions, a_raft_that_hides_its_state_gets_other_scenarios)
{
    static const char hidden[] = "it needs state that a black box hides";
    struct test_target target = target_without_state();
    target.cuts_large_values = true;
    make_plan(target, NULL);
    expect_omission("acknowledged-unsynced", TEST_NOT_OMITTED);
    expect_omission("large-values", OMITTED_FOR_VALUE_SIZE);
    expect_untested("figure-8", hidden);
    expect_untested("snapshots", hidden);

    target.scope.claims_lead = true; /* It can then get admin requests. */
    make_plan(target, NULL);
    expect_untested("snapshots", "the node does not declare snapshots");
    expect_untested("joint-consensus", hidden);

    make_plan(target_with(SIM_FEATURE_FILES), NULL);
    expect_omission("acknowledged-unsynced", OMITTED_FOR_SHOWN_STATE);
}

Test(omissions, a_setting_leaves_out_what_it_does_not_fit)
{
    make_plan(target_with(SIM_FEATURE_PRE_VOTE), "nodes=4");
    expect_omission("second-vote", OMITTED_FOR_SET);
    expect_omission("pre-vote", TEST_NOT_OMITTED);
    expect_omission("composed", TEST_NOT_OMITTED);
    cr_expect(strvec_has(&test.verdict.left_out, "second-vote"));
    cr_expect_not(strvec_has(&test.verdict.left_out, "swarm-leases"),
                  "it would not be run without the setting either");

    make_plan(target_with(SIM_FEATURE_PRE_VOTE), "raft.pre_vote=false");
    expect_untested("pre-vote", "--set does not fit its scenarios");
}

Test(omissions, scripts_stand_in_for_composed_runs_that_a_setting_rules_out)
{
    make_plan(target_with(0), NULL);
    uint64_t required = test.plan.required_runs;
    uint64_t partitions = required_runs_of("partitions");
    expect_omission("partitions", OMITTED_FOR_COMPOSED);
    cr_expect_gt(required_runs_of("composed"), 0);

    make_plan(target_with(0), "duration=4s");
    expect_omission("partitions", TEST_NOT_OMITTED);
    cr_expect_eq(required_runs_of("composed"), 0);
    cr_expect_eq(required_runs_of("partitions"), partitions + 2);
    cr_expect_eq(test.plan.required_runs, required);

    make_plan(target_with(0), "nodes=2");
    expect_omission("composed", OMITTED_FOR_SET);
    expect_omission("partitions", TEST_NOT_OMITTED);
}

Test(omissions, scripts_stand_in_for_quiet_runs_that_are_newer_than_a_baseline)
{
    struct test_target target =
        target_with(SIM_FEATURE_FILES | SIM_FEATURE_READS);
    make_plan(target, NULL);
    expect_omission("quiet", TEST_NOT_OMITTED);
    expect_omission("absent-for-every-leader", OMITTED_FOR_COMPOSED);

    struct baseline baseline = {.n_entries = 1};
    cJSON *file = cJSON_CreateObject();
    migrate_baseline(file, 1);
    JSON_FOR_EACH (name, json_member(file, "scenarios")) {
        strvec_add(&baseline.scenarios, "%s", name->valuestring);
    }
    cJSON_Delete(file);
    target.baseline = &baseline;
    make_plan(target, NULL);
    strvec_free(&baseline.scenarios);
    expect_untested("quiet", "the baseline is older than its runs; update it");
    expect_omission("late-replies", OMITTED_FOR_BASELINE);
    expect_omission("absent-for-every-leader", TEST_NOT_OMITTED);
}

Test(omissions, a_topic_keeps_a_run_that_composed_runs_would_replace)
{
    make_plan(target_with(0), "nodes=4");
    expect_omission("long-logs", OMITTED_FOR_SET);
    expect_omission("partitions", TEST_NOT_OMITTED);
    cr_expect_eq(required_runs_of("partitions"), 1);
}

Test(omissions, each_spelling_of_a_time_rules_out_composed_runs)
{
    static const char *const settings[] = {
        "workload.start=10ms", "/workload/start=10ms", "workload={clients:1}"};
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        make_plan(target_with(0), settings[i]);
        expect_omission("composed", OMITTED_FOR_SET);
    }
    make_plan(target_with(0), "workload.clients=2");
    expect_omission("composed", TEST_NOT_OMITTED);
}
