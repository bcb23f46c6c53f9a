/* Tests that the report on a missed expectation names what was seen, such as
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
         .says = {"From # s to # s, no message passed from 1, 2 to 3",
                  "Without \"pre_vote\"",
                  "each campaign of nodes 1 and 3 begins a new term",
                  "Node 1 has led term # since # s", "Node 1 won 2 elections",
                  "Node 3 campaigned # times, and never won"},
         .lines = {"cut: 1->3, 2->3"}},
        {.body = "'duration': '10s', 'raft': {'pre_vote': false}, 'workload': "
                 "{'clients': 4, 'rate': '100/s'}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '3s', 'cut': {'from': [1, 2], "
                 "'to': 3}, 'for': '5s'}], 'expect': {'leader': 1}",
         .says = {"From # s to # s, no message passed from 1, 2 to 3",
                  "Without \"pre_vote\"",
                  "each campaign of nodes 1, 2 and 3 begins a new term",
                  "Node 2 has led term # since # s",
                  "Nodes 1 and 2 won 2 elections",
                  "Node 3 campaigned # times, and never won"},
         .lines = {"steps down as leader of term 1: 3 is in term "}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, what_is_too_slow_is_reported_with_its_metrics)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '20s', 'network': {'delay': {'uniform': "
                 "['160ms', '180ms']}}, 'expect': {'commits_at_least': 200}",
         .says = {"A message that was sent in this time took # s on average",
                  "The shortest \"election_timeout\" is 150ms",
                  "Nodes 1, 2 and 3 campaigned # times, and never won",
                  "Nodes 2 and 3 had to answer # requests of node 1, but no "
                  "answer arrived before the campaign ended",
                  "Nodes 2 and 3 refused # requests of node 1 after voting for "
                  "another node"}},
        {.body =
             "'duration': '10s', 'network': {'delay': '20ms'}, 'workload': "
             "{'clients': 8, 'rate': '100/s', 'give_up': '35ms', 'operations': "
             "{'set': 1}}, 'expect': {'answers_at_least': 500}",
         .says =
             {"A message that was sent in this time took # s on average",
              "In this run, clients gave up # of # operations, each after 35ms "
              "(\"give_up\")"}},
        {.body = "'duration': '16s', 'snapshots': {'every': 100}, 'network': "
                 "{'links': [{'from': [1, 2], 'to': 3, 'bandwidth': "
                 "'20KB/s'}]}, 'workload': {'clients': 8, 'rate': '200/s', "
                 "'keys': 64, 'value_bytes': 8192, 'stop': '5s', 'operations': "
                 "{'set': 1}}, 'faults': [{'at': '0s', 'expire_timer': 1}, "
                 "{'at': '500ms', 'crash': 3, 'for': '4s'}]",
         .says = {"A message that was sent in this time took # s on average",
                  "Node 3 answered # snapshot requests without installing a "
                  "snapshot",
                  "Node 3 accepted none and rejected #"},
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
         .says = {"Node 3 was down from # s to # s",
                  "Links had faults for # s in all",
                  "For # s, no majority of the voters (1, 2, 3, 4) was working "
                  "and connected"},
         .lines = {"request: remove 3: postponed: the leader waits until the "
                   "last change, entry "}},
        {.body = "'nodes': 4, 'members': [1, 2, 3, {'node': 4, 'as': "
                 "'learner'}], 'duration': '8s', 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'transfer': 4}], 'expect': "
                 "{'during': [{'from': '2s', 'new_leader_within': '1s'}]}",
         .says = {"Nodes 2 and 3 never campaigned",
                  "Node 1 got # requests to transfer leadership, accepted none "
                  "and refused #"},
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
         .says = {"A message that was sent in this time took # s on average",
                  "With \"clock_drift\" at 95%, a lease lasts 3.846ms, but a "
                  "round trip takes 60ms",
                  "Node 1 got # reads, and answered #"}},
        {.body =
             "'duration': '20s', 'workload': {'clients': 10, 'rate': '50/s', "
             "'delay': '300ms'}, 'expect': {'answers_at_least': 200}",
         .says = {"A client's round trip takes 600ms (\"delay\"), but it tries "
                  "another node after 500ms (\"timeout\")",
                  "Nodes 1, 2 and 3 got # reads, and answered #"}},
        {.body = "'duration': '8s', 'workload': {'clients': 4, 'rate': "
                 "'200/s'}, 'faults': [{'at': '1s', 'crash': 'a follower', "
                 "'for': '2s'}, {'when': {'sent': 'install_request'}, 'crash': "
                 "'leader', 'for': '1s'}]",
         .says = {"Node 2 was down from # s to # s",
                  "The scenario sets no \"snapshots\", so a node makes one "
                  "only for the action \"compact\""}},
        {.body = "'duration': '10s', 'network': {'links': [{'from': 'all', "
                 "'to': 3, 'bandwidth': '2KB/s'}]}, 'workload': {'clients': 8, "
                 "'rate': '100/s', 'value_bytes': 1024, 'operations': {'set': "
                 "1}}, 'faults': [{'at': '0s', 'expire_timer': 1}]",
         .says =
             {"Node 3 asked for pre-votes # times, and never began a new term",
              "# of # messages from node 1 to node 3 were still in flight",
              "Node 3 accepted # and rejected none, and acknowledged up to "
              "entry #"}},
        {.body = "'duration': '5s', 'raft': {'max_pending_reads': 1}, "
                 "'network': {'delay': '10ms'}, 'workload': {'clients': 40, "
                 "'rate': 'max', 'operations': {'set': 1, 'read': 99}}, "
                 "'expect': {'reads_at_least': 4000}",
         .says = {"Leaders put off # reads, and \"max_pending_reads\" is 1",
                  "Nodes 1, 2 and 3 got # reads, answered # and refused #"}},
        {.body = "'duration': '10s', 'network': {'messages': [{'kind': "
                 "'vote_response', 'lost': true}]}, 'expect': "
                 "{'leader_within': '1s'}",
         .says = {"The network lost every vote_response, # in all",
                  "Nodes 1, 2 and 3 campaigned # times, and never won",
                  "Nodes 2 and 3 granted # requests of node 1, but the network "
                  "lost the answers",
                  "Nodes 2 and 3 refused # requests of node 1 after voting for "
                  "another node",
                  "Nodes 2 and 3 refused # requests of node 1 while already in "
                  "that term or a later one"}},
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
         .says = {"Node 1 was down from # s to # s",
                  "For # s, only witnesses, which never lead, reached a "
                  "majority of the voters (1, 2, 3)"},
         .lines = {"crash: node 1"}},
        {.body = "'duration': '6s', 'raft': {'lease_reads': false}, "
                 "'workload': {'clients': 4, 'rate': '100/s', 'operations': "
                 "{'set': 1, 'read': 3}}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'link': {'from': [2, 3], "
                 "'to': 1, 'messages': 'read_request', 'drop': '100%'}, 'for': "
                 "'3s'}], 'expect': {'answered_within': '300ms'}",
         .says = {"From # s to # s, a fault delayed or dropped messages from "
                  "2, 3 to 1",
                  "The network lost every read_request, 7 in all"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, what_a_node_is_and_what_counts_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'nodes': 4, 'members': [1, 2, 3, {'node': "
                 "4, 'as': 'learner', 'priority': 9}], 'expect': {'leader': 4}",
         .says = {"Node 4 has the priority 9, and node 1 has 0, with "
                  "\"priority_takeover\" on",
                  "Node 4 never campaigned",
                  "No running node counts node 4 among the voters"}},
        {.body = "'duration': '4s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'faults': [{'when': {'stored': 5, 'node': 4}, 'crash': 1}]",
         .says = {"As leader of term #, node 1 sent no message to node 4",
                  "For node 1, node 4 is not a member",
                  "Node 4 sent no message to node 1"}},
        {.body = "'duration': '5s', 'workload': {'clients': 4, 'rate': "
                 "'200/s', 'operations': {'read_log': 1}}, 'expect': "
                 "{'reads_at_least': 300}",
         .says = {"# reads of this run went through the log (\"read_log\"), "
                  "and \"reads_at_least\" does not count those",
                  "No node got a read that bypasses the log"}},
        {.body = "'duration': '6s', 'network': {'messages': [{'kind': "
                 "'timeout_now', 'lost': true}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'transfer': 2}, {'when': "
                 "{'received': 'timeout_now', 'to': 2}, 'crash': 1}]",
         .says =
             {"The network lost every timeout_now, # in all",
              "As leader, node 1 got # commands, accepted # and refused #",
              "Node 1 got 1 request to transfer leadership, and accepted #"},
         .lines = {"request: transfer 2"}},
        {.body = "'duration': '5s', 'workload': {'clients': 2, 'rate': 'max', "
                 "'operations': {'set': 1}}, 'disk': {'by_node': [{'nodes': "
                 "[2, 3], 'fsync': '120ms'}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}], 'expect': {'commits_at_least': 400}",
         .says = {"Storing an entry took # s on average on nodes 2 and 3"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, leaders_are_missing_again_and_again)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '8s', 'nemeses': [{'every': '600ms', 'crash': "
             "'leader', 'for': '300ms'}], 'expect': {'commits_at_least': 500}",
         .says = {"Nodes 1, 2 and 3 were down at times, for up to # s in all",
                  "Nodes 1, 2 and 3 won # elections",
                  "No node led for # s of that time"}},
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
         .says =
             {"From # s to # s, no message passed from 2, 3 to 1",
              "Nodes 2 and 3 accepted # and rejected none, and acknowledged up "
              "to entry #",
              "# of # messages from nodes 2 and 3 to node 1 did not arrive"}},
        {.body = "'duration': '3s', 'workload': {'operations': {'set': 1}}, "
                 "'expect': {'reads_at_least': 1}",
         .says = {"No node got a read that bypasses the log"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, what_never_came_about_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '3s', 'faults': [{'when': {'sent': "
                 "'timeout_now'}, 'crash': 1}]",
         .says = {"No such timeout_now was sent"}},
        {.body = "'duration': '2s', 'expect': {'voters': [1, 2]}",
         .says = {"No node was asked to change the members"}},
        {.body = "'duration': '2s', 'nodes': 4, 'members': [1, 2, 3, {'node': "
                 "4, 'as': 'learner'}], 'workload': {'stop': '1s'}, 'expect': "
                 "{'voters': [1, 2, 3, 4]}",
         .says = {"No node was asked to change the members"}},
        {.body = "'duration': '2s', 'snapshots': {'every': 5000}, 'expect': "
                 "{'snapshots_at_least': 1}",
         .says =
             {"A node makes a snapshot for every # entries (\"every\") and "
              "keeps the last # (\"keep\"), and the commit index reached #"}},
        {.body = "'duration': '4s', 'snapshots': {'every': 20}, 'faults': "
                 "[{'at': '1s', 'crash': 'a follower', 'for': '2s'}], "
                 "'expect': {'installs_at_most': 0}",
         .says =
             {"Node 2 was down from # s to # s",
              "A node makes a snapshot for every # entries (\"every\") and "
              "keeps the last # (\"keep\"), and the commit index reached #"}},
        {.body = "'duration': '1s', 'expect': {'refused_starts_at_least': 1}",
         .says = {"A node refuses to start only from a corrupted disk",
                  "This run tried no restart"}},
        {.body = "'duration': '1s', 'expect': {'violation': "
                 "'snapshot_equals_replay'}",
         .says = {"The property was checked # times in this run"}},
        {.body = "'duration': '1s', 'raft': {'lease_reads': false}, "
                 "'workload': {'operations': {'read_lease': 1, 'set': 1}}, "
                 "'expect': {'violation': 'linearizability'}",
         .says = {"The property was checked # times in this run",
                  "\"lease_reads\" is off"}},
        {.body = "'duration': '1s', 'raft': {'lease_reads': true, "
                 "'clock_drift': '5%'}, 'clocks': [{'nodes': [1], 'rate': "
                 "'1%'}], 'workload': {'operations': {'read_lease': 1, 'set': "
                 "1}}, 'expect': {'violation': 'linearizability'}",
         .says =
             {"The property was checked # times in this run",
              "Leases allow for clocks that are off by 5% (\"clock_drift\")"}},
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
         .says = {"From # s to # s, no message passed from 3, 4, 5 to 1",
                  "Nodes 1, 2, 3, 4 and 5 got # reads, and answered none",
                  "As leader, node 1 appended # entries, and no entry was "
                  "committed",
                  "Node 1 has not committed entry # of term 1, which node 2 "
                  "acknowledged to it",
                  "As leader of term #, node 1 sent # heartbeats and # "
                  "requests with "
                  "entries to node 2"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, campaigns_count_without_requests_for_votes)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'nodes': 1, 'duration': '2s', 'disk': {'fsync': '400ms'}, "
             "'expect': {'leader_within': '2s', 'progress_within': 'never'}",
         .says = {"The nodes' \"election_timeout\" is between 150ms and 300ms",
                  "Node 1 campaigned # times, and never won",
                  "Node 1 asked no node for its vote"}},
        {.body = "'nodes': 1, 'duration': '1s', 'expect': {'terms_at_most': 0}",
         .says = {"No node led for # s of that time"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_node_that_led_has_campaigned)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '1s', 'faults': [{'at': '0s', 'expire_timer': "
                 "1}, {'at': '950ms', 'crash': 1}], 'expect': {'leader': 1}",
         .says = {"Node 1 was down from # s to # s", "Node 1 won 1 election"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_stall_is_named_by_the_exchange_that_repeats)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '1s', 'expect': {'progress_within': '3s'}, "
                 "'network': {'messages': [{'kind': 'pre_vote_response', "
                 "'lost': true}]}",
         .says = {"The network lost every pre_vote_response, # in all",
                  "Nodes 2 and 3 granted # requests of node 1, but the network "
                  "lost the answers",
                  "Nodes 1 and 3 granted # requests of node 2, but the network "
                  "lost the answers"}},
        /* Many faults, all over; a clock that stays wrong; and one follower
         * that the leader does not hear any more. */
        {.body = "'duration': '2s', 'expect': {'progress_within': '3s'}, "
                 "'raft': {'by_node': [{'nodes': [2, 3], 'election_timeout': "
                 "'1h'}]}, 'clocks': [{'nodes': 2, 'rate': '9%'}], 'network': "
                 "{'messages': [{'from': 3, 'number': [9, 1000000], 'lost': "
                 "true}]}, 'nemeses': [{'every': '50ms', 'crash': 3, 'for': "
                 "'30ms', 'from': '500ms'}]",
         .says = {"The clock of node 2 ran up to 9% too fast",
                  "# of # messages from node 3 to node 1 did not arrive",
                  "The last # requests to node 3 all follow entry # "
                  "of term 1, which it does not have"},
         .lines = {"is follower of term 1"}},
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
         .says = {"From # s to # s, no message passed from 1 to 3",
                  "Nodes 1 and 2 did not grant # requests of node 3 while "
                  "still naming a leader",
                  "Node 3 campaigned at # s, # s after the last append_request "
                  "from leader 1"}},
        {.body = "'duration': '50ms', 'faults': [{'at': '0s', 'expire_timer': "
                 "1}], 'expect': {'terms_at_most': 0}",
         .says = {"No node led for # s of that time"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_leader_that_is_idle_or_waits_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '300ms', 'workload': {'operations': {'read': "
                 "1}}, 'faults': [{'at': '0s', 'expire_timer': 1}], 'expect': "
                 "{'during': [{'from': '200ms', 'commits_at_least': 50}]}",
         .says = {"No command reached a leader",
                  "As leader, node 1 appended no entry, and no entry was "
                  "committed"}},
        {.body = "'duration': '500ms', 'raft': {'check_quorum': false}, "
                 "'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '100ms', "
                 "'cut': {'from': [2, 3], 'to': 1}}], 'expect': {'during': "
                 "[{'from': '200ms', 'answers_at_least': 5}]}",
         .says =
             {"From # s to # s, no message passed from 2, 3 to 1",
              "Nodes 2 and 3 accepted # and rejected none, and acknowledged up "
              "to entry #",
              "# of # messages from nodes 2 and 3 to node 1 did not arrive"}},
        {.body =
             "'duration': '700ms', 'snapshots': {'every': 5, 'restore': "
             "'400ms'}, 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': "
             "'400ms', 'restart': 3}, {'at': '400ms', 'crash': 2}], 'expect': "
             "{'during': [{'from': '500ms', 'commits_at_least': 50}]}",
         .says = {"Node 2 was down from # s to # s",
                  "A message that was sent in this time took # s on average",
                  "The host of node 3 was late by up to # s in this run"}},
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
         .says = {"As leader of term #, node 1 sent no heartbeat and # "
                  "requests with "
                  "entries to node 3",
                  "Node 3 accepted # and rejected none, and acknowledged up to "
                  "entry #",
                  "Node 3 accepts the entries from 1 on, and is sent the same "
                  "ones again"}},
        {.body = "'duration': '900ms', 'snapshots': {'every': 5, 'keep': 0}, "
                 "'raft': {'max_bytes_per_message': 64}, 'faults': [{'at': "
                 "'0s', 'expire_timer': 1}, {'at': '100ms', 'isolate': 3, "
                 "'for': '800ms'}], 'expect': {'progress_within': '2s'}",
         .type = &broken_only_answers_snapshots.base,
         .says = {"As leader of term #, node 1 sent no heartbeat, # snapshot "
                  "requests "
                  "and no entries to node 3",
                  "Node 3 accepted # and rejected none, and acknowledged up to "
                  "entry #",
                  "Node 3 needs the snapshot up to entry # of term 1, and has "
                  "not installed it"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, a_single_command_is_counted)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '1s', 'workload': {'clients': 0}, 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '900ms', 'propose': "
                 "{'to': 1, 'key': 'k', 'value': 'v'}}], 'expect': {'during': "
                 "[{'from': '200ms', 'commits_at_least': 5}]}",
         .says =
             {"As leader, node 1 got 1 command, and accepted #",
              "As leader, node 1 appended 1 entry, and 1 entry was committed"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, an_exchange_is_reported_with_its_requests_and_answers)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '300ms', 'raft': {'check_quorum': false}, "
                 "'network': {'messages': [{'kind': 'append_response', 'lost': "
                 "true}]}, 'expect': {'progress_within': '1s'}",
         .says =
             {"The network lost every append_response, # in all",
              "Nodes 2 and 3 accepted # and rejected none, and acknowledged up "
              "to entry #",
              "# of # messages from nodes 2 and 3 to node 1 did not arrive"}},
        {.body = "'duration': '300ms', 'expect': {'progress_within': '1s'}",
         .type = &broken_ignores_entries.base,
         .says = {"No node led for # s of that time",
                  "As leader of term #, node 1 sent # heartbeats and # "
                  "requests with "
                  "entries to nodes 2 and 3",
                  "Nodes 2 and 3 accepted none and rejected #"}},
        {.body = "'duration': '500ms', 'workload': {'clients': 0}, 'raft': "
                 "{'check_quorum': false, 'by_node': [{'nodes': [2, 3], "
                 "'election_timeout': '1h'}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '200ms', 'compact': 1}], "
                 "'expect': {'progress_within': '3s'}",
         .type = &broken_repeats_a_snapshot.base,
         .says = {"As leader of term #, node 1 sent # heartbeats, # snapshot "
                  "requests "
                  "and 1 request with entries to node 3",
                  "Node 3 accepted # and rejected #, and acknowledged up to "
                  "entry #",
                  "The last # requests to node 3 all follow entry # "
                  "of term 1, which it does not have"}},
        {.body = "'duration': '400ms', 'snapshots': {'every': 5}, 'raft': "
                 "{'max_bytes_per_message': 64}, 'network': {'messages': "
                 "[{'kind': 'install_response', 'lost': true}]}, 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '0s', 'crash': 3, "
                 "'for': '400ms'}], 'expect': {'progress_within': '1s'}",
         .says = {"The network lost every install_response, # in all",
                  "# of # messages from node 3 to node 1 did not arrive",
                  "Node 3 needs the snapshot up to entry # of term 1, and has "
                  "not installed it"}},
        {.body =
             "'duration': '200ms', 'raft': {'by_node': [{'nodes': [2, 3], "
             "'election_timeout': '1h'}]}, 'network': {'messages': [{'from': "
             "3, 'lost': true}]}, 'faults': [{'at': '0s', 'expire_timer': 1}, "
             "{'at': '100ms', 'crash': 3, 'lost_writes': 'all', 'for': "
             "'1ms'}], 'expect': {'progress_within': '1s'}",
         .says = {"The network lost # of # messages between nodes",
                  "# of # messages from node 3 to node 1 did not arrive",
                  "The last # requests to node 3 all follow entry # "
                  "of term 1, which it does not have"}},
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
         .says =
             {"No node led for # s of that time",
              "As leader, node 1 got # commands, accepted # and refused #"}},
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
         .says = {"Nodes 1 and 2 never campaigned",
                  "No timer expired on nodes 1 and 2",
                  "Node 3 campaigned # times, and never won",
                  "Node 3 asked no node for its vote"}},
    };
    EXPECT_CASES(cases);
}

Test(missed_causes, timers_that_start_no_campaign_are_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '500ms', 'expect': {'leader_within': '500ms', "
                 "'progress_within': 'never'}",
         .type = &broken_sets_no_timer.base,
         .says = {"The nodes' \"election_timeout\" is between 150ms and 300ms",
                  "Nodes 1, 2 and 3 never campaigned",
                  "Nodes 1, 2 and 3 had set no timer"}},
        {.body = "'duration': '500ms', 'expect': {'leader_within': '500ms', "
                 "'progress_within': 'never'}",
         .type = &broken_never_campaigns.base,
         .says = {"The nodes' \"election_timeout\" is between 150ms and 300ms",
                  "Nodes 1, 2 and 3 never campaigned"}},
    };
    EXPECT_CASES(cases);
}
