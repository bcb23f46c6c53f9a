/* Tests the simulator's faults beyond crashes and partitions: restarts, clean
 * stops, disks that hang or lose durable writes, per-node settings, and clients
 * that are cut off. A rig (sim_harness.h) is a cluster that a test drives. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <string.h>

#include "sim/checks/model/log_tree.h"
#include "sim/engine/faults/injector.h"
#include "sim/engine/world/cluster.h"
#include "sim/engine/world/disk.h"
#include "sim/scenario/parsed.h"
#include "tests/support/sim_harness.h"

#define MS UINT64_C(1000)

/* A scenario of `n` nodes that are one millisecond apart, with further `keys`.
 * AT begins a fault step at the very end, so a test starts it with rig_do(). */
#define CLUSTER(n, keys, steps)                                                \
    "{'description': 'x', 'nodes': " #n ", 'duration': '100s',"                \
    " 'network': {'delay': '1ms'}, 'workload': {'clients': 0}," keys           \
    " 'faults': [" steps "]}"
#define DISK "'disk': {'write': '0us', 'fsync': '2ms'},"
#define AT "{'at': '100s', "

/* --- restarts ------------------------------------------------------------- */

Test(hosts, a_running_node_that_is_restarted_goes_down_and_comes_up)
{
    struct rig *rig = rig_new(CLUSTER(2, DISK,
                                      AT "'restart': 1}, " AT "'pause': 2}, " AT
                                         "'restart': 2}"),
                              1, &echo_node_type);
    rig_run_until(rig, 50 * MS);
    cr_assert(rig_do(rig, 0));
    cr_expect_eq(rig->cluster->counts.crashes, 1);
    cr_expect_eq(rig->cluster->machines[1].incarnation, 2);
    cr_expect_eq(rig->cluster->machines[2].incarnation, 1);
    cr_assert(rig_do(rig, 1));
    cr_assert(rig_do(rig, 2));
    cr_expect(sim_cluster_runs(rig->cluster, 2));
    cr_expect_eq(rig->cluster->machines[2].incarnation, 2);
    rig_free(rig);
}

Test(hosts, the_previous_leader_is_another_node_than_the_leader)
{
    static const char text[] =
        "{'description': 'x', 'nodes': 5, 'duration': '4s', 'faults': ["
        "{'at': '1s', 'isolate': 'leader'},"
        "{'at': '2s', 'crash': 'previous leader'}]}";
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct rig *rig = rig_new(text, seed, NULL);
        rig_run_until(rig, 900 * MS);
        uint32_t first = rig->cluster->leader;
        cr_assert_neq(first, SIM_NONE);
        rig_run_until(rig, 2100 * MS);
        cr_expect_neq(rig->cluster->leader, first);
        cr_expect_neq(rig->cluster->leader, SIM_NONE);
        cr_expect_not(sim_cluster_is_up(rig->cluster, first));
        rig_free(rig);
    }
}

/* --- stops ---------------------------------------------------------------- */

#define STOP_SCENARIO                                                          \
    "{'description': 'x', 'nodes': 3, 'duration': '100s', 'faults': ["         \
    "{'at': '100s', 'stop': 'leader', 'for': '2s'},"                           \
    "{'at': '100s', 'stop': 'a follower', 'for': '2s'},"                       \
    "{'at': '100s', 'crash': 'followers'},"                                    \
    "{'at': '100s', 'stop': 'leader', 'for': '1ms'}]}"

Test(hosts, a_leader_hands_over_before_it_stops)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct rig *rig = rig_new(STOP_SCENARIO, seed, NULL);
        uint32_t leader = rig_find_leader(rig);
        rig_run_until(rig, rig->cluster->now_us + 500 * MS);
        uint64_t begun_us = rig->cluster->now_us;
        cr_assert(rig_do(rig, 0));
        cr_expect(sim_cluster_is_up(rig->cluster, leader));
        cr_expect_eq(sim_injector_count(rig->injector), 1);
        rig_run_until(rig, begun_us + 50 * MS);
        cr_expect_not(sim_cluster_is_up(rig->cluster, leader));
        cr_expect_neq(rig->cluster->leader, SIM_NONE);
        cr_expect_eq(rig->cluster->counts.elections, 2);
        rig_run_until(rig, begun_us + 2001 * MS);
        cr_expect(sim_cluster_is_up(rig->cluster, leader));
        cr_expect_eq(sim_injector_count(rig->injector), 0);
        rig_free(rig);
    }
}

