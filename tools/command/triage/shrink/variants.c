/* The shrinker's random search, for a failure that few seeds show.
 *
 * Single changes do not help then, because each disturbs the run and loses the
 * failure. A variant of the smallest failing scenario has many changes at once,
 * such as more frequent faults, and ends earlier. Variants that fail tend to
 * make the failure likelier, so each accepted one makes the next easier to
 * find. */
#include "sim/engine/random/prng.h"
#include "tools/command/triage/shrink/nodes.h"
#include "tools/command/triage/shrink/settings.h"
#include "tools/command/triage/shrink/times.h"
#include "tools/command/triage/shrink/values.h"

/* The search's budget, as a multiple of that for trying a single change. */
#define BUDGET_IN_CHANGES 40u

#define PPM_PER_PERCENT 10000u

/* One kind of change that a variant may get. */
struct variant_rule {
    edit_rule *rule;      /* Proposes a replacement for each single value. */
    uint64_t parameter;   /* Passed to `rule`. */
    uint32_t max_percent; /* Highest chance that a proposal is applied. */
};

static const struct variant_rule variant_rules[] = {
    {values_drop_nemesis, 0, 40}, {values_drop_action, 0, 30},
    {values_drop, 1, 10},         {values_drop, 2, 20},
    {values_reduce, 0, 60},       {values_make_constant, 0, 20},
    {values_make_certain, 0, 20}, {values_halve, 0, 60},
    {values_halve, 0, 60},
};

static cJSON *draw_variant(struct shrink *shrink)
{
    struct sim_prng *prng = &shrink->prng;
    uint32_t scale = PPM_PER_PERCENT >> sim_prng_below(prng, 3);
    unsigned nodes = shrink_nodes_of(shrink->best.scenario);
    cJSON *variant = shrink_copy(shrink);
    for (size_t i = 0; i < sizeof variant_rules / sizeof *variant_rules; i++) {
        const struct variant_rule *each = &variant_rules[i];
        variant = edits_draw(shrink, variant, each->rule, each->parameter,
                             each->max_percent * scale);
    }
    variant = settings_draw(shrink, variant, 40 * scale);
    if (sim_prng_chance(prng, 50 * scale)) {
        nodes_keep(shrink, variant, nodes - 1 - nodes / 5);
    }
    /* The steps of a script would be cut off. */
    if (shrink->best.form == SHRINK_RANDOM) {
        uint64_t failed_us = shrink->best.run.time_us;
        uint64_t end_us = sim_prng_between(prng, failed_us / 4, failed_us);
        shrink_end_at(variant, (end_us / BEAT_US + 1) * BEAT_US);
    } else {
        variant = times_draw_gaps(shrink, variant, 60 * scale);
    }
    return variant;
}

bool variants_try(struct shrink *shrink)
{
    uint64_t until =
        shrink->oracle.spent + BUDGET_IN_CHANGES * shrink_change_budget(shrink);
    bool found = false;
    while (!found && shrink->best.form != SHRINK_ANY_SEED &&
           !repro_is_small(&shrink->best) && shrink->oracle.spent < until &&
           !shrink_is_over(shrink)) {
        cJSON *variants[SHRINK_VARIANTS];
        for (size_t i = 0; i < SHRINK_VARIANTS; i++) {
            variants[i] = draw_variant(shrink);
        }
        found = shrink_try_variants(shrink, variants);
    }
    return found;
}
