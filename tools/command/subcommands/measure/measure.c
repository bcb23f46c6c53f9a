/* Runs a measurement as a plan with an item for each row. */
#include "tools/command/subcommands/measure/measure.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/report/statistics/statistics.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/other_rafts.h"
#include "tools/command/workers/runner/request.h"

/* With more runs than this, neighbours form one group (statistics.h). */
#define MAX_GROUPS 1000u

/* --- before the first run ------------------------------------------------- */

/* Applies the settings. Those that are varied come last, so that they win. */
static void set_up(const struct measurement *measurement, struct row *row)
{
    struct run_request *request = &row->request;
    request->set = (struct strvec){0};
    strvec_add_all(&request->set, &measurement->request.set);
    for (size_t i = 0; i < measurement->axes.count; i++) {
        strvec_add(&request->set, "%s",
                   axes_setting(&measurement->axes, row->grid_index, i));
    }
    request->seeds = measurement->seeds;
    request->brief = true;
    request->samples = true;
    row->sample_sets[QUANTITY_COMMITS].lower_is_worse = true;
}

static bool read_scenario(struct measurement *measurement, struct row *row)
{
    size_t size = 0;
    if (!run_request_is_fixed("measure", measurement->path)) {
        return false;
    }
    /* Figures can be compared only if every Raft has the same load. */
    if (!row->request.portable &&
        other_rafts_changes(measurement->path, row->request.type)) {
        strvec_add(&row->request.set, OTHER_RAFTS_IGNORED);
    }
    row->text = run_request_read(&row->request, measurement->path, &size);
    struct sim_scenario *scenario =
        row->text != NULL
            ? input_parse(measurement->path, row->text, size, NULL)
            : NULL;
    if (scenario == NULL) {
        return false;
    }
    if (measurement->description == NULL) {
        measurement->description = sim_strdup(scenario->description);
    }
    sim_scenario_free(scenario);
    return true;
}

enum exit_code measure_prepare(struct measurement *measurement)
{
    const struct strvec *nodes = &measurement->nodes;
    size_t n_nodes = nodes->count > 0 ? nodes->count : 1;
    size_t n_rows = axes_count_rows(&measurement->axes) * n_nodes;
    if (n_rows > AXES_MAX_ROWS) {
        complain("--vary and --node make more than %u rows; give fewer values",
                 AXES_MAX_ROWS);
        return EXIT_BAD_INPUT;
    }
    axes_find_distinguishing(&measurement->axes);
    measurement->rows = sim_calloc(n_rows, sizeof *measurement->rows);
    for (size_t i = 0; i < n_rows; i++) {
        struct row *row = &measurement->rows[measurement->n_rows++];
        row->grid_index = i / n_nodes;
        row->request = i < n_nodes ? measurement->request
                                   : measurement->rows[i % n_nodes].request;
        set_up(measurement, row);
        if (i < n_nodes) {
            const struct sim_node_type *type = NULL;
            row->request.node = nodes->count > 0 ? nodes->items[i] : NULL;
            enum exit_code code =
                run_request_load(&row->request, NULL, NULL, NULL, &type);
            if (code != EXIT_AS_EXPECTED) {
                return code;
            }
        }
        if (!read_scenario(measurement, row)) {
            return EXIT_BAD_INPUT;
        }
    }
    return EXIT_AS_EXPECTED;
}

/* --- outcomes ------------------------------------------------------------- */

/* Returns the folder for a row's failures. Each node has its own, because the
 * same seed may fail with two, and the names of files do not tell them
 * apart. */
static char *folder_of(const struct measurement *measurement,
                       const struct row *row)
{
    size_t n_nodes = measurement->nodes.count;
    if (n_nodes < 2) {
        return sim_strdup(measurement->failures);
    }
    /* If this fails, saving the failure prints the error. */
    mkdir(measurement->failures, 0777);
    return sim_format("%s/node-%zu", measurement->failures,
                      (size_t)(row - measurement->rows) % n_nodes + 1);
}

static void save(const struct measurement *measurement, const struct row *row,
                 struct failed_run *run)
{
    const struct input_text text = {row->text, strlen(row->text)};
    struct run_request request = row->request;
    char *folder = folder_of(measurement, row);
    request.failures = folder;
    run->saved_path = failed_run_save(run, &request, measurement->path, &text,
                                      run->id.problem);
    free(folder);
}

static void take_failure(const struct measurement *measurement, struct row *row,
                         const struct outcome *outcome)
{
    row->n_failed++;
    for (size_t i = 0; i < row->n_failures; i++) {
        if (failure_equal(&row->failures[i].first.id, &outcome->failure->id)) {
            row->failures[i].count++;
            return;
        }
    }
    struct row_failure failure = {failed_run_copy(outcome->failure), 1};
    save(measurement, row, &failure.first);
    SIM_PUSH(row->failures, row->n_failures, row->failures_capacity, failure);
}

