/* Makes one run of `raftsim run`, and repeats and saves its failure. It also
 * handles the trace file. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/checks/expect/listing.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/survivable.h"
#include "sim/engine/run/double_check.h"
#include "sim/engine/run/samples.h"
#include "sim/engine/world/sites.h"
#include "sim/explain/why/tables.h"
#include "sim/node.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/load/line_counters.h"
#include "tools/command/host/program/cost.h"
#include "tools/command/host/program/lines.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/host/program/sources.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/timeline.h"
#include "tools/command/report/wording.h"
#include "tools/command/search/compose/episodes.h"
#include "tools/command/subcommands/run/run.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/failures.h"
#include "tools/command/triage/failure/regression.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/runner/adapt.h"
#include "tools/command/workers/runner/draws.h"
#include "tools/command/workers/runner/other_rafts.h"
#include "tools/command/workers/runner/runner.h"
#include "tools/command/workers/runner/tail.h"

/* --- the trace ------------------------------------------------------------ */

bool run_open_trace(struct run *run)
{
    if (run->request.trace == NULL || run->trace != NULL) {
        return true;
    }
    run->trace = output_open_trace(run->request.trace);
    run->state->io_failed = run->state->io_failed || run->trace == NULL;
    return run->trace != NULL;
}

enum exit_code run_finish(struct run *run, enum exit_code code)
{
    if (run->trace != NULL && run->trace != stdout && fclose(run->trace) != 0 &&
        !run->state->io_failed) {
        run_print_write_error(run, run->request.trace, errno);
    }
    if (run->mode.prints_totals) {
        failure_list_annotate(run->failures, stdout);
    }
    return run->state->io_failed && code < EXIT_BAD_INPUT ? EXIT_BAD_INPUT
                                                          : code;
}

/* --- scenarios that need what the node lacks ------------------------------ */

static bool is_dropped_expectation(const struct sim_remark *remark)
{
    return remark->kind == SIM_REMARK_DROPPED ||
           remark->kind == SIM_REMARK_NOT_CHECKED;
}

static void add_dropped(const struct sim_remark *change,
                        struct sim_expectations *expectations)
{
    const char *pointer = change->pointer;
    bool is_below_expect =
        strncmp(pointer, "/expect/", strlen("/expect/")) == 0;
    const char *rest = is_below_expect ? pointer + strlen("/expect") : pointer;
    struct sim_expectation *item =
        sim_expectations_add(expectations, pointer, rest + 1,
                             SIM_EXPECTATION_NOT_CHECKED, "%s", change->text);
    item->name = wording_of_pointer(rest);
}

/* Adds what the scenario lost before the run to what the run has left out. */
static void add_changes(const struct sim_remarks *changes,
                        struct sim_remarks *remarks,
                        struct sim_expectations *expectations)
{
    for (size_t i = 0; i < changes->count; i++) {
        const struct sim_remark *change = &changes->items[i];
        sim_remarks_add(remarks, change->kind, change->pointer, "%s",
                        change->text);
        if (is_dropped_expectation(change)) {
            add_dropped(change, expectations);
        }
    }
}

/* The remark tells sweeps and --strict that the scenario's claim is untested.
 */
static void remark_unmet_needs(struct unmet_needs needs,
                               struct sim_remarks *remarks)
{
    if (unmet_needs_any(needs)) {
        char *text = features_describe_needs(needs);
        sim_remarks_add(
            remarks, needs.is_demanded ? SIM_REMARK_LACKING : SIM_REMARK_MISSED,
            OTHER_RAFTS_NEED_POINTER, "%s, so only safety was checked", text);
        free(text);
    }
}

/* --- the run -------------------------------------------------------------- */

/* One run, and all that its report points to. It must not be moved. */
struct one_run {
    struct report report;
    struct runner_options options;
    struct runner_outcome outcome;
    struct sim_difference difference;
    struct failures *failures; /* Owned; NULL if there is none. */
    struct sim_remarks remarks;
    struct sim_expectations expectations;
    struct sim_samples samples;
    struct sim_sites sites;
    struct sim_tables tables;
    struct tail tail;
    char *saved_path;
    struct diagnosis diagnosis;
    struct lines lines;
    struct strvec sources;
    struct program_cost cost;
};

