/* Tests each edit by which the shrinker simplifies a failing scenario. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/random/prng.h"
#include "sim/scenario/expand.h"
#include "tests/support/effort.h"
#include "tests/support/phrases.h"
#include "tests/support/sim_harness.h"
#include "tests/tools/command/triage/shrink/shrink_harness.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/shrink/edits.h"
#include "tools/command/triage/shrink/nodes.h"
#include "tools/command/triage/shrink/script.h"
#include "tools/command/triage/shrink/times.h"
#include "tools/command/triage/shrink/values.h"

#define ALWAYS_PPM 1000000u

/* Expects `after` when the rule is applied everywhere that it fits in
 * `before`. */
static void expect_edit(edit_rule *rule, uint64_t parameter, const char *before,
                        const char *after)
{
    struct shrink shrink = {.best.scenario = tree_of(before),
                            .prng =
                                sim_prng_stream(1, SIM_STREAM_SCENARIO, 0, 0)};
    cJSON *edited =
        edits_draw(&shrink, tree_of(before), rule, parameter, ALWAYS_PPM);
    expect_tree(edited, after);
    cJSON_Delete(edited);
    shrink_free(&shrink);
}

Test(edits, counts_and_sizes_are_halved_but_not_a_random_seed)
{
    expect_edit(values_reduce, 0,
                "{'workload': {'keys': 9, 'value_bytes': '1KiB'}, 'raft': "
                "{'random_seed': 9}}",
                "{'workload': {'keys': 4, 'value_bytes': 512}, 'raft': "
                "{'random_seed': 9}}");
}

Test(edits, a_time_keeps_its_sign)
{
    const char *before =
        "{'faults': [{'clock': {'nodes': 1, 'jump': '-26ms'}}]}";
    expect_edit(values_halve, 0, before,
                "{'faults': [{'clock': {'nodes': 1, 'jump': '-13ms'}}]}");
    expect_edit(values_round, 10000, before,
                "{'faults': [{'clock': {'nodes': 1, 'jump': '-30ms'}}]}");
}

Test(edits, expectations_and_promises_to_the_nodes_stay)
{
    expect_edit(
        values_drop, 2,
        "{'raft': {'clock_drift': '1%', 'heartbeat_interval': '9ms'},"
        " 'network': {'drop': '1%'}, 'expect': {'elections_at_most': 1}}",
        "{'raft': {'clock_drift': '1%'}, 'expect': {'elections_at_most': 1}}");
}

Test(edits, the_nodes_above_a_removed_one_move_down)
{
    cJSON *scenario = tree_of("{'faults': [{'at': '1s', 'crash': 2}, {'at': "
                              "'2s', 'pause': [1, 2, 4]}],"
                              " 'network': {'messages': [{'from': 2, 'lost': "
                              "true}, {'to': 3, 'lost': true}]}}");
    shrink_remove_nodes(scenario, 2, 2);
    expect_tree(scenario,
                "{'faults': [{'at': '2s', 'pause': [1, 3]}],"
                " 'network': {'messages': [{'to': 2, 'lost': true}]}}");
    cJSON_Delete(scenario);
}

Test(edits, only_the_expectation_that_failed_stays)
{
    cJSON *scenario =
        tree_of("{'duration': '1s', 'workload': {'clients': 0}, 'expect': {"
                " 'progress_within': '9s', 'commits_at_least': 1, 'during': ["
                "  {'from': '1ms', 'until': '700ms', 'elections_at_least': 1},"
                "  {'from': '0us', 'until': '1s', 'leader_within': '900ms', "
                "'terms_at_most': 0}]}}");
    struct shrink shrink = shrinker_of(scenario, 3, &sim_raft_node_type);
    expect_tree(get(shrink.best.scenario, "expect"),
                "{'progress_within': '9s', 'during': ["
                " {'from': '0us', 'until': '1s', 'terms_at_most': 0}]}");
    expect_phrase(failure_pointer(&shrink.oracle.wanted.unmet[0]),
                  "/expect/during/0/terms_at_most");
    shrink_free(&shrink);
    cJSON_Delete(scenario);
}

Test(edits, a_violation_needs_no_expectation)
{
    cJSON *scenario =
        tree_of("{'expect': {'reads_at_least': 1, 'during': ["
                " {'from': '1s', 'until': '1500ms', 'commits_at_least': 2}]}}");
    shrink_expectations(scenario, &(struct failure){.type = FAILURE_VIOLATION});
    expect_tree(scenario, "{}");
    cJSON_Delete(scenario);
}

