/* A verdict as JUnit's XML: a test case for each topic. */
#include <inttypes.h>
#include <stdlib.h>

#include "tools/command/report/junit.h"
#include "tools/command/subcommands/test/screen.h"

/* Appends the causes of the topic's findings, as on the screen. */
static void add_causes(struct sim_text *text,
                       const struct test_verdict *verdict, uint32_t topic,
                       const char *program)
{
    struct output_capture lines;
    output_capture_begin(&lines);
    for (size_t i = 0; i < verdict->n_findings; i++) {
        if (test_cause_runs(verdict, &verdict->findings[i], topic) > 0) {
            test_print_cause(verdict, &verdict->findings[i], program,
                             lines.file);
        }
    }
    junit_add_escaped(text, output_capture_end(&lines), false);
    free(lines.text);
}

/* Returns the worst finding for which the topic fails, or NULL. */
static const struct test_finding *failure_in(const struct test_verdict *verdict,
                                             uint32_t topic)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding = &verdict->findings[i];
        if (test_finding_runs(finding, topic) > 0 &&
            test_finding_fails(verdict, finding)) {
            return finding;
        }
    }
    return NULL;
}

/* Appends the attributes from which CI services link to the source. */
static void add_place(struct sim_text *text, const struct test_finding *failure)
{
    const struct diagnosis_place *place =
        diagnosis_first_place(&failure->example.diagnosis);
    if (place != NULL) {
        sim_text_put(text, " file=\"");
        junit_add_escaped(text, place->frames->file, true);
        sim_text_add(text, "\" line=\"%" PRIu64 "\"", place->frames->line);
    }
}

static void add_topic(struct sim_text *text, const struct test_verdict *verdict,
                      uint32_t topic, const char *program,
                      struct junit_counts *counts)
{
    const struct test_finding *failure = failure_in(verdict, topic);
    enum test_result result = test_topic_result(verdict, topic);
    junit_begin_case(text, "test", test_topics[topic].name);
    if (failure != NULL) {
        add_place(text, failure);
    }
    sim_text_put(text, ">\n");
    if (failure != NULL) {
        sim_text_add(text, "      <failure type=\"%s\" message=\"",
                     test_result_name(failure->result));
        junit_add_escaped(text, failure->example.text, true);
        sim_text_put(text, "\">");
        add_causes(text, verdict, topic, program);
        sim_text_put(text, "</failure>\n");
        counts->failed++;
    } else if (result == TEST_NOT_TESTED) {
        sim_text_put(text, "      <skipped message=\"");
        struct sim_text reason = {0};
        test_add_reason(&reason, verdict, topic);
        junit_add_escaped(text, reason.bytes, true);
        free(reason.bytes);
        sim_text_put(text, "\"/>\n");
        counts->skipped++;
    } else if (result != TEST_PASSED) {
        sim_text_put(text, "      <system-out>");
        add_causes(text, verdict, topic, program);
        sim_text_put(text, "</system-out>\n");
    }
    sim_text_put(text, "    </testcase>\n");
}

/* Appends a case for a broken rule that does not fail the test. It is marked as
 * skipped, because CI services show nothing of a case that passes. */
static void add_warning(struct sim_text *text,
                        const struct test_finding *finding)
{
    char *name = sim_format("safety rule %s", finding->id.rule);
    char *warning = test_warning(finding);
    junit_begin_case(text, "test", name);
    add_place(text, finding);
    sim_text_put(text, ">\n      <skipped message=\"");
    junit_add_escaped(text, warning, true);
    sim_text_put(text, "\"/>\n    </testcase>\n");
    free(warning);
    free(name);
}

char *test_verdict_junit(const struct test_verdict *verdict,
                         const char *program)
{
    struct junit_counts counts = {.cases = test_n_topics};
    struct sim_text cases = {0};
    struct sim_text suites = {0};
    junit_add_implementation(&cases, verdict->node, &verdict->substituted);
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        add_topic(&cases, verdict, topic, program, &counts);
    }
    for (size_t i = 0; i < verdict->n_findings; i++) {
        if (test_is_warning(verdict, &verdict->findings[i])) {
            add_warning(&cases, &verdict->findings[i]);
            counts.cases++;
            counts.skipped++;
        }
    }
    /* An undecided test must not look green in CI. */
    if (test_verdict_is_undecided(verdict)) {
        junit_begin_case(&cases, "test", "verdict");
        struct sim_text doubt = {0};
        test_add_doubt(&doubt, verdict);
        sim_text_put(&cases, ">\n      <failure type=\"undecided\" message=\"");
        junit_add_escaped(&cases, doubt.bytes, true);
        sim_text_put(&cases, "\"/>\n    </testcase>\n");
        free(doubt.bytes);
        counts.cases++;
        counts.failed++;
    }
    junit_add_suite(&suites, "test", &cases, counts);
    return junit_file("test", &suites, counts);
}
