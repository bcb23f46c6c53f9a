/* Prints and writes the list of a run's expectations, with their results. */
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/grid.h"
#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/expect/listing.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/record/timeline.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/report.h"
#include "tools/command/report/report_screen.h"
#include "tools/command/report/wording.h"
#include "tools/command/workers/runner/source.h"

#define INDENT 2u
#define NOTE_INDENT 6u

/* With a longer name of the file, a row names only the line. */
#define MAX_FILE_NAME 32u

static const struct {
    const char *name; /* In JSON. */
    const char *word; /* On the screen. */
    enum terminal_style style;
} results[] = {
    [SIM_EXPECTATION_MET] = {"met", "met", TERMINAL_PLAIN},
    [SIM_EXPECTATION_MISSED] = {"missed", "MISSED", TERMINAL_BAD},
    [SIM_EXPECTATION_NOT_CHECKED] = {"not_checked", "not checked",
                                     TERMINAL_CAUTION},
};

size_t report_n_unchecked(const struct report *report)
{
    return report->expectations != NULL
               ? sim_expectations_count(report->expectations,
                                        SIM_EXPECTATION_NOT_CHECKED)
               : 0;
}

bool report_lists_as_unchecked(const struct report *report, const char *pointer)
{
    const struct sim_expectations *list = report->expectations;
    for (size_t i = 0; list != NULL && i < list->count; i++) {
        if (list->items[i].result == SIM_EXPECTATION_NOT_CHECKED &&
            strcmp(list->items[i].pointer.text, pointer) == 0) {
            return true;
        }
    }
    return false;
}

struct sim_phrase report_place(const struct report *report, const char *pointer)
{
    size_t line = report->source != NULL
                      ? scenario_source_line(report->source, pointer)
                      : 0;
    if (line == 0) {
        return (struct sim_phrase){""};
    }
    char *operand = shipped_operand(report->path);
    const char *name = input_name(operand);
    struct sim_phrase place = strlen(name) <= MAX_FILE_NAME
                                  ? sim_phrase("%s:%zu", name, line)
                                  : sim_phrase("line %zu", line);
    free(operand);
    return place;
}

/* --- faults that never happened ------------------------------------------- */

size_t report_n_missed_faults(const struct sim_run_result *result)
{
    size_t count = 0;
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        count += result->unmet_kinds[i] == SIM_UNMET_STEP;
    }
    return count;
}

static bool is_same_event(const struct sim_trigger *a,
                          const struct sim_trigger *b)
{
    return a->kind == SIM_TRIGGER_WHEN && b->kind == SIM_TRIGGER_WHEN &&
           a->event == b->event && a->node == b->node && a->from == b->from &&
           a->to == b->to && a->term == b->term && a->index == b->index &&
           a->message == b->message;
}

/* Replaces "it", which only a fault with "when" can use. */
/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void name_node(cJSON *value, const struct sim_trigger *trigger)
{
    for (cJSON *each = value->child; each != NULL; each = each->next) {
        const char *text = cJSON_GetStringValue(each);
        bool is_free_text =
            each->string != NULL && (strcmp(each->string, "key") == 0 ||
                                     strstr(each->string, "value") != NULL);
        if (text != NULL && strcmp(text, "it") == 0 && !is_free_text) {
            cJSON_SetValuestring(
                each,
                trigger->event == SIM_EVENT_LEADER_ELECTED ? "leader" : "NODE");
        }
        name_node(each, trigger);
    }
}

/* Two faults in a row that wait for the same event are usually meant to follow
 * one occurrence of it. This adds the second one as it then has to be written.
 */
static void add_remedy(struct sim_text *note, const struct report *report,
                       const char *pointer, uint32_t position)
{
    const struct sim_fault *faults = report->scenario->faults;
    const struct sim_trigger *own = &faults[position].trigger;
    if (position == 0 || report->source == NULL ||
        !is_same_event(own, &faults[position - 1].trigger)) {
        return;
    }
    cJSON *fault = scenario_source_value(report->source, pointer);
    if (json_member(fault, "when") != NULL) {
        uint64_t taken_us =
            sim_min(faults[position - 1].trigger.after_us, own->after_us);
        cJSON_DeleteItemFromObjectCaseSensitive(fault, "when");
        cJSON_DeleteItemFromObjectCaseSensitive(fault, "after");
        name_node(fault, own);
        char *rest = cJSON_PrintUnformatted(fault);
        sim_text_add(
            note,
            ". Each \"when\" waits for a new event. To follow the same "
            "one, write {\"after\":\"%s\",%s",
            sim_duration(own->after_us - taken_us).text, rest + 1);
        cJSON_free(rest);
    }
    cJSON_Delete(fault);
}

/* A fault has to happen unless it is optional, so it gets a row if it has not.
 */
static void list_missed_faults(const struct report *report,
                               struct sim_expectations *list)
{
    const struct sim_run_result *result = &report->outcome->result;
    uint32_t last_missed = UINT32_MAX;
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        const struct sim_unmet *unmet = &result->unmet[i];
        if (result->unmet_kinds[i] != SIM_UNMET_STEP) {
            continue;
        }
        uint32_t position =
            (uint32_t)strtoul(strrchr(unmet->pointer, '/') + 1, NULL, 10);
        struct sim_text note = {0};
        sim_text_put(&note, unmet->text);
        if (position - 1 != last_missed) {
            add_remedy(&note, report, unmet->pointer, position);
        }
        last_missed = position;
        if (report->scenario->faults[position].trigger.joint) {
            sim_text_put(&note, ". A change of a single voter is joint only if "
                                "it has \"joint\": true");
        }

