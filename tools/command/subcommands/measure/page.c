/* Writes the statistics of `raftsim measure` as an HTML page without scripts. A
 * row is a Raft with one choice of settings; a quantity is, say, its latency.
 * The baseline is earlier results. put...() functions append to the page. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/embedded.h"
#include "tools/command/report/html.h"
#include "tools/command/report/report.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/measure/measure.h"
#include "tools/command/triage/failure/failure.h"

struct page {
    struct sim_text html;
    const struct measurement *measurement;
};

static void put(struct page *page, const char *markup)
{
    sim_text_put(&page->html, markup);
}

/* Appends `text`, escaped, between the markup `before` and `after`. */
static void put_text(struct page *page, const char *before, const char *text,
                     const char *after)
{
    html_add_text(&page->html, before, text, after);
}

static void put_and_free(struct page *page, const char *before, char *text,
                         const char *after)
{
    put_text(page, before, text, after);
    free(text);
}

static void put_count(struct page *page, const char *before, uint64_t count,
                      const char *after)
{
    put_text(page, before, sim_with_commas(count).text, after);
}

static void put_row_label(struct page *page, const struct row *row)
{
    put_and_free(page, "<span class=\"label\">",
                 measure_label(page->measurement, row), "</span>");
}

/* Opens a tag with the classes that select the row's colour and curve. */
static void open_row(struct page *page, const char *tag, const struct row *row)
{
    size_t index = (size_t)(row - page->measurement->rows);
    sim_text_add(&page->html, "<%s class=\"row row%zu\">", tag,
                 page->measurement->n_rows <= PLOT_COLOURS ? index : 0);
}

static void put_estimate(struct page *page, struct estimate estimate)
{
    put_text(page,
             estimate.kind == ESTIMATE_ABOVE ? "<b class=\"bad\">" : "<b>",
             format_rounded(estimate).text, "</b>");
}

/* --- the head ------------------------------------------------------------- */

static void put_head(struct page *page)
{
    const struct measurement *measurement = page->measurement;
    html_add_start(&page->html, "measure");
    put_text(page, "<title>", measurement->scenario_name,
             ": raftsim measure</title>");
    sim_text_add(&page->html, "\n<style>\n%s", embedded_measure_style);
    for (unsigned i = 0; i < PLOT_COLOURS; i++) {
        sim_text_add(&page->html,
                     "section:has(.row%u.row:hover) .curve:not(.row%u) "
                     "{ opacity: 0.12; }\n",
                     i, i);
    }
    put(page, "</style>\n<header>\n");
    put_text(page, "<h1>", measurement->scenario_name, "</h1>\n");
    put_text(page, "<p>", measurement->description, "</p>\n");
    put_and_free(page, "<p>Measured with ",
                 measure_implementations(measurement), ".</p>\n");
    put_text(page, "<code>", measurement->command, "</code>\n");
    if (measurement->end != DRIVER_DONE) {
        put(page, "<p class=\"alarm\">The measurement was cut short. These are "
                  "the runs so far.</p>\n");
    }
    if (measure_exit_code(measurement) != EXIT_AS_EXPECTED) {
        put(page, "<p class=\"alarm\">Some runs <a href=\"#failures\">failed"
                  "</a>. Their samples count as far as they came, unless their "
                  "process died or hung.</p>\n");
    }
    put(page, "</header>\n");
}

/* --- the overview --------------------------------------------------------- */

/* Appends an estimate, followed by the baseline's if there is one. */
static void put_estimates(struct page *page, const struct row *row,
                          size_t quantity, enum statistic statistic)
{
    struct estimate baseline = row->baseline[quantity][statistic];
    put_estimate(page, row->summaries[quantity].estimates[statistic]);
    if (measure_has_baseline(page->measurement, quantity, statistic)) {
        put_text(page, "<small class=\"other\">", format_rounded(baseline).text,
                 "</small>");
    }
}

static void put_baseline_name(struct page *page, size_t quantity,
                              enum statistic statistic)
{
    if (measure_has_baseline(page->measurement, quantity, statistic)) {
        put_text(page, "<small class=\"other\">",
                 page->measurement->baseline_name, "</small>");
    }
}

