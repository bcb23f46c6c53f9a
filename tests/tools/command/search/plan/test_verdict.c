/* Tests the verdict of `raftsim test`: when it passes, what it advises
 * otherwise, and what its JSON report keeps. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tests/tools/command/search/plan/plans.h"
#include "tools/command/search/plan/pairs.h"
#include "tools/command/search/plan/reasons.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/search/plan/test.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"
#include "tools/command/workers/jobs/shards.h"

static struct planned_test test, other_test;

static void clear_tests(void)
{
    planned_test_clear(&test);
    planned_test_clear(&other_test);
    test = other_test = (struct planned_test){.set.count = 0};
}

TestSuite(verdict, .fini = clear_tests);

/* Returns the verdict of a shard that has made its required runs. */
static struct test_verdict *finished_verdict(struct planned_test *of,
                                             uint32_t shard, uint32_t shards)
{
    struct test_target target = target_with(0);
    target.min_nodes = target.max_nodes = 3;
    planned_test_make(of, target, NULL);
    of->verdict.shards = shards_one(shard, shards);
    of->verdict.required_made = test_required_of_shards(&of->verdict);
    of->verdict.runs[0] = of->verdict.required_made;
    return &of->verdict;
}

/* Returns the finding of one run, which has broken the rule one_vote. */
static struct finding deviation(const char *topic, const char *scenario)
{
    struct failed_run run = failed_run_new();
    failure_read(&run.id, "expectation", "", "/expect/keeps_rules", "one_vote");
    struct finding finding =
        finding_of_run(&run, scenario, topic_named(topic), test_n_topics);
    failed_run_free(&run);
    return finding;
}

/* Expects the text that `add` writes for the verdict of `test`. */
static void expect_text(void (*add)(struct sim_text *,
                                    const struct test_verdict *),
                        const char *wanted)
{
    struct sim_text text = {0};
    sim_text_put(&text, "");
    test_decide(&test.verdict, NULL);
    add(&text, &test.verdict);
    cr_expect_str_eq(text.bytes, wanted, "%s", text.bytes);
    free(text.bytes);
}

static void expect_undecided(enum test_undecided_reason reason)
{
    test_decide(&test.verdict, NULL);
    cr_expect_eq(test_why_undecided(&test.verdict), reason);
    cr_expect_eq(test.verdict.decision.exit_code,
                 reason == TEST_DECIDED ? EXIT_AS_EXPECTED : EXIT_UNEXPECTED);
}

/* Writes the report of `test`, and reads it into `other_test`. */
static struct test_verdict *read_back(void)
{
    test_decide(&test.verdict, NULL);
    char *json = test_verdict_json(&test.verdict);
    cr_assert(test_verdict_parse(&other_test.verdict, "r", json, strlen(json)));
    test_decide(&other_test.verdict, NULL);
    char *again = test_verdict_json(&other_test.verdict);
    cr_expect_str_eq(again, json);
    free(again);
    free(json);
    return &other_test.verdict;
}

Test(verdict, a_shard_passes_only_with_its_part_of_the_required_runs)
{
    struct test_verdict *verdict = finished_verdict(&test, 2, 2);
    uint64_t all = test.plan.required_runs;
    expect_undecided(TEST_DECIDED);
    verdict->required_made--;
    expect_undecided(TEST_REQUIRED_UNFINISHED);
    char *advice =
        sim_format("A pass needs %" PRIu64 " runs, %" PRIu64
                   " of them here, but the budget ended after %" PRIu64
                   ". Leave out --time, and give --runs %" PRIu64
                   " or more, or neither option.",
                   all, all / 2, all / 2 - 1, all);
    expect_text(test_add_why_undecided, advice);
    free(advice);
}

Test(verdict, a_shard_without_runs_does_not_pass)
{
    finished_verdict(&test, 60, 60);
    expect_undecided(TEST_EMPTY_SHARD);
    expect_text(
        test_add_why_undecided,
        "This shard made no run. Use fewer shards, or a larger budget.");
}

Test(verdict, another_run_is_advised_after_an_interrupt_but_not_after_an_error)
{
    struct test_verdict *verdict = finished_verdict(&test, 1, 1);
    verdict->is_cut_short = true;
    expect_text(test_add_why_undecided,
                "The test was cut short. Run it again.");
    verdict->has_error = true;
    expect_text(test_add_why_undecided,
                "An error ended the test. Correct what its message names.");
    cr_expect(read_back()->has_error);
}

Test(verdict, a_deviation_passes_only_if_it_is_waived_and_followed_up)
{
    struct test_verdict *verdict = finished_verdict(&test, 1, 1);
    findings_add(&verdict->findings, deviation("churn", "churn"));
    test_decide(verdict, NULL);
    cr_expect_eq(test_n_failing_causes(verdict), 1);
    cr_expect_eq(verdict->decision.exit_code, EXIT_UNEXPECTED);

    verdict->findings.items[0].is_allowed = true;
    expect_undecided(TEST_DECIDED);
    verdict->findings.items[0].follow_up.is_over = false;
    expect_undecided(TEST_FOLLOW_UP_UNFINISHED);
    cr_expect_eq(test_why_undecided(read_back()), TEST_FOLLOW_UP_UNFINISHED);
}

