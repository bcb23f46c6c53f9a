/* Prints what went wrong in a run, apart from its expectations: a violation
 * with its tables, a broken contract, or a second run that differed. */
#include <inttypes.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/grid.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/why/tables.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/report/report.h"
#include "tools/command/report/report_screen.h"
#include "tools/command/report/wording.h"
#include "tools/command/triage/diagnosis/diagnosis.h"

#define INDENT 4u

unsigned report_decimals(const struct report *report)
{
    return report->tables != NULL && report->tables->decimals > 0
               ? report->tables->decimals
               : SIM_USUAL_DECIMALS;
}

static void print_headline(const struct sim_run_result *result, FILE *out)
{
    fputs("\n  ", out);
    terminal_print(out, TERMINAL_BAD,
                   result->headline[0] != '\0'
                       ? result->headline
                       : "The contract between node and simulator was broken");
    fputc('\n', out);
}

void report_print_violation(const struct report *report, FILE *out)
{
    const struct sim_violation *violation = &report->outcome->result.violation;
    const char *title = sim_property_title(violation->property);
    const char *details = violation->text + violation->details_at;
    /* A history is checked at the end, so that step says nothing. */
    char *opening =
        violation->property == SIM_LINEARIZABILITY
            ? sim_format("%s was violated.", title)
            : sim_format(
                  "%s was violated in step %" PRIu64 ", at %s.", title,
                  violation->step,
                  sim_instant(violation->time_us, report_decimals(report))
                      .text);
    terminal_wrap(out, opening, INDENT, terminal_width(out));
    free(opening);

    if (report->tables != NULL &&
        sim_grid_rows(&report->tables->parts[SIM_TABLES_OPERATIONS]) > 0) {
        wording_print_table(&report->tables->parts[SIM_TABLES_OPERATIONS], out);
    } else if (violation->property == SIM_CLIENT_PROGRAMS) {
        /* The program's own words stay as they are. */
        terminal_wrap(out, details, INDENT, terminal_width(out));
    } else {
        wording_print(details, INDENT, out);
    }
}

/* The timeline takes the place of the table of events. */
static void print_tables(const struct report *report, FILE *out)
{
    for (size_t part = 0;
         report->tables != NULL && part < SIM_TABLES_PART_COUNT; part++) {
        if (part != SIM_TABLES_OPERATIONS &&
            (part != SIM_TABLES_EVENTS || report->timeline == NULL)) {
            wording_print_table(&report->tables->parts[part], out);
        }
    }
}

static void print_difference(FILE *out, const struct report *report,
                             unsigned width)
{
    if (report->difference != NULL) {
        report_print_difference(report, width, out);
    } else if (report->differs) {
        fputc('\n', out);
        terminal_wrap(out,
                      "The same scenario and seed, run a second time, "
                      "ended differently. A run must be "
                      "reproducible: the node or the simulator depends on "
                      "something besides the scenario and the seed.",
                      2, width);
    }

    struct sim_text reason = {0};
    if (report->differs) {
        guard_add_why_runs_differ(&reason);
    }
    if (reason.size > 0) {
        char *sentence = sim_format("The runs differ%s.", reason.bytes);
        terminal_wrap(out, sentence, 2, width);
        free(sentence);
    }
    free(reason.bytes);
}

/* Prints the last lines of a program, and where it has crashed or hung. */
static void print_notes(FILE *out, const struct report *report)
{
    struct diagnosis diagnosis = diagnosis_of_notes(
        report->options->simulation.node_type, &report->outcome->result);
    diagnosis_shorten_source(&diagnosis);
    diagnosis_print_statement(&diagnosis, out);
    diagnosis_print_shared(&diagnosis, out);
    const struct sim_run_result *result = &report->outcome->result;
    if (report->is_short && result->verdict == SIM_VERDICT_CONTRACT &&
        result->steps > 0 && diagnosis.statement.location.text == NULL) {
        fprintf(out, "  The run ended in step %" PRIu64 ", at %s.\n",
                result->steps, sim_time(result->time_us).text);
    }
    bool is_quoted =
        diagnosis.n_printed == 1 && diagnosis.printed->n_lines == 1 &&
        strstr(report->outcome->result.contract, diagnosis.printed->lines[0]) !=
            NULL;
    if (!is_quoted && report_exit_code(report) != EXIT_AS_EXPECTED) {
        const struct diagnosis shown = diagnosis_prefer_programs(diagnosis);
        bool is_of_program = shown.n_printed > 0 && shown.printed->program > 0;
        size_t of_node = shown.n_printed > 1 ? 1 : 3;
        diagnosis_print_printed(&shown, is_of_program ? SIZE_MAX : of_node,
                                out);
    }
    diagnosis_clear(&diagnosis);
}

void report_print_failure(const struct report *report, FILE *out)
{
    const struct sim_run_result *result = &report->outcome->result;
    if (result->verdict == SIM_VERDICT_CONTRACT) {
        print_headline(result, out);
        terminal_wrap(out, result->contract, INDENT, terminal_width(out));
    } else if (result->violated) {
        print_headline(result, out);
        report_print_violation(report, out);
        fprintf(out, "%*sCheck: %s\n", (int)INDENT, "", result->check);
        print_tables(report, out);
    }
    print_difference(out, report, terminal_width(out));
    print_notes(out, report);
}
