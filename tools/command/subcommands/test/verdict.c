#include "tools/command/subcommands/test/verdict.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/report/implementation.h"
#include "tools/command/subcommands/test/causes.h"

const char *test_result_name(enum test_result result)
{
    static const char *const names[TEST_RESULTS] = {
        [TEST_NOT_TESTED] = "not_tested", [TEST_PASSED] = "passed",
        [TEST_ALLOWED] = "allowed",       [TEST_DEVIATES] = "deviates",
        [TEST_BROKEN] = "broken",         [TEST_DISOBEYS] = "disobeys",
        [TEST_STALLS] = "stalls",         [TEST_UNSAFE] = "unsafe",
    };
    return names[result];
}

enum test_result test_result_of(const struct failure *failure)
{
    if (failure->type != FAILURE_VIOLATION) {
        return failure->rule[0] != '\0' ? TEST_DEVIATES : TEST_BROKEN;
    }
    if (strcmp(failure->what, sim_property_name(SIM_PROGRESS)) == 0) {
        return TEST_STALLS;
    }
    return strcmp(failure->what, "settings_obeyed") == 0 ? TEST_DISOBEYS
                                                         : TEST_UNSAFE;
}

/* --- findings ------------------------------------------------------------- */

static void free_example(struct test_example *example)
{
    free(example->scenario);
    failed_run_free(&example->run);
    free(example->text);
    free(example->rule);
    diagnosis_clear(&example->diagnosis);
    free(example->shrunk);
    free(example->page);
}

static int compare_numbers(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int compare_examples(const struct test_example *a,
                            const struct test_example *b)
{
    return a->place != b->place ? compare_numbers(a->place, b->place)
           : a->run.steps != b->run.steps
               ? compare_numbers(a->run.steps, b->run.steps)
               : compare_numbers(a->run.seed, b->run.seed);
}

/* Two defects can do the same harm, so each first rule gets an explanation. */
static bool is_same_finding(const struct test_finding *a,
                            const struct test_finding *b)
{
    return test_is_same_harm(a, b) && strcmp(a->first_rule, b->first_rule) == 0;
}

/* Joins what two shards did about the same deviation. Takes over `other`. */
static void join_follow_ups(struct test_follow_up *follow_up,
                            struct test_follow_up other)
{
    follow_up->runs += other.runs;
    follow_up->is_over = follow_up->is_over && other.is_over;
    if (other.harm != NULL &&
        (follow_up->harm == NULL || strcmp(other.harm, follow_up->harm) < 0)) {
        free(follow_up->harm);
        follow_up->harm = other.harm;
    } else {
        free(other.harm);
    }
}

void test_verdict_add(struct test_verdict *verdict, struct test_finding finding)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        struct test_finding *there = &verdict->findings[i];
        if (!is_same_finding(there, &finding)) {
            continue;
        }
        for (uint32_t topic = 0; topic < test_n_topics; topic++) {
            there->runs[topic] += finding.runs[topic];
        }
        join_follow_ups(&there->follow_up, finding.follow_up);
        if (compare_examples(&finding.example, &there->example) < 0) {
            free_example(&there->example);
            there->example = finding.example;
        } else {
            free_example(&finding.example);
        }
        return;
    }
    verdict->findings =
        sim_grow(verdict->findings, &verdict->capacity, verdict->n_findings + 1,
                 sizeof *verdict->findings);
    verdict->findings[verdict->n_findings++] = finding;
}

/* Orders findings. A run has one failure, so no two examples are equal. */
static int compare_findings(const void *first, const void *second)
{
    const struct test_finding *a = first;
    const struct test_finding *b = second;
    return a->is_allowed != b->is_allowed
               ? compare_numbers(a->is_allowed, b->is_allowed)
           : a->result != b->result
               ? compare_numbers(b->result, a->result)
               : compare_examples(&a->example, &b->example);
}

void test_verdict_sort(struct test_verdict *verdict)
{
    if (verdict->n_findings > 0) {
        qsort(verdict->findings, verdict->n_findings, sizeof *verdict->findings,
              compare_findings);
    }
    test_find_causes(verdict);
}

void test_verdict_clear(struct test_verdict *verdict)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        free_example(&verdict->findings[i].example);
        free(verdict->findings[i].follow_up.harm);
    }
    arguments_free(&verdict->substituted);
    arguments_free(&verdict->set);
    arguments_free(&verdict->left_out);
    free(verdict->findings);
    free(verdict->node);
    *verdict = (struct test_verdict){.node = NULL};
}

/* --- shards --------------------------------------------------------------- */

static const char *misfit(const struct test_verdict *verdict,
                          const struct test_verdict *other)
{
    if (strcmp(verdict->node, other->node) != 0 ||
        !implementation_is_same_substituted(&verdict->substituted,
                                            &other->substituted) ||
        verdict->lacks != other->lacks ||
        verdict->election_timeout_us != other->election_timeout_us) {
        return "it tested another Raft implementation (--node) than the other "
               "reports";
    }
    if (memcmp(verdict->floor, other->floor, sizeof verdict->floor) != 0) {
        return "its test had another floor than those of the other reports; "
               "run all shards with the same raftsim";
    }
    if (verdict->settings != other->settings) {
        return "its test had other options (--runs, --start-from, --set, "
               "--rules, "
               "--allow) than those of the other reports";
    }
    if (verdict->shards.count != other->shards.count) {
        return "it has another number of shards than the other reports";
    }
    struct shards both = verdict->shards;
    if (shards_join(&both, &other->shards) > 0) {
        return "one of its shards is in another report too; give each shard "
               "once";
    }
    return NULL;
}

