/* The timeline of one run: its faults, their ends, its leaders and the requests
 * of its script, a line for each. Its size is bounded however long the run is.
 */
#ifndef TOOLS_REPORT_TIMELINE_H
#define TOOLS_REPORT_TIMELINE_H

#include <stdint.h>
#include <stdio.h>

#include "sim/explain/trace/listener.h"

struct timeline;

/* Returns an empty timeline for a cluster of `n_nodes`. */
struct timeline *timeline_new(uint32_t n_nodes);

/* Returns the listener that fills it, for sim_simulation_listen(). */
struct sim_listener *timeline_listener(struct timeline *timeline);

/* Adds the last line. The lines of the checks after the run stay only with
 * `has_later_checks`. Call it once, and then the functions below. */
void timeline_end(struct timeline *timeline, uint64_t time_us, const char *text,
                  bool has_later_checks);

/* Makes sure that the lines just before a failure at this time are printed. */
void timeline_keep_before(struct timeline *timeline, uint64_t time_us);

/* Returns how many rows the whole timeline would take. */
uint64_t timeline_rows(const struct timeline *timeline);

/* Returns the rows that it needs for the elections, the script and the lines
 * before failures. */
unsigned timeline_least_rows(const struct timeline *timeline);

/* Prints those lines, and as many others as fit in `max_rows`. It leaves out
 * repetitions first, and counts what it has left out. */
void timeline_print(struct timeline *timeline, unsigned max_rows,
                    unsigned decimals, FILE *out);

/* `timeline` may be NULL. */
void timeline_free(struct timeline *timeline);

#endif
