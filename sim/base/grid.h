/* A grid is a table of texts for people, with aligned columns. A column whose
 * cells are all empty is left out. */
#ifndef SIM_GRID_H
#define SIM_GRID_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/text.h"

#define SIM_GRID_MAX_COLUMNS 12u

/* This stands for the row of headings. */
#define SIM_GRID_HEADINGS SIZE_MAX

enum sim_alignment { SIM_LEFT, SIM_RIGHT };

struct sim_grid_column {
    const char *heading; /* NULL ends a list of columns. */
    enum sim_alignment alignment;
};

/* All zero is a grid without rows. */
struct sim_grid {
    struct sim_phrase title; /* It may be empty. */
    const struct sim_grid_column *columns;
    size_t n_columns;
    size_t widths[SIM_GRID_MAX_COLUMNS]; /* Those of the widest cells. */
    char **cells;                        /* Row by row; owned. */
    size_t n_cells, capacity;
    const char *note;  /* A literal for a line below the rows, or NULL. */
    size_t n_left_out; /* A last line counts these rows. */
};

/* Returns an empty grid. `columns` must outlive it. */
struct sim_grid sim_grid_new(struct sim_phrase title,
                             const struct sim_grid_column *columns);

/* Adds the next cell, with '?' in place of control characters. */
void sim_grid_put(struct sim_grid *grid, const char *text);

/* Adds a cell with a number, such as "1,234" for a count and "1234" for an
 * identifier, a term or an index. */
void sim_grid_put_count(struct sim_grid *grid, uint64_t count);
void sim_grid_put_number(struct sim_grid *grid, uint64_t number);

size_t sim_grid_rows(const struct sim_grid *grid);

/* Leaves out the rows after the first `max_rows`. */
void sim_grid_keep(struct sim_grid *grid, size_t max_rows);

/* Where a grid is laid out, in columns of a terminal. */
struct sim_margins {
    unsigned indent;
    unsigned width; /* The last column wraps here; 0 means nowhere. */
};

/* Appends one row, as whole lines. */
void sim_grid_add_row(struct sim_text *text, const struct sim_grid *grid,
                      size_t row, struct sim_margins margins);

/* Appends the headings, the rows and the notes, but not the title. */
void sim_grid_add(struct sim_text *text, const struct sim_grid *grid,
                  struct sim_margins margins);

void sim_grid_clear(struct sim_grid *grid);

#endif
