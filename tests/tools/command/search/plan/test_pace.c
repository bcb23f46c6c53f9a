/* Tests what a slow Raft is told, with times that are given. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/node.h"
#include "tools/command/host/program/cost.h"
#include "tools/command/search/plan/pace.h"

#define SECOND_US UINT64_C(1000000)

static void expect_text(const struct test_pace *pace, const char *expected)
{
    char *text = test_pace_describe(pace);
    cr_expect_str_eq(text != NULL ? text : "", expected);
    free(text);
}

static void count(struct test_pace *pace, unsigned steps,
                  enum sim_input_kind input, bool is_idle, uint64_t us)
{
    for (unsigned i = 0; i < steps; i++) {
        program_cost_count(&pace->cost, input, is_idle, us);
    }
}

Test(pace, says_nothing_too_early_too_late_or_of_a_quick_floor)
{
    expect_text(&(struct test_pace){1, 60, .us = 19 * SECOND_US}, "");
    expect_text(&(struct test_pace){10, 60, .us = 20 * SECOND_US}, "");
    expect_text(&(struct test_pace){60, 60, .us = 900 * SECOND_US}, "");
    expect_text(&(struct test_pace){4, 60, .us = 20 * SECOND_US},
                "At this pace, the 60 required runs take about 5 minutes.");
}

Test(pace, names_a_thread_that_polls)
{
    struct test_pace pace = {2, 60, 20 * SECOND_US, {.polls_at = "a.py:7"}};
    count(&pace, 18, SIM_INPUT_START, true, 100000);
    count(&pace, 2000, SIM_INPUT_TIMER, true, 3600);
    count(&pace, 200, SIM_INPUT_TIMER, false, 500);
    expect_text(&pace,
                "At this pace, the 60 required runs take about 10 minutes. A "
                "run spends 19% of its time on 9 starts of a node; 79% of its "
                "time on 1000 timers at which nothing is sent or stored. A "
                "thread that polls costs a step each time that it wakes, so a "
                "longer sleep helps most. A thread polls at a.py:7.");
}

Test(pace, does_not_blame_polls_that_cost_little)
{
    struct test_pace pace = {1, 60, 20 * SECOND_US, {.polls_at = "a.py:7"}};
    count(&pace, 100, SIM_INPUT_TIMER, true, 100);
    count(&pace, 100, SIM_INPUT_MESSAGE, true, 50000);
    expect_text(&pace,
                "At this pace, the 60 required runs take about 20 minutes. A "
                "run spends 99% of its time on 100 steps of over 2 ms. Unless "
                "the machine is busy, those are your Raft's own work, or "
                "reading its state.");
}
