/* The search for failures has the floor, and then rounds in which the topics
 * and the swarms take turns. It divides the runs among them, and among the
 * shards.
 */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/faults/asks.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/program/program.h"
#include "tools/command/runner/smoke.h"
#include "tools/command/verdict/stage.h"

/* In each round of the floor, a scenario runs one seed, a dense one three, and
 * the composed one a third of its seeds. */
#define REQUIRED_ROUNDS 3u
#define DENSE_SEEDS 3u

/* A scenario has a batch in one of so many of the later rounds. A run of a
 * swarm costs a program as much as many composed runs, so it gets more of
 * those. */
#define COMPOSED_PERIOD 2u
#define COMPOSED_PERIOD_OF_PROGRAM 1u
#define DENSE_PERIOD 5u
#define RECURRING_PERIOD 10u
#define SWARM_PERIOD 30u
#define SWARM_PERIOD_OF_PROGRAM 60u
#define SCRIPT_PERIOD 90u

/* A batch of a topic has so many seeds, unless the nodes are programs. */
#define TOPIC_BATCH 2u

/* Returns how many of the next `count` runs fall to a shard. Runs are dealt
 * like cards, so no two shards differ by more than one. */
static uint64_t hand_of(const struct test *test, uint64_t count, uint32_t shard)
{
    return test_share(test->n_dealt + count, shard, test->plan.shards) -
           test_share(test->n_dealt, shard, test->plan.shards);
}

/* Returns the seeds that a script has in the floor. It keeps one if its topic
 * would otherwise have no run. */
static uint32_t script_seeds(const struct test *test, uint64_t place)
{
    bool composes = test_can_run(test, test_first_place(TEST_COMPOSING));
    uint64_t first = test_first_place(test_topic_at(place));
    struct test_scenario script = test_scenario_at(place);
    for (uint64_t at = first; at < first + TEST_MAX_SCENARIOS; at++) {
        struct test_scenario other = test_scenario_at(at);
        if (test_can_run(test, at) && test_own_seeds(&other, composes) > 0) {
            return test_own_seeds(&script, composes);
        }
    }
    return 1;
}

/* Returns the seeds in the floor of a scenario that can run. The composed one
 * has those that the scripts yield, so the floor has the same size without it.
 */
static uint32_t required_seeds(const struct test *test, uint64_t place)
{
    if (test_topic_at(place) != TEST_COMPOSING) {
        return script_seeds(test, place);
    }
    uint32_t seeds = 0;
    for (uint64_t at = 0; at < test_first_place(TEST_COMPOSING); at++) {
        struct test_scenario script = test_scenario_at(at);
        if (test_can_run(test, at)) {
            seeds += test_required_seeds(&script) - script_seeds(test, at);
        }
    }
    return seeds;
}

/* --- the floor ------------------------------------------------------------ */

struct required_run {
    uint64_t place, seed;
};

/* This shard's runs of the floor, in their order. */
struct required {
    struct test_stage stage;
    struct required_run *runs;
    size_t count, capacity;
    size_t n_taken;
};

static void add_required(struct test *test, struct required *required,
                         uint64_t place, uint32_t round)
{
    struct test_scenario scenario = test_scenario_at(place);
    uint32_t seeds = required_seeds(test, place);
    bool is_composed = scenario.rank == TEST_COMPOSED;
    uint32_t share = is_composed
                         ? (seeds + REQUIRED_ROUNDS - 1) / REQUIRED_ROUNDS
                     : scenario.rank == TEST_DENSE ? DENSE_SEEDS
                                                   : 1;
    for (uint32_t i = round * share;
         i < sim_min(seeds, (round + 1) * (uint64_t)share); i++) {
        test->verdict.required[test_topic_at(place)]++;
        if (test->runs > 0 && test->n_dealt == test->runs) {
            continue;
        }
        if (hand_of(test, 1, test->plan.shard) > 0) {
            required->runs =
                sim_grow(required->runs, &required->capacity,
                         required->count + 1, sizeof *required->runs);
            required->runs[required->count++] =
                (struct required_run){place, i + 1};
        }
        test->n_dealt++;
    }
}

