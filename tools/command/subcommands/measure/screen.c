/* Prints `raftsim measure`'s table for each quantity (such as latency), with a
 * row for each Raft and choice of settings (keys), and then the failures. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/grid.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/measure/measure.h"
#include "tools/command/triage/failure/failure.h"

/* The most kinds of failure that are printed, for all rows together. */
#define MAX_SHOWN_FAILURES 10u

static const struct column {
    enum statistic statistic;
    const char *heading;
} columns[] = {
    {STATISTIC_MEDIAN, "median"},
    {STATISTIC_P99, "99%"},
    {STATISTIC_WORST, "worst"},
    {STATISTIC_MEAN, "mean"},
};

#define N_COLUMNS (sizeof columns / sizeof *columns)

static void print_and_free(char *line, FILE *out)
{
    terminal_make_plain(line, TERMINAL_ONE_LINE);
    fprintf(out, "%s\n", line);
    free(line);
}

static void add_key_cells(struct grid *grid,
                          const struct measurement *measurement,
                          const struct row *row, bool all_columns)
{
    struct strvec keys = measure_label_cells(measurement, row, all_columns);
    for (size_t i = 0; i < keys.count; i++) {
        terminal_make_plain((char *)keys.items[i], TERMINAL_ONE_LINE);
        grid_add(grid, "%s", keys.items[i]);
    }
    strvec_free(&keys);
}

static struct grid *new_table(const struct measurement *measurement,
                              size_t quantity)
{
    struct strvec heads = measure_label_cells(measurement, NULL, false);
    for (size_t i = 0; i < N_COLUMNS; i++) {
        strvec_add(&heads, ">%s", columns[i].heading);
        if (columns[i].statistic == STATISTIC_MEDIAN) {
            strvec_add(&heads, ">95%% interval");
        }
        if (measure_has_baseline(measurement, quantity, columns[i].statistic)) {
            strvec_add(&heads, ">(%s)", measurement->baseline_name);
        }
    }
    if (quantity < SIM_SAMPLED_COUNT) {
        strvec_add(&heads, ">censored");
    }
    struct grid *grid = grid_new(heads.items, heads.count);
    strvec_free(&heads);
    return grid;
}

static void add_estimates(struct grid *grid,
                          const struct measurement *measurement,
                          const struct row *row, size_t quantity)
{
    const struct summary *summary = &row->summaries[quantity];
    for (size_t i = 0; i < N_COLUMNS; i++) {
        enum statistic statistic = columns[i].statistic;
        grid_add(grid, "%s",
                 format_rounded(summary->estimates[statistic]).text);
        if (statistic == STATISTIC_MEDIAN) {
            grid_add(grid, "%s", format_interval(summary->estimates).text);
        }
        if (measure_has_baseline(measurement, quantity, statistic)) {
            grid_add(grid, "(%s)",
                     format_rounded(row->baseline[quantity][statistic]).text);
        }
    }
    if (quantity < SIM_SAMPLED_COUNT) {
        grid_add(grid, "%" PRIu64 "/%" PRIu64, summary->n_censored,
                 summary->n_samples);
    }
}

static void print_quantity(const struct measurement *measurement,
                           size_t quantity, FILE *out)
{
    terminal_print(out, TERMINAL_TITLE, quantities[quantity].title);
    if (!measure_has_samples(measurement, quantity)) {
        fprintf(out, "\nnone: %s\n\n", quantities[quantity].if_none);
        return;
    }
    fputc('\n', out);
    struct grid *grid = new_table(measurement, quantity);
    for (size_t i = 0; i < measurement->n_rows; i++) {
        add_key_cells(grid, measurement, &measurement->rows[i], false);
        add_estimates(grid, measurement, &measurement->rows[i], quantity);
    }
    grid_finish(grid, false, out);
}

static void print_run_counts(const struct measurement *measurement, FILE *out)
{
    struct strvec heads = measure_label_cells(measurement, NULL, true);
    strvec_add(&heads, ">runs");
    strvec_add(&heads, ">not recovered");
    strvec_add(&heads, ">failed");
    strvec_add(&heads, ">worst seed");
    struct grid *grid = grid_new(heads.items, heads.count);
    for (size_t i = 0; i < measurement->n_rows; i++) {
        const struct row *row = &measurement->rows[i];
        size_t main_quantity = measure_main_quantity(row);
        add_key_cells(grid, measurement, row, true);
        grid_add(grid, "%" PRIu64, row->n_runs);
        grid_add(grid, "%" PRIu64, row->n_unrecovered);
        grid_add(grid, "%" PRIu64, row->n_failed);
        if (main_quantity < QUANTITY_COUNT) {
            grid_add(grid, "%" PRIu64,
                     row->summaries[main_quantity].worst_seed);
        } else {
            grid_add(grid, "-");
        }
    }
    terminal_print(out, TERMINAL_TITLE, "Runs");
    fputc('\n', out);
    grid_finish(grid, false, out);
    strvec_free(&heads);
}

static void print_footnotes(const struct measurement *measurement, FILE *out)
{
    bool has_bounds = false;
    for (size_t i = 0; i < measurement->n_rows; i++) {
        for (size_t k = 0; k < QUANTITY_COUNT; k++) {
            has_bounds =
                has_bounds || measurement->rows[i].summaries[k].n_censored > 0;
        }
    }
    if (has_bounds) {
        terminal_wrap(out,
                      "A censored wait was given up, or had not ended when its "
                      "run did. It counts as longer than it was seen to be; "
                      "'>' marks a figure that is therefore a lower bound.",
                      0, terminal_width(out));
    }
    if (measurement->baseline_source != NULL) {
        char *note = sim_format("(%s): %s", measurement->baseline_name,
                                measurement->baseline_source);
        terminal_wrap(out, note, 0, terminal_width(out));
        free(note);
    }
    for (size_t i = 0; i < measurement->nodes.count; i++) {
        char *lacks = measure_missing_features(measurement, i);
        if (lacks != NULL) {
            print_and_free(lacks, out);
        }
    }
}

