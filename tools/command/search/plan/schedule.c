#include "tools/command/search/plan/schedule.h"

#include <assert.h>
#include <stdckdint.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/search/compose/quiet.h"

/* What the first run of a scenario is worth, by its rank. */
static const uint32_t worths[TEST_RANKS] = {
    [TEST_ORDINARY] = 2, [TEST_UNIQUE] = 5, [TEST_COMPOSED] = 16,
    [TEST_QUIET] = 24,   [TEST_DENSE] = 40,
};

/* The first scenario of the plan finds most simple defects within this many
 * seeds, so they come before all others. */
#define OPENING_SEEDS 3u

/* The number of rounds from one turn of a scenario to its next. A run of a
 * swarm costs a program as much as many composed runs, so it gets more of
 * those. */
#define COMPOSED_PERIOD 2u
#define COMPOSED_PERIOD_OF_PROGRAM 1u
#define QUIET_PERIOD 2u
#define FAMILY_PERIOD 6u
#define FAMILY_PERIOD_OF_PROGRAM 12u
#define DENSE_PERIOD 5u
#define UNLIMITED_PERIOD 10u
#define SWARM_PERIOD 30u
#define SWARM_PERIOD_OF_PROGRAM 60u
#define SCRIPT_PERIOD 90u

/* The single faults have a turn in each round, and all other periods are then
 * multiplied by this. That gives them about a quarter of a library's runs, and
 * half of a program's. */
#define SINGLE_FAULTS_STRETCH 3u

#define SCRIPT_BATCH_SIZE 2u
#define SCRIPT_LAST_SEED 50u

/* A worker's start costs a library as much as a short run. So a scenario that
 * has frequent turns takes this many of them at once. */
#define JOINED_TURNS 4u

/* The number of known failures in a row after which a scenario may be ended. */
#define MAX_REPEATS 3u

static void add_slice(struct test_schedule *schedule, struct test_slice slice)
{
    SIM_PUSH(schedule->slices, schedule->count, schedule->capacity, slice);
}

/* Returns how many of `count` runs go to a shard, after `n_dealt` others. */
static uint64_t share_of(uint64_t n_dealt, uint64_t count, uint32_t shard,
                         uint32_t shards)
{
    return test_shard_runs(n_dealt + count, shard, shards) -
           test_shard_runs(n_dealt, shard, shards);
}

/* Returns the cost of a run for the defects that it is likely to find. Each
 * seed finds fewer than the one before, above all if it repeats a script. */
static uint64_t price_of(const struct test_plan *plan, size_t index,
                         uint64_t seed)
{
    const struct test_scenario *scenario = &plan->entries[index].scenario;
    assert(scenario->cost > 0);
    if (index == 0 && seed <= OPENING_SEEDS) {
        return 0;
    }
    /* Their episodes have to be run first, which a test that fails is spared.
     */
    if (test_is_of_single_faults(&plan->entries[index])) {
        return UINT64_MAX - 1;
    }
    uint64_t wear = test_is_generated(scenario) ? seed : seed * seed;
    /* A further family of quiet runs is for a few defects that others miss. */
    enum test_rank rank =
        scenario->family == QUIET_RETURNS ? scenario->rank : TEST_UNIQUE;
    return 1000 * wear * scenario->cost / worths[rank];
}

/* Returns the entry whose next required seed has the lowest price. */
static size_t cheapest_entry(const struct test_plan *plan,
                             const uint64_t *n_taken)
{
    size_t best = plan->count;
    uint64_t best_price = UINT64_MAX;
    for (size_t i = 0; i < plan->count; i++) {
        uint64_t price = n_taken[i] < plan->entries[i].required_seeds
                             ? price_of(plan, i, n_taken[i] + 1)
                             : UINT64_MAX;
        if (price < best_price) {
            best = i;
            best_price = price;
        }
    }
    assert(best < plan->count);
    return best;
}

