/* Tests the report on each kind of missed expectation, such as too few commits
 * or no leader. diagnosis_cases.h describes the fields of a case. */
#include <criterion/criterion.h>

#include "tests/sim/stall/diagnosis_cases.h"

Test(missed, no_majority_works)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'crash': [3, 4, 5], 'for': '2s'}], 'expect': {'during': "
                 "[{'from': '2s', 'until': '4s', 'commits_at_least': 50}]}",
         .says = {"Nodes 3, 4 and 5 were down from # s to # s",
                  "For # s, no majority of the voters (1, 2, 3, 4, 5) was "
                  "working and connected"},
         .lines = {"crash: node 3", "of term 1 when its timer expires",
                   "restart: node 3"}},
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'partition': [[1, 2], [3, 4], [5]], 'for': '2s'}], 'expect': "
                 "{'during': [{'from': '2s', 'until': '4s', "
                 "'elections_at_least': 1}]}",
         .says = {"From # s to # s, the network was split into 1, 2 | 3, 4 | 5",
                  "For # s, no majority of the voters (1, 2, 3, 4, 5) was "
                  "working and connected"},
         .lines = {"split into 1, 2 | 3, 4 | 5"}},
        {.body =
             "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
             "'followers', 'hangs': true}, 'for': '2s'}], 'expect': {'during': "
             "[{'from': '2.1s', 'until': '4s', 'commits_at_least': 50}]}",
         .says = {"Nodes 2 and 3 had disks that hung from # s to # s",
                  "For # s, no majority of the voters (1, 2, 3) was working "
                  "and connected"},
         .lines = {"disk: 2 3"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, a_leader_waits_in_vain)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
             "'leader', 'hangs': true}, 'for': '2s'}], 'expect': {'during': "
             "[{'from': '2.1s', 'until': '4s', 'commits_at_least': 50}]}",
         .says = {"Node 1 had a disk that hung from # s to # s",
                  "Node 1 accepted # and rejected none. # of # messages from "
                  "node 1 to node 2 waited for a write, "
                  "and never left"},
         .lines = {"becomes leader of term 1", "disk: 1"}},
        {.body = "'duration': '6s', 'raft': {'check_quorum': false}, 'faults': "
                 "[{'at': '2s', 'cut': {'from': 'rest', 'to': 'leader'}, "
                 "'for': '3s'}], 'expect': {'during': [{'from': '2s', 'until': "
                 "'4s', 'commits_at_least': 10}]}",
         .says =
             {"From # s to # s, no message passed from 2, 3 to 1",
              "Nodes 2 and 3 accepted # and rejected none, and acknowledged up "
              "to entry #",
              "# of # messages from nodes 2 and 3 to node 1 did not arrive"},
         .lines = {"becomes leader of term 1", "cut: "}},
        {.body = "'duration': '6s', 'raft': {'check_quorum': false}, 'faults': "
                 "[{'at': '2s', 'cut': {'from': 'rest', 'to': 'leader'}, "
                 "'for': '3s'}], 'expect': {'during': [{'from': '2s', 'until': "
                 "'4s', 'elections_at_least': 1}]}",
         .says =
             {"From # s to # s, no message passed from 2, 3 to 1",
              "Without \"check_quorum\"",
              "node 1 goes on leading even if it does not hear from a majority",
              "Nodes 2 and 3 never campaigned",
              ("As leader, node 1 appended # entries, and no entry was "
               "committed"),
              "Node 1 got no acknowledgement of entry # of term 1"},
         .lines = {"becomes leader of term 1", "cut: "}},
        {.body = "'duration': '5s', 'workload': {'clients': 1, 'rate': "
                 "'60/s'}, 'expect': {'commits_at_least': 400}",
         .says = {"As leader, node 1 got # commands, and accepted #",
                  "As leader, node 1 appended # entries, and # entries were "
                  "committed"},
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '5s', 'workload': {'clients': 1, 'rate': '60/s', "
             "'operations': {'read': 1}}, 'expect': {'answers_at_least': 400}",
         .says = {"Nodes 1, 2 and 3 got # reads, and answered #"},
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '5s', 'workload': {'operations': {'read': 1}}, "
                 "'faults': [{'at': '1s', 'crash': [2, 3], 'for': '3s'}], "
                 "'expect': {'during': [{'from': '1.5s', 'until': '3.5s', "
                 "'reads_at_least': 20}]}",
         .says = {"Nodes 2 and 3 were down from # s to # s",
                  "For # s, no majority of the voters (1, 2, 3) was working "
                  "and connected"},
         .lines = {"crash: node 2", "steps down as leader"}},
    };
    EXPECT_CASES(cases);
}

/* Clients that wait for answers ask for no more: the reason is what they wait
 * for, not that they ask for too little. */