/* With another build, each place of a broken rule is a finding of its own. */
Test(verdict, the_follow_up_of_a_rule_counts_for_all_of_its_findings)
{
    struct test one = {.end = DRIVER_DONE};
    struct findings *findings = &one.verdict.findings;
    for (unsigned i = 0; i < 2; i++) {
        struct finding finding = deviation("churn", "churn");
        identity_set(&finding.identity, IDENTITY_FUNCTION, i == 0 ? "f" : "g");
        findings_add(findings, finding);
    }
    const struct failed_run run = {.id = findings->items[0].id,
                                   .rule_violations = {{.rule = "one_vote"}},
                                   .n_rule_violations = 1};
    test_note_broken_rule(&one, &(struct test_source){.name = "churn"}, &run);
    cr_assert_eq(findings->count, 2);
    cr_expect(test_awaits_follow_up(&findings->items[0]));
    cr_expect(test_awaits_follow_up(&findings->items[1]));
    test_clear(&one);
}

/* A run may break a second rule behind the first, and only its own shard knows
 * of that. So a waiver of the first does not help either. */
Test(verdict, the_follow_up_of_one_shard_does_not_stand_in_for_another)
{
    for (unsigned i = 0; i < 2; i++) {
        struct finding first = deviation("churn", "churn");
        struct finding second = deviation("churn", "churn");
        first.is_allowed = second.is_allowed = true;
        second.follow_up.is_over = i == 1;
        findings_add(&finished_verdict(&test, 1, 2)->findings, first);
        findings_add(&finished_verdict(&other_test, 2, 2)->findings, second);
        cr_assert(test_verdict_merge(&test.verdict, &other_test.verdict, "r"));
        cr_expect_eq(test.verdict.findings.count, 1);
        expect_undecided(second.follow_up.is_over ? TEST_DECIDED
                                                  : TEST_FOLLOW_UP_UNFINISHED);
        clear_tests();
    }
}

Test(verdict, a_report_keeps_what_the_plan_left_out)
{
    finished_verdict(&test, 1, 1);
    const struct test_verdict *verdict = read_back();
    cr_expect_eq(verdict->n_omitted, test.verdict.n_omitted);
    cr_expect(test_omits(verdict, topic_named("elections"),
                         OMITTED_FOR_CLUSTER_SIZE));
    cr_expect_eq(verdict->skipped[topic_named("single-node")],
                 OMITTED_FOR_CLUSTER_SIZE);
}

Test(verdict, an_earlier_report_gives_only_the_reasons_that_it_has)
{
    static const char json[] =
        "{\"format\":\"raftsim test\",\"version\":1,\"raftsim\":\"1.0.0\","
        "\"node\":\"x\","
        "\"digest\":\"0000000000000000\",\"settings\":\"0000000000000000\","
        "\"shards\":{\"of\":1,\"present\":[1]},\"findings\":[],\"topics\":["
        "{\"name\":\"elections\",\"runs\":6,\"floor\":6},"
        "{\"name\":\"single-node\",\"runs\":0,"
        "\"reason\":\"--set does not fit its scenarios\"}],"
        "\"left_out\":[\"second-vote\"]}";
    struct sim_text text = {0};
    cr_assert(test_verdict_parse(&test.verdict, "r", json, strlen(json)));
    cr_expect_eq(test.verdict.skipped[topic_named("single-node")],
                 OMITTED_FOR_SET);
    cr_expect(
        test_omits(&test.verdict, topic_named("elections"), OMITTED_FOR_SET));
    test_add_why_untested(&text, &test.verdict, topic_named("composed"));
    cr_expect_str_eq(text.bytes, "no run of it was required or made");
    free(text.bytes);
}

Test(verdict, the_example_is_from_the_first_topic_whatever_its_name)
{
    struct test_verdict *verdict = finished_verdict(&test, 1, 1);
    findings_add(&verdict->findings, deviation("swarms", "swarm"));
    findings_add(&verdict->findings, deviation("disks", "swarm-like"));
    findings_add(&verdict->findings, deviation("composed", "composed"));
    const struct finding_example *example =
        &read_back()->findings.items[0].example;
    cr_expect_str_eq(example->scenario, "swarm-like");
    cr_expect_eq(example->topic, topic_named("disks"));
}

Test(verdict, a_pass_says_how_many_pairs_of_faults_it_has_reached)
{
    struct test_verdict *verdict = finished_verdict(&test, 1, 1);
    verdict->pairs = (struct test_pairs){2, {1, 0}, .runs_for_all = 900};
    expect_text(test_add_search, "The search reached 1 of 4 pairs of fault "
                                 "kinds; --runs 900 tries them all.");
    verdict->runs[0] = 900;
    expect_text(test_add_search, "The search reached 1 of 4 pairs of fault "
                                 "kinds; more runs retry the rest.");
    test_pairs_merge(&verdict->pairs,
                     &(struct test_pairs){2, .followers = {2, 3}});
    expect_text(test_add_search,
                "The search reached all 4 pairs of fault kinds.");
    cr_expect_eq(test_pairs_reached(&read_back()->pairs), 4);
    verdict->shards = shards_one(1, 2);
    expect_text(test_add_search, "");
}