struct test_schedule test_schedule_required(const struct test_plan *plan,
                                            struct test_budget budget)
{
    struct test_schedule schedule = {.slices = NULL};
    uint64_t *n_taken = sim_calloc(plan->count, sizeof *n_taken);
    uint64_t limit = budget.runs > 0 ? budget.runs : UINT64_MAX;
    for (uint64_t run = 0; run < sim_min(limit, plan->required_runs); run++) {
        size_t i = cheapest_entry(plan, n_taken);
        uint64_t seed = ++n_taken[i];
        if (run % budget.shards + 1 == budget.shard) {
            add_slice(&schedule,
                      (struct test_slice){i, seed, 1, .batch_size = 1});
        }
    }
    free(n_taken);
    return schedule;
}

/* --- the rounds ----------------------------------------------------------- */

bool test_only_repeats(const struct test_entry *entry,
                       struct test_budget budget)
{
    /* --runs promises the same runs for any number of workers and shards. */
    return budget.runs == 0 && entry->repeats >= MAX_REPEATS &&
           !test_is_generated(&entry->scenario) &&
           entry->scenario.rank != TEST_DENSE;
}

/* Returns all the seeds that an entry can have after its required ones. */
static struct test_slice further_seeds(const struct test_plan *plan,
                                       size_t index, uint64_t first_seed)
{
    const struct test_entry *entry = &plan->entries[index];
    bool is_program = plan->target.is_program;
    struct test_slice slice = {index, entry->required_seeds + 1, UINT64_MAX,
                               .batch_size = SCRIPT_BATCH_SIZE};
    if (test_is_of_single_faults(entry)) {
        slice.n_seeds = plan->n_single_faults -
                        sim_min(plan->n_single_faults, entry->required_seeds);
        slice.batch_size = 1;
        slice.turns.period = 1;
        return slice;
    }
    if (test_topics[entry->topic].kind == TOPIC_SWARMS) {
        slice.first_seed = first_seed;
        slice.batch_size = test_swarm_batch_size(entry->scenario.name);
        slice.turns.period =
            is_program ? SWARM_PERIOD_OF_PROGRAM : SWARM_PERIOD;
    } else if (entry->scenario.rank == TEST_COMPOSED) {
        if (first_seed > 1) { /* Only a whole cycle has each pair once. */
            slice.first_seed =
                compose_cycle_start(plan->target.compose_support, first_seed);
        }
        slice.turns.period =
            is_program ? COMPOSED_PERIOD_OF_PROGRAM : COMPOSED_PERIOD;
    } else if (entry->scenario.rank == TEST_QUIET) {
        slice.first_seed = sim_max(slice.first_seed, first_seed);
        slice.turns.period = entry->scenario.family == QUIET_RETURNS ||
                                     entry->scenario.family == QUIET_DELAYS
                                 ? QUIET_PERIOD
                             : is_program ? FAMILY_PERIOD_OF_PROGRAM
                                          : FAMILY_PERIOD;
    } else if (entry->scenario.rank == TEST_DENSE) {
        slice.first_seed = sim_max(slice.first_seed, first_seed);
        slice.turns.period = DENSE_PERIOD;
    } else if (entry->scenario.is_unlimited) {
        slice.turns.period = UNLIMITED_PERIOD;
    } else {
        slice.n_seeds = SCRIPT_LAST_SEED - entry->required_seeds;
        slice.turns.period = SCRIPT_PERIOD;
    }
    if (is_program) { /* One of its runs is long enough for a batch. */
        slice.batch_size = 1;
    } else if (slice.turns.period <= UNLIMITED_PERIOD) {
        slice.batch_size *= JOINED_TURNS;
        slice.turns.period *= JOINED_TURNS;
    }
    slice.turns.period *= plan->n_single_faults > 0 ? SINGLE_FAULTS_STRETCH : 1;
    return slice;
}

/* Adds the swarms, or all other scenarios. */
static void add_slices(struct test_schedule *schedule,
                       const struct test_plan *plan, struct test_budget budget,
                       bool adds_swarms)
{
    for (size_t i = 0; i < plan->count; i++) {
        const struct test_entry *entry = &plan->entries[i];
        if ((test_topics[entry->topic].kind == TOPIC_SWARMS) == adds_swarms &&
            entry->omission == TEST_NOT_OMITTED &&
            !test_only_repeats(entry, budget)) {
            add_slice(schedule, further_seeds(plan, i, budget.first_seed));
        }
    }
}

