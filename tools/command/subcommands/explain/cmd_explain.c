/* `raftsim explain` repeats a failing run, and prints its "narrative": the few
 * steps (inputs to nodes) that led to the failure, as text, JSON or a diagram.
 * A "rule" says what a correct node does in a single step. */
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/json_write.h"
#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/checks/expect/listing.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/random/recording.h"
#include "sim/engine/run/simulation.h"
#include "sim/engine/run/symptoms.h"
#include "sim/explain/why/tables.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/explain_json.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/origin.h"
#include "tools/command/report/report.h"
#include "tools/command/report/scope.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/explain/explain_mermaid.h"
#include "tools/command/subcommands/explain/explain_stall.h"
#include "tools/command/subcommands/explain/explain_step.h"
#include "tools/command/subcommands/explain/explain_table.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/inevitability.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/triage/failure/subject.h"
#include "tools/command/workers/runner/other_rafts.h"
#include "tools/command/workers/runner/runner.h"

/* Limit on the lines of an explanation without --all. */
#define DEFAULT_MAX_LINES 24u

/* Steps that --when may spend on repeating the run: about ten seconds. */
#define WHEN_STEP_BUDGET UINT64_C(20000000)

enum format { AS_TEXT, AS_JSON, AS_MERMAID };

/* The options of the command, and the results of its run. */
struct explanation {
    struct isolated_work base; /* Lets explain() run in a child process. */
    struct subject subject;    /* The scenario or saved failure to run. */
    bool all;      /* Whether to print every step found, and every thread. */
    bool when;     /* Whether to find when the failure became inevitable. */
    uint64_t step; /* The step to show in place of the narrative, or 0. */
    struct inevitability inevitability; /* Result of --when. */
    enum format format;                 /* The output's format. */
    struct runner_outcome outcome;      /* How the run ended. */
    struct diagnosis diagnosis; /* The cause, in the node's source code. */
    /* Notes on scenario parts that tested nothing; none for a saved failure. */
    struct sim_remarks remarks;
    struct sim_expectations expectations;
    struct sim_tables tables; /* Those of the failure. */
};

/* Takes the tables from the run, before that is freed. */
struct table_inspector {
    struct runner_inspector base;
    struct explanation *explanation;
};

static const char *const formats[] = {
    [AS_TEXT] = "text", [AS_JSON] = "json", [AS_MERMAID] = "mermaid", NULL};

static bool select_json(const struct option_row *row, const char *text,
                        void *field)
{
    (void)row;
    (void)text;
    *(enum format *)field = AS_JSON;
    return true;
}

static const struct option_type json_flag = {.read = select_json};

static const struct option_row options[] = {
    {.group = run_request_rows,
     .offset = offsetof(struct explanation, subject.request)},
    {.name = "all",
     .letter = 'a',
     OPTION_FIELD(struct explanation, all),
     .help = "Print every step found on the way to the violation, not only the "
             "nearest ones, every thread that waits, and more of the lines "
             "that were printed before a client program's finding. Print "
             "the tables of a stall in full. With "
             "--step, print the whole logs."},
    {.name = "step",
     .value = "N",
     OPTION_FIELD(struct explanation, step),
     .help = "Print only step N, and each node's role, term, vote, commit "
             "index and log after it. The run need not fail."},
    {.name = "when",
     OPTION_FIELD(struct explanation, when),
     .help = "Also print when the failure was decided: how often the run fails "
             "if chance goes another way from a moment on, while the faults "
             "stay as they fell. A node keeps the random number that it was "
             "given at its last start, so its election timeouts change only "
             "with its next one. It takes some seconds."},
    {.name = "json",
     .letter = 'j',
     .type = &json_flag,
     .offset = offsetof(struct explanation, format),
     .help = "Print one line of JSON, and nothing else, on standard output."},
    {.name = "format",
     .value = "FORMAT",
     .type = &option_choice,
     .offset = offsetof(struct explanation, format),
     .choices = formats,
     .help = "Print the explanation as 'text' (default), as 'json', which is "
             "--json, or as 'mermaid', a sequence diagram. GitHub and GitLab "
             "draw it in issues and pull requests, between lines with "
             "```mermaid and ```."},
    {0},
};