Test(missed, answers_are_slow)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'network': {'drop': '35%'}, 'expect': {'commits_at_least': 400}",
         .says = {"The network lost # of # messages between nodes"},
         .lines = {"becomes leader of term 1"}},
        {.body = "'network': {'delay': '30ms'}, 'expect': {'answers_at_least': "
                 "400}",
         .says = {"A message that was sent in this time took # s on average",
                  "Nodes 1, 2 and 3 got # reads, and answered #"},
         .lines = {"becomes leader of term 1"}},
        {.body = "'disk': {'fsync': '50ms'}, 'workload': {'operations': "
                 "{'set': 1}}, 'expect': {'commits_at_least': 400}",
         .says = {"Storing an entry took # s on average on nodes 1, 2 and 3"},
         .lines = {"becomes leader of term 1"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, elections_fail)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '2s', 'raft': {'pre_vote': false}, 'network': "
                 "{'messages': [{'kind': 'vote_response', 'number': 1, 'lost': "
                 "true}]}, 'expect': {'leader_within': '300ms'}",
         .says = {"The network lost # of # messages between nodes",
                  "Node 1 campaigned once, and never won",
                  "Nodes 2 and 3 granted # requests of node 1, but the network "
                  "lost the answers"},
         .lines = {"becomes leader of term"}},
        {.body = "'duration': '6s', 'faults': [{'at': '1s', 'isolate': 3, "
                 "'for': '1s'}, {'at': '1.9s', 'crash': 1}, {'at': '2s', "
                 "'cut': {'from': 2, 'to': 3}}], 'expect': {'during': "
                 "[{'from': '2s', 'until': '4s', 'leader_within': '500ms'}]}",
         .says = {"Node 1 was down from # s to # s",
                  "From # s to # s, no message passed from 2 to 3",
                  "For # s, no majority of the voters (1, 2, 3) was working "
                  "and connected"},
         .lines = {"crash: node 1"}},
        {.body = "'duration': '2s', 'faults': [{'at': '1s', 'crash': "
                 "'leader'}], 'expect': {'during': [{'from': '1s', 'until': "
                 "'1.1s', 'elections_at_least': 1}]}",
         .says = {"Node 1 was down from # s to # s",
                  "Nodes 2 and 3 never campaigned",
                  "No timer expired on nodes 2 and 3"},
         .lines = {"crash: node 1", "becomes leader of term 2"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, voters_ignore_a_node_that_hears_no_leader)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'raft': {'pre_vote': false}, 'faults': "
                 "[{'at': '2s', 'cut': {'from': [1, 2], 'to': 3}, 'for': "
                 "'3s'}], 'expect': {'during': [{'from': '2s', 'until': '5s', "
                 "'elections_at_least': 1}]}",
         .says = {"From # s to # s, no message passed from 1, 2 to 3",
                  "Node 2 never campaigned",
                  "Node 3 campaigned # times, and never won",
                  "Nodes 1 and 2 did not grant # requests of node 3 while "
                  "still naming a leader",
                  "As leader of term #, node 1 sent # heartbeats and # "
                  "requests with "
                  "entries to node 3"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'cut': {'from': "
                 "[1, 2], 'to': 3}, 'for': '3s'}], 'expect': {'during': "
                 "[{'from': '2s', 'until': '5s', 'elections_at_least': 1}]}",
         .says =
             {"From # s to # s, no message passed from 1, 2 to 3",
              "Node 2 never campaigned",
              "Node 3 asked for pre-votes # times, and never began a new term",
              "Nodes 1 and 2 refused # requests of node 3 that named a less "
              "up-to-date log than the voter's",
              "As leader of term #, node 1 sent # heartbeats and # requests "
              "with entries "
              "to node 3"}},
    };
    EXPECT_CASES(cases);
}

