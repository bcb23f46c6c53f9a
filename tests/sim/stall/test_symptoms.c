/* Tests the diagnosis of each kind of missed expectation, such as too few
 * commits or no leader. Each case has a scenario and the causes that must be
 * found; diagnosis_cases.h describes its fields. */
#include <criterion/criterion.h>

#include "tests/sim/stall/diagnosis_cases.h"

Test(missed, no_majority_works)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'crash': [3, 4, 5], 'for': '2s'}], 'expect': {'during': "
                 "[{'from': '2s', 'until': '4s', 'commits_at_least': 50}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "no majority of the voters was working and connected from "
                 "2.000000 s to 4.000000 s: 3, 4, 5 are down",
         .rule = "a majority of the voters (paper, 5.2 and 5.3)",
         .lines = {"crash: node 3", "leads, but nothing is committed until",
                   "of term 1: it has not heard from a majority",
                   "none from 3, 4, 5 (down)", "restart: node 3"}},
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'partition': [[1, 2], [3, 4], [5]], 'for': '2s'}], 'expect': "
                 "{'during': [{'from': '2s', 'until': '4s', "
                 "'elections_at_least': 1}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "the network is split into 1, 2 | 3, 4 | 5",
         .rule = "(paper, 5.2 and 5.3)",
         .lines = {"split into 1, 2 | 3, 4 | 5",
                   "none from 1, 2, 5 (the link is cut)"}},
        {.body =
             "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
             "'followers', 'hangs': true}, 'for': '2s'}], 'expect': {'during': "
             "[{'from': '2.1s', 'until': '4s', 'commits_at_least': 50}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "2, 3 have disks that hang",
         .rule = "(paper, 5.2 and 5.3)",
         .lines = {"disk: 2 3", "nothing is committed until 4.000000 s: 2, 3 "
                                "have disks that hang"}},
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
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_CLIENTS_TIMED_OUT,
                    SIM_CAUSE_FAULTS_MEANWHILE},
         .by_chance = true,
         .text = "; meanwhile, 1 has a disk that hangs",
         .lines = {"becomes leader of term 1", "disk: 1"}},
        {.body = "'duration': '6s', 'raft': {'check_quorum': false}, 'faults': "
                 "[{'at': '2s', 'cut': {'from': 'rest', 'to': 'leader'}, "
                 "'for': '3s'}], 'expect': {'during': [{'from': '2s', 'until': "
                 "'4s', 'commits_at_least': 10}]}",
         .causes = {SIM_CAUSE_NO_COMMITS, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_SILENT_SINCE},
         .by_chance = true,
         .text = "node 1 leads, but nothing is committed until 4.000000 s: no "
                 "message passes from 2, 3 to 1",
         .lines = {"becomes leader of term 1",
                   "cut: ", "no answer from 2, 3 since #"}},
        {.body = "'duration': '6s', 'raft': {'check_quorum': false}, 'faults': "
                 "[{'at': '2s', 'cut': {'from': 'rest', 'to': 'leader'}, "
                 "'for': '3s'}], 'expect': {'during': [{'from': '2s', 'until': "
                 "'4s', 'elections_at_least': 1}]}",
         .causes = {SIM_CAUSE_LEADER_HEARD, SIM_CAUSE_FAULTS_MEANWHILE,
                    SIM_CAUSE_NO_CHECK_QUORUM},
         .text = "after 2.000000 s, no node campaigned, because 2, 3 heard "
                 "from node 1, which led; meanwhile, no message passes from "
                 "2, 3 to 1; without \"check_quorum\", node 1 goes on leading "
                 "although it does not hear from a majority",
         .lines = {"becomes leader of term 1", "cut: "}},
        {.body = "'duration': '5s', 'workload': {'clients': 1, 'rate': "
                 "'60/s'}, 'expect': {'commits_at_least': 400}",
         .causes = {SIM_CAUSE_FEW_COMMANDS, SIM_CAUSE_COMMIT_TIME},
         .text = "leaders were asked for # new entries in that time (reads "
                 "need none), and # were committed",
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '5s', 'workload': {'clients': 1, 'rate': '60/s', "
             "'operations': {'read': 1}}, 'expect': {'answers_at_least': 400}",
         .causes = {SIM_CAUSE_FEW_COMMANDS, SIM_CAUSE_COMMIT_TIME,
                    SIM_CAUSE_FEW_READS},
         .by_chance = true,
         .text =
             "servers were asked for # reads in that time, and # were answered",
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '5s', 'workload': {'operations': {'read': 1}}, "
                 "'faults': [{'at': '1s', 'crash': [2, 3], 'for': '3s'}], "
                 "'expect': {'during': [{'from': '1.5s', 'until': '3.5s', "
                 "'reads_at_least': 20}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "2, 3 are down",
         .rule = "a majority of the voters",
         .lines = {"crash: node 2", "steps down as leader",
                   "none from 2, 3 (down)"}},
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
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_MESSAGES_LOST},
         .text = "#% of the messages between nodes were lost",
         .lines = {"becomes leader of term 1"}},
        {.body = "'network': {'delay': '30ms'}, 'expect': {'answers_at_least': "
                 "400}",
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_WRITE_TIME},
         .text = "a message between nodes took 0.030000 s on average",
         .lines = {"becomes leader of term 1"}},
        {.body = "'disk': {'fsync': '50ms'}, 'workload': {'operations': "
                 "{'set': 1}}, 'expect': {'commits_at_least': 400}",
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_WRITE_TIME},
         .text = "storing an entry took # s on nodes 1, 2, 3",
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
         .causes = {SIM_CAUSE_LOST_ROUND, SIM_CAUSE_LOSSY_RULE},
         .by_chance = true,
         .text = "none from 2, 3 (the answer is lost)",
         .lines =
             {"campaigns in term 1 and loses: votes from 1 (1 of 3 voters)",
              "becomes leader of term"}},
        {.body = "'duration': '6s', 'faults': [{'at': '1s', 'isolate': 3, "
                 "'for': '1s'}, {'at': '1.9s', 'crash': 1}, {'at': '2s', "
                 "'cut': {'from': 2, 'to': 3}}], 'expect': {'during': "
                 "[{'from': '2s', 'until': '4s', 'leader_within': '500ms'}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "1 is down; no message passes from 2 to 3",
         .rule = "majority",
         .lines = {"crash: node 1",
                   "from 2 (the log there is more up-to-date)"}},
        {.body = "'duration': '2s', 'faults': [{'at': '1s', 'crash': "
                 "'leader'}], 'expect': {'during': [{'from': '1s', 'until': "
                 "'1.1s', 'elections_at_least': 1}]}",
         .causes = {SIM_CAUSE_NO_TIMEOUT, SIM_CAUSE_FAULTS_MEANWHILE,
                    SIM_CAUSE_NEXT_CAMPAIGN},
         .text =
             "meanwhile, 1 is down; the next node to campaign was 3, at # s",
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
         .causes = {SIM_CAUSE_LOST_ROUNDS, SIM_CAUSE_LOST_ROUND},
         .text = "# of # election rounds failed, most because voters still "
                 "heard from a leader",
         .rule = "A server that hears from a leader refuses its vote",
         .lines = {"campaigns in term 2 and loses: votes from 3 (1 of 3 "
                   "voters); none from 1, 2 (has a leader)"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'cut': {'from': "
                 "[1, 2], 'to': 3}, 'for': '3s'}], 'expect': {'during': "
                 "[{'from': '2s', 'until': '5s', 'elections_at_least': 1}]}",
         .causes = {SIM_CAUSE_LOST_ROUNDS, SIM_CAUSE_LOST_ROUND},
         .text = "# of # election rounds failed, most because the candidates' "
                 "logs were behind those of the voters",
         .rule = "refuses its vote to a candidate whose log",
         .lines = {"asks for pre-votes for term 2 and loses"}},
    };
    EXPECT_CASES(cases);
}

