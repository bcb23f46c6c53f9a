/* Prints the random values that a seed chose ("drew") for a scenario: in the
 * form of --set for summaries and traces, or as JSON. */
#include <cjson/cJSON.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/report.h"
#include "tools/command/workers/runner/settings.h"

/* If nemeses (random faults) drew more values, a summary only counts them. */
#define MAX_NEMESIS_VALUES 6u

/* Returns the value in the form that --set takes, to be freed. */
static char *setting_of(const struct sim_drawn *drawn)
{
    cJSON *value = cJSON_Parse(drawn->value);
    char *setting = settings_write(drawn->path, value);
    cJSON_Delete(value);
    terminal_make_plain(setting, TERMINAL_ONE_LINE);
    return setting;
}

static bool belongs_to_nemesis(const struct sim_drawn *drawn)
{
    return strncmp(drawn->path, "nemeses.", strlen("nemeses.")) == 0;
}

void report_print_drawn(const struct sim_scenario *scenario, FILE *out)
{
    size_t width = terminal_width(out);
    size_t column = 0;
    uint32_t of_nemeses = 0;
    for (uint32_t i = 0; i < scenario->n_drawn; i++) {
        of_nemeses += belongs_to_nemesis(&scenario->drawn[i]) ? 1 : 0;
    }
    bool is_cut = of_nemeses > MAX_NEMESIS_VALUES;
    for (uint32_t i = 0; i < scenario->n_drawn; i++) {
        if (is_cut && belongs_to_nemesis(&scenario->drawn[i])) {
            continue;
        }
        char *setting = setting_of(&scenario->drawn[i]);
        if (column == 0 || column + 1 + strlen(setting) > width) {
            fprintf(out, "%s%-*s", column > 0 ? "\n" : "", REPORT_INDENT - 1,
                    column > 0 ? "" : "  drew");
            column = REPORT_INDENT - 1;
        }
        fprintf(out, " %s", setting);
        column += 1 + strlen(setting);
        free(setting);
    }
    fputs(column > 0 ? "\n" : "", out);
    if (is_cut) {
        fprintf(out, "%-*s%u values of nemeses, which --json lists\n",
                REPORT_INDENT, column > 0 ? "" : "  drew",
                (unsigned)of_nemeses);
    }
}

void report_trace_drawn(const struct sim_scenario *scenario, FILE *out)
{
    for (uint32_t i = 0; i < scenario->n_drawn; i++) {
        char *setting = setting_of(&scenario->drawn[i]);
        fprintf(out, "# drew %s\n", setting);
        free(setting);
    }
}

void report_put_drawn(struct sim_json_writer *json,
                      const struct sim_scenario *scenario)
{
    sim_json_open_object(json, "drawn");
    for (uint32_t i = 0; i < scenario->n_drawn; i++) {
        cJSON *value = cJSON_Parse(scenario->drawn[i].value);
        char *text = json_print(value);
        sim_json_put_raw(json, scenario->drawn[i].path, text, strlen(text));
        free(text);
        cJSON_Delete(value);
    }
    sim_json_close_object(json);
}
