/* What the tables of a hunt and its summary share; inside the hunt only. */
#ifndef TOOLS_HUNT_FIGURES_H
#define TOOLS_HUNT_FIGURES_H

#include "sim/base/text.h"
#include "tools/commands/hunt/hunt.h"

/* Room for a cell of a table, or for a figure. */
#define HUNT_CELL_SIZE 256u

enum hunt_figure { FIGURE_RUNS, FIGURE_STEPS, FIGURE_TIME };

/* Whether the start found its mutant, and the control does not fail there. */
bool hunt__is_found(const struct hunt_start *start);

/* How many finds do not count, because the control fails in the same way. */
uint32_t hunt__count_shared(const struct hunt *hunt);

/* Of a mutant's starts that are over, their finds checked. An escape is more
 * than any number. */
void hunt__measure(const struct hunt *hunt, size_t mutant,
                   enum hunt_figure figure, uint64_t *median, uint64_t *worst);

/* The one in the middle, or the upper of two; sorts them. */
uint64_t hunt__median_of(uint64_t *numbers, size_t count);

struct sim_words hunt__words(uint64_t number, enum hunt_figure figure);

/* The mutants and the nemeses (table.c). */
void hunt__print_tables(const struct hunt *hunt, bool markdown, FILE *out);

#endif
