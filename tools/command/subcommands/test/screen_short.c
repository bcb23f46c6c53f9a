/* Prints the short verdict of `raftsim test`. A failed test begins with its
 * worst cause (defect), and ends with a list if there are several. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/scope.h"
#include "tools/command/search/plan/reasons.h"
#include "tools/command/search/plan/topics.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"

#define INDENT 4u /* Columns before a cause's details. */

/* Rows for a failure, a pass, and source shown mid-test. A terminal has 24. */
#define MAX_FAILURE_ROWS 23u
#define MAX_PASS_ROWS 22u
#define PREVIEW_SOURCE_ROWS 16u

struct screen {
    const struct test_verdict *verdict;
    const char *program; /* raftsim's name, as typed. */
    bool is_quiet; /* Print only what prevents a pass, and the last line. */
    struct test_last_line end; /* The closing PASSED or FAILED line. */
};

/* --- causes --------------------------------------------------------------- */

static void print_title(const struct finding *cause, FILE *out)
{
    const struct test_label *label = &test_labels[finding_shown_result(cause)];
    terminal_print(out, label->style, label->word);
    fputs(": ", out);
    terminal_hang(out, TERMINAL_TITLE, finding_title(cause),
                  (unsigned)strlen(label->word) + 2, terminal_width(out));
}

/* A finding of a client program ends its run, and so hides rarer ones. */
static void print_runs(const struct screen *screen, const struct finding *cause,
                       unsigned indent, FILE *out)
{
    uint64_t runs = 0;
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        runs += test_cause_runs(screen->verdict, cause, topic);
    }
    if (runs > 1 &&
        strcmp(cause->id.what, sim_property_name(SIM_CLIENT_PROGRAMS)) == 0) {
        fprintf(out, "%*sSeen in %s\n", (int)indent, "",
                sim_count(runs, "run").text);
    }
}

static void print_faults(const struct finding *cause, unsigned indent,
                         FILE *out)
{
    if (cause->example.faults != NULL) {
        fprintf(out, "%*sFaults: %s\n", (int)indent, "", cause->example.faults);
    }
}

static void print_repeat(const struct screen *screen,
                         const struct finding *cause, unsigned indent,
                         FILE *out)
{
    char *command =
        test_repeat_command(screen->verdict, cause, screen->program);
    if (command != NULL) {
        fprintf(out, "%*sRepeat: %s\n", (int)indent, "", command);
    }
    free(command);
}

static const char *label_of(const struct diagnosis_statement *statement)
{
    if (statement->kind == SIM_STATE_CHANGE_RESPONSE) {
        return "Answered at";
    }
    /* The place of a lost change is its write. */
    return diagnosis_is_symptom(statement) && !statement->was_lost ? "Shows at"
                                                                   : "At";
}

/* Prints a cause without source; `shows_text` adds its description. */
static void print_briefly(const struct screen *screen,
                          const struct finding *cause, bool shows_text,
                          FILE *out)
{
    const struct finding_example *example = &cause->example;
    const struct diagnosis_location *location =
        diagnosis_first_location(&example->run.diagnosis);
    print_title(cause, out);
    if (shows_text) {
        test_print_description(cause, out);
        known_print_standing(cause, INDENT, out);
        test_print_waiver(cause, out);
    }
    if (example->run.diagnosis.doubt != NULL) {
        terminal_wrap(out, example->run.diagnosis.doubt, INDENT,
                      terminal_width(out));
    } else if (location != NULL) {
        const struct diagnosis_frame *frame = location->frames;
        fprintf(out, "%*s%s %s%s%s\n", INDENT, "",
                label_of(&example->run.diagnosis.statement), frame->file,
                frame->line > 0 ? "" : ", in ",
                frame->line > 0 ? diagnosis_line_suffix(frame).text
                                : frame->function);
    }
    print_runs(screen, cause, INDENT, out);
    print_faults(cause, INDENT, out);
    print_repeat(screen, cause, INDENT, out);
    if (example->run.saved_path != NULL) {
        /* A test that fails prints its causes before it shrinks them. */
        fprintf(out, "%*sSaved in %s\n", INDENT, "",
                test_n_failing_causes(screen->verdict) == 0
                    ? test_file_to_examine(example)
                    : example->run.saved_path);
    }
}