/* The report is about the time of the wait. */
Test(missed, an_operation_waits)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': 'leader', "
                 "'for': '3s'}], 'expect': {'answered_within': '200ms'}",
         .says = {"Node 1 was down from # s to # s",
                  "Node 2 has led term 2 since # s",
                  "No node led for # s of that time"},
         .lines = {"crash: node 1", "becomes leader of term 2",
                   "restart: node 1"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
                 "'leader', 'hangs': true}, 'for': '3s'}], 'expect': "
                 "{'answered_within': '900ms'}",
         .says = {"Node 1 had a disk that hung from # s to # s",
                  "Node 1 stepped down once without a newer term",
                  "Node 1 got 1 read, and answered none"},
         .lines = {"disk: 1", "tells 2 to campaign"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': [2, 3], "
                 "'for': '2s'}], 'expect': {'answered_within': '1s'}",
         .says = {"Nodes 2 and 3 were down from # s to # s",
                  "For # s, no majority of the voters (1, 2, 3) was working "
                  "and connected"},
         .lines = {"crash: node 2"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, too_many_leaders_terms_and_commits)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': 'leader', "
                 "'for': '1s'}], 'expect': {'terms_at_most': 1}",
         .says = {"Node 1 was down from # s to # s",
                  "Node 2 has led term 2 since # s",
                  "Nodes 1 and 2 won 2 elections"},
         .lines = {"crash: node 1, leader of term 1",
                   "becomes leader of term 2"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
                 "'leader', 'hangs': true}, 'for': '3s'}], 'expect': "
                 "{'elections_at_most': 1}",
         .says = {"Node 1 had a disk that hung from # s to # s",
                  "Nodes 1 and 2 won 2 elections",
                  "Node 1 stepped down once without a newer term"},
         .lines = {"disk: 1",
                   "steps down as leader of term 1 and tells 2 to campaign: "
                   "its disk has finished no write since 1.96",
                   "becomes leader of term 2"}},
        {.body = "'duration': '2s', 'expect': {'commits_at_most': 1}",
         .says = {"As leader, node 1 got # commands, and accepted #",
                  "As leader, node 1 appended # entries, and # entries were "
                  "committed"},
         .lines = {"becomes leader of term 1"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, another_leader_other_members_and_logs)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '4s', 'nodes': 3, 'faults': [{'at': '2s', "
                 "'remove': 'leader'}], 'expect': {'leader': 1}",
         .says = {"Node 2 has led term 2 since # s",
                  "Node 1 stepped down once without a newer term",
                  "Node 1 got 1 request to change the members, and accepted #"},
         .lines = {"request: remove 1", "(members 2, 3)",
                   "it is no longer a voter (dissertation, 4.2.2)",
                   "becomes leader of term 2"}},
        {.body =
             "'duration': '4s', 'nodes': 4, 'members': [1, 2, 3], 'faults': "
             "[{'at': '1s', 'isolate': 4, 'for': '4s'}, {'at': '1.5s', 'add': "
             "4, 'optional': true}], 'expect': {'voters': [1, 2, 3, 4]}",
         .says = {"From # s to # s, the network was split into 1, 2, 3 | 4",
                  "As leader of term #, node 1 sent # heartbeats and no "
                  "entries to node 4",
                  "# of # messages from node 1 to node 4 did not arrive"},
         .lines = {"isolate: 4", "request: add 4 as voter", "learner 4"}},
        {.body =
             "'duration': '2s', 'workload': {'clients': 0}, 'initial': "
             "[{'node': 1, 'term': 3, 'log': [1, 1, 2]}, {'node': 2, 'term': "
             "3, 'log': [1, 1, 3]}, {'node': 3, 'term': 3, 'log': [1, 1, 3]}], "
             "'expect': {'log': [{'node': 1, 'begins_with': [1, 1, 2]}]}",
         .says = {"Node 2 has led term 4 since # s",
                  "No node led for # s of that time"},
         .lines = {"becomes leader of term 4"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, what_only_counts_report)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '1s', 'expect': {'snapshots_at_least': 1}",
         .says = {"The scenario sets no \"snapshots\", so a node makes one "
                  "only for the action \"compact\""}},
        {.body = "'duration': '1s', 'faults': [{'at': '500ms', 'restart': 1}], "
                 "'expect': {'torn_records_at_least': 1}",
         .says = {"Only a crash during a write tears a record, which the next "
                  "start finds",
                  "This run had 1 crash and 1 restart"}},
        {.body = "'duration': '2s', 'faults': [{'at': '1s', 'corrupt': 2}, "
                 "{'at': '1.2s', 'restart': 2}], 'expect': {'log': [{'node': "
                 "2, 'begins_with': [1]}]}",
         .says = {"Node 2 refused to start from its corrupted disk from # s to "
                  "# s"}},
        {.body = "'duration': '1s', 'expect': {'write_errors_at_least': 1}",
         .says = {"Writes fail only by \"fsync_errors\" or by a fault of a "
                  "disk, and 0 did in this run"}},
        {.body = "'duration': '1s', 'expect': {'violation': 'linearizability'}",
         .says = {"The property was checked # times in this run"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, progress)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'nodes': 4, 'duration': '3s', 'raft': {'election_timeout': "
                 "['150ms', '151ms'], 'pre_vote': false}, 'network': {'delay': "
                 "'10ms'}",
         .says = {"Nodes 1, 2, 3 and 4 campaigned # times, and never won",
                  "Nodes 2, 3 and 4 refused # requests of node 1 after voting "
                  "for another node",
                  "Nodes 1, 3 and 4 refused # requests of node 2 after voting "
                  "for another node"},
         .lines = {"is candidate of term"}},
        {.body = "'duration': '3s', 'disk': {'fsync': '400ms'}, 'expect': "
                 "{'progress_within': '3s'}",
         .says = {"Nodes 1 and 2 campaigned # times, and never won",
                  "Nodes 2 and 3 had to answer # requests of node 1, but they "
                  "or their answers waited too long for a disk",
                  "Nodes 1 and 3 had to answer # requests of node 2, but they "
                  "or their answers waited too long for a disk"}},
    };
    EXPECT_CASES(cases);
}

/* A result is reported as missing only if there was enough time for it. */
Test(missed, nothing_is_expected_too_soon)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '250ms', 'network': {'delay': '100ms'}, 'expect': "
             "{'elections_at_least': 1, 'progress_within': 'never'}",
         .says = {"The nodes' \"election_timeout\" is between 150ms and 300ms",
                  "Nodes 2 and 3 had to answer # requests of node 1, but no "
                  "answer arrived before the run ended",
                  "Nodes 1 and 3 had to answer # requests of node 2, but no "
                  "answer arrived before the run ended"}},
        {.body =
             "'duration': '4s', 'workload': {'clients': 0}, 'faults': [{'at': "
             "'1s', 'isolate': 'leader'}, {'at': '1.1s', 'propose': {'to': "
             "'leader', 'key': 'k', 'value': 'v'}}], 'expect': {'during': "
             "[{'from': '500ms', 'until': '1.2s', 'commits_at_least': 5}]}",
         .says = {"From # s to # s, the network was split into 1 | 2, 3",
                  "Node 3 has led term 2 since # s"},
         .lines = {"isolate: 1"}},
        {.body = "'duration': '4s', 'raft': {'election_timeout': ['500ms', "
                 "'600ms']}, 'faults': [{'at': '2s', 'crash': 'leader', 'for': "
                 "'1s'}], 'expect': {'during': [{'from': '2s', "
                 "'new_leader_within': '200ms'}]}",
         .says = {"Node 3 was down from # s to # s",
                  "Nodes 1 and 2 never campaigned",
                  "No timer expired on nodes 1 and 2"},
         .lines = {"leader of term 1", "becomes leader of term 2"}},
    };
    EXPECT_CASES(cases);
}

/* A leader that removes itself leads until that is committed. */
Test(missed, a_removal_that_is_not_committed_removes_nobody)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '4s', 'faults': [{'at': '2s', 'partition': [[1], "
                 "[2], [3]], 'for': '1s'}, {'at': '2.01s', 'remove': 1, "
                 "'optional': true}], 'expect': {'during': [{'from': '2s', "
                 "'until': '3s', 'elections_at_least': 1}]}",
         .says = {"From # s to # s, the network was split into 1 | 2 | 3",
                  "For # s, no majority of the voters (1, 2, 3) was working "
                  "and connected"},
         .lines = {"steps down as leader of term 1 when its timer expires"}},
    };
    EXPECT_CASES(cases);
}

/* A node that lacks the change counts by the members before it, and is refused
 * by those that have it. */
