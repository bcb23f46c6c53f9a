/* Prints the result of each topic of `raftsim test`. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/scope.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"

#define NAME_WIDTH 18   /* columns for a topic's name */
#define RESULT_WIDTH 12 /* columns for its result, such as "passed" */

/* Appends "50 runs: 12 with [1], 1 with [3]"; [N] is a cause of failures. */
static void add_runs(struct sim_text *text, const struct test_verdict *verdict,
                     uint32_t topic)
{
    const char *before = ": ";
    test_add_count(text, verdict->runs[topic], "run");
    if (test_omits(verdict, topic, OMITTED_FOR_CLUSTER_SIZE)) {
        sim_text_put(text, " (without a scenario for another size of cluster)");
    }
    if (test_omits(verdict, topic, OMITTED_FOR_SET)) {
        sim_text_put(text, " (without a scenario that --set does not fit)");
    }
    for (size_t i = 0; i < RUN_COUNTS; i++) {
        bool needs_early_write = i == RUN_COUNT_NO_LASTING_FAULT &&
                                 !scope_tests_state(&verdict->scope);
        if (verdict->counts[i][topic] > 0) {
            sim_text_add(text, " (%" PRIu64 " %s%s)", verdict->counts[i][topic],
                         run_counts[i].label,
                         needs_early_write ? " or an early write" : "");
        }
    }
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *cause = &verdict->findings.items[i];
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
           (test_topics[topic].kind != TOPIC_FOLLOW_UP &&
            verdict->skipped[topic] != OMITTED_FOR_CALLS &&
            verdict->skipped[topic] != OMITTED_FOR_UPGRADE &&
            verdict->skipped[topic] != OMITTED_FOR_CORRUPTION &&
            (test_topics[topic].needs & verdict->lacks) == 0);
}

void test_add_topic(struct sim_text *text, const struct test_verdict *verdict,
                    uint32_t topic)
{
    if (test_topic_result(verdict, topic) == TEST_NOT_TESTED) {
        test_add_why_untested(text, verdict, topic);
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
    terminal_print(out, test_labels[result].style, test_labels[result].word);
    fprintf(out, "%*s", RESULT_WIDTH - (int)strlen(test_labels[result].word),
            "");
    terminal_hang(out, TERMINAL_PLAIN, text.bytes, NAME_WIDTH + RESULT_WIDTH,
                  terminal_width(out));
    free(text.bytes);
}

void test_print_topics(const struct test_verdict *verdict, FILE *out)
{
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        if (test_is_listed(verdict, topic)) {
            print_topic(verdict, topic, out);
        }
    }
}
