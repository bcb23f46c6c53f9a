/* The timeline of one run: its faults, their ends, its leaders and the requests
 * of its operator, a line for each. It keeps only the first and the last lines,
 * so its size does not depend on the run. */
#ifndef TOOLS_REPORT_TIMELINE_H
#define TOOLS_REPORT_TIMELINE_H

#include <stdio.h>

#include "sim/trace/listener.h"

/* A shortened timeline has a first line, a count of the rest, and its end. */
#define TIMELINE_MIN_ROWS 3u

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

/* Prints at most `max_rows` lines of at most 80 columns. If there are more, one
 * line counts those in the middle. That takes TIMELINE_MIN_ROWS. `max_rows` is
 * at most SCREENFUL_ROWS. */
void timeline_print(const struct timeline *timeline, unsigned max_rows,
                    FILE *out);

#endif
