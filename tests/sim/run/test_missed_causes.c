/* What was in the way is told with what to change: settings, links, members. */
#include <criterion/criterion.h>

#include "tests/support/tales.h"

Test(missed_causes, a_node_without_pre_vote_ends_a_reign)
{
    static const struct tale tales[] = {
        {"'duration': '10s', 'raft': {'pre_vote': false}, 'faults': [{'at': "
         "'0s', 'expire_timer': 1}, {'at': '3s', 'cut': {'from': [1, 2], 'to': "
         "3}, 'for': '5s'}], 'expect': {'elections_at_most': 1}",
         "no message passes from 1 to 3); without \"pre_vote\", each campaign "
         "begins a new term",
         NULL,
         {"cut: 1->3, 2->3"}},
        {"'duration': '10s', 'raft': {'pre_vote': false}, 'workload': "
         "{'clients': 4, 'rate': '100/s'}, 'faults': [{'at': "
         "'0s', 'expire_timer': 1}, {'at': '3s', 'cut': {'from': [1, 2], 'to': "
         "3}, 'for': '5s'}], 'expect': {'leader': 1}",
         ", and did not campaign again; without "
         "\"pre_vote\"",
         NULL,
         {"steps down as leader of term 1: 3 is in term "}},
    };
    EXPECT_TALES(tales);
}

Test(missed_causes, what_is_too_slow_is_told_with_its_figures)
{
    static const struct tale tales[] = {
        {"'duration': '20s', 'network': {'delay': {'uniform': ['160ms', "
         "'180ms']}}, 'expect': {'commits_at_least': 200}",
         "(a message took 0.170079 s on average, and an election timeout "
         "0.150000 s to 0.300000 s)",
         "Messages have to be much faster than the election timeout",
         {"; it loses "}},
        {"'duration': '10s', 'network': {'delay': '20ms'}, 'workload': "
         "{'clients': 8, 'rate': '100/s', 'give_up': '35ms', 'operations': "
         "{'set': 1}}, 'expect': {'answers_at_least': 500}",
         "each after 35ms (\"give_up\"); it took 0.04",
         NULL,
         {"no client gets an answer"}},
        {"'duration': '16s', 'snapshots': {'every': 100}, 'network': {'links': "
         "[{'from': [1, 2], 'to': 3, 'bandwidth': '20KB/s'}]}, 'workload': "
         "{'clients': 8, 'rate': '200/s', 'keys': 64, 'value_bytes': 8192, "
         "'stop': '5s', 'operations': {'set': 1}}, 'faults': [{'at': '0s', "
         "'expire_timer': 1}, {'at': '500ms', 'crash': 3, 'for': '4s'}]",
         "; the snapshot that it has been sent since 0.492050 s is not "
         "complete there",
         NULL,
         {"crash: node 3", "restart: node 3 (/faults/1): it was down since "
                           "0.500000 s"}},
    };
    EXPECT_TALES(tales);
}

Test(missed_causes, a_change_waits_for_the_one_before)
{
    static const struct tale tales[] = {
        {"'nodes': 4, 'members': [1, 2, 3], 'duration': '10s', 'raft': "
         "{'catch_up': false}, 'faults': [{'at': '500ms', 'cut': {'from': "
         "'all', 'to': 4}}, {'at': '1s', 'crash': 3}, {'at': '3s', 'add': 4}, "
         "{'after': '100ms', 'remove': 3}], 'expect': {'voters': [1, 2, 4]}",
         "the last change of the members was entry ",
         NULL,
         {"request: remove 3: postponed: the leader waits until the last "
          "change, entry "}},
        {"'nodes': 4, 'members': [1, 2, 3, {'node': 4, 'as': 'learner'}], "
         "'duration': '8s', 'faults': [{'at': '0s', 'expire_timer': 1}, "
         "{'at': '2s', 'transfer': 4}], 'expect': {'during': [{'from': '2s', "
         "'new_leader_within': '1s'}]}",
         "heard from node 1, which led",
         NULL,
         {"postponed: 4 is a learner, and only voters can lead"}},
    };
    EXPECT_TALES(tales);
}