Test(hosts, a_follower_stops_at_once_and_so_does_a_leader_that_waited)
{
    struct rig *rig = rig_new(STOP_SCENARIO, 1, NULL);
    uint32_t leader = rig_find_leader(rig);
    rig_run_until(rig, rig->cluster->now_us + 500 * MS);
    cr_assert(rig_do(rig, 1));
    cr_expect_eq(rig->cluster->n_running, 2);
    cr_assert(rig_do(rig, 2));
    cr_expect_eq(rig->cluster->n_running, 1);
    uint64_t begun_us = rig->cluster->now_us;
    cr_assert(rig_do(rig, 0));
    rig_run_until(rig, begun_us + 299 * MS);
    cr_expect(sim_cluster_is_up(rig->cluster, leader));
    rig_run_until(rig, begun_us + 300 * MS);
    cr_expect_not(sim_cluster_is_up(rig->cluster, leader));
    rig_free(rig);
}

Test(hosts, a_stop_that_ends_before_the_leader_handed_over_is_none)
{
    struct rig *rig = rig_new(STOP_SCENARIO, 1, NULL);
    uint32_t leader = rig_find_leader(rig);
    rig_run_until(rig, rig->cluster->now_us + 500 * MS);
    cr_assert(rig_do(rig, 2));
    cr_assert(rig_do(rig, 3));
    rig_run_until(rig, rig->cluster->now_us + 2 * MS);
    cr_expect_eq(sim_injector_count(rig->injector), 0);
    rig_run_until(rig, rig->cluster->now_us + 1000 * MS);
    cr_expect(sim_cluster_is_up(rig->cluster, leader));
    rig_free(rig);
}

/* --- links ---------------------------------------------------------------- */

Test(hosts, all_others_can_be_cut_off_from_a_drawn_node)
{
    static const char *const steps[] = {
        CLUSTER(4, "", AT "'cut': {'from': 'all', 'to': 'a node'}}"),
        CLUSTER(4, "", AT "'cut': {'from': 'rest', 'to': 'a node'}}"),
    };
    for (size_t i = 0; i < 2; i++) {
        struct rig *rig = rig_new(steps[i], 1, &echo_node_type);
        uint32_t n_open = 0;
        cr_assert(rig_do(rig, 0));
        for (uint32_t from = 1; from <= 4; from++) {
            uint64_t open = rig_open_links(rig, from);
            for (; open > 0; open &= open - 1) {
                n_open++;
            }
        }
        cr_expect_eq(n_open, 9); /* 12 links, less the three to that node */
        rig_free(rig);
    }
}

/* Such a nemesis (recurring fault) finds no node. Released hashes rely on
 * that. */
Test(hosts, a_nemesis_from_all_to_a_drawn_node_still_does_nothing)
{
    struct sim_run_result result = harness_run(
        "{'description': 'x', 'duration': '3s', 'nemeses': [{'every': '100ms',"
        " 'for': '50ms', 'cut': {'from': 'all', 'to': 'a node'}}]}",
        1, NULL);
    cr_expect_eq(result.faults, 0);
    result = harness_run(
        "{'description': 'x', 'duration': '3s', 'nemeses': [{'every': '100ms',"
        " 'for': '50ms', 'cut': {'from': 'rest', 'to': 'a node'}}]}",
        1, NULL);
    cr_expect_gt(result.faults, 20);
}

/* --- clients -------------------------------------------------------------- */

static void propose_and_wait(struct rig *rig, uint32_t node)
{
    rig_ask(rig, node, SIM_REQUEST_COMMAND, "k", "v");
    rig_run_until(rig, rig->cluster->now_us + 50 * MS);
}

static uint64_t count_proposals(const struct rig *rig, uint32_t node)
{
    const struct echo_node *echo = rig_echo(rig, node);
    uint64_t count = 0;
    for (size_t i = 0; i < echo->n_inputs; i++) {
        count += echo->inputs[i].kind == SIM_INPUT_PROPOSAL ? 1 : 0;
    }
    return count;
}