bool test_verdict_merge(struct test_verdict *verdict,
                        struct test_verdict *other, const char *path)
{
    const char *problem = misfit(verdict, other);
    if (problem != NULL) {
        fprintf(stderr, "raftsim: %s: %s\n", path, problem);
        return false;
    }
    shards_join(&verdict->shards, &other->shards);
    if (shards_present(&verdict->shards) == verdict->shards.count) {
        verdict->shards = shards_one(1, 1);
    }
    verdict->is_cut_short = verdict->is_cut_short || other->is_cut_short;
    verdict->digest += other->digest;
    verdict->floor_made += other->floor_made;
    verdict->scope.rules_off |= other->scope.rules_off;
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        verdict->runs[topic] += other->runs[topic];
        verdict->excused[topic] += other->excused[topic];
    }
    for (size_t i = 0; i < other->n_findings; i++) {
        test_verdict_add(verdict, other->findings[i]);
    }
    other->n_findings = 0;
    test_verdict_sort(verdict);
    return true;
}

/* --- questions ------------------------------------------------------------ */

bool test_finding_fails(const struct test_verdict *verdict,
                        const struct test_finding *finding)
{
    return !finding->is_allowed &&
           (finding->result != TEST_DEVIATES || verdict->rules);
}

const struct test_finding *test_cause_of(const struct test_verdict *verdict,
                                         const struct test_finding *finding)
{
    return &verdict->findings[finding->cause];
}

static bool owns(const struct test_topic *topic, const struct failure *failure)
{
    for (size_t i = 0; i < TEST_MAX_OWNED && topic->owns[i] != NULL; i++) {
        if (strcmp(topic->owns[i], failure->check) == 0 ||
            strcmp(topic->owns[i], failure->what) == 0) {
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
            return is_about_it || topic >= TEST_FOLLOW_UP ? topic : owner;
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

enum test_result test_topic_result(const struct test_verdict *verdict,
                                   uint32_t topic)
{
    enum test_result worst = verdict->runs[topic] > verdict->excused[topic]
                                 ? TEST_PASSED
                                 : TEST_NOT_TESTED;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        enum test_result own =
            finding->is_allowed ? TEST_ALLOWED : finding->result;
        worst =
            test_finding_runs(finding, topic) > 0 && own > worst ? own : worst;
    }
    return worst;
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
    return test_sum(verdict->runs) - verdict->runs[TEST_FOLLOW_UP];
}

uint64_t test_share(uint64_t runs, uint32_t shard, uint32_t shards)
{
    return runs / shards + (shard <= runs % shards ? 1 : 0);
}

uint64_t test_floor_due(const struct test_verdict *verdict)
{
    uint64_t due = 0;
    for (uint32_t i = 1; i <= verdict->shards.count; i++) {
        if (verdict->shards.has[i]) {
            due +=
                test_share(test_sum(verdict->floor), i, verdict->shards.count);
        }
    }
    return due;
}

bool test_awaits_follow_up(const struct test_finding *finding)
{
    return finding->result == TEST_DEVIATES && !finding->follow_up.is_over;
}

size_t test_verdict_failures(const struct test_verdict *verdict)
{
    size_t count = 0;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        count += test_finding_fails(verdict, finding) &&
                 test_cause_of(verdict, finding) == finding;
    }
    return count;
}

enum test_doubt test_verdict_doubt(const struct test_verdict *verdict)
{
    if (test_verdict_failures(verdict) > 0) {
        return TEST_NO_DOUBT;
    }
    if (verdict->is_cut_short) {
        return TEST_CUT_SHORT;
    }
    if (verdict->is_missing_shards) {
        return TEST_SHARDS_MISSING;
    }
    if (test_sum(verdict->floor) == 0) {
        return TEST_WITHOUT_FLOOR;
    }
    if (verdict->floor_made < test_floor_due(verdict)) {
        return TEST_FLOOR_UNFINISHED;
    }
    for (size_t i = 0; i < verdict->n_findings; i++) {
        if (test_awaits_follow_up(&verdict->findings[i])) {
            return TEST_FOLLOW_UP_UNFINISHED;
        }
    }
    if (scope_is_black_box(&verdict->scope) && verdict->shards.count == 1 &&
        2 * test_sum(verdict->excused) > test_verdict_runs(verdict)) {
        return TEST_SERVED_TOO_LATE;
    }
    return test_verdict_runs(verdict) == 0 ? TEST_EMPTY_SHARD : TEST_NO_DOUBT;
}

bool test_verdict_is_undecided(const struct test_verdict *verdict)
{
    return test_verdict_doubt(verdict) != TEST_NO_DOUBT;
}

/* Puts a defect of the Raft before a failure of its process. */
enum exit_code test_verdict_code(const struct test_verdict *verdict)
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
