#include "tests/support/tales.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/explain/why.h"
#include "tests/support/sim_harness.h"

static struct sim_simulation *run(const char *body, struct sim_scenario **given)
{
    char text[2048];
    int size =
        snprintf(text, sizeof text, "{'description': 'For a test.', %s}", body);
    cr_assert(size > 0 && (size_t)size < sizeof text);
    *given = harness_parse(text, 1);
    struct sim_options options = {
        .seed = 1,
        .node_type = &sim_raft_node_type,
        .checks = true,
        .explain = true,
        .max_steps = 5000000,
    };
    struct sim_simulation *simulation = sim_simulation_new(*given, &options);
    while (sim_simulation_advance(simulation, UINT64_MAX) ==
           SIM_VERDICT_RUNNING) {
    }
    return simulation;
}

/* The lines hold these words, in this order. */
static void expect_lines(const struct sim_why_story *story,
                         const struct tale *tale)
{
    size_t found = 0;
    for (size_t i = 0; i < story->n_lines; i++) {
        if (found < MAX_LINES && tale->lines[found] != NULL &&
            strstr(story->lines[i].text, tale->lines[found]) != NULL) {
            found++;
        }
        cr_expect(i == 0 ||
                  story->lines[i - 1].time_us <= story->lines[i].time_us);
    }
    if (found < MAX_LINES && tale->lines[found] != NULL) {
        for (size_t i = 0; i < story->n_lines; i++) {
            fprintf(stderr, "  %s\n", story->lines[i].text);
        }
        cr_expect(false, "%s: no line '%s'", tale->body, tale->lines[found]);
    }
}

static void expect_words(const char *body, const char *text, const char *words)
{
    cr_expect(words == NULL ? text == NULL || text[0] == '\0'
                            : text != NULL && strstr(text, words) != NULL,
              "%s: '%s' in '%s'", body, words != NULL ? words : "nothing",
              text != NULL ? text : "nothing");
}

void expect_tales(const struct tale *tales, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct tale *tale = &tales[i];
        struct sim_scenario *scenario;
        struct sim_simulation *simulation = run(tale->body, &scenario);
        const struct sim_result *result = sim_simulation_result(simulation);
        uint32_t number = result->violated ? SIM_OBSTACLE_TO_PROGRESS : 0;
        struct sim_why_story story;
        char text[SIM_OBSTACLE_SIZE];
        bool told = result->violated
                        ? sim_simulation_tell_why(simulation, 24, &story)
                        : sim_simulation_tell_missed(simulation, 24, &story);
        cr_assert(told, "%s", tale->body);
        sim_simulation_tell_obstacle(simulation, number, text);
        expect_words(tale->body, text, tale->obstacle);
        expect_words(tale->body, story.rule, tale->rule);
        expect_lines(&story, tale);
        sim_why_story_free(&story);
        sim_simulation_free(simulation);
        sim_scenario_free(scenario);
    }
}

void expect_untold(const char *body, const char *words)
{
    struct sim_scenario *scenario;
    struct sim_simulation *simulation = run(body, &scenario);
    char text[SIM_OBSTACLE_SIZE];
    cr_assert(sim_simulation_tell_obstacle(simulation, 0, text), "%s", body);
    cr_expect_null(strstr(text, words), "%s: '%s'", body, text);
    sim_simulation_free(simulation);
    sim_scenario_free(scenario);
}
