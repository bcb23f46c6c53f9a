/* Makes one run of `raftsim run`, saves its failure and reports it. It also
 * handles the trace file, and warns of a scenario shrunk with another Raft. */
#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/check/checks.h"
#include "sim/check/survivable.h"
#include "sim/expect/listing.h"
#include "sim/node.h"
#include "sim/run/double_check.h"
#include "sim/run/samples.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/diagnosis/diagnosis.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/regression.h"
#include "tools/command/load/line_counters.h"
#include "tools/command/process/crash_record.h"
#include "tools/command/program/cost.h"
#include "tools/command/program/lines.h"
#include "tools/command/program/notes.h"
#include "tools/command/program/program.h"
#include "tools/command/program/sources.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/origin.h"
#include "tools/command/report/timeline.h"
#include "tools/command/runner/draws.h"
#include "tools/command/runner/other_rafts.h"
#include "tools/command/runner/runner.h"
#include "tools/command/runner/tail.h"
#include "tools/command/subcommands/run/run.h"

/* --- the trace ------------------------------------------------------------ */

static void report_write_error(struct run *run, const char *file, int error)
{
    run->state->io_failed = true;
    output_print_error(file, error);
}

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
        report_write_error(run, run->request.trace, errno);
    }
    if (!run->request.json) {
        failure_list_annotate(run->failures, stdout);
    }
    return run->state->io_failed && code < EXIT_BAD_INPUT ? EXIT_BAD_INPUT
                                                          : code;
}

/* --- files that were shrunk with another node ----------------------------- */

void run_add_origin(struct run *run, const char *path,
                    const struct sim_scenario *scenario)
{
    char *note =
        origin_of_scenario(&run->request, run->program, "run", path, scenario);
    if (note != NULL) {
        sim_text_put(&run->origin_warnings, note);
    }
    free(note);
}

void run_print_origins(const struct run *run)
{
    if (run->origin_warnings.size > 0) {
        terminal_print(stdout, TERMINAL_CAUTION, run->origin_warnings.bytes);
    }
}

/* --- scenarios that need what the node lacks ------------------------------ */

static bool is_dropped_expectation(const struct sim_remark *remark)
{
    return remark->kind == SIM_REMARK_DROPPED ||
           remark->kind == SIM_REMARK_NOT_CHECKED;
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
        if (expectations != NULL && is_dropped_expectation(change)) {
            sim_expectations_add(expectations, change->pointer,
                                 change->pointer + strlen("/expect/"),
                                 SIM_EXPECTATION_NOT_CHECKED, "%s",
                                 change->text);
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
        sim_remarks_add(remarks, SIM_REMARK_MISSED, OTHER_RAFTS_NEED_POINTER,
                        "%s, so only safety was checked", text);
        free(text);
    }
}

void run_print_counts(const struct run *run, uint64_t n_passed, uint64_t n_done,
                      const char *noun)
{
    if (!run->runner.simulation.checks) {
        terminal_print(stdout, TERMINAL_CAUTION, REPORT_NO_CHECKS);
        putchar('\n');
    }
    uint64_t n_not_tested = run->state->n_not_tested;
    printf("%" PRIu64 " of %s as expected", n_passed - n_not_tested,
           sim_count(n_done, noun).text);
    if (n_not_tested > 0) {
        printf(", %" PRIu64 " %s what this Raft lacks", n_not_tested,
               n_not_tested == 1 ? "needs" : "need");
    }
    if (n_not_tested > 0 && n_passed < n_done) {
        printf(", %" PRIu64 " failed", n_done - n_passed);
    }
    report_end_verdict(&run->runner, stdout);
}

enum exit_code run_decide(const struct run *run, uint64_t n_done,
                          enum exit_code code)
{
    assert(run->state->n_not_tested <= n_done);
    if (code != EXIT_AS_EXPECTED || run->state->n_not_tested < n_done) {
        return code;
    }
    if (!run->request.json) {
        terminal_print(stdout, TERMINAL_CAUTION, "UNDECIDED");
        fputs(": no scenario could be tested", stdout);
        report_end_verdict(&run->runner, stdout);
    }
    return EXIT_UNEXPECTED;
}

/* --- the run -------------------------------------------------------------- */

/* Returns whether the remark says that less was checked than the file asks. */
static bool limits_claim(const struct report *report,
                         const struct sim_remark *remark)
{
    if (remark->kind == SIM_REMARK_ADAPTED) {
        return remark_is_of_expectation(remark->pointer) ||
               remark_is_of_substitute(remark->pointer);
    }
    return remark_counts_prefix(remark->kind)[0] != '\0' ||
           remark->kind == SIM_REMARK_SURVIVED ||
           remark->kind == SIM_REMARK_OPTIONAL ||
           (report_lists_as_unchecked(report, remark->pointer) &&
            !report->outcome->result.violated);
}

