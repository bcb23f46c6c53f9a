/* The report of a sweep as JUnit's XML: a suite for the corpus, with a test
 * case for each failure that was kept, and one for the scenarios, with a test
 * case for each. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/report/junit.h"
#include "tools/command/subcommands/sweep/report.h"

/* Why a scenario fails of which no run failed. */
#define IDLE_MESSAGE                                                           \
    "a part of the scenario tested nothing, or not what it seems to "          \
    "(--strict)"

/* Appends one failure among those of a test case. */
static void add_failure(struct sim_text *text, const struct failed_run *failure)
{
    sim_text_add(text, "seed %" PRIu64 ": ", failure->seed);
    junit_add_escaped(text, failure->problem, false);
    sim_text_put(text, "\n");
    if (failure->detail[0] != '\0') {
        junit_add_escaped(text, failure->detail, false);
        sim_text_put(text, "\n");
    }
    if (failure->last_steps[0] != '\0') {
        sim_text_put(text, "The last steps that led there:\n");
        junit_add_escaped(text, failure->last_steps, false);
    }
    sim_text_put(text, "To reproduce it: ");
    junit_add_escaped(text, failure->repeat, false);
    sim_text_put(text, "\n");
}

/* Appends what tested nothing, a line each. */
static void add_remarks(struct sim_text *text,
                        const struct sweep_scenario *scenario)
{
    uint64_t runs = ranges_size(&scenario->done);
    struct output_capture capture;
    output_capture_begin(&capture);
    remark_counts_print(&scenario->remarks, runs, capture.file);
    char *lines = output_capture_end(&capture);
    junit_add_escaped(text, runs == 0 ? "no seed was run\n" : lines, false);
    free(lines);
}

/* Appends all failures of a scenario. The message is that of the first. */
static void add_failures(struct sim_text *text,
                         const struct sweep_scenario *scenario, bool idle)
{
    const struct failed_run *first = scenario->failures;
    sim_text_put(text, ">\n      <failure type=\"");
    if (scenario->n_failures > 0) {
        junit_add_escaped(text, failure_name(&first->id), true);
        sim_text_add(text, "\" message=\"seed %" PRIu64 ": ", first->seed);
        junit_add_escaped(text, first->problem, true);
    } else {
        sim_text_put(text, "tested_nothing\" message=\"" IDLE_MESSAGE);
    }
    if (scenario->n_failures > 1) {
        sim_text_add(text, " (and %zu more seeds)", scenario->n_failures - 1);
    }
    sim_text_put(text, "\">");
    for (size_t i = 0; i < scenario->n_failures; i++) {
        add_failure(text, &scenario->failures[i]);
    }
    if (idle && scenario->n_failures > 0) {
        sim_text_put(text, "Besides, " IDLE_MESSAGE ":\n");
    }
    if (idle) {
        add_remarks(text, scenario);
    }
    sim_text_put(text, "</failure>\n    </testcase>\n");
}

static struct junit_counts add_scenarios(struct sim_text *text,
                                         const struct sweep_report *report,
                                         bool strict)
{
    struct junit_counts counts = {.cases = report->n_scenarios};
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        bool idle = strict && sweep_scenario_is_idle(report, scenario);
        junit_begin_case(text, "sweep", scenario->path);
        if (scenario->n_failures > 0 || idle) {
            add_failures(text, scenario, idle);
            counts.failed++;
        } else if (scenario->done.count == 0) {
            sim_text_put(text,
                         ">\n      <skipped message=\"no seed was run\"/>\n"
                         "    </testcase>\n");
            counts.skipped++;
        } else {
            sim_text_put(text, "/>\n");
        }
    }
    return counts;
}

static void add_kept(struct sim_text *text, const struct sweep_kept *kept)
{
    char *what = sweep_kept_text(kept);
    junit_begin_case(text, "corpus", kept->file);
    sim_text_put(text, ">\n");
    if (kept->replay.end == REPLAY_OUTDATED) {
        sim_text_put(text, "      <failure type=\"outdated\" message=\"");
        junit_add_escaped(text, what, true);
        sim_text_put(text, "\">To search for it: ");
        junit_add_escaped(text, kept->run.repeat, false);
        sim_text_put(text, "</failure>\n");
    } else if (sweep_kept_fails(kept)) {
        sim_text_put(text, "      <failure type=\"");
        junit_add_escaped(text, failure_name(&kept->run.id), true);
        sim_text_put(text, "\" message=\"");
        junit_add_escaped(text, what, true);
        sim_text_put(text, "\">");
        add_failure(text, &kept->run);
        sim_text_put(text, "</failure>\n");
    } else {
        sim_text_put(text, "      <system-out>");
        junit_add_escaped(text, what, false);
        sim_text_put(text, "</system-out>\n");
    }
    sim_text_put(text, "    </testcase>\n");
    free(what);
}

static struct junit_counts add_corpus(struct sim_text *text,
                                      const struct sweep_corpus *corpus)
{
    struct junit_counts counts = {.cases = corpus->count};
    for (size_t i = 0; i < corpus->count; i++) {
        add_kept(text, &corpus->items[i]);
        counts.failed += sweep_kept_fails(&corpus->items[i]) ? 1 : 0;
    }
    return counts;
}

char *sweep_report_junit(const struct sweep_report *report, bool strict,
                         bool merged)
{
    struct sim_text suites = {0};
    struct sim_text scenarios = {0};
    struct junit_counts kept = {0};
    if (report->corpus.wanted) {
        struct sim_text cases = {0};
        junit_add_implementation(&cases, report->node, &report->substituted);
        kept = add_corpus(&cases, &report->corpus);
        junit_add_suite(&suites, "corpus", &cases, kept);
    }
    junit_add_implementation(&scenarios, report->node, &report->substituted);
    struct junit_counts swept = add_scenarios(&scenarios, report, strict);
    if (merged && !sweep_report_is_complete(report)) {
        junit_begin_case(&scenarios, "sweep", "all shards");
        sim_text_put(&scenarios,
                     ">\n      <failure type=\"incomplete\" message=\"a shard "
                     "or some seeds are missing\"/>\n    </testcase>\n");
        swept.cases++;
        swept.failed++;
    }
    junit_add_suite(&suites, "sweep", &scenarios, swept);
    swept.cases += kept.cases;
    swept.failed += kept.failed;
    return junit_file("sweep", &suites, swept);
}
