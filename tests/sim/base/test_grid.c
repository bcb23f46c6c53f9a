#include <criterion/criterion.h>
#include <stddef.h>
#include <stdlib.h>

#include "sim/base/grid.h"
#include "sim/base/text.h"
#include "tests/support/phrases.h"

static const struct sim_grid_column columns[] = {{"node", SIM_RIGHT},
                                                 {"unused", SIM_LEFT},
                                                 {"role", SIM_LEFT},
                                                 {"text", SIM_LEFT},
                                                 {NULL, SIM_LEFT}};

static struct sim_grid grid_of(const char *const *cells)
{
    struct sim_grid grid = sim_grid_new(sim_phrase("title"), columns);
    while (*cells != NULL) {
        sim_grid_put(&grid, *cells++);
    }
    return grid;
}

/* Clears the grid too. */
static void expect_layout(struct sim_grid *grid, unsigned width,
                          const char *expected)
{
    struct sim_text text = {0};
    sim_grid_add(&text, grid, (struct sim_margins){1, width});
    cr_expect_str_eq(text.bytes, expected);
    free(text.bytes);
    sim_grid_clear(grid);
}

Test(grid, aligns_characters_and_leaves_out_empty_columns)
{
    struct sim_grid grid = grid_of((const char *[]){
        "1", "", "f\xc3\xbchrer", "a\nb", "12345", "", "up", "", NULL});
    expect_layout(&grid, 0,
                  "  node  role    text\n"
                  "     1  f\xc3\xbchrer  a?b\n"
                  " 12345  up\n");
}

Test(grid, wraps_its_last_column_at_words_or_else_anywhere)
{
    struct sim_grid grid = grid_of((const char *[]){
        "1", "", "", "one two three four five six 0123456789012345678901234567",
        NULL});
    expect_layout(&grid, 31,
                  " node  text\n"
                  "    1  one two three four five\n"
                  "       six 01234567890123456789\n"
                  "       01234567\n");
}

Test(grid, counts_the_rows_that_it_leaves_out)
{
    struct sim_grid grid = grid_of((const char *[]){
        "1", "", "", "a", "2", "", "leader", "b", "3", "", "", "c", NULL});
    sim_grid_keep(&grid, 1);
    expect_layout(&grid, 0,
                  " node  text\n"
                  "    1  a\n"
                  " ... and 2 more rows, which 'explain --all' shows\n");
}

Test(grid, a_rounded_time_is_never_on_the_wrong_side_of_its_limit)
{
    expect_phrase(sim_span_beside(159916, 100000), "160 ms");
    expect_phrase(sim_span_beside(160200, 160000), "160.2 ms");
    expect_phrase(sim_span_beside(159916, 160000), "159.916 ms");
    expect_phrase(sim_span_beside(160000, 160000), "160 ms");
    expect_phrase(sim_span_beside(1499, 1200), "1.499 ms");
    expect_phrase(sim_span_beside(250, 1000000), "0.25 ms");
    expect_phrase(sim_span_beside(1234567, 2000000), "1.235 s");
    expect_phrase(sim_instant(1999500, 3), "2.000 s");
}
