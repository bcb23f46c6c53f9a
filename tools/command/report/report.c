#include "tools/command/report/report.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/checks/coverage/relations.h"
#include "sim/checks/coverage/situations.h"
#include "sim/checks/expect/listing.h"
#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/run/simulation.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/report/report_screen.h"
#include "tools/command/report/wording.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/failures.h"
#include "tools/command/triage/failure/replay.h"

/* Returns whether the failure that stands for the run is waived or expected. */
static bool is_excused(const struct report *report)
{
    const struct failures *all = report->failures;
    struct failure whole;
    failure_of(&whole, &report->outcome->result, report->differs);
    if (report->outcome->failures.is_violation_expected && !report->differs) {
        return true;
    }
    /* That is the first failure, unless the run is named after a rule. */
    for (size_t i = 0; i < all->count; i++) {
        if (strcmp(all->items[i].rule, whole.rule) == 0) {
            return all->items[i].is_allowed;
        }
    }
    return false;
}

/* Returns the failure that fails the run behind an excused one, or NULL. */
static const struct failure *failure_behind(const struct report *report)
{
    return report->failures != NULL && is_excused(report)
               ? failures_first_failing(report->failures)
               : NULL;
}

/* Returns the exit code of the run itself. */
static enum exit_code code_of_run(const struct report *report)
{
    if (report->is_allowed) {
        return EXIT_AS_EXPECTED;
    }
    if (failure_behind(report) != NULL) {
        return failures_exit_code(report->failures);
    }
    if (report->differs) {
        return EXIT_BROKEN;
    }
    const struct sim_run_result *result = &report->outcome->result;
    return result->verdict == SIM_VERDICT_RUNNING
               ? EXIT_INTERRUPTED
               : failure_exit_code(failure_type_of(result));
}

bool report_fails_strict(const struct report *report)
{
    struct remark_counts counts = {0};
    if (!report->strict || report->remarks == NULL ||
        code_of_run(report) != EXIT_AS_EXPECTED) {
        return false;
    }
    remark_counts_add_run(&counts, report->remarks,
                          report->outcome->result.seed);
    bool idle = remark_counts_failed(&counts, 1) > 0;
    remark_counts_clear(&counts);
    return idle;
}

bool report_is_not_tested(const struct report *report)
{
    return unmet_needs_any(report->unmet_needs) &&
           (report->unmet_needs.is_demanded || !report->is_allowed) &&
           report_exit_code(report) == EXIT_AS_EXPECTED;
}

static size_t count_remarks(const struct report *report,
                            enum sim_remark_kind kind)
{
    size_t count = 0;
    for (size_t i = 0; report->remarks != NULL && i < report->remarks->count;
         i++) {
        count += report->remarks->items[i].kind == kind;
    }
    return count;
}

bool report_is_undecided(const struct report *report)
{
    return (report->unmet_needs.is_demanded ||
            count_remarks(report, SIM_REMARK_UNDECIDED) > 0) &&
           report_exit_code(report) == EXIT_AS_EXPECTED;
}

enum exit_code report_exit_code(const struct report *report)
{
    enum exit_code code =
        report_fails_strict(report) ? EXIT_UNEXPECTED : code_of_run(report);
    return report->replay != NULL ? replay_exit_code(report->replay, code)
                                  : code;
}

static void print_relations(const struct sim_run_result *result, FILE *out)
{
    if (result->log_relations != 0) {
        fputs("\n  What followers were sent\n", out);
    }
    for (uint32_t i = 0; i < SIM_RELATION_COUNT; i++) {
        if ((result->log_relations >> i & 1) != 0) {
            fprintf(out, "    %s\n", sim_relation_text(i).text);
        }
    }
}

void report_print_coverage(const struct report *report, FILE *out)
{
    const struct sim_run_result *result = &report->outcome->result;
    if (!report->options->situations || !report->options->simulation.checks) {
        return;
    }
    fprintf(out, "\n  %-60s%18s\n", "coverage point", "times reached");
    for (unsigned i = 0; i < SIM_SITUATION_COUNT; i++) {
        enum sim_situation situation = (enum sim_situation)i;
        uint64_t times = result->situations[i];
        const char *heading = sim_situation_heading(situation);
        if (heading != NULL) {
            fprintf(out, "    %s\n", heading);
        }
        fprintf(out, "      %-56s", sim_situation_name(situation));
        if (times == 0) {
            terminal_print(out, TERMINAL_CAUTION, "             never");
        } else {
            fprintf(out, "%18" PRIu64, times);
        }
        fputc('\n', out);
    }
    print_relations(result, out);
}

