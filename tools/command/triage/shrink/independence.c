/* Frees the result from the nodes' random numbers, with which it would pass
 * after a harmless change to the jitter of a timer. A reproducer is independent
 * if it has no "random_seed" and fails with every seed, and also with longer
 * election timeouts. Those stand for a wider jitter, and for one that the seed
 * does not reach. */
#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/parsed.h"
#include "tools/command/triage/shrink/shrink.h"
#include "tools/command/triage/shrink/tree.h"

/* So many seeds have to fail with election timeouts that are twice as long. */
#define SLOWER_SEEDS 6u

/* Such a run may have this many steps more than four times the usual ones. */
#define SLOWER_STEPS 1000u

/* Independence is worth twice the weight, and this much more. */
#define EXTRA_WEIGHT 100u

static struct sim_node_options raft_of(const struct repro *repro)
{
    char *text = json_print(repro->scenario);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), &repro->run.seed, NULL);
    struct sim_node_options raft = scenario->raft;
    sim_scenario_free(scenario);
    free(text);
    return raft;
}

static bool fails_with_slower_timers(struct shrink *shrink,
                                     const struct repro *repro)
{
    struct sim_node_options raft = raft_of(repro);
    if (repro->run.end_us < raft.election_timeout_min_us) {
        return true;
    }

    cJSON *slower = cJSON_Duplicate(repro->scenario, 1);
    put_election_timeout(slower, 2 * raft.election_timeout_min_us,
                         2 * raft.election_timeout_max_us);
    const struct candidate candidate = {
        .scenario = slower,
        .goal = GOAL_EVERY,
        .seed = 1,
        .next_seed = 2,
        .n_seeds = SLOWER_SEEDS,
        .budget = SIM_UNLIMITED,
        .run_cost = repro->run.cost,
        .max_failing_step = SIM_UNLIMITED,
        .max_steps = 4 * repro->run.total_steps + SLOWER_STEPS};
    struct failing_run run;
    bool fails = oracle_test(&shrink->oracle, &candidate, 1, &run) != NULL;
    cJSON_Delete(slower);
    return fails;
}

/* `repro` has to fail with every seed. A node that promises to keep the
 * scenario's timeouts cannot widen its jitter, and the timeouts are a part of a
 * failure of leases or progress. */
static bool is_independent(struct shrink *shrink, const struct repro *repro)
{
    const struct sim_node_type *type = shrink->oracle.node_type;
    if (get(get(repro->scenario, "raft"), "random_seed") != NULL) {
        return false;
    }
    return type == NULL || (type->promises & SIM_PROMISES_TIMEOUTS) != 0 ||
           !shrink_may_expire(shrink) ||
           fails_with_slower_timers(shrink, repro);
}

/* Keeps `repro` if it is within the limits on size, and no lighter one is. */
static void keep(struct shrink *shrink, const struct repro *repro)
{
    if (repro->run.steps <= shrink->original.steps &&
        repro->run.total_steps <= shrink->original.total_steps &&
        repro_actions(repro) <= shrink->max_actions &&
        (shrink->independent.scenario == NULL ||
         repro_rank(repro) <= repro_rank(&shrink->independent))) {
        repro_assign(&shrink->independent, repro);
    }
}

/* Tries the best without "random_seed". Returns whether that is independent. */
static bool try_unpinned(struct shrink *shrink)
{
    cJSON *unpinned = shrink_copy(shrink);
    drop_setting(unpinned, "raft", "random_seed");
    shrink->best.form = SHRINK_SCRIPT; /* A change of form may add weight. */
    bool good = shrink_try_any_seed(shrink, unpinned) &&
                shrink_verify(shrink, true) &&
                is_independent(shrink, &shrink->verified);
    cJSON_Delete(unpinned);
    if (good) {
        keep(shrink, &shrink->verified);
    }
    return good;
}

/* Returns whether each step has a time, as the passes for scripts assume. */
static bool is_timed(const cJSON *scenario)
{
    JSON_FOR_EACH (step, get(scenario, "faults")) {
        if (get(step, "at") == NULL) {
            return false;
        }
    }
    return true;
}

void shrink_seek_independence(struct shrink *shrink)
{
    const struct repro *result = &shrink->result;
    if (result->form != SHRINK_ANY_SEED ||
        cJSON_Compare(result->scenario, shrink->examined.scenario, true)) {
        return;
    }
    repro_assign(&shrink->examined, result);
    repro_assign(&shrink->best, result);
    if (is_independent(shrink, result)) {
        repro_assign(&shrink->independent, result);
        return;
    }

    shrink_resume(shrink, result);
    shrink_begin_stage(shrink, "scripting the elections");
    if (!try_unpinned(shrink) && shrink_write_unpinned(shrink) &&
        try_unpinned(shrink) && is_timed(shrink->best.scenario)) {
        shrink_reduce(shrink);
        shrink_polish(shrink);
        try_unpinned(shrink);
    }
}

void shrink_prefer_independent(struct shrink *shrink)
{
    const struct repro *independent = &shrink->independent;
    shrink->needs_timing =
        independent->scenario == NULL ||
        repro_weight(independent) >
            2 * repro_weight(&shrink->result) + EXTRA_WEIGHT ||
        (repro_is_small(&shrink->result) && !repro_is_small(independent));
    if (!shrink->needs_timing) {
        repro_assign(&shrink->result, independent);
    }
}