static void take_samples(struct row *row, struct sample_origin origin,
                         const struct outcome *outcome)
{
    const struct sim_samples *samples = outcome->samples;
    bool is_unrecovered = false;
    for (size_t kind = 0; kind < SIM_SAMPLED_COUNT; kind++) {
        const struct sim_sample_list *list = &samples->waits[kind];
        for (size_t i = 0; i < list->count; i++) {
            const struct sim_sample *sample = &list->items[i];
            sample_set_add(&row->sample_sets[kind], origin, sample->us,
                           sample->count, sample->is_censored);
            if (sample->is_censored && kind != SIM_SAMPLED_LATENCY) {
                is_unrecovered = true;
            }
        }
    }
    row->n_unrecovered += is_unrecovered ? 1 : 0;
    if (samples->shows_commits && outcome->metrics.observed_us > 0) {
        double rate = 1e9 * (double)samples->commits /
                      (double)outcome->metrics.observed_us;
        sample_set_add(&row->sample_sets[QUANTITY_COMMITS], origin,
                       (uint64_t)(rate + 0.5), 1, false);
    }
    if (samples->shows_leaders) {
        sample_set_add(&row->sample_sets[QUANTITY_NEEDLESS], origin,
                       1000 * samples->needless_elections, 1, false);
    }
}

/* Computes a row's estimates. A run that has not recovered may be the worst,
 * however short its wait was. That does not apply to latencies, because nearly
 * every run leaves some open. */
static void summarize(struct row *row)
{
    for (size_t i = 0; i < QUANTITY_COUNT; i++) {
        struct summary *summary = &row->summaries[i];
        if (row->sample_sets[i].n_points > 0) {
            *summary = sample_set_summarize(&row->sample_sets[i]);
        }
        if (summary->n_censored > 0 && i != SIM_SAMPLED_LATENCY) {
            summary->estimates[STATISTIC_WORST].kind = ESTIMATE_ABOVE;
        }
    }
}

/* Takes a batch. The runs of a row come in the order of their seeds. */
static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    struct measurement *measurement = (struct measurement *)self;
    struct row *row = &measurement->rows[batch->item];
    const struct seeds *seeds = &measurement->seeds.range;
    uint64_t n_seeds = seeds->last - seeds->first + 1;
    uint64_t group_size = (n_seeds - 1) / MAX_GROUPS + 1;
    (void)driver;
    remark_counts_join(&row->remarks, &batch->remarks, 0);
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct outcome *outcome = &batch->outcomes[i];
        const struct sample_origin origin = {
            (uint32_t)(row->n_runs++ / group_size), outcome->seed};
        row->lacks |= outcome->lacks | outcome->lacks_optional;
        if (outcome->failure != NULL) {
            take_failure(measurement, row, outcome);
        }
        /* A run that died has no samples. */
        if (outcome->samples != NULL) {
            take_samples(row, origin, outcome);
        }
    }
    if (row->n_runs == n_seeds) {
        summarize(row);
    }
}

/* --- running and clearing ------------------------------------------------- */

static void look_for_changes(struct measurement *measurement)
{
    const struct row *row = &measurement->rows[0];
    size_t size = 0;
    char *now = run_request_read(&row->request, measurement->path, &size);
    if ((now == NULL || strcmp(now, row->text) != 0) &&
        measurement->end != DRIVER_INTERRUPTED) {
        measurement->end = DRIVER_GIVEN_UP;
        complain("%s changed meanwhile, so the figures mix two versions of it",
                 measurement->path);
    }
    free(now);
}

void measure_run(struct measurement *measurement)
{
    struct plan *plan = &measurement->plan;
    struct plan_item *items = sim_calloc(measurement->n_rows, sizeof *items);
    plan->items = items;
    plan->n_items = measurement->n_rows;
    plan->take = take_batch;
    plan->progress = measurement->request.quiet ? PLAN_QUIET : PLAN_LINES;
    plan->is_item_by_item = true;
    for (size_t i = 0; i < measurement->n_rows; i++) {
        const struct run_request *request = &measurement->rows[i].request;
        items[i] = (struct plan_item){.request = *request,
                                      .type = request->type,
                                      .path = measurement->path};
    }
    measurement->end = plan_run(plan);
    look_for_changes(measurement);
    for (size_t i = 0; i < measurement->n_rows; i++) {
        summarize(&measurement->rows[i]);
    }
    free(items);
}

enum exit_code measure_exit_code(const struct measurement *measurement)
{
    enum exit_code worst = EXIT_AS_EXPECTED;
    for (size_t i = 0; i < measurement->n_rows; i++) {
        const struct row *row = &measurement->rows[i];
        for (size_t k = 0; k < row->n_failures; k++) {
            enum exit_code code =
                failure_exit_code(row->failures[k].first.id.type);
            worst = code > worst ? code : worst;
        }
    }
    return worst;
}

const struct row *measure_undecided_row(const struct measurement *measurement)
{
    for (size_t i = 0; i < measurement->n_rows; i++) {
        const struct row *row = &measurement->rows[i];
        if (remark_counts_are_undecided(&row->remarks, row->n_runs)) {
            return row;
        }
    }
    return NULL;
}

void measure_clear(struct measurement *measurement)
{
    for (size_t i = 0; i < measurement->n_rows; i++) {
        struct row *row = &measurement->rows[i];
        for (size_t k = 0; k < QUANTITY_COUNT; k++) {
            free(row->summaries[k].masses);
        }
        for (size_t k = 0; k < row->n_failures; k++) {
            failed_run_free(&row->failures[k].first);
        }
        free(row->failures);
        remark_counts_clear(&row->remarks);
        free(row->text);
        strvec_free(&row->request.set);
    }
    free(measurement->rows);
    free(measurement->command);
    free(measurement->path);
    free(measurement->description);
    free(measurement->baseline_name);
    free(measurement->baseline_source);
}