/* --- printing ------------------------------------------------------------- */

/* Returns the run's notes if a client program has found something, or NULL. */
static const struct program_notes *
notes_of_finding(const struct explanation *explanation)
{
    const struct sim_run_result *result = &explanation->outcome.result;
    return result->violated && result->violation.property == SIM_CLIENT_PROGRAMS
               ? program_notes(explanation->subject.runner.simulation.node_type)
               : NULL;
}

/* Returns what the functions of a run's report need to print parts of it. */
static struct report report_of(const struct explanation *explanation)
{
    const struct subject *subject = &explanation->subject;
    return (struct report){.path = subject->path,
                           .scenario = subject->scenario,
                           .outcome = &explanation->outcome,
                           .expectations = &explanation->expectations,
                           .source = &subject->source,
                           .tables = &explanation->tables,
                           .is_quiet = true};
}

static void print_heading(const char *title, FILE *out)
{
    fputs("\n  ", out);
    terminal_print(out, TERMINAL_TITLE, title);
    fputc('\n', out);
}

static void print_paragraph(const char *title, const char *text, FILE *out)
{
    print_heading(title, out);
    terminal_wrap(out, text, 4, terminal_width(out));
}

/* Says that no step breaks a rule, as far as the rules could be checked. */
static void print_no_rule_broken(const struct explanation *explanation,
                                 FILE *out)
{
    const struct runner_outcome *outcome = &explanation->outcome;
    struct scope scope = scope_of_run(
        explanation->subject.runner.simulation.node_type, &outcome->result);
    uint32_t n_off = scope_count_rules_off(&scope, false);
    char text[256];
    snprintf(text, sizeof text,
             "No step was seen to break a rule, but %" PRIu32
             " rule%s could not be checked for this node; 'raftsim run "
             "--rules' names %s.",
             n_off, n_off == 1 ? "" : "s", n_off == 1 ? "it" : "them");
    const char *message =
        "No single step above breaks a rule of the paper or the "
        "dissertation; the steps violate the property together.";
    if (!scope_tests_state(&scope)) {
        message = "No rule could be checked, because a " SIM_OPAQUE_NOUN
                  " hides its state.";
    } else if (n_off > 0) {
        message = text;
    }
    print_paragraph("The rule", message, out);
}

/* Returns whether a step breaks a rule, but the failure was not traced to it.
 */
static bool has_untraced_rule(const struct sim_why_story *narrative)
{
    return narrative->has_breach && !narrative->breach_on_path;
}

/* Returns the rule and which step breaks it, to be freed. It also says how,
 * unless `has_table` and the step's own line does. */
static char *describe_rule(const struct sim_why_story *narrative,
                           bool is_violated, bool has_table)
{
    const struct sim_why_line *violation = &narrative->breach;
    struct sim_text text = {0};
    sim_text_put(&text, narrative->rule);
    if (narrative->has_breach) {
        sim_text_add(&text, " Node %" PRIu32 " breaks it in step %" PRIu64,
                     violation->node, violation->step);
        if (is_violated && !narrative->breach_on_path) {
            sim_text_put(&text, ", which was not traced to the violation");
        }
        if (!has_table) {
            sim_text_add(&text, ": it %s", violation->text);
        }
        sim_text_put(&text, ".");
    }
    return text.bytes;
}

/* Prints the diagnosed cause, or else the violation's headline. A violation
 * that names no node is printed in both cases. */
static void print_headline(const struct explanation *explanation, FILE *out)
{
    const struct sim_run_result *result = &explanation->outcome.result;
    const struct diagnosis *diagnosis = &explanation->diagnosis;
    bool has_cause = diagnosis->headline != NULL && diagnosis->led_there;
    if (result->violated || has_cause) {
        fputc('\n', out);
    }
    if (result->violated && (!has_cause || result->violation.n_nodes == 0)) {
        fputs("  ", out);
        terminal_print(out, TERMINAL_BAD, result->headline);
        fputc('\n', out);
    }
    diagnosis_print_cause(diagnosis, 2, out);
}