/* Its own text says why it waited; only what kept a leader away is added. */
Test(missed, an_operation_waits)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': 'leader', "
                 "'for': '3s'}], 'expect': {'answered_within': '200ms'}",
         .causes = {SIM_CAUSE_LATE_RESPONSES},
         .text = "why they all waited: 9 because servers were down, 1 because "
                 "there was no leader",
         .lines = {"crash: node 1", "becomes leader of term 2",
                   "restart: node 1"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
                 "'leader', 'hangs': true}, 'for': '3s'}], 'expect': "
                 "{'answered_within': '900ms'}",
         .lines = {"disk: 1", "tells 2 to campaign"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': [2, 3], "
                 "'for': '2s'}], 'expect': {'answered_within': '1s'}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "no majority of the voters was working and connected from 2.0",
         .rule = "a majority of the voters",
         .lines = {"crash: node 2", "none from 2, 3 (down)"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, too_many_leaders_terms_and_commits)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': 'leader', "
                 "'for': '1s'}], 'expect': {'terms_at_most': 1}",
         .causes = {SIM_CAUSE_CAMPAIGN, SIM_CAUSE_LAST_HEARD_LEADER,
                    SIM_CAUSE_FAULTS_MEANWHILE},
         .text = "node 2 campaigned in term 2 at # s; it had last heard from "
                 "leader 1 at # s",
         .lines = {"crash: node 1, leader of term 1",
                   "becomes leader of term 2"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
                 "'leader', 'hangs': true}, 'for': '3s'}], 'expect': "
                 "{'elections_at_most': 1}",
         .causes = {SIM_CAUSE_CAMPAIGN, SIM_CAUSE_TRANSFER_CAMPAIGN,
                    SIM_CAUSE_FAULTS_MEANWHILE},
         .text = "node 2 campaigned in term 2 at # s, because leader 1 told "
                 "it to at # s; meanwhile, 1 has a disk that hangs",
         .lines = {"disk: 1",
                   "steps down as leader of term 1 and tells 2 to campaign: "
                   "its disk has finished no write since 1.96",
                   "becomes leader of term 2"}},
        {.body = "'duration': '2s', 'expect': {'commits_at_most': 1}",
         .causes = {SIM_CAUSE_EXTRA_COMMIT},
         .text = "the first too many: at 0.",
         .lines = {"becomes leader of term 1"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, another_leader_other_members_and_logs)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '4s', 'nodes': 3, 'faults': [{'at': '2s', "
                 "'remove': 'leader'}], 'expect': {'leader': 1}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_HANDED_OVER},
         .by_chance = true,
         .text = "node 2 was elected at # s and still led at 4.000000 s",
         .lines = {"request: remove 1", "(members 2, 3)",
                   "it is no longer a voter (dissertation, 4.2.2)",
                   "becomes leader of term 2"}},
        {.body =
             "'duration': '4s', 'nodes': 4, 'members': [1, 2, 3], 'faults': "
             "[{'at': '1s', 'isolate': 4, 'for': '4s'}, {'at': '1.5s', 'add': "
             "4, 'optional': true}], 'expect': {'voters': [1, 2, 3, 4]}",
         .causes = {SIM_CAUSE_LAST_CHANGE, SIM_CAUSE_LOG_END,
                    SIM_CAUSE_FAULTS_AT_END},
         .text = "the network is split into 1, 2, 3 | 4",
         .lines = {"isolate: 4", "request: add 4 as voter", "learner 4"}},
        {.body =
             "'duration': '2s', 'workload': {'clients': 0}, 'initial': "
             "[{'node': 1, 'term': 3, 'log': [1, 1, 2]}, {'node': 2, 'term': "
             "3, 'log': [1, 1, 3]}, {'node': 3, 'term': 3, 'log': [1, 1, 3]}], "
             "'expect': {'log': [{'node': 1, 'begins_with': [1, 1, 2]}]}",
         .causes = {SIM_CAUSE_HAS_ENTRY, SIM_CAUSE_FROM_LEADER},
         .text = "node 1 has had entry 3 of term 3 since # s, from leader 2",
         .lines = {"(the log there is more up-to-date)",
                   "becomes leader of term 4"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, what_only_counts_report)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '1s', 'expect': {'snapshots_at_least': 1}",
         .causes = {SIM_CAUSE_SNAPSHOTS_OFF},
         .text = "the scenario sets no \"snapshots\""},
        {.body = "'duration': '1s', 'faults': [{'at': '500ms', 'restart': 1}], "
                 "'expect': {'torn_records_at_least': 1}",
         .causes = {SIM_CAUSE_FEW_TORN_RECORDS},
         .text = "(crashes in this run: 1, restarts: 1)"},
        {.body = "'duration': '2s', 'faults': [{'at': '1s', 'corrupt': 2}, "
                 "{'at': '1.2s', 'restart': 2}], 'expect': {'log': [{'node': "
                 "2, 'begins_with': [1]}]}",
         .causes = {SIM_CAUSE_REFUSED_START},
         .text = "node 2 refused to start from its corrupted disk"},
        {.body = "'duration': '1s', 'expect': {'write_errors_at_least': 1}",
         .causes = {SIM_CAUSE_FEW_WRITE_ERRORS},
         .text = "writes fail only by \"fsync_errors\" or by a fault of a "
                 "disk (failed writes in this run: 0)"},
        {.body = "'duration': '1s', 'expect': {'violation': 'linearizability'}",
         .causes = {SIM_CAUSE_PROPERTY_HELD},
         .text = "the property held each time that it was evaluated"},
    };
    EXPECT_CASES(cases);
}

Test(missed, progress)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'nodes': 4, 'duration': '3s', 'raft': {'election_timeout': "
                 "['150ms', '151ms'], 'pre_vote': false}, 'network': {'delay': "
                 "'10ms'}",
         .causes = {SIM_CAUSE_LOST_ROUNDS, SIM_CAUSE_LOST_ROUND},
         .text = "# of # election rounds failed, most because votes were "
                 "split between candidates",
         .rule =
             "Candidates that campaign at the same time can split the votes",
         .lines = {"none from 1, 2, 4 (voted for another candidate); the same ",
                   "is candidate of term"}},
        {.body = "'duration': '3s', 'disk': {'fsync': '400ms'}, 'expect': "
                 "{'progress_within': '3s'}",
         .causes = {SIM_CAUSE_LOST_ROUNDS, SIM_CAUSE_LOST_ROUND},
         .text = "disks took longer to store a vote than the candidates waited",
         .rule =
             "Votes have to be stored before they are sent (paper, Figure 2)",
         .lines = {"(the disk is too slow)"}},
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
         .causes = {SIM_CAUSE_LOST_ROUNDS, SIM_CAUSE_LOST_ROUND},
         .by_chance = true,
         .text = "none from 1, 3 (no answer yet when the run ended)",
         .lines = {"none from 2, 3 (no answer yet when the run ended)"}},
        {.body =
             "'duration': '4s', 'workload': {'clients': 0}, 'faults': [{'at': "
             "'1s', 'isolate': 'leader'}, {'at': '1.1s', 'propose': {'to': "
             "'leader', 'key': 'k', 'value': 'v'}}], 'expect': {'during': "
             "[{'from': '500ms', 'until': '1.2s', 'commits_at_least': 5}]}",
         .causes = {SIM_CAUSE_NO_COMMITS, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_SILENT_SINCE},
         .text = "at # s, node 1 leads, but nothing is committed until # s: "
                 "the network is split into 1 | 2, 3",
         .lines = {"isolate: 1", "leads, but nothing is committed until 1.1"}},
        {.body = "'duration': '4s', 'raft': {'election_timeout': ['500ms', "
                 "'600ms']}, 'faults': [{'at': '2s', 'crash': 'leader', 'for': "
                 "'1s'}], 'expect': {'during': [{'from': '2s', "
                 "'new_leader_within': '200ms'}]}",
         .causes = {SIM_CAUSE_NO_TIMEOUT, SIM_CAUSE_FAULTS_MEANWHILE,
                    SIM_CAUSE_NEXT_CAMPAIGN},
         .text = "the next node to campaign was 2, at # s",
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
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "the network is split into 1 | 2 | 3",
         .rule = "(paper, 5.2 and 5.3)",
         .lines = {"steps down as leader of term 1: it has not heard from a "
                   "majority"}},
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
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_VOTERS_REMOVED},
         .text = "no majority of the voters was working and connected from "
                 "2.000000 s to 4.500000 s: 4, 5 are down; after the removal "
                 "of 3 at 2.000000 s, the voters were 1, 2, 4, 5",
         .rule = "(paper, 5.2 and 5.3)",
         .lines = {"request: remove 3", "(members 1, 2, 4, 5)"}},
        {.body =
             "'nodes': 4, 'members': [1, 2, 3], 'duration': '5s', 'faults': "
             "[{'at': '1s', 'crash': 3}, {'at': '2s', 'add': 4}, {'at': '3s', "
             "'crash': 4}], 'expect': {'progress_within': 'never', 'during': "
             "[{'from': '3s', 'until': '5s', 'commits_at_least': 50}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_VOTERS_ADDED},
         .text = "after the addition of 4 at 2.020000 s, the voters were 1, "
                 "2, 3, 4",
         .rule = "(paper, 5.2 and 5.3)",
         .lines = {"crash: node 3", "crash: node 4"}},
        {.body = "'duration': '4s', 'faults': [{'at': '2s', 'isolate': 1, "
                 "'for': '1.5s'}, {'at': '2.01s', 'remove': 2, 'optional': "
                 "true}], 'expect': {'during': [{'from': '2.02s', 'until': "
                 "'2.2s', 'elections_at_least': 1}]}",
         .causes = {SIM_CAUSE_NO_TIMEOUT, SIM_CAUSE_FAULTS_MEANWHILE,
                    SIM_CAUSE_NEXT_CAMPAIGN},
         .by_chance = true,
         .text = "the next node to campaign was 2, at # s",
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
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_WRITE_TIME, SIM_CAUSE_CLIENTS_TIMED_OUT,
                    SIM_CAUSE_FAULTS_MEANWHILE},
         .text = "meanwhile, 2, 3 have disks that are slow or fail",
         .lines = {"disk: 2 3 (/faults/0), until 4.000000 s: storing an "
                   "entry takes 0."}},
        {.body = "'duration': '6s', 'nodes': 4, 'faults': [{'at': '2s', "
                 "'partition': [[1, 2], [3, 4]], 'for': '3s'}], 'expect': "
                 "{'during': [{'from': '2s', 'until': '5s', 'reads_at_least': "
                 "10}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "the network is split into 1, 2 | 3, 4",
         .rule = "(paper, 5.2 and 5.3)",
         .lines = {"leads, but nothing is committed or read until 2.5"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': [2, 3], "
                 "'lost_writes': 'all', 'for': '300ms'}]",
         .causes = {SIM_CAUSE_NO_COMMITS, SIM_CAUSE_REJECTING},
         .text = "; its entries are rejected by 2, 3",
         .rule = "In this run, a disk has lost writes",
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
         .causes = {SIM_CAUSE_NO_COMMITS, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_SILENT_SINCE, SIM_CAUSE_LOG_STUCK,
                    SIM_CAUSE_SNAPSHOT_INCOMPLETE},
         .by_chance = true,
         .text = "leader 1 began to send node 3 a snapshot up to entry 50 at "
                 "# s, and it was not complete there at 8.900000 s",
         .lines = {"crash: node 2"}},
        /* This one has all that there is. */
        {.body = "'nodes': 5, 'duration': '4s', 'raft': {'check_quorum': "
                 "false}, 'workload': {'operations': {'read': 1}, 'clients': "
                 "4}, 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '2s', "
                 "'cut': {'from': [3, 4, 5], 'to': 1}}], 'expect': "
                 "{'progress_within': 'never', 'during': [{'from': '2100ms', "
                 "'until': '3900ms', 'reads_at_least': 5000}]}",
         .causes = {SIM_CAUSE_NO_READS, SIM_CAUSE_SILENT_SINCE},
         .never = SIM_CAUSE_LOG_STUCK,
         .text = "no answer from 3, 4, 5 since "},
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
         .causes = {SIM_CAUSE_LEADERLESS, SIM_CAUSE_NO_TIMEOUT,
                    SIM_CAUSE_NEXT_CAMPAIGN},
         .by_chance = true,
         .text = "no election timeout expired from # s to # s "
                 "(\"election_timeout\" is 2s to 3s)",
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
         .causes = {SIM_CAUSE_PUTS_OFF, SIM_CAUSE_TRANSFERRING},
         .by_chance = true,
         .text = "node 1 leads, but puts off all commands until 2.400000 s, "
                 "because it is to transfer its leadership to 3",
         .lines = {"request: transfer 3"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'cut': {'from': "
                 "'clients', 'to': 'leader', 'both_ways': true}, 'for': "
                 "'2s'}], 'expect': {'during': [{'from': '2s', 'until': '4s', "
                 "'commits_at_least': 100}]}",
         .causes = {SIM_CAUSE_NO_REQUESTS, SIM_CAUSE_NO_CLIENTS},
         .by_chance = true,
         .text = "reaches it until 4.000000 s: it is cut off from clients",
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
         .causes = {SIM_CAUSE_LEADER_HEARD, SIM_CAUSE_FAULTS_MEANWHILE},
         .by_chance = true,
         .text = "after # s, no node campaigned, because 3 heard from node 1, "
                 "which led; meanwhile, 2 is down",
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'partition': [[1, 2, 'clients'], [3, 4, 5]], 'for': '3s'}], "
                 "'expect': {'during': [{'from': '2500ms', 'until': '5s', "
                 "'answers_at_least': 20}]}",
         .causes = {SIM_CAUSE_NO_REQUESTS, SIM_CAUSE_NO_CLIENTS},
         .text = "at 2.500000 s, node 5 leads, and no client's request "
                 "reaches it until 5.000000 s: it is cut off from clients",
         .lines = {"split into 1, 2 | 3, 4, 5; no client reaches 3, 4, 5",
                   "steps down as leader of term 1: it has not heard from a "
                   "majority"}},
    };
    EXPECT_CASES(cases);
}