/* Returns a line for each such remark, to be freed, or NULL if there is none.
 */
static char *describe_limits(const struct report *report, const char *prefix)
{
    struct sim_text text = {0};
    for (size_t i = 0; i < report->remarks->count; i++) {
        const struct sim_remark *remark = &report->remarks->items[i];
        if (limits_claim(report, remark)) {
            sim_text_add(&text, "%s: %s: %s%s\n", prefix, remark->pointer,
                         remark_counts_prefix(remark->kind), remark->text);
        }
    }
    return text.bytes;
}

static void note_limits_for_junit(struct run *run, const struct report *report)
{
    if (run->junit != NULL) {
        char *limits = describe_limits(report, input_name(report->path));
        snprintf(run->state->limits, sizeof run->state->limits, "%s",
                 limits != NULL ? limits : "");
        free(limits);
    }
}

/* Even -q says that a regression test has passed without showing a fix, and
 * that a scenario was not tested, or some of its expectations. */
static void print_doubt(const struct report *report)
{
    const struct sim_remark *doubt = regression_doubt(report->remarks);
    if (doubt != NULL) {
        printf("%s: %s\n", input_name(report->path), doubt->text);
    }
    if (report_is_not_tested(report)) {
        char *needs = features_describe_needs(report->unmet_needs);
        printf("%s: %s\n", input_name(report->path), needs);
        free(needs);
    } else {
        char *limits = describe_limits(report, input_name(report->path));
        fputs(limits != NULL ? limits : "", stdout);
        free(limits);
    }
    fflush(stdout);
}

static bool is_on_one_screen(const struct run *run)
{
    return !run->request.json && !run->many_seeds && !run->details &&
           !run->request.verbose;
}

/* A `surplus` failure is one of too many equal ones; only JSON prints it. */
static void print_report(struct run *run, const struct report *report,
                         bool surplus)
{
    bool good = report_exit_code(report) == EXIT_AS_EXPECTED;
    bool is_quiet = run->request.quiet && !report->is_allowed;
    if (good && is_quiet && !run->request.json && !run->many_seeds) {
        print_doubt(report);
    }
    if (!run->request.json &&
        (surplus || (good && (run->many_seeds || is_quiet)))) {
        return; /* The progress bar stays. */
    }
    progress_bar_clear(&run->bar);
    if (run->request.quiet && !run->request.json && !run->many_seeds &&
        run->failures->count > 0) {
        putchar('\n');
    }
    if (run->request.json) {
        report_print_json(report, output_reports());
    } else if (run->many_seeds) {
        run_print_short(run, report);
    } else {
        struct report noted = *report;
        char *origin = origin_of_scenario(&run->request, run->program, "run",
                                          report->path, report->scenario);
        noted.origin_warning = origin;
        noted.is_quiet = run->request.quiet;
        noted.is_short = is_on_one_screen(run);
        report_print(&noted, stdout);
        free(origin);
    }
    if (fflush(stdout) != 0 || ferror(output_reports()) != 0) {
        report_write_error(run, "-", errno);
    }
}

/* Counts a failure. Returns whether enough equal ones were reported before. */
static bool is_surplus(struct run *run, const char *path,
                       const struct report *report)
{
    struct failure failure;
    failure_of(&failure, &report->outcome->result, report->differs);
    if (failure.type == FAILURE_NONE || report->is_allowed) {
        return false;
    }
    uint64_t count = duplicates_add(&run->duplicates, path, &failure,
                                    report->outcome->result.seed);
    return run->many_seeds && (count > run->request.max_alike ||
                               duplicates_are_enough(path, &failure));
}

/* Saves a failure, before it is printed. Returns its path, or NULL. */
static char *save_failure(struct run *run, const char *path,
                          const struct input_text *text,
                          const struct report *report)
{
    enum exit_code code = report_exit_code(report);
    if (run->request.failures == NULL || report_fails_strict(report) ||
        (code != EXIT_UNEXPECTED && code != EXIT_BROKEN)) {
        return NULL;
    }
    struct input_text made =
        draws_make(text, run->runner.simulation.seed, run->request.draws);
    char *saved_path =
        artifact_save(run->request.failures, path, &made, &run->runner,
                      report->outcome, report->differs);
    run->state->io_failed = run->state->io_failed || saved_path == NULL;
    free((char *)made.bytes);
    return saved_path;
}