/* Returns the median, or the mean for a rare event, whose median is 0. */
static enum statistic typical_statistic(size_t quantity)
{
    return quantity == QUANTITY_NEEDLESS ? STATISTIC_MEAN : STATISTIC_MEDIAN;
}

static void put_overview_row(struct page *page, const struct row *row)
{
    open_row(page, "tr", row);
    put(page, "<th>");
    put_row_label(page, row);
    for (size_t q = 0; q < QUANTITY_COUNT; q++) {
        if (measure_has_samples(page->measurement, q)) {
            put(page, "<td class=\"first\">");
            put_estimates(page, row, q, typical_statistic(q));
            put(page, "<td>");
            put_estimates(page, row, q, STATISTIC_P99);
        }
    }
    put_count(page, "<td class=\"first\">", row->n_runs, "");
    put_count(page, row->n_unrecovered > 0 ? "<td class=\"bad\">" : "<td>",
              row->n_unrecovered, "");
    put_count(page, row->n_failed > 0 ? "<td class=\"bad\">" : "<td>",
              row->n_failed, "</tr>\n");
}

static void put_overview(struct page *page)
{
    const struct measurement *measurement = page->measurement;
    put_and_free(
        page,
        "<div class=\"overview\" tabindex=\"0\"><table>\n<thead><tr><th "
        "rowspan=\"2\">",
        measure_label(measurement, NULL), "");
    for (size_t q = 0; q < QUANTITY_COUNT; q++) {
        if (measure_has_samples(measurement, q)) {
            sim_text_add(
                &page->html,
                "<th colspan=\"2\" class=\"first\"><a href=\"#%s\">%s%s"
                "</a>",
                quantities[q].name, quantities[q].brief,
                q < SIM_SAMPLED_COUNT ? ", ms" : "");
        }
    }
    put(page, "<th colspan=\"3\" class=\"first\">Runs</tr>\n<tr>");
    for (size_t q = 0; q < QUANTITY_COUNT; q++) {
        if (measure_has_samples(measurement, q)) {
            put(page, q == QUANTITY_NEEDLESS ? "<td class=\"first\">mean"
                                             : "<td class=\"first\">median");
            put_baseline_name(page, q, typical_statistic(q));
            put(page, "<td>99%");
            put_baseline_name(page, q, STATISTIC_P99);
        }
    }
    put(page,
        "<td class=\"first\">all<td>not recovered<td>failed</tr></thead>\n");
    for (size_t i = 0; i < measurement->n_rows; i++) {
        put_overview_row(page, &measurement->rows[i]);
    }
    put(page, "</table></div>\n");
}

static void put_footnotes(struct page *page)
{
    const struct measurement *measurement = page->measurement;
    const char *source = measurement->baseline_source;
    if (measurement->baseline_name != NULL) {
        put_text(page, "<p class=\"note\"><span class=\"other\">",
                 measurement->baseline_name, "</span>: ");
        put_text(page, "", source != NULL ? source : "the figures of --beside.",
                 "</p>\n");
    }
    for (size_t i = 0; i < measurement->nodes.count; i++) {
        char *lacks = measure_missing_features(measurement, i);
        if (lacks != NULL) {
            put_and_free(page, "<p class=\"note\">", lacks, "</p>\n");
        }
    }
}

/* --- one quantity --------------------------------------------------------- */

static void put_cell(struct page *page, const struct row *row, size_t quantity,
                     enum statistic statistic)
{
    put(page, "<span class=\"cell\">");
    put_estimates(page, row, quantity, statistic);
    put(page, "</span>");
}

static void widen_to_fit(size_t *width, const char *text)
{
    *width = strlen(text) > *width ? strlen(text) : *width;
}

