/* Prints the short report of a run, in one layout for a pass and a failure: its
 * title, its timeline, the properties, what went wrong, its expectations, its
 * warnings and the verdict.
 *
 * A pass aims at one screen. What the user wrote comes first, even if it takes
 * more: the expectations, the scripted faults and the warnings about those. So
 * do the elections. The other warnings get their rows next, then the other
 * events, and the scenario's description gets what is left. What went wrong
 * comes on top of that, so a failure shows all that a pass would. */
#include "tools/command/report/report_screen.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/remarks.h"
#include "sim/checks/expect/listing.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/tables.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/screenful.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/timeline.h"
#include "tools/command/report/wording.h"

#define COLUMNS 80u

/* A shortened name keeps at least this many bytes. */
#define MIN_NAME_SIZE 16u

/* The heading of the warnings, and the line that counts those left out. */
#define WARNING_FRAME_ROWS 2u

/* The warnings about the scenario itself are not cut below this many rows. */
#define MAX_OWN_WARNING_ROWS 6u

/* The timeline of a failure gets at least this many rows. */
#define FAILURE_TIMELINE_ROWS 16u

typedef void printer(const struct report *report, FILE *out);

/* Returns what `print` prints, to be freed. */
static char *text_of(printer *print, const struct report *report)
{
    struct output_capture capture;
    output_capture_begin(&capture);
    print(report, capture.file);
    return output_capture_end(&capture);
}

static unsigned rows_of(printer *print, const struct report *report)
{
    char *text = text_of(print, report);
    unsigned rows = screenful_rows(text, COLUMNS);
    free(text);
    return rows;
}

/* Returns the name, to be freed. If it does not fit beside `taken` columns,
 * "..." replaces its beginning. */
static char *shorten(const char *name, size_t taken)
{
    size_t room = COLUMNS - sim_min(taken, COLUMNS - MIN_NAME_SIZE);
    if (strlen(name) <= room) {
        return sim_strdup(name);
    }
    const char *rest = name + strlen(name) - (room - strlen("..."));
    while (((unsigned char)*rest & 0xc0u) == 0x80u) {
        rest++;
    }
    return sim_format("...%s", rest);
}

/* It names the Raft only if there is room, because the verdict does so too. */
static void print_title(const struct report *report, FILE *out)
{
    struct sim_phrase seed =
        sim_phrase(", seed %" PRIu64, report->outcome->result.seed);
    char *operand = shipped_operand(report->path);
    char *name = shorten(input_name(operand), strlen(seed.text));
    char *raft = implementation_describe(report->options->node, NULL);
    terminal_print(out, TERMINAL_TITLE, name);
    fputs(seed.text, out);
    if (strlen(name) + strlen(seed.text) + strlen(" ()") + strlen(raft) <=
        COLUMNS) {
        fprintf(out, " (%s)", raft);
    }
    fputc('\n', out);
    free(raft);
    free(name);
    free(operand);
}

void report_print_description(const struct report *report, FILE *out)
{
    const char *description = report->scenario->description;
    const char *name = input_name(report->path);
    const char *slash = strrchr(name, '/');
    /* A scenario without one has the name of its file in that place. */
    if (description != NULL && description[0] != '\0' &&
        strcmp(description, slash != NULL ? slash + 1 : name) != 0) {
        terminal_wrap(out, description, 2, terminal_width(out));
    }
}

static void end_timeline(const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    struct sim_traits traits =
        sim_traits_of(report->options->simulation.node_type);
    struct sim_text text = {0};
    sim_text_add(&text, "the run of %s ends",
                 sim_count(report->scenario->nodes, "node").text);
    if (!traits.hides_commits) {
        sim_text_add(&text, ", with %s %s committed",
                     sim_with_commas(result->commits).text,
                     result->commits == 1 ? "entry" : "entries");
    } else if (result->proposals > 0) {
        sim_text_add(&text, ", with %s answered",
                     sim_count(result->proposals_answered, "command").text);
    }
    timeline_end(report->timeline, result->time_us, text.bytes,
                 result->violated || result->verdict == SIM_VERDICT_CONTRACT);
    free(text.bytes);
}

