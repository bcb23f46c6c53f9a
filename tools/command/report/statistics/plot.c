#include "tools/command/report/statistics/plot.h"

#include <math.h>

#include "tools/command/report/statistics/format.h"

/* Both sides of each SVG, in its own units. */
#define SIDE 1000

/* Marks stay this far from its left and right edge. */
#define MARGIN 12

/* The width of a bar of a histogram. */
#define BAR 16

/* A single sample among a million still shows. */
#define LOWEST_BAR 70

/* Values that span more than this factor get a logarithmic axis. */
#define LINEAR_SPAN 6u

#define LINEAR_TICKS 10u

/* How far apart two labels have to be in each class of box; see page.css. */
static const int gaps[] = {290, 190, 140, 90};

/* --- the axis ------------------------------------------------------------- */

static int x_of(const struct plot_axis *axis, uint64_t value)
{
    double low = (double)axis->low;
    double high = (double)axis->high;
    double own = value < axis->low ? low : (double)value;
    double share = axis->is_logarithmic ? log2(own / low) / log2(high / low)
                                        : (own - low) / (high - low);
    return MARGIN + (int)((share < 1 ? share : 1) * (SIDE - 2 * MARGIN) + 0.5);
}

static void cover(struct plot_axis *axis, uint64_t *least, uint64_t value)
{
    axis->low = value < axis->low ? value : axis->low;
    axis->high = value > axis->high ? value : axis->high;
    *least = value > 0 && value < *least ? value : *least;
}

static void add_tick(struct plot_axis *axis, uint64_t value)
{
    if (value >= axis->low && value <= axis->high &&
        axis->n_ticks < PLOT_MAX_TICKS) {
        axis->ticks[axis->n_ticks++] = (struct plot_tick){.value = value};
    }
}

/* Adds ticks. Powers of ten come first, so that they get labels first. */
static void add_logarithmic_ticks(struct plot_axis *axis)
{
    static const uint64_t factors[] = {1, 5, 2};
    for (size_t i = 0; i < sizeof factors / sizeof *factors; i++) {
        for (uint64_t power = 1; power <= axis->high; power *= 10) {
            add_tick(axis, factors[i] * power);
        }
    }
}

/* Adds ticks: each fourth first, then each second. Counts have whole steps. */
static void add_linear_ticks(struct plot_axis *axis)
{
    uint64_t step = axis->unit == PLOT_COUNT ? 1000 : 1;
    uint64_t span = axis->high - axis->low;
    for (unsigned i = 0; span / step >= LINEAR_TICKS; i++) {
        step = i % 3 == 1 ? step / 2 * 5 : step * 2;
    }
    axis->low -= axis->low % step;
    axis->high += (step - axis->high % step) % step;
    for (uint64_t each = 4; each > 0; each /= 2) {
        for (uint64_t i = axis->low / step; i <= axis->high / step; i++) {
            if (i % each == 0 && (each == 4 || i % (2 * each) != 0)) {
                add_tick(axis, i * step);
            }
        }
    }
}

static bool has_room(const struct plot_axis *axis, uint64_t value, int gap)
{
    for (size_t i = 0; i < axis->n_ticks; i++) {
        int distance = x_of(axis, value) - x_of(axis, axis->ticks[i].value);
        if (axis->ticks[i].box_class > 0 && distance < gap && -distance < gap) {
            return false;
        }
    }
    return true;
}

static void label_ticks(struct plot_axis *axis)
{
    for (unsigned box_class = 1; box_class <= sizeof gaps / sizeof *gaps;
         box_class++) {
        for (size_t i = 0; i < axis->n_ticks; i++) {
            if (has_room(axis, axis->ticks[i].value, gaps[box_class - 1])) {
                axis->ticks[i].box_class = box_class;
            }
        }
    }
}

struct plot_axis plot_axis_of(const struct plot_series *series, size_t n_series,
                              enum plot_unit unit)
{
    struct plot_axis axis = {series, n_series, unit, .low = UINT64_MAX};
    uint64_t least = UINT64_MAX; /* above 0 */
    for (size_t i = 0; i < n_series; i++) {
        const struct summary *summary = series[i].summary;
        for (size_t k = 0; k < summary->n_masses; k++) {
            cover(&axis, &least, summary->masses[k].value);
        }
        if (summary->n_samples > 0) {
            cover(&axis, &least, summary->estimates[STATISTIC_WORST].value);
        }
        if (series[i].baseline.kind != ESTIMATE_NONE) {
            cover(&axis, &least, series[i].baseline.value);
        }
    }
    axis.is_logarithmic =
        unit == PLOT_MILLISECONDS && axis.high / LINEAR_SPAN > least;
    if (axis.is_logarithmic) {
        axis.low = least;
        add_logarithmic_ticks(&axis);
    } else {
        axis.low = axis.low < axis.high ? axis.low : 0;
        axis.high = axis.high > 0 ? axis.high : 1000;
        add_linear_ticks(&axis);
    }
    label_ticks(&axis);
    return axis;
}

/* Returns a label, which has room for about seven characters. */
static struct sim_phrase label_of(const struct plot_axis *axis, uint64_t value)
{
    bool is_time = axis->unit == PLOT_MILLISECONDS;
    if (value >= 1000000 && value % 10000 == 0) {
        return sim_phrase("%s%s", format_exact(value / 1000).text,
                          is_time ? " s" : "k");
    }
    return sim_phrase("%s%s", format_exact(value).text, is_time ? " ms" : "");
}

