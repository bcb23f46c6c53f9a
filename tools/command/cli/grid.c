#include "tools/command/cli/grid.h"

#include <assert.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/strvec.h"

struct grid {
    size_t columns;
    struct strvec cells; /* row by row, the titles first */
    bool *right;         /* by column */
};

struct grid *grid_new(const char *const *heads, size_t columns)
{
    struct grid *grid = sim_calloc(1, sizeof *grid);
    grid->columns = columns;
    grid->right = sim_calloc(columns, sizeof *grid->right);
    for (size_t i = 0; i < columns; i++) {
        grid->right[i] = heads[i][0] == '>';
        grid_add(grid, "%s", heads[i] + (grid->right[i] ? 1 : 0));
    }
    return grid;
}

void grid_add(struct grid *grid, const char *format, ...)
{
    struct sim_text cell = {0};
    va_list list;
    va_start(list, format);
    sim_text_add_list(&cell, format, list);
    va_end(list);
    strvec_take(&grid->cells, cell.bytes);
}

static size_t width_of(const struct grid *grid, size_t column)
{
    size_t width = 0;
    for (size_t i = column; i < grid->cells.count; i += grid->columns) {
        size_t size = strlen(grid->cells.items[i]);
        width = size > width ? size : width;
    }
    return width;
}

/* The last column of a line leaves no spaces behind it. */
static void print_row(const struct grid *grid, size_t row, const size_t *widths,
                      FILE *out)
{
    for (size_t i = 0; i < grid->columns; i++) {
        const char *text = grid->cells.items[row * grid->columns + i];
        int width = (int)widths[i];
        bool last = i + 1 == grid->columns;
        fputs(i > 0 ? "  " : "", out);
        if (grid->right[i]) {
            fprintf(out, "%*s", width, text);
        } else {
            fprintf(out, "%-*s", last ? 0 : width, text);
        }
    }
    fputc('\n', out);
}

static void grid_print(const struct grid *grid, FILE *out)
{
    assert(grid->cells.count % grid->columns == 0);
    size_t *widths = sim_calloc(grid->columns, sizeof *widths);
    for (size_t i = 0; i < grid->columns; i++) {
        widths[i] = width_of(grid, i);
    }
    for (size_t row = 0; row < grid->cells.count / grid->columns; row++) {
        print_row(grid, row, widths, out);
    }
    free(widths);
}

/* A bar within a cell would end it. */
static void print_cell(const char *text, FILE *out)
{
    fputs("| ", out);
    for (; *text != '\0'; text++) {
        fputs(*text == '|' ? "\\" : "", out);
        fputc(*text, out);
    }
    fputc(' ', out);
}

void grid_print_markdown(const struct grid *grid, FILE *out)
{
    assert(grid->cells.count % grid->columns == 0);
    for (size_t row = 0; row < grid->cells.count / grid->columns; row++) {
        for (size_t i = 0; i < grid->columns; i++) {
            print_cell(grid->cells.items[row * grid->columns + i], out);
        }
        fputs("|\n", out);
        for (size_t i = 0; row == 0 && i < grid->columns; i++) {
            fputs(grid->right[i] ? "|---:" : "|---", out);
        }
        fputs(row == 0 ? "|\n" : "", out);
    }
}

void grid_free(struct grid *grid)
{
    if (grid == NULL) {
        return;
    }
    strvec_free(&grid->cells);
    free(grid->right);
    free(grid);
}

void grid_finish(struct grid *grid, bool markdown, FILE *out)
{
    if (markdown) {
        grid_print_markdown(grid, out);
    } else {
        grid_print(grid, out);
    }
    grid_free(grid);
    fputc('\n', out);
}