/* Prints the command that shows the run with the longest wait of all rows. */
static void print_worst_run(const struct measurement *measurement, FILE *out)
{
    const struct row *worst = &measurement->rows[0];
    size_t main_quantity = measure_main_quantity(worst);
    for (size_t i = 1; i < measurement->n_rows; i++) {
        const struct row *row = &measurement->rows[i];
        size_t own = measure_main_quantity(row);
        if (own < main_quantity ||
            (own == main_quantity && main_quantity < SIM_SAMPLED_COUNT &&
             row->summaries[main_quantity].estimates[STATISTIC_WORST].value >
                 worst->summaries[main_quantity]
                     .estimates[STATISTIC_WORST]
                     .value)) {
            worst = row;
            main_quantity = own;
        }
    }
    if (main_quantity < SIM_SAMPLED_COUNT) {
        fputs("To see the worst run: ", out);
        print_and_free(
            measure_command(measurement, worst,
                            worst->summaries[main_quantity].worst_seed, true),
            out);
    }
}

static void print_failure(const struct measurement *measurement,
                          const struct row *row,
                          const struct row_failure *failure, FILE *out)
{
    char *label = measure_label(measurement, row);
    print_and_free(
        sim_format("%s: %s failed like seed %" PRIu64 ": %s", label,
                   sim_count(failure->count, "run").text, failure->first.seed,
                   wording_of_failure(&failure->first.id, NULL).text),
        out);
    fputs("  To reproduce it: ", out);
    print_and_free(
        measure_command(measurement, row, failure->first.seed, false), out);
    if (failure->first.saved_path != NULL) {
        print_and_free(sim_format("  Saved in: %s", failure->first.saved_path),
                       out);
    }
    free(label);
}

/* Prints the unmet expectations if `of_expectations`, else the other failures.
 * Returns `n_printed` plus their number, even beyond MAX_SHOWN_FAILURES. */
static size_t print_failures(const struct measurement *measurement,
                             bool of_expectations, size_t n_printed, FILE *out)
{
    for (size_t i = 0; i < measurement->n_rows; i++) {
        const struct row *row = &measurement->rows[i];
        for (size_t k = 0; k < row->n_failures; k++) {
            const struct row_failure *failure = &row->failures[k];
            if ((failure->first.id.type == FAILURE_EXPECTATION) ==
                    of_expectations &&
                n_printed++ < MAX_SHOWN_FAILURES) {
                print_failure(measurement, row, failure, out);
            }
        }
    }
    return n_printed;
}

static void print_ending(const struct measurement *measurement, FILE *out)
{
    uint64_t runs = 0;
    uint64_t failed = 0;
    for (size_t i = 0; i < measurement->n_rows; i++) {
        runs += measurement->rows[i].n_runs;
        failed += measurement->rows[i].n_failed;
    }
    fputs(failed > 0 ? "\n" : "", out);
    size_t grave = print_failures(measurement, false, 0, out);
    size_t all_columns = print_failures(measurement, true, grave, out);
    if (all_columns > MAX_SHOWN_FAILURES) {
        fprintf(out, "... and %zu more, which --json and --html list\n",
                all_columns - MAX_SHOWN_FAILURES);
    }
    if (all_columns > grave) {
        fputs("To measure without the scenario's expectations, add --set "
              "expect=null.\n",
              out);
    }
    if (measurement->end != DRIVER_DONE) {
        terminal_print(out, TERMINAL_CAUTION,
                       measurement->end == DRIVER_INTERRUPTED ? "INTERRUPTED"
                                                              : "GIVEN UP");
        fputs(": these are the runs so far\n", out);
    }
    const struct row *undecided = measure_undecided_row(measurement);
    if (failed > 0) {
        terminal_print(out, TERMINAL_BAD, "FAILED");
        fprintf(out, ": %" PRIu64 " of %s failed", failed,
                sim_count(runs, "run").text);
    } else if (undecided != NULL) {
        remark_counts_print_caveats(&undecided->remarks, undecided->n_runs,
                                    measurement->path, out);
        terminal_print(out, TERMINAL_CAUTION, "UNDECIDED");
        fputs(": " REMARK_COUNTS_UNDECIDED, out);
    } else {
        fprintf(out, "%" PRIu64 " of %s as expected", runs,
                sim_count(runs, "run").text);
    }
    char *implementations = measure_implementations(measurement);
    fprintf(out, " (%s)\n", implementations);
    free(implementations);
}

void measure_print(const struct measurement *measurement, FILE *out)
{
    const struct seeds *seeds = &measurement->seeds.range;
    print_and_free(sim_format("%s, seeds %" PRIu64 "..%" PRIu64,
                              measurement->scenario_name, seeds->first,
                              seeds->last),
                   out);
    terminal_wrap(out, measurement->description, 2, terminal_width(out));
    fputc('\n', out);
    for (size_t i = 0; i < QUANTITY_COUNT; i++) {
        print_quantity(measurement, i, out);
    }
    print_run_counts(measurement, out);
    print_footnotes(measurement, out);
    print_worst_run(measurement, out);
    print_ending(measurement, out);
}
