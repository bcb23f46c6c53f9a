/* Decides what the runs and findings mean for each topic and for the test. */
#include "tools/command/search/plan/verdict.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "tools/command/cli/strvec.h"

const struct test_label test_property_labels[TEST_PROPERTY_RESULTS] = {
    [TEST_NOT_EVALUATED] = {"not_evaluated", "not evaluated", TERMINAL_PLAIN},
    [TEST_HELD] = {"held", "held", TERMINAL_GOOD},
    [TEST_HELD_PARTLY] = {"held_partly", "partly tested", TERMINAL_CAUTION},
    [TEST_VIOLATED] = {"violated", "violated", TERMINAL_BAD},
};

void test_verdict_omit(struct test_verdict *verdict, uint32_t topic,
                       const char *scenario, enum test_omission reason)
{
    verdict->omitted =
        sim_grow(verdict->omitted, &verdict->omitted_capacity,
                 verdict->n_omitted + 1, sizeof *verdict->omitted);
    /* They are sorted, so that a report does not depend on the order of keys.
     */
    size_t at = verdict->n_omitted++;
    for (;
         at > 0 && strcmp(verdict->omitted[at - 1].scenario.text, scenario) > 0;
         at--) {
        verdict->omitted[at] = verdict->omitted[at - 1];
    }
    verdict->omitted[at] =
        (struct test_omitted){topic, sim_phrase("%s", scenario), reason};
}

void test_keep_unevaluated(struct test_verdict *verdict,
                           const struct strvec *pointers)
{
    if (verdict->has_whole_run) {
        strvec_intersect(&verdict->unevaluated_set, pointers);
    } else {
        strvec_add_all(&verdict->unevaluated_set, pointers);
    }
    verdict->has_whole_run = true;
}

bool test_omits(const struct test_verdict *verdict, uint32_t topic,
                enum test_omission reason)
{
    for (size_t i = 0; i < verdict->n_omitted; i++) {
        const struct test_omitted *omitted = &verdict->omitted[i];
        if (omitted->topic == topic && omitted->reason == reason) {
            return true;
        }
    }
    return false;
}

struct topic_list test_topic_list(const struct test_verdict *verdict)
{
    struct topic_list list = {sim_calloc(test_n_topics, sizeof *list.items),
                              test_n_topics};
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        list.items[topic] = (struct topic_runs){
            sim_phrase("%s", test_topics[topic].name), verdict->runs[topic],
            .has_rate = test_topics[topic].kind != TOPIC_FOLLOW_UP,
            .has_single_faults =
                test_topics[topic].kind == TOPIC_SINGLE_FAULTS};
    }
    return list;
}

const struct finding *test_cause_of(const struct test_verdict *verdict,
                                    const struct finding *finding)
{
    return &verdict->findings.items[finding->cause];
}

static bool owns(const struct test_topic *topic, const struct failure *failure)
{
    for (size_t i = 0;
         i < TEST_MAX_OWNED_CHECKS && topic->owned_checks[i] != NULL; i++) {
        if (strcmp(topic->owned_checks[i], failure->check) == 0 ||
            strcmp(topic->owned_checks[i], failure->what) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns the topic that is blamed for a failure in a run of this one. */
static uint32_t blamed(const struct failure *failure, uint32_t topic)
{
    for (uint32_t owner = 0; owner < test_n_topics; owner++) {
        if (owns(&test_topics[owner], failure)) {
            bool is_about_it =
                (test_topics[owner].needs & ~test_topics[topic].needs) == 0;
            /* Attacks and swarms are about all features. */
            return is_about_it || test_topics[topic].scenarios == NULL ? topic
                                                                       : owner;
        }
    }
    return topic;
}

uint64_t test_finding_runs(const struct finding *finding, uint32_t topic)
{
    uint64_t runs = 0;
    for (uint32_t from = 0; from < test_n_topics; from++) {
        runs += blamed(&finding->id, from) == topic ? finding->runs[from] : 0;
    }
    return runs;
}

uint64_t test_cause_runs(const struct test_verdict *verdict,
                         const struct finding *cause, uint32_t topic)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        runs += test_cause_of(verdict, finding) == cause
                    ? test_finding_runs(finding, topic)
                    : 0;
    }
    return runs;
}

bool test_is_wholly_waived(const struct test_verdict *verdict, uint32_t topic)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (finding->is_allowed && finding_ends_runs(finding)) {
            runs += finding->runs[topic];
        }
    }
    return runs > 0 && runs == verdict->runs[topic];
}

enum test_result test_topic_result(const struct test_verdict *verdict,
                                   uint32_t topic)
{
    bool is_empty = verdict->runs[topic] <=
                        verdict->counts[RUN_COUNT_NO_LASTING_FAULT][topic] ||
                    (test_topics[topic].without_point != NULL &&
                     strvec_has(&verdict->missed_points,
                                test_topics[topic].scenarios[0].name));
    enum test_result worst = is_empty ? TEST_NOT_TESTED : TEST_PASSED;
    bool is_waived = test_is_wholly_waived(verdict, topic);
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        enum test_result own = finding_shown_result(finding);
        bool counts = test_finding_runs(finding, topic) > 0 ||
                      (is_waived && finding->runs[topic] > 0);
        worst = counts && own > worst ? own : worst;
    }
    return worst;
}