Test(missed_causes, two_settings_that_do_not_fit_are_named)
{
    static const struct tale tales[] = {
        {"'duration': '5s', 'raft': {'lease_reads': true, 'clock_drift': "
         "'95%'}, 'network': {'delay': '30ms'}, 'workload': {'clients': 2, "
         "'rate': 'max', 'operations': {'read_lease': 1}}, 'expect': "
         "{'reads_at_least': 2000}",
         "no read was answered by lease: with \"clock_drift\" at 95%, a lease "
         "ends 3.846ms after a leader asked for it, and answers take 60ms",
         NULL,
         {NULL}},
        {"'duration': '20s', 'workload': {'clients': 10, 'rate': '50/s', "
         "'delay': '300ms'}, 'expect': {'answers_at_least': 200}",
         "take 600ms between a client and a server (\"delay\"), but after "
         "500ms a client turns to another one (\"timeout\")",
         NULL,
         {NULL}},
        {"'duration': '8s', 'workload': {'clients': 4, 'rate': '200/s'}, "
         "'faults': [{'at': '1s', 'crash': 'a follower', 'for': '2s'}, "
         "{'when': {'sent': 'install_request'}, 'crash': 'leader', 'for': "
         "'1s'}]",
         "(snapshots made in this run: 0); the scenario sets no \"snapshots\"",
         NULL,
         {NULL}},
        {"'duration': '10s', 'network': {'links': [{'from': 'all', 'to': 3, "
         "'bandwidth': '2KB/s'}]}, 'workload': {'clients': 8, 'rate': '100/s', "
         "'value_bytes': 1024, 'operations': {'set': 1}}, 'faults': [{'at': "
         "'0s', 'expire_timer': 1}]",
         " messages to node 3 were still on their way (the leader's link to it "
         "carries 2000 bytes a second)",
         NULL,
         {NULL}},
        {"'duration': '5s', 'raft': {'max_pending_reads': 1}, 'network': "
         "{'delay': '10ms'}, 'workload': {'clients': 40, 'rate': 'max', "
         "'operations': {'set': 1, 'read': 99}}, 'expect': {'reads_at_least': "
         "4000}",
         "; a server keeps at most 1 of them waiting "
         "(\"max_pending_reads\")",
         NULL,
         {NULL}},
        {"'duration': '10s', 'network': {'messages': [{'kind': "
         "'vote_response', 'lost': true}]}, 'expect': {'leader_within': '1s'}",
         "; the rule /network/messages/0 loses messages",
         NULL,
         {NULL}},
    };
    EXPECT_TALES(tales);
}

Test(missed_causes, witnesses_alone_are_no_lack_of_a_majority)
{
    static const struct tale tales[] = {
        {"'duration': '8s', 'members': [1, {'node': 2, 'as': 'witness'}, "
         "{'node': 3, 'as': 'witness'}], 'faults': [{'at': '0s', "
         "'expire_timer': 1}, {'at': '2s', 'crash': 1, 'for': '3s'}], "
         "'expect': {'during': [{'from': '2s', 'new_leader_within': '1s'}]}",
         "no server that can lead was connected to a majority from 2.000000 s "
         "to 3.000000 s: 1 is down; 2, 3 are witnesses, which never lead",
         "so it never leads",
         {"crash: node 1"}},
        {"'duration': '6s', 'raft': {'lease_reads': false}, 'workload': "
         "{'clients': 4, 'rate': '100/s', 'operations': {'set': 1, 'read': "
         "3}}, 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '2s', "
         "'link': {'from': [2, 3], 'to': 1, 'messages': 'read_request', "
         "'drop': '100%'}, 'for': '3s'}], 'expect': {'answered_within': "
         "'300ms'}",
         "every read_request between nodes was lost (",
         NULL,
         {NULL}},
    };
    EXPECT_TALES(tales);
}

Test(missed_causes, what_a_node_is_and_what_counts_is_told)
{
    static const struct tale tales[] = {
        {"'duration': '6s', 'nodes': 4, 'members': [1, 2, 3, {'node': 4, 'as': "
         "'learner', 'priority': 9}], 'expect': {'leader': 4}",
         "node 4 never campaigned: it is a learner, and only voters lead",
         NULL,
         {NULL}},
        {"'duration': '4s', 'nodes': 4, 'members': [1, 2, 3], 'faults': "
         "[{'when': {'stored': 5, 'node': 4}, 'crash': 1}]",
         "node 4 is not a member, so it gets no entries",
         NULL,
         {NULL}},
        {"'duration': '5s', 'workload': {'clients': 4, 'rate': '200/s', "
         "'operations': {'read_log': 1}}, 'expect': {'reads_at_least': 300}",
         " reads of this run were answered through the log",
         NULL,
         {NULL}},
        {"'duration': '6s', 'network': {'messages': [{'kind': 'timeout_now', "
         "'lost': true}]}, 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': "
         "'2s', 'transfer': 2}, {'when': {'received': 'timeout_now', 'to': 2}, "
         "'crash': 1}]",
         " timeout_now were sent to node 2 since 2.000000 s, and none "
         "arrived; the rule /network/messages/0 loses messages",
         NULL,
         {"request: transfer 2"}},
        {"'duration': '5s', 'workload': {'clients': 2, 'rate': 'max', "
         "'operations': {'set': 1}}, 'disk': {'by_node': [{'nodes': [2, 3], "
         "'fsync': '120ms'}]}, 'faults': [{'at': '0s', 'expire_timer': 1}], "
         "'expect': {'commits_at_least': 400}",
         " a second; on average, a message between nodes took ",
         NULL,
         {NULL}},
    };
    EXPECT_TALES(tales);
}