/* Each node is named with its own time, or with none. */
Test(missed, who_never_answered_is_reported_apart)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'nodes': 5, 'duration': '8s', 'faults': [{'at': '2s', 'crash': "
             "1, 'for': '4s'}, {'at': '2500ms', 'crash': 2, 'for': '3s'}, "
             "{'at': '3s', 'crash': 5, 'for': '2s'}], 'expect': {'during': "
             "[{'from': '3s', 'until': '5s', 'answers_at_least': 50}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS},
         .text = "1, 2, 5 are down",
         .rule = "majority",
         .lines = {"; no answer from 5 since # s; no answer ever from 1, 2"}},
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
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_FAULTS,
                    SIM_CAUSE_VOTERS_REMOVED},
         .text = "after the removal of 3, 4, 5 at ",
         .rule = "majority",
         .lines = {"(members 1, 2)", "crash: node 2"}},
    };
    EXPECT_CASES(cases);
}

/* The report says why that node does not lead, not that another one does. */
Test(missed, what_keeps_a_node_from_leading_is_reported)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '8s', 'faults': [{'at': '0s', 'expire_timer': 1}, "
             "{'at': '1s', 'pause': 3}, "
             "{'after': '100ms', 'transfer': 3}, {'when': "
             "{'leader_elected': 3}, 'crash': 3}]",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_FAULTS_AT_END,
                    SIM_CAUSE_NEVER_CAMPAIGNED, SIM_CAUSE_TRANSFER_FAILED},
         .text = " and still led at 8.000000 s; at the end, 3 is paused; node "
                 "3 never campaigned",
         .lines = {"pause: node 3", "request: transfer 3"}},
        {.body = "'duration': '10s', 'members': [1, 2, {'node': 3, 'priority': "
                 "9}], 'faults': [{'at': '0s', 'cut': {'from': 'all', 'to': "
                 "3}, 'for': '10s'}], 'expect': {'leader': 3}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_FAULTS_AT_END,
                    SIM_CAUSE_LOST_ROUNDS, SIM_CAUSE_LOST_ROUND},
         .text = "at the end, no message passes from 1 to 3",
         .lines = {"cut: 1->3, 2->3"}},
        {.body =
             "'duration': '10s', 'members': [1, 2, {'node': 3, 'priority': "
             "9}], 'network': {'links': [{'from': 'all', 'to': 3, 'drop': "
             "'100%'}]}, 'expect': {'progress_within': 'never', 'leader': 3}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_MESSAGES_LOST,
                    SIM_CAUSE_LOSSY_LINK, SIM_CAUSE_LOST_ROUNDS,
                    SIM_CAUSE_LOST_ROUND},
         .text = "100% of the messages from node 1 to node 3 were lost",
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
         .causes = {SIM_CAUSE_FEW_COMMANDS, SIM_CAUSE_COMMIT_TIME},
         .text = "leaders were asked for # new entries in that time (reads "
                 "need none), and # were committed",
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'faults': [{'at': '1s', 'crash': 2}, "
                 "{'when': {'stored': 200, 'node': 2}, 'crash': 1}], 'expect': "
                 "{'progress_within': 'never'}",
         .causes = {SIM_CAUSE_LOG_END, SIM_CAUSE_FAULTS_AT_END},
         .text = "; at the end, 2 is down",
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
         .causes = {SIM_CAUSE_SESSIONS_CLOSED},
         .text = "# of # commands were not applied, because their sessions had "
                 "been closed: the cluster keeps only 2 (\"max_sessions\")",
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '8s', 'members': [{'node': 1, 'priority': 9}, 2, 3], "
             "'faults': [{'at': '3s', 'transfer': 3}], 'expect': {'leader': 3}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_HANDED_OVER,
                    SIM_CAUSE_HIGHER_PRIORITY},
         .text = "because node 1 has a higher priority (9, and node 3 has 0)",
         .lines = {"request: transfer 3"}},
        {.body = "'duration': '8s', 'network': {'bandwidth': '500KB/s'}, "
                 "'workload': {'clients': 16, 'rate': '100/s', 'value_bytes': "
                 "'32KiB', 'operations': {'set': 1}, 'timeout': '3s'}, "
                 "'expect': {'answers_at_least': 600}",
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_BANDWIDTH, SIM_CAUSE_WRITE_TIME},
         .text = "a message between nodes took # s on average (the bandwidth "
                 "is # bytes a second)",
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'snapshots': {'every': 50, 'keep': 2000}, "
                 "'faults': [{'at': '3s', 'crash': 'a follower', 'for': "
                 "'1s'}], 'expect': {'installs_at_least': 1}",
         .causes = {SIM_CAUSE_NO_SNAPSHOT_NEEDED, SIM_CAUSE_ENTRIES_KEPT},
         .text = "nodes keep the last 2000 entries before it (\"keep\")",
         .lines = {"crash: "}},
        {.body = "'duration': '6s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'faults': [{'when': {'configured': 'any', 'joint': true}, "
                 "'crash': 'leader'}, {'at': '2s', 'add': 4}]",
         .causes = {SIM_CAUSE_NOT_JOINT},
         .text = "a change of a single voter is not, unless its step has "
                 "\"joint\": true",
         .lines = {"the leader waits until learner 4 has caught up"}},
        {.body = "'duration': '8s', 'workload': {'clients': 1, 'rate': '1/s'}, "
                 "'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '2s', "
                 "'clock': {'nodes': 1, 'rate': '-90%'}, 'for': '4s'}], "
                 "'expect': {'during': [{'from': '1s', 'until': '6s', "
                 "'elections_at_most': 0}]}",
         .causes = {SIM_CAUSE_CAMPAIGN, SIM_CAUSE_LAST_HEARD_LEADER,
                    SIM_CAUSE_FAULTS_MEANWHILE},
         .text = "meanwhile, the clock of 1 runs 90% too slow",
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
         .causes = {SIM_CAUSE_PIPELINE, SIM_CAUSE_COMMIT_TIME,
                    SIM_CAUSE_MESSAGE_TIME, SIM_CAUSE_WRITE_TIME},
         .text = "a leader sends a follower at most 1 message at a time "
                 "(\"max_inflight_messages\"), with up to 1 entry in each",
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '8s', 'workload': {'clients': 4, 'rate': "
                 "'100/s', 'timeout': '200ms', 'operations': {'set': 1}}, "
                 "'faults': [{'at': '3s', 'cut': {'from': 'leader', 'to': "
                 "'clients'}, 'for': '3s'}], 'expect': {'during': [{'from': "
                 "'3500ms', 'until': '6s', 'answers_at_least': 100}]}",
         .causes = {SIM_CAUSE_NO_RESPONSES, SIM_CAUSE_NO_CLIENTS},
         .text =
             "at 3.500000 s, node 1 leads and serves requests, but no client "
             "gets an answer until 6.000000 s: it is cut off from clients",
         .lines = {"cut: 1->clients", "an answer of node 1 to a client is lost",
                   "no client gets an answer until 6.000000 s: it is cut off "
                   "from clients"}},
        {.body = "'duration': '10s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'snapshots': {'every': 50}, 'network': {'messages': [{'to': "
                 "4, 'kind': 'install_request', 'lost': true}]}, 'workload': "
                 "{'clients': 4, 'rate': '200/s'}, 'faults': [{'at': '3s', "
                 "'add': 4}], 'expect': {'voters': [1, 2, 3, 4], "
                 "'progress_within': 'never'}",
         .causes = {SIM_CAUSE_LAST_CHANGE, SIM_CAUSE_LOG_END,
                    SIM_CAUSE_KIND_LOST, SIM_CAUSE_LOSSY_RULE,
                    SIM_CAUSE_SNAPSHOT_INCOMPLETE},
         .text = "the log of node 4 is empty; every install_request from node "
                 "1 to node 4 was lost (# in all)",
         .lines = {"request: add 4 as voter"}},
        {.body = "'duration': '8s', 'snapshots': {'every': 50, 'keep': 5000}, "
                 "'faults': [{'at': '1s', 'crash': 3, 'for': '3s'}, {'when': "
                 "{'restored': 3}, 'crash': 'leader', 'for': '1s'}]",
         .causes = {SIM_CAUSE_NO_SNAPSHOT_NEEDED, SIM_CAUSE_ENTRIES_KEPT},
         .text = "nodes keep the last 5000 entries before it (\"keep\")",
         .lines = {"crash: node 3"}},
        {.body =
             "'duration': '8s', 'members': [1, 2, {'node': 3, 'as': "
             "'witness'}], 'workload': {'clients': 4, 'rate': '100/s', "
             "'timeout': '200ms'}, 'faults': [{'at': '0s', 'expire_timer': 1}, "
             "{'at': '2s', 'crash': 2}, {'at': '4s', 'crash': 1, 'for': '4s'}, "
             "{'at': '4100ms', 'restart': 2}], 'expect': {'during': [{'from': "
             "'5s', 'until': '7s', 'commits_at_least': 20}]}",
         .causes = {SIM_CAUSE_LEADERLESS, SIM_CAUSE_LOST_ROUNDS,
                    SIM_CAUSE_OTHER_VOTES, SIM_CAUSE_LOST_ROUND},
         .text = "most because voters were down and the candidates' logs were "
                 "behind those of the voters",
         .rule = "up-to-date",
         .lines = {"(the log there is more up-to-date; a witness never leads "
                   "itself)"}},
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
         .causes = {SIM_CAUSE_LATE_RESPONSES},
         .text = "why they all waited: # because disks were slow or failed, 4 "
                 "because servers were down, 3 because there was no leader",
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
         .causes = {SIM_CAUSE_CLIENTS_GAVE_UP, SIM_CAUSE_COMMIT_TIME},
         .text = ", each after 30ms (\"give_up\")",
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '6s', 'raft': {'max_uncommitted_bytes': 300}, "
             "'workload': {'clients': 32, 'rate': 'max', 'value_bytes': 400, "
             "'operations': {'set': 1}}, 'expect': {'answers_at_least': 9000}",
         .causes = {SIM_CAUSE_COMMANDS_REFUSED},
         .text =
             "they take one only if it and the entries that are not committed "
             "yet have at most 300 bytes together, or there are none ",
         .lines = {"becomes leader of term 1"}},
    };
    EXPECT_CASES(cases);
}