static struct required plan_required(struct test *test)
{
    struct required required = {.runs = NULL};
    for (uint32_t round = 0; round < REQUIRED_ROUNDS; round++) {
        for (uint32_t rank = TEST_RANKS; rank-- > 0;) {
            for (uint64_t place = 0; place < test_first_place(TEST_FOLLOW_UP);
                 place++) {
                if (test_can_run(test, place) &&
                    test_scenario_at(place).rank == rank) {
                    add_required(test, &required, place, round);
                }
            }
        }
    }
    return required;
}

/* Takes a run, and interrupts the floor if that has something to attack. */
static bool take_required(struct test_stage *self,
                          const struct test_source *source,
                          const struct outcome *outcome)
{
    ((struct required *)self)->n_taken++;
    test_take_run(self->test, source, outcome);
    return !test_has_attacks(self->test);
}

static void run_required(struct test *test, struct required *required)
{
    bool goes_on = true;
    while (goes_on && required->n_taken < required->count) {
        required->stage = test_stage_new(test, true);
        required->stage.take = take_required;
        for (size_t i = required->n_taken; i < required->count; i++) {
            uint64_t place = required->runs[i].place;
            test_stage_add(&required->stage,
                           (struct test_source){
                               place, .name = test_scenario_at(place).name},
                           required->runs[i].seed, 1);
        }
        goes_on = test_stage_run(&required->stage) && test_has_attacks(test);
        test_follow_up(test);
    }
    test->verdict.required_made = required->n_taken;
    free(required->runs);
}

/* --- the rounds ----------------------------------------------------------- */

/* Each scenario has such a part in the rounds. */
struct part {
    struct test_source source;
    uint64_t first, most; /* It has at most `most` seeds from `first` on. */
    uint32_t batch;       /* The seeds of one turn. */
    struct plan_turns turns;
    uint64_t count; /* --runs leaves it so many seeds. */
};

struct parts {
    struct part *items;
    size_t count, capacity;
};

static void add_part(const struct test *test, struct parts *parts,
                     struct part part)
{
    /* One run of programs is long enough for a batch. */
    part.batch = program_is_type(test->type) ? 1 : part.batch;
    parts->items = sim_grow(parts->items, &parts->capacity, parts->count + 1,
                            sizeof *parts->items);
    parts->items[parts->count++] = part;
}

static struct part part_at(const struct test *test, uint64_t place)
{
    struct test_scenario scenario = test_scenario_at(place);
    uint32_t made = required_seeds(test, place);
    struct part part = {{place, .name = scenario.name},
                        made + 1,
                        UINT64_MAX,
                        TOPIC_BATCH,
                        .turns.period = SCRIPT_PERIOD};
    if (scenario.rank == TEST_COMPOSED) {
        /* Only a whole cycle has each pair of faults once. */
        part.first =
            test->start.value > 1
                ? compose_cycle_start(smoke_compose_support(test->type),
                                      test->start.value)
                : made + 1;
        part.turns.period = program_is_type(test->type)
                                ? COMPOSED_PERIOD_OF_PROGRAM
                                : COMPOSED_PERIOD;
    } else if (scenario.rank == TEST_DENSE) {
        part.first = test->start.value > made ? test->start.value : made + 1;
        part.turns.period = DENSE_PERIOD;
    } else if (scenario.recurs) {
        part.turns.period = RECURRING_PERIOD;
    } else {
        part.most = TEST_TOPIC_SEEDS - made;
    }
    return part;
}

static void add_topics(const struct test *test, struct parts *parts)
{
    for (uint64_t place = 0; place < test_first_place(TEST_FOLLOW_UP);
         place++) {
        if (test_can_run(test, place) && required_seeds(test, place) > 0 &&
            !test_is_worn_out(test, place)) {
            add_part(test, parts, part_at(test, place));
        }
    }
}

