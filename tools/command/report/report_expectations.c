/* Prints and writes the list of a run's expectations, with their results. */
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/expect/listing.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/report.h"

static const struct {
    const char *name;   /* In JSON. */
    const char *prefix; /* Of its text on the screen. */
    enum terminal_style style;
} results[] = {
    [SIM_EXPECTATION_MET] = {"met", "", TERMINAL_PLAIN},
    [SIM_EXPECTATION_MISSED] = {"missed", "missed: ", TERMINAL_BAD},
    [SIM_EXPECTATION_NOT_CHECKED] = {"not_checked", "not checked, because ",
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

void report_print_expectation(const struct sim_expectation *item,
                              unsigned width, FILE *out)
{
    char *line = sim_format("%s: %s%s", item->title.text,
                            results[item->result].prefix, item->text);
    fputs("  ", out);
    terminal_hang(out, results[item->result].style, line, 4, width);
    free(line);
}

void report_print_expectations(const struct report *report, unsigned width,
                               FILE *out)
{
    const struct sim_expectations *list = report->expectations;
    if (list == NULL || list->count == 0) {
        return;
    }
    fputs("Expectations:\n", out);
    for (size_t i = 0; i < list->count; i++) {
        report_print_expectation(&list->items[i], width, out);
    }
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
