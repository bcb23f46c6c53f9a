/* Tests the report on each kind of missed expectation, such as too few commits
 * or no leader. diagnosis_cases.h describes the fields of a case. */
#include <criterion/criterion.h>

#include "tests/sim/explain/stall/diagnosis_cases.h"

Test(missed, no_majority_works)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'crash': [3, 4, 5], 'for': '2s'}], 'expect': {'during': "
                 "[{'from': '2s', 'until': '4s', 'commits_at_least': 50}]}",
         .lines = {"crash: node 3", "of term 1 when its timer expires",
                   "restart: node 3"}},
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'partition': [[1, 2], [3, 4], [5]], 'for': '2s'}], 'expect': "
                 "{'during': [{'from': '2s', 'until': '4s', "
                 "'elections_at_least': 1}]}",
         .lines = {"split into 1, 2 | 3, 4 | 5"}},
        {.body =
             "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
             "'followers', 'hangs': true}, 'for': '2s'}], 'expect': {'during': "
             "[{'from': '2.1s', 'until': '4s', 'commits_at_least': 50}]}",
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
         .lines = {"becomes leader of term 1", "disk: 1"}},
        {.body = "'duration': '6s', 'raft': {'check_quorum': false}, 'faults': "
                 "[{'at': '2s', 'cut': {'from': 'rest', 'to': 'leader'}, "
                 "'for': '3s'}], 'expect': {'during': [{'from': '2s', 'until': "
                 "'4s', 'commits_at_least': 10}]}",
         .lines = {"becomes leader of term 1", "cut: "}},
        {.body = "'duration': '6s', 'raft': {'check_quorum': false}, 'faults': "
                 "[{'at': '2s', 'cut': {'from': 'rest', 'to': 'leader'}, "
                 "'for': '3s'}], 'expect': {'during': [{'from': '2s', 'until': "
                 "'4s', 'elections_at_least': 1}]}",
         .lines = {"becomes leader of term 1", "cut: "}},
        {.body = "'duration': '5s', 'workload': {'clients': 1, 'rate': "
                 "'60/s'}, 'expect': {'commits_at_least': 400}",
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '5s', 'workload': {'clients': 1, 'rate': '60/s', "
             "'operations': {'read': 1}}, 'expect': {'answers_at_least': 400}",
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '5s', 'workload': {'operations': {'read': 1}}, "
                 "'faults': [{'at': '1s', 'crash': [2, 3], 'for': '3s'}], "
                 "'expect': {'during': [{'from': '1.5s', 'until': '3.5s', "
                 "'reads_at_least': 20}]}",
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
         .lines = {"becomes leader of term 1"}},
        {.body = "'network': {'delay': '30ms'}, 'expect': {'answers_at_least': "
                 "400}",
         .lines = {"becomes leader of term 1"}},
        {.body = "'disk': {'fsync': '50ms'}, 'workload': {'operations': "
                 "{'set': 1}}, 'expect': {'commits_at_least': 400}",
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
         .lines = {"becomes leader of term"}},
        {.body = "'duration': '6s', 'faults': [{'at': '1s', 'isolate': 3, "
                 "'for': '1s'}, {'at': '1.9s', 'crash': 1}, {'at': '2s', "
                 "'cut': {'from': 2, 'to': 3}}], 'expect': {'during': "
                 "[{'from': '2s', 'until': '4s', 'leader_within': '500ms'}]}",
         .lines = {"crash: node 1"}},
        {.body = "'duration': '2s', 'faults': [{'at': '1s', 'crash': "
                 "'leader'}], 'expect': {'during': [{'from': '1s', 'until': "
                 "'1.1s', 'elections_at_least': 1}]}",
         .lines = {"crash: node 1", "becomes leader of term 2"}},
    };
    EXPECT_CASES(cases);
}