/* Returns the script of a run in which one client wrote once. */
static cJSON *script_of_a_write(const char *scenario)
{
    cJSON *from = tree_of(scenario);
    cJSON *log =
        tree_of("{'acts': [{'time_us': 999, 'operation': 'set', 'client': 0,"
                " 'node': 2, 'key': 'k0', 'value': 1}]}");
    cJSON *script = script_of(from, log, 1, 2000, &(struct script_manner){0});
    cJSON_Delete(log);
    cJSON_Delete(from);
    return script;
}

Test(edits, a_script_writes_values_of_the_size_that_the_workload_had)
{
    cJSON *small = script_of_a_write("{}");
    cJSON *large = script_of_a_write("{'workload': {'value_bytes': '60KB'}}");
    expect_tree(get(small, "faults"),
                "[{'at': '1ms', 'propose': {'to': 2, 'key': 'k0', 'value': "
                "'a', 'client': 1}}]");
    expect_tree(
        get(large, "faults"),
        "[{'at': '1ms', 'propose': {'to': 2, 'key': 'k0', 'client': 1}}]");
    expect_tree(get(large, "workload"),
                "{'value_bytes': '60KB', 'clients': 0}");
    cJSON_Delete(small);
    cJSON_Delete(large);
}

/* The description removes the placeholders of nemeses that were not drawn. */
Test(edits, a_swarm_without_its_choices_is_the_same_run)
{
    const struct sim_node_type *type = &sim_raft_node_type;
    const uint64_t max_steps = 2000;
    size_t size = 0;
    char *text = harness_read_file("scenarios/swarm.json", &size);
    cJSON *swarm = cJSON_Parse(text);
    for (uint64_t seed = 1; seed <= effort(24); seed++) {
        char *expanded = sim_scenario_expand(text, size, seed);
        struct shrink shrink = {.oracle.node_type = type};
        shrink_init(&shrink, expanded, seed, &(struct failure){0});
        repro_assign(&shrink.result, &shrink.best);
        shrink_describe(&shrink, "swarm.json", seed, "builtin");
        char *resolved = cJSON_Print(shrink.result.scenario);
        cr_expect_null(strstr(resolved, "one_of"));
        cr_expect_null(strstr(resolved, "\"chance\":\t0"));
        cr_expect_eq(
            run_tree(shrink.result.scenario, seed, type, max_steps).hash,
            run_tree(swarm, seed, type, max_steps).hash, "seed %d", (int)seed);
        cJSON_free(resolved);
        shrink_free(&shrink);
        free(expanded);
    }
    cJSON_Delete(swarm);
    free(text);
}

Test(edits, a_description_counts_repeats_and_has_plurals)
{
    struct shrink shrink = {.oracle.node_type = &sim_raft_node_type};
    shrink.result.form = SHRINK_ANY_SEED;
    shrink.result.scenario = tree_of(
        "{'workload': {'clients': 0},"
        " 'network': {'messages': [{'number': [1, 3], 'lost': true}]},"
        " 'faults': [{'crash': [2, 3]}, {'restart': [2]},"
        "  {'propose': {'to': 1, 'key': '[k'}},"
        "  {'propose': {'to': 1, 'key': '[k'}},"
        "  {'isolate': 'followers'}, {'pause': ['leader', 2]},"
        "  {'stop': 'leader'}, {'disk': {'nodes': [1, 2], 'full': true}}]}");
    shrink_describe(&shrink, "x.json", 1, "builtin");
    const char *text = get(shrink.result.scenario, "description")->valuestring;
    cr_expect_not_null(
        strstr(text,
               ": the messages number 1 to 3 are lost; nodes 2 and 3 "
               "crash; node 2 restarts; a client writes [k at node 1 (2 "
               "times); followers are isolated; leader and node 2 pause; "
               "leader stops cleanly; the disks of nodes 1 and 2 are full."),
        "%s", text);
    cJSON_Delete(shrink.result.scenario);
}

Test(edits, what_comes_after_the_new_end_goes)
{
    cJSON *scenario = tree_of(
        "{'workload': {'stop': '3s'},"
        " 'faults': [{'at': '2s', 'crash': 1}, {'at': '3s', 'crash': 2}],"
        " 'nemeses': [{'every': '1s', 'until': '3s', 'pause': 1}]}");
    shrink_end_at(scenario, 2000000);
    expect_tree(scenario, "{'duration': '2s', 'workload': {}, 'faults': "
                          "[{'at': '2s', 'crash': 1}],"
                          " 'nemeses': [{'every': '1s', 'pause': 1}]}");
    cJSON_Delete(scenario);
}
