/* Tests the shrinker, which reduces a failing scenario to a small one, with
 * real runs in this process. A script is a scenario with fixed steps. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>

#include "sim/builtin/raft_node.h"
#include "sim/engine/random/prng.h"
#include "tests/support/broken_node.h"
#include "tests/support/effort.h"
#include "tests/tools/command/triage/shrink/shrink_harness.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/shrink/edits.h"
#include "tools/command/triage/shrink/values.h"

/* Shrinks a failure, and checks what holds for every result: it fails in the
 * same way, with any seed if it says so, and its run is no longer. */
static void shrink_and_check(struct shrink *shrink)
{
    const struct repro *result = &shrink->result;
    cr_assert(shrink_run(shrink, NULL, 0));
    shrink_describe(shrink, "input.json", 1, "builtin");
    uint64_t seed = result->form == SHRINK_ANY_SEED ? 4711 : result->run.seed;
    struct sim_run_result run = run_tree(
        result->scenario, seed, shrink->oracle.node_type, SIM_UNLIMITED);
    struct failure failure;
    failure_of(&failure, &run, false);
    cr_expect(failure_equal(&failure, &shrink->oracle.wanted));
    cr_expect_leq(result->run.steps, shrink->original.steps);
    cr_expect_leq(result->run.total_steps, shrink->original.total_steps);
}

/* Shrinks and checks a scenario that the correct Raft fails. The caller frees
 * the result with shrink_free(). */
static struct shrink shrink_json(const char *json, uint64_t seed)
{
    cJSON *scenario = tree_of(json);
    struct shrink shrink = shrinker_of(scenario, seed, &sim_raft_node_type);
    shrink_and_check(&shrink);
    cJSON_Delete(scenario);
    return shrink;
}

static const cJSON *message_rules(const struct shrink *shrink)
{
    return get(get(shrink->result.scenario, "network"), "messages");
}

Test(shrink, rules_for_messages_stay_with_a_number_of_nodes_that_they_allow)
{
    struct shrink shrink =
        shrink_json("{'duration': '1s', 'nodes': {'one_of': [3, 5]}, 'expect': "
                    "{'progress_within': '1s'},"
                    " 'network': {'messages': [{'lost': true}, {'from': 3, "
                    "'number': [1, 9], 'lost': true}]}}",
                    2);
    expect_tree(message_rules(&shrink), "[{'lost': true}]");
    shrink_free(&shrink);
}

/* The first rule alone delays the election by some 20 seconds, which the
 * scenario allows. */
Test(shrink, what_is_only_slow_does_not_replace_a_stall)
{
    struct shrink shrink = shrink_json(
        "{'duration': '1s', 'expect': {'progress_within': '100s'}, 'network': "
        "{'messages': ["
        " {'kind': 'vote_request', 'number': [1, 80], 'lost': true},"
        " {'kind': 'append_response', 'lost': true}]}}",
        1);
    expect_tree(message_rules(&shrink),
                "[{'kind': 'append_response', 'lost': true}]");
    shrink_free(&shrink);
}

Test(shrink, a_broken_promise_is_shrunk)
{
    struct shrink shrink = shrink_json(
        "{'duration': '1s', 'nodes': 5, 'expect': {'keeps_promises': true},"
        " 'network': {'messages': [{'kind': 'timeout_now', 'lost': true}]}}",
        1);
    expect_tree(get(shrink.result.scenario, "nodes"), "2");
    expect_tree(get(get(shrink.result.scenario, "expect"), "keeps_promises"),
                "true");
    shrink_free(&shrink);
}

/* Otherwise a step would expire a timer. */
Test(shrink, a_script_that_needs_no_seed_gets_no_more_actions)
{
    struct shrink shrink =
        shrink_json("{'duration': '1s', 'nodes': 5, 'workload': {'clients': "
                    "0}, 'network': {'delay': '1ms'},"
                    " 'disk': {'fsync': '1ms'}, 'raft': {'random_seed': 5}, "
                    "'expect': {'elections_at_most': 0}}",
                    1);
    cr_expect_eq(repro_actions(&shrink.result), 0);
    cr_expect_eq(shrink.result.form, SHRINK_ANY_SEED);
    shrink_free(&shrink);
}

/* A large entry takes too long on these links. */
Test(shrink, a_script_keeps_the_size_of_values_that_it_needs)
{
    struct shrink shrink =
        shrink_json("{'duration': '1s', 'network': {'bandwidth': '10KB/s'},"
                    " 'workload': {'value_bytes': '60KB'},"
                    " 'expect': {'progress_within': '2s'}}",
                    1);
    cr_expect_eq(shrink.result.form, SHRINK_ANY_SEED);
    cr_expect_not_null(
        get(get(shrink.result.scenario, "workload"), "value_bytes"));
    shrink_free(&shrink);
}

Test(shrink, only_the_window_that_failed_stays)
{
    struct shrink shrink = shrink_json(
        "{'duration': '1s', 'expect': {'commits_at_least': 5, 'during': ["
        " {'from': '1ms', 'until': '700ms', 'elections_at_least': 1},"
        " {'from': '0us', 'until': '1s', 'terms_at_most': 0}]}}",
        3);
    const cJSON *windows = get(get(shrink.result.scenario, "expect"), "during");
    cr_assert_eq(cJSON_GetArraySize(windows), 1);
    expect_tree(get(windows->child, "terms_at_most"), "0");
    shrink_free(&shrink);
}

/* --- with a control ------------------------------------------------------- */