/* The report names the node that deposed it, not that it never heard from
 * another leader. */
Test(missed, a_leader_that_was_deposed_campaigns_again)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '8s', 'nodes': 5, 'raft': {'by_node': [{'nodes': "
                 "[5], 'pre_vote': false}]}, 'faults': [{'at': '0s', "
                 "'expire_timer': 1}, {'at': '2s', 'isolate': 5, 'for': "
                 "'2s'}], 'expect': {'elections_at_most': 1}",
         .causes = {SIM_CAUSE_CAMPAIGN, SIM_CAUSE_LAST_HEARD_LEADER,
                    SIM_CAUSE_NO_PRE_VOTE},
         .text = "node 5 campaigned in term # at 3.9",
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
         .causes = {SIM_CAUSE_LAST_CHANGE, SIM_CAUSE_LOG_END,
                    SIM_CAUSE_IN_FLIGHT, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_BANDWIDTH},
         .text = "# messages from node 1 to node 4 were still in flight",
         .lines = {"request: add 4 as voter"}},
        {.body = "'duration': '6s', 'workload': {'clients': 6, 'rate': 'max', "
                 "'operations': {'read': 1}, 'timeout': '500ms'}, 'faults': "
                 "[{'at': '1s', 'link': {'from': [2, 3], 'to': 1, 'messages': "
                 "'read_request', 'drop': 1}}], 'expect': {'during': [{'from': "
                 "'2s', 'reads_at_least': 5000}]}",
         .causes = {SIM_CAUSE_CLIENTS_WAIT, SIM_CAUSE_KIND_LOST,
                    SIM_CAUSE_FAULTS_MEANWHILE},
         .by_chance = true,
         .text = "every read_request between nodes was lost (",
         .lines = {"link: #% of read_request lost: 2->1, 3->1"}},
        {.body =
             "'duration': '10s', 'workload': {'clients': 1, 'rate': '1/s'}, "
             "'raft': {'by_node': [{'nodes': [1], 'heartbeat_interval': "
             "'700ms', 'election_timeout': ['1s', '2s']}]}, 'faults': [{'at': "
             "'0s', 'expire_timer': 1}], 'expect': {'elections_at_most': 1}",
         .causes = {SIM_CAUSE_CAMPAIGN, SIM_CAUSE_LAST_HEARD_LEADER,
                    SIM_CAUSE_RARE_HEARTBEATS},
         .text =
             "it had last heard from leader 1 at # s, which sends heartbeats "
             "every 700ms, while node 3 waits for 150ms or little more",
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
         .causes = {SIM_CAUSE_SNAPSHOT_INCOMPLETE, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_BANDWIDTH},
         .text = "leader 1 began to send node 3 a snapshot up to entry 100 at "
                 "# s, and it was not complete there at 9.000000 s",
         .lines = {"restart: node 3"}},
        {.body = "'duration': '8s', 'raft': {'priority_takeover': false}, "
                 "'members': [{'node': 1, 'priority': 9}, 2, 3], 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '2s', 'stop': 1, "
                 "'for': '1s'}], 'expect': {'leader': 1}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_HANDED_OVER,
                    SIM_CAUSE_NO_TAKEOVER},
         .text = "the higher priority of node 1 does not make it lead, "
                 "because \"priority_takeover\" is off on leader 2",
         .lines = {"steps down as leader of term 1"}},
        {.body = "'duration': '8s', 'faults': [{'at': '1s', 'crash': 1, "
                 "'lost_writes': 'all', 'for': '100ms'}, {'at': '2s', 'crash': "
                 "2, 'lost_writes': 'all', 'for': '100ms'}, {'at': '3s', "
                 "'crash': 3, 'lost_writes': 'all', 'for': '100ms'}], "
                 "'expect': {'progress_within': 'never', 'during': [{'from': "
                 "'4s', 'elections_at_least': 1}]}",
         .causes = {SIM_CAUSE_NO_MAJORITY, SIM_CAUSE_MEMBERS_FORGOTTEN},
         .text = "1, 2, 3 do not know the members",
         .rule = "a majority of the voters"},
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
         .causes = {SIM_CAUSE_CAMPAIGN, SIM_CAUSE_LAST_HEARD_LEADER,
                    SIM_CAUSE_RARE_HEARTBEATS},
         .by_chance = true,
         .text =
             "it had last heard from leader 1 at # s, which sends heartbeats "
             "every 140ms, while node 3 waits for 150ms or little more",
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '12s', 'snapshots': {'every': 50}, 'network': "
             "{'links': [{'from': 'all', 'to': 3, 'bandwidth': '100KB/s'}]}, "
             "'workload': {'clients': 8, 'rate': '200/s', 'keys': 400, "
             "'value_bytes': 2000, 'operations': {'set': 1}}, 'faults': "
             "[{'at': '0s', 'crash': 3, 'for': '7s'}, {'at': '7500ms', "
             "'transfer': 3}], 'expect': {'progress_within': 'never', "
             "'during': [{'from': '1s', 'until': '10s', 'leader': 3}]}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_MESSAGE_TIME,
                    SIM_CAUSE_BANDWIDTH, SIM_CAUSE_LOST_ROUNDS,
                    SIM_CAUSE_LOST_ROUND, SIM_CAUSE_TRANSFER_FAILED,
                    SIM_CAUSE_SNAPSHOT_INCOMPLETE},
         .text = "node 1 was elected at # s and still led at 10.000000 s",
         .rule = "(paper, 5.4.1)",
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
         .causes = {SIM_CAUSE_LAST_CHANGE, SIM_CAUSE_LOG_END,
                    SIM_CAUSE_MESSAGES_LOST, SIM_CAUSE_LOSSY_LINK},
         .text = "100% of the messages from node 4 to node 1 were lost",
         .lines = {"request: add 4 as voter"}},
        {.body =
             "'duration': '14s', 'nodes': 4, 'members': [1, 2, 3], "
             "'snapshots': {'every': 20}, 'network': {'links': [{'from': "
             "'all', 'to': 4, 'bandwidth': '40KB/s'}]}, 'workload': "
             "{'clients': 4, 'rate': '40/s', 'keys': 60, 'value_bytes': 1000, "
             "'operations': {'set': 1}}, 'faults': [{'at': '2s', 'add': 4}], "
             "'expect': {'progress_within': 'never', 'voters': [1, 2, 3, 4]}",
         .causes = {SIM_CAUSE_LAST_CHANGE, SIM_CAUSE_LOG_END,
                    SIM_CAUSE_MESSAGE_TIME, SIM_CAUSE_BANDWIDTH,
                    SIM_CAUSE_SNAPSHOT_INCOMPLETE,
                    SIM_CAUSE_SNAPSHOTS_OUTDATED},
         .by_chance = true,
         .text = "it was sent 6 snapshots in all",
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
         .causes = {SIM_CAUSE_PIPELINE, SIM_CAUSE_COMMIT_TIME,
                    SIM_CAUSE_MESSAGE_TIME, SIM_CAUSE_WRITE_TIME},
         .text = "a leader sends a follower at most 1 message at a time",
         .lines = {"becomes leader of term"}},
        {.body =
             "'duration': '8s', 'raft': {'priority_takeover': false}, "
             "'members': [{'node': 1, 'priority': 9}, 2, 3], 'faults': [{'at': "
             "'0s', 'crash': 1, 'for': '2s'}], 'expect': {'leader': 1}",
         .causes = {SIM_CAUSE_OTHER_LEADER, SIM_CAUSE_NEVER_CAMPAIGNED,
                    SIM_CAUSE_NO_TAKEOVER},
         .text =
             "node 1 never campaigned; the higher priority of node 1 does not "
             "make it lead, because \"priority_takeover\" is off on leader 2",
         .lines = {"crash: node 1"}},
    };
    EXPECT_CASES(cases);
}
