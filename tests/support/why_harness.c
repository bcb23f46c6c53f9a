#include "tests/support/why_harness.h"

#include <criterion/criterion.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "sim/simulation.h"
#include "tests/support/sim_harness.h"

struct told why_told(const char *body, const struct sim_node_type *type,
                     uint64_t seed, size_t max_lines)
{
    char text[4096];
    int size =
        snprintf(text, sizeof text, "{'description': 'For a test.', %s}", body);
    cr_assert(size > 0 && (size_t)size < sizeof text);
    struct sim_scenario *scenario = harness_parse(text, seed);
    struct sim_run_options options = {
        .seed = seed,
        .node_type = type != NULL ? type : &sim_raft_node_type,
        .checks = true,
        .explain = true,
        .max_steps = 5000000,
    };
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    while (sim_simulation_advance(simulation, UINT64_MAX) ==
           SIM_VERDICT_RUNNING) {
    }
    struct told told = {.result = *sim_simulation_run_result(simulation)};
    told.told = sim_simulation_tell_why(simulation, max_lines, &told.story);
    sim_simulation_free(simulation);
    sim_scenario_free(scenario);
    return told;
}

const struct sim_why_line *why_line(const struct sim_why_story *story,
                                    const char *words)
{
    for (size_t i = 0; i < story->n_lines; i++) {
        if (strstr(story->lines[i].text, words) != NULL) {
            return &story->lines[i];
        }
    }
    return NULL;
}

/* Returns whether `word` is followed by the number, or by a range with it. */
static bool has_number(const char *text, const char *word, uint64_t number)
{
    for (const char *at = strstr(text, word); at != NULL;
         at = strstr(at + 1, word)) {
        char *end;
        uint64_t first = strtoull(at + strlen(word), &end, 10);
        uint64_t last =
            strncmp(end, "..", 2) == 0 ? strtoull(end + 2, NULL, 10) : first;
        if (end > at + strlen(word) && first <= number && number <= last) {
            return true;
        }
    }
    return false;
}

static bool shows(const struct sim_why_story *story, const char *word,
                  uint64_t number)
{
    for (size_t i = 0; i < story->n_lines; i++) {
        const struct sim_why_line *line = &story->lines[i];
        if (has_number(line->text, word, number) ||
            (strcmp(word, "node ") == 0 && line->node == number) ||
            (strcmp(word, "entry ") == 0 &&
             has_number(line->text, "entries ", number))) {
            return true;
        }
    }
    return false;
}

/* Expects each number after `word` in `text` to be shown after `shown_as`. */
static void expect_numbers(const struct told *told, const char *title,
                           const char *text, const char *word,
                           const char *shown_as)
{
    for (const char *at = strstr(text, word); at != NULL;
         at = strstr(at + 1, word)) {
        const char *digits = at + strlen(word);
        cr_expect(!isdigit((unsigned char)*digits) ||
                      shows(&told->story, shown_as, strtoull(digits, NULL, 10)),
                  "%s: no line for '%.24s' of: %s", title, at, text);
    }
}

void why_expect_named(const struct told *told, const char *title)
{
    static const char *const words[][2] = {
        {"Node ", "node "},   {"Entry ", "entry "},   {"entry ", "entry "},
        {"index ", "entry "}, {"client ", "client "}, {" v", " v"},
    };
    const struct sim_violation *violation = &told->result.violation;
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        expect_numbers(told, title, told->result.headline, words[i][0],
                       words[i][1]);
    }
    for (uint32_t i = 0; i < violation->n_nodes; i++) {
        expect_numbers(told, title,
                       sim_phrase("node %u", violation->nodes[i]).text, "node ",
                       "node ");
    }
    if (strstr(violation->text, "had reported as durable") != NULL) {
        expect_numbers(told, title, violation->text, ": the disk of node ",
                       "lost writes: the disk of node ");
    }
}
