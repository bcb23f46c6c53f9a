/* Connects a test that is under way to its reference and to the decision. */
#include <stdlib.h>

#include "sim/base/numbers.h"
#include "tools/command/causes/decision.h"
#include "tools/command/causes/findings.h"
#include "tools/command/causes/reference.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/runner/runner.h"
#include "tools/command/verdict/stage.h"

/* With --no-shrink, a run is not repeated if it has more than the search's
 * steps divided by this, and more than the minimum. */
#define QUICK_STEPS_DIVISOR 50u
#define MIN_QUICK_STEPS 4000u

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

struct test_tracer test_tracer_of(struct test *test)
{
    uint64_t max_steps =
        sim_max(test->n_steps / QUICK_STEPS_DIVISOR, MIN_QUICK_STEPS);
    return (struct test_tracer){{&test->workers, &test->request, test->type,
                                 &test->scratch, item_of, show_tracing,
                                 test->no_shrink ? max_steps : 0},
                                test};
}

/* A rate may fall again, so it counts only if it can end the search. */
static struct criteria criteria_so_far(const struct test *test)
{
    return (struct criteria){.baseline = &test->reference.baseline,
                             .rules_fail = test->verdict.rules,
                             .skips_rates = test->stop_after == 0,
                             .accepts_all = test->reference.baseline.updates};
}

void test_judge(const struct test *test, struct finding *finding)
{
    const struct criteria criteria = criteria_so_far(test);
    reference_describe(&test->reference, finding,
                       test_topics[finding->example.topic].kind ==
                           TOPIC_FOLLOW_UP);
    decision_judge(&test->verdict.findings, finding, &criteria);
}

void test_decide_so_far(struct test *test)
{
    const struct criteria criteria = criteria_so_far(test);
    struct topic_list topics = test_topic_list(&test->verdict);
    test->verdict.decision =
        decision_make(&test->verdict.findings, &topics, &criteria);
    test->progress.n_failed = test->verdict.decision.failed_runs;
    free(topics.items);
}

bool test_has_enough(const struct test *test)
{
    return test->stop_after > 0 &&
           test->verdict.decision.failed_runs >= test->stop_after;
}

void test_finish_reference(struct test *test)
{
    if (test->end != DRIVER_DONE && test->end != DRIVER_STOPPED) {
        return;
    }
    const struct test_tracer tracer = test_tracer_of(test);
    struct topic_list topics = test_topic_list(&test->verdict);
    findings_sort(&test->verdict.findings);
    bool good = reference_finish(&test->reference, &tracer.base,
                                 &test->verdict.findings, &topics);
    free(topics.items);

    test_decide_so_far(test);
    if (!good) {
        test->end =
            runner_is_interrupted() ? DRIVER_INTERRUPTED : DRIVER_GIVEN_UP;
    } else if (test_has_enough(test)) {
        test->end = DRIVER_STOPPED;
    }
}
