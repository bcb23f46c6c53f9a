/* Tests a scenario's expectations about the answers to clients:
 * "answered_within" and "answers_at_least". */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/support/sim_harness.h"

/* A scenario whose leader is cut off from 2 s to 5 s. Clients wait for half a
 * second before they ask another node. The two %s take more keys of the
 * workload, and the expectations. */
#define ISOLATED                                                               \
    "{'description': 'd', 'nodes': 5, 'duration': '6s', 'workload':"           \
    " {'clients': 4, 'operations': {'set': 1}%s}, 'faults':"                   \
    " [{'at': '0s', 'expire_timer': 1},"                                       \
    "  {'at': '2s', 'isolate': 'leader', 'for': '3s'}], 'expect': {%s}}"

static struct sim_run_result run(const char *workload, const char *expect)
{
    char text[600];
    snprintf(text, sizeof text, ISOLATED, workload, expect);
    return harness_run(text, 1, NULL);
}

Test(expect_responses, are_met_or_missed)
{
    static const struct {
        const char *workload, *expect;
        const char *pointer; /* what is missed; NULL: nothing */
        const char *words;
    } cases[] = {
        {"", "'answered_within': '600ms', 'answers_at_least': 400", NULL, ""},
        {"", "'answered_within': '500ms'", "/expect/answered_within",
         "expected an answer to each operation within 500 ms, but 4 of "},
        {"", "'answers_at_least': 4000", "/expect/answers_at_least",
         "expected at least 4000 answers, saw "},
        /* Only what lies in the window counts. */
        {"", "'during': [{'from': '2250ms', 'answered_within': '300ms'}]", NULL,
         ""},
        {"",
         "'during': [{'from': '1s', 'until': '2s', 'answered_within': '50ms',"
         " 'answers_at_least': 50}]",
         NULL, ""},
        {"",
         "'during': [{'from': '2100ms', 'until': '2400ms',"
         " 'answered_within': '250ms'}]",
         "/expect/during/0/answered_within",
         " s: node 1 was cut off from a majority"},
        {"",
         "'during': [{'from': '2100ms', 'until': '2400ms',"
         " 'answers_at_least': 1}]",
         "/expect/during/0/answers_at_least",
         "expected at least 1 answer, saw 0"},
        /* No client waits for long, but some go without an answer. */
        {", 'give_up': '100ms'", "'answered_within': '3s'",
         "/expect/answered_within", ", and gave up "},
        {", 'give_up': '100ms'",
         "'during': [{'from': '3s', 'answered_within': '3s'}]", NULL, ""},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct sim_run_result result = run(cases[i].workload, cases[i].expect);
        if (cases[i].pointer == NULL) {
            cr_expect_eq(result.n_unmet, 0, "%s: %s", cases[i].expect,
                         result.unmet[0].text);
            continue;
        }
        cr_assert_eq(result.n_unmet, 1, "%s", cases[i].expect);
        cr_expect_str_eq(result.unmet[0].pointer, cases[i].pointer);
        cr_expect(strstr(result.unmet[0].text, cases[i].words) != NULL, "%s",
                  result.unmet[0].text);
    }
}

/* The report of a late answer ends with its cause, such as a slow disk. */
Test(expect_responses, are_late_for_a_reason)
{
    static const struct {
        const char *keys, *reason;
    } cases[] = {
        {"'disk': {'fsync': '30ms'}",
         "a write can take 30.02 ms on the disks of nodes 1, 2, 3"},
        {"'disk': {'by_node': [{'nodes': 1, 'fsync': '30ms'}]}",
         "a write can take 30.02 ms on the disk of node 1"},
        {"'network': {'delay': '30ms'}",
         "a message can take 30 ms between nodes 1, 2, 3"},
        {"'workload': {'delay': '30ms'}",
         "a message can take 30 ms between a client and a server"},
        {"'disk': {'fsync': '1ms'}, 'nemeses': [{'every': '1s', 'until':"
         " '1.5s', 'disk': {'nodes': [2, 3], 'fsync': '30ms'}}]",
         "a fault made the disks of nodes 2, 3 slow or unusable"},
        {"'nemeses': [{'every': '2.5s', 'until': '2.6s', 'remove': 3}]",
         "node 3 was not a member of the cluster"},
        {"'network': {'drop': '20%'}", ", in a network that loses messages"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[600];
        snprintf(text, sizeof text,
                 "{'description': 'd', 'duration': '6s', 'faults': [{'at':"
                 " '0s', 'expire_timer': 1}], %s, 'expect': {'during':"
                 " [{'from': '2s', 'answered_within': '20ms'}]}}",
                 cases[i].keys);
        struct sim_run_result result = harness_run(text, 1, NULL);
        cr_assert_eq(result.n_unmet, 1, "%s", cases[i].keys);
        const char *report = result.unmet[0].text;
        size_t length = strlen(report);
        size_t end = strlen(cases[i].reason);
        cr_expect(length > end &&
                      strcmp(report + length - end, cases[i].reason) == 0,
                  "%s: %s", cases[i].keys, report);
        cr_expect_not_null(strstr(report, " missed that; the longest: client "),
                           "%s", report);
    }
}

/* The clients' retries are committed, but no client has an answer. */
Test(expect_responses, commits_are_no_answers)
{
    struct sim_run_result result = harness_run(
        "{'description': 'd', 'duration': '20s', 'raft': {'check_quorum':"
        " false}, 'workload': {'clients': 4, 'operations': {'set': 1}},"
        " 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '2s', 'disk':"
        " {'nodes': 1, 'fsync': '30s'}, 'for': '17s'}], 'expect': {'during':"
        " [{'from': '3s', 'until': '19s', 'commits_at_least': 100,"
        " 'answers_at_least': 1}]}}",
        1, NULL);
    cr_assert_eq(result.n_unmet, 1);
    cr_assert(harness_unmet(&result, "/expect/during/0/answers_at_least"));
}

/* A reply that the outcome is unknown does not count as an answer. */
Test(expect_responses, a_closed_session_is_no_answer)
{
    struct sim_run_result result = harness_run(
        "{'description': 'd', 'duration': '3s', 'raft': {'max_sessions': 2},"
        " 'workload': {'clients': 12, 'rate': 'max', 'operations': {'set': 1}},"
        " 'expect': {'during': [{'from': '1s', 'answered_within': '50ms'}]}}",
        1, NULL);
    cr_assert_eq(result.n_unmet, 1);
    cr_expect_not_null(
        strstr(result.unmet[0].text, ": its session had been closed"));
}

/* With one voter down, the leader waits for the slow disk of the other. */
Test(expect_responses, the_disk_that_the_majority_needs_is_named)
{
    struct sim_run_result result = harness_run(
        "{'description': 'd', 'duration': '8s', 'disk': {'by_node': [{'nodes':"
        " [3], 'fsync': '300ms'}]}, 'workload': {'clients': 4, 'rate': '20/s',"
        " 'operations': {'set': 1}}, 'faults': [{'at': '0s', 'expire_timer': 1"
        "}, {'at': '3s', 'crash': 2, 'for': '3s'}], 'expect': {'during': ["
        "{'from': '4s', 'until': '5500ms', 'answered_within': '100ms'}]}}",
        1, NULL);
    cr_assert_eq(result.n_unmet, 1);
    cr_expect_not_null(strstr(result.unmet[0].text, " on the disk of node 3"),
                       "%s", result.unmet[0].text);
}
