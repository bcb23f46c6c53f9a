/* Decides what the runs and findings mean for each topic and for the test. */
#include "tools/command/verdict/verdict.h"

#include <string.h>

#include "sim/base/memory.h"

const struct test_label test_labels[TEST_RESULTS] = {
    [TEST_NOT_TESTED] = {"not_tested", "not tested", TERMINAL_PLAIN},
    [TEST_PASSED] = {"passed", "passed", TERMINAL_GOOD},
    [TEST_ALLOWED] = {"allowed", "allowed", TERMINAL_CAUTION},
    [TEST_KNOWN] = {"known", "known", TERMINAL_CAUTION},
    [TEST_DEVIATES] = {"deviates", "deviates", TERMINAL_CAUTION},
    [TEST_UNDECIDED] = {"undecided", "undecided", TERMINAL_CAUTION},
    [TEST_BROKEN] = {"broken", "BROKEN", TERMINAL_BAD},
    [TEST_DISOBEYS] = {"disobeys", "DISOBEYS", TERMINAL_BAD},
    [TEST_STALLS] = {"stalls", "STALLS", TERMINAL_BAD},
    [TEST_UNSAFE] = {"unsafe", "UNSAFE", TERMINAL_BAD},
};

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

enum test_result test_result_of(const struct failure *failure)
{
    if (failure->type == FAILURE_STEP_LIMIT) {
        return TEST_UNDECIDED;
    }
    if (failure->type != FAILURE_VIOLATION) {
        return failure->rule[0] != '\0' ? TEST_DEVIATES : TEST_BROKEN;
    }
    if (strcmp(failure->what, sim_property_name(SIM_PROGRESS)) == 0) {
        return TEST_STALLS;
    }
    return strcmp(failure->what, "settings_obeyed") == 0 ? TEST_DISOBEYS
                                                         : TEST_UNSAFE;
}

bool test_is_known(const struct test_finding *finding)
{
    return finding->standing == STANDING_KNOWN ||
           finding->standing == STANDING_OTHER_CHECK;
}

enum test_result test_shown_result(const struct test_finding *finding)
{
    if (test_is_known(finding)) {
        return TEST_KNOWN;
    }
    return finding->is_allowed ? TEST_ALLOWED : finding->result;
}

uint64_t test_known_runs(const struct test_verdict *verdict)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        if (test_is_known(finding) && finding->result != TEST_DEVIATES) {
            runs += test_sum(finding->runs) -
                    finding->runs[test_topic_of(TOPIC_FOLLOW_UP)];
        }
    }
    return runs;
}

bool test_finding_fails(const struct test_verdict *verdict,
                        const struct test_finding *finding)
{
    return !finding->is_allowed && finding->result != TEST_UNDECIDED &&
           (finding->result != TEST_DEVIATES || verdict->rules);
}

const struct test_finding *test_cause_of(const struct test_verdict *verdict,
                                         const struct test_finding *finding)
{
    return &verdict->findings[finding->cause];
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

uint64_t test_finding_runs(const struct test_finding *finding, uint32_t topic)
{
    uint64_t runs = 0;
    for (uint32_t from = 0; from < test_n_topics; from++) {
        runs += blamed(&finding->id, from) == topic ? finding->runs[from] : 0;
    }
    return runs;
}

uint64_t test_cause_runs(const struct test_verdict *verdict,
                         const struct test_finding *cause, uint32_t topic)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        runs += test_cause_of(verdict, finding) == cause
                    ? test_finding_runs(finding, topic)
                    : 0;
    }
    return runs;
}

bool test_is_wholly_waived(const struct test_verdict *verdict, uint32_t topic)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        if (finding->is_allowed && finding->result != TEST_DEVIATES) {
            runs += finding->runs[topic];
        }
    }
    return runs > 0 && runs == verdict->runs[topic];
}

enum test_result test_topic_result(const struct test_verdict *verdict,
                                   uint32_t topic)
{
    enum test_result worst =
        verdict->runs[topic] >
                verdict->counts[RUN_COUNT_NO_LASTING_FAULT][topic]
            ? TEST_PASSED
            : TEST_NOT_TESTED;
    bool is_waived = test_is_wholly_waived(verdict, topic);
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        enum test_result own = test_shown_result(finding);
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
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct failure *id = &verdict->findings[i].id;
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

bool test_awaits_follow_up(const struct test_finding *finding)
{
    return finding->result == TEST_DEVIATES && !finding->follow_up.is_over;
}

size_t test_n_failing_causes(const struct test_verdict *verdict)
{
    size_t count = 0;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        count += test_finding_fails(verdict, finding) &&
                 test_is_cause(verdict, finding);
    }
    return count;
}

enum test_undecided_reason
test_why_undecided(const struct test_verdict *verdict)
{
    if (test_n_failing_causes(verdict) > 0) {
        return TEST_DECIDED;
    }
    if (verdict->is_cut_short) {
        return TEST_CUT_SHORT;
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
    for (size_t i = 0; i < verdict->n_findings; i++) {
        if (test_awaits_follow_up(&verdict->findings[i])) {
            return TEST_FOLLOW_UP_UNFINISHED;
        }
        if (verdict->findings[i].result == TEST_UNDECIDED &&
            !verdict->findings[i].is_allowed) {
            return TEST_RUN_UNDECIDED;
        }
    }
    bool has_programs =
        (verdict->properties.listed & property_bit(SIM_CLIENT_PROGRAMS)) != 0;
    if ((!scope_tests_state(&verdict->scope) || has_programs) &&
        verdict->shards.count == 1 &&
        2 * test_sum(verdict->counts[RUN_COUNT_NO_LASTING_FAULT]) >
            test_verdict_runs(verdict)) {
        return TEST_SERVED_TOO_LATE;
    }
    if (test_verdict_runs(verdict) == 0) {
        return TEST_EMPTY_SHARD;
    }
    bool is_all_known = verdict->shards.count == 1 &&
                        test_known_runs(verdict) == test_verdict_runs(verdict);
    return is_all_known ? TEST_ALL_KNOWN : TEST_DECIDED;
}

bool test_verdict_is_undecided(const struct test_verdict *verdict)
{
    return test_why_undecided(verdict) != TEST_DECIDED;
}

/* A defect of the Raft takes precedence over a crash or hang of its process. */
enum exit_code test_verdict_exit_code(const struct test_verdict *verdict)
{
    enum exit_code code =
        test_verdict_is_undecided(verdict) ? EXIT_UNEXPECTED : EXIT_AS_EXPECTED;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        if (test_finding_fails(verdict, finding) && code == EXIT_AS_EXPECTED) {
            code =
                finding->result == TEST_BROKEN ? EXIT_BROKEN : EXIT_UNEXPECTED;
        }
    }
    return code;
}