/* The report is about the time of the wait. */
Test(missed, an_operation_waits)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': 'leader', "
                 "'for': '3s'}], 'expect': {'answered_within': '200ms'}",
         .lines = {"crash: node 1", "becomes leader of term 2",
                   "restart: node 1"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
                 "'leader', 'hangs': true}, 'for': '3s'}], 'expect': "
                 "{'answered_within': '900ms'}",
         .lines = {"disk: 1", "tells 2 to campaign"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': [2, 3], "
                 "'for': '2s'}], 'expect': {'answered_within': '1s'}",
         .lines = {"crash: node 2"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, too_many_leaders_terms_and_commits)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': 'leader', "
                 "'for': '1s'}], 'expect': {'terms_at_most': 1}",
         .lines = {"crash: node 1, leader of term 1",
                   "becomes leader of term 2"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'disk': {'nodes': "
                 "'leader', 'hangs': true}, 'for': '3s'}], 'expect': "
                 "{'elections_at_most': 1}",
         .lines = {"disk: 1",
                   "steps down as leader of term 1 and tells 2 to campaign: "
                   "its disk has finished no write since 1.96",
                   "becomes leader of term 2"}},
        {.body = "'duration': '2s', 'expect': {'commits_at_most': 1}",
         .lines = {"becomes leader of term 1"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, another_leader_other_members_and_logs)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'duration': '4s', 'nodes': 3, 'faults': [{'at': '2s', "
                 "'remove': 'leader'}], 'expect': {'leader': 1}",
         .lines = {"request: remove 1", "(members 2, 3)",
                   "it is no longer a voter (dissertation, 4.2.2)",
                   "becomes leader of term 2"}},
        {.body =
             "'duration': '4s', 'nodes': 4, 'members': [1, 2, 3], 'faults': "
             "[{'at': '1s', 'isolate': 4, 'for': '4s'}, {'at': '1.5s', 'add': "
             "4, 'optional': true}], 'expect': {'voters': [1, 2, 3, 4]}",
         .lines = {"isolate: 4", "request: add 4 as voter", "learner 4"}},
        {.body =
             "'duration': '2s', 'workload': {'clients': 0}, 'initial': "
             "[{'node': 1, 'term': 3, 'log': [1, 1, 2]}, {'node': 2, 'term': "
             "3, 'log': [1, 1, 3]}, {'node': 3, 'term': 3, 'log': [1, 1, 3]}], "
             "'expect': {'log': [{'node': 1, 'begins_with': [1, 1, 2]}]}",
         .lines = {"becomes leader of term 4"}},
    };
    EXPECT_CASES(cases);
}

Test(missed, progress)
{
    static const struct diagnosis_case cases[] = {
        {.body = "'nodes': 4, 'duration': '3s', 'raft': {'election_timeout': "
                 "['150ms', '151ms'], 'pre_vote': false}, 'network': {'delay': "
                 "'10ms'}",
         .lines = {"is candidate of term"}},
    };
    EXPECT_CASES(cases);
}

/* A result is reported as missing only if there was enough time for it. */
Test(missed, nothing_is_expected_too_soon)
{
    static const struct diagnosis_case cases[] = {
        {.body =
             "'duration': '4s', 'workload': {'clients': 0}, 'faults': [{'at': "
             "'1s', 'isolate': 'leader'}, {'at': '1.1s', 'propose': {'to': "
             "'leader', 'key': 'k', 'value': 'v'}}], 'expect': {'during': "
             "[{'from': '500ms', 'until': '1.2s', 'commits_at_least': 5}]}",
         .lines = {"isolate: 1"}},
        {.body = "'duration': '4s', 'raft': {'election_timeout': ['500ms', "
                 "'600ms']}, 'faults': [{'at': '2s', 'crash': 'leader', 'for': "
                 "'1s'}], 'expect': {'during': [{'from': '2s', "
                 "'new_leader_within': '200ms'}]}",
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
         .lines = {"request: remove 3", "(members 1, 2, 4, 5)"}},
        {.body =
             "'nodes': 4, 'members': [1, 2, 3], 'duration': '5s', 'faults': "
             "[{'at': '1s', 'crash': 3}, {'at': '2s', 'add': 4}, {'at': '3s', "
             "'crash': 4}], 'expect': {'progress_within': 'never', 'during': "
             "[{'from': '3s', 'until': '5s', 'commits_at_least': 50}]}",
         .lines = {"crash: node 3", "crash: node 4"}},
        {.body = "'duration': '4s', 'faults': [{'at': '2s', 'isolate': 1, "
                 "'for': '1.5s'}, {'at': '2.01s', 'remove': 2, 'optional': "
                 "true}], 'expect': {'during': [{'from': '2.02s', 'until': "
                 "'2.2s', 'elections_at_least': 1}]}",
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
         .lines = {"disk: 2 3 (/faults/0), until 4.000000 s: storing an entry "
                   "takes 6"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'crash': [2, 3], "
                 "'lost_writes': 'all', 'for': '300ms'}]",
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
         .lines = {"crash: node 2"}},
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
         .lines = {"request: transfer 3"}},
        {.body = "'duration': '6s', 'faults': [{'at': '2s', 'cut': {'from': "
                 "'clients', 'to': 'leader', 'both_ways': true}, 'for': "
                 "'2s'}], 'expect': {'during': [{'from': '2s', 'until': '4s', "
                 "'commits_at_least': 100}]}",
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
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'nodes': 5, 'faults': [{'at': '2s', "
                 "'partition': [[1, 2, 'clients'], [3, 4, 5]], 'for': '3s'}], "
                 "'expect': {'during': [{'from': '2500ms', 'until': '5s', "
                 "'answers_at_least': 20}]}",
         .lines = {"split into 1, 2 | 3, 4, 5; no client reaches 3, 4, 5",
                   "steps down as leader of term 1 when its timer expires"}},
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
         .lines = {"pause: node 1"}},
        {.body =
             "'duration': '8s', 'faults': [{'at': '0s', 'expire_timer': 1}, "
             "{'at': '1s', 'pause': 3}, "
             "{'after': '100ms', 'transfer': 3}, {'when': "
             "{'leader_elected': 3}, 'crash': 3}]",
         .lines = {"pause: node 3", "request: transfer 3"}},
        {.body = "'duration': '10s', 'members': [1, 2, {'node': 3, 'priority': "
                 "9}], 'faults': [{'at': '0s', 'cut': {'from': 'all', 'to': "
                 "3}, 'for': '10s'}], 'expect': {'leader': 3}",
         .lines = {"cut: 1->3, 2->3"}},
        {.body =
             "'duration': '10s', 'members': [1, 2, {'node': 3, 'priority': "
             "9}], 'network': {'links': [{'from': 'all', 'to': 3, 'drop': "
             "'100%'}]}, 'expect': {'progress_within': 'never', 'leader': 3}",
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
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'faults': [{'at': '1s', 'crash': 2}, "
                 "{'when': {'stored': 200, 'node': 2}, 'crash': 1}], 'expect': "
                 "{'progress_within': 'never'}",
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
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '8s', 'members': [{'node': 1, 'priority': 9}, 2, 3], "
             "'faults': [{'at': '3s', 'transfer': 3}], 'expect': {'leader': 3}",
         .lines = {"request: transfer 3"}},
        {.body = "'duration': '8s', 'network': {'bandwidth': '500KB/s'}, "
                 "'workload': {'clients': 16, 'rate': '100/s', 'value_bytes': "
                 "'32KiB', 'operations': {'set': 1}, 'timeout': '3s'}, "
                 "'expect': {'answers_at_least': 600}",
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '6s', 'snapshots': {'every': 50, 'keep': 2000}, "
                 "'faults': [{'at': '3s', 'crash': 'a follower', 'for': "
                 "'1s'}], 'expect': {'installs_at_least': 1}",
         .lines = {"crash: "}},
        {.body = "'duration': '6s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'faults': [{'when': {'configured': 'any', 'joint': true}, "
                 "'crash': 'leader'}, {'at': '2s', 'add': 4}]",
         .lines = {"the leader waits until learner 4 has caught up"}},
        {.body = "'duration': '8s', 'workload': {'clients': 1, 'rate': '1/s'}, "
                 "'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '2s', "
                 "'clock': {'nodes': 1, 'rate': '-90%'}, 'for': '4s'}], "
                 "'expect': {'during': [{'from': '1s', 'until': '6s', "
                 "'elections_at_most': 0}]}",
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
         .lines = {"becomes leader of term 1"}},
        {.body = "'duration': '8s', 'workload': {'clients': 4, 'rate': "
                 "'100/s', 'timeout': '200ms', 'operations': {'set': 1}}, "
                 "'faults': [{'at': '3s', 'cut': {'from': 'leader', 'to': "
                 "'clients'}, 'for': '3s'}], 'expect': {'during': [{'from': "
                 "'3500ms', 'until': '6s', 'answers_at_least': 100}]}",
         .lines = {"cut: 1->clients",
                   "an answer of node 1 to a client is lost"}},
        {.body = "'duration': '10s', 'nodes': 4, 'members': [1, 2, 3], "
                 "'snapshots': {'every': 50}, 'network': {'messages': [{'to': "
                 "4, 'kind': 'install_request', 'lost': true}]}, 'workload': "
                 "{'clients': 4, 'rate': '200/s'}, 'faults': [{'at': '3s', "
                 "'add': 4}], 'expect': {'voters': [1, 2, 3, 4], "
                 "'progress_within': 'never'}",
         .lines = {"request: add 4 as voter"}},
        {.body = "'duration': '8s', 'snapshots': {'every': 50, 'keep': 5000}, "
                 "'faults': [{'at': '1s', 'crash': 3, 'for': '3s'}, {'when': "
                 "{'restored': 3}, 'crash': 'leader', 'for': '1s'}]",
         .lines = {"crash: node 3"}},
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
         .lines = {"disk: 1 2 3 (/faults/0), until 5.000000 s: storing an "
                   "entry takes 2"}},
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
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '6s', 'raft': {'max_uncommitted_bytes': 300}, "
             "'workload': {'clients': 32, 'rate': 'max', 'value_bytes': 400, "
             "'operations': {'set': 1}}, 'expect': {'answers_at_least': 9000}",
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
         .lines = {"request: add 4 as voter"}},
        {.body = "'duration': '6s', 'workload': {'clients': 6, 'rate': 'max', "
                 "'operations': {'read': 1}, 'timeout': '500ms'}, 'faults': "
                 "[{'at': '1s', 'link': {'from': [2, 3], 'to': 1, 'messages': "
                 "'read_request', 'drop': 1}}], 'expect': {'during': [{'from': "
                 "'2s', 'reads_at_least': 5000}]}",
         .lines = {"link: #% of read_request lost: 2->1, 3->1"}},
        {.body =
             "'duration': '10s', 'workload': {'clients': 1, 'rate': '1/s'}, "
             "'raft': {'by_node': [{'nodes': [1], 'heartbeat_interval': "
             "'700ms', 'election_timeout': ['1s', '2s']}]}, 'faults': [{'at': "
             "'0s', 'expire_timer': 1}], 'expect': {'elections_at_most': 1}",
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
         .lines = {"restart: node 3"}},
        {.body = "'duration': '8s', 'raft': {'priority_takeover': false}, "
                 "'members': [{'node': 1, 'priority': 9}, 2, 3], 'faults': "
                 "[{'at': '0s', 'expire_timer': 1}, {'at': '2s', 'stop': 1, "
                 "'for': '1s'}], 'expect': {'leader': 1}",
         .lines = {"steps down as leader of term 1"}},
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
         .lines = {"becomes leader of term 1"}},
        {.body =
             "'duration': '12s', 'snapshots': {'every': 50}, 'network': "
             "{'links': [{'from': 'all', 'to': 3, 'bandwidth': '100KB/s'}]}, "
             "'workload': {'clients': 8, 'rate': '200/s', 'keys': 400, "
             "'value_bytes': 2000, 'operations': {'set': 1}}, 'faults': "
             "[{'at': '0s', 'crash': 3, 'for': '7s'}, {'at': '7500ms', "
             "'transfer': 3}], 'expect': {'progress_within': 'never', "
             "'during': [{'from': '1s', 'until': '10s', 'leader': 3}]}",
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
         .lines = {"request: add 4 as voter"}},
        {.body =
             "'duration': '14s', 'nodes': 4, 'members': [1, 2, 3], "
             "'snapshots': {'every': 20}, 'network': {'links': [{'from': "
             "'all', 'to': 4, 'bandwidth': '40KB/s'}]}, 'workload': "
             "{'clients': 4, 'rate': '40/s', 'keys': 60, 'value_bytes': 1000, "
             "'operations': {'set': 1}}, 'faults': [{'at': '2s', 'add': 4}], "
             "'expect': {'progress_within': 'never', 'voters': [1, 2, 3, 4]}",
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
         .lines = {"becomes leader of term"}},
        {.body =
             "'duration': '8s', 'raft': {'priority_takeover': false}, "
             "'members': [{'node': 1, 'priority': 9}, 2, 3], 'faults': [{'at': "
             "'0s', 'crash': 1, 'for': '2s'}], 'expect': {'leader': 1}",
         .lines = {"crash: node 1"}},
    };
    EXPECT_CASES(cases);
}
