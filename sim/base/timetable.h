/* A schedule of many numbered items that each begin at some time, of which few
 * are active at once. A cursor moves through time and lists those that have
 * begun, and its owner removes those that are over. So the items that are not
 * active cost no time. */
#ifndef SIM_TIMETABLE_H
#define SIM_TIMETABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A zeroed struct is an empty timetable. */
struct sim_timetable {
    struct sim_timetable_row *rows; /* each item's number and start time */
    size_t count, capacity;
    bool is_sorted; /* `rows` are in the order of their start times */
};

/* A zeroed struct is a cursor before the first item. */
struct sim_timetable_cursor {
    uint32_t *begun; /* the numbers of the items that have begun, ascending */
    size_t n_begun, capacity;
    size_t next; /* the first row that has not begun */
};

/* Adds the next item, numbered from 0, which starts at the instant `begins` (in
 * any unit, the same as `now`). Call it before any cursor has moved. */
void sim_timetable_add(struct sim_timetable *table, uint64_t begins);

/* Adds the items that begin by `now` to `cursor->begun`. Returns when the next
 * one begins, or UINT64_MAX if none does. */
uint64_t sim_timetable_advance(struct sim_timetable *table,
                               struct sim_timetable_cursor *cursor,
                               uint64_t now);

void sim_timetable_free(struct sim_timetable *table);
void sim_timetable_cursor_free(struct sim_timetable_cursor *cursor);

#endif
