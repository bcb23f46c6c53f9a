#include "tools/command/search/plan/pace.h"

#include <inttypes.h>
#include <stddef.h>

#include "sim/base/text.h"

#define MINUTE_US UINT64_C(60000000)
#define SLOW_FLOOR_US (2 * MINUTE_US)

/* The first runs also fill caches, and so take longer than the others. */
#define MIN_OBSERVED_US UINT64_C(20000000)

/* Kinds of step with a smaller share of the time are not mentioned. */
#define MIN_PERCENT 10u

static const struct {
    const char *steps;  /* What the steps are, after their number. */
    const char *advice; /* What helps if they take the most time. */
} kinds[PROGRAM_COST_KINDS] = {
    [PROGRAM_COST_STARTS] = {"starts of a node",
                             "Anything that shortens a start helps most."},
    [PROGRAM_COST_POLLS] = {"timers at which nothing is sent or stored",
                            "A thread that polls costs a step each time that "
                            "it wakes, so a longer sleep helps most."},
    [PROGRAM_COST_LONG_STEPS] = {"steps of over 2 ms",
                                 "Unless the machine is busy, those are your "
                                 "Raft's own work, or reading its state."},
    [PROGRAM_COST_MESSAGES] = {"steps for messages, requests and the disk",
                               "Fewer messages help most, such as rarer "
                               "heartbeats or retries."},
};

static void add_shares(struct sim_text *text, const struct test_pace *pace)
{
    const struct program_cost *cost = &pace->cost;
    uint64_t total_us = 0;
    size_t largest = 0;
    for (size_t i = 0; i < PROGRAM_COST_KINDS; i++) {
        total_us += cost->us[i];
        largest = cost->us[i] > cost->us[largest] ? i : largest;
    }
    if (total_us == 0) {
        return;
    }

    const char *separator = " A run spends ";
    for (size_t i = 0; i < PROGRAM_COST_KINDS; i++) {
        uint64_t percent = 100 * cost->us[i] / total_us;
        if (percent >= MIN_PERCENT) {
            sim_text_add(text, "%s%" PRIu64 "%% of its time on %" PRIu64 " %s",
                         separator, percent,
                         (cost->steps[i] + pace->runs - 1) / pace->runs,
                         kinds[i].steps);
            separator = "; ";
        }
    }
    sim_text_add(text, ". %s", kinds[largest].advice);
    if (100 * cost->us[PROGRAM_COST_POLLS] >= MIN_PERCENT * total_us &&
        cost->polls_at[0] != '\0') {
        sim_text_add(text, " A thread polls at %s.", cost->polls_at);
    }
}

char *test_pace_describe(const struct test_pace *pace)
{
    if (pace->runs == 0 || pace->runs >= pace->all_runs ||
        pace->us < MIN_OBSERVED_US) {
        return NULL;
    }
    uint64_t all_us = pace->us * pace->all_runs / pace->runs;
    if (all_us <= SLOW_FLOOR_US) {
        return NULL;
    }

    struct sim_text text = {0};
    sim_text_add(&text,
                 "At this pace, the %" PRIu64 " required runs take about "
                 "%" PRIu64 " minutes.",
                 pace->all_runs, (all_us + MINUTE_US / 2) / MINUTE_US);
    add_shares(&text, pace);
    return text.bytes;
}
