/* Writes rows of whole numbers as JSON, column by column:
 * {"step":[1,1,0],"node":[2,1]}. Each number after the first is written as its
 * difference from the one above it, so a column that changes little is short
 * and compresses well. */
#ifndef SIM_COLUMNS_H
#define SIM_COLUMNS_H

#include "sim/base/json_write.h"

#define SIM_MAX_COLUMNS 20u

/* A table that is being written. Zero it and set `names` to begin with no
 * rows. */
struct sim_columns {
    const char *const *names; /* at most SIM_MAX_COLUMNS, ended by NULL; outlive
                                 the columns */
    int64_t last[SIM_MAX_COLUMNS];                 /* the latest row */
    struct sim_json_writer lists[SIM_MAX_COLUMNS]; /* each column so far */
};

/* Adds a row: a number for each name. */
void sim_columns_add(struct sim_columns *columns, const int64_t *row);

/* Writes all rows as the object `name`, and leaves the table empty. */
void sim_columns_put(struct sim_columns *columns, struct sim_json_writer *json,
                     const char *name);

#endif
