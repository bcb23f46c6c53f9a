#include "sim/base/columns.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

void sim_columns_add(struct sim_columns *columns, const int64_t *row)
{
    for (size_t i = 0; columns->names[i] != NULL; i++) {
        char digits[24];
        assert(i < SIM_MAX_COLUMNS);
        int size = snprintf(digits, sizeof digits, "%" PRId64,
                            row[i] - columns->last[i]);
        sim_json_put_raw(&columns->lists[i], NULL, digits, (size_t)size);
        columns->last[i] = row[i];
    }
}

void sim_columns_put(struct sim_columns *columns, struct sim_json_writer *json,
                     const char *name)
{
    sim_json_open_object(json, name);
    for (size_t i = 0; columns->names[i] != NULL; i++) {
        struct sim_json_writer *list = &columns->lists[i];
        sim_json_open_list(json, columns->names[i]);
        if (list->size > 0) {
            sim_json_put_raw(json, NULL, list->text, list->size);
        }
        sim_json_close_list(json);
        sim_json_writer_clear(list);
        columns->last[i] = 0;
    }
    sim_json_close_object(json);
}