Test(hosts, clients_reach_nodes_that_are_cut_off_unless_they_are_on_a_side)
{
    struct rig *rig =
        rig_new(CLUSTER(3, DISK,
                        AT "'isolate': 1}, " AT "'heal': 'network'}, " AT
                           "'partition': [1, ['rest', 'clients']]}, " AT
                           "'heal': 'network'}"),
                1, &echo_node_type);
    cr_assert(rig_do(rig, 0));
    propose_and_wait(rig, 1);
    cr_expect_eq(count_proposals(rig, 1), 1);
    cr_assert(rig_do(rig, 1));
    cr_assert(rig_do(rig, 2));
    propose_and_wait(rig, 1);
    propose_and_wait(rig, 2);
    cr_expect_eq(count_proposals(rig, 1), 1);
    cr_expect_eq(count_proposals(rig, 2), 1);
    cr_assert(rig_do(rig, 3));
    propose_and_wait(rig, 1);
    cr_expect_eq(count_proposals(rig, 1), 2);
    rig_free(rig);
}

Test(hosts, requests_and_answers_are_cut_apart_and_for_a_time)
{
    struct rig *rig = rig_new(
        CLUSTER(3, DISK,
                AT "'cut': {'from': 'clients', 'to': 1}, 'for': '1s'}, " AT
                   "'cut': {'from': 2, 'to': 'clients'}, 'for': '1s'}"),
        1, &echo_node_type);
    cr_assert(rig_do(rig, 0));
    cr_assert(rig_do(rig, 1));
    cr_expect_eq(rig->cluster->machines[1].requests_cut, 1);
    cr_expect_eq(rig->cluster->machines[1].responses_cut, 0);
    cr_expect_eq(rig->cluster->machines[2].requests_cut, 0);
    cr_expect_eq(rig->cluster->machines[2].responses_cut, 1);
    propose_and_wait(rig, 1);
    propose_and_wait(rig, 2);
    cr_expect_eq(count_proposals(rig, 1), 0);
    cr_expect_eq(count_proposals(rig, 2), 1);
    rig_run_until(rig, 1001 * MS);
    cr_expect_eq(rig->cluster->machines[1].requests_cut, 0);
    cr_expect_eq(rig->cluster->machines[2].responses_cut, 0);
    rig_free(rig);
}

/* --- disks ---------------------------------------------------------------- */

Test(hosts, a_disk_that_hangs_finishes_its_writes_when_it_works_again)
{
    struct rig *rig =
        rig_new(CLUSTER(1, DISK,
                        AT "'disk': {'nodes': 1, 'hangs': true}, 'for': '1s'}"),
                1, &echo_node_type);
    propose_and_wait(rig, 1);
    uint64_t before = rig->cluster->machines[1].durable_write_id;
    cr_assert_gt(before, 0);
    cr_assert(rig_do(rig, 0));
    uint64_t begun_us = rig->cluster->now_us;
    propose_and_wait(rig, 1);
    propose_and_wait(rig, 1);
    rig_run_until(rig, begun_us + 999 * MS);
    cr_expect_eq(rig->cluster->machines[1].durable_write_id, before);
    rig_run_until(rig, begun_us + 1002 * MS);
    cr_expect_eq(rig->cluster->machines[1].durable_write_id,
                 rig->cluster->machines[1].last_write_id);
    cr_expect_gt(rig->cluster->machines[1].last_write_id, before);
    rig_free(rig);
}

Test(hosts, a_disk_may_begin_to_hang_in_the_middle_of_a_write_and_in_a_crash)
{
    struct rig *rig =
        rig_new(CLUSTER(1, DISK,
                        AT "'disk': {'nodes': 1, 'hangs': true}}, " AT
                           "'crash': 1, 'unfinished_writes': 'lost'}, " AT
                           "'restart': 1}, " AT "'heal': 'all'}"),
                1, &echo_node_type);
    rig_ask(rig, 1, SIM_REQUEST_COMMAND, "k", "v");
    cr_assert(rig_do(rig, 0));
    rig_run_until(rig, 50 * MS);
    cr_expect_eq(rig->cluster->machines[1].durable_write_id, 0);
    cr_assert(rig_do(rig, 1));
    cr_assert(rig_do(rig, 2));
    cr_expect_eq(rig_echo(rig, 1)->n_entries, 0);
    propose_and_wait(rig, 1);
    cr_expect_eq(rig->cluster->machines[1].durable_write_id, 0);
    cr_assert(rig_do(rig, 3));
    rig_run_until(rig, rig->cluster->now_us + 10 * MS);
    cr_expect_gt(rig->cluster->machines[1].durable_write_id, 0);
    rig_free(rig);
}

