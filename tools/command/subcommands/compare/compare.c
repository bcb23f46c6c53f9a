/* Runs a comparison as a plan with an item for each cell. */
#include "tools/command/subcommands/compare/compare.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/report/remark_counts.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/jobs/plan.h"
#include "tools/command/workers/runner/other_rafts.h"

struct comparer {
    struct plan plan;
    struct compare *compare;
};

struct compare_cell *compare_cell(const struct compare *compare,
                                  uint32_t scenario, uint32_t node)
{
    return &compare->cells[(size_t)scenario * compare->options.n_nodes + node];
}

/* --- outcomes ------------------------------------------------------------- */

static void count_violation(struct compare *compare, uint32_t node,
                            const char *what)
{
    for (size_t i = 0; i < compare->n_violations; i++) {
        if (strcmp(compare->violations[i].what, what) == 0) {
            compare->violations[i].count[node]++;
            return;
        }
    }
    struct compare_violation more = {.count = {0}};
    snprintf(more.what, sizeof more.what, "%s", what);
    more.count[node] = 1;
    SIM_PUSH(compare->violations, compare->n_violations,
             compare->violations_capacity, more);
}

static enum compare_end end_of(const struct outcome *outcome)
{
    switch (outcome_type(outcome)) {
    case FAILURE_NONE:
        if (outcome->is_not_tested || outcome->is_not_evaluated) {
            return COMPARE_LACKS;
        }
        break;
    case FAILURE_EXPECTATION:
        return outcome->lacks != 0 ? COMPARE_LACKS : COMPARE_UNMET;
    case FAILURE_STEP_LIMIT:
    case FAILURE_TIME_LIMIT:
        return COMPARE_UNMET;
    case FAILURE_VIOLATION:
        return COMPARE_VIOLATED;
    case FAILURE_CONTRACT:
    case FAILURE_NOT_REPEATABLE:
        return COMPARE_CONTRACT;
    case FAILURE_DIED:
        return COMPARE_DIED;
    }
    return COMPARE_AS_EXPECTED;
}

/* Counts a run. Those of a cell come in the order of their seeds. */
static void note(struct compare *compare, const struct plan_batch *batch,
                 const struct outcome *outcome)
{
    size_t index = batch->item;
    struct compare_cell *cell = &compare->cells[index];
    enum compare_end end = end_of(outcome);
    cell->runs[outcome->seed - compare->options.seeds.first] =
        (struct compare_run){.end = end,
                             .whole = end < COMPARE_VIOLATED &&
                                      !outcome->metrics.violated,
                             .figures = outcome->metrics};
    cell->n_run++;
    if (end == COMPARE_VIOLATED) {
        count_violation(compare, (uint32_t)(index % compare->options.n_nodes),
                        outcome->failure->id.what);
    }
    if (end > cell->worst) {
        cell->worst = end;
        cell->n_worst = 0;
        cell->first = *outcome;
        cell->first.failure = NULL;
        if (outcome->failure != NULL) {
            failed_run_free(&cell->failure);
            cell->failure = failed_run_copy(outcome->failure);
        } else if (end == COMPARE_LACKS) {
            const char *need = remark_counts_unmet_need(&batch->remarks);
            failed_run_free(&cell->failure);
            cell->failure = outcome_summary(outcome);
            failure_set_problem(&cell->failure.id, "%s",
                                need != NULL ? need : REMARK_COUNTS_UNDECIDED);
        }
    }
    cell->n_worst += end == cell->worst ? 1 : 0;
}

static void take_batch(struct plan *self, const struct plan_batch *batch,
                       struct driver *driver)
{
    (void)driver;
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        note(((struct comparer *)self)->compare, batch, &batch->outcomes[i]);
    }
}

static int by_name(const void *a, const void *b)
{
    const struct compare_violation *one = a;
    const struct compare_violation *other = b;
    return strcmp(one->what, other->what);
}

/* --- running and freeing -------------------------------------------------- */

void compare_run(struct compare *compare, const struct compare_options *options)
{
    uint64_t n_seeds = options->seeds.last - options->seeds.first + 1;
    size_t n_cells = (size_t)options->n_scenarios * options->n_nodes;
    struct plan_item *items = sim_calloc(n_cells, sizeof *items);
    *compare = (struct compare){.options = *options};
    compare->cells = sim_calloc(n_cells, sizeof *compare->cells);
    struct strvec same_for_all = {0};
    strvec_add_all(&same_for_all, &options->request.set);
    strvec_add(&same_for_all, OTHER_RAFTS_IGNORED);
    for (size_t i = 0; i < n_cells; i++) {
        const struct compare_node *node = &options->nodes[i % options->n_nodes];
        items[i] = (struct plan_item){
            .request = options->request,
            .type = node->type,
            .path = options->scenarios[i / options->n_nodes]};
        items[i].request.node = node->word;
        items[i].request.seeds.range = options->seeds;
        if (other_rafts_changes(items[i].path, node->type)) {
            items[i].request.set = same_for_all;
        }
        compare->cells[i].runs =
            sim_calloc((size_t)n_seeds, sizeof *compare->cells[i].runs);
    }
    struct comparer comparer = {.plan = {.items = items,
                                         .n_items = n_cells,
                                         .take = take_batch,
                                         .executable = options->executable,
                                         .n_workers = options->workers,
                                         .refusal = REFUSAL_NEVER},
                                .compare = compare};
    compare->end = plan_run(&comparer.plan);
    sim_sort(compare->violations, compare->n_violations,
             sizeof *compare->violations, by_name);
    strvec_free(&same_for_all);
    free(items);
}

void compare_free(struct compare *compare)
{
    size_t n_cells =
        (size_t)compare->options.n_scenarios * compare->options.n_nodes;
    for (size_t i = 0; i < n_cells; i++) {
        free(compare->cells[i].runs);
        failed_run_free(&compare->cells[i].failure);
    }
    free(compare->cells);
    free(compare->violations);
}
