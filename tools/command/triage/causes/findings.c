#include "tools/command/triage/causes/findings.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/host/guard/leaks.h"
#include "tools/command/triage/failure/failure.h"

const struct test_label test_labels[TEST_RESULTS] = {
    [TEST_NOT_TESTED] = {"not_tested", "not tested", TERMINAL_PLAIN},
    [TEST_PASSED] = {"passed", "passed", TERMINAL_GOOD},
    [TEST_ALLOWED] = {"allowed", "allowed", TERMINAL_CAUTION},
    [TEST_KNOWN] = {"known", "known", TERMINAL_CAUTION},
    [TEST_OLD] = {"old", "old", TERMINAL_CAUTION},
    [TEST_DEVIATES] = {"deviates", "DEVIATES", TERMINAL_BAD},
    [TEST_UNDECIDED] = {"undecided", "undecided", TERMINAL_CAUTION},
    [TEST_BROKEN] = {"broken", "BROKEN", TERMINAL_BAD},
    [TEST_DISOBEYS] = {"disobeys", "DISOBEYS", TERMINAL_BAD},
    [TEST_STALLS] = {"stalls", "STALLS", TERMINAL_BAD},
    [TEST_UNSAFE] = {"unsafe", "UNSAFE", TERMINAL_BAD},
};

/* A rise is beyond chance if it is less likely than this, as ten seeds against
 * none are. */
#define MIN_CHANCE 1e-3

bool paired_runs_show_rise(const struct paired_runs *pairs)
{
    const struct rates_stratum rates = {.old_hits = pairs->only_there,
                                        .old_runs = pairs->seeds,
                                        .new_hits = pairs->only_here,
                                        .new_runs = pairs->seeds};
    return rates_chance_of_share(&rates) < MIN_CHANCE;
}

/* --- one finding ---------------------------------------------------------- */

enum test_result test_result_of(const struct failure *failure)
{
    if (failure->type == FAILURE_STEP_LIMIT) {
        return TEST_UNDECIDED;
    }
    if (failure->type != FAILURE_VIOLATION) {
        return failure->rule[0] != '\0' ? TEST_DEVIATES : TEST_BROKEN;
    }
    if (failure_is_stall(failure)) {
        return TEST_STALLS;
    }
    return strcmp(failure->what, "settings_obeyed") == 0 ? TEST_DISOBEYS
                                                         : TEST_UNSAFE;
}

bool finding_is_known(const struct finding *finding)
{
    return finding->standing == STANDING_KNOWN ||
           finding->standing == STANDING_OLD;
}

enum test_result finding_shown_result(const struct finding *finding)
{
    if (finding_is_known(finding)) {
        return finding->standing == STANDING_OLD ? TEST_OLD : TEST_KNOWN;
    }
    if (finding->is_skipped) {
        return TEST_UNDECIDED;
    }
    return finding->is_allowed ? TEST_ALLOWED : finding->result;
}

static char *sentence_of(const struct failure *failure)
{
    enum failure_type type = failure->type;
    if (type == FAILURE_VIOLATION) {
        return sim_strdup(failure->detail);
    }
    if (type == FAILURE_EXPECTATION) {
        return sim_format("No property was violated, but %s.", failure->detail);
    }
    if (failure_is_hang(failure) && !failure_is_slow_run(failure)) {
        return sim_format(
            "The node hangs, or needs a higher RAFTSIM_STEP_SECONDS: %s.",
            failure->problem);
    }
    if (type == FAILURE_DIED && failure_is_hang(failure)) {
        return sim_format(
            "The node hangs, or needs a longer --max-wall-time: %s.",
            failure->problem);
    }
    if (type == FAILURE_DIED && leaks_is_site(failure->site)) {
        return sim_format("%s.", failure->problem);
    }
    if (type == FAILURE_DIED) {
        return sim_format("The node died: %s.", failure->problem);
    }
    if (type == FAILURE_CONTRACT && failure->headline[0] != '\0') {
        char *sentence = sim_format("%s.", failure->problem);
        sentence[0] = (char)toupper((unsigned char)sentence[0]);
        return sentence;
    }
    return sim_format("The %s %s.",
                      type == FAILURE_CONTRACT ? "node" : "run is",
                      failure->problem);
}