/* Opens the rows' container, and sets the column widths that they share. */
static void open_rows(struct page *page, size_t quantity)
{
    size_t widths[3] = {0, 0, 0};
    for (size_t i = 0; i < page->measurement->n_rows; i++) {
        const struct row *row = &page->measurement->rows[i];
        const struct estimate *estimates = row->summaries[quantity].estimates;
        char *label = measure_label(page->measurement, row);
        widen_to_fit(&widths[0], label);
        widen_to_fit(&widths[1], format_interval(estimates).text);
        for (size_t k = 0; k < STATISTIC_COUNT; k++) {
            widen_to_fit(&widths[2], format_rounded(estimates[k]).text);
            widen_to_fit(&widths[2],
                         format_rounded(row->baseline[quantity][k]).text);
        }
        free(label);
    }
    sim_text_add(&page->html,
                 "<div class=\"rows\" style=\"--label:%zu;--interval:%zu;"
                 "--figure:%zu\">",
                 widths[0], widths[1], widths[2]);
}

static void put_plot_row(struct page *page, const struct plot_axis *axis,
                         size_t quantity, size_t index)
{
    const struct row *row = &page->measurement->rows[index];
    const struct summary *summary = &row->summaries[quantity];
    open_row(page, "details", row);
    put(page, "<summary class=\"line\"><span>");
    put_row_label(page, row);
    /* Nearly every run ends with some operation in flight. */
    if (summary->tail_share > 0 ||
        (summary->n_censored > 0 && quantity != SIM_SAMPLED_LATENCY)) {
        put_count(page, "<small class=\"bad\">", summary->n_censored, " of ");
        put_count(page, "", summary->n_samples, " censored</small>");
    }
    put(page, "</span>");
    plot_add_histogram(&page->html, axis, &axis->series[index]);
    put_cell(page, row, quantity, STATISTIC_MEDIAN);
    put_text(page, "<span class=\"cell\"><small>",
             format_interval(summary->estimates).text, "</small></span>");
    put_cell(page, row, quantity, STATISTIC_P99);
    put_cell(page, row, quantity, STATISTIC_WORST);
    put_count(page, "</summary>\n<p>", summary->n_samples, " samples");
    if (summary->n_samples == 0) {
        put(page, ".</p></details>\n");
        return;
    }
    put_count(page, ", ", summary->n_censored, " of them censored; mean ");
    put_estimate(page, summary->estimates[STATISTIC_MEAN]);
    put_and_free(
        page, ". The worst is in this run:</p><code>",
        measure_command(page->measurement, row, summary->worst_seed, true),
        "</code></details>\n");
}

static void put_legend(struct page *page, size_t quantity)
{
    const struct measurement *measurement = page->measurement;
    bool has_tail = false;
    for (size_t i = 0; i < measurement->n_rows; i++) {
        has_tail =
            has_tail || measurement->rows[i].summaries[quantity].tail_share > 0;
    }
    put(page, "<p class=\"legend\"><span class=\"median\">median, in its 95% "
              "interval</span> <span class=\"p99\">99%</span>");
    if (has_tail) {
        put(page, " <span class=\"beyond\">still waiting at this time</span>");
    }
    if (measure_has_baseline(measurement, quantity, STATISTIC_MEDIAN)) {
        put_text(page, " <span class=\"beside other\">",
                 measurement->baseline_name, "</span>");
    }
    put(page, " <span>Open a row for its worst run.</span></p>\n");
}