/* A swarm is left out if it is about a feature that the node lacks: all of
 * these seeds ask for it. Members and limits that the node cannot have are not
 * such features; a run goes without them. A swarm is also left out if all of
 * these seeds need more nodes than the program supports, or if it wipes a
 * server and the node does not permit that. */
#define SAMPLE_SEEDS 16u
#define SUBJECTS                                                               \
    (SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_TRANSFER | SIM_FEATURE_READS |        \
     SIM_FEATURE_LEASES)

static bool is_beyond(const struct test *test, const char *name)
{
    uint32_t lacks = SUBJECTS & ~test->type->features;
    const struct test_source source = {test_first_place(TEST_SWARMS),
                                       .name = name};
    uint64_t max_nodes = program_limits(test->type).max_nodes;
    bool too_large = max_nodes > 0;
    char *path = (char *)test_item(test, &source).path;
    bool wipes = (test->type->permits & SIM_PERMITS_REUSED_IDS) == 0;
    for (uint64_t seed = 1;
         seed <= SAMPLE_SEEDS && (lacks != 0 || too_large || wipes); seed++) {
        struct sim_scenario *scenario = input_scenario(path, &seed);
        wipes =
            wipes && scenario != NULL && sim_scenario_loses_writes(scenario);
        lacks &= scenario != NULL ? sim_scenario_asks(scenario) : 0;
        too_large =
            too_large && scenario != NULL && scenario->nodes > max_nodes;
        sim_scenario_free(scenario);
    }
    free(path);
    return lacks != 0 || too_large || wipes;
}

static void add_swarms(const struct test *test, struct parts *parts,
                       const struct strvec *names)
{
    for (size_t i = 0; i < names->count; i++) {
        const char *name = names->items[i];
        if (!is_beyond(test, name) &&
            !strvec_has(&test->verdict.left_out, name)) {
            add_part(
                test, parts,
                (struct part){{test_first_place(TEST_SWARMS) + i, .name = name},
                              test->start.given ? test->start.value : 1,
                              UINT64_MAX,
                              test_swarm_share(name),
                              .turns.period = program_is_type(test->type)
                                                  ? SWARM_PERIOD_OF_PROGRAM
                                                  : SWARM_PERIOD});
        }
    }
}

/* Spreads the turns, so that a short test has the same mix as a long one. */
static void spread_turns(struct parts *parts)
{
    for (size_t i = 0; i < parts->count; i++) {
        struct plan_turns *turns = &parts->items[i].turns;
        turns->first = (uint32_t)(turns->period * i / parts->count);
    }
}

/* Returns a part's seeds in so many rounds. */
static uint64_t seeds_in(const struct part *part, uint64_t rounds)
{
    return sim_min(part->most, plan_turns(part->turns, rounds) * part->batch);
}

/* Returns the seeds of all parts in so many rounds, or more than `limit`. */
static uint64_t runs_in(const struct parts *parts, uint64_t rounds,
                        uint64_t limit)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < parts->count && sum <= limit; i++) {
        sum += seeds_in(&parts->items[i], rounds);
    }
    return sum;
}

/* Gives the parts the seeds of as many rounds as `runs` pays for, and the rest
 * in the order of the next round. */
static void divide_runs(struct parts *parts, uint64_t runs)
{
    uint64_t whole = 0;
    for (uint64_t step = UINT64_C(1) << 56; step > 0; step /= 2) {
        whole += runs_in(parts, whole + step, runs) <= runs ? step : 0;
    }
    runs -= runs_in(parts, whole, UINT64_MAX);
    for (size_t i = 0; i < parts->count; i++) {
        uint64_t seeds = seeds_in(&parts->items[i], whole);
        uint64_t more =
            sim_min(runs, seeds_in(&parts->items[i], whole + 1) - seeds);
        parts->items[i].count = seeds + more;
        runs -= more;
    }
}

/* Notes in the verdict how many runs it takes to finish a cycle of composed
 * seeds. */