struct finding finding_of_run(const struct failed_run *run,
                              const char *scenario, uint32_t topic,
                              uint32_t n_topics)
{
    assert(topic < n_topics);
    const struct failure *id = &run->id;
    struct finding finding = {
        .id = *id,
        .result = test_result_of(id),
        .runs = sim_calloc(n_topics, sizeof *finding.runs),
        .n_topics = n_topics,
        .example = {.run = failed_run_copy(run),
                    .topic = topic,
                    .scenario = sim_strdup(scenario),
                    .text = sentence_of(id),
                    .rule = id->rule[0] != '\0' ? sim_strdup(id->rule) : NULL},
        .follow_up.is_over = true,
        .identity = identity_of(run)};
    finding.runs[topic] = 1;

    char *headline = finding.example.run.id.headline;
    if (id->type == FAILURE_NOT_REPEATABLE) { /* Its violation may be chance. */
        snprintf(headline, sizeof id->headline,
                 "Two runs with the same seed differ");
    }
    if (finding.result == TEST_UNDECIDED && id->death != DEATH_STOPPED) {
        snprintf(headline, sizeof id->headline,
                 "A flood of messages stopped a run");
    }
    if (finding.result == TEST_UNSAFE && run->n_rule_violations > 0) {
        memcpy(finding.first_rule, run->rule_violations[0].rule,
               sizeof finding.first_rule);
    }
    return finding;
}

bool finding_ends_runs(const struct finding *finding)
{
    return finding->result != TEST_DEVIATES &&
           failed_run_ends_early(&finding->example.run);
}

uint64_t finding_ended_runs(const struct finding *finding,
                            const struct topic_list *topics, uint32_t topic)
{
    const struct failure *id = &finding->example.run.id;
    bool is_of_rule = id->type == FAILURE_EXPECTATION && id->rule[0] != '\0';
    bool ends = finding_ends_runs(finding) ||
                (is_of_rule && topics->items[topic].ends_at_rule);
    return ends ? finding->runs[topic] : 0;
}

uint64_t finding_runs(const struct finding *finding)
{
    uint64_t runs = 0;
    for (uint32_t topic = 0; topic < finding->n_topics; topic++) {
        runs += finding->runs[topic];
    }
    return runs;
}

const char *finding_title(const struct finding *cause)
{
    const struct finding_example *example = &cause->example;
    if (finding_shown_result(cause) == TEST_ALLOWED) {
        return failure_check_name(&cause->id);
    }
    if (example->run.diagnosis.led_there &&
        example->run.diagnosis.headline != NULL) {
        return example->run.diagnosis.headline;
    }
    return example->run.id.headline[0] != '\0' ? example->run.id.headline
                                               : failure_check_name(&cause->id);
}

bool finding_is_same_harm(const struct finding *a, const struct finding *b)
{
    return failure_equal(&a->id, &b->id) &&
           a->example.run.id.stall == b->example.run.id.stall;
}

bool finding_is_same_cause(const struct finding *a, const struct finding *b)
{
    return finding_is_same_harm(a, b) &&
           identity_compare(&a->identity, &b->identity) == 0;
}

struct stored_run stored_run_copy(const struct stored_run *run)
{
    struct stored_run copy = *run;
    copy.scenario = run->scenario != NULL ? sim_strdup(run->scenario) : NULL;
    copy.statement = run->statement != NULL ? sim_strdup(run->statement) : NULL;
    return copy;
}

void stored_run_free(struct stored_run *run)
{
    free(run->scenario);
    free(run->statement);
}

void finding_example_free(struct finding_example *example)
{
    stored_run_free(&example->stored);
    free(example->scenario);
    failed_run_free(&example->run);
    free(example->text);
    free(example->faults);
    free(example->rule);
    free(example->shrunk);
    free(example->page);
}

