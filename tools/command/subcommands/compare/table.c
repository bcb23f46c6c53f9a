/* Prints the tables of `raftsim compare`: results, metrics and failures of the
 * same runs on several Raft implementations, here called "nodes". */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/node/traits.h"
#include "tools/command/cli/grid.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/compare/compare.h"
#include "tools/command/triage/failure/failure.h"

/* Returns a / b in the form "0.12", "4.56" or "1234". */
static struct sim_phrase format_ratio(uint64_t a, uint64_t b)
{
    if (b == 0) {
        return sim_phrase("-");
    }
    double value = (double)a / (double)b;
    return sim_phrase("%.*f", value < 10 ? 2 : 0, value);
}

static struct sim_phrase format_seconds(bool known, uint64_t time_us)
{
    return sim_phrase("%s", known ? sim_span_beside(time_us, 0).text : "-");
}

/* Returns a grid with the column `first`, and one more for each node. */
static struct grid *grid_of_nodes(const struct compare *compare,
                                  const char *first, bool aligns_right)
{
    char names[COMPARE_MAX_NODES][SIM_NODE_NAME_MAX + 2];
    const char *heads[COMPARE_MAX_NODES + 1] = {first};
    for (uint32_t i = 0; i < compare->options.n_nodes; i++) {
        snprintf(names[i], sizeof names[i], "%s%s", aligns_right ? ">" : "",
                 compare->options.nodes[i].type->name);
        heads[i + 1] = names[i];
    }
    return grid_new(heads, compare->options.n_nodes + 1);
}

static void print_heading(const char *text, bool markdown, FILE *out)
{
    if (markdown) {
        fprintf(out, "## %s\n\n", text);
    } else {
        terminal_print(out, TERMINAL_TITLE, text);
        fputs("\n\n", out);
    }
}

/* Appends a list such as "pre_vote, leases". */
static void add_features(struct sim_text *text, uint32_t features)
{
    const char *before = "";
    for (uint32_t one = 1; one != 0; one <<= 1) {
        if ((features & one) != 0) {
            sim_text_add(text, "%s%s", before, sim_feature_name(one));
            before = ", ";
        }
    }
}

static void add_worst_result(struct sim_text *text,
                             const struct compare_cell *cell)
{
    const struct failure *id = &cell->failure.id;
    switch (cell->worst) {
    case COMPARE_NOT_RUN:
    case COMPARE_END_COUNT:
        sim_text_put(text, "not run");
        break;
    case COMPARE_AS_EXPECTED:
        sim_text_put(text, "as expected");
        break;
    case COMPARE_LACKS:
        sim_text_put(text, cell->first.lacks != 0 ? "lacks " : "not tested");
        add_features(text, cell->first.lacks);
        break;
    case COMPARE_UNMET: /* It shows the rule, or else the first unmet key. */
        if (id->rule[0] != '\0') {
            sim_text_add(text, "breaks %s", id->rule);
        } else {
            sim_text_add(
                text, "misses %s",
                wording_of_pointer(failure_pointer(&id->unmet[0]).text).text);
        }
        if (cell->first.lacks_optional != 0) {
            sim_text_put(text, " (lacks ");
            add_features(text, cell->first.lacks_optional);
            sim_text_put(text, ")");
        }
        break;
    case COMPARE_VIOLATED:
        sim_text_add(text, "violates %s", failure_title(id->what));
        break;
    case COMPARE_CONTRACT:
        sim_text_put(text, "breaks its contract");
        break;
    case COMPARE_DIED:
        sim_text_put(text, id->kind);
        break;
    }
}

static void add_result_cell(struct grid *grid, const struct compare_cell *cell)
{
    struct sim_text text = {0};
    add_worst_result(&text, cell);
    if (cell->n_worst < cell->n_run) {
        sim_text_add(&text, " (%" PRIu64 " of %" PRIu64 ")", cell->n_worst,
                     cell->n_run);
    }
    grid_add(grid, "%s", text.bytes);
    free(text.bytes);
}

static void print_scenarios(const struct compare *compare, bool markdown,
                            FILE *out)
{
    struct grid *grid = grid_of_nodes(compare, "scenario", false);
    for (uint32_t s = 0; s < compare->options.n_scenarios; s++) {
        grid_add(grid, "%s", input_name(compare->options.scenarios[s]));
        for (uint32_t n = 0; n < compare->options.n_nodes; n++) {
            add_result_cell(grid, compare_cell(compare, s, n));
        }
    }
    print_heading("By scenario", markdown, out);
    grid_finish(grid, markdown, out);
}

