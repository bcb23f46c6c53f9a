#include "tests/sim/explain/stall/diagnosis_cases.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/engine/run/simulation.h"
#include "sim/explain/why/why.h"
#include "sim/scenario/parsed.h"
#include "tests/support/effort.h"
#include "tests/support/sim_harness.h"

#define SEEDS 4u

static struct sim_simulation *run_type(const struct sim_scenario *scenario,
                                       const struct sim_node_type *type,
                                       uint64_t seed, bool recorded)
{
    struct sim_run_options options = {
        .seed = seed,
        .node_type = type != NULL ? type : &sim_raft_node_type,
        .checks = true,
        .explain = recorded,
        .max_steps = 5000000,
    };
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    while (sim_simulation_advance(simulation, UINT64_MAX) ==
           SIM_VERDICT_RUNNING) {
    }
    return simulation;
}

struct sim_simulation *run_to_end(const struct sim_scenario *scenario,
                                  uint64_t seed, bool recorded)
{
    return run_type(scenario, NULL, seed, recorded);
}

/* Returns whether `text` begins with `words`, in which '#' matches a number. */
static bool begins_with(const char *text, const char *words)
{
    for (; *words != '\0'; words++) {
        size_t n =
            *words == '#' ? strspn(text, "0123456789.") : *words == *text;
        if (n == 0) {
            return false;
        }
        text += n;
    }
    return true;
}

static bool has_words(const char *text, const char *words)
{
    while (*text != '\0' && !begins_with(text, words)) {
        text++;
    }
    return *text != '\0';
}

/* Expects the explanation's lines to contain the case's texts, in order. */
static void expect_lines(const struct sim_why_story *story,
                         const struct diagnosis_case *expected)
{
    size_t found = 0;
    for (size_t i = 0; i < story->n_lines; i++) {
        if (found < MAX_LINES && expected->lines[found] != NULL &&
            has_words(story->lines[i].text, expected->lines[found])) {
            found++;
        }
        cr_expect(i == 0 ||
                  story->lines[i - 1].time_us <= story->lines[i].time_us);
    }
    if (found < MAX_LINES && expected->lines[found] != NULL) {
        for (size_t i = 0; i < story->n_lines; i++) {
            fprintf(stderr, "  %s\n", story->lines[i].text);
        }
        cr_expect(false, "%s: no line '%s'", expected->body,
                  expected->lines[found]);
    }
}

static void expect_case(const struct diagnosis_case *expected)
{
    char text[2048];
    int size = snprintf(text, sizeof text, "{'description': 'For a test.', %s}",
                        expected->body);
    cr_assert(size > 0 && (size_t)size < sizeof text);
    cr_assert_not_null(expected->lines[0], "%s", expected->body);
    for (unsigned seed = 1; seed <= effort(SEEDS); seed++) {
        struct sim_scenario *scenario = harness_parse(text, seed);
        struct sim_simulation *simulation =
            run_type(scenario, expected->type, seed, true);
        struct sim_why_story story = {0};
        bool has_failed = sim_simulation_tell_why(simulation, 24, &story) ||
                          sim_simulation_tell_missed(simulation, 24, &story);
        cr_assert(has_failed || seed > 1, "%s", expected->body);
        if (seed == 1) {
            expect_lines(&story, expected);
        }
        cr_expect(story.rule == NULL || story.has_breach ||
                      strstr(expected->body, "lost_writes") != NULL,
                  "%s, seed %u: %s", expected->body, seed, story.rule);
        sim_why_story_free(&story);
        sim_simulation_free(simulation);
        sim_scenario_free(scenario);
    }
}

void expect_cases(const struct diagnosis_case *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        expect_case(&cases[i]);
    }
}