/* Returns shipped_operand(). It asks the file system once for each scenario,
 * and not for each seed. */
static const char *operand_of(struct run *run, const char *path)
{
    for (size_t i = 0; i < run->paths.count; i++) {
        if (strcmp(run->paths.items[i], path) == 0) {
            return run->operands.items[i];
        }
    }
    strvec_add(&run->paths, "%s", path);
    strvec_take(&run->operands, shipped_operand(path));
    return run->operands.items[run->operands.count - 1];
}

/* Prints the report with the commands that repeat the run. They use the saved
 * file if the scenario came from a stream and cannot be read again. */
static void print_with_commands(struct run *run, struct report *report,
                                bool surplus)
{
    bool is_stream = scenario_files_is_stream(report->path);
    char *repeat;
    char *explain;
    if (is_stream && report->saved_path != NULL && !run->request.json) {
        repeat = quoting_command(run->program, "replay", report->saved_path);
        explain = quoting_command(run->program, "explain", report->saved_path);
    } else {
        struct run_request single =
            run_request_single(&run->request, run->runner.simulation.seed,
                               report->difference != NULL);
        const char *operand = operand_of(run, report->path);
        repeat = run_request_command(&single, run->program, "run", operand);
        explain =
            run_request_command(&single, run->program, "explain", operand);
        report->reads_stream = is_stream;
    }
    if (report_fails_strict(report)) {
        char *strict = sim_format("%s --strict", repeat);
        free(repeat);
        repeat = strict;
    }
    report->repro_command = repeat;
    report->explain_command = explain;
    print_report(run, report, surplus);
    if (report_is_not_tested(report)) {
        run->state->n_not_tested++;
        run->state->unmet_needs = report->unmet_needs;
    }
    if (report_exit_code(report) != EXIT_AS_EXPECTED) {
        char problem[REPORT_PROBLEM_SIZE];
        report_problem(report, problem);
        failure_list_add(
            run->failures, report->path,
            sim_phrase("seed %" PRIu64, report->outcome->result.seed).text,
            problem, repeat);
    }
    free(explain);
    free(repeat);
}

/* Makes the run, twice if its seed is double-checked. */
static void make_run(const struct run *run, struct report *report,
                     struct progress_bar *bar, struct runner_outcome *outcome,
                     struct sim_difference *difference)
{
    uint64_t seed = run->runner.simulation.seed;
    report->twice = run_request_is_twice(&run->request, seed);
    outcome->blame = (struct sim_blame){.rule = NULL};
    struct runner_options options = run->runner;
    if (is_on_one_screen(run) && !run->request.quiet) {
        report->timeline = timeline_new(report->scenario->nodes);
        options.listener = timeline_listener(report->timeline);
    }

    if (!report->twice) {
        runner_run(report->scenario, &options, bar, outcome);
    } else if (runner_run_twice(report->scenario, &options, bar, outcome,
                                difference)) {
        report->differs = true;
        report->difference = difference;
    }
}

static bool waive_if_allowed(const struct run *run, const struct report *report,
                             struct sim_remarks *remarks)
{
    struct failure failure;
    failure_of(&failure, &report->outcome->result, report->differs);
    bool is_allowed = failure_is_allowed(&failure, &run->request.allow);
    if (is_allowed) {
        failure_remark_allowed(&failure, remarks);
    }
    return is_allowed;
}

bool run_is_brief(const struct run *run)
{
    return run->request.json ? run->request.brief : run->many_seeds;
}

/* Repeats a failed run, to check that it is reproducible and to diagnose it.
 * Returns its last steps, to be freed, or NULL. A stall of child processes can
 * take a minute, so a brief report has only its beginning checked. */
static char *rerun_failure(const struct run *run, struct report *report,
                           struct runner_outcome *outcome, bool has_repeated)
{
    const struct sim_result *result = &outcome->result;
    enum exit_code code = report_exit_code(report);
    char *last_steps = NULL;
    if ((run->many_seeds && !run->request.json) || report->differs ||
        (run->request.diagnose && run_is_brief(run))) {
        return NULL;
    }
    if (!report_fails_strict(report) && !(has_repeated && run_is_brief(run)) &&
        (code == EXIT_BROKEN ||
         (code == EXIT_UNEXPECTED && result->violated))) {
        if (run_is_brief(run) && result->violated &&
            result->violation.property == SIM_PROGRESS &&
            program_is_type(run->runner.simulation.node_type)) {
            report->differs =
                runner_prefix_differs(report->scenario, &run->runner, outcome);
        } else {
            last_steps =
                runner_last_steps(report->scenario, &run->runner, outcome,
                                  REPORT_LAST_STEPS, &report->differs);
        }
    }
    if (!run_is_brief(run) && !report->differs && !report->is_allowed) {
        runner_find_obstacles(report->scenario, &run->runner, outcome);
    }
    return last_steps;
}

