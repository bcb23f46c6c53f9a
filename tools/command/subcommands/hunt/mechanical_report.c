/* Prints the results of a hunt (a mutation test) of mechanical mutants, which
 * have one generated change each, as text, Markdown and JSON. */
#include "tools/command/subcommands/hunt/mechanical.h"

#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/grid.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/workers/runner/request.h"

/* A row of the table shows this many characters of code. */
#define CODE_WIDTH 44

static const struct {
    const char *id, *text; /* `id` is for JSON, `text` for the tables. */
} result_names[MECHANICAL_RESULTS] = {
    [MECHANICAL_UNDECIDED] = {"undecided", "undecided"},
    [MECHANICAL_FOUND] = {"found", "found by a check"},
    [MECHANICAL_DIED] = {"died", "crashed or hung"},
    [MECHANICAL_UNNOTICED] = {"unnoticed", "changed runs unnoticed"},
    [MECHANICAL_NO_EFFECT] = {"no_effect", "changed nothing"},
    [MECHANICAL_NOT_BUILT] = {"not_built", "did not build"},
};

static size_t count_results(const struct mechanical *hunt, size_t result)
{
    size_t n = 0;
    for (size_t i = 0; i < hunt->n_mutants; i++) {
        n += hunt->mutants[i].result == result ? 1 : 0;
    }
    return n;
}

/* Returns the command that repeats the mutant's run, to be freed. */
static char *command_of(const struct mechanical_mutant *mutant)
{
    struct run_request request =
        run_request_single(&mutant->job.request, mutant->seed, false);
    return run_request_command(&request, "raftsim", "run", mutant->scenario);
}

static void add_code_change_cell(struct grid *grid, const cJSON *change,
                                 bool markdown)
{
    const char *old = json_text_or_empty(change, "old");
    const char *added = json_text_or_empty(change, "new");
    const char *rest = strlen(old) > CODE_WIDTH ? "..." : "";
    const char *quote = markdown ? "`" : "";
    if (added[0] == '\0') {
        grid_add(grid, "without %s%.*s%s%s", quote, CODE_WIDTH, old, rest,
                 quote);
    } else {
        grid_add(grid, "%s%.*s%s%s becomes %s%s%s", quote, CODE_WIDTH, old,
                 rest, quote, quote, added, quote);
    }
}

static void add_mutant_row(struct grid *grid,
                           const struct mechanical_mutant *mutant,
                           bool markdown)
{
    grid_add(grid, "%s", json_text_or_empty(mutant->change, "name"));
    add_code_change_cell(grid, mutant->change, markdown);
    if (mutant->result == MECHANICAL_UNNOTICED) {
        grid_add(grid, "unnoticed: changed %" PRIu64 " run%s",
                 mutant->n_changed, mutant->n_changed == 1 ? "" : "s");
    } else if (mutant->found_by[0] != '\0') {
        grid_add(grid, "found: %s", mutant->found_by);
    } else {
        grid_add(grid, "%s", result_names[mutant->result].text);
    }
    if (mutant->scenario == NULL) {
        grid_add(grid, "%s", "");
        return;
    }
    const char *slash = strrchr(mutant->scenario, '/');
    grid_add(grid, "%s, seed %" PRIu64,
             slash != NULL ? slash + 1 : mutant->scenario, mutant->seed);
}

static void print_totals(const struct mechanical *hunt, bool markdown,
                         FILE *out)
{
    static const char *const heads[] = {"result", ">mutants"};
    struct grid *grid = grid_new(heads, sizeof heads / sizeof heads[0]);
    for (size_t result = 0; result < MECHANICAL_RESULTS; result++) {
        if (result != MECHANICAL_UNDECIDED || count_results(hunt, result) > 0) {
            grid_add(grid, "%s", result_names[result].text);
            grid_add(grid, "%zu", count_results(hunt, result));
        }
    }
    grid_finish(grid, markdown, out);
    size_t found = count_results(hunt, MECHANICAL_FOUND) +
                   count_results(hunt, MECHANICAL_DIED);
    size_t changing = found + count_results(hunt, MECHANICAL_UNNOTICED);
    fprintf(out,
            "%zu of %" PRIu64 " possible mutants, with up to %" PRIu64
            " runs each.\n",
            hunt->n_mutants, hunt->n_possible, hunt->options.runs);
    if (changing > 0) {
        fprintf(out, "Found: %zu of the %zu that change runs (%zu%%).\n", found,
                changing, 100 * found / changing);
    }
}

void mechanical_print(const struct mechanical *hunt, bool markdown, FILE *out)
{
    static const char *const heads[] = {"mutant", "change", "result", "run"};
    if (hunt->control.scenario != NULL) {
        char *command = command_of(&hunt->control);
        fprintf(out,
                "FALSE ALARM: %s fails without a change (%s), so no mutant "
                "was run. To reproduce it:\n\n    %s\n",
                hunt->options.node != NULL ? hunt->options.node : "raft/",
                hunt->control.found_by, command);
        free(command);
        return;
    }
    struct grid *grid = grid_new(heads, sizeof heads / sizeof heads[0]);
    for (size_t i = 0; i < hunt->n_mutants; i++) {
        add_mutant_row(grid, &hunt->mutants[i], markdown);
    }
    grid_finish(grid, markdown, out);
    print_totals(hunt, markdown, out);
    if (hunt->n_mutants == 1 && hunt->mutants[0].scenario != NULL) {
        char *command = command_of(&hunt->mutants[0]);
        fprintf(out, "To reproduce the run: %s\n", command);
        free(command);
    }
}

static cJSON *mutant_to_json(const struct mechanical_mutant *mutant)
{
    cJSON *object = mutant->change != NULL
                        ? cJSON_Duplicate(mutant->change, true)
                        : cJSON_CreateObject();
    cJSON_AddStringToObject(object, "result", result_names[mutant->result].id);
    cJSON_AddNumberToObject(object, "runs", (double)mutant->job.n_done);
    cJSON_AddNumberToObject(object, "changed_runs", (double)mutant->n_changed);
    if (mutant->found_by[0] != '\0') {
        cJSON_AddStringToObject(object, "found_by", mutant->found_by);
    }
    if (mutant->scenario != NULL) {
        char *command = command_of(mutant);
        cJSON_AddStringToObject(object, "command", command);
        free(command);
    }
    return object;
}

char *mechanical_json(const struct mechanical *hunt)
{
    cJSON *root = cJSON_CreateObject();
    cJSON_AddStringToObject(root, "format", "raftsim hunt");
    cJSON_AddNumberToObject(root, "version", 1);
    cJSON_AddNumberToObject(root, "possible", (double)hunt->n_possible);
    cJSON *totals = cJSON_AddObjectToObject(root, "totals");
    for (size_t result = 0; result < MECHANICAL_RESULTS; result++) {
        cJSON_AddNumberToObject(totals, result_names[result].id,
                                (double)count_results(hunt, result));
    }
    cJSON_AddItemToObject(root, "control", mutant_to_json(&hunt->control));
    cJSON *mutants = cJSON_AddArrayToObject(root, "mutants");
    for (size_t i = 0; i < hunt->n_mutants; i++) {
        cJSON_AddItemToArray(mutants, mutant_to_json(&hunt->mutants[i]));
    }
    char *text = json_print(root);
    char *line = sim_format("%s\n", text);
    free(text);
    cJSON_Delete(root);
    return line;
}
