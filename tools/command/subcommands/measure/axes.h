/* The grid of settings (runner/settings.h) that a measurement varies. Each
 * key is a column on an axis. The columns of one axis change together; the
 * axes make a grid. */
#ifndef TOOLS_AXES_H
#define TOOLS_AXES_H

#include <cjson/cJSON.h>

#include "tools/command/cli/options.h"

/* A person would not read more rows than this, and a page has no room. */
#define AXES_MAX_ROWS 1000u

struct axes_column {
    char *key;
    struct strvec settings; /* KEY=VALUE for each position on its axis. */
    bool shares_axis;       /* Whether it has the axis of the column before. */
    bool is_distinguishing; /* See axes_find_distinguishing(). */
};

/* All zero: nothing is varied. */
struct axes {
    struct axes_column *columns;
    size_t count, capacity;
};

/* The types of --vary and --with, whose field is the same struct axes. */
extern const struct option_type axes_vary, axes_with;

/* Returns a new column without settings, valid until the next one is added. */
struct axes_column *axes_add(struct axes *axes, const char *key,
                             bool shares_axis);

/* Returns the grid's rows, or any number above AXES_MAX_ROWS if it has more. */
size_t axes_count_rows(const struct axes *axes);

/* Returns the setting of a column in a row of the grid; the first axis changes
 * least often. */
const char *axes_setting(const struct axes *axes, size_t row, size_t column);

/* Returns the part of that setting after the key. */
const char *axes_value(const struct axes *axes, size_t row, size_t column);

/* Returns the settings of a row as an object of JSON, to be deleted. */
cJSON *axes_settings(const struct axes *axes, size_t row);

/* Marks the columns that it takes to tell the rows apart, and the first of each
 * axis. */
void axes_find_distinguishing(struct axes *axes);

#endif