static void one_run_begin(struct one_run *one, const struct run *run,
                          const char *path, const struct sim_scenario *scenario,
                          uint64_t seed)
{
    *one = (struct one_run){
        .report = {.path = path,
                   .scenario = scenario,
                   .source = run->source,
                   .options = &one->options,
                   .outcome = &one->outcome,
                   .remarks = &one->remarks,
                   .expectations =
                       run->mode.is_brief ? NULL : &one->expectations,
                   .samples = run->request.samples ? &one->samples : NULL,
                   .twice = run_request_is_twice(&run->request, seed),
                   .is_single = run->is_single,
                   .strict = run->request.strict && !run->many_seeds},
        .options = run->runner};
    one->options.simulation.seed = seed;
    one->options.trace = run->trace;
    one->options.is_brief = run->mode.skips_statistics;
    one->options.keeps_coverage = run->request.identify && run->request.lines;
    one->options.finds_blame = run->mode.finds_blame;
    one->options.tail = run->mode.keeps_tail ? &one->tail : NULL;
    uint64_t timeout_us = run->request.episode_timeout_us;
    if (timeout_us > 0) {
        uint64_t usual_ms = adapt_usual_timeout_us() / 1000;
        one->sites.from_us = EPISODE_FROM_MS * timeout_us / usual_ms;
        one->sites.until_us = EPISODE_UNTIL_MS * timeout_us / usual_ms;
        one->options.sites = &one->sites;
    }
}

static void one_run_clear(struct one_run *one)
{
    timeline_free(one->report.timeline);
    sim_tables_clear(&one->tables);
    free(one->report.last_steps);
    sim_difference_clear(&one->difference);
    free(one->failures);
    sim_remarks_clear(&one->remarks);
    sim_expectations_clear(&one->expectations);
    sim_samples_clear(&one->samples);
    free(one->sites.items);
    tail_clear(&one->tail);
    free(one->saved_path);
    diagnosis_clear(&one->diagnosis);
    lines_clear(&one->lines);
    strvec_free(&one->sources);
}

/* Makes the run, twice if its seed is double-checked. Returns false, after
 * printing why, if its trace cannot be written. */
static bool make_run(struct run *run, struct one_run *one)
{
    struct report *report = &one->report;
    struct runner_options options = one->options;
    options.remarks = &one->remarks;
    bool lists = report->expectations != NULL || demands_exist(run->demands);
    options.expectations = lists ? &one->expectations : NULL;
    options.samples = report->samples != NULL ? &one->samples : NULL;
    if (run->mode.output == RUN_PRINT_SCREEN && !run->request.quiet) {
        report->timeline = timeline_new(report->scenario->nodes);
        options.listener = timeline_listener(report->timeline);
    }
    if (run->trace != NULL && run->trace_format == SIM_TRACE_STORY) {
        fprintf(run->trace, "# %s, seed %" PRIu64 "\n",
                input_name(report->path), options.simulation.seed);
        report_trace_drawn(report->scenario, run->trace);
    }
    runner_catch_interrupt();
    struct progress_bar *bar = NULL;
    if (!run->many_seeds && !options.verbose && !run->request.quiet) {
        bar = &run->bar;
        progress_bar_start(bar);
    }

    if (!report->twice) {
        runner_run(report->scenario, &options, bar, &one->outcome);
    } else if (runner_run_twice(report->scenario, &options, bar, &one->outcome,
                                &one->difference)) {
        report->differs = true;
        report->difference = &one->difference;
    }
    crash_record_own()->is_diagnosing = true;
    if (one->outcome.trace_error != 0) {
        run_print_write_error(run, run->request.trace,
                              one->outcome.trace_error);
    }
    return one->outcome.trace_error == 0;
}

/* Lists the run's failures, and waives it if --allow names each of them. */
static void apply_waivers(const struct run *run, struct one_run *one)
{
    struct report *report = &one->report;
    if (failure_type_of(&one->outcome.result) == FAILURE_NONE &&
        !report->differs) {
        return;
    }
    free(one->failures);
    one->failures = sim_calloc(1, sizeof *one->failures);
    failures_add_run(one->failures, &one->outcome, report->differs,
                     &run->request.allow);
    report->failures = one->failures;
    report->is_allowed = one->failures->count > 0 &&
                         failures_first_failing(one->failures) == NULL;
}