static uint64_t count_results(const struct compare *compare, uint32_t node,
                              enum compare_end end)
{
    uint64_t n_seeds =
        compare->options.seeds.last - compare->options.seeds.first + 1;
    uint64_t count = 0;
    for (uint32_t s = 0; s < compare->options.n_scenarios; s++) {
        const struct compare_cell *cell = compare_cell(compare, s, node);
        for (uint64_t i = 0; i < n_seeds; i++) {
            count += cell->runs[i].end == end ? 1 : 0;
        }
    }
    return count;
}

static void add_violation_rows(struct grid *grid, const struct compare *compare)
{
    for (size_t i = 0; i < compare->n_violations; i++) {
        grid_add(grid, "  %s", failure_title(compare->violations[i].what));
        for (uint32_t n = 0; n < compare->options.n_nodes; n++) {
            grid_add(grid, "%" PRIu64, compare->violations[i].count[n]);
        }
    }
}

static void print_result_counts(const struct compare *compare, bool markdown,
                                FILE *out)
{
    static const char *const names[COMPARE_END_COUNT] = {
        "not run",
        "as expected",
        "lacks a required feature",
        "misses an expectation",
        "violates a property",
        "breaks its contract",
        "died",
    };
    struct grid *grid = grid_of_nodes(compare, "runs", true);
    for (int e = 0; e < COMPARE_END_COUNT; e++) {
        enum compare_end end = (enum compare_end)e;
        if (end == COMPARE_NOT_RUN && compare->end == DRIVER_DONE) {
            continue;
        }
        grid_add(grid, "%s", names[end]);
        for (uint32_t n = 0; n < compare->options.n_nodes; n++) {
            grid_add(grid, "%" PRIu64, count_results(compare, n, end));
        }
        if (end == COMPARE_VIOLATED) {
            add_violation_rows(grid, compare);
        }
    }
    print_heading("By implementation", markdown, out);
    grid_finish(grid, markdown, out);
}

/* --- metrics -------------------------------------------------------------- */

static bool all_nodes_completed(const struct compare *compare,
                                uint32_t scenario, uint64_t i)
{
    for (uint32_t n = 0; n < compare->options.n_nodes; n++) {
        if (!compare_cell(compare, scenario, n)->runs[i].whole) {
            return false;
        }
    }
    return true;
}

/* Adds up the runs that every node finished, and returns their number. */
static uint64_t sum_metrics(const struct compare *compare, uint32_t node,
                            struct outcome_metrics *all)
{
    uint64_t n_seeds =
        compare->options.seeds.last - compare->options.seeds.first + 1;
    uint64_t count = 0;
    *all = (struct outcome_metrics){0};
    for (uint32_t s = 0; s < compare->options.n_scenarios; s++) {
        for (uint64_t i = 0; i < n_seeds; i++) {
            if (!all_nodes_completed(compare, s, i)) {
                continue;
            }
            const struct outcome_metrics *one =
                &compare_cell(compare, s, node)->runs[i].figures;
            count++;
            field_rows_merge(outcome_metric_fields, all, one);
        }
    }
    return count;
}

#define N_METRICS 9u /* Rows of the table of metrics. */

struct metrics {
    struct {
        const char *name;        /* The row's label. */
        struct sim_phrase value; /* One node's cell, as text. */
    } rows[N_METRICS];
};

static struct sim_phrase longest_recovery(const struct outcome_metrics *all)
{
    if (all->unrecovered > 0 &&
        all->unrecovered_us >= all->longest_recovery_us) {
        return sim_phrase("not recovered after %s",
                          sim_span_beside(all->unrecovered_us, 0).text);
    }
    return format_seconds(all->recoveries > 0, all->longest_recovery_us);
}

static struct metrics metrics_of(const struct outcome_metrics *all,
                                 uint64_t runs)
{
    uint64_t count = all->recoveries;
    return (struct metrics){{
        {"leaders elected per run", format_ratio(all->elections, runs)},
        {"commits per run", format_ratio(all->commits, runs)},
        {"messages per commit", format_ratio(all->messages, all->commits)},
        {"bytes per commit", format_ratio(all->bytes, all->commits)},
        {"percent of the time without a leader",
         format_ratio(all->leaderless_us * 100, all->observed_us)},
        {"recoveries from faults", sim_phrase("%" PRIu64, count)},
        {"faults without a recovery", sim_phrase("%" PRIu64, all->unrecovered)},
        {"mean time to recover, if it did",
         format_seconds(count > 0, count > 0 ? all->recovery_us / count : 0)},
        {"longest time to recover", longest_recovery(all)},
    }};
}

