#include "tests/tools/command/triage/shrink/shrink_harness.h"

#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/run/simulation.h"
#include "sim/scenario/expand.h"
#include "sim/scenario/parsed.h"
#include "sim/simulation.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/failure/failure.h"

cJSON *tree_of(const char *json)
{
    char *text = sim_strdup(json);
    for (char *at = text; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    cJSON *tree = cJSON_Parse(text);
    cr_assert_not_null(tree, "%s", text);
    free(text);
    return tree;
}

void expect_tree(const cJSON *tree, const char *json)
{
    cJSON *expected = tree_of(json);
    char *text = tree != NULL ? json_print(tree) : sim_strdup("nothing");
    cr_expect(cJSON_Compare(tree, expected, true), "%s is not %s", text, json);
    free(text);
    cJSON_Delete(expected);
}

struct sim_run_result run_tree(const cJSON *scenario, uint64_t seed,
                               const struct sim_node_type *type,
                               uint64_t max_steps)
{
    char *text = json_print(scenario);
    struct sim_scenario *parsed =
        sim_scenario_parse(text, strlen(text), &seed, NULL);
    cr_assert_not_null(parsed, "seed %d: invalid: %s", (int)seed, text);
    const struct sim_run_options options = {.seed = seed,
                                            .node_type = type,
                                            .checks = true,
                                            .max_steps = max_steps};
    struct sim_simulation *simulation =
        sim_simulation_new_run(parsed, &options);
    sim_simulation_advance(simulation, UINT64_MAX);
    struct sim_run_result result = *sim_simulation_run_result(simulation);
    sim_simulation_free(simulation);
    sim_scenario_free(parsed);
    free(text);
    return result;
}

struct shrink shrinker_of(const cJSON *scenario, uint64_t seed,
                          const struct sim_node_type *type)
{
    struct shrink shrink = {
        .oracle = {.node_type = type, .deadline_us = UINT64_MAX}};
    struct sim_run_result result =
        run_tree(scenario, seed, type, SIM_UNLIMITED);
    struct failure failure;
    failure_of(&failure, &result, false);
    cr_assert_neq(failure.type, FAILURE_NONE, "seed %d passes", (int)seed);
    char *text = json_print(scenario);
    char *expanded = sim_scenario_expand(text, strlen(text), seed);
    shrink_init(&shrink, expanded, seed, &failure);
    free(expanded);
    free(text);
    return shrink;
}
