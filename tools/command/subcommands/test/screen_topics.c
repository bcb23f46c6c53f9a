/* Prints the table of topics, which has a line for the result of each. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/faults/asks.h"
#include "sim/node/traits.h"
#include "tools/command/program/program.h"
#include "tools/command/report/features.h"
#include "tools/command/subcommands/test/screen.h"

#define NAME_WIDTH 18
#define RESULT_WIDTH 12

/* Returns whether the list has a scenario of the topic, with this suffix. */
static bool lists(const struct strvec *list, uint32_t topic, const char *suffix)
{
    for (uint32_t i = 0; topic < TEST_FOLLOW_UP && i < TEST_MAX_SCENARIOS;
         i++) {
        const char *name = test_scenario_at(test_first_place(topic) + i).name;
        if (name != NULL &&
            strvec_has(list, sim_phrase("%s%s", name, suffix).text)) {
            return true;
        }
    }
    return false;
}

static bool has_misfit(const struct test_verdict *verdict, uint32_t topic)
{
    return lists(&verdict->left_out, topic, "");
}

static bool omits_size(const struct test_verdict *verdict, uint32_t topic)
{
    return lists(&verdict->omitted, topic, ": " TEST_FOR_CLUSTER_SIZE);
}

/* Returns whether the topic is one that the node has not opted into. */
static bool is_not_opted(const struct test_verdict *verdict, uint32_t topic)
{
    return (test_topics[topic].needs & TEST_OPT_INS) != 0 &&
           verdict->floor[topic] == 0 && !has_misfit(verdict, topic);
}

void test_add_reason(struct sim_text *text, const struct test_verdict *verdict,
                     uint32_t topic)
{
    uint32_t lacks = test_topics[topic].needs & verdict->lacks;
    bool is_by_answers = !scope_tests_state(&verdict->scope);
    bool can_declare = verdict->scope.claims_lead && lacks != 0 &&
                       (lacks & ~PROGRAM_ORDERS) == 0;
    if (verdict->floor[topic] == 0 && has_misfit(verdict, topic)) {
        sim_text_put(text, "--set does not fit its scenarios");
    } else if (is_not_opted(verdict, topic)) {
        sim_text_put(
            text,
            test_topics[topic].needs == SIM_FEATURE_UPGRADE
                ? "the node has no new version"
                : "the node is not a program that declares detects_damage");
    } else if (is_by_answers && !can_declare && topic < TEST_FOLLOW_UP &&
               (lacks & SIM_FEATURE_FILES) == 0 && verdict->floor[topic] == 0 &&
               !omits_size(verdict, topic)) {
        sim_text_put(text, "it needs state that a " SIM_OPAQUE_NOUN " hides");
    } else if (lacks != scope_missing(&verdict->scope, lacks)) {
        sim_text_put(text, "a scenario cannot control the node's own leases");
    } else if (lacks != 0) {
        sim_text_put(text, "the node does not declare ");
        features_add(text, lacks);
    } else if (verdict->runs[topic] > 0) {
        sim_text_put(text, is_by_answers
                               ? "no fault could stay, or no write was "
                                 "served in time, in any of its "
                               : "no fault could stay in any of its ");
        test_add_count(text, verdict->runs[topic], "run");
    } else if (topic == TEST_FOLLOW_UP) {
        sim_text_put(text, "no attack was made");
    } else if (test_sum(verdict->floor) == 0) {
        sim_text_put(text, "the report has no run of it");
    } else if (topic != TEST_SWARMS && verdict->floor[topic] == 0) {
        sim_text_put(text, "the node does not run in a cluster of that size");
    } else if (verdict->shards.count > 1) {
        sim_text_put(text, "this shard made no run of it");
    } else if (topic == TEST_SWARMS) {
        sim_text_put(text, "no budget was left for them");
    } else {
        sim_text_put(text, "the test ended before any of its runs did");
    }
}

/* Appends "50 runs: 12 with [1], 1 with [3]". */
static void add_runs(struct sim_text *text, const struct test_verdict *verdict,
                     uint32_t topic)
{
    const char *before = ": ";
    test_add_count(text, verdict->runs[topic], "run");
    if (omits_size(verdict, topic)) {
        sim_text_put(text, " (without a scenario for another size of cluster)");
    }
    if (has_misfit(verdict, topic)) {
        sim_text_put(text, " (without a scenario that --set does not fit)");
    }
    for (size_t i = 0; i < RUN_COUNTS; i++) {
        bool needs_early_write =
            i == RUN_COUNT_EXCUSED && !scope_tests_state(&verdict->scope);
        if (verdict->counts[i][topic] > 0) {
            sim_text_add(text, " (%" PRIu64 " %s%s)", verdict->counts[i][topic],
                         run_counts[i].words,
                         needs_early_write ? " or an early write" : "");
        }
    }
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *cause = &verdict->findings[i];
        uint64_t runs = test_cause_runs(verdict, cause, topic);
        if (runs > 0) {
            bool is_everywhere =
                test_finding_runs(cause, topic) > cause->runs[topic];
            bool is_harmless =
                test_topic_result(verdict, topic) == TEST_DEVIATES &&
                cause->result != TEST_DEVIATES && !cause->is_allowed;
            sim_text_add(text, "%s%" PRIu64 "%s %s [%zu]", before, runs,
                         is_everywhere ? " of all topics" : "",
                         is_harmless ? "only broke the rule of" : "with",
                         test_cause_number(verdict, cause));
            before = ", ";
        }
    }
}

bool test_is_listed(const struct test_verdict *verdict, uint32_t topic)
{
    return test_topic_result(verdict, topic) != TEST_NOT_TESTED ||
           (topic != TEST_FOLLOW_UP && !is_not_opted(verdict, topic) &&
            (test_topics[topic].needs & verdict->lacks) == 0);
}

void test_add_topic(struct sim_text *text, const struct test_verdict *verdict,
                    uint32_t topic)
{
    if (test_topic_result(verdict, topic) == TEST_NOT_TESTED) {
        test_add_reason(text, verdict, topic);
    } else {
        add_runs(text, verdict, topic);
    }
}

static void print_topic(const struct test_verdict *verdict, uint32_t topic,
                        FILE *out)
{
    enum test_result result = test_topic_result(verdict, topic);
    struct sim_text text = {0};
    test_add_topic(&text, verdict, topic);
    fprintf(out, "%-*s", NAME_WIDTH, test_topics[topic].name);
    terminal_print(out, test_looks[result].style, test_looks[result].word);
    fprintf(out, "%*s", RESULT_WIDTH - (int)strlen(test_looks[result].word),
            "");
    terminal_hang(out, TERMINAL_PLAIN, text.bytes, NAME_WIDTH + RESULT_WIDTH,
                  terminal_width(out));
    free(text.bytes);
}

void test_add_pairs(struct sim_text *text, const struct test_verdict *verdict)
{
    /* A failure cuts runs short, and a shard has only a part of the seeds. */
    if (test_verdict_failures(verdict) == 0 && verdict->shards.count == 1) {
        test_pairs_describe(text, &verdict->pairs, test_verdict_runs(verdict));
    }
}

void test_print_pairs(const struct test_verdict *verdict, FILE *out)
{
    struct sim_text text = {0};
    test_add_pairs(&text, verdict);
    test_print_paragraph(&text, 0, out);
}

void test_print_topics(const struct test_verdict *verdict, FILE *out)
{
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        if (test_is_listed(verdict, topic)) {
            print_topic(verdict, topic, out);
        }
    }
}