/* Prints the violation, and the property's text unless a rule explains it. */
static void print_violation(const struct explanation *explanation,
                            const struct sim_why_story *narrative, FILE *out)
{
    const struct sim_violation *violation =
        &explanation->outcome.result.violation;
    const struct report report = report_of(explanation);
    print_heading("What was violated", out);
    report_print_violation(&report, out);
    wording_print_table(&explanation->tables.parts[SIM_TABLES_READ], out);
    if (narrative->rule == NULL || has_untraced_rule(narrative)) {
        print_paragraph("The property says",
                        sim_property_text(violation->property), out);
    }
}

/* Prints the last steps, if no causal chain was found. */
static void print_last_steps(const struct explanation *explanation, FILE *out)
{
    const struct subject *subject = &explanation->subject;
    bool differs = false;
    if (subject->artifact.recording != NULL) {
        sim_recording_follow(subject->artifact.recording);
    }
    char *steps =
        runner_last_steps(subject->scenario, &subject->runner,
                          &explanation->outcome, REPORT_LAST_STEPS, &differs);
    fputs("\n  The failure could not be traced back; these are the last "
          "steps:\n\n",
          out);
    fputs(steps != NULL ? steps : "", out);
    free(steps);
}

/* An expectation adds nothing if a violation came before it was due, or if it
 * only repeats the broken rule, which is the last miss. */
static bool has_miss_of_its_own(const struct sim_run_result *result)
{
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        bool is_redundant =
            result->violated ? result->unmet_kinds[i] == SIM_UNMET_CUT_SHORT
                             : result->rule != NULL && i + 1 == result->n_unmet;
        if (!is_redundant) {
            return true;
        }
    }
    return false;
}

/* Ties the words above to what --allow takes, and JSON has. */
static void print_identifiers(const struct sim_run_result *result,
                              const struct sim_why_story *narrative, FILE *out)
{
    const char *rule = narrative->has_breach ? narrative->breach.rule : NULL;
    if (result->violated || rule != NULL) {
        print_heading("Identifiers", out);
    }
    if (result->violated) {
        fprintf(out, "    Check: %s\n", result->check);
    }
    if (rule != NULL) {
        fprintf(out, "    Rule: %s\n", rule);
    }
}

static void print_narrative(const struct explanation *explanation,
                            const struct sim_why_story *narrative, FILE *out)
{
    const struct sim_run_result *result = &explanation->outcome.result;
    bool is_contract = result->verdict == SIM_VERDICT_CONTRACT;
    if (result->violated || (!is_contract && result->rule != NULL)) {
        print_headline(explanation, out);
    }
    if (narrative->told) {
        explain_print_table(narrative, notes_of_finding(explanation),
                            explanation->all, out);
    } else if (result->violated || is_contract) {
        print_last_steps(explanation, out);
    }
    if (result->violated) {
        print_violation(explanation, narrative, out);
    } else if (is_contract) {
        print_paragraph(result->headline[0] != '\0'
                            ? result->headline
                            : "The node broke its contract with the simulator",
                        result->contract, out);
    }
    if (has_miss_of_its_own(result)) {
        const struct report report = report_of(explanation);
        report_print_expectations(&report, out);
    }
    if (has_untraced_rule(narrative)) {
        return;
    }
    if (narrative->rule != NULL &&
        (narrative->has_breach || result->violated || !is_contract)) {
        char *rule =
            describe_rule(narrative, result->violated, narrative->told);
        print_paragraph("The rule", rule, out);
        free(rule);
    } else if (result->violated) {
        print_no_rule_broken(explanation, out);
    }
    print_identifiers(result, narrative, out);
}