/* Names the Raft, if the last line has no room for that. */
static void print_raft_name(const struct screen *screen, FILE *out)
{
    const struct test_verdict *verdict = screen->verdict;
    if (screen->end.names_raft) {
        return;
    }
    char *node = implementation_describe(verdict->node, NULL);
    char *all = implementation_describe(verdict->node, &verdict->substituted);
    const char *rest = all + strlen(node);
    fprintf(out, "Tested: %s\n", node);
    if (rest[0] != '\0') {
        terminal_wrap(out, rest + strspn(rest, ", "), INDENT,
                      terminal_width(out));
    }
    free(all);
    free(node);
}

/* --- a test that failed --------------------------------------------------- */

/* Returns the first cause for which the test fails. There has to be one. */
static const struct finding *worst_cause(const struct test_verdict *verdict)
{
    const struct finding *finding = verdict->findings.items;
    while (!test_is_cause(verdict, finding) || !finding->fails) {
        finding++;
    }
    return finding;
}

/* Prints one line on how many causes besides the worst were shrunk. */
static void print_others_shrunk(const struct test_verdict *verdict,
                                const struct finding *worst, FILE *out)
{
    size_t n_shrunk = 0;
    size_t n_cut_short = 0;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *other = &verdict->findings.items[i];
        if (other != worst) {
            n_shrunk += other->example.shrunk != NULL;
            n_cut_short += other->example.shrinking.is_out_of_time;
        }
    }
    if (n_shrunk > 0) {
        fprintf(out, "Other causes: %zu shrunk into the subfolder shrunk/%s",
                n_shrunk, n_cut_short > 0 ? "; " : ".\n");
    }
    if (n_cut_short > 0) {
        fprintf(out, "%sshrinking %zu was cut short.\n",
                n_shrunk > 0 ? "" : "Other causes: ", n_cut_short);
    }
}

/* Prints one line if a shrunk scenario may pass with its defect still there. */
static void print_fragile_shrunk(const struct test_verdict *verdict, FILE *out)
{
    size_t count = 0;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding_example *example =
            &verdict->findings.items[i].example;
        count += example->shrunk != NULL && example->shrinking.needs_timing;
    }
    if (count > 0) {
        fprintf(
            out,
            "%s may depend on the nodes' random numbers; keep the saved %s.\n",
            sim_count(count, "shrunk file").text, count > 1 ? "ones" : "one");
    }
}

/* Prints the cause's web page, the commands to run next, and the last line. */
static void print_next_steps(const struct screen *screen,
                             const struct finding *cause, FILE *out)
{
    const struct finding_example *example = &cause->example;
    if (example->page != NULL) {
        fprintf(out, "Drawn in %s\n", example->page);
    }
    if (example->run.saved_path != NULL && example->shrinking.is_out_of_time) {
        char *command = test_command_for(screen->verdict, example,
                                         screen->program, "shrink");
        fprintf(out, "To shrink it further: %s -o smaller.json\n", command);
        free(command);
    }
    if (example->run.saved_path != NULL) {
        char *command =
            test_next_command(screen->verdict, cause, screen->program);
        fprintf(out, "Next: %s\n", command);
        free(command);
    }
    test_print_last_line(&screen->end, out);
}

/* Prints a cause with `source_rows` rows of its source. 0 leaves out that, and
 * the tables of a stall. */
static void print_fully(const struct screen *screen,
                        const struct finding *cause, size_t source_rows,
                        FILE *out)
{
    print_title(cause, out);
    test_print_description(cause, out);
    known_print_standing(cause, INDENT, out);
    test_print_waiver(cause, out);
    if (source_rows > 0) {
        test_print_source(&cause->example.run.diagnosis, source_rows, out);
        test_print_tables(cause, out);
    }
    fputc('\n', out);
    print_runs(screen, cause, 0, out);
    print_faults(cause, 0, out);
    print_repeat(screen, cause, 0, out);
    if (cause->example.run.saved_path != NULL) {
        fprintf(out, "Saved in %s\n", cause->example.run.saved_path);
    }
}

