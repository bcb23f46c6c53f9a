/* Writes the statistics of `raftsim measure` as CSV (RFC 4180), a line per row
 * (settings and Raft). A quantity is a measured value, such as latency. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/subcommands/measure/measure.h"

/* A spreadsheet rounds numbers with more digits. */
#define EXACT_DIGITS 15u

/* Returns whether a spreadsheet would take the text for a formula, or change it
 * into a date, a time or another number. A whole number and a percentage show
 * as they are written. */
static bool needs_apostrophe(const char *text)
{
    size_t digits = strspn(text, "0123456789");
    size_t decimal = strspn(text, "0123456789.");
    if (text[0] != '\0' && strchr("=+-@' \t\r\n", text[0]) != NULL) {
        return true;
    }
    if (text[digits] == '\0') {
        return digits > EXACT_DIGITS || (digits > 1 && text[0] == '0');
    }
    return strcmp(text + decimal, "%") != 0 &&
           text[strspn(text, "0123456789.,:/-+eE ")] == '\0' &&
           strpbrk(text, "0123456789") != NULL;
}

/* Appends a cell and its comma; end_line() replaces the last comma. */
static void add_cell(struct sim_text *csv, const char *text)
{
    bool is_quoted = strpbrk(text, ",;\"\t\r\n") != NULL;
    sim_text_add(csv, "%s%s", is_quoted ? "\"" : "",
                 needs_apostrophe(text) ? "'" : "");
    for (size_t size; *text != '\0'; text += size) {
        size = strcspn(text, "\"");
        size += text[size] == '"';
        sim_text_add(csv, "%.*s%s", (int)size, text,
                     text[size - 1] == '"' ? "\"" : "");
    }
    sim_text_put(csv, is_quoted ? "\"," : ",");
}

static void add_estimate(struct sim_text *csv, struct estimate estimate)
{
    sim_text_add(csv, "%s%s,", estimate.kind == ESTIMATE_ABOVE ? ">" : "",
                 estimate.kind == ESTIMATE_NONE
                     ? ""
                     : format_exact(estimate.value).text);
}

static void end_line(struct sim_text *csv)
{
    csv->bytes[csv->size - 1] = '\n';
}

static void add_header_line(struct sim_text *csv,
                            const struct measurement *measurement)
{
    sim_text_put(csv, "scenario,node,");
    for (size_t i = 0; i < measurement->axes.count; i++) {
        add_cell(csv, measurement->axes.columns[i].key);
    }
    sim_text_put(csv, "runs,failed,unrecovered,");
    for (size_t q = 0; q < QUANTITY_COUNT; q++) {
        const char *name = quantities[q].name;
        for (unsigned s = 0; s < STATISTIC_COUNT; s++) {
            sim_text_add(csv, "%s_%s,", name, statistic_names[s]);
            if (measure_has_baseline(measurement, q, (enum statistic)s)) {
                sim_text_add(csv, "%s_%s_beside,", name, statistic_names[s]);
            }
        }
        sim_text_add(csv, "%s_samples,%s_censored,%s_worst_seed,", name, name,
                     name);
    }
    sim_text_put(csv, "worst_command,");
    end_line(csv);
}

static void add_quantity(struct sim_text *csv,
                         const struct measurement *measurement,
                         const struct row *row, size_t quantity)
{
    const struct summary *summary = &row->summaries[quantity];
    for (unsigned s = 0; s < STATISTIC_COUNT; s++) {
        add_estimate(csv, summary->estimates[s]);
        if (measure_has_baseline(measurement, quantity, (enum statistic)s)) {
            add_estimate(csv, row->baseline[quantity][s]);
        }
    }
    sim_text_add(csv, "%" PRIu64 ",%" PRIu64 ",", summary->n_samples,
                 summary->n_censored);
    add_cell(csv, summary->n_samples > 0
                      ? sim_phrase("%" PRIu64, summary->worst_seed).text
                      : "");
}

static void add_row(struct sim_text *csv, const struct measurement *measurement,
                    const struct row *row)
{
    size_t main_quantity = measure_main_quantity(row);
    add_cell(csv, measurement->scenario_name);
    add_cell(csv, row->request.node);
    for (size_t i = 0; i < measurement->axes.count; i++) {
        add_cell(csv, axes_value(&measurement->axes, row->grid_index, i));
    }
    sim_text_add(csv, "%" PRIu64 ",%" PRIu64 ",%" PRIu64 ",", row->n_runs,
                 row->n_failed, row->n_unrecovered);
    for (size_t q = 0; q < QUANTITY_COUNT; q++) {
        add_quantity(csv, measurement, row, q);
    }
    if (main_quantity < QUANTITY_COUNT) {
        char *command = measure_command(
            measurement, row, row->summaries[main_quantity].worst_seed, true);
        add_cell(csv, command);
        free(command);
    } else {
        add_cell(csv, "");
    }
    end_line(csv);
}

char *measure_csv(const struct measurement *measurement)
{
    struct sim_text csv = {0};
    add_header_line(&csv, measurement);
    for (size_t i = 0; i < measurement->n_rows; i++) {
        add_row(&csv, measurement, &measurement->rows[i]);
    }
    return csv.bytes;
}