static void print_code_diagnosis(const struct explanation *explanation,
                                 FILE *out)
{
    const struct diagnosis *diagnosis = &explanation->diagnosis;
    bool all = explanation->all;
    if (diagnosis->statement.location.text != NULL || diagnosis->hint != NULL ||
        diagnosis->shared != NULL || diagnosis->doubt != NULL) {
        print_heading("In the source", out);
        diagnosis_print_statement(diagnosis, out);
        diagnosis_print_shared(diagnosis, out);
    }
    if (diagnosis->n_threads > 0) {
        print_heading("The threads at the end", out);
        diagnosis_print_threads(diagnosis, all || !diagnosis->threads->is_stuck,
                                out);
    }
    if (diagnosis->n_printed > 0 && notes_of_finding(explanation) == NULL) {
        print_heading("The last lines", out);
        diagnosis_print_printed(diagnosis, SIZE_MAX, out);
    }
}

static bool has_events(const struct sim_tables *tables)
{
    return tables->parts[SIM_TABLES_EVENTS].n_columns > 0;
}

/* Takes out of the diagnosis the statement that only broke a rule. */
static struct diagnosis take_untraced_statement(struct diagnosis *diagnosis)
{
    struct diagnosis untraced = {.rule = NULL};
    if (diagnosis->rule != NULL && !diagnosis->led_there) {
        untraced.statement = diagnosis->statement;
        untraced.doubt = diagnosis->doubt;
        untraced.hint = diagnosis->hint;
        diagnosis->statement = (struct diagnosis_statement){0};
        diagnosis->doubt = diagnosis->hint = NULL;
    }
    return untraced;
}

static void print_untraced_rule(const struct explanation *explanation,
                                const struct sim_why_story *narrative,
                                struct diagnosis *source, FILE *out)
{
    bool has_table = narrative->told && !has_events(&explanation->tables);
    char *rule = describe_rule(narrative, explanation->outcome.result.violated,
                               has_table);
    print_heading("Another observation", out);
    wording_print(rule, 4, out);
    free(rule);

    if (!explanation->all) {
        diagnosis_shorten_source(source);
    }
    if (explanation->all || !diagnosis_is_symptom(&source->statement)) {
        diagnosis_print_statement(source, out);
    }
}

static void print_when_decided(const struct inevitability *inevitability,
                               FILE *out)
{
    char text[256];
    if (inevitability->count == 0) {
        print_paragraph("When it was decided",
                        "The run is too long to be repeated often enough.",
                        out);
        return;
    }
    snprintf(text, sizeof text,
             "If chance goes another way from a moment on, and the faults stay "
             "as they fell, so many of %" PRIu32 " runs fail:",
             inevitability->tries);
    print_paragraph("When it was decided", text, out);
    inevitability_print(inevitability, out);
    if (inevitability->points[0].failed == inevitability->tries) {
        fputs("    These faults cause the failure with every seed that was "
              "tried.\n",
              out);
    } else {
        fprintf(
            out,
            "    From %s on, the run fails with every seed that was tried.\n",
            sim_seconds(inevitability->always_us).text);
    }
}

/* Prints the features that the node lacks, which often explain the failure. */
static void print_missing_features(const struct subject *subject, FILE *out)
{
    if (unmet_needs_any(subject->unmet_needs)) {
        char *needs = features_describe_needs(subject->unmet_needs);
        fprintf(out, "  Only safety is checked: %s.\n", needs);
        free(needs);
        return;
    }
    struct sim_text names = {0};
    features_add(&names, sim_scenario_asks(subject->scenario) &
                             ~subject->runner.simulation.node_type->features);
    if (names.bytes != NULL) {
        fprintf(out, "  The node lacks what the scenario requires: %s.\n",
                names.bytes);
    }
    free(names.bytes);
}

static void print_title(const struct explanation *explanation,
                        bool with_description, FILE *out)
{
    const struct subject *subject = &explanation->subject;
    terminal_print(out, TERMINAL_TITLE, input_name(subject->path));
    fprintf(out, ", seed %" PRIu64, subject->runner.simulation.seed);
    report_end_verdict(&subject->runner, out);
    if (with_description) {
        const struct report report = report_of(explanation);
        report_print_description(&report, out);
    }
    print_missing_features(subject, out);
    implementation_print_guesses(
        program_guesses(subject->runner.simulation.node_type), out);
}

