#include "tools/command/subcommands/measure/axes.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/workers/runner/key_path.h"
#include "tools/command/workers/runner/settings.h"
#include "tools/command/workers/runner/values.h"

struct axes_column *axes_add(struct axes *axes, const char *key,
                             bool shares_axis)
{
    SIM_PUSH(axes->columns, axes->count, axes->capacity,
             (struct axes_column){.key = sim_strdup(key),
                                  .shares_axis = shares_axis});
    return &axes->columns[axes->count - 1];
}

size_t axes_count_rows(const struct axes *axes)
{
    size_t count = 1;
    for (size_t i = 0; i < axes->count && count <= AXES_MAX_ROWS; i++) {
        count *=
            axes->columns[i].shares_axis ? 1 : axes->columns[i].settings.count;
    }
    return count;
}

const char *axes_setting(const struct axes *axes, size_t row, size_t column)
{
    const struct strvec *settings = &axes->columns[column].settings;
    for (size_t i = column + 1; i < axes->count; i++) {
        row /=
            axes->columns[i].shares_axis ? 1 : axes->columns[i].settings.count;
    }
    return settings->items[row % settings->count];
}

const char *axes_value(const struct axes *axes, size_t row, size_t column)
{
    return strchr(axes_setting(axes, row, column), '=') + 1;
}

cJSON *axes_settings(const struct axes *axes, size_t row)
{
    cJSON *object = cJSON_CreateObject();
    for (size_t i = 0; i < axes->count; i++) {
        struct sim_text problem = {0}; /* there is none any more */
        struct key_path path;
        cJSON_AddItemToObject(
            object, axes->columns[i].key,
            settings_read(axes_setting(axes, row, i), &path, &problem));
    }
    return object;
}

/* Returns whether two positions of an axis differ first in this column. */
static bool distinguishes(const struct axes_column *column, size_t a, size_t b)
{
    bool differs =
        strcmp(column->settings.items[a], column->settings.items[b]) != 0;
    while (differs && column->shares_axis) {
        column--;
        differs =
            strcmp(column->settings.items[a], column->settings.items[b]) == 0;
    }
    return differs;
}

void axes_find_distinguishing(struct axes *axes)
{
    for (size_t i = 0; i < axes->count; i++) {
        struct axes_column *column = &axes->columns[i];
        column->is_distinguishing = !column->shares_axis;
        for (size_t a = 0; a < column->settings.count; a++) {
            for (size_t b = 0; b < a && !column->is_distinguishing; b++) {
                column->is_distinguishing = distinguishes(column, a, b);
            }
        }
    }
}

/* Expands 3..7 to each number, for a key that takes one whole number. Returns
 * whether it did. */
static bool add_numbers(struct axes_column *column, const char *value)
{
    const char *dots = strstr(value, "..");
    uint64_t first = 0;
    uint64_t last = 0;
    if (dots == NULL) {
        return false;
    }
    char *start = sim_format("%.*s", (int)(dots - value), value);
    bool is_range = options_number(start, &first) &&
                    options_number(dots + 2, &last) && first <= last;
    free(start);
    for (uint64_t i = 0; is_range && i <= last - first && i <= AXES_MAX_ROWS;
         i++) {
        strvec_add(&column->settings, "%s=%" PRIu64, column->key, first + i);
    }
    return is_range;
}

static void add_value(struct axes_column *column, const char *value,
                      struct sim_text *problem)
{
    struct key_path path;
    char *setting = sim_format("%s=%s", column->key, value);
    cJSON *read = settings_read(setting, &path, problem);
    if (read != NULL) {
        enum sim_form form = key_path_end(&path)->type->form;
        if (form == SIM_FORM_RANGE || form == SIM_FORM_TEXT ||
            !add_numbers(column, value)) {
            strvec_add(&column->settings, "%s", setting);
        }
    }
    cJSON_Delete(read);
    free(setting);
}

static void add_column(struct axes *axes, const char *key, const char *list,
                       bool shares_axis, struct sim_text *problem)
{
    for (size_t i = 0; i < axes->count; i++) {
        if (strcmp(axes->columns[i].key, key) == 0) {
            sim_text_put(problem, "this key is varied already; give all its "
                                  "values in one option");
            return;
        }
    }
    struct axes_column *column = axes_add(axes, key, shares_axis);
    struct strvec values = values_split(list);
    for (size_t i = 0; i < values.count && problem->size == 0; i++) {
        add_value(column, values.items[i], problem);
    }
    strvec_free(&values);
    if (problem->size == 0 && shares_axis &&
        column->settings.count != column[-1].settings.count) {
        sim_text_add(problem, "expected %s, one for each of %s",
                     sim_count(column[-1].settings.count, "value").text,
                     column[-1].key);
    }
}

static bool read_column(const struct option_row *row, const char *text,
                        void *field)
{
    struct axes *axes = field;
    struct sim_text problem = {0};
    bool shares_axis = row->type == &axes_with;
    size_t size = strcspn(text, "=");
    char *key = sim_format("%.*s", (int)size, text);
    if (shares_axis && axes->count == 0) {
        sim_text_put(&problem, "it has to follow the --vary that it goes with");
    } else if (size == 0 || text[size] == '\0') {
        sim_text_put(&problem, "expected KEY=A,B,C, such as "
                               "raft.election_timeout=150ms,300ms,1s");
    } else if (strcmp(key, "seed") == 0) {
        sim_text_put(&problem, "all rows have the same seeds; use --seeds");
    } else {
        add_column(axes, key, text + size + 1, shares_axis, &problem);
    }
    bool good = problem.size == 0 ||
                options_refuse(row->name, text, "%s", problem.bytes);
    free(problem.bytes);
    free(key);
    return good;
}

static void release(void *field)
{
    struct axes *axes = field;
    for (size_t i = 0; i < axes->count; i++) {
        free(axes->columns[i].key);
        strvec_free(&axes->columns[i].settings);
    }
    free(axes->columns);
    *axes = (struct axes){.count = 0};
}

const struct option_type axes_vary = {.read = read_column, .release = release};
const struct option_type axes_with = {.read = read_column};