Test(missed, a_change_of_the_members_takes_the_majority)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '1s', "
                 "'crash': [4, 5], 'for': '4s'}, {'at': '2s', 'remove': 3, "
                 "'optional': true}], 'expect': {'during': [{'from': '1.5s', "
                 "'until': '4.5s', 'elections_at_least': 1}]}",
         .says = {"Nodes 4 and 5 were down from # s to # s",
                  "For # s, no majority of the voters (1, 2, 4, 5) was working "
                  "and connected"},
         .lines = {"request: remove 3", "(members 1, 2, 4, 5)"}},
        {.body =
             "'nodes': 4, 'members': [1, 2, 3], 'duration': '5s', 'faults': "
             "[{'at': '1s', 'crash': 3}, {'at': '2s', 'add': 4}, {'at': '3s', "
             "'crash': 4}], 'expect': {'progress_within': 'never', 'during': "
             "[{'from': '3s', 'until': '5s', 'commits_at_least': 50}]}",
         .says = {"Nodes 3 and 4 were down from # s to # s",
                  "For # s, no majority of the voters (1, 2, 3, 4) was working "
                  "and connected"},
         .lines = {"crash: node 3", "crash: node 4"}},
        {.body = "'duration': '4s', 'faults': [{'at': '2s', 'isolate': 1, "
                 "'for': '1.5s'}, {'at': '2.01s', 'remove': 2, 'optional': "
                 "true}], 'expect': {'during': [{'from': '2.02s', 'until': "
                 "'2.2s', 'elections_at_least': 1}]}",
         .says = {"From # s to # s, the network was split into 1 | 2, 3",
                  "As leader of term #, node 1 sent # heartbeats and no "
                  "entries to node 3",
                  "# of # messages from node 1 to node 3 did not arrive"},
         .lines = {"(members 1, 3)", "becomes leader of term 2"}},
    };
    EXPECT_CASES(cases);
}

/* Clients that wait ask for less, and a leader whose entries are rejected gets
 * answers. */
Test(missed, what_slows_commits_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
                 "'followers', 'fsync': '400ms'}, 'for': '2s'}], 'expect': "
                 "{'during': [{'from': '2s', 'until': '4s', "
                 "'commits_at_least': 100}]}",
         .says = {"Nodes 2 and 3 had slow or failing disks from # s to # s",
                  "Storing an entry took # s on average on nodes 2 and 3"},
         .lines = {"disk: 2 3 (/faults/0), until 4.000000 s: storing an entry "
                   "takes 0."}},
        {.body = "'duration': '6s', 'nodes': 4, 'faults': [{'at': '2s', "
                 "'partition': [[1, 2], [3, 4]], 'for': '3s'}], 'expect': "
                 "{'during': [{'from': '2s', 'until': '5s', 'reads_at_least': "
                 "10}]}",
         .says = {"From # s to # s, the network was split into 1, 2 | 3, 4",
                  "For # s, no majority of the voters (1, 2, 3, 4) was working "
                  "and connected"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': [2, 3], "
                 "'lost_writes': 'all', 'for': '300ms'}]",
         .says = {"As leader, node 1 appended # entries, and no entry was "
                  "committed",
                  "Nodes 2 and 3 accepted none and rejected #",
                  "The last # requests to node 2 all follow entry # "
                  "of term 1, which it does not have"},
         .lines = {"lost writes: the disk of node 2", "restart: node 2"}},
    };
    EXPECT_CASES(cases);
}