static bool is_failure_of_its_own(const struct runner_outcome *outcome,
                                  const char *rule)
{
    for (uint32_t i = 0; i < outcome->failures.n_rules; i++) {
        if (strcmp(outcome->failures.rules[i].rule, rule) == 0) {
            return true;
        }
    }
    return false;
}

static void remark_waivers(struct one_run *one)
{
    const struct sim_run_result *result = &one->outcome.result;
    for (size_t i = 0; i < one->failures->count; i++) {
        /* A sweep counts the runs that waivers end by these remarks. */
        const struct failure *id = &one->failures->items[i];
        if (i == 0 || id->type == FAILURE_EXPECTATION) {
            failure_remark_allowed(id, &one->remarks);
        }
    }
    for (uint32_t i = 0; result->violated && i < result->n_breaches; i++) {
        if (!is_failure_of_its_own(&one->outcome, result->breaches[i].rule)) {
            sim_remarks_add(&one->remarks, SIM_REMARK_COVERED,
                            result->breaches[i].rule,
                            "was broken in a run whose violation is waived");
        }
    }
}

/* Returns the check that --keep-going goes on after, as a set; or 0. */
static uint32_t check_to_survive(const struct run *run,
                                 const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    return run->mode.keeps_going && !report->differs && !report->is_allowed &&
                   failure_type_of(result) == FAILURE_VIOLATION
               ? sim_survivable_mask(sim_check_named(result->check))
               : 0;
}

/* A scenario that goes on at all kinds of message must keep doing so. */
static struct sim_continuation failure_to_survive(const struct run *run,
                                                  const struct report *report)
{
    const struct sim_scenario *scenario = report->scenario;
    struct sim_continuation failure = {.checks = check_to_survive(run, report)};
    if (failure.checks != 0 &&
        (scenario->continue_at != 0 ||
         (run->request.by_message && scenario->continue_after == 0))) {
        failure.messages = UINT32_C(1) << report->outcome->result.violated_at;
    }
    return failure;
}

/* A Raft cannot be blamed for the expectations and the steps that it has missed
 * without a feature. Its violations and broken rules still count. */
static void excuse_misses(struct runner_outcome *outcome)
{
    struct sim_run_result *result = &outcome->result;
    if (result->verdict == SIM_VERDICT_UNEXPECTED && !result->violated &&
        result->rule == NULL) {
        result->verdict = SIM_VERDICT_AS_EXPECTED;
        result->n_unmet = 0;
        outcome->failures = (struct sim_failures){.n_rules = 0};
    }
}

/* Remarks on what the run has not evaluated of the scenario as it was written.
 */
static void remark_omissions(const struct run *run, struct one_run *one,
                             const struct input_text *text)
{
    struct report *report = &one->report;
    struct unmet_needs *needs = &report->unmet_needs;
    *needs = other_rafts_unmet(text, one->options.simulation.node_type);
    needs->is_demanded = unmet_needs_any(*needs) &&
                         demands_have(run->demands, OTHER_RAFTS_NEED_POINTER);
    remark_unmet_needs(*needs, &one->remarks);
    bool is_as_written = !unmet_needs_any(*needs) &&
                         sim_remarks_find(run->changes, "/" OTHER_RAFTS_KEY
                                                        "/otherwise") == NULL;
    if (is_as_written) {
        *needs = run_remark_lacking(run, report->scenario, &one->remarks);
    }
    if (needs->is_demanded) {
        excuse_misses(&one->outcome);
    } else if (is_as_written) {
        run_remark_undecided(run, report, &one->expectations, &one->remarks);
    }
}

/* Completes the remarks of the run, and adds it to those of its scenario. */
static void judge_run(struct run *run, struct one_run *one,
                      const struct input_text *text)
{
    struct report *report = &one->report;
    remark_omissions(run, one, text);
    add_changes(run->changes, &one->remarks, &one->expectations);
    regression_remark(report->scenario, &one->options, &one->outcome.result,
                      &one->remarks);
    apply_waivers(run, one);
    if (report->is_allowed) {
        remark_waivers(one);
    }
    if (run->remarks != NULL && check_to_survive(run, report) == 0) {
        remark_counts_add_run(run->remarks, &one->remarks,
                              one->options.simulation.seed);
    }
    run_note_limits(run, report);
    guide_learn(run->guide, &one->outcome.result);
}