static enum control_result run_correct_raft(const struct shrink *self,
                                            const cJSON *scenario,
                                            uint64_t first, uint64_t last)
{
    (void)self;
    for (uint64_t seed = first; seed <= last; seed++) {
        struct sim_run_result result =
            run_tree(scenario, seed, &sim_raft_node_type, SIM_UNLIMITED);
        if (failure_type_of(&result) != FAILURE_NONE) {
            return CONTROL_FAILS;
        }
    }
    return CONTROL_PASSES;
}

Test(shrink, a_defect_becomes_a_small_test_that_the_correct_raft_passes)
{
    const struct broken_type *defects[] = {&broken_hasty_vote,
                                           &broken_flips_a_bit};
    cJSON *scenario = tree_of(
        "{'duration': '1s', 'nodes': {'one_of': [3, 5]}, 'network': {'drop': "
        "'5%'},"
        " 'nemeses': [{'every': '100ms', 'pause': 'a node', 'for': '20ms'}]}");
    for (uint64_t seed = 1; seed <= effort(8); seed++) {
        struct shrink shrink =
            shrinker_of(scenario, seed, &defects[seed % 2]->base);
        shrink.run_control = run_correct_raft;
        shrink_and_check(&shrink);
        cr_expect(shrink.is_smaller && repro_is_small(&shrink.result));
        cr_expect_eq(shrink.result.form, SHRINK_ANY_SEED);
        cr_expect_null(get(shrink.result.scenario, "nemeses"));
        cr_expect_eq(run_correct_raft(&shrink, shrink.result.scenario, 1, 3),
                     CONTROL_PASSES);
        shrink_free(&shrink);
    }
    cJSON_Delete(scenario);
}

static enum control_result accept_all(const struct shrink *self,
                                      const cJSON *scenario, uint64_t first,
                                      uint64_t last)
{
    (void)self;
    (void)scenario;
    (void)first;
    (void)last;
    return CONTROL_PASSES;
}

/* With the default heartbeats the scenario would be simpler, but its run
 * longer. Only with a control may the shrinker change those of a stall. */
Test(shrink, the_result_is_never_longer_than_the_input)
{
    const struct sim_node_type *type = &sim_raft_node_type;
    cJSON *input =
        tree_of("{'duration': '1s', 'nodes': 2, 'workload': {'clients': 0},"
                " 'raft': {'heartbeat_interval': '140ms', 'pre_vote': false},"
                " 'disk': {'fsync': '1ms'}, 'expect': {'keeps_promises': true},"
                " 'network': {'delay': '1ms',"
                "  'messages': [{'kind': 'timeout_now', 'lost': true}]}}");
    for (uint64_t wait_s = 10; wait_s <= 100; wait_s *= 10) {
        put_time(get(input, "expect"), "progress_within", wait_s * 1000000);
        struct shrink shrink = shrinker_of(input, 1, type);
        shrink.run_control = accept_all;
        shrink_and_check(&shrink);
        cr_expect_leq(
            run_tree(shrink.result.scenario, 1, type, SIM_UNLIMITED).steps,
            run_tree(input, 1, type, SIM_UNLIMITED).steps);
        shrink_free(&shrink);
    }
    cJSON_Delete(input);
}

/* A shrinker whose control accepts a script if it has certain steps. */
struct shrink_with_required_steps {
    struct shrink base;
    uint32_t required; /* Bit N stands for the step at N + 1 milliseconds. */
};

/* Returns the scenario's steps as bits, in the form of `required`. */
static uint32_t steps_of(const cJSON *scenario)
{
    uint32_t steps = 0;
    const cJSON *step;
    cJSON_ArrayForEach(step, get(scenario, "faults"))
    {
        steps |= 1u << (time_of(step, "at") / 1000 - 1);
    }
    return steps;
}

static enum control_result has_required_steps(const struct shrink *self,
                                              const cJSON *scenario,
                                              uint64_t first, uint64_t last)
{
    uint32_t required =
        ((const struct shrink_with_required_steps *)self)->required;
    (void)first;
    (void)last;
    return (steps_of(scenario) & required) == required ? CONTROL_PASSES
                                                       : CONTROL_FAILS;
}

Test(shrink, delta_debugging_leaves_exactly_the_required_steps)
{
    for (uint64_t seed = 1; seed <= effort(100); seed++) {
        struct sim_prng prng = sim_prng_stream(seed, SIM_STREAM_SCENARIO, 0, 0);
        cJSON *scenario =
            tree_of("{'duration': '1s', 'nodes': 1, 'workload': {'clients': 0},"
                    " 'expect': {'elections_at_most': 0}, 'faults': []}");
        uint32_t required = 0;
        for (uint64_t i = 0, n = sim_prng_between(&prng, 1, 20); i < n; i++) {
            cJSON *step = tree_of("{'heal': 'network'}");
            put_time(step, "at", (i + 1) * 1000);
            cJSON_AddItemToArray(get(scenario, "faults"), step);
            required |= sim_prng_chance(&prng, 250000) ? 1u << i : 0;
        }
        struct shrink_with_required_steps choosy = {
            shrinker_of(scenario, 1, &sim_raft_node_type), required};
        struct shrink *shrink = &choosy.base;
        shrink->run_control = has_required_steps;
        shrink->seeds_per_change = 1;
        shrink->best.run.steps = shrink->best.run.total_steps = 1000;
        shrink_begin_results(shrink);
        shrink_begin_stage(shrink, "");
        edits_try(shrink, values_drop_action, 0, SHRINK_SIMPLER);
        cr_expect_eq(steps_of(shrink->best.scenario), required, "seed %d",
                     (int)seed);
        shrink_free(shrink);
        cJSON_Delete(scenario);
    }
}
