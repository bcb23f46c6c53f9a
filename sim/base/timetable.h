/* Many numbered things that each begin at some time, of which few go on at
 * once. A cursor goes through time and lists those that have begun; its owner
 * takes those off the list that are over. So nobody looks at all of them. */
#ifndef SIM_TIMETABLE_H
#define SIM_TIMETABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* All zero is an empty one. */
struct sim_timetable {
    struct sim_timetable_row *rows;
    size_t count, capacity;
    bool is_sorted;
};

/* All zero is one before all time. */
struct sim_timetable_cursor {
    uint32_t *begun; /* their numbers, ascending */
    size_t n_begun, capacity;
    size_t next;
};

/* Adds the next number, from 0 on. Not after a cursor has advanced. */
void sim_timetable_add(struct sim_timetable *table, uint64_t begins);

/* Lists all that begin by `now`. Returns when the next one begins; UINT64_MAX:
 * none does. */
uint64_t sim_timetable_advance(struct sim_timetable *table,
                               struct sim_timetable_cursor *cursor,
                               uint64_t now);

void sim_timetable_free(struct sim_timetable *table);
void sim_timetable_cursor_free(struct sim_timetable_cursor *cursor);

#endif