/* --- its failure ---------------------------------------------------------- */

static bool wants_diagnosis(const struct run *run, const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    enum failure_type type = failure_type_of(result);
    if (run->mode.diagnosis == RUN_DIAGNOSE_NOTHING || report->differs) {
        return false;
    }
    if (type == FAILURE_EXPECTATION) {
        return run->mode.diagnosis == RUN_DIAGNOSE_STATEMENT &&
               result->rule != NULL;
    }
    return type == FAILURE_VIOLATION || type == FAILURE_CONTRACT;
}

/* Repeats a failed run for its guilty step, unless that is known, or the run
 * hangs or is too long to be recorded. Returns whether it was repeated. */
static bool repeat_for_blame(const struct run *run, struct one_run *one)
{
    struct report *report = &one->report;
    const struct sim_run_result *result = &one->outcome.result;
    if (!wants_diagnosis(run, report) ||
        (run->mode.finds_blame && !report->twice) || result->is_silent ||
        (result->steps > RUNNER_MAX_RECORDED_STEPS &&
         !report->scenario->expect.keeps_rules)) {
        return false;
    }
    report->differs =
        !runner_find_blame(report->scenario, &one->options, &one->outcome) &&
        !runner_is_interrupted() && !runner_is_ended_by_node(result);
    return true;
}

/* Repeats a failed run, to check that it is reproducible and to diagnose it. */
static void repeat_failure(const struct run *run, struct one_run *one)
{
    struct report *report = &one->report;
    const struct sim_run_result *result = &one->outcome.result;
    bool has_repeated = repeat_for_blame(run, one);
    if (run->mode.repeat == RUN_REPEAT_NEVER ||
        (run->mode.repeat == RUN_REPEAT_ONCE && has_repeated) ||
        report->differs || report->is_allowed) {
        return;
    }
    bool has_failed = failure_type_of(result) != FAILURE_NONE;
    /* A stall of child processes can take a minute, so only its beginning is
     * checked if the report needs nothing else. */
    if (has_failed && run->mode.repeat == RUN_REPEAT_ONCE && result->violated &&
        result->violation.property == SIM_PROGRESS &&
        program_is_type(one->options.simulation.node_type)) {
        report->differs = runner_prefix_differs(report->scenario, &one->options,
                                                &one->outcome);
    } else if (has_failed) {
        report_repeat_failure(report);
    }
    if (run->mode.repeat != RUN_REPEAT_FULLY || report->differs) {
        return;
    }
    if (run->mode.output == RUN_PRINT_JSON) {
        runner_find_obstacles(report->scenario, &one->options, &one->outcome);
    } else if (has_failed) {
        one->tables =
            runner_find_tables(report->scenario, &one->options, &one->outcome);
        report->tables = one->tables.decimals > 0 ? &one->tables : NULL;
    }
}

/* Counts a failure. Returns whether enough equal ones were reported before. */
static bool is_surplus(struct run *run, const struct report *report)
{
    struct failure failure;
    failure_of(&failure, &report->outcome->result, report->differs);
    if (failure.type == FAILURE_NONE || report->is_allowed) {
        return false;
    }
    uint64_t count = duplicates_add(&run->duplicates, report->path, &failure,
                                    report->outcome->result.seed);
    return run->many_seeds && (count > run->request.max_alike ||
                               duplicates_are_enough(report->path, &failure));
}

/* Saves a failure, before it is printed. Returns its report->path, or NULL. */
static char *save_failure(struct run *run, const struct input_text *text,
                          const struct report *report)
{
    enum exit_code code = report_exit_code(report);
    if (run->request.failures == NULL || report_fails_strict(report) ||
        (code != EXIT_UNEXPECTED && code != EXIT_BROKEN)) {
        return NULL;
    }
    struct input_text made =
        draws_make(text, report->options->simulation.seed, run->request.draws);
    char *saved_path =
        artifact_save(run->request.failures, report->path, &made,
                      report->options, report->outcome, report->differs);
    run->state->io_failed = run->state->io_failed || saved_path == NULL;
    free((char *)made.bytes);
    return saved_path;
}

