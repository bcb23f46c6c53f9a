/* What the tables of a hunt and its summary share; inside the hunt only. */
#ifndef TOOLS_HUNT_FIGURES_H
#define TOOLS_HUNT_FIGURES_H

#include "sim/base/text.h"
#include "tools/command/subcommands/hunt/hunt.h"

/* Room for a cell of a table, or for a figure. */
#define HUNT_CELL_SIZE 256u

enum hunt_figure { FIGURE_RUNS, FIGURE_STEPS, FIGURE_TIME };

/* Returns whether the start found its mutant, and the control passes there. */
bool hunt__is_found(const struct hunt_start *start);

/* Returns how many finds are void, because the control fails likewise. */
uint32_t hunt__count_shared(const struct hunt *hunt);

/* Computes a figure over the finished starts of a mutant, whose finds were
 * checked. An escape counts as more than any number. */
void hunt__measure(const struct hunt *hunt, size_t mutant,
                   enum hunt_figure figure, uint64_t *median, uint64_t *worst);

/* Returns the median, or the upper of two, and sorts the numbers. */
uint64_t hunt__median_of(uint64_t *numbers, size_t count);

struct sim_words hunt__words(uint64_t number, enum hunt_figure figure);

/* Prints the tables of the mutants and the nemeses (table.c). */
void hunt__print_tables(const struct hunt *hunt, bool markdown, FILE *out);

#endif