/* Prints the result of a run that has nothing to explain. */
static void print_no_failure(const struct explanation *explanation, FILE *out)
{
    switch (explanation->outcome.result.verdict) {
    case SIM_VERDICT_RUNNING:
        fputs("\nINTERRUPTED: nothing was violated so far", out);
        break;
    case SIM_VERDICT_AS_EXPECTED:
        fputs("\nNothing to explain: the run is as expected.", out);
        break;
    case SIM_VERDICT_STEP_LIMIT:
    case SIM_VERDICT_TIME_LIMIT:
        fputs(explanation->outcome.result.is_exhausted
                  ? "\nNothing to explain: the run is undecided, because the "
                    "nodes exchanged too much\nwithout progress. The end of "
                    "its trace shows what they repeat."
                  : "\nNothing to explain: the run was stopped at its limit, "
                    "and no property was violated\nuntil then.",
              out);
        break;
    case SIM_VERDICT_UNEXPECTED:
    case SIM_VERDICT_CONTRACT:
        return;
    }
    report_end_verdict(&explanation->subject.runner, out);
}

/* --- the run -------------------------------------------------------------- */

static void explain_as_json(const struct explanation *explanation,
                            const struct sim_why_story *narrative, FILE *out)
{
    const struct subject *subject = &explanation->subject;
    struct sim_json_writer json = {.text = NULL};
    char *repeat = subject_repeat(subject);
    sim_json_open_object(&json, NULL);
    explain_put_members(&json, subject->path, &explanation->outcome, narrative,
                        subject->runner.remarks, &explanation->inevitability,
                        repeat);
    diagnosis_put(&json, &explanation->diagnosis);
    report_put_implementation(&json, &subject->runner);
    json_print_line(&json, out);
    free(repeat);
}

static void print_ending(const struct explanation *explanation, FILE *out)
{
    char *repeat = subject_repeat(&explanation->subject);
    fprintf(out, "\nTo see the whole run: %s --trace -\n", repeat);
    free(repeat);
}

static void print_stall(struct explanation *explanation,
                        const struct sim_why_story *narrative, FILE *out)
{
    const struct sim_run_result *result = &explanation->outcome.result;
    const struct report report = report_of(explanation);
    char *rule = narrative->breach_on_path
                     ? describe_rule(narrative, result->violated, false)
                     : NULL;
    const struct explained_stall stall = {.rule = rule,
                                          .tables = &explanation->tables,
                                          .diagnosis = &explanation->diagnosis,
                                          .all = explanation->all};
    if (!explanation->all) {
        diagnosis_shorten_source(&explanation->diagnosis);
    }
    print_headline(explanation, out);
    if (result->violated) {
        report_print_violation(&report, out);
    }
    /* The stall itself is a miss of "progress_within", which needs no row. */
    if (result->n_unmet > 0) {
        report_print_expectations(&report, out);
    }
    if (!result->violated && result->n_unmet > 1) {
        const char *pointer = result->unmet[sim_first_miss(result)].pointer;
        fprintf(out, "\n  The tables are about %s.\n",
                wording_of_pointer(pointer).text);
    }
    explain_print_stall(&stall, out);
    if (explanation->all && narrative->told) {
        explain_print_table(narrative, NULL, true, out);
    }
    free(rule);
}

