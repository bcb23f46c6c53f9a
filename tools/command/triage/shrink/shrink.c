#include "tools/command/triage/shrink/shrink.h"

#include <cjson/cJSON.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/engine/random/prng.h"
#include "tools/command/triage/shrink/script.h"
#include "tools/command/triage/shrink/tree.h"

/* A run up to this cost is short: a change gets `seeds_per_change` of them, and
 * fewer of longer ones. */
#define SHORT_RUN 2500u

/* Where runs turn out cheaper than those of a large best, a change gets up to
 * this many times the `seeds_per_change`. */
#define MORE_IF_CHEAP 4u

/* A variant gets the effort of this many runs of the best, and at most this
 * many seeds. */
#define RUNS_OF_A_VARIANT 2u
#define SEEDS_OF_A_VARIANT 8u

/* A stage may spend as much as this many changes. */
#define CHANGES_OF_A_STAGE 150u

/* Seeds that all have to fail in the form SHRINK_ANY_SEED: for each
 * change, and in the end. Long runs get fewer, but at least FEWEST_SEEDS. */
#define SEEDS_PER_SCRIPT 12u
#define SEEDS_TO_CONFIRM 200u
#define FEWEST_SEEDS 3u

/* --- sizes ---------------------------------------------------------------- */

bool repro_is_script(const struct repro *repro)
{
    return get(repro->scenario, "nemeses") == NULL &&
           !has_clients(repro->scenario);
}

uint64_t repro_actions(const struct repro *repro)
{
    uint64_t written = script_size(repro->scenario);
    return repro_is_script(repro) ? written
                                  : sim_max(written, repro->run.actions);
}

uint64_t repro_weight(const struct repro *repro)
{
    return run_weight(repro->run.steps, repro_actions(repro));
}

bool repro_is_small(const struct repro *repro)
{
    return repro->run.steps <= SHRINK_FEW_STEPS &&
           repro_actions(repro) <= SHRINK_FEW_ACTIONS;
}

uint64_t repro_rank(const struct repro *repro)
{
    static const uint64_t penalties[] = {
        [SHRINK_RANDOM] = 200, [SHRINK_SCRIPT] = 100, [SHRINK_ANY_SEED] = 0};
    uint64_t factor = repro->form == SHRINK_ANY_SEED ? 1 : 2;
    uint64_t small = run_weight(SHRINK_FEW_STEPS, SHRINK_FEW_ACTIONS);
    return factor * repro_weight(repro) + penalties[repro->form] +
           (repro_is_small(repro) ? 0 : 2 * small + penalties[SHRINK_RANDOM]);
}

void repro_assign(struct repro *to, const struct repro *from)
{
    cJSON *copy = cJSON_Duplicate(from->scenario, 1);
    cJSON_Delete(to->scenario);
    *to = *from;
    to->scenario = copy;
}

/* --- effort --------------------------------------------------------------- */

/* Returns how many runs like the best's, all of which have to fail, cost as
 * much as `n_short` short runs. Each death takes a process. */
static uint32_t affordable_runs(const struct shrink *shrink, uint64_t n_short,
                                uint64_t fewest)
{
    uint64_t cost = sim_max(shrink->best.run.cost, SHORT_RUN);
    n_short /= shrink->oracle.wanted.type == FAILURE_DIED ? 4 : 1;
    return (uint32_t)sim_max(n_short * SHORT_RUN / cost, fewest);
}

uint64_t shrink_change_budget(const struct shrink *shrink)
{
    return sim_max((uint64_t)shrink->seeds_per_change * SHORT_RUN,
                   shrink->best.run.cost);
}

void shrink_begin_stage(struct shrink *shrink, const char *stage)
{
    shrink->stage = stage;
    shrink->stage_limit = shrink->oracle.spent +
                          CHANGES_OF_A_STAGE * shrink_change_budget(shrink);
}

bool shrink_is_over(const struct shrink *shrink)
{
    return shrink->oracle.spent >= shrink->stage_limit ||
           oracle_is_done(&shrink->oracle);
}

/* --- the control ---------------------------------------------------------- */

bool shrink_is_controlled(const struct shrink *shrink)
{
    return shrink->run_control != NULL &&
           shrink->control_result == CONTROL_PASSES;
}

bool shrink_control_passes(const struct shrink *shrink,
                           const struct cJSON *scenario, uint64_t seed,
                           uint64_t n_seeds)
{
    return !shrink_is_controlled(shrink) ||
           shrink->run_control(shrink, scenario, seed, seed + n_seeds - 1) ==
               CONTROL_PASSES;
}

/* --- one change ----------------------------------------------------------- */

