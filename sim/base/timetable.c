#include "sim/base/timetable.h"

#include <stdlib.h>

#include "sim/base/memory.h"

struct sim_timetable_row {
    uint64_t begins;
    uint32_t number;
};

void sim_timetable_add(struct sim_timetable *table, uint64_t begins)
{
    SIM_PUSH(table->rows, table->count, table->capacity,
             (struct sim_timetable_row){begins, (uint32_t)table->count});
    table->is_sorted = table->count == 1;
}

static int compare_rows(const void *left, const void *right)
{
    const struct sim_timetable_row *a = left;
    const struct sim_timetable_row *b = right;
    if (a->begins != b->begins) {
        return a->begins < b->begins ? -1 : 1;
    }
    return a->number < b->number ? -1 : a->number > b->number;
}

uint64_t sim_timetable_advance(struct sim_timetable *table,
                               struct sim_timetable_cursor *cursor,
                               uint64_t now)
{
    if (!table->is_sorted && table->count > 0) {
        qsort(table->rows, table->count, sizeof *table->rows, compare_rows);
        table->is_sorted = true;
    }
    for (; cursor->next < table->count; cursor->next++) {
        struct sim_timetable_row row = table->rows[cursor->next];
        if (row.begins > now) {
            return row.begins;
        }
        cursor->begun = sim_grow(cursor->begun, &cursor->capacity,
                                 cursor->n_begun + 1, sizeof *cursor->begun);
        size_t at = cursor->n_begun++;
        for (; at > 0 && cursor->begun[at - 1] > row.number; at--) {
            cursor->begun[at] = cursor->begun[at - 1];
        }
        cursor->begun[at] = row.number;
    }
    return UINT64_MAX;
}

void sim_timetable_free(struct sim_timetable *table)
{
    free(table->rows);
}

void sim_timetable_cursor_free(struct sim_timetable_cursor *cursor)
{
    free(cursor->begun);
}