static void explain_as_text(struct explanation *explanation,
                            const struct sim_why_story *narrative, FILE *out)
{
    bool is_stall = has_events(&explanation->tables);
    bool is_short =
        is_stall && explanation->outcome.result.violated && !explanation->all;
    print_title(explanation, !is_short, out);
    if (narrative == NULL) {
        print_no_failure(explanation, out);
        report_print_remarks(&explanation->remarks,
                             &explanation->subject.source, out);
        return;
    }

    struct diagnosis untraced =
        take_untraced_statement(&explanation->diagnosis);
    if (is_stall) {
        print_stall(explanation, narrative, out);
    } else {
        print_narrative(explanation, narrative, out);
        print_code_diagnosis(explanation, out);
    }
    if (has_untraced_rule(narrative)) {
        print_untraced_rule(explanation, narrative, &untraced, out);
    }
    if (explanation->when) {
        print_when_decided(&explanation->inevitability, out);
    }
    if (!is_short) {
        report_print_remarks(&explanation->remarks,
                             &explanation->subject.source, out);
    }
    print_ending(explanation, out);
}

static void explain_as_mermaid(const struct subject *subject,
                               const char *message,
                               const struct sim_why_story *narrative, FILE *out)
{
    char *implementation = report_implementation(&subject->runner);
    explain_print_mermaid(message, implementation, narrative, out);
    free(implementation);
}

static enum exit_code exit_code_of(const struct sim_run_result *result)
{
    if (result->verdict == SIM_VERDICT_RUNNING) {
        return EXIT_INTERRUPTED;
    }
    return result->violated || result->verdict == SIM_VERDICT_CONTRACT
               ? EXIT_AS_EXPECTED
               : EXIT_UNEXPECTED;
}

/* The list of steps has exact times, so tables beside it have them too. */
static void take_tables(struct runner_inspector *base,
                        const struct sim_simulation *simulation,
                        const struct sim_why_story *story)
{
    struct explanation *explanation =
        ((struct table_inspector *)base)->explanation;
    const struct sim_run_result *result = &explanation->outcome.result;
    bool has_steps =
        explanation->all ||
        (result->violated &&
         !sim_simulation_symptom(simulation, SIM_OBSTACLE_TO_PROGRESS).stalls);
    const struct sim_tables_form form = {
        explanation->all ? SIM_TABLES_ALL : SIM_TABLES_USUAL,
        has_steps ? SIM_EXACT_DECIMALS : SIM_USUAL_DECIMALS};
    (void)story;
    explanation->tables = sim_simulation_tables(simulation, form);
    if (explanation->tables.decimals == 0) {
        explanation->tables.decimals = SIM_EXACT_DECIMALS;
    }
}

static enum exit_code explain(struct isolated_work *self)
{
    struct explanation *explanation = (struct explanation *)self;
    struct subject *subject = &explanation->subject;
    struct progress_bar bar;
    struct sim_why_story narrative;
    runner_catch_interrupt();
    progress_bar_start(&bar);
    subject->runner.remarks =
        subject->artifact.scenario == NULL ? &explanation->remarks : NULL;
    struct table_inspector inspector = {{take_tables}, explanation};
    struct runner_options inspected = subject->runner;
    inspected.inspector = &inspector.base;
    inspected.expectations = &explanation->expectations;
    bool is_explained = runner_explain(subject->scenario, &inspected, &bar,
                                       explanation->all ? 0 : DEFAULT_MAX_LINES,
                                       &explanation->outcome, &narrative);
    if (explanation->format != AS_MERMAID) {
        explanation->diagnosis = diagnosis_make(
            subject->scenario, &subject->runner, &explanation->outcome);
    }
    if (explanation->when) {
        inevitability_find(subject->scenario, &subject->runner.simulation,
                           &explanation->outcome.result, WHEN_STEP_BUDGET,
                           &explanation->inevitability);
    }
    if (program_report_refusal(subject->runner.simulation.node_type)) {
        if (is_explained) {
            sim_why_story_free(&narrative);
        }
        diagnosis_clear(&explanation->diagnosis);
        return EXIT_BAD_INPUT;
    }
    const struct sim_why_story *shown = is_explained ? &narrative : NULL;
    switch (explanation->format) {
    case AS_TEXT:
        explain_as_text(explanation, shown, stdout);
        break;
    case AS_JSON:
        explain_as_json(explanation, shown, stdout);
        break;
    case AS_MERMAID:
        explain_as_mermaid(subject,
                           failure_message(&explanation->outcome.result), shown,
                           stdout);
        break;
    }
    if (is_explained) {
        sim_why_story_free(&narrative);
    }
    diagnosis_clear(&explanation->diagnosis);
    return exit_code_of(&explanation->outcome.result);
}