/* Returns whether the history failed, so that the last steps say nothing. */
static bool is_of_history(const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    return result->violated &&
           result->violation.property == SIM_LINEARIZABILITY &&
           code_of_run(report) == EXIT_UNEXPECTED;
}

static void print_last_steps(FILE *out, const struct report *report)
{
    if (report->last_steps != NULL && !report->is_quiet &&
        !is_of_history(report)) {
        fprintf(out, "\n  The last steps before the failure:\n\n%s",
                report->last_steps);
    }
}

/* A seed may leave out many nemeses. This many are named. */
#define NAMED_LEFT_OUT 3u

static void print_left_out(FILE *out, const struct sim_remarks *remarks)
{
    size_t count = 0;
    for (size_t i = 0; i < remarks->count; i++) {
        if (remarks->items[i].kind == SIM_REMARK_LEFT_OUT) {
            if (count < NAMED_LEFT_OUT) {
                fprintf(out, "%s%s", count == 0 ? "    " : ", ",
                        wording_of_pointer(remarks->items[i].pointer).text);
            }
            count++;
        }
    }
    if (count > NAMED_LEFT_OUT) {
        fprintf(out, " and %zu more", count - NAMED_LEFT_OUT);
    }
    if (count > 0) {
        fputs(": left out of this run, by \"chance\" or --without\n", out);
    }
}

void report_print_remarks(const struct sim_remarks *remarks,
                          const struct scenario_source *source, FILE *out)
{
    if (remarks == NULL || remarks->count == 0) {
        return;
    }
    fputs("\n  Remarks:\n", out);
    for (size_t i = 0; i < remarks->count; i++) {
        const struct sim_remark *remark = &remarks->items[i];
        if (remark->kind != SIM_REMARK_LEFT_OUT) {
            fprintf(out, "    %s: %s%s\n",
                    wording_of_place(remark->pointer, source).text,
                    remark_counts_prefix(remark->kind), remark->text);
        }
    }
    print_left_out(out, remarks);
}

bool report_can_be_explained(const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    return !report->differs && (result->violated || result->n_unmet > 0 ||
                                result->verdict == SIM_VERDICT_CONTRACT);
}

char *report_implementation(const struct runner_options *options)
{
    return implementation_describe(
        options->node, program_substituted(options->simulation.node_type));
}

void report_end_verdict(const struct runner_options *options, FILE *out)
{
    implementation_end_line(
        options->node, program_substituted(options->simulation.node_type), out);
}

/* Returns which limit has stopped the run, or NULL if none has. */
static const char *limit_of(const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    if (report->outcome->is_too_slow) {
        return RUNNER_TOO_SLOW;
    }
    if (result->is_exhausted) {
        return "the nodes exchanged too much without progress; a "
               "\"progress_within\" above 60s allows more";
    }
    return result->verdict == SIM_VERDICT_STEP_LIMIT ? "stopped by --max-steps"
           : result->verdict == SIM_VERDICT_TIME_LIMIT
               ? "stopped by --max-virtual-time"
               : NULL;
}

/* Lets an excused failure tell of the one behind it. */
static void tell_of(struct failure *excused, const struct failure *behind)
{
    bool is_rule = behind->rule[0] != '\0';
    excused->step = 0;
    excused->pointer[0] = '\0';
    if (is_rule) {
        failure_set_problem(excused,
                            "the rule %s was broken too, and is not waived; "
                            "--set only_rule=%s shows where",
                            behind->rule, behind->rule);
    } else {
        failure_set_problem(excused, "%s", behind->problem);
    }
}

static void describe_difference(struct failure *failure,
                                const struct sim_difference *difference)
{
    char *text = report_difference_text(difference);
    snprintf(failure->detail, sizeof failure->detail, "%s", text);
    free(text);
    if (difference->at_end) {
        failure_set_problem(failure,
                            "not reproducible: run twice, it ended differently "
                            "after the same %" PRIu64 " steps",
                            difference->step);
    } else {
        failure_set_problem(
            failure,
            "not reproducible: run twice, it differed in step %" PRIu64
            " at %s",
            difference->step, sim_time(difference->sides[0].time_us).text);
    }
}

