/* The shrinker's setup and main loop. Each round tries more seeds than the
 * last, and takes "the best", the smallest failing scenario so far, from random
 * faults to a script (timed faults) that fails with any seed. */
#include <cjson/cJSON.h>

#include "sim/engine/random/prng.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/triage/shrink/shrink.h"
#include "tools/command/triage/shrink/tree.h"
#include "tools/command/workers/process/task_pool.h"

/* Seeds for each change in the first round and in the last; each round
 * has four times as many as the one before. */
#define FIRST_ROUND_SEEDS 8u
#define LAST_ROUND_SEEDS 2048u

/* A result that fails with any seed is final at this weight (steps, plus ten
 * for each action). A small result is final at this many seeds per change. */
#define TINY_WEIGHT 100u
#define MAX_SEEDS_IF_SMALL 128u

/* Seeds tried to reproduce a crash, because memory errors vary by process. */
#define CRASH_RETRY_SEEDS 16u

/* Runs that the first round tries to turn into a script; later ones try
 * more. */
#define RUNS_TO_SCRIPT 4u

/* Tries to turn several runs into a script, because a script does not repeat
 * every detail of a run. Returns whether one of the scripts still fails. */
static bool script_some_run(struct shrink *shrink, enum shrink_form form)
{
    unsigned n = RUNS_TO_SCRIPT + shrink->seeds_per_change / 16;
    for (unsigned i = 0; i < n && !shrink_is_over(shrink); i++) {
        if (i > 0 && !shrink_try_seeds(shrink, SHRINK_SIMPLER)) {
            break;
        }
        if (shrink_write_script(shrink, form, NULL)) {
            return true;
        }
    }
    return false;
}

/* Turns the best into a script, makes that deterministic, and reduces it. */
static void finish_round(struct shrink *shrink)
{
    shrink_begin_stage(shrink, "leaving out steps");
    if (shrink->best.form == SHRINK_RANDOM &&
        script_some_run(shrink, SHRINK_SCRIPT)) {
        shrink_reduce(shrink);
        shrink_offer(shrink, false);
    }
    struct repro seeded = {0};
    repro_assign(&seeded, &shrink->verified);
    shrink_begin_stage(shrink, "making it deterministic");
    if (shrink->best.form == SHRINK_ANY_SEED ||
        script_some_run(shrink, SHRINK_ANY_SEED)) {
        shrink_begin_stage(shrink, "leaving out steps and rules");
        shrink_reduce(shrink);
    } else {
        shrink_resume(shrink, &seeded);
    }
    cJSON_Delete(seeded.scenario);
    shrink_begin_stage(shrink, "rounding times");
    shrink_polish(shrink);
    shrink_offer(shrink, shrink_confirm_any_seed(shrink));
    shrink_seek_independence(shrink);
}

static bool should_stop(const struct shrink *shrink,
                        unsigned rounds_without_gain)
{
    uint64_t weight = repro_weight(&shrink->result);
    bool any_seed = shrink->result.form == SHRINK_ANY_SEED;
    if (!repro_is_small(&shrink->result)) {
        return rounds_without_gain >= 3;
    }
    return shrink->seeds_per_change >= MAX_SEEDS_IF_SMALL ||
           (any_seed && (weight <= TINY_WEIGHT || rounds_without_gain > 0));
}

/* Reduces an input that is already a script and needs no seed, without adding
 * actions. Returns whether the result makes further rounds unnecessary. */
static bool reduce_script(struct shrink *shrink, const struct repro *script)
{
    shrink_resume(shrink, script);
    shrink_begin_stage(shrink, "trying other seeds");
    if (!shrink_rewrite_script(shrink)) {
        return false;
    }
    shrink->max_actions = shrink->original.actions;
    finish_round(shrink);
    return should_stop(shrink, 0);
}