/* Prints what the causes of a failed test are about, and rest on. */
static void print_conditions(const struct screen *screen, FILE *out)
{
    struct sim_text text = {0};
    print_raft_name(screen, out);
    implementation_print_guesses(&screen->verdict->guesses, out);
    test_add_shards(&text, screen->verdict);
    test_print_paragraph(&text, 0, out);
}

/* Returns the rows that the screen leaves for the source. They must not depend
 * on the result of shrinking, which comes later. */
static size_t source_rows_for(const struct screen *screen,
                              const struct finding *cause)
{
    struct finding plain = *cause;
    struct output_capture capture;
    plain.example.page = NULL;
    plain.example.shrinking.is_out_of_time =
        failure_unshrinkable(&cause->id, false) == NULL;
    /* This is as long as the path of a shrunk file. */
    plain.example.shrunk =
        cause->example.run.saved_path != NULL
            ? sim_format("shrunk/%s", cause->example.run.saved_path)
            : NULL;
    output_capture_begin(&capture);
    print_fully(screen, &plain, 0, capture.file);
    print_conditions(screen, capture.file);
    print_next_steps(screen, &plain, capture.file);
    size_t rows = test_count_rows(&capture);
    rows += test_n_failing_causes(screen->verdict) > 1; /* for the others */
    free(plain.example.shrunk);
    return rows < MAX_FAILURE_ROWS ? MAX_FAILURE_ROWS - rows : 1;
}

void test_print_preview(const struct test_verdict *verdict,
                        const struct finding *cause, const char *program,
                        FILE *out)
{
    const struct screen screen = {.verdict = verdict, .program = program};
    struct finding unsaved = *cause;
    unsaved.example.run.saved_path = NULL;
    print_fully(&screen, &unsaved, PREVIEW_SOURCE_ROWS, out);
}

/* Returns whether the list of causes says all that there is to say of it. */
static bool is_only_listed(const struct finding *cause)
{
    return cause->is_allowed || cause->is_skipped;
}

static void print_failed_test(const struct screen *screen, FILE *out)
{
    const struct test_verdict *verdict = screen->verdict;
    const struct finding *worst = worst_cause(verdict);
    bool has_others = false;
    print_fully(screen, worst, source_rows_for(screen, worst), out);
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (finding != worst && test_is_cause(verdict, finding) &&
            (finding->fails ||
             (!screen->is_quiet && !is_only_listed(finding)))) {
            fputc('\n', out);
            print_briefly(screen, finding, true, out);
            has_others = true;
        }
    }
    fputs(has_others ? "\n" : "", out);
    known_print_notes(&verdict->findings, out);
    print_conditions(screen, out);
}

static size_t count_listed(const struct screen *screen)
{
    const struct test_verdict *verdict = screen->verdict;
    size_t count = 0;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        count += test_is_cause(verdict, finding) &&
                 (finding->fails || !screen->is_quiet);
    }
    return count;
}

/* --- a test that did not fail --------------------------------------------- */

static bool topic_held(const struct test_verdict *verdict, uint32_t topic)
{
    enum test_result result = test_topic_result(verdict, topic);
    return test_topics[topic].kind != TOPIC_FOLLOW_UP && result == TEST_PASSED;
}

/* The row of topics names only those that any reader knows. */
static void print_topics(const struct test_verdict *verdict, FILE *out)
{
    static const char *const plain[] = {"elections", "replication",
                                        "partitions", "crashes"};
    struct strvec names = {0};
    uint64_t count = 0;
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        count += topic_held(verdict, topic);
        for (size_t i = 0; i < sizeof plain / sizeof *plain; i++) {
            if (strcmp(plain[i], test_topics[topic].name) == 0 &&
                topic_held(verdict, topic)) {
                strvec_add(&names, "%s", plain[i]);
            }
        }
    }
    if (count > names.count) {
        strvec_add(&names, "%s",
                   sim_count(count - names.count,
                             names.count > 0 ? "more topic" : "topic")
                       .text);
    }

    struct sim_text text = {0};
    strvec_enumerate(&text, &names);
    const char *label = "Passed";
    test_print_row(&label, &text, out);
    if (test_topic_result(verdict, test_topic_of(TOPIC_SINGLE_FAULTS)) ==
        TEST_PASSED) {
        test_add_single_faults(&text, verdict);
        test_print_row(&label, &text, out);
    }
    strvec_free(&names);
}