static uint64_t seeds_in(const struct test_slice *slice, uint64_t rounds)
{
    return sim_min(slice->n_seeds,
                   plan_turns(slice->turns, rounds) * slice->batch_size);
}

/* Returns the seeds of all slices in the first rounds, or more than `limit`. */
static uint64_t runs_in(const struct test_schedule *schedule, uint64_t rounds,
                        uint64_t limit)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < schedule->count && sum <= limit; i++) {
        sum += seeds_in(&schedule->slices[i], rounds);
    }
    return sum;
}

/* Returns the budget that finishes a cycle of composed seeds, or 0. */
static uint64_t runs_for_pairs(const struct test_schedule *schedule,
                               const struct test_plan *plan)
{
    uint64_t cycle =
        compose_cycle(compose_n_kinds(plan->target.compose_support));
    for (size_t i = 0; i < schedule->count; i++) {
        const struct test_slice *slice = &schedule->slices[i];
        if (plan->entries[slice->entry].scenario.rank == TEST_COMPOSED) {
            uint64_t left = cycle - (slice->first_seed - 1) % cycle;
            uint64_t turns = (left + slice->batch_size - 1) / slice->batch_size;
            return plan->required_runs +
                   runs_in(schedule, turns * slice->turns.period, UINT64_MAX);
        }
    }
    return 0;
}

/* Leaves in the slices the seeds of as many rounds as `runs` pays for, and
 * spends the rest in the order of the next round. */
static void cut_to_budget(struct test_schedule *schedule, uint64_t runs)
{
    uint64_t rounds = 0;
    for (uint64_t step = UINT64_C(1) << 56; step > 0; step /= 2) {
        rounds += runs_in(schedule, rounds + step, runs) <= runs ? step : 0;
    }
    runs -= runs_in(schedule, rounds, UINT64_MAX);
    for (size_t i = 0; i < schedule->count; i++) {
        struct test_slice *slice = &schedule->slices[i];
        uint64_t seeds = seeds_in(slice, rounds);
        uint64_t more = sim_min(runs, seeds_in(slice, rounds + 1) - seeds);
        slice->n_seeds = seeds + more;
        runs -= more;
    }
}

/* Leaves this shard's seeds in each slice. */
static void deal(struct test_schedule *schedule, struct test_budget budget,
                 uint64_t n_dealt)
{
    for (size_t i = 0; i < schedule->count; i++) {
        struct test_slice *slice = &schedule->slices[i];
        uint64_t all = slice->n_seeds;
        uint64_t skipped = 0;
        for (uint32_t shard = 1; shard < budget.shard; shard++) {
            skipped += share_of(n_dealt, all, shard, budget.shards);
        }
        slice->n_seeds =
            ckd_add(&slice->first_seed, slice->first_seed, skipped)
                ? 0
                : share_of(n_dealt, all, budget.shard, budget.shards);
        n_dealt += all;
    }
}

struct test_schedule test_schedule_rounds(const struct test_plan *plan,
                                          struct test_budget budget)
{
    struct test_schedule schedule = {.slices = NULL};
    /* A slow program may not finish a round, so its swarms come last. */
    add_slices(&schedule, plan, budget, !plan->target.is_program);
    add_slices(&schedule, plan, budget, plan->target.is_program);
    /* The turns are spread, so that a short test has the mix of a long one. */
    for (size_t i = 0; i < schedule.count; i++) {
        struct plan_turns *turns = &schedule.slices[i].turns;
        turns->first = (uint32_t)(turns->period * i / schedule.count);
    }
    schedule.runs_for_pairs = runs_for_pairs(&schedule, plan);
    if (budget.runs > 0) {
        uint64_t required = sim_min(budget.runs, plan->required_runs);
        cut_to_budget(&schedule, budget.runs - required);
        deal(&schedule, budget, required);
    }
    return schedule;
}
