/* The search for failures: the floor, more seeds of the topics, and then the
 * swarms. It divides the budget among them, and the runs among the shards. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/faults/asks.h"
#include "sim/node/traits.h"
#include "tools/cli/input.h"
#include "tools/cli/shipped.h"
#include "tools/cli/wall_clock.h"
#include "tools/commands/test/stage.h"
#include "tools/load/program.h"

/* A topic's turn: few enough seeds that each topic soon has some. */
#define TOPIC_BATCH 5u

#define MAX_PLACES (TEST_MAX_TOPICS * TEST_MAX_SCENARIOS)

static uint64_t least(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* Returns the size of a batch. One run of programs is long enough for one. */
static uint32_t batch_size(const struct test *test, uint32_t usual)
{
    return program_is_type(test->type) ? 1 : usual;
}

/* Adds this shard's part of `count` seeds from `first` on. Runs are dealt like
 * cards, so no two shards differ by more than one. */
static void deal(struct test_stage *stage, struct test_source source,
                 uint64_t first, uint64_t count, uint32_t batch)
{
    struct test *test = stage->test;
    uint64_t own = 0;
    uint64_t skipped = 0;
    for (uint32_t shard = 1; shard <= test->plan.shard; shard++) {
        skipped += own;
        own = test_share(test->n_dealt + count, shard, test->plan.shards) -
              test_share(test->n_dealt, shard, test->plan.shards);
    }
    test->n_dealt += count;
    if (own > 0 && skipped <= UINT64_MAX - first) {
        test_stage_add(stage, source, first + skipped, own)->batch_size = batch;
    }
}

/* --- the topics ----------------------------------------------------------- */

/* Returns whether the node has what the scenario at this place needs. */
static bool can_run(const struct test *test, uint64_t place)
{
    struct test_scenario scenario = test_scenario_at(place);
    struct program_limits limits = program_limits(test->type);
    return scenario.name != NULL &&
           (scenario.needs & test->verdict.lacks) == 0 &&
           ((scenario.needs & SIM_FEATURE_SERVICE) == 0 ||
            sim_traits_of(test->type).serves_writes) &&
           (limits.max_nodes == 0 || scenario.min_nodes <= limits.max_nodes) &&
           (scenario.max_nodes == 0 || scenario.max_nodes >= limits.min_nodes);
}

/* How many seeds each scenario has had, in all shards together. */
struct seed_counts {
    uint64_t by_place[MAX_PLACES];
};

static uint64_t most_seeds(const struct test *test, uint64_t place,
                           bool of_floor)
{
    struct test_scenario scenario = test_scenario_at(place);
    return !can_run(test, place) ? 0
           : of_floor            ? test_floor_seeds(&scenario)
                                 : TEST_TOPIC_SEEDS;
}

/* Adds up to `runs` more seeds to the stage, one for each scenario in turn. */
static void add_topics(struct test_stage *stage, struct seed_counts *counts,
                       uint64_t runs, uint32_t batch)
{
    const struct seed_counts before = *counts;
    uint64_t end = test_first_place(TEST_FOLLOW_UP);
    for (uint32_t round = 0; round < TEST_TOPIC_SEEDS; round++) {
        for (uint64_t place = 0; place < end && runs > 0; place++) {
            if (counts->by_place[place] <
                most_seeds(stage->test, place, stage->is_required)) {
                counts->by_place[place]++;
                runs--;
            }
        }
    }
    for (uint64_t place = 0; place < end; place++) {
        deal(stage,
             (struct test_source){place, .name = test_scenario_at(place).name},
             before.by_place[place] + 1,
             counts->by_place[place] - before.by_place[place], batch);
    }
}

static void measure_floor(struct test *test)
{
    struct test_verdict *verdict = &test->verdict;
    for (uint64_t place = 0; place < test_first_place(TEST_FOLLOW_UP);
         place++) {
        verdict->floor[test_topic_at(place)] += most_seeds(test, place, true);
    }
}

static void run_floor(struct test *test, struct seed_counts *counts)
{
    struct test_stage stage = test_stage_new(test, true);
    add_topics(&stage, counts, test->runs > 0 ? test->runs : UINT64_MAX, 1);
    test_stage_run(&stage);
    test->verdict.floor_made = test_verdict_runs(&test->verdict);
}

/* Runs more seeds of the topics. With the floor, they get half of the runs, or
 * nearly half of the time. */
static void run_more_topics(struct test *test, struct seed_counts *counts)
{
    struct test_stage stage = test_stage_new(test, false);
    uint64_t share = test->runs > 0 ? test->runs / 2 : UINT64_MAX;
    uint64_t left_us = test_left_us(test);
    uint64_t for_swarms_us = test->time_us / 20 * 11;
    if (share > test->n_dealt) {
        add_topics(&stage, counts, share - test->n_dealt,
                   batch_size(test, TOPIC_BATCH));
    }
    if (test->time_us > 0) {
        stage.plan.time_us =
            left_us > for_swarms_us ? left_us - for_swarms_us : 1;
    }
    test_stage_run(&stage);
}

/* --- the swarms ----------------------------------------------------------- */

/* A swarm is left out if it is about a feature that the node lacks: all of
 * these seeds ask for it. Members and limits that the node cannot have are not
 * such features; a run goes without them. */
#define SAMPLE_SEEDS 16u
#define SUBJECTS                                                               \
    (SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_TRANSFER | SIM_FEATURE_READS |        \
     SIM_FEATURE_LEASES)

static bool is_beyond(const struct test *test, const char *name)
{
    uint32_t lacks = SUBJECTS & ~test->type->features;
    const struct test_source source = {test_first_place(TEST_SWARMS),
                                       .name = name};
    char *path = (char *)test_item(test, &source).path;
    for (uint64_t seed = 1; seed <= SAMPLE_SEEDS && lacks != 0; seed++) {
        struct sim_scenario *scenario = input_scenario(path, &seed);
        lacks &= scenario != NULL ? sim_scenario_asks(scenario) : 0;
        sim_scenario_free(scenario);
    }
    free(path);
    return lacks != 0;
}

/* Runs the swarms in turn, each with its share, until the budget is used up. */
static void run_swarms(struct test *test)
{
    struct arguments names = shipped_swarms();
    struct test_stage stage = test_stage_new(test, false);
    uint32_t *shares = sim_calloc(names.count + 1, sizeof *shares);
    uint64_t first = test->start.given ? test->start.value : 1;
    uint64_t round = 0;
    stage.plan.silence_us = test->plan.silence_us; /* their runs are longer */
    /* Seeds without an end cannot be dealt, so shards take turns by batches. */
    stage.plan.shards = test->runs == 0 ? test->plan.shards : 0;
    for (size_t i = 0; i < names.count; i++) {
        if (!is_beyond(test, names.argv[i])) {
            shares[i] = batch_size(test, test_swarm_share(names.argv[i]));
        }
        round += shares[i];
    }
    uint64_t runs = test->runs > 0 ? test->runs - test->n_dealt : 0;
    uint64_t rest = round > 0 ? runs % round : 0;
    for (size_t i = 0; i < names.count && round > 0; i++) {
        const struct test_source source = {test_first_place(TEST_SWARMS) + i,
                                           .name = names.argv[i]};
        uint64_t more = least(rest, shares[i]);
        rest -= more;
        if (test->runs > 0) {
            deal(&stage, source, first, runs / round * shares[i] + more,
                 shares[i]);
        } else if (shares[i] > 0) {
            test_stage_add(&stage, source, first,
                           UINT64_MAX / round * shares[i])
                ->batch_size = shares[i];
        }
    }
    test_stage_run(&stage);
    free(shares);
    arguments_free(&names);
}

void test_search(struct test *test)
{
    struct test_verdict *verdict = &test->verdict;
    struct seed_counts counts = {{0}};
    measure_floor(test);
    verdict->election_timeout_us = test_find_timeout_us(test);
    run_floor(test, &counts);
    test_follow_up(test);
    run_more_topics(test, &counts);
    run_swarms(test);
    test_follow_up(test);
    test->progress.n_done = test_verdict_runs(verdict);
    verdict->is_cut_short =
        test->end == DRIVER_GIVEN_UP || test->end == DRIVER_INTERRUPTED;
    test_verdict_sort(verdict);
    /* The floor may have taken the time that the evidence needs. */
    if (!test->has_budget && test_left_us(test) < test_reserve_us(test)) {
        test->time_us =
            wall_clock_us() - test->bar.started_us + test_reserve_us(test);
    }
}
