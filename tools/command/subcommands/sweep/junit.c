/* Writes the report of a sweep (a run of many seeds) as JUnit XML. One suite
 * has a test case for each replayed failure of the corpus (a folder of saved
 * failures), and another has one for each scenario. */
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/output.h"
#include "tools/command/report/junit.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/sweep/report.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/triage/failure/failure.h"

/* The message for a scenario that fails only because of --strict. */
#define UNTESTED_MESSAGE                                                       \
    "a part of the scenario tested nothing, or not what it seems to "          \
    "(--strict)"

/* Appends one failure among those of a test case. */
static void add_failure(struct sim_text *text, const struct failed_run *failure)
{
    sim_text_add(text, "seed %" PRIu64 ": %s\n", failure->seed,
                 wording_of_failure(&failure->id, NULL).text);
    /* The line of these has their message already. */
    if (failure->id.type != FAILURE_EXPECTATION &&
        failure->id.type != FAILURE_CONTRACT && failure->id.detail[0] != '\0') {
        sim_text_add(text, "%s\n", failure->id.detail);
    }
    if (failure->stack[0] != '\0') {
        sim_text_add(text, "%s\n", failure->stack);
    }
    if (failure->last_steps[0] != '\0') {
        sim_text_add(text, "The last steps that led there:\n%s",
                     failure->last_steps);
    }
    sim_text_add(text, "To reproduce it: %s\n", failure->repro_command);
}

/* A merged report has to give the same file, so that names no lines. */
static struct remark_counts remarks_of(const struct sweep_scenario *scenario)
{
    struct remark_counts remarks = scenario->remarks;
    remarks.source = NULL;
    return remarks;
}

static void add_untested_parts(struct sim_text *text,
                               const struct sweep_scenario *scenario)
{
    uint64_t runs = ranges_size(&scenario->seeds_run);
    struct output_capture capture;
    output_capture_begin(&capture);
    const struct remark_counts remarks = remarks_of(scenario);
    remark_counts_print(&remarks, runs, capture.file);
    char *lines = output_capture_end(&capture);
    sim_text_put(text, runs == 0 ? "no seed was run\n" : lines);
    free(lines);
}

static void add_caveats(struct sim_text *text,
                        const struct sweep_scenario *scenario)
{
    struct output_capture capture;
    output_capture_begin(&capture);
    const struct remark_counts remarks = remarks_of(scenario);
    remark_counts_print_caveats(&remarks, ranges_size(&scenario->seeds_run),
                                scenario->path, capture.file);
    char *lines = output_capture_end(&capture);
    if (lines[0] != '\0') {
        sim_text_put(text, lines);
    }
    free(lines);
}

/* Returns the case with all failures. The message is that of the first. */
static struct junit_case case_of_scenario(const struct sweep_scenario *scenario,
                                          bool is_untested)
{
    const struct failed_run *first = scenario->failures;
    const char *unmet_need = remark_counts_unmet_need(&scenario->remarks);
    struct junit_case one = {.name = scenario->path};
    if (scenario->n_failures > 0) {
        one.failure = failure_name(&first->id);
        sim_text_add(&one.message, "seed %" PRIu64 ": %s", first->seed,
                     wording_of_failure(&first->id, NULL).text);
    } else if (is_untested) {
        one.failure = "tested_nothing";
        sim_text_put(&one.message, UNTESTED_MESSAGE);
    } else if (scenario->seeds_run.count == 0) {
        sim_text_put(&one.message, "no seed was run");
    } else if (unmet_need != NULL) {
        sim_text_put(&one.message, unmet_need);
    }
    if (scenario->n_failures > 1) {
        sim_text_add(&one.message, " (and %zu more seeds)",
                     scenario->n_failures - 1);
    }
    for (size_t i = 0; i < scenario->n_failures; i++) {
        add_failure(&one.text, &scenario->failures[i]);
    }
    if (is_untested && scenario->n_failures > 0) {
        sim_text_put(&one.text, "Besides, " UNTESTED_MESSAGE ":\n");
    }
    if (is_untested) {
        add_untested_parts(&one.text, scenario);
    } else if (one.message.size == 0) {
        add_caveats(&one.text, scenario);
    }
    return one;
}

static struct junit_case case_of_corpus_entry(const struct sweep_kept *kept)
{
    struct junit_case one = {.name = kept->file};
    char *what = sweep_kept_text(kept);
    sim_text_put(sweep_kept_fails(kept) ? &one.message : &one.text, what);
    if (kept->replay.end == REPLAY_OUTDATED) {
        one.failure = "outdated";
        sim_text_add(&one.text, "To search for it: %s",
                     kept->run.repro_command);
    } else if (sweep_kept_fails(kept)) {
        one.failure = failure_name(&kept->run.id);
        add_failure(&one.text, &kept->run);
    }
    free(what);
    return one;
}

char *sweep_report_junit(const struct sweep_report *report, bool strict,
                         bool merged)
{
    struct junit_suite suites[] = {{.name = "corpus"}, {.name = "sweep"}};
    for (size_t i = 0; i < report->corpus.count; i++) {
        junit_add(&suites[0], case_of_corpus_entry(&report->corpus.items[i]));
    }
    struct topic_list topics = sweep_topic_list(report);
    for (uint32_t i = 0; i < report->n_scenarios; i++) {
        const struct sweep_scenario *scenario = &report->scenarios[i];
        bool is_untested = strict && sweep_scenario_is_idle(report, scenario);
        struct junit_case one = case_of_scenario(scenario, is_untested);
        if (one.message.size == 0 &&
            findings_known_runs(&report->findings, &topics, i) ==
                ranges_size(&scenario->seeds_run)) {
            sim_text_put(&one.message, "each run ended at a known cause");
        }
        if (one.message.size == 0 && sweep_scenario_is_undecided(report, i)) {
            sim_text_put(&one.message, "no seed has evaluated an expectation");
        }
        junit_add(&suites[1], one);
    }
    free(topics.items);
    for (size_t i = 0; i < report->findings.count; i++) {
        if (findings_is_cause(&report->findings, &report->findings.items[i])) {
            known_add_case(&suites[1], &report->findings.items[i]);
        }
    }
    if (merged && !sweep_report_is_complete(report)) {
        struct junit_case one = {.name = "all shards", .failure = "incomplete"};
        sim_text_put(&one.message, "a shard or some seeds are missing");
        junit_add(&suites[1], one);
    } else if (report->decision.result == DECISION_UNDECIDED) {
        struct junit_case one = {.name = "verdict", .failure = "undecided"};
        const char *doubt = sweep_doubt(report);
        sim_text_put(&one.message,
                     doubt != NULL ? doubt : "The sweep was cut short.");
        junit_add(&suites[1], one);
    }
    size_t first = report->corpus.wanted ? 0 : 1;
    return junit_file(suites + first, 2 - first, report->node,
                      &report->substituted, &report->guesses);
}
