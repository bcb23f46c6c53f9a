/* Tests a simulated host, the code around a Raft node, that is late to fire
 * timers, report writes, send messages or apply entries. Also tests damaged
 * messages, restarts with other settings, and large values. */
#include <criterion/criterion.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "raft/message.h"
#include "sim/checks/liveness/majority.h"
#include "sim/engine/world/cluster.h"
#include "sim/engine/world/host.h"
#include "sim/scenario/parsed.h"
#include "tests/support/sim_harness.h"

#define MS UINT64_C(1000)

/* A scenario with these further keys, whose nodes are one millisecond apart,
 * with disks of two milliseconds and no clients. */
#define CLUSTER(keys)                                                          \
    "{'description': 'x', 'duration': '100s', 'network': {'delay': '1ms'},"    \
    " 'disk': {'write': '0us', 'fsync': '2ms'},"                               \
    " 'workload': {'clients': 0, 'delay': '0us'}, " keys "}"

/* Returns input `n`, from 0, of this kind and sender that the echo node (a stub
 * that records its inputs) has got, or NULL. */
static const struct echo_input *nth_input(const struct rig *rig, uint32_t node,
                                          enum sim_input_kind kind,
                                          uint32_t from, size_t n)
{
    const struct echo_node *echo = rig_echo(rig, node);
    for (size_t i = 0; i < echo->n_inputs; i++) {
        if (echo->inputs[i].kind == kind && echo->inputs[i].from == from &&
            n-- == 0) {
            return &echo->inputs[i];
        }
    }
    return NULL;
}

/* Returns the time at which the node got its first such input. */
static uint64_t first_us(const struct rig *rig, uint32_t node,
                         enum sim_input_kind kind, uint32_t from)
{
    const struct echo_input *input = nth_input(rig, node, kind, from, 0);
    cr_assert_not_null(input);
    return input->now_us;
}

/* Runs until that time, and then proposes a command to the node. */
static void write_at(struct rig *rig, uint32_t node, uint64_t time_us)
{
    rig_run_until(rig, time_us);
    rig_ask(rig, node, SIM_REQUEST_COMMAND, "k", "v");
}

/* Returns the echo type with these SIM_ASSUMES_ and SIM_PERMITS_ flags. */
static struct sim_node_type echo_with(uint32_t assumes, uint32_t permits)
{
    struct sim_node_type type = echo_node_type;
    type.size = sizeof type;
    type.assumes = assumes;
    type.permits = permits;
    return type;
}

/* --- timers, reports and messages ----------------------------------------- */

Test(late_host, a_timer_fires_late_unless_the_node_counts_ticks)
{
    static const char text[] = CLUSTER(
        "'host': {'timer': '3ms', 'by_node': [{'nodes': 2, 'timer': '7ms'}]}");
    struct rig *rig = rig_new(text, 1, &echo_node_type);
    rig_run_until(rig, 30 * MS);
    cr_expect_eq(first_us(rig, 1, SIM_INPUT_TIMER, SIM_NONE), 13 * MS);
    cr_expect_eq(first_us(rig, 2, SIM_INPUT_TIMER, SIM_NONE), 17 * MS);
    cr_expect_eq(nth_input(rig, 1, SIM_INPUT_TIMER, SIM_NONE, 1)->now_us,
                 26 * MS);
    rig_free(rig);

    struct sim_node_type ticking = echo_with(SIM_ASSUMES_TICKS, 0);
    rig = rig_new(text, 1, &ticking);
    rig_run_until(rig, 30 * MS);
    cr_expect_eq(first_us(rig, 1, SIM_INPUT_TIMER, SIM_NONE), 10 * MS);
    rig_free(rig);
}

Test(late_host, writes_are_reported_late_and_together)
{
    for (uint32_t early = 0; early <= 1; early++) {
        struct sim_node_type type =
            echo_with(0, early ? SIM_PERMITS_SEND_BEFORE_WRITTEN : 0);
        struct rig *rig =
            rig_new(CLUSTER("'host': {'written': '5ms'}"), 1, &type);
        write_at(rig, 1, 0);
        write_at(rig, 1, 3 * MS);
        rig_run_until(rig, 9 * MS);
        const struct echo_input *written =
            nth_input(rig, 1, SIM_INPUT_WRITTEN, SIM_NONE, 0);
        cr_assert_not_null(written);
        cr_expect_eq(written->now_us, 7 * MS);
        cr_expect_eq(written->number, 2);
        cr_expect_null(nth_input(rig, 1, SIM_INPUT_WRITTEN, SIM_NONE, 1));
        cr_expect_eq(first_us(rig, 2, SIM_INPUT_MESSAGE, 1),
                     early ? 3 * MS : 8 * MS);
        rig_free(rig);
    }
}

