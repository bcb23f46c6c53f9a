/* Names, labels, commands and queries that all outputs of a measurement use. */
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/features.h"
#include "tools/command/report/implementation.h"
#include "tools/command/subcommands/measure/measure.h"
#include "tools/command/workers/runner/request.h"

const struct quantity_text quantities[QUANTITY_COUNT] = {
    [SIM_SAMPLED_TO_LEADER] =
        {"to_leader_ms", "From a fault to the next leader, in ms",
         "To a leader",
         "For each fault that costs the leader its place: the time until "
         "another one is elected.",
         "no fault cost a leader its place, or the nodes do not show who "
         "leads",
         PLOT_MILLISECONDS},
    [SIM_SAMPLED_TO_RESPONSE] =
        {"to_answer_ms", "From a fault to the next answer, in ms",
         "To an answer",
         "For each fault: the time until a client has an answer to a request "
         "that it sent after the fault.",
         "no client asked for anything after a fault", PLOT_MILLISECONDS},
    [SIM_SAMPLED_LATENCY] =
        {"latency_ms", "Client latency, in ms", "Latency",
         "For each operation: the time from the client's first request until "
         "its answer, retries included.",
         "no client asked for anything", PLOT_MILLISECONDS},
    [QUANTITY_COMMITS] =
        {"commits_per_second", "Commits a second (the worst is the lowest)",
         "Commits/s",
         "For each run: the entries that were committed, over its duration. "
         "99% of the runs reach the figure under 99%.",
         "no run came to a result, or the nodes do not show their commits",
         PLOT_RATE},
    [QUANTITY_NEEDLESS] =
        {"needless_elections", "Needless elections in a run",
         "Needless elections",
         "For each run: the leaders elected in place of one that was running "
         "and could reach a majority.",
         "the nodes do not show who leads", PLOT_COUNT},
};

const char *const statistic_names[STATISTIC_COUNT] = {
    [STATISTIC_MEDIAN] = "median",
    [STATISTIC_MEDIAN_LOW] = "median_low",
    [STATISTIC_MEDIAN_HIGH] = "median_high",
    [STATISTIC_P99] = "p99",
    [STATISTIC_WORST] = "worst",
    [STATISTIC_MEAN] = "mean",
};

char *measure_command(const struct measurement *measurement,
                      const struct row *row, uint64_t seed, bool prefers_viewer)
{
    struct run_request single = run_request_single(&row->request, seed, false);
    return run_request_command(&single, measurement->program,
                               prefers_viewer && cmd_view_lacks == NULL ? "view"
                                                                        : "run",
                               measurement->scenario_name);
}

struct strvec measure_label_cells(const struct measurement *measurement,
                                  const struct row *row, bool all_columns)
{
    const struct axes *axes = &measurement->axes;
    struct strvec keys = {0};
    for (size_t i = 0; i < axes->count; i++) {
        if (all_columns || axes->columns[i].is_distinguishing) {
            strvec_add(&keys, "%s",
                       row != NULL ? axes_value(axes, row->grid_index, i)
                                   : axes->columns[i].key);
        }
    }
    if (measurement->nodes.count > 1 || axes->count == 0) {
        strvec_add(&keys, "%s", row != NULL ? row->request.node : "node");
    }
    return keys;
}

char *measure_label(const struct measurement *measurement,
                    const struct row *row)
{
    struct strvec keys = measure_label_cells(measurement, row, false);
    struct sim_text label = {0};
    for (size_t i = 0; i < keys.count; i++) {
        sim_text_add(&label, "%s%s", i > 0 ? ", " : "", keys.items[i]);
    }
    strvec_free(&keys);
    terminal_make_plain(label.bytes, TERMINAL_ONE_LINE);
    return label.bytes;
}

char *measure_implementations(const struct measurement *measurement)
{
    struct sim_text text = {0};
    for (size_t i = 0;
         i < measurement->n_rows && measurement->rows[i].grid_index == 0; i++) {
        const struct run_request *request = &measurement->rows[i].request;
        char *name = implementation_describe(
            request->node, program_substituted(request->type));
        sim_text_add(&text, "%s%s", i > 0 ? " and " : "", name);
        free(name);
    }
    return text.bytes;
}

char *measure_missing_features(const struct measurement *measurement,
                               size_t node)
{
    struct sim_text text = {0};
    uint32_t lacks = 0;
    for (size_t i = node; i < measurement->n_rows;
         i += measurement->nodes.count) {
        lacks |= measurement->rows[i].lacks;
    }
    if (lacks != 0) {
        sim_text_add(&text, "%s was measured without ",
                     measurement->nodes.items[node]);
        features_add(&text, lacks);
        sim_text_put(&text, ", which it lacks.");
    }
    return text.bytes;
}

bool measure_has_samples(const struct measurement *measurement, size_t quantity)
{
    for (size_t i = 0; i < measurement->n_rows; i++) {
        if (measurement->rows[i].summaries[quantity].n_samples > 0) {
            return true;
        }
    }
    return false;
}

bool measure_has_baseline(const struct measurement *measurement,
                          size_t quantity, enum statistic statistic)
{
    for (size_t i = 0; i < measurement->n_rows; i++) {
        if (measurement->rows[i].baseline[quantity][statistic].kind !=
            ESTIMATE_NONE) {
            return true;
        }
    }
    return false;
}

size_t measure_main_quantity(const struct row *row)
{
    size_t quantity = 0;
    while (quantity < QUANTITY_COUNT &&
           row->summaries[quantity].n_samples == 0) {
        quantity++;
    }
    return quantity;
}
