/* Tests which seeds of its scenarios `raftsim test` runs within a budget, and
 * how it divides them among shards, the parts of a test on several machines. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tests/tools/command/search/plan/plans.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/plan/schedule.h"
#include "tools/command/search/plan/topics.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/workers/jobs/shards.h"

#define MAX_ENTRIES 128u
#define MAX_SEED 400u

static struct planned_test test;

static void make_plan(void)
{
    planned_test_make(&test, target_with(SIM_FEATURES_ALL), NULL);
    cr_assert_leq(test.plan.count, MAX_ENTRIES);
}

static void clear_plan(void)
{
    planned_test_clear(&test);
}

TestSuite(schedule, .init = make_plan, .fini = clear_plan);

/* How often each seed of each entry is run. */
struct seed_counts {
    uint8_t of[MAX_ENTRIES][MAX_SEED + 1];
};

/* Counts the runs of a schedule, frees it, and returns their number. */
static uint64_t count_runs(struct seed_counts *counts,
                           struct test_schedule schedule)
{
    uint64_t total = 0;
    for (size_t i = 0; i < schedule.count; i++) {
        const struct test_slice *slice = &schedule.slices[i];
        cr_assert_leq(slice->first_seed + slice->n_seeds, MAX_SEED + 1);
        for (uint64_t k = 0; k < slice->n_seeds; k++) {
            counts->of[slice->entry][slice->first_seed + k]++;
        }
        total += slice->n_seeds;
    }
    free(schedule.slices);
    return total;
}

/* Counts the runs of one shard within a total budget of `runs`. */
static uint64_t count_shard(struct seed_counts *counts, uint64_t runs,
                            uint32_t shard, uint32_t shards)
{
    const struct test_budget budget = {runs, 1, shard, shards};
    return count_runs(counts, test_schedule_required(&test.plan, budget)) +
           count_runs(counts, test_schedule_rounds(&test.plan, budget));
}

static size_t index_of(const char *name)
{
    return (size_t)(entry_named(&test.plan, name) - test.plan.entries);
}

/* Returns the slice of a scenario in the rounds; an empty one if it has none.
 */
static struct test_slice slice_of(const char *name, struct test_budget budget)
{
    struct test_schedule rounds = test_schedule_rounds(&test.plan, budget);
    struct test_slice slice = {.n_seeds = 0};
    for (size_t i = 0; i < rounds.count; i++) {
        if (rounds.slices[i].entry == index_of(name)) {
            slice = rounds.slices[i];
        }
    }
    free(rounds.slices);
    return slice;
}

Test(schedule, the_required_number_of_runs_makes_exactly_the_required_seeds)
{
    static struct seed_counts counts;
    count_shard(&counts, test.plan.required_runs, 1, 1);
    for (size_t i = 0; i < test.plan.count; i++) {
        const struct test_entry *entry = &test.plan.entries[i];
        for (uint64_t seed = 1; seed <= MAX_SEED; seed++) {
            cr_assert_eq(counts.of[i][seed], seed <= entry->required_seeds,
                         "%s", entry->scenario.name);
        }
    }
}

Test(schedule, a_larger_budget_adds_runs_and_repeats_none)
{
    static struct seed_counts before;
    static struct seed_counts now;
    for (uint64_t runs = 1; runs < 900; runs += 37) {
        memset(&now, 0, sizeof now);
        cr_assert_eq(count_shard(&now, runs, 1, 1), runs);
        bool is_right = true;
        for (size_t i = 0; i < test.plan.count; i++) {
            bool may_run = test.plan.entries[i].omission == TEST_NOT_OMITTED;
            for (uint64_t seed = 1; seed <= MAX_SEED; seed++) {
                is_right &= before.of[i][seed] <= now.of[i][seed] &&
                            now.of[i][seed] <= may_run;
            }
        }
        cr_assert(is_right, "with %u runs", (unsigned)runs);
        before = now;
    }
}

