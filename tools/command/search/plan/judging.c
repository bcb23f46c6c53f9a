/* Connects a test that is under way to its reference and to the decision. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/triage/causes/decision.h"
#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/reference.h"

/* With --no-shrink, a run is not repeated if it has more than the search's
 * steps divided by this, and more than the minimum. */
#define QUICK_STEPS_DIVISOR 50u
#define MIN_QUICK_STEPS 4000u

/* The other build's wider search has this many times the runs of the test. */
#define WIDER_FACTOR 3u

static struct plan_item item_of(const struct tracer *self,
                                const struct finding_example *example)
{
    const struct test_source source = {
        example->topic, .name = example->scenario, .file = example->file};
    return test_item(((const struct test_tracer *)self)->test, &source);
}

static void show_tracing(const struct tracer *self, const char *activity)
{
    struct test *test = ((const struct test_tracer *)self)->test;
    if (!test->request.quiet && progress_bar_due(&test->bar)) {
        progress_bar_draw(&test->bar, wall_clock_us() - test->bar.started_us,
                          test->time_us, activity);
    }
}

static void add_slices(struct plan_items *list, const struct test *test,
                       struct test_schedule schedule)
{
    for (size_t i = 0; i < schedule.count; i++) {
        const struct test_slice *slice = &schedule.slices[i];
        const struct test_entry *entry = &test->plan.entries[slice->entry];
        const struct test_source source = {entry->topic, slice->entry,
                                           .name = entry->scenario.name};
        bool is_single = test_is_of_single_faults(entry);
        if (slice->n_seeds > 0 &&
            (!is_single || test->plan.single_faults != NULL)) {
            struct plan_item item = test_item(test, &source);
            item.request.seeds.range = (struct seeds){
                slice->first_seed, slice->first_seed + (slice->n_seeds - 1)};
            item.batch_size = slice->batch_size;
            item.turns = slice->turns;
            item.seed_list = is_single ? test->plan.single_faults : NULL;
            SIM_PUSH(list->items, list->count, list->capacity, item);
        }
    }
    free(schedule.slices);
}

/* That is the same test with more runs, and without shards. A test that is
 * limited by time counts the runs that it has made, and each other shard as
 * this one. */
static struct plan_items wider_search(const struct tracer *self,
                                      uint64_t least_runs)
{
    const struct test *test = ((const struct test_tracer *)self)->test;
    uint64_t runs = test->budget.runs > 0 ? test->budget.runs
                                          : test_verdict_runs(&test->verdict) *
                                                test->budget.shards;
    runs = WIDER_FACTOR * sim_min(runs, UINT32_MAX);
    const struct test_budget budget = {sim_max(runs, least_runs),
                                       test->budget.first_seed, 1, 1};
    struct plan_items list = {.items = NULL};
    add_slices(&list, test, test_schedule_required(&test->plan, budget));
    add_slices(&list, test, test_schedule_rounds(&test->plan, budget));
    return list;
}

struct test_tracer test_tracer_of(struct test *test)
{
    uint64_t max_steps =
        sim_max(test->n_steps / QUICK_STEPS_DIVISOR, MIN_QUICK_STEPS);
    return (struct test_tracer){{&test->workers, &test->request, test->type,
                                 &test->scratch, item_of, show_tracing,
                                 test->no_shrink ? max_steps : 0, wider_search},
                                test};
}

/* Returns whether a rate, or a search of the other build, may end the test. It
 * may not end a shard, because the other shards' runs can reverse either. Only
 * hangs are too slow to go on. */
static bool compares_early(const struct test *test)
{
    return test->stop_after > 0 &&
           (!test->reference.is_shard || test->has_hung);
}

void test_judge(const struct test *test, struct finding *finding)
{
    reference_judge(&test->reference, &test->verdict.findings, finding,
                    test_topics[finding->example.topic].kind ==
                        TOPIC_FOLLOW_UP);
}

/* Harm tells more than a broken rule. So a rule's runs neither end the search
 * nor are shown early until its first attacks have been made. */
static uint64_t count_runs_before_attacks(const struct test *test)
{
    uint64_t runs = 0;
    for (size_t i = 0; i < test->verdict.findings.count; i++) {
        const struct finding *finding = &test->verdict.findings.items[i];
        if (finding->fails &&
            test_awaits_first_attacks(test, finding->id.rule)) {
            runs += finding_runs(finding);
        }
    }
    return runs;
}

void test_decide_so_far(struct test *test)
{
    struct criteria criteria = reference_criteria(&test->reference);
    /* A rate may fall again, so it counts only if it can end the search. */
    criteria.skips_rates = !compares_early(test);
    struct topic_list topics = test_topic_list(&test->verdict);
    test->verdict.decision =
        decision_make(&test->verdict.findings, &topics, &criteria);
    test->progress.n_failed =
        test->verdict.decision.failed_runs - count_runs_before_attacks(test);
    test->progress.n_open = test->verdict.decision.open_runs;
    free(topics.items);
}

bool test_has_enough(const struct test *test)
{
    return test->stop_after > 0 && test->progress.n_failed >= test->stop_after;
}

bool test_awaits_comparison(const struct test *test)
{
    return compares_early(test) && test->reference.examiner.against != NULL &&
           test->verdict.decision.open_runs > test->n_left_open;
}

void test_finish_reference(struct test *test)
{
    if (test->end != DRIVER_DONE && test->end != DRIVER_STOPPED) {
        return;
    }
    const struct test_tracer tracer = test_tracer_of(test);
    struct topic_list topics = test_topic_list(&test->verdict);
    enum driver_end end = reference_finish(&test->reference, &tracer.base,
                                           &test->verdict.findings, &topics);
    free(topics.items);

    test_decide_so_far(test);
    test->n_left_open = test->verdict.decision.open_runs;
    if (end != DRIVER_DONE) {
        test->end = end;
    } else if (test_has_enough(test)) {
        test->end = DRIVER_STOPPED;
    }
}
