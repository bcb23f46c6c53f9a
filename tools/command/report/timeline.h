/* The timeline of one run: its faults, their ends, its leaders and the requests
 * of its operator, a line for each. It keeps only the first and the last lines,
 * and those of the script, so its size does not depend on the run. */
#ifndef TOOLS_REPORT_TIMELINE_H
#define TOOLS_REPORT_TIMELINE_H

#include <stdio.h>

#include "sim/trace/listener.h"

struct timeline;

/* Returns an empty timeline for a cluster of `n_nodes`, to be freed. */
struct timeline *timeline_new(uint32_t n_nodes);

/* Returns the listener that fills it, for sim_simulation_listen(). */
struct sim_listener *timeline_listener(struct timeline *timeline);

/* Adds a line of the caller's, such as the end of the run. */
void timeline_add(struct timeline *timeline, uint64_t time_us,
                  const char *text);

/* Returns how many rows the whole timeline would take. */
uint64_t timeline_rows(const struct timeline *timeline);

/* Returns the rows that it needs for the script's steps, their results and the
 * leaders after them, up to SCREENFUL_ROWS, and for its first and last line. */
unsigned timeline_least_rows(const struct timeline *timeline);

/* Prints at most `max_rows` lines of at most 80 columns, those of the script
 * before any others. One line counts those that are left out. `max_rows` is
 * from timeline_least_rows() to SCREENFUL_ROWS. */
void timeline_print(const struct timeline *timeline, unsigned max_rows,
                    FILE *out);

#endif