/* --- disks that lose what was durable ------------------------------------- */

static uint64_t last_index_on_disk(const struct rig *rig, uint32_t node)
{
    const struct sim_cluster *cluster = rig->cluster;
    return sim_log_tree_position(cluster->tree,
                                 sim_disk_log(cluster->machines[node].disk))
        .index;
}

Test(hosts, a_disk_goes_back_to_what_it_was_or_to_nothing)
{
    struct rig *rig = rig_new(
        CLUSTER(1, DISK,
                AT "'crash': 1, 'lost_writes': '60ms'}, " AT
                   "'restart': 1}, " AT "'crash': 1, 'lost_writes': 'all'}"),
        1, &echo_node_type);
    propose_and_wait(rig, 1);
    propose_and_wait(rig, 1);
    cr_assert_eq(last_index_on_disk(rig, 1), 2);
    cr_assert(rig_do(rig, 0));
    cr_expect_eq(last_index_on_disk(rig, 1), 1);
    cr_assert(rig_do(rig, 1));
    cr_expect_eq(rig_echo(rig, 1)->n_entries, 1);
    propose_and_wait(rig, 1);
    cr_assert_eq(last_index_on_disk(rig, 1), 2);
    cr_assert(rig_do(rig, 2));
    cr_expect_eq(last_index_on_disk(rig, 1), 0);
    cr_assert(rig_do(rig, 1));
    cr_expect_eq(rig_echo(rig, 1)->n_entries, 0);
    rig_free(rig);
}

/* One node whose fsync lies with this chance. `left` says what a crash does to
 * unsynced writes. The steps are a crash, a clean stop and a restart. */
#define LYING_DISK(chance, left)                                               \
    CLUSTER(1,                                                                 \
            "'disk': {'write': '0us', 'fsync': '2ms', 'fsync_lies': '" chance  \
            "'},",                                                             \
            AT "'crash': 1, 'unfinished_writes': '" left "'}, " AT             \
               "'stop': 1}, " AT "'restart': 1}")

Test(hosts, a_crash_takes_back_what_a_disk_lied_about)
{
    struct rig *rig = rig_new(LYING_DISK("100%", "lost"), 1, &echo_node_type);
    propose_and_wait(rig, 1);
    propose_and_wait(rig, 1);
    cr_assert_eq(last_index_on_disk(rig, 1), 2);
    cr_assert(rig_do(rig, 1)); /* a clean stop loses nothing */
    cr_expect_eq(last_index_on_disk(rig, 1), 2);
    cr_assert(rig_do(rig, 2));
    cr_assert(rig_do(rig, 0));
    cr_expect_eq(last_index_on_disk(rig, 1), 0);
    rig_free(rig);
    rig = rig_new(LYING_DISK("100%", "kept"), 1, &echo_node_type);
    propose_and_wait(rig, 1);
    cr_assert(rig_do(rig, 0));
    cr_expect_eq(last_index_on_disk(rig, 1), 1);
    rig_free(rig);
}

/* A sync that does not lie also makes all earlier writes durable. */
Test(hosts, a_disk_that_lies_at_times_loses_the_latest_writes)
{
    uint32_t lost = 0;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        struct rig *rig =
            rig_new(LYING_DISK("50%", "lost"), seed, &echo_node_type);
        for (uint32_t i = 0; i < 8; i++) {
            propose_and_wait(rig, 1);
        }
        cr_assert(rig_do(rig, 0));
        cr_expect_leq(last_index_on_disk(rig, 1), 8);
        lost += 8 - (uint32_t)last_index_on_disk(rig, 1);
        rig_free(rig);
    }
    cr_expect_gt(lost, 20); /* 40 are to be expected */
    cr_expect_lt(lost, 80);
}

Test(hosts, a_violation_names_the_disk_that_broke_its_promise)
{
    static const char text[] =
        "{'description': 'x', 'duration': '3s', 'faults': [{'at': '1s',"
        " 'crash': 'all', 'lost_writes': '500ms', 'for': '100ms'}]}";
    struct sim_run_result result = harness_run(text, 1, NULL);
    cr_assert_eq(result.verdict, SIM_VERDICT_UNEXPECTED);
    cr_expect_eq(result.violation.property, SIM_LEADER_COMPLETENESS);
    cr_expect(strstr(result.violation.text,
                     "the disks of nodes 1, 2, 3 lost writes that they had "
                     "reported as durable, which Raft need not") != NULL,
              "%s", result.violation.text);
}

