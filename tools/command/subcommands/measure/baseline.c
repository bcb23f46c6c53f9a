/* Reads the baseline that --beside shows with a measurement: an earlier report
 * in JSON, or a file of the same form with published estimates. `operand` is
 * its name, as typed. Only "rows" is required:
 *
 *   {"name": "paper", "source": "Figure 16 of ...", "rows": [
 *     {"settings": {"raft.election_timeout": ["150ms", "155ms"]},
 *      "to_leader_ms": {"median": 287}}]}
 *
 * A measured row gets the one baseline row that agrees with it in all keys that
 * both vary. A row of the same node is preferred. */
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/measure/measure.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/workers/runner/key_path.h"
#include "tools/command/workers/runner/settings.h"

/* The baseline's name heads columns; if longer, "beside" replaces it. */
#define MAX_NAME_BYTES 16u

/* The largest estimate that is still exact in thousandths. */
#define MAX_VALUE 9e12

static bool refuse_file(const char *operand, const char *problem)
{
    char *plain = sim_strdup(problem);
    terminal_make_plain(plain, TERMINAL_ONE_LINE);
    options_refuse("beside", operand, "%s", plain);
    free(plain);
    return false;
}

/* Rows that differ only in their node have the same settings. */
static bool repeats_earlier_settings(const cJSON *rows, const cJSON *row)
{
    const cJSON *settings = json_member(row, "settings");
    for (const cJSON *other = rows->child; other != row; other = other->next) {
        if (cJSON_Compare(json_member(other, "settings"), settings, 1)) {
            return true;
        }
    }
    return false;
}

static void append_to_axes(const cJSON *settings, struct axes *axes,
                           struct sim_text *problem)
{
    for (size_t i = 0; i < axes->count && problem->size == 0; i++) {
        struct axes_column *column = &axes->columns[i];
        const cJSON *value = json_member(settings, column->key);
        struct key_path path;
        if (value == NULL ||
            (size_t)cJSON_GetArraySize(settings) > axes->count) {
            sim_text_put(problem, "its rows set different keys; say with "
                                  "--vary which rows to measure");
        } else if (key_path_read(&path, column->key, strlen(column->key),
                                 problem)) {
            char *setting = settings_write(column->key, value);
            cJSON_Delete(settings_read(setting, &path, problem));
            strvec_take(&column->settings, setting);
        }
    }
}

static bool axis_from_baseline(const cJSON *file, const char *operand,
                               struct axes *axes)
{
    const cJSON *rows = json_member(file, "rows");
    const cJSON *first = json_member(rows->child, "settings");
    struct sim_text problem = {0};
    for (const cJSON *key = cJSON_IsObject(first) ? first->child : NULL;
         key != NULL; key = key->next) {
        axes_add(axes, key->string, key != first->child);
    }
    for (const cJSON *row = rows->child;
         row != NULL && axes_count_rows(axes) <= AXES_MAX_ROWS;
         row = row->next) {
        if (!repeats_earlier_settings(rows, row)) {
            append_to_axes(json_member(row, "settings"), axes, &problem);
        }
    }
    bool good = problem.size == 0 || refuse_file(operand, problem.bytes);
    free(problem.bytes);
    return good;
}

static bool settings_agree(const struct axes *axes, const cJSON *own,
                           const cJSON *other)
{
    for (size_t i = 0; i < axes->count; i++) {
        const char *key = axes->columns[i].key;
        const cJSON *value = json_member(json_member(other, "settings"), key);
        if (value != NULL && !cJSON_Compare(value, json_member(own, key), 1)) {
            return false;
        }
    }
    return true;
}

static const cJSON *matching_row(const cJSON *rows, const struct axes *axes,
                                 const struct row *row)
{
    cJSON *own = axes_settings(axes, row->grid_index);
    /* The first is a row of another node, and the second one of the same. */
    const cJSON *found[2] = {NULL, NULL};
    size_t counts[2] = {0, 0};
    JSON_FOR_EACH (other, rows) {
        bool is_same_node =
            strcmp(json_text_or_empty(other, "node"), row->request.node) == 0;
        if (settings_agree(axes, own, other)) {
            found[is_same_node] = other;
            counts[is_same_node]++;
        }
    }
    cJSON_Delete(own);
    size_t which = counts[1] > 0 ? 1 : 0;
    return counts[which] == 1 ? found[which] : NULL;
}

static struct estimate read_estimate(const cJSON *object, const char *name)
{
    const cJSON *number = json_member(object, name);
    if (!cJSON_IsNumber(number) || number->valuedouble < 0 ||
        number->valuedouble > MAX_VALUE) {
        return (struct estimate){ESTIMATE_NONE, 0};
    }
    bool is_bound = json_list_has(json_member(object, "lower_bounds"), name);
    return (struct estimate){is_bound ? ESTIMATE_ABOVE : ESTIMATE_EXACT,
                             (uint64_t)(number->valuedouble * 1000 + 0.5)};
}

static char *baseline_name(const cJSON *file, const char *operand)
{
    const char *name = json_text_or_empty(file, "name");
    size_t size = strlen(name);
    if (size == 0) {
        name = artifact_name(operand, &size);
    }
    char *copy = size <= MAX_NAME_BYTES ? sim_format("%.*s", (int)size, name)
                                        : sim_strdup("beside");
    terminal_make_plain(copy, TERMINAL_ONE_LINE);
    return copy;
}

/* Gives the rows their baselines. Refuses the file if none gets any. */
static bool set_baselines(const cJSON *file, const char *operand,
                          struct measurement *measurement)
{
    const char *source = json_text(file, "source");
    bool any = false;
    for (size_t i = 0; i < measurement->n_rows; i++) {
        struct row *row = &measurement->rows[i];
        const cJSON *other =
            matching_row(json_member(file, "rows"), &measurement->axes, row);
        for (size_t q = 0; q < QUANTITY_COUNT; q++) {
            for (size_t s = 0; s < STATISTIC_COUNT; s++) {
                row->baseline[q][s] = read_estimate(
                    json_member(other, quantities[q].name), statistic_names[s]);
                any = any || row->baseline[q][s].kind != ESTIMATE_NONE;
            }
        }
    }
    measurement->baseline_name = baseline_name(file, operand);
    measurement->baseline_source = source != NULL ? sim_strdup(source) : NULL;
    return any || refuse_file(operand,
                              "it has figures for none of these rows; vary the "
                              "same keys with the same values, or leave --vary "
                              "out to measure its rows");
}

enum exit_code baseline_prepare(struct measurement *measurement,
                                const char *operand)
{
    char *path = shipped_find(operand);
    size_t size = 0;
    char *text = input_read_any(path, &size);
    cJSON *file = text != NULL ? input_tree(path, text, size) : NULL;
    const cJSON *rows = json_member(file, "rows");
    enum exit_code code = EXIT_BAD_INPUT;
    if (file != NULL && (!cJSON_IsArray(rows) || rows->child == NULL)) {
        refuse_file(operand,
                    "expected what 'raftsim measure --json' writes: an "
                    "object of JSON with a list of \"rows\"");
    } else if (file != NULL &&
               (measurement->axes.count > 0 ||
                axis_from_baseline(file, operand, &measurement->axes))) {
        code = measure_prepare(measurement);
    }
    if (code == EXIT_AS_EXPECTED &&
        !set_baselines(file, operand, measurement)) {
        code = EXIT_BAD_INPUT;
    }
    cJSON_Delete(file);
    free(text);
    free(path);
    return code;
}
