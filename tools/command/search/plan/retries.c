/* Checks that each required scenario of `raftsim test` has reached its point:
 * the situation that it is for. A Raft may be too quick or too slow for the
 * script's waits, so a scenario that has not gets other timings. */
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/scratch.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/report/points.h"
#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/workers/runner/adapt.h"

/* The script's times in each retry, in percent. Each also has another seed. */
static const uint32_t percents[] = {100, 200, 50, 100};

#define N_RETRIES (sizeof percents / sizeof *percents)

/* A quiet run is retried with a seed that is larger by a multiple of this. */
#define QUIET_SEED_STEP 1000000u

#define MAX_QUIET_SEED 63u /* The largest that `missed_seeds` can hold. */

/* What a retry is for. */
struct retry {
    size_t entry;  /* Its index in the plan. */
    uint64_t seed; /* The seed that has chosen the scenario. */
};

struct retries {
    struct test_stage stage;
    struct retry *items; /* One for each item of the stage. */
    size_t count, capacity;
    size_t n_taken; /* Outcomes so far; each item has one. */
};

/* Returns whether each step of the script took place, unless it is optional. */
static bool has_followed_script(const struct test *test,
                                const struct test_entry *entry,
                                const struct outcome *outcome)
{
    uint64_t seed = outcome->seed;
    char *path =
        test_plan_path(&test->plan, entry->topic, entry->scenario.name);
    struct sim_scenario *scenario = input_scenario(path, &seed);
    bool is_whole = scenario != NULL;
    for (uint32_t i = 0; is_whole && i < scenario->n_faults && i < 64; i++) {
        is_whole = scenario->faults[i].optional ||
                   (outcome->struck.steps >> i & 1) != 0;
    }
    sim_scenario_free(scenario);
    free(path);
    return is_whole;
}

/* Each seed of a quiet run has a situation of its own. */
static void note_quiet_run(const struct test_plan *plan,
                           struct test_entry *entry, uint64_t seed,
                           const struct outcome *outcome)
{
    static const enum point points[] = {[QUIET_ONLY_SCRIPT] = POINT_NONE,
                                        [QUIET_INSTALL] = POINT_INSTALL,
                                        [QUIET_TRUNCATION] = POINT_TRUNCATION};
    enum point point =
        points[quiet_point_of(test_quiet_runs(plan, &entry->scenario), seed)];
    uint64_t needed = POINT_BIT(POINT_END_OF_SCRIPT) | POINT_BIT(point);
    uint64_t bit = seed <= MAX_QUIET_SEED ? UINT64_C(1) << seed : 0;
    entry->missed_seeds &= ~bit;
    if ((needed & ~outcome->points) != 0) {
        entry->missed_seeds |= bit;
        entry->ended_seeds |= outcome_ends_early(outcome) ? bit : 0;
    }
}

static void note_run(struct test *test, struct retry run,
                     const struct outcome *outcome)
{
    struct test_entry *entry = &test->plan.entries[run.entry];
    if (test_is_of_single_faults(entry)) {
        return; /* Its steps were taken from a run. */
    }
    if (entry->scenario.rank == TEST_QUIET) {
        note_quiet_run(&test->plan, entry, run.seed, outcome);
        return;
    }

    enum point point = entry->scenario.point;
    bool counts =
        !outcome->was_idle && outcome->counts[RUN_COUNT_NO_LASTING_FAULT] == 0;
    entry->has_run = true;
    entry->has_failed = outcome_ends_early(outcome);
    entry->has_reached_point =
        entry->has_reached_point || point == POINT_NONE ||
        (counts && (outcome->points & POINT_BIT(point)) != 0 &&
         has_followed_script(test, entry, outcome));
}

void test_note_point(struct test *test, size_t index,
                     const struct outcome *outcome)
{
    note_run(test, (struct retry){index, outcome->seed}, outcome);
}

static bool misses_point(const struct test_entry *entry)
{
    /* Only required runs show a point. A topic that depends on one, but has no
     * required seed, has to show it in a retry. */
    bool lacks_seeds = test_topics[entry->topic].without_point != NULL &&
                       entry->omission == TEST_NOT_OMITTED &&
                       entry->required_seeds == 0;
    return (entry->has_run || lacks_seeds) && !entry->has_reached_point;
}