        struct sim_expectation *item =
            sim_expectations_add(list, unmet->pointer, "",
                                 SIM_EXPECTATION_MISSED, "%s", unmet->text);
        item->name = wording_of_pointer(unmet->pointer);
        item->limit = sim_phrase("happens");
        item->measured = sim_phrase("never");
        item->note = note.bytes;
    }
}

/* --- the table ------------------------------------------------------------ */

/* The rows of the table, in the order in which they are printed. */
struct rows {
    struct sim_expectation *items; /* They borrow their texts. */
    size_t count, capacity;
};

static bool has_window(const struct sim_expectation *item)
{
    return item->window.until_us > 0;
}

static void add_rows(struct rows *rows, const struct sim_expectations *list,
                     bool of_windows, bool only_missed)
{
    for (size_t i = 0; list != NULL && i < list->count; i++) {
        const struct sim_expectation *item = &list->items[i];
        if (has_window(item) == of_windows &&
            (!only_missed || item->result == SIM_EXPECTATION_MISSED)) {
            SIM_PUSH(rows->items, rows->count, rows->capacity, *item);
        }
    }
}

static const struct sim_grid_column columns[] = {
    {"expectation", SIM_LEFT}, {"limit", SIM_LEFT}, {"measured", SIM_LEFT},
    {"result", SIM_LEFT},      {"", SIM_LEFT},      {NULL, SIM_LEFT}};

static void put_row(struct sim_grid *grid, const struct report *report,
                    const struct sim_expectation *item)
{
    bool is_missed = item->result == SIM_EXPECTATION_MISSED;
    bool is_checked = item->result != SIM_EXPECTATION_NOT_CHECKED;
    sim_grid_put(
        grid,
        sim_phrase("%s%s", has_window(item) ? "  " : "", item->name.text).text);
    sim_grid_put(grid, item->limit.text);
    sim_grid_put(grid, is_checked ? item->measured.text : "");
    sim_grid_put(grid, results[item->result].word);
    sim_grid_put(grid, is_missed ? report_place(report, item->pointer.text).text
                                 : "");
}

static void print_row(const struct sim_grid *grid, size_t row,
                      enum terminal_style style, FILE *out)
{
    struct sim_text text = {0};
    sim_grid_add_row(&text, grid, row, (struct sim_margins){INDENT, 0});
    text.bytes[text.size - 1] = '\0';
    terminal_make_plain(text.bytes, TERMINAL_ONE_LINE);
    terminal_print(out, style, text.bytes);
    fputc('\n', out);
    free(text.bytes);
}

static void print_window(struct sim_interval window, unsigned decimals,
                         FILE *out)
{
    fprintf(out, "%*sfrom %s", (int)INDENT, "",
            sim_instant(window.from_us, decimals).text);
    if (window.until_us != SIM_UNLIMITED) {
        fprintf(out, " to %s", sim_instant(window.until_us, decimals).text);
    }
    fputs(":\n", out);
}

static bool is_same_window(const struct sim_expectation *a,
                           const struct sim_expectation *b)
{
    return a->window.from_us == b->window.from_us &&
           a->window.until_us == b->window.until_us;
}

/* The reason for not checking is given once for all rows that it follows. */
static bool leaves_note_to_next(const struct rows *rows, size_t row)
{
    const struct sim_expectation *item = &rows->items[row];
    return row + 1 < rows->count &&
           item->result == SIM_EXPECTATION_NOT_CHECKED &&
           item[1].result == SIM_EXPECTATION_NOT_CHECKED &&
           strcmp(item->note, item[1].note) == 0;
}

static void print_rows(const struct report *report, const struct rows *rows,
                       FILE *out)
{
    unsigned decimals = report_decimals(report);
    struct sim_grid grid = sim_grid_new((struct sim_phrase){""}, columns);
    for (size_t i = 0; i < rows->count; i++) {
        put_row(&grid, report, &rows->items[i]);
    }

    fputc('\n', out);
    print_row(&grid, SIM_GRID_HEADINGS, TERMINAL_TITLE, out);
    for (size_t i = 0; i < rows->count; i++) {
        const struct sim_expectation *item = &rows->items[i];
        if (has_window(item) && (i == 0 || !is_same_window(item, item - 1))) {
            print_window(item->window, decimals, out);
        }
        print_row(&grid, i, results[item->result].style, out);
        if (item->note != NULL && !leaves_note_to_next(rows, i)) {
            wording_print(item->note, NOTE_INDENT, out);
        }
    }
    sim_grid_clear(&grid);
}

void report_print_expectations(const struct report *report, FILE *out)
{
    struct sim_expectations faults = {.items = NULL};
    struct rows rows = {.items = NULL};
    list_missed_faults(report, &faults);
    add_rows(&rows, &faults, false, report->is_quiet);
    add_rows(&rows, report->expectations, false, report->is_quiet);
    add_rows(&rows, report->expectations, true, report->is_quiet);
    /* Each scenario expects progress, which is moot after a violation. */
    bool is_moot =
        rows.count == 1 && report_has_failed(report) &&
        rows.items[0].result == SIM_EXPECTATION_NOT_CHECKED &&
        strcmp(rows.items[0].pointer.text, "/expect/progress_within") == 0;
    if (rows.count > 0 && !is_moot) {
        print_rows(report, &rows, out);
    }
    free(rows.items);
    sim_expectations_clear(&faults);
}

void report_put_expectations(struct sim_json_writer *json,
                             const struct sim_expectations *list)
{
    sim_json_open_list(json, "expectations");
    for (size_t i = 0; i < list->count; i++) {
        const struct sim_expectation *item = &list->items[i];
        sim_json_open_object(json, NULL);
        sim_json_put_text(json, "pointer", item->pointer.text);
        sim_json_put_text(json, "title", item->title.text);
        sim_json_put_text(json, "result", results[item->result].name);
        sim_json_put_text(json, "text", item->text);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}