Test(late_host, a_report_does_not_reach_the_next_incarnation)
{
    struct rig *rig = rig_new(CLUSTER("'host': {'written': '5ms'}, 'faults': "
                                      "[{'at': '100s', 'restart': 1}]"),
                              1, &echo_node_type);
    write_at(rig, 1, 0);
    rig_run_until(rig, 3 * MS);
    cr_assert(rig_do(rig, 0));
    write_at(rig, 1, 3 * MS);
    rig_run_until(rig, 20 * MS);
    cr_expect_eq(first_us(rig, 1, SIM_INPUT_WRITTEN, SIM_NONE), 10 * MS);
    rig_free(rig);
}

Test(late_host, a_message_leaves_late_after_its_write)
{
    struct rig *rig =
        rig_new(CLUSTER("'host': {'send': '4ms'}"), 1, &echo_node_type);
    write_at(rig, 1, 0);
    rig_run_until(rig, 9 * MS);
    cr_expect_eq(first_us(rig, 1, SIM_INPUT_WRITTEN, SIM_NONE), 2 * MS);
    cr_expect_eq(first_us(rig, 2, SIM_INPUT_MESSAGE, 1), 7 * MS);
    rig_free(rig);
}

/* --- state machines ------------------------------------------------------- */

Test(late_host, inputs_and_answers_wait_while_entries_are_applied)
{
    struct rig *rig = rig_new(CLUSTER("'host': {'apply': '40ms'}"), 1, NULL);
    rig_run_until(rig, 2000 * MS);
    uint32_t leader = rig_find_leader(rig);
    const struct sim_machine *machine = &rig->cluster->machines[leader];
    uint64_t applied = machine->last_applied;
    rig_ask(rig, leader, SIM_REQUEST_COMMAND, "k", "v");
    while (machine->last_applied == applied) {
        rig_step(rig);
    }
    uint64_t from_us = rig->cluster->now_us;
    uint64_t last = machine->view.last.index;
    rig_ask(rig, leader, SIM_REQUEST_COMMAND, "k", "w");
    rig_run_until(rig, from_us + 40 * MS - 1);
    cr_expect_eq(rig->answers[SIM_ANSWER_DONE], 0);
    cr_expect_eq(machine->view.last.index, last);
    rig_run_until(rig, from_us + 40 * MS);
    cr_expect_eq(rig->answers[SIM_ANSWER_DONE], 1);
    cr_expect_eq(machine->view.last.index, last + 1);
    rig_free(rig);
}

/* A scenario with these snapshot settings. Step 1 compacts the log of node 2,
 * and step 2 restarts it. */
#define SNAPSHOTS(keys)                                                        \
    CLUSTER("'snapshots': {'every': 0, " keys "}, 'faults': ["                 \
            "{'at': '0s', 'expire_timer': 1}, {'at': '100s', 'compact': 2},"   \
            "{'at': '100s', 'restart': 2}]")

Test(late_host, a_node_hears_nothing_while_it_restores)
{
    struct rig *rig = rig_new(SNAPSHOTS("'restore': '3s'"), 1, NULL);
    const struct sim_machine *machine = &rig->cluster->machines[2];
    rig_run_until(rig, 1000 * MS);
    cr_assert(rig_do(rig, 1));
    rig_run_until(rig, 2000 * MS);
    cr_assert(rig_do(rig, 2));
    rig_run_until(rig, 5000 * MS - 1);
    cr_expect_eq(machine->view.leader, SIM_NONE);
    cr_expect(strstr(rig->trace.text, "node 2 takes 3.000000 s to restore"));
    rig_run_until(rig, 5000 * MS);
    cr_expect_eq(machine->view.leader, 1);

    /* What waits is lost in a crash. */
    cr_assert(rig_do(rig, 2));
    rig_run_until(rig, 6000 * MS);
    size_t waiting = machine->host->state.inbox_count;
    uint64_t lost = rig->cluster->counts.messages_lost_at_machines;
    cr_assert_gt(waiting, 10);
    cr_assert(rig_do(rig, 2));
    cr_expect_eq(rig->cluster->counts.messages_lost_at_machines - lost,
                 waiting - 1); /* one was its timer */
    rig_free(rig);
}

