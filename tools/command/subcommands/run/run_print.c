/* Prints the reports of `raftsim run` and their totals, and warns of a scenario
 * that was shrunk with another Raft. */
#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/checks/expect/listing.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/features.h"
#include "tools/command/report/origin.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/run/run.h"
#include "tools/command/triage/failure/regression.h"

void run_print_write_error(struct run *run, const char *file, int error)
{
    run->state->io_failed = true;
    output_print_error(file, error);
}

/* Returns whether the remark says that less was checked than the file asks. */
static bool limits_claim(const struct report *report,
                         const struct sim_remark *remark)
{
    if (remark->kind == SIM_REMARK_ADAPTED) {
        return sim_is_expectation(remark->pointer) ||
               remark_is_of_substitute(remark->pointer);
    }
    return remark_counts_prefix(remark->kind)[0] != '\0' ||
           remark->kind == SIM_REMARK_SURVIVED ||
           remark->kind == SIM_REMARK_COVERED ||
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
            sim_text_add(&text, "%s: %s: %s%s\n", prefix,
                         wording_of_place(remark->pointer, report->source).text,
                         remark_counts_prefix(remark->kind), remark->text);
        }
    }
    return text.bytes;
}

void run_note_limits(struct run *run, const struct report *report)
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

static void print_line(struct run *run, const struct report *report)
{
    report_print_short(report, stdout);
    if (run->first_repro == NULL &&
        report_exit_code(report) != EXIT_INTERRUPTED) {
        run->first_repro = sim_strdup(report->repro_command);
        run->first_explain = report_can_be_explained(report)
                                 ? sim_strdup(report->explain_command)
                                 : NULL;
        run->needs_same_input = report->reads_stream;
    }
}

static void print_summary(const struct run *run, const struct report *report)
{
    if (run->request.quiet && run->failures->count > 0) {
        putchar('\n');
    }
    struct report noted = *report;
    char *origin = origin_of_scenario(&run->request, run->program, "run",
                                      report->path, report->scenario);
    noted.origin_warning = origin;
    noted.is_quiet = run->request.quiet;
    noted.is_short = run->mode.output == RUN_PRINT_SCREEN;
    report_print(&noted, stdout);
    free(origin);
}

/* The progress bar stays if there is no report. */
static void print_report(struct run *run, const struct report *report,
                         bool surplus)
{
    bool good = report_exit_code(report) == EXIT_AS_EXPECTED;
    switch (run->mode.output) {
    case RUN_PRINT_SCREEN:
    case RUN_PRINT_DETAILS:
        if (good && run->request.quiet &&
            (!report->is_allowed || report_is_not_tested(report))) {
            print_doubt(report);
            return;
        }
        progress_bar_clear(&run->bar);
        print_summary(run, report);
        break;
    case RUN_PRINT_LINE:
        if (good || surplus) {
            return;
        }
        progress_bar_clear(&run->bar);
        print_line(run, report);
        break;
    case RUN_PRINT_JSON:
        progress_bar_clear(&run->bar);
        report_print_json(report, output_reports());
        break;
    }
    if (fflush(stdout) != 0 || ferror(output_reports()) != 0) {
        run_print_write_error(run, "-", errno);
    }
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

void run_print_report(struct run *run, struct report *report, bool surplus)
{
    /* The commands use the saved file if the scenario cannot be read again. */
    bool is_stream = scenario_files_is_stream(report->path);
    char *repeat;
    char *explain;
    if (is_stream && report->saved_path != NULL &&
        run->mode.output != RUN_PRINT_JSON) {
        repeat = quoting_command(run->program, "replay", report->saved_path);
        explain = quoting_command(run->program, "explain", report->saved_path);
    } else {
        struct run_request single =
            run_request_single(&run->request, report->options->simulation.seed,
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
    } else if (report_is_undecided(report)) {
        run->state->n_unchecked++;
    }
    run->state->is_undecided = report_is_undecided(report);
    if (report_exit_code(report) != EXIT_AS_EXPECTED) {
        const struct failure failure = report_failure(report);
        failure_list_add(
            run->failures, report->path,
            sim_phrase("seed %" PRIu64, report->outcome->result.seed).text,
            wording_of_failure(&failure, report->source).text, repeat);
    }
    free(explain);
    free(repeat);
}

/* --- the totals ----------------------------------------------------------- */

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

void run_print_counts(const struct run *run, uint64_t n_passed, uint64_t n_done,
                      const char *noun)
{
    if (!run->runner.simulation.checks) {
        terminal_print(stdout, TERMINAL_CAUTION, REPORT_NO_CHECKS);
        putchar('\n');
    }
    uint64_t n_not_tested = run->state->n_not_tested;
    uint64_t n_unchecked = run->state->n_unchecked;
    printf("%" PRIu64 " of %s as expected",
           n_passed - n_not_tested - n_unchecked, sim_count(n_done, noun).text);
    if (n_not_tested > 0) {
        printf(", %" PRIu64 " %s what this Raft lacks", n_not_tested,
               n_not_tested == 1 ? "needs" : "need");
    }
    if (n_unchecked > 0) {
        printf(", %" PRIu64 " with an unchecked expectation", n_unchecked);
    }
    if (n_not_tested + n_unchecked > 0 && n_passed < n_done) {
        printf(", %" PRIu64 " failed", n_done - n_passed);
    }
    report_end_verdict(&run->runner, stdout);
}

enum exit_code run_decide(const struct run *run, uint64_t n_done,
                          bool is_undecided, enum exit_code code)
{
    assert(run->state->n_not_tested <= n_done);
    bool is_untested = run->state->n_not_tested == n_done;
    if (code != EXIT_AS_EXPECTED || (!is_untested && !is_undecided)) {
        return code;
    }
    /* The report of a single run has ended with the same verdict. */
    bool is_said = !is_untested && run->is_single && !run->request.quiet;
    if (run->mode.prints_totals && !is_said) {
        terminal_print(stdout, TERMINAL_CAUTION, "UNDECIDED");
        printf(": %s", is_untested ? "no scenario could be tested"
                                   : REMARK_COUNTS_UNDECIDED);
        report_end_verdict(&run->runner, stdout);
    }
    return EXIT_UNEXPECTED;
}