/* Prints the first `max_shown` causes that are not only listed, and counts the
 * rest. Returns whether any is only listed. */
static bool print_harmless_causes(const struct screen *screen, size_t max_shown,
                                  bool shows_texts, FILE *out)
{
    const struct test_verdict *verdict = screen->verdict;
    size_t count = 0;
    bool needs_list = false;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        const struct finding *finding = &verdict->findings.items[i];
        if (!test_is_cause(verdict, finding)) {
            continue;
        }
        needs_list = needs_list || is_only_listed(finding);
        if (!is_only_listed(finding) && ++count <= max_shown) {
            print_briefly(screen, finding, shows_texts, out);
        }
    }
    if (count > max_shown) {
        fprintf(
            out, "-v shows %s that did not fail the test.\n",
            sim_count(count - max_shown, max_shown > 0 ? "more cause" : "cause")
                .text);
    }
    return needs_list;
}

/* `brevity` 0 prints all; 1 drops the causes' descriptions, and each further
 * step one more cause. */
static void print_not_failed(const struct screen *screen, size_t brevity,
                             FILE *out)
{
    const struct test_verdict *verdict = screen->verdict;
    struct sim_text text = {0};
    bool needs_list = false;
    print_raft_name(screen, out);
    if (!screen->is_quiet) {
        needs_list = print_harmless_causes(
            screen, verdict->findings.count - (brevity > 1 ? brevity - 1 : 0),
            brevity == 0, out);
        if (!test_verdict_is_undecided(verdict)) {
            print_topics(verdict, out);
            test_print_held_properties(verdict, out);
            test_print_line_coverage(&verdict->lines, true, out);
            test_print_scope_briefly(verdict, out);
        }
        implementation_print_guesses(&verdict->guesses, out);
        test_add_shards(&text, verdict);
        test_print_paragraph(&text, 0, out);
    }
    known_print_notes(&verdict->findings, out);
    test_add_why_undecided(&text, verdict);
    test_print_paragraph(&text, 0, out);
    if (needs_list) {
        test_print_list(verdict, false, out);
    }
    test_print_last_line(&screen->end, out);
}

static size_t fitting_brevity(const struct screen *screen)
{
    size_t brevity = 0;
    for (; brevity < screen->verdict->findings.count + 1; brevity++) {
        struct output_capture capture;
        output_capture_begin(&capture);
        print_not_failed(screen, brevity, capture.file);
        if (test_count_rows(&capture) <= MAX_PASS_ROWS) {
            break;
        }
    }
    return brevity;
}

void test_print_short_causes(const struct test_verdict *verdict,
                             const char *program, bool is_quiet, FILE *out)
{
    struct screen screen = {verdict, program, is_quiet,
                            test_last_line_of(verdict, terminal_width(out))};
    if (test_n_failing_causes(verdict) > 0) {
        print_failed_test(&screen, out);
    }
    test_last_line_clear(&screen.end);
}

void test_print_short_rest(const struct test_verdict *verdict,
                           const char *program, bool is_quiet, FILE *out)
{
    struct screen screen = {verdict, program, is_quiet,
                            test_last_line_of(verdict, terminal_width(out))};
    if (test_n_failing_causes(verdict) > 0) {
        print_others_shrunk(verdict, worst_cause(verdict), out);
        print_fragile_shrunk(verdict, out);
        if (count_listed(&screen) > 1) {
            test_print_list(verdict, is_quiet, out);
        }
        print_next_steps(&screen, worst_cause(verdict), out);
    } else {
        print_not_failed(&screen, fitting_brevity(&screen), out);
    }
    test_last_line_clear(&screen.end);
}