/* A voter can answer the leader, and still be of no use to it. */
Test(missed, a_voter_that_gets_nothing_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '9s', 'snapshots': {'every': 50}, 'raft': "
                 "{'check_quorum': false}, 'network': {'links': [{'from': 1, "
                 "'to': 3, 'bandwidth': '30KB/s'}]}, 'workload': {'clients': "
                 "8, 'rate': '400/s', 'value_bytes': 20000, 'keys': 32}, "
                 "'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '100ms', "
                 "'isolate': 3, 'for': '1900ms'}, {'at': '2s', 'crash': 2}], "
                 "'expect': {'progress_within': 'never', 'during': [{'from': "
                 "'2100ms', 'until': '8900ms', 'commits_at_least': 5000}]}",
         .says = {"Node 2 was down from # s to # s",
                  "# of # messages from node 1 to node 3 were still in flight",
                  "Node 3 accepted none and rejected #"},
         .lines = {"crash: node 2"}},
        /* This one has all that there is. */
        {.body = "'nodes': 5, 'duration': '4s', 'raft': {'check_quorum': "
                 "false}, 'workload': {'operations': {'read': 1}, 'clients': "
                 "4}, 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '2s', "
                 "'cut': {'from': [3, 4, 5], 'to': 1}}], 'expect': "
                 "{'progress_within': 'never', 'during': [{'from': '2100ms', "
                 "'until': '3900ms', 'reads_at_least': 5000}]}",
         .says = {"From # s to # s, no message passed from 3, 4, 5 to 1",
                  "Nodes 3, 4 and 5 accepted # and rejected none, and "
                  "acknowledged up to entry #",
                  "# of # messages from nodes 3, 4 and 5 to node 1 did not "
                  "arrive"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, no_election_was_due)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'raft': {'election_timeout': ['2s', "
                 "'3s']}, 'faults': [{'at': '2s', 'crash': 'leader', 'for': "
                 "'500ms'}], 'expect': {'during': [{'from': '2s', 'until': "
                 "'5s', 'commits_at_least': 100}]}",
         .says = {"Node 1 was down from # s to # s",
                  "Nodes 1 and 3 won 2 elections",
                  "No node led for # s of that time"},
         .lines = {"crash: node 1, leader of term 1",
                   "becomes leader of term 2"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, a_leader_has_nothing_to_do)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'isolate': 3, "
                 "'for': '2s'}, {'at': '2.1s', 'transfer': 3, 'optional': "
                 "true}], 'expect': {'during': [{'from': '2.1s', 'until': "
                 "'2.4s', 'commits_at_least': 15}]}",
         .says =
             {"From # s to # s, the network was split into 1, 2 | 3",
              "As leader, node 1 got # commands, accepted none and refused #",
              "Node 1 got 1 request to transfer leadership, and accepted #",
              "As leader, node 1 appended no entry, and no entry was committed",
              ("As leader of term #, node 1 sent # heartbeats and no entries "
               "to node 3")},
         .lines = {"request: transfer 3"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'cut': {'from': "
                 "'clients', 'to': 'leader', 'both_ways': true}, 'for': "
                 "'2s'}], 'expect': {'during': [{'from': '2s', 'until': '4s', "
                 "'commits_at_least': 100}]}",
         .says = {"Node 1 was cut off from clients from # s to # s",
                  "No command reached a leader",
                  "As leader, node 1 appended no entry, and no entry was "
                  "committed"},
         .lines = {"cut: clients"}},
    };
    EXPECT_CASES(cases);
}

/* A statement about a time window must hold for the whole window. */
Test(missed, a_leader_is_reported_since_it_leads)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '5s', 'faults': [{'at': '1s', 'crash': 'a "
                 "follower'}, {'at': '2s', 'crash': 'crashed', 'for': '1s'}], "
                 "'expect': {'elections_at_least': 2}",
         .says = {"Node 2 was down from # s to # s", "Node 3 never campaigned"},
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'partition': [[1, 2, 'clients'], [3, 4, 5]], 'for': '3s'}], "
                 "'expect': {'during': [{'from': '2500ms', 'until': '5s', "
                 "'answers_at_least': 20}]}",
         .says = {"Nodes 3, 4 and 5 were cut off from clients from # s to # s",
                  "As leader of term #, node 5 sent # heartbeats and no "
                  "entries to node 2",
                  "# of # messages from node 5 to node 2 did not arrive"},
         .lines = {"split into 1, 2 | 3, 4, 5; no client reaches 3, 4, 5",
                   "steps down as leader of term 1 when its timer expires"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, nodes_that_went_down_in_turn_are_named_together)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'nodes': 5, 'duration': '8s', 'faults': [{'at': '2s', 'crash': "
             "1, 'for': '4s'}, {'at': '2500ms', 'crash': 2, 'for': '3s'}, "
             "{'at': '3s', 'crash': 5, 'for': '2s'}], 'expect': {'during': "
             "[{'from': '3s', 'until': '5s', 'answers_at_least': 50}]}",
         .says = {"Nodes 1, 2 and 5 were down from # s to # s",
                  "For # s, no majority of the voters (1, 2, 3, 4, 5) was "
                  "working and connected"}},
    };
    EXPECT_CASES(cases);
}

/* A much earlier removal is reported if it is still the last change. */
Test(missed, the_last_change_of_the_members_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'nodes': 5, 'duration': '8s', 'faults': [{'at': '1s', "
                 "'remove': [3, 4, 5]}, {'after': '1s', 'crash': 2, 'for': "
                 "'3s'}], 'expect': {'during': [{'from': '3s', 'until': '4s', "
                 "'commits_at_least': 10}]}",
         .says = {"Node 2 was down from # s to # s",
                  "For # s, no majority of the voters (1, 2) was working and "
                  "connected"},
         .lines = {"(members 1, 2)", "crash: node 2"}},
    };
    EXPECT_CASES(cases);
}

/* The report says why that node does not lead, not that another one does. */
Test(missed, what_keeps_a_node_from_leading_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '4s', 'faults': [{'at': '1s', 'pause': 'all', "
                 "'for': '2s'}], 'expect': {'during': [{'from': '1s', "
                 "'new_leader_within': '1s'}]}",
         .says = {"What follows covers only the time from 1.000000 s to "
                  "2.000000 s"},
         .lines = {"pause: node 1"}},
        {.body =
             "'duration': '8s', 'faults': [{'at': '0s', 'expire_timer': 1}, "
             "{'at': '1s', 'pause': 3}, "
             "{'after': '100ms', 'transfer': 3}, {'when': "
             "{'leader_elected': 3}, 'crash': 3}]",
         .says = {"Node 3 was paused from # s to # s",
                  "# of # messages from node 1 to node 3 were still in flight",
                  "Node 3 sent no message to node 1"},
         .lines = {"pause: node 3", "request: transfer 3"}},
        {.body = "'duration': '10s', 'members': [1, 2, {'node': 3, 'priority': "
                 "9}], 'faults': [{'at': '0s', 'cut': {'from': 'all', 'to': "
                 "3}, 'for': '10s'}], 'expect': {'leader': 3}",
         .says =
             {"From # s to # s, no message passed from 1, 2 to 3",
              "Node 3 has the priority 9, and node 1 has 0, with "
              "\"priority_takeover\" on",
              "Node 3 asked for pre-votes # times, and never began a new term",
              "Nodes 1 and 2 refused # requests of node 3 while already in "
              "that term or a later one",
              "As leader of term #, node 1 sent # heartbeats and 1 request "
              "with entries "
              "to node 3"},
         .lines = {"cut: 1->3, 2->3"}},
        {.body =
             "'duration': '10s', 'members': [1, 2, {'node': 3, 'priority': "
             "9}], 'network': {'links': [{'from': 'all', 'to': 3, 'drop': "
             "'100%'}]}, 'expect': {'progress_within': 'never', 'leader': 3}",
         .says = {"The network lost # of # messages between nodes",
                  "As leader of term #, node 1 sent # heartbeats and 1 request "
                  "with "
                  "entries to node 3",
                  "# of # messages from node 1 to node 3 did not arrive"},
         .lines = {"elected by 1, 2 (2 of 3 voters)"}},
    };
    EXPECT_CASES(cases);
}

/* The event that a step waits for is what did not happen. */
Test(missed, a_step_that_waits_in_vain_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'when': {'committed': 2000}, "
                 "'crash': 1}]",
         .says = {"As leader, node 1 got # commands, and accepted #",
                  "As leader, node 1 appended # entries, and # entries were "
                  "committed"},
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'faults': [{'at': '1s', 'crash': 2}, "
                 "{'when': {'stored': 200, 'node': 2}, 'crash': 1}], 'expect': "
                 "{'progress_within': 'never'}",
         .says = {"Node 2 was down from # s to # s"},
         .lines = {"crash: node 2"}},
    };
    EXPECT_CASES(cases);
}

