/* Draws the distributions of samples for an HTML page. Each plot is an SVG
 * without text that stretches to its box; labels are HTML beside it, so that
 * they keep their size, and page.css hides those that do not fit. */
#ifndef TOOLS_PLOT_H
#define TOOLS_PLOT_H

#include "sim/base/text.h"
#include "tools/command/report/statistics/statistics.h"

#define PLOT_MAX_TICKS 64u

/* This many series have a colour of their own. */
#define PLOT_COLOURS 12u

struct plot_tick {
    uint64_t value; /* In thousandths of the axis's unit. */
    /* Least plot width, from 1 (narrow) to 4, at which its label is shown (CSS
     * class "room1" to "room4"); 0 if it has no label. */
    unsigned box_class;
};

/* What an axis measures: a time, things per second, or a number of things. */
enum plot_unit { PLOT_MILLISECONDS, PLOT_RATE, PLOT_COUNT };

/* One curve and its histogram. Values are in thousandths of the unit. */
struct plot_series {
    const struct summary *summary;
    struct estimate baseline; /* A median from another source, to be marked. */
};

/* The horizontal axis that several series share. */
struct plot_axis {
    const struct plot_series *series; /* Borrowed. */
    size_t n_series;
    enum plot_unit unit;
    uint64_t low, high; /* Its ends, in thousandths of the unit. */
    bool is_logarithmic;
    struct plot_tick ticks[PLOT_MAX_TICKS];
    size_t n_ticks;
};

/* Returns an axis that covers all values of the series. */
struct plot_axis plot_axis_of(const struct plot_series *series, size_t n_series,
                              enum plot_unit unit);

/* Appends the labels of the axis. */
void plot_add_labels(struct sim_text *html, const struct plot_axis *axis);

/* Appends the cumulative distribution of each series, as a curve. */
void plot_add_curves(struct sim_text *html, const struct plot_axis *axis);

/* Appends the histogram of one series, with its estimates as marks. */
void plot_add_histogram(struct sim_text *html, const struct plot_axis *axis,
                        const struct plot_series *series);

#endif