static bool wants_diagnosis(const struct run *run, const struct report *report)
{
    const struct sim_result *result = &report->outcome->result;
    enum failure_type type = failure_type_of(result);
    if (!run->request.json || report->differs) {
        return false;
    }
    if (type == FAILURE_EXPECTATION) {
        return run->request.diagnose && result->rule != NULL;
    }
    return (run->request.identify || run->request.diagnose) &&
           (type == FAILURE_VIOLATION || type == FAILURE_CONTRACT);
}

/* Returns whether to record the first run. That slows a Raft in this process
 * down, so its failures are repeated instead; a program's would take long. */
static bool finds_blame_at_once(const struct run *run)
{
    return run->request.json &&
           (run->request.diagnose ||
            (run->request.identify &&
             program_is_type(run->runner.simulation.node_type)));
}

/* Repeats a failed run for its guilty step, unless that is known, or the run
 * hangs or is too long to be recorded. Returns whether it was repeated. */
static bool repeat_for_blame(const struct run *run, struct report *report,
                             struct runner_outcome *outcome)
{
    const struct sim_result *result = &outcome->result;
    if (!wants_diagnosis(run, report) ||
        (run->runner.finds_blame && !report->twice) || result->is_silent ||
        (result->steps > RUNNER_MAX_RECORDED_STEPS &&
         !report->scenario->expect.keeps_rules)) {
        return false;
    }
    report->differs =
        !runner_find_blame(report->scenario, &run->runner, outcome) &&
        !runner_is_interrupted() && !runner_is_ended_by_node(result);
    return true;
}

static struct diagnosis diagnose(const struct run *run,
                                 const struct report *report)
{
    struct runner_options options = {.simulation = run->runner.simulation,
                                     .node = run->runner.node,
                                     .is_brief = true,
                                     .is_quiet = true};
    options.simulation.explain = true;
    return run->request.diagnose
               ? diagnosis_make(report->scenario, &options, report->outcome)
               : diagnosis_of_blame(options.simulation.node_type,
                                    report->outcome);
}