static struct diagnosis diagnose(const struct run *run,
                                 const struct report *report)
{
    struct runner_options options = {.simulation = report->options->simulation,
                                     .node = report->options->node,
                                     .is_brief = true,
                                     .is_quiet = true};
    options.simulation.explain = true;
    return run->mode.diagnosis == RUN_DIAGNOSE_STATEMENT
               ? diagnosis_make(report->scenario, &options, report->outcome)
               : diagnosis_of_blame(options.simulation.node_type,
                                    report->outcome);
}

/* --- its report ----------------------------------------------------------- */

/* Takes what the nodes have gathered. Call it after all repeats of the run, so
 * that none counts for the next run. A run that continues leaves its lines and
 * its cost to its continuation. */
static void take_from_nodes(const struct run *run, struct one_run *one)
{
    struct report *report = &one->report;
    const struct sim_node_type *type = one->options.simulation.node_type;
    if (!report->continues) {
        one->lines = program_take_lines(type);
        if (run->request.lines) {
            line_counters_take(&one->lines);
        }
    }
    one->sources = sources_take(type, &one->lines);
    if (!report->continues) {
        one->cost = program_take_cost(type);
    }
    report->line_coverage = run->request.lines ? &one->lines : NULL;
    report->sources = &one->sources;
    report->cost = run->request.identify ? &one->cost : NULL;
}

/* Saves, diagnoses and prints the run. Returns the failure to go on after, or
 * all zero. */
static struct sim_continuation report_run(struct run *run, struct one_run *one,
                                          const struct input_text *text)
{
    struct report *report = &one->report;
    const struct sim_node_type *type = one->options.simulation.node_type;
    bool surplus = is_surplus(run, report);
    one->saved_path = surplus ? NULL : save_failure(run, text, report);
    report->saved_path = one->saved_path;
    if (wants_diagnosis(run, report)) {
        one->diagnosis = diagnose(run, report);
        report->diagnosis = &one->diagnosis;
    }
    struct sim_continuation survived = failure_to_survive(run, report);
    report->continues = survived.checks != 0;
    if (survived.messages != 0) {
        report->continues_at =
            sim_message_kind_name(one->outcome.result.violated_at);
    }
    take_from_nodes(run, one);
    run_print_report(run, report, surplus);
    crash_record_own()->is_diagnosing = false;

    if (run->junit != NULL || run->many_seeds) {
        program_join_guesses(&run->guesses, program_guesses(type));
    }
    if (!report->continues) {
        program_forget_guesses(type);
    }
    return survived;
}

/* Makes and reports one run. `*survived` is then the failure to go on after, or
 * all zero. */
static enum exit_code run_once(struct run *run, const char *path,
                               const struct input_text *text,
                               const struct sim_scenario *scenario,
                               uint64_t seed, struct sim_continuation *survived)
{
    struct one_run one;
    enum exit_code code = EXIT_BAD_INPUT;
    *survived = (struct sim_continuation){0};
    one_run_begin(&one, run, path, scenario, seed);
    if (make_run(run, &one)) {
        judge_run(run, &one, text);
        repeat_failure(run, &one);
        if (one.report.differs) { /* Only a repetition may have shown that. */
            apply_waivers(run, &one);
        }
        if (!program_report_refusal(one.options.simulation.node_type)) {
            *survived = report_run(run, &one, text);
            code = report_exit_code(&one.report);
        }
    }
    one_run_clear(&one);
    return code;
}

enum exit_code run_scenario(struct run *run, const char *path,
                            const struct input_text *text,
                            const struct sim_scenario *scenario, uint64_t seed)
{
    struct sim_continuation survived;
    enum exit_code code = run_once(run, path, text, scenario, seed, &survived);
    if (survived.checks == 0) {
        return code;
    }

    /* Each run adds a check or a kind of message, so there are only so many. */
    struct sim_scenario continued = *scenario;
    struct sim_continuation requested = run->request.continuation;
    while (survived.checks != 0) {
        continued.continue_after |= survived.checks;
        continued.continue_at |= survived.messages;
        run->request.continuation = (struct sim_continuation){
            continued.continue_after, continued.continue_at};
        struct input_text edited =
            run_request_instantiate(&run->request, path, text, seed, "");
        enum exit_code next =
            run_once(run, path, &edited, &continued, seed, &survived);
        code = next > code ? next : code;
        free((char *)edited.bytes);
    }
    run->request.continuation = requested;
    return code;
}
