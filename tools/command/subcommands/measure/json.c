/* Writes the statistics of `raftsim measure` as JSON with stable keys. A row is
 * a Raft with one choice of settings; a quantity is, say, its latency. */
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/features.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/report/implementation.h"
#include "tools/command/subcommands/measure/measure.h"

static void put_and_free(struct sim_json_writer *json, const char *name,
                         char *text)
{
    sim_json_put_text(json, name, text);
    free(text);
}

static void put_estimates(struct sim_json_writer *json,
                          const struct estimate *estimates)
{
    for (size_t i = 0; i < STATISTIC_COUNT; i++) {
        struct sim_phrase number = estimates[i].kind == ESTIMATE_NONE
                                       ? sim_phrase("null")
                                       : format_exact(estimates[i].value);
        sim_json_put_raw(json, statistic_names[i], number.text,
                         strlen(number.text));
    }
    sim_json_open_list(json, "lower_bounds");
    for (size_t i = 0; i < STATISTIC_COUNT; i++) {
        if (estimates[i].kind == ESTIMATE_ABOVE) {
            sim_json_put_text(json, NULL, statistic_names[i]);
        }
    }
    sim_json_close_list(json);
}

static void put_quantity(struct sim_json_writer *json,
                         const struct measurement *measurement,
                         const struct row *row, size_t quantity)
{
    const struct summary *summary = &row->summaries[quantity];
    sim_json_open_object(json, quantities[quantity].name);
    sim_json_put_number(json, "samples", summary->n_samples);
    sim_json_put_number(json, "censored", summary->n_censored);
    put_estimates(json, summary->estimates);
    if (summary->n_samples > 0) {
        sim_json_put_seed(json, "worst_seed", summary->worst_seed);
        put_and_free(
            json, "worst_command",
            measure_command(measurement, row, summary->worst_seed, true));
    }
    if (measurement->baseline_name != NULL) {
        sim_json_open_object(json, "beside");
        put_estimates(json, row->baseline[quantity]);
        sim_json_close_object(json);
    }
    sim_json_close_object(json);
}

static void put_failure(struct sim_json_writer *json,
                        const struct measurement *measurement,
                        const struct row *row,
                        const struct row_failure *failure)
{
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "what", failure->first.id.what);
    json_put_if_any(json, "check", failure->first.id.check);
    json_put_if_any(json, "rule", failure->first.id.rule);
    sim_json_put_number(json, "runs", failure->count);
    sim_json_put_seed(json, "seed", failure->first.seed);
    sim_json_put_text(json, "problem", failure->first.id.problem);
    put_and_free(json, "repeat",
                 measure_command(measurement, row, failure->first.seed, false));
    json_put_if_any(json, "saved", failure->first.saved_path);
    sim_json_close_object(json);
}

static void put_row(struct sim_json_writer *json,
                    const struct measurement *measurement,
                    const struct row *row)
{
    cJSON *settings = axes_settings(&measurement->axes, row->grid_index);
    char *text = json_print(settings);
    sim_json_open_object(json, NULL);
    sim_json_put_raw(json, "settings", text, strlen(text));
    sim_json_put_text(json, "node", row->request.node);
    implementation_put_substituted(json,
                                   program_substituted(row->request.type));
    bit_names_put(json, "lacks", row->lacks, sim_feature_name);
    sim_json_put_number(json, "runs", row->n_runs);
    sim_json_put_number(json, "failed", row->n_failed);
    sim_json_put_number(json, "unrecovered", row->n_unrecovered);
    for (size_t i = 0; i < QUANTITY_COUNT; i++) {
        put_quantity(json, measurement, row, i);
    }
    sim_json_open_list(json, "failures");
    for (size_t i = 0; i < row->n_failures; i++) {
        put_failure(json, measurement, row, &row->failures[i]);
    }
    sim_json_close_list(json);
    sim_json_close_object(json);
    free(text);
    cJSON_Delete(settings);
}

char *measure_json(const struct measurement *measurement)
{
    struct sim_json_writer writer = {0};
    struct sim_json_writer *json = &writer;
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "format", "raftsim measure");
    sim_json_put_number(json, "version", 1);
    sim_json_put_text(json, "command", measurement->command);
    sim_json_put_text(json, "scenario", measurement->scenario_name);
    sim_json_put_text(json, "description", measurement->description);
    sim_json_put_seed(json, "first_seed", measurement->seeds.range.first);
    sim_json_put_seed(json, "last_seed", measurement->seeds.range.last);
    sim_json_put_bool(json, "complete", measurement->end == DRIVER_DONE);
    sim_json_open_list(json, "rows");
    for (size_t i = 0; i < measurement->n_rows; i++) {
        put_row(json, measurement, &measurement->rows[i]);
    }
    sim_json_close_list(json);
    return json_finish(json);
}