void finding_free(struct finding *finding)
{
    free(finding->runs);
    free(finding->follow_up.harm);
    strvec_free(&finding->broken_rules);
    strvec_free(&finding->new_rules);
    finding_example_free(&finding->example);
}

/* --- a list --------------------------------------------------------------- */

static int compare_numbers(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

int finding_example_compare(const struct finding_example *a,
                            const struct finding_example *b)
{
    if (a->topic != b->topic) {
        return compare_numbers(a->topic, b->topic);
    }
    if (a->position != b->position) {
        return compare_numbers(a->position, b->position);
    }
    if (a->run.steps != b->run.steps) {
        return compare_numbers(a->run.steps, b->run.steps);
    }
    if (a->run.seed != b->run.seed) {
        return compare_numbers(a->run.seed, b->run.seed);
    }
    return compare_numbers(a->run.continuation.checks,
                           b->run.continuation.checks);
}

/* Returns whether the two have all in common that a judgement reads of a run,
 * so that neither is excused by the other's evidence. */
static bool has_same_evidence(const struct finding *a, const struct finding *b)
{
    const struct failed_run *first = &a->example.run;
    const struct failed_run *second = &b->example.run;
    return identity_compare(&a->identity, &b->identity) == 0 &&
           identity_compare(&a->former_identity, &b->former_identity) == 0 &&
           a->other.sample == b->other.sample &&
           a->example.run.diagnosis.is_untraced ==
               b->example.run.diagnosis.is_untraced &&
           first->is_survived == second->is_survived &&
           first->examined.is_done == second->examined.is_done &&
           first->examined.comparison == second->examined.comparison;
}

/* Returns whether its runs count as ended by another failure, although this one
 * would have ended them too. */
static bool is_hidden_end(const struct finding *finding)
{
    return finding->example.run.is_behind_end &&
           finding->id.type != FAILURE_EXPECTATION;
}

/* Compares the first broken rules too, because two defects can fail alike. */
static bool is_same_finding(const struct finding *a, const struct finding *b)
{
    if (!finding_is_same_harm(a, b) ||
        strcmp(a->first_rule, b->first_rule) != 0 ||
        a->may_be_old != b->may_be_old || a->is_by_name != b->is_by_name ||
        a->is_of_whole_runs != b->is_of_whole_runs ||
        is_hidden_end(a) != is_hidden_end(b) ||
        ((a->is_by_name || a->is_of_whole_runs) &&
         !strvec_equal(&a->broken_rules, &b->broken_rules))) {
        return false;
    }
    return a->may_be_old ? has_same_evidence(a, b)
                         : a->is_allowed == b->is_allowed &&
                               (identity_fits(&a->identity, &b->identity) ||
                                identity_fits(&b->identity, &a->identity));
}

static void join_broken_rules(struct strvec *rules, const struct strvec *more)
{
    for (size_t i = 0; i < more->count; i++) {
        if (!strvec_has(rules, more->items[i])) {
            strvec_add(rules, "%s", more->items[i]);
            strvec_sort(rules);
        }
    }
}

/* Adds up two shards' attacks on one broken rule. */
static void join_follow_ups(struct test_follow_up *follow_up,
                            struct test_follow_up *other)
{
    field_rows_merge(test_follow_up_fields, follow_up, other);
    if (other->harm != NULL &&
        (follow_up->harm == NULL || strcmp(other->harm, follow_up->harm) < 0)) {
        failed_run_set(&follow_up->harm, sim_strdup(other->harm));
    }
}

/* The result of an experiment holds only for its own scenario, and so keeps its
 * example. */
static int rank_evidence(const struct finding *finding)
{
    return finding->other.has_risen + (finding->other.own.seeds > 0);
}

static bool has_better_example(const struct finding *a, const struct finding *b)
{
    if (rank_evidence(a) != rank_evidence(b)) {
        return rank_evidence(a) > rank_evidence(b);
    }
    return finding_example_compare(&a->example, &b->example) < 0;
}

static void join(struct finding *there, struct finding *finding)
{
    assert(there->n_topics == finding->n_topics);
    for (uint32_t topic = 0; topic < there->n_topics; topic++) {
        there->runs[topic] += finding->runs[topic];
    }
    join_follow_ups(&there->follow_up, &finding->follow_up);
    join_broken_rules(&there->broken_rules, &finding->broken_rules);
    there->other.runs_only_here += finding->other.runs_only_here;
    there->other.is_searched |= finding->other.is_searched;
    there->other.is_found |= finding->other.is_found;
    there->other.is_rare_stall |= finding->other.is_rare_stall;
    there->other.is_alike &= finding->other.is_alike;

    /* The input and the callers in an identity are those of the example. */
    bool is_better = has_better_example(finding, there);
    if (identity_fits(&there->identity, &finding->identity) &&
        (is_better || !identity_fits(&finding->identity, &there->identity))) {
        there->identity = finding->identity;
    }

    struct finding_example other = finding->example;
    if (is_better) {
        other = there->example;
        there->example = finding->example;
        there->other.own = finding->other.own;
        there->other.has_risen = finding->other.has_risen;
    }
    finding->example = other;
    finding_free(finding);
}

void findings_add(struct findings *findings, struct finding finding)
{
    for (size_t i = 0; i < findings->count; i++) {
        if (is_same_finding(&findings->items[i], &finding)) {
            join(&findings->items[i], &finding);
            return;
        }
    }
    SIM_PUSH(findings->items, findings->count, findings->capacity, finding);
}

void findings_merge(struct findings *findings, struct findings *other)
{
    for (size_t i = 0; i < other->count; i++) {
        findings_add(findings, other->items[i]);
    }
    other->count = 0;
    findings->single_node_runs += other->single_node_runs;
    other_build_merge(&findings->other, &other->other);
    findings_sort(findings);
}

/* Orders findings. Only failures of one run can have the same example. */
static int compare_findings(const void *first, const void *second)
{
    const struct finding *a = first;
    const struct finding *b = second;
    if (a->fails != b->fails) {
        return a->fails ? -1 : 1;
    }
    if (a->is_allowed != b->is_allowed) {
        return compare_numbers(a->is_allowed, b->is_allowed);
    }
    /* What is clearly more frequent here tells more than a rare failure. */
    if (a->other.has_risen != b->other.has_risen) {
        return a->other.has_risen ? -1 : 1;
    }
    /* A cause that is plainly new tells more than a doubt about an old one. */
    if ((a->standing > STANDING_NEW) != (b->standing > STANDING_NEW)) {
        return a->standing > STANDING_NEW ? 1 : -1;
    }
    if (a->is_skipped != b->is_skipped) {
        return compare_numbers(a->is_skipped, b->is_skipped);
    }
    if (a->result != b->result) {
        return compare_numbers(b->result, a->result);
    }
    if (rank_evidence(a) != rank_evidence(b)) {
        return rank_evidence(b) - rank_evidence(a);
    }
    int order = finding_example_compare(&a->example, &b->example);
    return order != 0 ? order : identity_compare(&a->identity, &b->identity);
}

void findings_sort(struct findings *findings)
{
    sim_sort(findings->items, findings->count, sizeof *findings->items,
             compare_findings);
    findings_group(findings);
}

bool findings_is_cause(const struct findings *findings,
                       const struct finding *finding)
{
    return &findings->items[finding->cause] == finding;
}

size_t findings_n_failing_causes(const struct findings *findings)
{
    size_t count = 0;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        assert(!finding->fails || findings->items[finding->cause].fails);
        count += finding->fails && finding->cause == i;
    }
    return count;
}

uint64_t findings_known_runs(const struct findings *findings,
                             const struct topic_list *topics, uint32_t topic)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        if (finding_is_known(finding)) {
            runs += finding_ended_runs(finding, topics, topic);
        }
    }
    return runs;
}

void findings_clear(struct findings *findings)
{
    for (size_t i = 0; i < findings->count; i++) {
        finding_free(&findings->items[i]);
    }
    free(findings->items);
    other_build_clear(&findings->other);
    strvec_free(&findings->absent_causes);
    *findings = (struct findings){.items = NULL};
}