struct failure report_failure(const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    struct failure failure;
    failure_of(&failure, result, report->differs);
    if (report->difference != NULL) {
        describe_difference(&failure, report->difference);
    }

    if (failure_behind(report) != NULL) {
        tell_of(&failure, failure_behind(report));
    } else if (report->differs) {
        struct sim_text why = {0};
        sim_text_put(&why, failure.problem);
        guard_add_why_runs_differ(&why);
        failure_set_problem(&failure, "%s", why.bytes);
        free(why.bytes);
    } else if (failure.type != FAILURE_CONTRACT && limit_of(report) != NULL) {
        failure_set_problem(&failure, "undecided, %s%s",
                            result->is_exhausted ? "because " : "",
                            limit_of(report));
    } else if (result->verdict == SIM_VERDICT_RUNNING) {
        failure_set_problem(&failure, "undecided, interrupted");
    } else if (report_fails_strict(report)) {
        failure_set_problem(&failure, REPORT_TESTED_NOTHING);
    }
    return failure;
}

void report_print_short(const struct report *report, FILE *out)
{
    const struct failure failure = report_failure(report);
    fprintf(out, "%s, seed %" PRIu64 ": %s\n", input_name(report->path),
            report->outcome->result.seed,
            wording_of_failure(&failure, report->source).text);
}

static void print_misses(const struct report *report, FILE *out)
{
    const struct sim_expectations *list = report->expectations;
    size_t n_faults = report_n_missed_faults(&report->outcome->result);
    size_t n_missed =
        list != NULL ? sim_expectations_count(list, SIM_EXPECTATION_MISSED) : 0;
    if (n_faults > 0) {
        fprintf(out, ": %s never happened", sim_count(n_faults, "fault").text);
    } else if (n_missed > 0) {
        fprintf(out, ": %zu of %s %s missed", n_missed,
                sim_count(list->count, "expectation").text,
                n_missed == 1 ? "was" : "were");
    } else {
        fputs(": an expectation was missed", out);
    }
}

static void print_failure_behind(const struct report *report, FILE *out)
{
    const struct failure *id = failure_behind(report);
    terminal_print(out, TERMINAL_BAD, "FAILED");
    if (id->type != FAILURE_EXPECTATION || id->rule[0] != '\0') {
        fprintf(out, ": %s", report_failure(report).problem);
    } else if (!report->outcome->failures.is_violation_expected) {
        fputs(": an expectation was missed, and that is not waived", out);
    } else {
        print_misses(report, out);
    }
}

void report_print_verdict(const struct report *report, FILE *out)
{
    const struct sim_run_result *result = &report->outcome->result;
    if (report_is_not_tested(report)) {
        char *needs = features_describe_needs(report->unmet_needs);
        terminal_print(out, TERMINAL_CAUTION, "NOT TESTED");
        fprintf(out, ": %s", needs);
        free(needs);
        return;
    }
    if (report_is_undecided(report)) {
        size_t count = count_remarks(report, SIM_REMARK_UNDECIDED);
        terminal_print(out, TERMINAL_CAUTION, "UNDECIDED");
        fprintf(out, ": %s could not be checked",
                sim_count(count, "expectation").text);
        return;
    }
    if (report->is_allowed) {
        terminal_print(out, TERMINAL_CAUTION, "ALLOWED");
        fprintf(out, ": %s is waived by --allow",
                failure_check_name(report->failures->items));
        return;
    }
    if (failure_behind(report) != NULL) {
        print_failure_behind(report, out);
        return;
    }
    if (report->differs) {
        terminal_print(out, TERMINAL_BAD,
                       "FAILED: the run is not reproducible");
        return;
    }
    switch (result->verdict) {
    case SIM_VERDICT_RUNNING:
        terminal_print(out, TERMINAL_CAUTION,
                       "INTERRUPTED: undecided; this covers the run so far");
        break;
    case SIM_VERDICT_AS_EXPECTED:
        if (report_fails_strict(report)) {
            terminal_print(out, TERMINAL_BAD,
                           "FAILED: " REPORT_TESTED_NOTHING " (--strict)");
            break;
        }
        terminal_print(out, TERMINAL_GOOD, "AS EXPECTED");
        if (result->violated) {
            fprintf(out, ": %s was violated",
                    sim_property_heading(result->violation.property));
        } else if (report_n_unchecked(report) > 0) {
            fprintf(out, "; %s not checked",
                    sim_count(report_n_unchecked(report), "expectation").text);
        }
        break;
    case SIM_VERDICT_UNEXPECTED:
        terminal_print(out, TERMINAL_BAD, "FAILED");
        if (result->violated) {
            fprintf(out, ": %s was violated",
                    sim_property_heading(result->violation.property));
        } else if (result->rule != NULL) {
            fprintf(out, ": the rule %s was broken", result->rule);
        } else {
            print_misses(report, out);
        }
        break;
    case SIM_VERDICT_CONTRACT:
        terminal_print(
            out, TERMINAL_BAD,
            result->crash[0] != '\0' ? "FAILED: the program crashed"
            : result->headline[0] != '\0'
                ? sim_phrase("FAILED: %c%s", tolower(result->headline[0]),
                             result->headline + 1)
                      .text
                : "FAILED: the contract between node and simulator was "
                  "broken");
        break;
    case SIM_VERDICT_STEP_LIMIT:
    case SIM_VERDICT_TIME_LIMIT:
        terminal_print(out, TERMINAL_CAUTION, "UNDECIDED: ");
        terminal_print(out, TERMINAL_CAUTION, limit_of(report));
        break;
    }
}