static void keep_events_before_failures(const struct report *report)
{
    const struct sim_expectations *list = report->expectations;
    const struct sim_run_result *result = &report->outcome->result;
    if (result->violated || result->verdict == SIM_VERDICT_CONTRACT) {
        timeline_keep_before(report->timeline, result->time_us);
    }
    if (report->tables != NULL && report->tables->focus_us > 0) {
        timeline_keep_before(report->timeline, report->tables->focus_us);
    }
    for (uint32_t i = 0; i < result->n_breaches; i++) {
        timeline_keep_before(report->timeline, result->breaches[i].time_us);
    }
    for (size_t i = 0; list != NULL && i < list->count; i++) {
        const struct sim_expectation *item = &list->items[i];
        if (item->result == SIM_EXPECTATION_MISSED) {
            timeline_keep_before(report->timeline,
                                 item->missed_us > 0
                                     ? item->missed_us
                                     : report->scenario->duration_us);
        }
    }
}

static void print_checks(const struct report *report, FILE *out)
{
    const struct sim_run_result *result = &report->outcome->result;
    report_print_main_properties(report, out);
    fprintf(out, "  %-*s%016" PRIx64 "\n", REPORT_LABEL_WIDTH, "hash",
            result->hash);
    if (report->twice) {
        fprintf(out, "  %-*srun twice, identical %s\n", REPORT_LABEL_WIDTH,
                "double check",
                result->verdict == SIM_VERDICT_RUNNING
                    ? "up to the interruption"
                    : "in every step");
    }
    fputs("  The same seed gives this run and this hash. --details "
          "prints more.\n",
          out);
}

/* --- warnings ------------------------------------------------------------- */

static void print_note(const char *label, const char *text, FILE *out)
{
    char *note = sim_format("%s: %s", label, text);
    fputs("  ", out);
    terminal_hang(out, TERMINAL_PLAIN, note, 4, COLUMNS);
    free(note);
}

static void print_guesses(const struct strvec *guesses, FILE *out)
{
    struct strvec sorted = {0};
    program_join_guesses(&sorted, guesses);
    for (size_t i = 0; i < sorted.count; i++) {
        print_note("Remark", sorted.items[i], out);
    }
    strvec_free(&sorted);
}

static void print_remark(const struct report *report,
                         const struct sim_remark *remark, FILE *out)
{
    struct sim_phrase label = wording_of_pointer(remark->pointer);
    const struct sim_phrase place = report_place(report, remark->pointer);
    if (place.text[0] != '\0') {
        label = sim_phrase("%s (%s)", label.text, place.text);
    }
    print_note(label.text, remark->text, out);
}

static void print_remarks(const struct report *report,
                          enum sim_remark_weight weight, FILE *out)
{
    for (size_t i = 0; i < report->remarks->count; i++) {
        const struct sim_remark *remark = &report->remarks->items[i];
        if (sim_remark_weight(remark->kind) == weight &&
            remark->kind != SIM_REMARK_LEFT_OUT &&
            !report_lists_as_unchecked(report, remark->pointer)) {
            print_remark(report, remark, out);
        }
    }
}

static void print_left_out(const struct report *report, FILE *out)
{
    unsigned count = 0;
    for (size_t i = 0; i < report->remarks->count; i++) {
        count += report->remarks->items[i].kind == SIM_REMARK_LEFT_OUT ? 1 : 0;
    }
    if (count > 0) {
        fprintf(out, "  This run leaves out %u of the scenario's %s.\n", count,
                sim_count(report->scenario->n_nemeses, "random fault").text);
    }
}

/* Prints the warnings about what the scenario has asked for. */
static void print_own_warnings(const struct report *report, FILE *out)
{
    const struct sim_node_type *type = report->options->simulation.node_type;
    const struct sim_run_result *result = &report->outcome->result;
    if (sim_scenario_lacks(report->scenario, type) != 0) {
        char *lacks = text_of(report_print_missing_features, report);
        char *sentence = sim_format("The node %s", lacks);
        terminal_wrap(out, sentence, 2, COLUMNS);
        free(sentence);
        free(lacks);
    }
    if (result->overloaded_waits > 0) {
        fputs("  The load was too high to check that the cluster makes "
              "progress.\n",
              out);
    }
    print_remarks(report, SIM_REMARK_FAILS, out);
    print_remarks(report, SIM_REMARK_MAY_FAIL, out);
    print_remarks(report, SIM_REMARK_NEVER_FAILS, out);
}

/* The most important come first, because the end may be cut off. */
static void print_warnings(const struct report *report, FILE *out)
{
    print_own_warnings(report, out);
    print_guesses(program_guesses(report->options->simulation.node_type), out);
    if (report->options->simulation.checks) {
        report_print_scope(report, out);
    }
    print_left_out(report, out);
}