struct cJSON *shrink_copy(const struct shrink *shrink)
{
    return cJSON_Duplicate(shrink->best.scenario, 1);
}

static struct candidate candidate_of(const struct shrink *shrink,
                                     const cJSON *scenario,
                                     enum shrink_form form,
                                     enum shrink_gain gain)
{
    const struct failing_run *run = &shrink->best.run;
    bool any_seed = form == SHRINK_ANY_SEED;
    bool may_grow =
        any_seed || gain == SHRINK_SIMPLER || gain == SHRINK_ROUNDER;
    uint64_t steps = sim_min(run->steps + (may_grow ? run->steps / 2 + 64 : 0),
                             shrink->original.steps);
    /* Nothing tells how far a stall has come before it is over. */
    uint64_t more =
        2 * (run->total_steps - run->steps) + (run->stalls ? 512 : 1);
    uint32_t n_seeds = shrink->seeds_per_change *
                       (repro_is_small(&shrink->best) ? 1 : MORE_IF_CHEAP);
    return (struct candidate){
        .scenario = scenario,
        .goal = any_seed ? GOAL_EVERY : GOAL_FIRST,
        .seed = any_seed ? 1 : run->seed,
        .next_seed = any_seed ? 2 : 1,
        .n_seeds = any_seed
                       ? affordable_runs(shrink, SEEDS_PER_SCRIPT, FEWEST_SEEDS)
                       : n_seeds,
        .run_cost = run->cost,
        .budget = any_seed ? SIM_UNLIMITED : shrink_change_budget(shrink),
        .max_failing_step = steps,
        .max_steps = sim_min(steps + more, shrink->max_total_steps + 1),
        .wait_us = shrink->wait_us};
}

static bool is_gain(const struct shrink *shrink, const struct repro *changed,
                    enum shrink_gain gain)
{
    const struct repro *best = &shrink->best;
    if (changed->form != best->form) {
        return true;
    }
    if (repro_actions(changed) > repro_actions(best) &&
        repro_actions(changed) > shrink->max_actions) {
        return false;
    }
    switch (gain) {
    case SHRINK_SIMPLER:
        return best->form != SHRINK_ANY_SEED ||
               repro_weight(changed) <= repro_weight(best);
    case SHRINK_NO_HEAVIER:
        return repro_weight(changed) <= repro_weight(best);
    case SHRINK_LIGHTER:
        return repro_weight(changed) < repro_weight(best);
    case SHRINK_ROUNDER:
        break;
    }
    return repro_weight(changed) <= repro_weight(best) + 4;
}

/* Makes the scenario of a candidate that reached its goal the best, if it
 * gains. */
static bool take(struct shrink *shrink, const struct candidate *candidate,
                 const struct failing_run *run, enum shrink_form form,
                 enum shrink_gain gain)
{
    struct repro changed = {cJSON_Duplicate(candidate->scenario, 1), form,
                            *run};
    uint64_t n_seeds = candidate->goal == GOAL_EVERY ? candidate->n_seeds : 1;
    bool good =
        is_gain(shrink, &changed, gain) &&
        shrink_control_passes(shrink, candidate->scenario, run->seed, n_seeds);
    cJSON_Delete(good ? shrink->best.scenario : changed.scenario);
    if (good) {
        shrink->best = changed;
        shrink->is_verified = false;
        shrink->n_accepted++;
    }
    return good;
}

static void count_tried(struct shrink *shrink, uint64_t n)
{
    shrink->n_tried += n;
    if (shrink->on_progress != NULL) {
        shrink->on_progress(shrink);
    }
}

/* Runs the candidate. Returns whether a copy of its scenario became the best.
 */
static bool try_candidate(struct shrink *shrink,
                          const struct candidate *candidate,
                          enum shrink_form form, enum shrink_gain gain)
{
    struct failing_run run;
    bool good = oracle_test(&shrink->oracle, candidate, 1, &run) != NULL &&
                take(shrink, candidate, &run, form, gain);
    count_tried(shrink, 1);
    return good;
}

bool shrink_try_form(struct shrink *shrink, struct cJSON *changed,
                     enum shrink_form form, enum shrink_gain gain)
{
    struct candidate candidate = candidate_of(shrink, changed, form, gain);
    bool good = try_candidate(shrink, &candidate, form, gain);
    cJSON_Delete(changed);
    return good;
}

bool shrink_try(struct shrink *shrink, struct cJSON *changed,
                enum shrink_gain gain)
{
    return shrink_try_form(shrink, changed, shrink->best.form, gain);
}

