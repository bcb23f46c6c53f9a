/* Writes the verdict of `raftsim test` as JUnit XML, with a test case for each
 * topic, which is a group of scenarios. A finding is all runs that failed one
 * check. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "tools/command/report/junit.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/known.h"

static const struct finding *
worst_failure_of_topic(const struct test_verdict *verdict, uint32_t topic)
{
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (test_finding_runs(finding, topic) > 0 && finding->fails) {
            return finding;
        }
    }
    return NULL;
}

static struct junit_case case_of_topic(const struct test_verdict *verdict,
                                       uint32_t topic, const char *program)
{
    const struct finding *failure = worst_failure_of_topic(verdict, topic);
    struct junit_case one = {.name = test_topics[topic].name};
    if (failure != NULL) {
        known_set_location(&one, failure);
        one.failure = test_labels[failure->result].name;
        sim_text_put(&one.message, failure->example.text);
        known_add_standing(&one.message, failure);
    } else if (verdict->decision.known_runs > 0 &&
               test_is_wholly_waived(verdict, topic)) {
        sim_text_put(&one.message, "each run ended at a known or waived cause");
    } else if (test_topic_result(verdict, topic) == TEST_NOT_TESTED) {
        test_add_why_untested(&one.message, verdict, topic);
    }
    struct output_capture causes; /* as on the screen */
    output_capture_begin(&causes);
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *cause = &verdict->findings.items[i];
        if (test_cause_runs(verdict, cause, topic) > 0) {
            test_print_cause(verdict, cause, program, causes.file);
        }
    }
    sim_text_put(&one.text, output_capture_end(&causes));
    free(causes.text);
    return one;
}

static void add_property_results(struct junit_suite *suite,
                                 const struct test_verdict *verdict)
{
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        enum test_property_result result = test_property_result(verdict, i);
        if (result != TEST_NOT_EVALUATED) {
            junit_add_property(
                suite, sim_property_title((enum sim_property)i),
                sim_phrase(
                    "%s; evaluated %s, for %s",
                    test_property_labels[result].word,
                    sim_count(verdict->properties.evaluated[i], "time").text,
                    property_counts_describe(&verdict->properties, i).text)
                    .text);
        }
    }
}

char *test_verdict_junit(const struct test_verdict *verdict,
                         const char *program)
{
    struct junit_suite suite = {.name = "test"};
    add_property_results(&suite, verdict);
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        junit_add(&suite, case_of_topic(verdict, topic, program));
    }
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (finding_is_known(finding) && test_is_cause(verdict, finding)) {
            known_add_case(&suite, finding);
        }
    }
    /* An undecided test must not look green in CI. */
    if (test_verdict_is_undecided(verdict)) {
        struct junit_case one = {.name = "verdict", .failure = "undecided"};
        test_add_why_undecided(&one.message, verdict);
        junit_add(&suite, one);
    }
    return junit_file(&suite, 1, verdict->node, &verdict->substituted,
                      &verdict->guesses);
}
