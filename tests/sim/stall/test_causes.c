/* Tests that the diagnosis of a missed expectation names its causes, such as
 * settings, links or members. diagnosis_cases.h describes the fields of a
 * case. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "tests/sim/stall/diagnosis_cases.h"
#include "tests/support/broken_internal.h"
#include "tests/support/sim_harness.h"

Test(missed_causes, a_node_without_pre_vote_ends_a_reign)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '10s', 'raft': {'pre_vote': false}, 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '3s', 'cut': "
                 "{'from': [1, 2], 'to': 3}, 'for': '5s'}], 'expect': "
                 "{'elections_at_most': 1}",
         .causes = {SIM_CAUSE_CAMPAIGN, SIM_CAUSE_LAST_HEARD_LEADER,
                    SIM_CAUSE_NO_PRE_VOTE},
         .text = "meanwhile, no message passes from 1 to 3; without "
                 "\"pre_vote\", each campaign begins a new term, and a leader "
                 "that hears of it steps down",
         .lines = {"cut: 1->3, 2->3"}},
        {.body = "'duration': '10s', 'raft': {'pre_vote': false}, 'workload': "
                 "{'clients': 4, 'rate': '100/s'}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '3s', 'cut': {'from': [1, 2], "
                 "'to': 3}, 'for': '5s'}], 'expect': {'leader': 1}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_LED_UNTIL,
                    SIM_CAUSE_NEWER_TERM, SIM_CAUSE_NO_PRE_VOTE},
         .text = "node 1 had led until # s, when node 3 was in term #; "
                 "without \"pre_vote\", each campaign begins a new term, and "
                 "a leader that hears of it steps down",
         .lines = {"steps down as leader of term 1: 3 is in term "}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, what_is_too_slow_is_reported_with_its_metrics)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '20s', 'network': {'delay': {'uniform': "
                 "['160ms', '180ms']}}, 'expect': {'commits_at_least': 200}",
         .causes = {SIM_CAUSE_LOST_ROUNDS, SIM_CAUSE_LOST_ROUND,
                    SIM_CAUSE_SHORT_TIMEOUTS},
         .text = "a message took # s on average, and \"election_timeout\" is "
                 "150ms to 300ms",
         .rule = "Messages have to be much faster than the election timeout",
         .lines = {"; it loses "}},
        {.body =
             "'duration': '10s', 'network': {'delay': '20ms'}, 'workload': "
             "{'clients': 8, 'rate': '100/s', 'give_up': '35ms', 'operations': "
             "{'set': 1}}, 'expect': {'answers_at_least': 500}",
         .causes = {SIM_CAUSE_CLIENTS_GAVE_UP, SIM_CAUSE_COMMIT_TIME},
         .text = "each after 35ms (\"give_up\"); it took 0.04",
         .lines = {"no client gets an answer"}},
        {.body = "'duration': '16s', 'snapshots': {'every': 100}, 'network': "
                 "{'links': [{'from': [1, 2], 'to': 3, 'bandwidth': "
                 "'20KB/s'}]}, 'workload': {'clients': 8, 'rate': '200/s', "
                 "'keys': 64, 'value_bytes': 8192, 'stop': '5s', 'operations': "
                 "{'set': 1}}, 'faults': [{'at': '0s', 'expire_timer': 1}, "
                 "{'at': '500ms', 'crash': 3, 'for': '4s'}]",
         .causes = {SIM_CAUSE_LOG_END, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_BANDWIDTH, SIM_CAUSE_SNAPSHOT_INCOMPLETE},
         .text = "leader 1 began to send node 3 a snapshot up to entry 100 at "
                 "# s, and it was not complete there at 14.500000 s",
         .lines =
             {"crash: node 3",
              "restart: node 3 (/faults/1): it was down since 0.500000 s"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_change_waits_for_the_one_before)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'nodes': 4, 'members': [1, 2, 3], 'duration': '10s', 'raft': "
                 "{'catch_up': false}, 'faults': [{'at': '500ms', 'cut': "
                 "{'from': 'all', 'to': 4}}, {'at': '1s', 'crash': 3}, {'at': "
                 "'3s', 'add': 4}, {'after': '100ms', 'remove': 3}], 'expect': "
                 "{'voters': [1, 2, 4]}",
         .causes = {SIM_CAUSE_LEADERLESS_AT_END, SIM_CAUSE_LAST_CHANGE,
                    SIM_CAUSE_FAULTS_AT_END},
         .text = "the last change of the members was entry ",
         .lines = {"request: remove 3: postponed: the leader waits until the "
                   "last change, entry "}},
        {.body = "'nodes': 4, 'members': [1, 2, 3, {'node': 4, 'as': "
                 "'learner'}], 'duration': '8s', 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'transfer': 4}], 'expect': "
                 "{'during': [{'from': '2s', 'new_leader_within': '1s'}]}",
         .causes = {SIM_CAUSE_LEADER_HEARD},
         .text = "heard from node 1, which led",
         .lines = {"postponed: 4 is a learner, and only voters can lead"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, two_settings_that_do_not_fit_are_named)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '5s', 'raft': {'lease_reads': true, "
                 "'clock_drift': '95%'}, 'network': {'delay': '30ms'}, "
                 "'workload': {'clients': 2, 'rate': 'max', 'operations': "
                 "{'read_lease': 1}}, 'expect': {'reads_at_least': 2000}",
         .causes = {SIM_CAUSE_SHORT_LEASES},
         .text = "no read was answered by lease: with \"clock_drift\" at 95%, "
                 "a lease ends 3.846ms after a leader asked for it, and "
                 "answers take 60ms"},
        {.body =
             "'duration': '20s', 'workload': {'clients': 10, 'rate': '50/s', "
             "'delay': '300ms'}, 'expect': {'answers_at_least': 200}",
         .causes = {SIM_CAUSE_SHORT_CLIENT_TIMEOUT},
         .text = "take 600ms between a client and a server (\"delay\"), but "
                 "after 500ms a client turns to another one (\"timeout\")"},
        {.body = "'duration': '8s', 'workload': {'clients': 4, 'rate': "
                 "'200/s'}, 'faults': [{'at': '1s', 'crash': 'a follower', "
                 "'for': '2s'}, {'when': {'sent': 'install_request'}, 'crash': "
                 "'leader', 'for': '1s'}]",
         .causes = {SIM_CAUSE_NO_SNAPSHOT_NEEDED, SIM_CAUSE_SNAPSHOTS_OFF},
         .text = "a follower gets a snapshot only if it needs entries that "
                 "the leader has dropped; the scenario sets no \"snapshots\", "
                 "so a node makes one only for the action \"compact\""},
        {.body = "'duration': '10s', 'network': {'links': [{'from': 'all', "
                 "'to': 3, 'bandwidth': '2KB/s'}]}, 'workload': {'clients': 8, "
                 "'rate': '100/s', 'value_bytes': 1024, 'operations': {'set': "
                 "1}}, 'faults': [{'at': '0s', 'expire_timer': 1}]",
         .causes = {SIM_CAUSE_LOG_END, SIM_CAUSE_IN_FLIGHT,
                    SIM_CAUSE_BANDWIDTH},
         .text = "# messages from node 1 to node 3 were still in flight (the "
                 "bandwidth is # bytes a second)"},
        {.body = "'duration': '5s', 'raft': {'max_pending_reads': 1}, "
                 "'network': {'delay': '10ms'}, 'workload': {'clients': 40, "
                 "'rate': 'max', 'operations': {'set': 1, 'read': 99}}, "
                 "'expect': {'reads_at_least': 4000}",
         .causes = {SIM_CAUSE_READS_REFUSED},
         .text = "leaders refused # reads: a server keeps at most 1 of them "
                 "waiting (\"max_pending_reads\")"},
        {.body = "'duration': '10s', 'network': {'messages': [{'kind': "
                 "'vote_response', 'lost': true}]}, 'expect': "
                 "{'leader_within': '1s'}",
         .causes = {SIM_CAUSE_LOST_ROUNDS, SIM_CAUSE_LOST_ROUND,
                    SIM_CAUSE_LOSSY_RULE},
         .text = "; the rule /network/messages/0 loses messages"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, witnesses_alone_are_no_lack_of_a_majority)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '8s', 'members': [1, {'node': 2, 'as': "
                 "'witness'}, {'node': 3, 'as': 'witness'}], 'faults': [{'at': "
                 "'0s', 'expire_timer': 1}, {'at': '2s', 'crash': 1, 'for': "
                 "'3s'}], 'expect': {'during': [{'from': '2s', "
                 "'new_leader_within': '1s'}]}",
         .causes = {SIM_CAUSE_NO_FULL_VOTER, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_WITNESSES},
         .text = "no server that can lead was connected to a majority from "
                 "2.000000 s to 3.000000 s: 1 is down; 2, 3 are witnesses, "
                 "which never lead",
         .rule = "so it never leads",
         .lines = {"crash: node 1"}},
        {.body = "'duration': '6s', 'raft': {'lease_reads': false}, "
                 "'workload': {'clients': 4, 'rate': '100/s', 'operations': "
                 "{'set': 1, 'read': 3}}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'link': {'from': [2, 3], "
                 "'to': 1, 'messages': 'read_request', 'drop': '100%'}, 'for': "
                 "'3s'}], 'expect': {'answered_within': '300ms'}",
         .causes = {SIM_CAUSE_KIND_LOST, SIM_CAUSE_FAULTS_MEANWHILE},
         .by_chance = true,
         .text = "every read_request between nodes was lost ("},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, what_a_node_is_and_what_counts_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'nodes': 4, 'members': [1, 2, 3, {'node': "
                 "4, 'as': 'learner', 'priority': 9}], 'expect': {'leader': 4}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_LEARNER},
         .text = "node 4 is a learner, and only voters lead"},
        {.body = "'duration': '4s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'faults': [{'when': {'stored': 5, 'node': 4}, 'crash': 1}]",
         .causes = {SIM_CAUSE_NOT_MEMBER},
         .text = "node 4 is not a member, so it gets no entries"},
        {.body = "'duration': '5s', 'workload': {'clients': 4, 'rate': "
                 "'200/s', 'operations': {'read_log': 1}}, 'expect': "
                 "{'reads_at_least': 300}",
         .causes = {SIM_CAUSE_READS_THROUGH_LOG},
         .text = "# reads of this run went through the log (\"read_log\"), "
                 "and \"reads_at_least\" does not count those"},
        {.body = "'duration': '6s', 'network': {'messages': [{'kind': "
                 "'timeout_now', 'lost': true}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'transfer': 2}, {'when': "
                 "{'received': 'timeout_now', 'to': 2}, 'crash': 1}]",
         .causes = {SIM_CAUSE_KIND_NOT_ARRIVED, SIM_CAUSE_LOSSY_RULE},
         .text = " timeout_now were sent to node 2 since 2.000000 s, and none "
                 "arrived; the rule /network/messages/0 loses messages",
         .lines = {"request: transfer 2"}},
        {.body = "'duration': '5s', 'workload': {'clients': 2, 'rate': 'max', "
                 "'operations': {'set': 1}}, 'disk': {'by_node': [{'nodes': "
                 "[2, 3], 'fsync': '120ms'}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}], 'expect': {'commits_at_least': 400}",
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_WRITE_TIME},
         .text = "a message between nodes took # s on average"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, leaders_are_missing_again_and_again)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '8s', 'nemeses': [{'every': '600ms', 'crash': "
             "'leader', 'for': '300ms'}], 'expect': {'commits_at_least': 500}",
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_CLIENTS_TIMED_OUT,
                    SIM_CAUSE_LEADERLESS_IN_ALL},
         .text = "there was no leader for # s in all"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, reads_are_stuck_or_never_asked_for)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '5s', 'raft': {'check_quorum': false}, "
                 "'workload': {'operations': {'read': 1}, 'clients': 4, "
                 "'timeout': '100ms'}, 'faults': [{'at': '2s', 'cut': {'from': "
                 "'rest', 'to': 'leader'}}], 'expect': {'during': [{'from': "
                 "'2100ms', 'reads_at_least': 50}]}",
         .causes = {SIM_CAUSE_NO_READS, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_SILENT_SINCE},
         .text = "at # s, node 1 leads, but no read is answered until "
                 "5.000000 s: no message passes from 2, 3 to 1"},
        {.body = "'duration': '3s', 'workload': {'operations': {'set': 1}}, "
                 "'expect': {'reads_at_least': 1}",
         .causes = {SIM_CAUSE_NO_READ_REQUESTS},
         .text = "at # s, node 1 leads, and no read other than through the "
                 "log reaches it until 3.000000 s"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, what_never_came_about_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '3s', 'faults': [{'when': {'sent': "
                 "'timeout_now'}, 'crash': 1}]",
         .causes = {SIM_CAUSE_KIND_NOT_SENT},
         .text = "no timeout_now was sent between nodes since 0.000000 s"},
        {.body = "'duration': '2s', 'expect': {'voters': [1, 2]}",
         .causes = {SIM_CAUSE_NO_CHANGE},
         .text = "no leader appended a change of the members"},
        {.body = "'duration': '2s', 'nodes': 4, 'members': [1, 2, 3, {'node': "
                 "4, 'as': 'learner'}], 'workload': {'stop': '1s'}, 'expect': "
                 "{'voters': [1, 2, 3, 4]}",
         .causes = {SIM_CAUSE_NO_CHANGE, SIM_CAUSE_STILL_LEARNER},
         .text = "no leader appended a change of the members; node 4 is still "
                 "a learner, although it has caught up"},
        {.body = "'duration': '2s', 'snapshots': {'every': 5000}, 'expect': "
                 "{'snapshots_at_least': 1}",
         .causes = {SIM_CAUSE_SNAPSHOT_INTERVAL},
         .text = "a node makes a snapshot for every 5000 entries, and only # "
                 "were committed"},
        {.body = "'duration': '4s', 'snapshots': {'every': 20}, 'faults': "
                 "[{'at': '1s', 'crash': 'a follower', 'for': '2s'}], "
                 "'expect': {'installs_at_most': 0}",
         .causes = {SIM_CAUSE_SNAPSHOT_NEEDED, SIM_CAUSE_ENTRIES_KEPT},
         .text = "a follower needed entries that the leader had dropped; "
                 "after each snapshot, nodes keep the last 0 entries before "
                 "it (\"keep\")"},
        {.body = "'duration': '1s', 'expect': {'refused_starts_at_least': 1}",
         .causes = {SIM_CAUSE_FEW_REFUSED_STARTS},
         .text = "a node refuses to start only from a corrupted disk "
                 "(attempts to start a node again in this run: 0)"},
        {.body = "'duration': '1s', 'expect': {'violation': "
                 "'snapshot_equals_replay'}",
         .causes = {SIM_CAUSE_PROPERTY_NOT_EVALUATED},
         .text = "the property was never evaluated in this run"},
        {.body = "'duration': '1s', 'raft': {'lease_reads': false}, "
                 "'workload': {'operations': {'read_lease': 1, 'set': 1}}, "
                 "'expect': {'violation': 'linearizability'}",
         .causes = {SIM_CAUSE_PROPERTY_HELD, SIM_CAUSE_LEASES_OFF},
         .text =
             "the property held each time that it was evaluated; "
             "\"lease_reads\" is off, so a majority was asked for each read"},
        {.body = "'duration': '1s', 'raft': {'lease_reads': true, "
                 "'clock_drift': '5%'}, 'clocks': [{'nodes': [1], 'rate': "
                 "'1%'}], 'workload': {'operations': {'read_lease': 1, 'set': "
                 "1}}, 'expect': {'violation': 'linearizability'}",
         .causes = {SIM_CAUSE_PROPERTY_HELD, SIM_CAUSE_LEASES_SAFE},
         .text = "the property held each time that it was evaluated; the "
                 "clocks differ by no more than \"clock_drift\" says, so "
                 "leases end in time"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_voter_that_never_answered_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'nodes': 5, 'duration': '5s', 'raft': {'check_quorum': false}, "
             "'faults': [{'at': '0s', 'crash': [4, 5]}, {'at': '0s', "
             "'expire_timer': 1}, {'at': '2s', 'restart': [4, 5]}, {'at': "
             "'2s', 'cut': {'from': [3, 4, 5], 'to': 1}}], 'expect': "
             "{'during': [{'from': '2100ms', 'commits_at_least': 50}]}",
         .causes = {SIM_CAUSE_NO_COMMITS, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_SILENT_SINCE, SIM_CAUSE_SILENT},
         .text = "at 2.100000 s, node 1 leads, but nothing is committed until "
                 "5.000000 s: no message passes from 3, 4, 5 to 1"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, campaigns_count_without_requests_for_votes)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'nodes': 1, 'duration': '2s', 'disk': {'fsync': '400ms'}, "
             "'expect': {'leader_within': '2s', 'progress_within': 'never'}",
         .causes = {SIM_CAUSE_FAILED_CAMPAIGNS},
         .never = SIM_CAUSE_NO_CAMPAIGN,
         .text = "# campaigns began from 0.000000 s to 2.000000 s, while no "
                 "node led"},
        {.body = "'nodes': 1, 'duration': '1s', 'expect': {'terms_at_most': 0}",
         .causes = {SIM_CAUSE_CAMPAIGN},
         .text = "node 1 campaigned in term 1 at # s"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_node_that_led_has_campaigned)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '1s', 'faults': [{'at': '0s', 'expire_timer': "
                 "1}, {'at': '950ms', 'crash': 1}], 'expect': {'leader': 1}",
         .causes = {SIM_CAUSE_FAULTS_AT_END, SIM_CAUSE_NO_CAMPAIGN_SINCE},
         .never = SIM_CAUSE_NEVER_CAMPAIGNED,
         .text = "1 is down; node 1 has not campaigned since # s"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_stall_is_named_by_the_exchange_that_repeats)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '1s', 'expect': {'progress_within': '3s'}, "
                 "'network': {'messages': [{'kind': 'pre_vote_response', "
                 "'lost': true}]}",
         .causes = {SIM_CAUSE_EXCHANGE, SIM_CAUSE_EXCHANGE_ACCEPTED,
                    SIM_CAUSE_EXCHANGE_STATE, SIM_CAUSE_LOSSY_RULE},
         .text = "an exchange repeats without effect from # s to # s: node # "
                 "gets # pre_vote_request messages from node #, and accepts #; "
                 "the log of node # is empty (commit index 0)"},
        /* Many faults, all over; a clock that stays wrong; and one follower
         * that the leader does not hear any more. */
        {.body = "'duration': '2s', 'expect': {'progress_within': '3s'}, "
                 "'raft': {'by_node': [{'nodes': [2, 3], 'election_timeout': "
                 "'1h'}]}, 'clocks': [{'nodes': 2, 'rate': '9%'}], 'network': "
                 "{'messages': [{'from': 3, 'number': [9, 1000000], 'lost': "
                 "true}]}, 'nemeses': [{'every': '50ms', 'crash': 3, 'for': "
                 "'30ms', 'from': '500ms'}]",
         .causes = {SIM_CAUSE_EXCHANGE, SIM_CAUSE_EXCHANGE_STATE},
         .text = "node 3 gets # append_request messages from node 1, all "
                 "without entries, and declines #",
         .lines = {"at this time, the clock of 2", "is follower of term 1"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_campaign_is_traced_to_what_the_node_had_heard)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '400ms', 'raft': {'pre_vote': false, "
                 "'election_timeout': '1s'}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '100ms', 'cut': {'from': 1, 'to': "
                 "3}, 'for': '200ms'}, {'at': '300ms', 'expire_timer': 3}], "
                 "'expect': {'terms_at_most': 1, 'progress_within': 'never'}",
         .causes = {SIM_CAUSE_LAST_HEARD_LEADER, SIM_CAUSE_FAULTS_BEFORE},
         .text = "; just before, no message passes from 1 to 3"},
        {.body = "'duration': '50ms', 'faults': [{'at': '0s', 'expire_timer': "
                 "1}], 'expect': {'terms_at_most': 0}",
         .causes = {SIM_CAUSE_CAMPAIGN, SIM_CAUSE_NEVER_HEARD_LEADER},
         .text = "; it had never heard from a leader"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_leader_that_is_idle_or_waits_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '300ms', 'workload': {'operations': {'read': "
                 "1}}, 'faults': [{'at': '0s', 'expire_timer': 1}], 'expect': "
                 "{'during': [{'from': '200ms', 'commits_at_least': 50}]}",
         .causes = {SIM_CAUSE_NO_COMMANDS},
         .text = "leads, and no new command reaches it until 0.300000 s"},
        {.body = "'duration': '500ms', 'raft': {'check_quorum': false}, "
                 "'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '100ms', "
                 "'cut': {'from': [2, 3], 'to': 1}}], 'expect': {'during': "
                 "[{'from': '200ms', 'answers_at_least': 5}]}",
         .causes = {SIM_CAUSE_NO_SERVICE, SIM_CAUSE_SILENT_SINCE},
         .by_chance = true,
         .text = "leads, but nothing is committed or read until 0.500000 s"},
        {.body =
             "'duration': '700ms', 'snapshots': {'every': 5, 'restore': "
             "'400ms'}, 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': "
             "'400ms', 'restart': 3}, {'at': '400ms', 'crash': 2}], 'expect': "
             "{'during': [{'from': '500ms', 'commits_at_least': 50}]}",
         .causes = {SIM_CAUSE_LATE_HOST},
         .text = "the host of node 3 was late by up to 0.4",
         .rule = "only by a majority"},
    };
    EXPECT_CASES(cases);
}

/* Is an input filter that drops each message with log entries. */
static bool has_no_entries(struct broken_node *self, struct sim_input *input)
{
    struct sim_message message = {0};
    (void)self;
    if (input->kind == SIM_INPUT_MESSAGE) {
        broken__classify(input->message.bytes, input->message.size, &message);
    }
    return message.n_entries == 0;
}

extern const struct broken_type broken_ignores_entries;
BROKEN_TYPE(ignores_entries, .input = has_no_entries);

static bool node_3_has_no_entries(struct broken_node *self,
                                  struct sim_input *input)
{
    return self->id != 3 || has_no_entries(self, input);
}

/* Sends its first snapshot again in place of every other message to node 3. */
static void repeat_snapshot(struct broken_node *self,
                            const struct sim_input *input)
{
    (void)input;
    for (size_t i = 0; i < self->count; i++) {
        struct sim_output *output = &self->items[i];
        struct sim_message message;
        if (output->kind != SIM_OUTPUT_SEND || output->send.to != 3) {
            continue;
        }
        broken__classify(output->send.bytes, output->send.size, &message);
        if (message.kind == SIM_MESSAGE_INSTALL_REQUEST &&
            message.chunk_size > 0 && self->image_size == 0) {
            self->image_size = output->send.size;
            broken__bytes(self, output->send.bytes, output->send.size, 0);
        } else if (self->image_size > 0 && ++self->tag % 2 == 0) {
            output->send.bytes = self->bytes;
            output->send.size = (uint32_t)self->image_size;
        }
    }
}

extern const struct broken_type broken_repeats_a_snapshot;
BROKEN_TYPE(repeats_a_snapshot, .input = node_3_has_no_entries,
            .outputs = repeat_snapshot);

/* Keeps the first message that it gets, and puts it in place of later ones. */
static void send_first_again(struct broken_node *self,
                             struct sim_output *output)
{
    if (self->image_size == 0) {
        self->image_size = output->send.size;
        broken__bytes(self, output->send.bytes, output->send.size, 0);
    }
    output->send.bytes = self->bytes;
    output->send.size = (uint32_t)self->image_size;
}

/* Sends its first entries in place of all later messages to node 3. */
static void repeat_entries(struct broken_node *self,
                           const struct sim_input *input)
{
    (void)input;
    for (size_t i = 0; i < self->count; i++) {
        struct sim_output *output = &self->items[i];
        struct sim_message message;
        if (output->kind != SIM_OUTPUT_SEND || output->send.to != 3) {
            continue;
        }
        broken__classify(output->send.bytes, output->send.size, &message);
        if (self->image_size > 0 || message.n_entries > 0) {
            send_first_again(self, output);
        }
    }
}

extern const struct broken_type broken_repeats_entries;
BROKEN_TYPE(repeats_entries, .outputs = repeat_entries);

/* Answers each part of a snapshot with its first acknowledgement of entries. */
static void answer_snapshot_with_yes(struct broken_node *self,
                                     const struct sim_input *input)
{
    (void)input;
    for (size_t i = 0; i < self->count; i++) {
        struct sim_output *output = &self->items[i];
        struct sim_message message;
        if (output->kind != SIM_OUTPUT_SEND) {
            continue;
        }
        broken__classify(output->send.bytes, output->send.size, &message);
        if (self->image_size == 0
                ? message.match_index > 0
                : message.kind == SIM_MESSAGE_INSTALL_RESPONSE) {
            send_first_again(self, output);
        }
    }
}

extern const struct broken_type broken_only_answers_snapshots;
BROKEN_TYPE(only_answers_snapshots, .outputs = answer_snapshot_with_yes);

Test(missed_causes, an_accepted_request_that_repeats_names_the_side_at_fault)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '300ms', 'faults': [{'at': '0s', 'expire_timer': "
                 "1}], 'expect': {'progress_within': '1s'}",
         .type = &broken_repeats_entries.base,
         .causes = {SIM_CAUSE_EXCHANGE_ACCEPTED, SIM_CAUSE_EXCHANGE_SENT_AGAIN},
         .text = ", but leader 1 sends these entries again"},
        {.body = "'duration': '900ms', 'snapshots': {'every': 5, 'keep': 0}, "
                 "'raft': {'max_bytes_per_message': 64}, 'faults': [{'at': "
                 "'0s', 'expire_timer': 1}, {'at': '100ms', 'isolate': 3, "
                 "'for': '800ms'}], 'expect': {'progress_within': '2s'}",
         .type = &broken_only_answers_snapshots.base,
         .causes = {SIM_CAUSE_EXCHANGE, SIM_CAUSE_EXCHANGE_NOT_INSTALLED},
         .never = SIM_CAUSE_EXCHANGE_ACCEPTED,
         .text = ", but does not install the snapshot up to entry # of term 1"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, the_round_trip_that_ends_a_gap_is_not_its_cause)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '1s', 'workload': {'clients': 0}, 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '900ms', 'propose': "
                 "{'to': 1, 'key': 'k', 'value': 'v'}}], 'expect': {'during': "
                 "[{'from': '200ms', 'commits_at_least': 5}]}",
         .causes = {SIM_CAUSE_NO_REQUESTS},
         .never = SIM_CAUSE_NO_COMMITS,
         .text = "leads, and no client's request reaches it until 0.9"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, an_exchange_is_reported_with_its_requests_and_answers)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '300ms', 'raft': {'check_quorum': false}, "
                 "'network': {'messages': [{'kind': 'append_response', 'lost': "
                 "true}]}, 'expect': {'progress_within': '1s'}",
         .causes = {SIM_CAUSE_EXCHANGE_EMPTY, SIM_CAUSE_EXCHANGE_ACCEPTED},
         .text = "messages from node 1, all without entries, and accepts #"},
        {.body = "'duration': '300ms', 'expect': {'progress_within': '1s'}",
         .type = &broken_ignores_entries.base,
         .causes = {SIM_CAUSE_EXCHANGE_ENTRIES, SIM_CAUSE_EXCHANGE_UNANSWERED},
         .never = SIM_CAUSE_EXCHANGE_SNAPSHOTS,
         .text = ", the last with entries from 1 on, and answers none"},
        {.body = "'duration': '500ms', 'workload': {'clients': 0}, 'raft': "
                 "{'check_quorum': false, 'by_node': [{'nodes': [2, 3], "
                 "'election_timeout': '1h'}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '200ms', 'compact': 1}], "
                 "'expect': {'progress_within': '3s'}",
         .type = &broken_repeats_a_snapshot.base,
         .causes = {SIM_CAUSE_EXCHANGE, SIM_CAUSE_EXCHANGE_SNAPSHOTS},
         .text = "; meanwhile, it acknowledges a snapshot from that node # "
                 "times, the last up to entry # of term 1"},
        {.body = "'duration': '400ms', 'snapshots': {'every': 5}, 'raft': "
                 "{'max_bytes_per_message': 64}, 'network': {'messages': "
                 "[{'kind': 'install_response', 'lost': true}]}, 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '0s', 'crash': 3, "
                 "'for': '400ms'}], 'expect': {'progress_within': '1s'}",
         .causes = {SIM_CAUSE_EXCHANGE, SIM_CAUSE_EXCHANGE_INCOMPLETE},
         .text = ", and answers # without installing a snapshot"},
        {.body =
             "'duration': '200ms', 'raft': {'by_node': [{'nodes': [2, 3], "
             "'election_timeout': '1h'}]}, 'network': {'messages': [{'from': "
             "3, 'lost': true}]}, 'faults': [{'at': '0s', 'expire_timer': 1}, "
             "{'at': '100ms', 'crash': 3, 'lost_writes': 'all', 'for': "
             "'1ms'}], 'expect': {'progress_within': '1s'}",
         .causes = {SIM_CAUSE_EXCHANGE, SIM_CAUSE_EXCHANGE_DECLINED},
         .text = ", and declines #",
         .rule = "a disk has lost writes"},
    };
    EXPECT_CASES(cases);
}