static void take_fresh_seeds(struct shrink *shrink, struct candidate *candidate,
                             uint32_t n_seeds, uint64_t budget)
{
    candidate->seed = shrink->fresh_seed;
    candidate->next_seed = candidate->seed + 1;
    candidate->n_seeds = n_seeds;
    candidate->budget = budget;
    shrink->fresh_seed += n_seeds;
}

bool shrink_try_variants(struct shrink *shrink,
                         struct cJSON *variants[SHRINK_VARIANTS])
{
    enum shrink_form form = shrink->best.form;
    uint64_t budget =
        RUNS_OF_A_VARIANT * sim_max(shrink->best.run.cost, SHORT_RUN);
    struct candidate each[SHRINK_VARIANTS];
    struct failing_run run;
    for (size_t i = 0; i < SHRINK_VARIANTS; i++) {
        each[i] = candidate_of(shrink, variants[i], form, SHRINK_LIGHTER);
        take_fresh_seeds(shrink, &each[i], SEEDS_OF_A_VARIANT, budget);
    }
    const struct candidate *found =
        oracle_test(&shrink->oracle, each, SHRINK_VARIANTS, &run);
    bool good =
        found != NULL && take(shrink, found, &run, form, SHRINK_LIGHTER);
    for (size_t i = 0; i < SHRINK_VARIANTS; i++) {
        cJSON_Delete(variants[i]);
    }
    count_tried(shrink,
                found != NULL ? (uint64_t)(found - each) + 1 : SHRINK_VARIANTS);
    return good;
}

bool shrink_try_seeds(struct shrink *shrink, enum shrink_gain gain)
{
    uint64_t weight = repro_weight(&shrink->best);
    struct candidate candidate =
        candidate_of(shrink, shrink->best.scenario, SHRINK_RANDOM, gain);
    candidate.goal = gain == SHRINK_SIMPLER ? GOAL_FIRST : GOAL_LIGHTEST;
    take_fresh_seeds(shrink, &candidate, 8 * shrink->seeds_per_change,
                     4 * shrink_change_budget(shrink));
    return try_candidate(shrink, &candidate, shrink->best.form, gain) &&
           (gain == SHRINK_SIMPLER ||
            repro_weight(&shrink->best) < weight - weight / 8);
}

bool shrink_try_any_seed(struct shrink *shrink, const struct cJSON *scenario)
{
    struct candidate candidate =
        candidate_of(shrink, scenario, SHRINK_ANY_SEED, SHRINK_ROUNDER);
    candidate.n_seeds =
        affordable_runs(shrink, SEEDS_TO_CONFIRM, SEEDS_PER_SCRIPT);
    return try_candidate(shrink, &candidate, SHRINK_ANY_SEED, SHRINK_ROUNDER);
}

/* --- many changes --------------------------------------------------------- */

/* Tries the open changes in chunks, from the end: what comes later rests on
 * what comes before. Returns how many are still open. */
static size_t try_chunks(struct shrink *shrink,
                         const struct shrink_changes *changes, bool *chosen,
                         size_t chunk, enum shrink_gain gain)
{
    size_t *indexes = sim_calloc(chunk, sizeof *indexes);
    size_t n_open = 0;
    for (size_t next = changes->count; next > 0 && !shrink_is_over(shrink);) {
        size_t n = 0;
        while (next > 0 && n < chunk) {
            if (!chosen[--next]) {
                chosen[next] = true;
                indexes[n++] = next;
            }
        }
        if (n > 0 &&
            !shrink_try(shrink, changes->apply(changes, chosen), gain)) {
            n_open += n;
            while (n > 0) {
                chosen[indexes[--n]] = false;
            }
        }
    }
    free(indexes);
    return n_open;
}

bool shrink_try_all(struct shrink *shrink, const struct shrink_changes *changes,
                    enum shrink_gain gain)
{
    uint64_t n_accepted = shrink->n_accepted;
    bool *chosen = sim_calloc(changes->count + 1, sizeof *chosen);
    for (size_t chunk = changes->count; chunk > 0;) {
        size_t n_open = try_chunks(shrink, changes, chosen, chunk, gain);
        chunk = chunk == 1 ? 0 : (sim_min(chunk, n_open) + 1) / 2;
    }
    free(chosen);
    return shrink->n_accepted > n_accepted;
}

struct cJSON *shrink_apply_random(struct shrink *shrink,
                                  const struct shrink_changes *changes,
                                  uint32_t ppm)
{
    bool *chosen = sim_calloc(changes->count + 1, sizeof *chosen);
    for (size_t i = 0; i < changes->count; i++) {
        chosen[i] = sim_prng_chance(&shrink->prng, ppm);
    }
    cJSON *changed = changes->apply(changes, chosen);
    free(chosen);
    return changed;
}