/* A setting of the scenario is the cause, and is named. */
Test(missed, a_setting_that_is_in_the_way_is_named)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'raft': {'max_sessions': 2}, 'workload': "
                 "{'clients': 12, 'rate': 'max', 'operations': {'set': 1}}, "
                 "'expect': {'answers_at_least': 3000}",
         .says =
             {"In this run, # of # operations found their sessions closed, and "
              "\"max_sessions\" is 2 on node #"},
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '8s', 'members': [{'node': 1, 'priority': 9}, 2, 3], "
             "'faults': [{'at': '3s', 'transfer': 3}], 'expect': {'leader': 3}",
         .says =
             {"Node 3 has the priority 0, and node 1 has 9, with "
              "\"priority_takeover\" on",
              "Node 1 has led term 3 since # s",
              "Nodes 1 and 3 won 3 elections",
              "Node 1 got 1 request to transfer leadership, and accepted #"},
         .lines = {"request: transfer 3"}},
        {.body = "'duration': '8s', 'network': {'bandwidth': '500KB/s'}, "
                 "'workload': {'clients': 16, 'rate': '100/s', 'value_bytes': "
                 "'32KiB', 'operations': {'set': 1}, 'timeout': '3s'}, "
                 "'expect': {'answers_at_least': 600}",
         .says = {"A message that was sent in this time took # s on average",
                  "Links carry 500000 bytes a second (\"bandwidth\")"},
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'snapshots': {'every': 50, 'keep': 2000}, "
                 "'faults': [{'at': '3s', 'crash': 'a follower', 'for': "
                 "'1s'}], 'expect': {'installs_at_least': 1}",
         .says =
             {"Node 2 was down from # s to # s",
              "A node makes a snapshot for every # entries (\"every\") and "
              "keeps the last # (\"keep\"), and the commit index reached #"},
         .lines = {"crash: "}},
        {.body = "'duration': '6s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'faults': [{'when': {'configured': 'any', 'joint': true}, "
                 "'crash': 'leader'}, {'at': '2s', 'add': 4}]",
         .says = {"A change of a single voter is joint only if its step has "
                  "\"joint\": true"},
         .lines = {"the leader waits until learner 4 has caught up"}},
        {.body = "'duration': '8s', 'workload': {'clients': 1, 'rate': '1/s'}, "
                 "'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '2s', "
                 "'clock': {'nodes': 1, 'rate': '-90%'}, 'for': '4s'}], "
                 "'expect': {'during': [{'from': '1s', 'until': '6s', "
                 "'elections_at_most': 0}]}",
         .says = {"The clock of node 1 ran up to 90% too slow",
                  "Node 2 has led term 2 since # s",
                  "Node 2 campaigned at # s, # s after the last append_request "
                  "from leader 1"},
         .lines =
             {"clock: 1 (/faults/1), until 6.000000 s: runs 90% too slow"}},
    };
    EXPECT_CASES(cases);
}

/* If several things are slow, the one that holds the others back is named. */
Test(missed, the_narrowest_place_is_named)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '10s', 'raft': {'election_timeout': ['500ms', '1s'], "
             "'heartbeat_interval': '100ms', 'max_inflight_messages': 1, "
             "'max_entries_per_message': 1}, 'network': {'delay': '30ms'}, "
             "'workload': {'clients': 40, 'rate': '100/s', 'timeout': '3s', "
             "'operations': {'set': 1}}, 'expect': {'commits_at_least': 700}",
         .says =
             {"A commit took # s on average, with \"max_inflight_messages\" at "
              "1 and \"max_entries_per_message\" at 1"},
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '8s', 'workload': {'clients': 4, 'rate': "
                 "'100/s', 'timeout': '200ms', 'operations': {'set': 1}}, "
                 "'faults': [{'at': '3s', 'cut': {'from': 'leader', 'to': "
                 "'clients'}, 'for': '3s'}], 'expect': {'during': [{'from': "
                 "'3500ms', 'until': '6s', 'answers_at_least': 100}]}",
         .says = {"Node 1 was cut off from clients from # s to # s"},
         .lines = {"cut: 1->clients",
                   "an answer of node 1 to a client is lost"}},
        {.body = "'duration': '10s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'snapshots': {'every': 50}, 'network': {'messages': [{'to': "
                 "4, 'kind': 'install_request', 'lost': true}]}, 'workload': "
                 "{'clients': 4, 'rate': '200/s'}, 'faults': [{'at': '3s', "
                 "'add': 4}], 'expect': {'voters': [1, 2, 3, 4], "
                 "'progress_within': 'never'}",
         .says = {"The network lost # of # messages between nodes",
                  "# of # messages from node 1 to node 4 did not arrive",
                  "Node 4 accepted none and rejected #"},
         .lines = {"request: add 4 as voter"}},
        {.body = "'duration': '8s', 'snapshots': {'every': 50, 'keep': 5000}, "
                 "'faults': [{'at': '1s', 'crash': 3, 'for': '3s'}, {'when': "
                 "{'restored': 3}, 'crash': 'leader', 'for': '1s'}]",
         .says =
             {"Node 3 was down from # s to # s",
              "A node makes a snapshot for every # entries (\"every\") and "
              "keeps the last # (\"keep\"), and the commit index reached #"},
         .lines = {"crash: node 3"}},
        {.body =
             "'duration': '8s', 'members': [1, 2, {'node': 3, 'as': "
             "'witness'}], 'workload': {'clients': 4, 'rate': '100/s', "
             "'timeout': '200ms'}, 'faults': [{'at': '0s', 'expire_timer': 1}, "
             "{'at': '2s', 'crash': 2}, {'at': '4s', 'crash': 1, 'for': '4s'}, "
             "{'at': '4100ms', 'restart': 2}], 'expect': {'during': [{'from': "
             "'5s', 'until': '7s', 'commits_at_least': 20}]}",
         .says =
             {
                 "Node 1 was down from # s to # s",
                 "The nodes' \"election_timeout\" is between 150ms and 300ms",
                 "Node 3 never campaigned",
                 "Node 2 asked for pre-votes # times, and never began a new "
                 "term",
             }},
    };
    EXPECT_CASES(cases);
}

