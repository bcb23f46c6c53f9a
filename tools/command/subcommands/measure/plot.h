/* The plots of a page. Each is an SVG without text that stretches to its box;
 * labels are HTML beside it, so that they keep their size, and page.css hides
 * those for which a box has no room. */
#ifndef TOOLS_PLOT_H
#define TOOLS_PLOT_H

#include "tools/command/subcommands/measure/measure.h"

#define PLOT_MAX_TICKS 64u

/* This many rows have a colour of their own. */
#define PLOT_COLOURS 12u

struct plot_tick {
    uint64_t value;
    unsigned room; /* its label needs a box of this class, from 1; 0: it has
                      none */
};

/* The axis that all rows of a quantity share. */
struct plot_axis {
    const struct measurement *measurement;
    size_t quantity;
    uint64_t low, high;
    bool is_logarithmic;
    struct plot_tick ticks[PLOT_MAX_TICKS];
    size_t n_ticks;
};

struct plot_axis plot_axis_of(const struct measurement *measurement,
                              size_t quantity);

/* Appends the labels of the axis. */
void plot_add_labels(struct sim_text *html, const struct plot_axis *axis);

/* Appends a curve for each row: the share of its samples up to each value. */
void plot_add_curves(struct sim_text *html, const struct plot_axis *axis);

/* Appends the histogram of one row, with its figures as marks. */
void plot_add_histogram(struct sim_text *html, const struct plot_axis *axis,
                        const struct row *row);

#endif