/* Returns the check that --keep-going goes on after, as a set; or 0. */
static uint32_t check_to_survive(const struct run *run,
                                 const struct report *report)
{
    const struct sim_result *result = &report->outcome->result;
    return run->request.keep_going && run->request.json && !report->differs &&
                   !report->is_allowed &&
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

/* A brief report has only remarks on those that were not checked. */
static struct sim_expectations *list_unless_brief(const struct run *run,
                                                  struct sim_expectations *list)
{
    return run_is_brief(run) ? NULL : list;
}

/* Makes and reports one run. `*survived` is then the failure to go on after, or
 * all zero. */
static enum exit_code run_once(struct run *run, const char *path,
                               const struct input_text *text,
                               const struct sim_scenario *scenario,
                               uint64_t seed, struct sim_continuation *survived)
{
    struct sim_options *simulation = &run->runner.simulation;
    struct runner_outcome outcome;
    struct sim_difference difference = {.step = 0};
    struct sim_remarks remarks = {0};
    struct sim_expectations expectations = {.items = NULL};
    struct sim_samples samples = {.commits = 0};
    struct tail tail = {.is_attached = false};
    simulation->seed = seed;
    run->runner.remarks = &remarks;
    run->runner.expectations = list_unless_brief(run, &expectations);
    run->runner.is_brief =
        run_is_brief(run) && !run->request.guided && !run->request.diagnose;
    run->runner.keeps_coverage = run->request.identify && run->request.lines;
    run->runner.trace = run->trace;
    run->runner.finds_blame = finds_blame_at_once(run);
    if (run->trace != NULL && simulation->trace_format == SIM_TRACE_STORY) {
        fprintf(run->trace, "# %s, seed %" PRIu64 "\n", input_name(path),
                simulation->seed);
        report_trace_drawn(scenario, run->trace);
    }
    runner_catch_interrupt();
    bool bar = !run->many_seeds && !run->runner.verbose && !run->request.quiet;
    if (bar) {
        progress_bar_start(&run->bar);
    }
    struct report report = {.path = path,
                            .scenario = scenario,
                            .options = &run->runner,
                            .outcome = &outcome,
                            .remarks = &remarks,
                            .expectations = run->runner.expectations,
                            .is_single = run->is_single,
                            .strict = run->request.strict && !run->many_seeds};
    run->runner.samples = run->request.samples ? &samples : NULL;
    /* Tracing costs up to a fifth of a run, which many seeds should not pay. */
    bool keeps_tail = program_is_type(simulation->node_type) &&
                      !run_is_brief(run) && !run->many_seeds;
    run->runner.tail = keeps_tail ? &tail : NULL;
    make_run(run, &report, bar ? &run->bar : NULL, &outcome, &difference);
    crash_record_own()->is_diagnosing = true;
    report.samples = run->runner.samples;
    run->runner.samples = NULL;
    add_changes(run->changes, &remarks, run->runner.expectations);
    run->runner.expectations = NULL;
    if (outcome.trace_error != 0) {
        tail_clear(&tail);
        run->runner.tail = NULL;
        report_write_error(run, run->request.trace, outcome.trace_error);
        sim_remarks_clear(&remarks);
        sim_expectations_clear(&expectations);
        sim_samples_clear(&samples);
        free(report.timeline);
        return EXIT_BAD_INPUT;
    }
    regression_remark(scenario, &run->runner, &outcome.result, &remarks);
    report.unmet_needs = other_rafts_unmet(text, simulation->node_type);
    remark_unmet_needs(report.unmet_needs, &remarks);
    report.is_allowed = waive_if_allowed(run, &report, &remarks);
    if (run->remarks != NULL && check_to_survive(run, &report) == 0) {
        remark_counts_add_run(run->remarks, &remarks, seed);
    }
    note_limits_for_junit(run, &report);
    guide_learn(run->guide, &outcome.result);
    bool has_repeated = repeat_for_blame(run, &report, &outcome);
    char *last_steps = rerun_failure(run, &report, &outcome, has_repeated);
    tail_clear(&tail);
    run->runner.tail = NULL;
    if (program_report_refusal(simulation->node_type)) {
        free(last_steps);
        sim_remarks_clear(&remarks);
        sim_expectations_clear(&expectations);
        sim_samples_clear(&samples);
        free(report.timeline);
        sim_difference_clear(&difference);
        return EXIT_BAD_INPUT;
    }
    report.last_steps = last_steps;
    bool surplus = is_surplus(run, path, &report);
    char *saved_path = surplus ? NULL : save_failure(run, path, text, &report);
    report.saved_path = saved_path;
    struct diagnosis diagnosis = {.node = SIM_NONE};
    if (wants_diagnosis(run, &report)) {
        diagnosis = diagnose(run, &report);
        report.diagnosis = &diagnosis;
    }
    /* Repeats of the run come before this, so none counts for the next run. */
    *survived = failure_to_survive(run, &report);
    report.continues = survived->checks != 0;
    report.continues_at =
        survived->messages != 0
            ? sim_message_kind_name(outcome.result.violated_at)
            : NULL;
    struct lines lines = report.continues
                             ? (struct lines){0}
                             : program_take_lines(simulation->node_type);
    if (run->request.lines && !report.continues) {
        line_counters_take(&lines);
    }
    report.line_coverage = run->request.lines ? &lines : NULL;
    struct strvec sources = sources_take(simulation->node_type, &lines);
    report.sources = &sources;
    const struct program_cost cost =
        report.continues ? (struct program_cost){0}
                         : program_take_cost(simulation->node_type);
    report.cost = run->request.identify ? &cost : NULL;
    print_with_commands(run, &report, surplus);
    crash_record_own()->is_diagnosing = false;
    enum exit_code code = report_exit_code(&report);
    diagnosis_clear(&diagnosis);
    free(saved_path);
    free(last_steps);
    sim_remarks_clear(&remarks);
    sim_expectations_clear(&expectations);
    sim_samples_clear(&samples);
    free(report.timeline);
    lines_clear(&lines);
    strvec_free(&sources);
    if (run->junit != NULL || run->many_seeds) {
        implementation_join_guesses(&run->guesses,
                                    program_guesses(simulation->node_type));
    }
    if (!report.continues) {
        program_forget_guesses(simulation->node_type);
    }
    sim_difference_clear(&difference);
    return code;
}

enum exit_code run_scenario(struct run *run, const char *path,
                            const struct input_text *text,
                            const struct sim_scenario *scenario, uint64_t seed)
{
    struct sim_continuation survived = {0};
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
        survived.checks = 0;
        enum exit_code next =
            run_once(run, path, &edited, &continued, seed, &survived);
        code = next > code ? next : code;
        free((char *)edited.bytes);
    }
    run->request.continuation = requested;
    return code;
}