/* It takes two snapshots, because one of them uses the node's own buffer. */
Test(late_host, a_snapshot_has_the_state_at_its_beginning)
{
    struct rig *rig = rig_new(SNAPSHOTS("'save': '500ms'"), 1, NULL);
    const struct sim_machine *machine = &rig->cluster->machines[2];
    for (uint64_t at_us = 1000 * MS; at_us <= 2000 * MS; at_us += 1000 * MS) {
        rig_run_until(rig, at_us);
        uint64_t before = machine->snapshot_index;
        uint64_t applied = machine->last_applied;
        cr_assert(rig_do(rig, 1));
        write_at(rig, 1, at_us);
        rig_run_until(rig, at_us + 500 * MS - 1);
        cr_expect_gt(machine->last_applied, applied);
        cr_expect_eq(machine->snapshot_index, before);
        cr_expect_not(sim_cluster_compact(rig->cluster, 2, 0));
        rig_run_until(rig, at_us + 500 * MS);
        cr_expect_eq(machine->snapshot_index, applied);
    }
    rig_free(rig);
}

Test(late_host, an_adapter_without_begin_snapshot_gets_the_image_at_once)
{
    struct sim_node_type type = sim_raft_node_type;
    type.size = offsetof(struct sim_node_type, begin_snapshot);
    struct rig *rig = rig_new(SNAPSHOTS("'save': '500ms'"), 1, &type);
    rig_run_until(rig, 1000 * MS);
    cr_assert(rig_do(rig, 1));
    cr_expect_gt(rig->cluster->machines[2].snapshot_index, 0);
    rig_free(rig);
}

/* --- damaged messages ----------------------------------------------------- */

/* With one byte too many, a message is damaged already. Now and then its copy
 * is cut to the true size, and the node takes that. */
Test(late_host, a_damaged_copy_that_the_node_takes_is_reported)
{
    const struct sim_node_type *type = &sim_raft_node_type;
    struct raft_message message = {.kind = RAFT_MESSAGE_VOTE_RESPONSE};
    uint8_t bytes[64] = {0};
    struct sim_input input = {.kind = SIM_INPUT_MESSAGE};
    input.message.from = 2;
    input.message.bytes = bytes;
    input.message.size = raft_message_encode(&message, bytes) + 1;
    for (uint32_t ppm = 0; ppm <= 1000000; ppm += 1000000) {
        struct sim_scenario *scenario =
            harness_parse("{'description': 'x'}", 1);
        struct sim_outputs outputs;
        struct sim_node_options options = scenario->raft;
        options.id = 1;
        options.corrupt_messages_ppm = ppm;
        struct sim_node *node = type->create(&options, &(struct sim_image){0});
        cr_assert_not_null(node);
        type->step(node, &(struct sim_input){.kind = SIM_INPUT_START},
                   &outputs);
        for (int i = 0; i < 2000; i++) {
            cr_assert_eq(type->step(node, &input, &outputs), SIM_NODE_REFUSED);
        }
        cr_expect_eq(type->reason(node) != NULL, ppm > 0);
        type->destroy(node);
        sim_scenario_free(scenario);
    }
}

Test(late_host, damaged_copies_change_nothing)
{
    static const char plain[] = "{'description': 'x', 'duration': '2s'}";
    static const char damaged[] = "{'description': 'x', 'duration': '2s',"
                                  " 'raft': {'corrupt_messages': '100%'}}";
    cr_expect_eq(harness_run(damaged, 1, NULL).hash,
                 harness_run(plain, 1, NULL).hash);
}

/* --- progress ------------------------------------------------------------- */

Test(late_host, no_lateness_makes_a_correct_raft_miss_progress)
{
    static const char *const keys[] = {
        "'host': {'timer': '40s'}",
        "'host': {'written': '40s'}",
        "'host': {'send': '40s'}, 'network': {'fifo': true}",
        "'host': {'apply': '40s'}",
        "'host': {'apply': '400ms'}",
        "'snapshots': {'every': 5, 'restore': '40s'}",
    };
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        char text[400];
        snprintf(text, sizeof text,
                 "{'description': 'x', 'duration': '25s', %s,"
                 " 'workload': {'rate': '5/s'},"
                 " 'faults': [{'at': '2s', 'crash': [1, 2], 'for': '1s'}]}",
                 keys[i]);
        struct sim_run_result result = harness_run(text, 1, NULL);
        cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "%s: %s", keys[i],
                     result.violation.text);
    }
}

Test(late_host, a_cluster_that_cannot_work_still_misses_progress)
{
    struct sim_run_result result = harness_run(
        "{'description': 'x', 'duration': '1s', 'host': {'timer': '1ms'},"
        " 'network': {'drop': '100%'}}",
        1, NULL);
    cr_assert(result.violated);
    cr_expect(strstr(result.violation.text, "there is no leader"), "%s",
              result.violation.text);
}