static void put_quantity(struct page *page, size_t quantity)
{
    const struct measurement *measurement = page->measurement;
    struct plot_series *series =
        sim_calloc(measurement->n_rows, sizeof *series);
    for (size_t i = 0; i < measurement->n_rows; i++) {
        const struct row *row = &measurement->rows[i];
        series[i] =
            (struct plot_series){&row->summaries[quantity],
                                 row->baseline[quantity][STATISTIC_MEDIAN]};
    }
    const struct plot_axis axis =
        plot_axis_of(series, measurement->n_rows, quantities[quantity].unit);
    sim_text_add(&page->html,
                 "<section id=\"%s\">\n<h2>%s</h2>\n<p class=\"note\">%s</p>\n"
                 "<div class=\"plots\">\n",
                 quantities[quantity].name, quantities[quantity].title,
                 quantities[quantity].meaning);
    if (measurement->n_rows <= PLOT_COLOURS) {
        put(page, "<figure><figcaption>Share of the samples up to each "
                  "value</figcaption><div class=\"shares\" "
                  "aria-hidden=\"true\"><span>100%</span><span>75%</span><span>"
                  "50%</span><span>25%</span><span>0%</span></div>");
        plot_add_curves(&page->html, &axis);
        plot_add_labels(&page->html, &axis);
        put(page, "</figure>\n");
    }
    open_rows(page, quantity);
    put_and_free(page, "<div class=\"line titles\"><span>",
                 measure_label(measurement, NULL), "</span>");
    plot_add_labels(&page->html, &axis);
    put(page, "<span class=\"cell\">median</span><span class=\"cell\">95% "
              "interval</span>"
              "<span class=\"cell\">99%</span><span "
              "class=\"cell\">worst</span></div>\n");
    for (size_t i = 0; i < measurement->n_rows; i++) {
        put_plot_row(page, &axis, quantity, i);
    }
    put_legend(page, quantity);
    free(series);
    put(page, "</div></div></section>\n");
}

/* --- single runs ---------------------------------------------------------- */

static void put_worst_runs(struct page *page)
{
    const struct measurement *measurement = page->measurement;
    put(page, "<section id=\"worst\">\n<h2>The worst run of each row</h2>\n");
    for (size_t i = 0; i < measurement->n_rows; i++) {
        const struct row *row = &measurement->rows[i];
        size_t main_quantity = measure_main_quantity(row);
        if (main_quantity == QUANTITY_COUNT) {
            continue;
        }
        const struct summary *summary = &row->summaries[main_quantity];
        open_row(page, "div", row);
        put(page, "<p>");
        put_row_label(page, row);
        put_text(page, " <span class=\"note\">",
                 quantities[main_quantity].brief, ": ");
        put_estimate(page, summary->estimates[STATISTIC_WORST]);
        put(page, main_quantity < SIM_SAMPLED_COUNT ? " ms</span>" : "</span>");
        put_and_free(
            page, "</p><code>",
            measure_command(measurement, row, summary->worst_seed, true),
            "</code></div>\n");
    }
    put(page, "</section>\n");
}

static void put_failures(struct page *page)
{
    const struct measurement *measurement = page->measurement;
    put(page, "<section id=\"failures\">\n<h2>Runs that failed</h2>\n");
    for (size_t i = 0; i < measurement->n_rows; i++) {
        const struct row *row = &measurement->rows[i];
        for (size_t k = 0; k < row->n_failures; k++) {
            const struct row_failure *failure = &row->failures[k];
            open_row(page, "div", row);
            put(page, "<p>");
            put_row_label(page, row);
            put_text(page, " <span class=\"bad\">",
                     sim_count(failure->count, "run").text, ", the first: ");
            put_text(page, "",
                     wording_of_failure(&failure->first.id, NULL).text,
                     "</span></p>");
            put_and_free(
                page, "<code>",
                measure_command(measurement, row, failure->first.seed, false),
                "</code></div>\n");
        }
    }
    put(page, "</section>\n");
}

static void put_footer(struct page *page)
{
    put(page,
        "<footer>\n<p>All times are virtual, and all rows have the same seeds. "
        "A censored wait was given up, or had not ended when its run did; it "
        "counts as longer than it was seen to be (Kaplan-Meier), and &gt; "
        "marks a figure that is therefore a lower bound. The interval of a "
        "median assumes no distribution, and takes runs as independent, but "
        "not the samples within one.</p>\n</footer>\n");
}

char *measure_page(const struct measurement *measurement)
{
    struct page page = {.measurement = measurement};
    put_head(&page);
    put(&page, "<main>\n");
    put_overview(&page);
    put_footnotes(&page);
    if (measure_exit_code(measurement) != EXIT_AS_EXPECTED) {
        put_failures(&page);
    }
    for (size_t i = 0; i < QUANTITY_COUNT; i++) {
        if (measure_has_samples(measurement, i)) {
            put_quantity(&page, i);
        }
    }
    put_worst_runs(&page);
    put(&page, "</main>\n");
    put_footer(&page);
    return page.html.bytes;
}