/* Explains a run in a child process, because its node may crash the process.
 * The last steps before a crash are known only from a saved failure of a
 * crash. */
static enum exit_code explain_in_child(struct explanation *explanation)
{
    const struct subject *subject = &explanation->subject;
    const struct artifact *artifact = &subject->artifact;
    char message[DEATH_TEXT_SIZE];
    struct death death;
    enum exit_code code;
    explanation->base.repeats = &artifact->failure;
    explanation->base.needs_failure = true;
    if (isolation_run(&explanation->base, &code, &death)) {
        return code;
    }
    bool is_saved = artifact->failure.type == FAILURE_DIED;
    char *repeat = subject_repeat(subject);
    char *implementation = report_implementation(&subject->runner);
    const struct death_report report = {
        .path = subject->path,
        .options = &subject->runner,
        .seed = subject->runner.simulation.seed,
        .steps = is_saved ? artifact->steps : death.at.step,
        .failure = &death.failure,
        .diagnosis = &death.diagnosis,
        .last_steps = is_saved ? artifact->last_steps : NULL,
        .repro_command = repeat,
        .for_explain = true};
    if (explanation->format == AS_JSON) {
        report_print_death_json(&report, stdout);
    } else if (explanation->format == AS_MERMAID) {
        explain_as_mermaid(subject,
                           is_saved ? artifact_description(artifact, message)
                                    : death_describe(&death, message),
                           NULL, stdout);
    } else if (is_saved) {
        death_print(artifact, &death, implementation, stdout);
        printf("\nTo see the whole run: %s --trace -\n", repeat);
    } else {
        printf("%s, seed %" PRIu64 ": %s (%s)\n", input_name(subject->path),
               report.seed, death_describe(&death, message), implementation);
        death_print_diagnosis(&death, stdout);
        printf("To see the steps before it: %s --trace -\n", repeat);
    }
    death_clear(&death);
    free(implementation);
    free(repeat);
    return is_saved ? EXIT_AS_EXPECTED : EXIT_BROKEN;
}

static enum exit_code cmd_explain(const struct command_line *line)
{
    struct explanation *explanation = line->values;
    struct subject *subject = &explanation->subject;
    if (explanation->step > 0 &&
        (explanation->format != AS_TEXT || explanation->when)) {
        options_usage_error("explain", "--step cannot be combined with --json, "
                                       "--format or --when");
        return EXIT_BAD_INPUT;
    }
    explanation->base.run = explain;
    subject->runner.reports_death = true;
    enum exit_code code = subject_read(subject, line);
    if (code == EXIT_AS_EXPECTED) {
        if (explanation->step > 0) {
            code = explain_step(subject, explanation->step, explanation->all);
        } else if (isolation_is_needed_for(&subject->artifact,
                                           &subject->runner)) {
            code = explain_in_child(explanation);
        } else {
            code = explain(&explanation->base);
        }
        fflush(stdout);
        origin_print(origin_of_subject(subject, "explain"),
                     explanation->format == AS_TEXT ? stdout : stderr);
    }
    subject_clear(subject);
    sim_remarks_clear(&explanation->remarks);
    sim_expectations_clear(&explanation->expectations);
    sim_tables_clear(&explanation->tables);
    return code;
}

extern const struct help_section explain_page[];

const struct help_page help_explain = {
    .name = "explain",
    .purpose = "show the few steps that led to a failure",
    .run = cmd_explain,
    .usage = "FAILURE | FILE",
    .options = options,
    .size = sizeof(struct explanation),
    .operands = OPERANDS_SCENARIOS,
    .needs = "exactly one failure or scenario file",
    .needs_one = true,
    .sections = explain_page,
};
