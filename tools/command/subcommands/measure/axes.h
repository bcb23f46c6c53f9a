/* The grid of scenario settings (KEY=VALUE) that `raftsim measure` varies. Each
 * varied key is a column on an axis. The columns of one axis change together,
 * and each combination of the axes' positions is a row. So `--vary a=1,2 --with
 * b=3,4 --vary c=5,6` has three columns, two axes, and the rows (1,3,5),
 * (1,3,6), (2,4,5) and (2,4,6). */
#ifndef TOOLS_AXES_H
#define TOOLS_AXES_H

#include <cjson/cJSON.h>

#include "tools/command/cli/options.h"

/* The largest number of rows in a measurement. */
#define AXES_MAX_ROWS 1000u

struct axes_column {
    char *key;              /* The scenario's key that is varied. */
    struct strvec settings; /* KEY=VALUE for each position on its axis. */
    bool shares_axis;       /* Whether it has the axis of the column before. */
    bool is_distinguishing; /* Whether row labels need it. */
};

/* All zero: nothing is varied. */
struct axes {
    struct axes_column *columns;
    size_t count, capacity;
};

/* Parsers that add a column: --vary on a new axis, --with on the latest one. */
extern const struct option_type axes_vary, axes_with;

/* Returns a new column without settings, valid until the next one is added. */
struct axes_column *axes_add(struct axes *axes, const char *key,
                             bool shares_axis);

/* Returns the number of rows, or some number above AXES_MAX_ROWS if more. */
size_t axes_count_rows(const struct axes *axes);

/* Returns the KEY=VALUE of a column in a row; both count from 0. */
const char *axes_setting(const struct axes *axes, size_t row, size_t column);

/* Returns the VALUE of what axes_setting() returns. */
const char *axes_value(const struct axes *axes, size_t row, size_t column);

/* Returns all keys and values of a row as a JSON object, to be deleted. */
cJSON *axes_settings(const struct axes *axes, size_t row);

/* Sets `is_distinguishing` in the first column of each axis, and in each other
 * column that is needed to tell two rows apart. */
void axes_find_distinguishing(struct axes *axes);

#endif