static void note_pairs(struct test *test, const struct parts *parts)
{
    struct test_verdict *verdict = &test->verdict;
    uint64_t support = smoke_compose_support(test->type);
    uint64_t cycle = compose_cycle(compose_n_kinds(support));
    for (size_t i = 0; i < parts->count; i++) {
        const struct part *part = &parts->items[i];
        if (test_topic_at(part->source.place) == TEST_COMPOSING) {
            uint64_t left = cycle - (part->first - 1) % cycle;
            uint64_t rounds =
                (left + part->batch - 1) / part->batch * part->turns.period;
            verdict->pairs.n_kinds = compose_n_kinds(support);
            verdict->pairs.runs_for_all = test_sum(verdict->required) +
                                          runs_in(parts, rounds, UINT64_MAX);
        }
    }
}

/* Leaves this shard's seeds in the part. */
static void deal(struct test *test, struct part *part)
{
    uint64_t all = part->count;
    uint64_t skipped = 0;
    for (uint32_t shard = 1; shard < test->plan.shard; shard++) {
        skipped += hand_of(test, all, shard);
    }
    part->count = skipped <= UINT64_MAX - part->first
                      ? hand_of(test, all, test->plan.shard)
                      : 0;
    part->first += skipped;
    test->n_dealt += all;
}

static void run_rounds(struct test *test)
{
    struct strvec swarms = shipped_swarms();
    struct test_stage stage = test_stage_new(test, false);
    struct parts parts = {.items = NULL};
    /* A slow program may not finish a round, so its swarms come last. */
    if (program_is_type(test->type)) {
        add_topics(test, &parts);
        add_swarms(test, &parts, &swarms);
    } else {
        add_swarms(test, &parts, &swarms);
        add_topics(test, &parts);
    }
    spread_turns(&parts);
    note_pairs(test, &parts);
    stage.plan.silence_us = test->plan.silence_us; /* Swarms have long runs. */
    /* Seeds without an end cannot be dealt, so shards take turns by batches. */
    stage.plan.shards = test->runs == 0 ? test->plan.shards : 0;
    if (test->runs > 0) {
        divide_runs(&parts, test->runs - test->n_dealt);
    }
    for (size_t i = 0; i < parts.count; i++) {
        struct part *part = &parts.items[i];
        if (test->runs > 0) {
            deal(test, part);
        } else {
            part->count = part->most;
        }
        if (part->count > 0) {
            struct plan_item *item =
                test_stage_add(&stage, part->source, part->first, part->count);
            item->batch_size = part->batch;
            item->turns = part->turns;
        }
    }
    test_stage_run(&stage);
    free(parts.items);
    strvec_free(&swarms);
}

static bool rules_out_large_values(uint64_t limit_bytes)
{
    return limit_bytes > 0 && limit_bytes < TEST_LARGE_VALUE_BYTES;
}

bool test_search(struct test *test)
{
    struct test_verdict *verdict = &test->verdict;
    verdict->election_timeout_us = test_find_timeout_us(test);
    verdict->cuts_commands =
        smoke_cuts_commands(test->type, TEST_LARGE_VALUE_BYTES);
    struct program_limits limits = program_limits(test->type);
    verdict->limits_values = rules_out_large_values(limits.max_value_bytes) ||
                             rules_out_large_values(limits.max_command_bytes);
    if (!test_leave_out_misfits(test)) {
        return false;
    }
    test_note_omissions(test);
    struct required required = plan_required(test);
    run_required(test, &required);
    run_rounds(test);
    test_follow_up(test);
    test->progress.n_done = test_verdict_runs(verdict);
    verdict->has_error = test->end == DRIVER_GIVEN_UP;
    verdict->is_cut_short =
        verdict->has_error || test->end == DRIVER_INTERRUPTED;
    test_verdict_sort(verdict);
    /* The floor may have taken the time that the evidence needs. */
    if (!test->has_budget && test_left_us(test) < test_reserve_us(test)) {
        test->time_us =
            wall_clock_us() - test->bar.started_us + test_reserve_us(test);
    }
    return true;
}