Test(missed, late_answers_are_counted_by_their_reasons)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '10s', 'workload': {'clients': 4, 'rate': '50/s'}, "
             "'faults': [{'at': '2s', 'disk': {'nodes': 'all', 'fsync': "
             "'150ms'}, 'for': '3s'}, {'at': '6s', 'crash': 'leader', 'for': "
             "'1s'}], 'expect': {'answered_within': '60ms'}",
         .says = {"Node 1 was down from # s to # s",
                  "Node 2 has led term 2 since # s",
                  "No node led for # s of that time"},
         .lines = {"disk: 1 2 3 (/faults/0), until 5.000000 s: storing an "
                   "entry takes 0.2"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, limits_of_clients_and_leaders_are_named)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '6s', 'workload': {'clients': 8, 'rate': '100/s', "
             "'give_up': '30ms', 'operations': {'set': 1}}, 'network': "
             "{'delay': '20ms'}, 'expect': {'answers_at_least': 300}",
         .says = {"A message that was sent in this time took # s on average",
                  "In this run, clients gave up # of # operations, each after "
                  "30ms (\"give_up\")"},
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '6s', 'raft': {'max_uncommitted_bytes': 300}, "
             "'workload': {'clients': 32, 'rate': 'max', 'value_bytes': 400, "
             "'operations': {'set': 1}}, 'expect': {'answers_at_least': 9000}",
         .says =
             {"Leaders put off # commands, and \"max_uncommitted_bytes\" is #",
              "As leader, node 1 got # commands, accepted # and refused #"},
         .lines = {"becomes leader of term 1"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, a_leader_that_was_deposed_campaigns_again)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '8s', 'nodes': 5, 'raft': {'by_node': [{'nodes': "
                 "[5], 'pre_vote': false}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'isolate': 5, 'for': "
                 "'2s'}], 'expect': {'elections_at_most': 1}",
         .says = {"From # s to # s, the network was split into 1, 2, 3, 4 | 5",
                  "Node 5 campaigned # times, and never won",
                  "Node 5 campaigned at # s, # s after the last append_request "
                  "from leader 1"},
         .lines = {"isolate: 5",
                   "steps down as leader of term 1: 5 is in term "}},
    };
    EXPECT_CASES(cases);
}

Test(missed, a_slow_way_to_a_node_is_named)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '12s', 'nodes': 4, 'members': [1, 2, 3], 'network': "
             "{'links': [{'from': 'all', 'to': 4, 'bandwidth': '30KB/s'}]}, "
             "'workload': {'clients': 8, 'rate': '200/s', 'value_bytes': 1000, "
             "'operations': {'set': 1}}, 'faults': [{'at': '2s', 'add': 4}], "
             "'expect': {'progress_within': 'never', 'voters': [1, 2, 3, 4]}",
         .says = {"Node 1 got # requests to change the members, accepted # and "
                  "refused #",
                  "# of # messages from node 1 to node 4 were still in flight",
                  "Node 4 accepted # and rejected #, and acknowledged up to "
                  "entry #"},
         .lines = {"request: add 4 as voter"}},
        {.body = "'duration': '6s', 'workload': {'clients': 6, 'rate': 'max', "
                 "'operations': {'read': 1}, 'timeout': '500ms'}, 'faults': "
                 "[{'at': '1s', 'link': {'from': [2, 3], 'to': 1, 'messages': "
                 "'read_request', 'drop': 1}}], 'expect': {'during': [{'from': "
                 "'2s', 'reads_at_least': 5000}]}",
         .says = {"From # s to # s, a fault delayed or dropped messages from "
                  "2, 3 to 1",
                  "The network lost every read_request, # in all",
                  "Nodes 1, 2 and 3 got # reads, and answered #",
                  "As leader, node 1 appended no entry, and no entry was "
                  "committed"},
         .lines = {"link: #% of read_request lost: 2->1, 3->1"}},
        {.body =
             "'duration': '10s', 'workload': {'clients': 1, 'rate': '1/s'}, "
             "'raft': {'by_node': [{'nodes': [1], 'heartbeat_interval': "
             "'700ms', 'election_timeout': ['1s', '2s']}]}, 'faults': [{'at': "
             "'0s', 'expire_timer': 1}], 'expect': {'elections_at_most': 1}",
         .says = {"Node 3 has led term 2 since # s",
                  "Nodes 1 and 3 won 2 elections",
                  "Node 3 campaigned at # s, # s after the last append_request "
                  "from leader 1"},
         .lines = {"becomes leader of term 1"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, what_is_under_way_or_switched_off_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '12s', 'snapshots': {'every': 100}, 'network': "
                 "{'links': [{'from': 'all', 'to': 3, 'bandwidth': "
                 "'20KB/s'}]}, 'workload': {'clients': 4, 'rate': '100/s', "
                 "'keys': 200, 'value_bytes': 2000, 'operations': {'set': 1}}, "
                 "'faults': [{'at': '0s', 'crash': 3}, {'at': '5s', 'restart': "
                 "3}], 'expect': {'progress_within': 'never', 'during': "
                 "[{'from': '5s', 'until': '9s', 'installs_at_least': 1}]}",
         .says = {"A message that was sent in this time took # s on average",
                  "The link from node 1 to node 3 carries 20000 bytes a second",
                  "Node 3 answered # snapshot requests without installing a "
                  "snapshot"},
         .lines = {"restart: node 3"}},
        {.body = "'duration': '8s', 'raft': {'priority_takeover': false}, "
                 "'members': [{'node': 1, 'priority': 9}, 2, 3], 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '2s', 'stop': 1, "
                 "'for': '1s'}], 'expect': {'leader': 1}",
         .says =
             {"Node 1 was down from # s to # s",
              "Node 1 has the priority 9, and node 2 has 0",
              "\"priority_takeover\" off", "Node 2 has led term 2 since # s",
              "Nodes 1 and 2 won 2 elections",
              "Node 1 got 1 request to transfer leadership, and accepted #"},
         .lines = {"steps down as leader of term 1"}},
        {.body = "'duration': '8s', 'faults': [{'at': '1s', 'crash': 1, "
                 "'lost_writes': 'all', 'for': '100ms'}, {'at': '2s', 'crash': "
                 "2, 'lost_writes': 'all', 'for': '100ms'}, {'at': '3s', "
                 "'crash': 3, 'lost_writes': 'all', 'for': '100ms'}], "
                 "'expect': {'progress_within': 'never', 'during': [{'from': "
                 "'4s', 'elections_at_least': 1}]}",
         .says = {"The nodes' \"election_timeout\" is between 150ms and 300ms",
                  "Nodes 1, 2 and 3 never campaigned"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, a_needless_election_and_a_vain_transfer_are_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'nodes': 3, 'duration': '20s', 'raft': {'heartbeat_interval': "
             "'140ms', 'election_timeout': ['150ms', '300ms']}, 'network': "
             "{'delay': {'uniform': ['1ms', '60ms']}}, 'workload': {'rate': "
             "'2/s'}, 'expect': {'elections_at_most': 1}",
         .says = {"A message that was sent in this time took # s on average",
                  "\"heartbeat_interval\" is 140ms",
                  "shortest \"election_timeout\" of nodes 1 and 3",
                  "Node 1 has led term 3 since # s", "Node 1 won 2 elections",
                  "Node 3 campaigned once, and never won"},
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '12s', 'snapshots': {'every': 50}, 'network': "
             "{'links': [{'from': 'all', 'to': 3, 'bandwidth': '100KB/s'}]}, "
             "'workload': {'clients': 8, 'rate': '200/s', 'keys': 400, "
             "'value_bytes': 2000, 'operations': {'set': 1}}, 'faults': "
             "[{'at': '0s', 'crash': 3, 'for': '7s'}, {'at': '7500ms', "
             "'transfer': 3}], 'expect': {'progress_within': 'never', "
             "'during': [{'from': '1s', 'until': '10s', 'leader': 3}]}",
         .says = {"Node 3 was down from # s to # s",
                  "Node 3 answered # snapshot requests without installing a "
                  "snapshot",
                  "Node 3 accepted # and rejected none, and acknowledged up to "
                  "entry #"},
         .lines = {"request: transfer 3"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, why_a_node_stays_behind_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '10s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'network': {'links': [{'from': 4, 'to': 'all', 'drop': "
                 "'100%'}]}, 'workload': {'clients': 4, 'rate': '50/s'}, "
                 "'faults': [{'at': '2s', 'add': 4}], 'expect': "
                 "{'progress_within': 'never', 'voters': [1, 2, 3, 4]}",
         .says = {"The network lost # of # messages between nodes",
                  "Node 4 accepted none and rejected #",
                  "# of # messages from node 4 to node 1 did not arrive"},
         .lines = {"request: add 4 as voter"}},
        {.body =
             "'duration': '14s', 'nodes': 4, 'members': [1, 2, 3], "
             "'snapshots': {'every': 20}, 'network': {'links': [{'from': "
             "'all', 'to': 4, 'bandwidth': '40KB/s'}]}, 'workload': "
             "{'clients': 4, 'rate': '40/s', 'keys': 60, 'value_bytes': 1000, "
             "'operations': {'set': 1}}, 'faults': [{'at': '2s', 'add': 4}], "
             "'expect': {'progress_within': 'never', 'voters': [1, 2, 3, 4]}",
         .says = {"A message that was sent in this time took # s on average",
                  "Node 1 got # requests to change the members, accepted # and "
                  "refused #"},
         .lines = {"request: add 4 as voter"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, what_is_slow_is_named_though_the_cluster_works)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'nodes': 3, 'duration': '10s', 'raft': {'election_timeout': "
             "'1s', 'heartbeat_interval': '100ms', 'max_inflight_messages': 1, "
             "'max_entries_per_message': 1}, 'network': {'delay': '40ms'}, "
             "'workload': {'clients': 64, 'rate': '200/s', 'timeout': '5s', "
             "'operations': {'set': 1}}, 'expect': {'during': [{'from': '3s', "
             "'until': '8s', 'answers_at_least': 900}]}",
         .says =
             {"A commit took # s on average, with \"max_inflight_messages\" at "
              "1 and \"max_entries_per_message\" at 1",
              "As leader of term #, node 1 sent # heartbeats and # requests "
              "with entries "
              "to nodes 2 and 3",
              "Nodes 2 and 3 accepted # and rejected none, and acknowledged up "
              "to entry #"},
         .lines = {"becomes leader of term"}},
        {.body =
             "'duration': '8s', 'raft': {'priority_takeover': false}, "
             "'members': [{'node': 1, 'priority': 9}, 2, 3], 'faults': [{'at': "
             "'0s', 'crash': 1, 'for': '2s'}], 'expect': {'leader': 1}",
         .says = {"Node 1 was down from # s to # s",
                  "Node 1 has the priority 9, and node 2 has 0",
                  "\"priority_takeover\" off", "Node 1 never campaigned"},
         .lines = {"crash: node 1"}},
    };
    EXPECT_CASES(cases);
}