static void wait_for_an_hour(struct sim_node_options *options)
{
    options->election_timeout_min_us = UINT64_C(3600000000);
    options->election_timeout_max_us = UINT64_C(3600000000);
}

/* Makes the node ask for a timer 10 ms after each step. */
static void tick(struct broken_node *self, const struct sim_input *input)
{
    struct sim_output *timer = broken__output(self, SIM_OUTPUT_TIMER);
    timer = timer != NULL ? timer : broken__add(self, SIM_OUTPUT_TIMER);
    timer->timer.deadline_us = input->now_us + 10000;
}

extern const struct broken_type broken_never_campaigns;
BROKEN_TYPE(never_campaigns, .options = wait_for_an_hour, .outputs = tick);

static void drop_timer(struct broken_node *self, const struct sim_input *input)
{
    struct sim_output *timer = broken__output(self, SIM_OUTPUT_TIMER);
    (void)input;
    if (timer != NULL) {
        broken__drop(self, timer);
    }
}

extern const struct broken_type broken_sets_no_timer;
BROKEN_TYPE(sets_no_timer, .options = wait_for_an_hour, .outputs = drop_timer);

Test(missed_causes, a_leader_that_gets_commands_is_not_said_to_get_none)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '500ms', 'expect': {'progress_within': '1s'}",
         .type = &broken_refuses_clients.base,
         .causes = {SIM_CAUSE_APPENDS_NOTHING},
         .never = SIM_CAUSE_NO_REQUESTS,
         .text = "leads and gets commands, but appends none until"},
    };
    EXPECT_CASES(cases);
}