Test(late_host, clients_are_owed_service_only_by_hosts_that_are_timely)
{
    static const char *const texts[] = {
        CLUSTER("'host': {'timer': '20ms', 'send': '9ms', 'written': '9ms'}"),
        CLUSTER("'host': {'timer': '100ms'}"),
        CLUSTER("'host': {'send': '50ms'}"),
        CLUSTER("'host': {'written': '50ms'}"),
        CLUSTER("'faults': [{'at': '1s', 'restart': 1, 'raft': {}}]"),
    };
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct rig *rig = rig_new(texts[i], 1, NULL);
        cr_expect_eq(sim_majority_is_timely(rig->cluster), i == 0, "%zu", i);
        rig_free(rig);
    }
}

/* Each entry keeps the leader from its heartbeats, so leaders do not stay. */
Test(late_host, clients_are_not_owed_service_by_busy_state_machines)
{
    struct sim_run_result result = harness_run(
        "{'description': 'x', 'duration': '60s', 'host': {'apply': '1s'}}", 1,
        NULL);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "%s",
                 result.violation.text);
}

/* The votes arrive before the host reports the candidate's own as written. */
Test(late_host, a_candidate_may_wait_for_the_report_of_its_vote)
{
    struct sim_run_result result = harness_run(
        "{'description': 'x', 'duration': '1s', 'host': {'written': '30ms'},"
        " 'expect': {'keeps_rules': true, 'elections_at_least': 1}}",
        1, NULL);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "%s",
                 result.unmet[0].text);
}

/* --- other settings ------------------------------------------------------- */

Test(late_host, a_node_keeps_the_settings_of_its_latest_restart)
{
    struct rig *rig = rig_new(
        CLUSTER("'raft': {'by_node': [{'nodes': 2, 'max_sessions': 7}]},"
                "'faults': ["
                "{'at': '100s', 'crash': [1, 2], 'for': '1s',"
                " 'raft': {'pre_vote': false}},"
                "{'at': '100s', 'restart': [1, 2]},"
                "{'at': '100s', 'stop': 2, 'for': '1s', 'raft': {}}]"),
        1, NULL);
    const struct sim_machine *machines = rig->cluster->machines;
    cr_assert(rig_do(rig, 0));
    rig_run_until(rig, 1000 * MS);
    cr_assert(rig_do(rig, 1));
    cr_expect_not(machines[1].options->pre_vote);
    cr_expect_not(machines[2].options->pre_vote);
    cr_expect(machines[3].options->pre_vote);
    cr_expect_eq(machines[1].options->max_sessions, 4096);
    cr_expect_eq(machines[2].options->max_sessions, 7);
    cr_assert(rig_do(rig, 2));
    rig_run_until(rig, 2000 * MS);
    cr_expect(machines[2].options->pre_vote);
    cr_expect_eq(machines[2].options->max_sessions, 7);
    rig_free(rig);
}

/* Node 2 ignores a candidate while it hears a leader, as its first settings
 * allow and its later ones do not. */
Test(late_host, rules_judge_each_incarnation_by_its_own_settings)
{
    struct sim_run_result result = harness_run(
        "{'description': 'x', 'duration': '3s',"
        " 'raft': {'pre_vote': false}, 'faults': ["
        "{'at': '0s', 'expire_timer': 1}, {'at': '1s', 'expire_timer': 3},"
        "{'at': '2s', 'restart': [1, 2, 3], 'raft': {'check_quorum': false}}],"
        " 'workload': {'clients': 0},"
        " 'expect': {'keeps_rules': true, 'elections_at_least': 2}}",
        1, NULL);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "%s",
                 result.unmet[0].text);
}

/* --- large values --------------------------------------------------------- */

Test(late_host, large_values_lower_only_the_default_rate)
{
    static const struct {
        const char *keys;
        uint64_t interval_us;
    } cases[] = {
        {"'value_bytes': '64KiB'", 20 * MS},
        {"'value_bytes': '1MiB'", 320 * MS},
        {"'value_bytes': '1MiB', 'rate': '100/s'", 20 * MS},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[200];
        snprintf(text, sizeof text, "{'description': 'x', 'workload': {%s}}",
                 cases[i].keys);
        struct sim_scenario *scenario = harness_parse(text, 1);
        cr_expect_eq(scenario->workload.interval_us, cases[i].interval_us);
        sim_scenario_free(scenario);
    }
}

/* The second command has two values: the expected one and the new one. */
Test(late_host, the_largest_values_fit_into_a_command)
{
    struct sim_run_result result = harness_run(
        "{'description': 'x', 'nodes': 1, 'duration': '1s',"
        " 'workload': {'clients': 0, 'value_bytes': '8MB'}, 'faults': ["
        "{'at': '500ms', 'propose': {'to': 1, 'key': 'k', 'client': 1}},"
        "{'at': '700ms', 'propose': {'to': 1, 'key': 'k', 'client': 1,"
        " 'compare': true}}], 'expect': {'answers_at_least': 2}}",
        1, NULL);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED);
}