static void remove_empty_lines(char *text)
{
    char *end = text;
    for (const char *at = text; *at != '\0'; at++) {
        if (*at != '\n' || (end > text && end[-1] != '\n')) {
            *end++ = *at;
        }
    }
    *end = '\0';
}

/* Returns the warnings with their heading in `max_rows`, to be freed. */
static char *fit_warnings(const struct report *report, unsigned max_rows)
{
    char *all = text_of(print_warnings, report);
    remove_empty_lines(all);
    unsigned rows = screenful_rows(all, COLUMNS);
    struct sim_text text = {0};
    sim_text_put(&text, rows > 0 ? "Caveats:\n" : "");
    if (rows < max_rows) {
        sim_text_put(&text, all);
    } else {
        size_t size = screenful_prefix(all, COLUMNS, max_rows - 2);
        sim_text_add(&text, "%.*s  ... %s%s, which --details prints\n",
                     (int)size, all, size > 0 ? "and " : "",
                     sim_count(screenful_rows(all + size, COLUMNS),
                               size > 0 ? "more line" : "line")
                         .text);
    }
    free(all);
    return text.bytes;
}

/* --- the screen ----------------------------------------------------------- */

static void print_verdict(const struct report *report, FILE *out)
{
    struct runner_options options = *report->options;
    char *verdict = text_of(report_print_verdict, report);
    char *node = NULL;
    if (!node_is_builtin(options.node)) {
        size_t taken = strlen(verdict);
        node = shorten(options.node, taken + strlen(" (--node '')"));
        options.node = node;
    }
    report_print_verdict(report, out);
    report_end_verdict(&options, out);
    free(node);
    free(verdict);
}

static unsigned rows_left(unsigned rows, unsigned taken)
{
    return rows > taken ? rows - taken : 0;
}

/* Prints only what went wrong, for -q. */
static void print_quietly(const struct report *report, FILE *out)
{
    print_title(report, out);
    report_print_failure(report, out);
    report_print_expectations(report, out);
    if (report_fails_strict(report)) {
        report_print_remarks(report->remarks, report->source, out);
    }
    if (!report->is_allowed) {
        print_guesses(program_guesses(report->options->simulation.node_type),
                      out);
    }
}

static void print_fully(const struct report *report, FILE *out)
{
    end_timeline(report);
    keep_events_before_failures(report);
    /* The title and the verdict each have an empty line beside them. */
    unsigned taken = rows_of(print_title, report) +
                     rows_of(print_checks, report) +
                     rows_of(report_print_expectations, report) +
                     rows_of(print_verdict, report) + 2;
    unsigned reserved = timeline_least_rows(report->timeline);
    unsigned own_warnings = (unsigned)sim_min(
        rows_of(print_own_warnings, report), MAX_OWN_WARNING_ROWS);
    unsigned free_rows = rows_left(SCREENFUL_ROWS, taken);
    char *warnings = fit_warnings(
        report, (unsigned)sim_max(own_warnings + WARNING_FRAME_ROWS,
                                  rows_left(free_rows, reserved)));
    unsigned rows = (unsigned)sim_max(
        reserved, rows_left(free_rows, screenful_rows(warnings, COLUMNS)));
    if (report_has_failed(report)) {
        rows = (unsigned)sim_max(rows, FAILURE_TIMELINE_ROWS);
    }

    print_title(report, out);
    if (timeline_rows(report->timeline) +
            rows_of(report_print_description, report) <=
        rows) {
        report_print_description(report, out);
    }
    fputc('\n', out);
    timeline_print(report->timeline, rows, report_decimals(report), out);
    /* A node that fails before its first step has had nothing checked. */
    bool has_begun =
        report->outcome->result.steps > 0 || !report_has_failed(report);
    if (has_begun) {
        print_checks(report, out);
    }
    if (report_has_failed(report)) {
        report_print_failure(report, out);
    }
    if (has_begun) {
        report_print_expectations(report, out);
    }
    fputs(warnings, out);
    free(warnings);
}

void report_print_screen(const struct report *report, FILE *out)
{
    if (report->timeline != NULL) {
        print_fully(report, out);
    } else {
        print_quietly(report, out);
    }
    report_print_coverage(report, out);
    report_print_commands(report, out);
    print_verdict(report, out);
}