/* The campaigns of node 3 have no rounds, as if its messages were opaque. */
static void send_no_vote_requests(struct broken_node *self,
                                  const struct sim_input *input)
{
    (void)input;
    for (size_t i = self->count; self->id == 3 && i-- > 0;) {
        struct raft_message message;
        if (broken__says(&self->items[i], RAFT_MESSAGE_VOTE_REQUEST,
                         &message)) {
            broken__drop(self, &self->items[i]);
        }
    }
}

extern const struct broken_type broken_campaigns_in_silence;
BROKEN_TYPE(campaigns_in_silence, .outputs = send_no_vote_requests);

Test(missed_causes, nodes_that_could_win_and_never_campaign_are_named)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '1500ms', 'raft': {'pre_vote': false, "
             "'check_quorum': false, 'by_node': "
             "[{'nodes': [1, 2], 'election_timeout': '1h'}]}, 'faults': "
             "[{'at': '0s', 'crash': 3}, {'at': '0s', 'expire_timer': 1}, "
             "{'at': '900ms', 'crash': 1, 'for': '200ms'}, {'at': '1100ms', "
             "'restart': 3}], 'expect': {'progress_within': '3s'}",
         .type = &broken_campaigns_in_silence.base,
         .causes = {SIM_CAUSE_FAILED_CAMPAIGNS, SIM_CAUSE_CANDIDATES,
                    SIM_CAUSE_BEST_LOGS_PASSIVE},
         .text = "all of them came from 3, and none from 1, 2, whose logs are "
                 "more up to date"},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, timers_that_start_no_campaign_are_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '500ms', 'expect': {'leader_within': '500ms', "
                 "'progress_within': 'never'}",
         .type = &broken_sets_no_timer.base,
         .causes = {SIM_CAUSE_NO_DEADLINE},
         .text = "no node ever set a deadline"},
        {.body = "'duration': '500ms', 'expect': {'leader_within': '500ms', "
                 "'progress_within': 'never'}",
         .type = &broken_never_campaigns.base,
         .causes = {SIM_CAUSE_NO_CAMPAIGN},
         .text =
             "but no node campaigned (\"election_timeout\" is 150ms to 300ms)"},
    };
    EXPECT_CASES(cases);
}

/* Returns whether a list of causes in the source text has the constant. */
static bool is_listed(const char *source, const char *constant)
{
    for (const char *list = source; (list = strstr(list, ".causes =")) != NULL;
         list++) {
        const char *at = list;
        while ((at = strstr(at + 1, constant)) != NULL &&
               at < strchr(list, '}')) {
            if (strchr(",}", at[strlen(constant)]) != NULL) {
                return true;
            }
        }
    }
    return false;
}

/* A case fails unless its runs reach the causes that it lists, so the lists say
 * which are reached. They are read as text, because each test has its own
 * process. */
Test(missed_causes, each_cause_is_reached_by_a_case)
{
    static const char *const constants[] = {
#define CAUSE(constant, sentence) #constant,
#include "sim/stall/causes.def"
#undef CAUSE
    };
    char *one = harness_read_file("tests/sim/stall/test_symptoms.c", NULL);
    char *other = harness_read_file("tests/sim/stall/test_causes.c", NULL);
    for (size_t i = 0; i < sizeof constants / sizeof *constants; i++) {
        cr_expect(
            is_listed(one, constants[i]) || is_listed(other, constants[i]),
            "no case reaches %s: add one, or remove the cause", constants[i]);
    }
    free(one);
    free(other);
}
