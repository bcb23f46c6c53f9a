/* Lists and runs the shrinker's passes. Each tries one kind of simplification
 * on "the best", the smallest failing scenario so far. */
#include <cjson/cJSON.h>

#include "tools/command/triage/shrink/nodes.h"
#include "tools/command/triage/shrink/settings.h"
#include "tools/command/triage/shrink/times.h"
#include "tools/command/triage/shrink/values.h"

/* Exactly one of `run`, `run_with` and `rule` is set. The functions return
 * whether they changed the best. */
struct pass {
    bool (*run)(struct shrink *shrink);
    bool (*run_with)(struct shrink *shrink, uint64_t parameter);
    edit_rule *rule;       /* Proposes a replacement for each single value. */
    uint64_t parameter;    /* Passed to `run_with` or `rule`. */
    enum shrink_gain gain; /* Improvement that `rule` has to achieve. */
    enum shrink_form from; /* Skipped until the best is scripted this far. */
    bool repeats;          /* Whether it runs until it changes nothing. */
};

static bool try_lighter_seed(struct shrink *shrink)
{
    return shrink->best.form != SHRINK_ANY_SEED &&
           shrink_try_seeds(shrink, SHRINK_LIGHTER);
}

/* Tries removing the placeholders that stand for removed random faults. */
static bool drop_placeholders(struct shrink *shrink)
{
    cJSON *changed = shrink_copy(shrink);
    cJSON *nemeses = get(changed, "nemeses");
    int n = cJSON_GetArraySize(nemeses);
    for (int i = n - 1; i >= 0; i--) {
        if (is_placeholder(cJSON_GetArrayItem(nemeses, i))) {
            cJSON_DeleteItemFromArray(nemeses, i);
        }
    }
    if (cJSON_GetArraySize(nemeses) == n) {
        cJSON_Delete(changed);
        return false;
    }
    if (nemeses->child == NULL) {
        drop(changed, "nemeses");
    }
    return shrink_try(shrink, changed, SHRINK_SIMPLER);
}

/* The largest cuts come first, because all later runs are then cheaper. */
static const struct pass reduce_passes[] = {
    {.run = times_cut},
    {.rule = values_drop, .parameter = 1},
    {.run = nodes_cut},
    {.rule = values_drop_nemesis},
    {.rule = values_drop_action},
    {.run = variants_try, .repeats = true},
    {.run_with = settings_simplify, .parameter = 0},
    {.run_with = settings_simplify, .parameter = 1},
    {.rule = values_drop, .parameter = 2},
    {.run = drop_placeholders},
    {.run = try_lighter_seed},
    {.run_with = times_close_gaps, .parameter = 10000, .from = SHRINK_SCRIPT},
    {.run_with = times_close_gaps, .from = SHRINK_SCRIPT, .repeats = true},
    {.rule = values_reduce, .parameter = 1},
    {.rule = values_reduce, .parameter = 2},
    {.rule = values_reduce, .repeats = true},
    {.rule = values_drop, .parameter = 3},
    {.rule = values_drop, .parameter = 4},
    {.rule = values_drop, .parameter = 5},
    {.rule = values_make_constant, .parameter = 0},
    {.rule = values_make_constant, .parameter = 1},
    {.rule = values_make_constant, .parameter = 2},
    {.rule = values_make_certain},
    {.rule = values_halve, .gain = SHRINK_LIGHTER, .repeats = true},
    {.run = shrink_write_elections, .from = SHRINK_ANY_SEED},
    {.run = times_move_steps, .from = SHRINK_ANY_SEED},
    {.run = nodes_stop, .from = SHRINK_ANY_SEED},
};

static const struct pass polish_passes[] = {
    {.run = shrink_drop_lacking},
    {.run_with = times_round_gaps, .parameter = 10000, .from = SHRINK_SCRIPT},
    {.run_with = times_round_gaps, .parameter = 1000, .from = SHRINK_SCRIPT},
    {.run_with = times_round_gaps, .parameter = 100, .from = SHRINK_SCRIPT},
    {.rule = values_round, .parameter = 10000, .gain = SHRINK_ROUNDER},
    {.rule = values_round, .parameter = 1000, .gain = SHRINK_ROUNDER},
    {.rule = values_round, .parameter = 100, .gain = SHRINK_ROUNDER},
    {.rule = values_tidy, .gain = SHRINK_NO_HEAVIER, .repeats = true},
};

/* Runs a pass, and returns whether it changed the best. */
static bool run_pass(struct shrink *shrink, const struct pass *pass)
{
    bool any = false;
    bool again = shrink->best.form >= pass->from;
    while (again && !shrink_is_over(shrink)) {
        if (pass->run != NULL) {
            again = pass->run(shrink);
        } else if (pass->run_with != NULL) {
            again = pass->run_with(shrink, pass->parameter);
        } else {
            again = edits_try(shrink, pass->rule, pass->parameter, pass->gain);
        }
        any = any || again;
        again = again && pass->repeats;
    }
    return !shrink_verify(shrink, false) || any;
}

void shrink_reduce(struct shrink *shrink)
{
    size_t n = sizeof reduce_passes / sizeof *reduce_passes;
    do {
        size_t n_idle = 0;
        for (size_t i = 0; n_idle < n && !shrink_is_over(shrink); i++) {
            n_idle = run_pass(shrink, &reduce_passes[i % n]) ? 0 : n_idle + 1;
        }
    } while (!shrink_verify(shrink, true));
}

void shrink_polish(struct shrink *shrink)
{
    for (size_t i = 0; i < sizeof polish_passes / sizeof *polish_passes; i++) {
        run_pass(shrink, &polish_passes[i]);
    }
}