Test(schedule, shards_get_even_parts_of_the_same_runs)
{
    static const uint64_t budgets[] = {5, 60, 200, 701};
    static struct seed_counts whole;
    static struct seed_counts parts;
    for (size_t i = 0; i < sizeof budgets / sizeof *budgets; i++) {
        memset(&whole, 0, sizeof whole);
        memset(&parts, 0, sizeof parts);
        count_shard(&whole, budgets[i], 1, 1);
        for (uint32_t shard = 1; shard <= 7; shard++) {
            cr_expect_eq(count_shard(&parts, budgets[i], shard, 7),
                         (budgets[i] + 7 - shard) / 7);
        }
        cr_expect_arr_eq(&whole, &parts, sizeof whole);
    }
}

Test(schedule, each_shard_makes_the_required_runs_that_its_verdict_expects)
{
    for (uint32_t shard = 1; shard <= 7; shard++) {
        struct test_schedule required = test_schedule_required(
            &test.plan, (struct test_budget){0, 1, shard, 7});
        test.verdict.shards = shards_one(shard, 7);
        cr_expect_eq(required.count, test_required_of_shards(&test.verdict));
        free(required.slices);
    }
}

/* Pages quote the seeds of short tests. */
Test(schedule, a_test_begins_with_three_seeds_of_churn)
{
    struct test_schedule required =
        test_schedule_required(&test.plan, (struct test_budget){4, 1, 1, 1});
    cr_assert_eq(required.count, 4);
    for (size_t i = 0; i < 3; i++) {
        cr_expect_eq(required.slices[i].entry, index_of("churn"));
        cr_expect_eq(required.slices[i].first_seed, i + 1);
    }
    cr_expect_eq(required.slices[3].entry, index_of("churn-members"));
    free(required.slices);
}

Test(schedule, the_large_runs_come_after_all_required_generated_ones)
{
    struct test_schedule required =
        test_schedule_required(&test.plan, (struct test_budget){0, 1, 1, 1});
    unsigned n_large = 0;
    for (size_t i = 0; i < required.count; i++) {
        size_t entry = required.slices[i].entry;
        n_large += entry == index_of("far-behind") ||
                   entry == index_of("large-values");
        cr_expect(n_large == 0 || entry == index_of("single-faults") ||
                  !test_is_generated(&test.plan.entries[entry].scenario));
    }
    cr_expect_eq(n_large, 2);
    free(required.slices);
}

Test(schedule, the_advised_budget_finishes_a_cycle_of_composed_seeds)
{
    uint64_t cycle =
        compose_cycle(compose_n_kinds(test.plan.target.compose_support));
    for (uint64_t first_seed = 1; first_seed <= 2; first_seed++) {
        struct test_budget budget = {1, first_seed, 1, 1};
        struct test_schedule rounds = test_schedule_rounds(&test.plan, budget);
        budget.runs = rounds.runs_for_pairs;
        struct test_slice composed = slice_of("composed", budget);
        cr_expect_geq(composed.first_seed + composed.n_seeds - 1,
                      first_seed * cycle);
        cr_expect_lt(composed.n_seeds, cycle + composed.batch_size);
        free(rounds.slices);
    }
}

Test(schedule, another_first_seed_moves_only_the_scenarios_that_search)
{
    const struct test_budget budget = {0, 5000, 1, 1};
    cr_expect_eq(slice_of("swarm", budget).first_seed, 5000);
    cr_expect_eq(slice_of("churn", budget).first_seed, 5000);
    cr_expect_eq(slice_of("quiet", budget).first_seed, 5000);
    cr_expect_gt(slice_of("composed", budget).first_seed, 5000);
    cr_expect_eq(slice_of("leader-down", budget).first_seed, 4);
}

Test(schedule, only_a_budget_of_time_drops_a_script_that_repeats_a_failure)
{
    const struct test_budget by_time = {0, 1, 1, 1};
    const struct test_budget by_runs = {2000, 1, 1, 1};
    for (size_t i = 0; i < test.plan.count; i++) {
        test.plan.entries[i].repeats = 3;
    }
    cr_expect_eq(slice_of("leader-down", by_time).n_seeds, 0);
    cr_expect_gt(slice_of("leader-down", by_runs).n_seeds, 0);
    cr_expect_gt(slice_of("churn", by_time).n_seeds, 0);
    cr_expect_gt(slice_of("composed", by_time).n_seeds, 0);
}