static void run_rounds(struct shrink *shrink)
{
    struct repro random = {0}; /* The best, before it becomes a script. */
    uint64_t rank = UINT64_MAX;
    unsigned rounds_without_gain = 0;
    repro_assign(&random, &shrink->best);
    bool done = repro_is_script(&random) && reduce_script(shrink, &random);
    for (; !done && shrink->seeds_per_change <= LAST_ROUND_SEEDS;
         shrink->seeds_per_change *= 4) {
        shrink_resume(shrink, &random);
        shrink_begin_stage(shrink, "leaving out parts");
        shrink_reduce(shrink);
        shrink_offer(shrink, false);
        repro_assign(&random, &shrink->verified);
        shrink_resume(shrink, &random);
        finish_round(shrink);
        bool gained = repro_rank(&shrink->result) < rank - rank / 8;
        rounds_without_gain = gained ? 0 : rounds_without_gain + 1;
        rank = repro_rank(&shrink->result);
        done = oracle_is_done(&shrink->oracle) ||
               should_stop(shrink, rounds_without_gain);
    }
    cJSON_Delete(random.scenario);
}

/* Reruns the input's seed, or else a script of its `recording` (or NULL), whose
 * run had `steps` steps. Returns whether the failure occurs. */
static bool reproduce(struct shrink *shrink, struct sim_recording *recording,
                      uint64_t steps)
{
    struct repro *best = &shrink->best;
    bool dies = shrink->oracle.wanted.type == FAILURE_DIED;
    struct candidate candidate = {.scenario = best->scenario,
                                  .seed = best->run.seed,
                                  .n_seeds = 1,
                                  .budget = SIM_UNLIMITED,
                                  .max_failing_step = SIM_UNLIMITED,
                                  .max_steps = SIM_UNLIMITED};
    uint64_t began_us = wall_clock_us();
    bool found = false;
    do {
        found = oracle_test(&shrink->oracle, &candidate, 1, &best->run) != NULL;
    } while (!found && dies &&
             ++candidate.seed - best->run.seed < CRASH_RETRY_SEEDS);
    if (found) {
        shrink->oracle.match_stall = true;
        shrink->oracle.stall = best->run.stall;
    } else {
        best->run.steps = best->run.total_steps = best->run.cost = steps;
        shrink->original = best->run;
        shrink->max_total_steps = steps;
        shrink_begin_stage(shrink, "following the recording");
        if (recording == NULL ||
            !shrink_write_script(shrink, SHRINK_ANY_SEED, recording)) {
            return false;
        }
    }
    shrink->oracle.hang_us = 1 + 4 * (wall_clock_us() - began_us);
    return true;
}

void shrink_init(struct shrink *shrink, const char *expanded, uint64_t seed,
                 const struct failure *failure)
{
    shrink->best = (struct repro){cJSON_Parse(expanded), .run.seed = seed};
    shrink->oracle.wanted = *failure;
    shrink_expectations(shrink->best.scenario, &shrink->oracle.wanted);
    drop(shrink->best.scenario, "needs_timing");
    drop(shrink->best.scenario, "other_rafts");
    shrink_resolve(shrink->best.scenario);
}

bool shrink_run(struct shrink *shrink, struct sim_recording *recording,
                uint64_t steps)
{
    struct repro *best = &shrink->best;
    shrink->seeds_per_change = FIRST_ROUND_SEEDS;
    shrink->fresh_seed = 10000; /* Those below are for changes. */
    shrink->prng = sim_prng_stream(1, SIM_STREAM_SCENARIO, 0, 0);
    if (shrink->run_control != NULL) {
        shrink->control_result = shrink->run_control(
            shrink, best->scenario, best->run.seed, best->run.seed);
        if (shrink->control_result == CONTROL_UNUSABLE ||
            (shrink->control_result == CONTROL_FAILS &&
             shrink->needs_control)) {
            return false;
        }
    }
    if (!reproduce(shrink, recording, steps)) {
        return false;
    }
    shrink_begin_results(shrink);
    run_rounds(shrink);
    shrink_prefer_independent(shrink);
    shrink_finish_results(shrink);
    return true;
}

void shrink_free(struct shrink *shrink)
{
    task_pool_free(shrink->oracle.pool);
    cJSON_Delete(shrink->best.scenario);
    cJSON_Delete(shrink->verified.scenario);
    cJSON_Delete(shrink->result.scenario);
    cJSON_Delete(shrink->independent.scenario);
    cJSON_Delete(shrink->examined.scenario);
}