/* Losing writes is not itself a violation. Only its effects can be one. */
Test(hosts, a_loss_alone_violates_nothing)
{
    struct sim_run_result result = harness_run(
        "{'description': 'x', 'nodes': 3, 'duration': '3s', 'faults': ["
        "{'at': '1s', 'crash': 'a follower', 'lost_writes': 'all', 'for':"
        " '100ms'}], 'expect': {'progress_within': 'never'}}",
        1, NULL);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "%s",
                 result.violation.text);
}

/* --- settings of single nodes --------------------------------------------- */

Test(hosts, an_exception_has_the_other_settings_of_all)
{
    struct sim_scenario *scenario = harness_parse(
        "{'description': 'x', 'nodes': 4,"
        " 'raft': {'pre_vote': false, 'max_sessions': 7, 'by_node': ["
        "   {'nodes': [2, 3], 'max_sessions': 8},"
        "   {'nodes': 3, 'election_timeout': '1s'}]},"
        " 'disk': {'write': '5us', 'fsync': '1ms', 'by_node': ["
        "   {'nodes': 4, 'fsync': '9ms', 'unfinished_writes': 'lost'}]}}",
        1);
    cr_expect_eq(sim_scenario_raft(scenario, 1)->max_sessions, 7);
    cr_expect_eq(sim_scenario_raft(scenario, 2)->max_sessions, 8);
    cr_expect_eq(sim_scenario_raft(scenario, 3)->max_sessions, 7);
    cr_expect_eq(sim_scenario_raft(scenario, 3)->election_timeout_min_us,
                 1000 * MS);
    cr_expect_eq(sim_scenario_raft(scenario, 2)->election_timeout_min_us,
                 150 * MS);
    for (uint32_t node = 1; node <= 4; node++) {
        cr_expect_not(sim_scenario_raft(scenario, node)->pre_vote);
    }
    struct sim_disk_of_node disk = sim_scenario_disk(scenario, 4);
    cr_expect_eq(disk.write->low_us, 5);
    cr_expect_eq(disk.fsync->low_us, 9 * MS);
    cr_expect_eq(disk.unfinished_writes, SIM_UNFINISHED_LOST);
    disk = sim_scenario_disk(scenario, 3);
    cr_expect_eq(disk.fsync->low_us, 1 * MS);
    cr_expect_eq(disk.unfinished_writes, SIM_UNFINISHED_RANDOM);
    sim_scenario_free(scenario);
}

Test(hosts, each_seed_draws_exceptions_of_its_own)
{
    static const char text[] =
        "{'description': 'x', 'raft': {'by_node': [{'nodes': {'one_of': "
        "[1, 2, 3]}, 'pre_vote': {'one_of': [true, false]}}]}}";
    uint32_t seen = 0;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct sim_scenario *scenario = harness_parse(text, seed);
        for (uint32_t node = 1; node <= 3; node++) {
            seen |=
                sim_scenario_raft(scenario, node)->pre_vote ? 0 : 1U << node;
        }
        sim_scenario_free(scenario);
    }
    cr_expect_eq(seen, 14);
}

Test(hosts, a_slow_disk_stays_slow_after_a_fault)
{
    struct rig *rig = rig_new(
        CLUSTER(2,
                "'disk': {'write': '0us', 'fsync': '2ms', 'by_node': [{'nodes':"
                " 2, 'fsync': '30ms'}]},",
                AT "'disk': {'nodes': 'all', 'fsync': '1ms'}, 'for': '1ms'}"),
        1, &echo_node_type);
    cr_assert(rig_do(rig, 0));
    rig_run_until(rig, 5 * MS);
    for (uint32_t node = 1; node <= 2; node++) {
        rig_ask(rig, node, SIM_REQUEST_COMMAND, "k", "v");
    }
    rig_run_until(rig, 25 * MS);
    cr_expect_gt(rig->cluster->machines[1].durable_write_id, 0);
    cr_expect_eq(rig->cluster->machines[2].durable_write_id, 0);
    rig_run_until(rig, 45 * MS);
    cr_expect_gt(rig->cluster->machines[2].durable_write_id, 0);
    rig_free(rig);
}