static void print_title(FILE *out, const struct report *report)
{
    char *operand = shipped_operand(report->path);
    terminal_print(out, TERMINAL_TITLE, input_name(operand));
    free(operand);
    fprintf(out, ", seed %" PRIu64, report->outcome->result.seed);
    implementation_end_line(report->options->node, NULL, out);
}

void report_print_commands(const struct report *report, FILE *out)
{
    fputc('\n', out);
    if (report->origin_warning != NULL) {
        terminal_print(out, TERMINAL_CAUTION, report->origin_warning);
    }
    if (report->saved_path != NULL) {
        fprintf(out, "Saved in %s\n", report->saved_path);
    }
    if (report_exit_code(report) != EXIT_AS_EXPECTED) {
        const char *input = report->reads_stream ? ", with the same input" : "";
        fprintf(out, "Repeat%s: %s\n", input, report->repro_command);
        if (report_can_be_explained(report)) {
            fprintf(out, "Next%s: %s\n", input, report->explain_command);
        }
    }
}

static void print_ending(FILE *out, const struct report *report)
{
    report_print_commands(report, out);
    report_print_verdict(report, out);
    report_end_verdict(report->options, out);
}

static void print_guesses(FILE *out, const struct report *report)
{
    if (!report->is_quiet || report_exit_code(report) != EXIT_AS_EXPECTED) {
        implementation_print_guesses(
            program_guesses(report->options->simulation.node_type), out);
    }
}

bool report_has_failed(const struct report *report)
{
    enum sim_verdict verdict = report->outcome->result.verdict;
    return report->differs || verdict == SIM_VERDICT_UNEXPECTED ||
           verdict == SIM_VERDICT_CONTRACT || report_fails_strict(report);
}

/* Prints what happened in the run, between the title and the verdict. */
static void print_summary(FILE *out, const struct report *report)
{
    const char *description = report->scenario->description;
    if (description != NULL && !report->is_quiet) {
        terminal_wrap(out, description, 2, terminal_width(out));
    }
    /* If a node broke the run off, its metrics would only hide the error. */
    if (!runner_is_ended_by_node(&report->outcome->result) &&
        !report->is_quiet) {
        fputc('\n', out);
        report_print_metrics(report, out);
        report_print_properties(report, out);
    }
    report_print_coverage(report, out);
    print_last_steps(out, report);
    if (!report->is_quiet || report_fails_strict(report)) {
        report_print_remarks(report->remarks, report->source, out);
    }
    print_guesses(out, report);

    /* These come last, so that they stay in sight. */
    report_print_failure(report, out);
    if (!runner_is_ended_by_node(&report->outcome->result)) {
        report_print_expectations(report, out);
    }
}

static void print_lacking_keys(const struct report *report, FILE *out)
{
    fputc('\n', out);
    for (size_t i = 0; i < report->remarks->count; i++) {
        const struct sim_remark *remark = &report->remarks->items[i];
        if (remark->kind == SIM_REMARK_LACKING) {
            fprintf(out, "  %s: %s\n",
                    wording_of_place(remark->pointer, report->source).text,
                    remark->text);
        }
    }
    fputs("  To test the rest of the scenario, remove such keys, or add "
          "--portable.\n",
          out);
}

static void print_not_tested(FILE *out, const struct report *report)
{
    print_title(out, report);
    terminal_wrap(out, report->scenario->description, 2, terminal_width(out));
    report_print_coverage(report, out);
    if (report->unmet_needs.is_demanded) {
        print_lacking_keys(report, out);
    } else if (report->options->simulation.checks) {
        fputs("\n  It ran as with --portable, but only safety was checked. "
              "Nothing was violated.\n",
              out);
    }
    print_ending(out, report);
}

void report_print(const struct report *report, FILE *out)
{
    if (report->is_short && report_is_not_tested(report)) {
        print_not_tested(out, report);
    } else if (report->is_short) {
        report_print_screen(report, out);
    } else {
        print_title(out, report);
        print_summary(out, report);
        print_ending(out, report);
    }
}
