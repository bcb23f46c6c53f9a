#include "sim/base/grid.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/utf8.h"

#define GAP 2u /* Between two columns. */

/* The last column is not wrapped more narrowly, even if it passes the margin.
 */
#define MIN_WRAP_WIDTH 24u

static bool begins_character(char byte)
{
    return ((unsigned char)byte & 0xc0u) != 0x80u;
}

static size_t width_of(const char *text)
{
    size_t width = 0;
    for (; *text != '\0'; text++) {
        width += begins_character(*text);
    }
    return width;
}

struct sim_grid sim_grid_new(struct sim_phrase title,
                             const struct sim_grid_column *columns)
{
    struct sim_grid grid = {.title = title, .columns = columns};
    while (columns[grid.n_columns].heading != NULL) {
        grid.n_columns++;
    }
    assert(grid.n_columns > 0);
    assert(grid.n_columns <= SIM_GRID_MAX_COLUMNS);
    return grid;
}

void sim_grid_put(struct sim_grid *grid, const char *text)
{
    char *cell = sim_strdup(text);
    size_t *width = &grid->widths[grid->n_cells % grid->n_columns];
    sim_utf8_clean(cell);
    *width = (size_t)sim_max(*width, width_of(cell));
    SIM_PUSH(grid->cells, grid->n_cells, grid->capacity, cell);
}

void sim_grid_put_count(struct sim_grid *grid, uint64_t count)
{
    sim_grid_put(grid, sim_with_commas(count).text);
}

void sim_grid_put_number(struct sim_grid *grid, uint64_t number)
{
    sim_grid_put(grid, sim_phrase("%" PRIu64, number).text);
}

size_t sim_grid_rows(const struct sim_grid *grid)
{
    if (grid->n_cells == 0) {
        return 0;
    }
    assert(grid->n_cells % grid->n_columns == 0);
    return grid->n_cells / grid->n_columns;
}

void sim_grid_keep(struct sim_grid *grid, size_t max_rows)
{
    if (sim_grid_rows(grid) <= max_rows) {
        return;
    }
    struct sim_grid kept = sim_grid_new(grid->title, grid->columns);
    kept.note = grid->note;
    kept.n_left_out = grid->n_left_out + sim_grid_rows(grid) - max_rows;
    for (size_t i = 0; i < max_rows * grid->n_columns; i++) {
        sim_grid_put(&kept, grid->cells[i]);
    }
    sim_grid_clear(grid);
    *grid = kept;
}

/* Returns the size of the first words that fit in `width`. It breaks a word
 * only if the line would otherwise stay half empty. */
static size_t fitting_size(const char *cell, size_t width)
{
    size_t size = 0;
    for (size_t n = 0; cell[size] != '\0'; size++) {
        n += begins_character(cell[size]);
        if (n > width) {
            break;
        }
    }
    for (size_t end = size; cell[size] != '\0' && end > size / 2; end--) {
        if (cell[end] == ' ') {
            return end;
        }
    }
    return size;
}

static void add_wrapped(struct sim_text *text, const char *cell, size_t column,
                        unsigned margin)
{
    size_t width =
        margin == 0
            ? SIZE_MAX
            : (size_t)sim_max(margin - sim_min(margin, column), MIN_WRAP_WIDTH);
    while (*cell != '\0') {
        size_t size = fitting_size(cell, width);
        sim_text_add(text, "%.*s", (int)size, cell);
        cell += size + strspn(cell + size, " ");
        if (*cell != '\0') {
            sim_text_add(text, "\n%*s", (int)column, "");
        }
    }
}

void sim_grid_add_row(struct sim_text *text, const struct sim_grid *grid,
                      size_t row, struct sim_margins margins)
{
    assert(row == SIM_GRID_HEADINGS || row < sim_grid_rows(grid));
    size_t end = grid->n_columns;
    while (end > 0 && grid->widths[end - 1] == 0) {
        end--;
    }

    size_t column = margins.indent;
    size_t blanks = margins.indent; /* They are due before the next text. */
    for (size_t i = 0; i < end; i++) {
        if (grid->widths[i] == 0) {
            continue;
        }
        const char *heading = grid->columns[i].heading;
        const char *cell = row == SIM_GRID_HEADINGS
                               ? heading
                               : grid->cells[row * grid->n_columns + i];
        size_t width = (size_t)sim_max(grid->widths[i], strlen(heading));
        size_t spare = width - width_of(cell);
        bool is_right = grid->columns[i].alignment == SIM_RIGHT;
        blanks += is_right ? spare : 0;
        if (cell[0] != '\0') {
            sim_text_add(text, "%*s", (int)blanks, "");
            add_wrapped(text, cell, column, i + 1 == end ? margins.width : 0);
            blanks = 0;
        }
        blanks += GAP + (is_right ? 0 : spare);
        column += GAP + width;
    }
    sim_text_put(text, "\n");
}

void sim_grid_add(struct sim_text *text, const struct sim_grid *grid,
                  struct sim_margins margins)
{
    sim_grid_add_row(text, grid, SIM_GRID_HEADINGS, margins);
    for (size_t row = 0; row < sim_grid_rows(grid); row++) {
        sim_grid_add_row(text, grid, row, margins);
    }
    if (grid->n_left_out > 0) {
        sim_text_add(text, "%*s... and %s, which 'explain --all' shows\n",
                     (int)margins.indent, "",
                     sim_count(grid->n_left_out, "more row").text);
    }
    if (grid->note != NULL) {
        sim_text_add(text, "%*s%s\n", (int)margins.indent, "", grid->note);
    }
}

void sim_grid_clear(struct sim_grid *grid)
{
    for (size_t i = 0; i < grid->n_cells; i++) {
        free(grid->cells[i]);
    }
    free(grid->cells);
    *grid = (struct sim_grid){.cells = NULL};
}