enum test_property_result
test_property_result(const struct test_verdict *verdict, uint32_t property)
{
    const char *name = sim_property_name((enum sim_property)property);
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct failure *id = &verdict->findings.items[i].id;
        if (id->type == FAILURE_VIOLATION && strcmp(id->what, name) == 0) {
            return TEST_VIOLATED;
        }
    }
    if (verdict->properties.evaluated[property] == 0 ||
        (verdict->unchecked & property_bit(property)) != 0) {
        return TEST_NOT_EVALUATED;
    }
    return (verdict->properties.partly & property_bit(property)) != 0
               ? TEST_HELD_PARTLY
               : TEST_HELD;
}

uint64_t test_sum(const uint64_t runs[TEST_MAX_TOPICS])
{
    uint64_t sum = 0;
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        sum += runs[topic];
    }
    return sum;
}

uint64_t test_verdict_runs(const struct test_verdict *verdict)
{
    return test_sum(verdict->runs) -
           verdict->runs[test_topic_of(TOPIC_FOLLOW_UP)];
}

uint64_t test_shard_runs(uint64_t runs, uint32_t shard, uint32_t shards)
{
    return runs / shards + (shard <= runs % shards ? 1 : 0);
}

uint64_t test_required_of_shards(const struct test_verdict *verdict)
{
    uint64_t due = 0;
    for (uint32_t i = 1; i <= verdict->shards.count; i++) {
        if (verdict->shards.has[i]) {
            due += test_shard_runs(test_sum(verdict->required), i,
                                   verdict->shards.count);
        }
    }
    return due;
}

bool test_awaits_follow_up(const struct finding *finding)
{
    return finding->result == TEST_DEVIATES && !finding->follow_up.is_over;
}

size_t test_n_failing_causes(const struct test_verdict *verdict)
{
    size_t count = findings_n_failing_causes(&verdict->findings);
    assert((count > 0) == (verdict->decision.result == DECISION_FAILED));
    return count;
}

/* Returns what the test lacks for a pass, whichever failures are accepted. */
static enum test_undecided_reason
why_incomplete(const struct test_verdict *verdict)
{
    if (verdict->is_cut_short) {
        return TEST_CUT_SHORT;
    }
    if (verdict->idle_start != NULL) {
        return TEST_IDLE_START;
    }
    if (verdict->is_missing_shards) {
        return TEST_SHARDS_MISSING;
    }
    if (test_sum(verdict->required) == 0) {
        return TEST_OLD_REPORT;
    }
    if (verdict->required_made < test_required_of_shards(verdict)) {
        return TEST_REQUIRED_UNFINISHED;
    }
    for (size_t i = 0; i < verdict->findings.count; i++) {
        if (test_awaits_follow_up(&verdict->findings.items[i])) {
            return TEST_FOLLOW_UP_UNFINISHED;
        }
    }
    if (verdict->unevaluated_set.count > 0 && verdict->shards.count == 1) {
        return TEST_SET_UNEVALUATED;
    }
    bool has_programs =
        (verdict->properties.listed & property_bit(SIM_CLIENT_PROGRAMS)) != 0;
    if ((!scope_tests_state(&verdict->scope) || has_programs) &&
        verdict->shards.count == 1 &&
        2 * test_sum(verdict->counts[RUN_COUNT_NO_LASTING_FAULT]) >
            test_verdict_runs(verdict)) {
        return TEST_SERVED_TOO_LATE;
    }
    return test_verdict_runs(verdict) == 0 ? TEST_EMPTY_SHARD : TEST_DECIDED;
}

void test_decide(struct test_verdict *verdict, const struct baseline *baseline)
{
    const struct criteria criteria = {
        .baseline = baseline,
        .runs = {.asked = verdict->runs_asked,
                 .not_made = verdict->runs_not_made},
        .error_code = verdict->error_code,
        .is_shard = verdict->shards.count > 1,
        .is_incomplete = why_incomplete(verdict) != TEST_DECIDED};
    struct topic_list topics = test_topic_list(verdict);
    verdict->decision = decision_make(&verdict->findings, &topics, &criteria);
    findings_sort(&verdict->findings);
    free(topics.items);
}

enum test_undecided_reason
test_why_undecided(const struct test_verdict *verdict)
{
    if (!test_verdict_is_undecided(verdict)) {
        return TEST_DECIDED;
    }
    if (why_incomplete(verdict) != TEST_DECIDED) {
        return why_incomplete(verdict);
    }
    return decision_doubt(&verdict->decision) != NULL ? TEST_IN_DOUBT
                                                      : TEST_RUN_UNDECIDED;
}

bool test_verdict_is_undecided(const struct test_verdict *verdict)
{
    return verdict->decision.result == DECISION_UNDECIDED;
}

void test_verdict_clear(struct test_verdict *verdict)
{
    findings_clear(&verdict->findings);
    strvec_free(&verdict->substituted);
    strvec_free(&verdict->guesses);
    strvec_free(&verdict->set);
    strvec_free(&verdict->unchecked_set);
    strvec_free(&verdict->unevaluated_set);
    strvec_free(&verdict->left_out);
    strvec_free(&verdict->missed_points);
    strvec_free(&verdict->reached_points);
    free(verdict->omitted);
    lines_clear(&verdict->lines);
    free(verdict->node);
    free(verdict->idle_start);
    *verdict = (struct test_verdict){.node = NULL};
}