static void print_metrics(const struct compare *compare, bool markdown,
                          FILE *out)
{
    uint32_t n_nodes = compare->options.n_nodes;
    struct metrics columns[COMPARE_MAX_NODES] = {0};
    uint64_t runs = 0;
    for (uint32_t n = 0; n < n_nodes; n++) {
        struct outcome_metrics all;
        runs = sum_metrics(compare, n, &all);
        columns[n] = metrics_of(&all, runs);
    }
    struct grid *grid = grid_of_nodes(compare, "figure", true);
    for (size_t f = 0; f < N_METRICS; f++) {
        grid_add(grid, "%s", columns[0].rows[f].name);
        for (uint32_t n = 0; n < n_nodes; n++) {
            /* Each metric rests on leaders or commits. */
            if (sim_traits_of(compare->options.nodes[n].type).hides_commits) {
                grid_add(grid, "hidden");
            } else {
                grid_add(grid, "%s", columns[n].rows[f].value.text);
            }
        }
    }
    struct sim_phrase heading =
        sim_phrase("The %" PRIu64 " runs that %s completed", runs,
                   n_nodes > 1 ? "every implementation" : "the implementation");
    print_heading(heading.text, markdown, out);
    grid_finish(grid, markdown, out);
}

static void print_failure_reasons(const struct compare *compare, uint32_t node,
                                  bool markdown, FILE *out)
{
    const char *heads[] = {"scenario", ">seed", "why"};
    const char *name = compare->options.nodes[node].type->name;
    struct grid *grid = grid_new(heads, 3);
    bool any = false;
    for (uint32_t s = 0; s < compare->options.n_scenarios; s++) {
        const struct compare_cell *cell = compare_cell(compare, s, node);
        if (cell->worst > COMPARE_AS_EXPECTED) {
            any = true;
            grid_add(grid, "%s", input_name(compare->options.scenarios[s]));
            grid_add(grid, "%" PRIu64, cell->first.seed);
            grid_add(grid, "%s",
                     wording_of_failure(&cell->failure.id, NULL).text);
        }
    }
    if (!any) {
        grid_free(grid);
        return;
    }
    struct sim_phrase heading = sim_phrase("Why runs of %s failed", name);
    print_heading(heading.text, markdown, out);
    grid_finish(grid, markdown, out);
}

static void print_paper_deviations(const struct compare_node *node,
                                   bool markdown, FILE *out)
{
    if (node->type->differences == NULL || node->type->differences[0] == NULL) {
        return;
    }
    struct sim_phrase heading = sim_phrase(
        "Deliberate differences of %s from the paper", node->type->name);
    print_heading(heading.text, markdown, out);
    for (const char *const *text = node->type->differences; *text != NULL;
         text++) {
        fprintf(out, "- %s\n", *text);
    }
    fputc('\n', out);
}

/* Adds a cell with text from the user, and escapes Markdown's markup in it. */
static void add_as_text(struct grid *grid, const char *text, bool markdown)
{
    struct sim_text cell = {0};
    for (; *text != '\0'; text++) {
        bool is_markup = markdown && strchr("\\`*_~[]<>&$", *text) != NULL;
        sim_text_add(&cell, "%s%c", is_markup ? "\\" : "", *text);
    }
    grid_add(grid, "%s", cell.bytes);
    free(cell.bytes);
}

/* Says what the names in the heads of the other tables stand for. */
static void print_implementations(const struct compare *compare, bool markdown,
                                  FILE *out)
{
    const char *heads[] = {"name", "implementation"};
    struct grid *grid = grid_new(heads, 2);
    for (uint32_t n = 0; n < compare->options.n_nodes; n++) {
        const struct compare_node *node = &compare->options.nodes[n];
        char *text = implementation_describe(node->word,
                                             program_substituted(node->type));
        grid_add(grid, "%s", node->type->name);
        add_as_text(grid, text, markdown);
        free(text);
    }
    print_heading("What was compared", markdown, out);
    grid_finish(grid, markdown, out);
}

void compare_print(const struct compare *compare, bool markdown, FILE *out)
{
    print_implementations(compare, markdown, out);
    print_scenarios(compare, markdown, out);
    print_result_counts(compare, markdown, out);
    print_metrics(compare, markdown, out);
    for (uint32_t n = 0; n < compare->options.n_nodes; n++) {
        print_failure_reasons(compare, n, markdown, out);
    }
    for (uint32_t n = 0; n < compare->options.n_nodes; n++) {
        print_paper_deviations(&compare->options.nodes[n], markdown, out);
    }
}