/* Returns the path of the scenario with other times, or NULL after an error. */
static const char *write_retimed(struct test *test,
                                 const struct test_source *source,
                                 uint64_t seed, uint32_t percent)
{
    char *text = test_read_adapted(test, source, seed, true);
    cJSON *tree = cJSON_Parse(text);
    const char *path = NULL;
    if (tree != NULL) {
        /* A longer run would have more commands than the node can take. */
        bool keeps_length = percent > 100 && test->plan.target.limits_commands;
        adapt_retime_faults(tree, keeps_length ? 100 : percent);
        char *changed = json_print(tree);
        path = scratch_write(&test->scratch, source->name, changed);
        free(changed);
    }
    cJSON_Delete(tree);
    free(text);
    return path;
}

static bool take_retry(struct test_stage *self,
                       const struct test_source *source,
                       const struct outcome *outcome)
{
    struct retries *retries = (struct retries *)self;
    note_run(self->test, retries->items[retries->n_taken++], outcome);
    test_take_run(self->test, source, outcome);
    return true;
}

static void add_retry(struct retries *retries, struct retry retry,
                      uint64_t run_seed, uint32_t percent)
{
    struct test *test = retries->stage.test;
    const struct test_entry *entry = &test->plan.entries[retry.entry];
    struct test_source source = {entry->topic, retry.entry,
                                 .name = entry->scenario.name};
    source.file = write_retimed(test, &source, retry.seed, percent);
    source.topic = test_topic_of(TOPIC_FOLLOW_UP);
    source.entry = 0;
    if (source.file == NULL) {
        test->end = DRIVER_GIVEN_UP;
        return;
    }
    SIM_PUSH(retries->items, retries->count, retries->capacity, retry);
    test_stage_add(&retries->stage, source, run_seed, 1);
}

/* Makes one more run of each scenario that misses its point. Returns whether
 * all of them were made. */
static bool retry_all(struct test *test, size_t attempt)
{
    struct retries retries = {.stage = test_stage_new(test, true)};
    retries.stage.take = take_retry;
    for (size_t i = 0; i < test->plan.count && test->end == DRIVER_DONE; i++) {
        const struct test_entry *entry = &test->plan.entries[i];
        /* Other timings do not help against a known or allowed failure. */
        if (misses_point(entry) && !entry->has_failed) {
            uint64_t seed = entry->required_seeds + 1 + attempt;
            add_retry(&retries, (struct retry){i, seed}, seed,
                      percents[attempt]);
        }
        for (uint64_t seed = 1; seed <= MAX_QUIET_SEED; seed++) {
            if (((entry->missed_seeds & ~entry->ended_seeds) >> seed & 1) !=
                0) {
                add_retry(&retries, (struct retry){i, seed},
                          seed + (attempt + 1) * QUIET_SEED_STEP,
                          percents[attempt]);
            }
        }
    }
    bool is_done = test_stage_run(&retries.stage);
    free(retries.items);
    return is_done;
}

static void record_missed_seeds(struct test_verdict *verdict,
                                const struct test_entry *entry)
{
    for (uint64_t seed = 1; seed <= MAX_QUIET_SEED; seed++) {
        if ((entry->missed_seeds >> seed & 1) != 0) {
            strvec_add(&verdict->missed_points, "%s --seed %" PRIu64,
                       entry->scenario.name, seed);
        }
    }
}

void test_retry_points(struct test *test)
{
    struct test_verdict *verdict = &test->verdict;
    if (!scope_tests_state(&verdict->scope)) {
        return; /* Only the nodes' state can give the proof. */
    }

    /* A failed test needs it only so that it calls no empty topic passed. */
    bool has_failed = test->progress.n_failed > 0;
    bool goes_on =
        !has_failed && (test->budget.runs == 0 ||
                        test->budget.runs >= test->plan.required_runs);
    for (size_t i = 0; goes_on && i < N_RETRIES; i++) {
        goes_on = retry_all(test, i) && test->progress.n_failed == 0;
    }

    for (size_t i = 0; i < test->plan.count; i++) {
        const struct test_entry *entry = &test->plan.entries[i];
        if (has_failed && (entry->has_failed ||
                           test_topics[entry->topic].without_point == NULL)) {
            continue;
        }
        record_missed_seeds(verdict, entry);
        if (misses_point(entry)) {
            strvec_add(&verdict->missed_points, "%s", entry->scenario.name);
        } else if (entry->has_run && test->budget.shards > 1) {
            strvec_add(&verdict->reached_points, "%s", entry->scenario.name);
        }
    }
    strvec_sort(&verdict->missed_points);
}