void plot_add_labels(struct sim_text *html, const struct plot_axis *axis)
{
    sim_text_put(html, "<div class=\"axis\" aria-hidden=\"true\">");
    for (size_t i = 0; i < axis->n_ticks; i++) {
        const struct plot_tick *tick = &axis->ticks[i];
        int x = x_of(axis, tick->value);
        if (tick->box_class > 0) {
            sim_text_add(
                html, "<span class=\"room%u\" style=\"left:%d.%d%%\">%s</span>",
                tick->box_class, x / 10, x % 10,
                label_of(axis, tick->value).text);
        }
    }
    sim_text_put(html, "</div>");
}

/* --- the pictures --------------------------------------------------------- */

static void begin_svg(struct sim_text *html, const struct plot_axis *axis,
                      const char *kind, const char *meaning)
{
    sim_text_add(
        html,
        "<svg class=\"%s\" role=\"img\" aria-label=\"%s\" viewBox=\"0 0 "
        "%d %d\" preserveAspectRatio=\"none\"><path class=\"grid\" d=\"",
        kind, meaning, SIDE, SIDE);
    for (size_t i = 0; i < axis->n_ticks; i++) {
        sim_text_add(html, "M%d 0V%d", x_of(axis, axis->ticks[i].value), SIDE);
    }
    sim_text_put(html, "\"/>");
}

static int y_of(double share)
{
    return SIDE - (int)(share * SIDE + 0.5);
}

/* Appends a curve. It ends below the top if samples are censored beyond the
 * last that ended. */
static void add_curve(struct sim_text *html, const struct plot_axis *axis,
                      size_t index)
{
    const struct summary *summary = axis->series[index].summary;
    double share = 0;
    sim_text_add(html, "<path class=\"curve row%zu\" d=\"M0 %d", index, SIDE);
    for (size_t i = 0; i < summary->n_masses;) {
        int x = x_of(axis, summary->masses[i].value);
        do {
            share += summary->masses[i++].share;
        } while (i < summary->n_masses &&
                 x_of(axis, summary->masses[i].value) == x);
        sim_text_add(html, "H%dV%d", x, y_of(share));
    }
    if (summary->tail_share > 0) {
        sim_text_add(html, "H%d",
                     x_of(axis, summary->estimates[STATISTIC_WORST].value));
    }
    sim_text_put(html, "\"/>");
}

void plot_add_curves(struct sim_text *html, const struct plot_axis *axis)
{
    begin_svg(html, axis, "curves",
              "For each row, the share of its samples up to each value");
    sim_text_put(html, "<path class=\"grid\" d=\"");
    for (int y = 0; y <= SIDE; y += SIDE / 4) {
        sim_text_add(html, "M0 %dH%d", y, SIDE);
    }
    sim_text_put(html, "\"/>");
    for (size_t i = 0; i < axis->n_series; i++) {
        if (axis->series[i].summary->n_samples > 0) {
            add_curve(html, axis, i);
        }
    }
    sim_text_put(html, "</svg>");
}

/* Appends a bar. Those of a few whole numbers are wider, or marks would hide
 * them. */
static void add_bar(struct sim_text *html, const struct plot_axis *axis, int x,
                    double share_of_tallest)
{
    int height = (int)(share_of_tallest * SIDE * 0.9);
    int width = axis->unit == PLOT_COUNT && axis->high <= 12000 ? 4 * BAR : BAR;
    sim_text_add(html, "M%d %dv-%dh%dV%dz", x - width / 2, SIDE,
                 height > LOWEST_BAR ? height : LOWEST_BAR, width, SIDE);
}

static void add_bars(struct sim_text *html, const struct plot_axis *axis,
                     const struct summary *summary)
{
    double bars[SIDE / BAR + 1] = {0};
    double tallest = summary->tail_share;
    for (size_t i = 0; i < summary->n_masses; i++) {
        int x = x_of(axis, summary->masses[i].value);
        double *bar = &bars[(x - MARGIN + BAR / 2) / BAR];
        *bar += summary->masses[i].share;
        tallest = *bar > tallest ? *bar : tallest;
    }
    sim_text_put(html, "<path class=\"bars\" d=\"");
    for (int i = 0; i <= SIDE / BAR; i++) {
        if (bars[i] > 0) {
            add_bar(html, axis, MARGIN + i * BAR, bars[i] / tallest);
        }
    }
    sim_text_put(html, "\"/>");
    if (summary->tail_share > 0) {
        sim_text_put(html, "<path class=\"beyond\" d=\"");
        add_bar(html, axis,
                x_of(axis, summary->estimates[STATISTIC_WORST].value),
                summary->tail_share / tallest);
        sim_text_put(html, "\"/>");
    }
}

static void add_mark(struct sim_text *html, const struct plot_axis *axis,
                     const char *kind, struct estimate estimate)
{
    if (estimate.kind == ESTIMATE_EXACT) {
        sim_text_add(html, "<path class=\"%s\" d=\"M%d 0V%d\"/>", kind,
                     x_of(axis, estimate.value), SIDE);
    }
}

void plot_add_histogram(struct sim_text *html, const struct plot_axis *axis,
                        const struct plot_series *series)
{
    const struct summary *summary = series->summary;
    const struct estimate *estimates = summary->estimates;
    begin_svg(html, axis, "histogram", "How the samples are distributed");
    if (estimates[STATISTIC_MEDIAN_LOW].kind == ESTIMATE_EXACT) {
        sim_text_add(html, "<path class=\"interval\" d=\"M%d 0V%dH%dV0z\"/>",
                     x_of(axis, estimates[STATISTIC_MEDIAN_LOW].value), SIDE,
                     x_of(axis, estimates[STATISTIC_MEDIAN_HIGH].value));
    }
    add_bars(html, axis, summary);
    add_mark(html, axis, "p99", estimates[STATISTIC_P99]);
    add_mark(html, axis, "median", estimates[STATISTIC_MEDIAN]);
    add_mark(html, axis, "beside", series->baseline);
    sim_text_put(html, "</svg>");
}
