/* Tests two liveness checks: while a majority works, clients must be served,
 * and leaders must stay in office. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <string.h>

#include "tests/support/broken_node.h"
#include "tests/support/sim_harness.h"

#define RUN(more) "{'description': 'x', 'duration': '25s'" more "}"
#define S UINT64_C(1000000)

static struct sim_run_result run(const char *text,
                                 const struct sim_node_type *type)
{
    struct harness_options options = {.type = type};
    return harness_run(text, 1, &options);
}

/* Expects the defective `type` to fail `check` in the scenario `text`, with
 * `words` in the message, and a correct node to pass. */
static void expect_unserved(const char *text, const struct broken_type *type,
                            const char *check, const char *words)
{
    struct sim_run_result result = run(text, &type->base);
    cr_assert(result.violated, "%s", text);
    cr_expect_eq(result.violation.property, SIM_PROGRESS);
    cr_expect_str_eq(result.check, check);
    cr_expect_not_null(strstr(result.violation.text, words), "%s",
                       result.violation.text);
    cr_expect_gt(result.time_us, 10 * S);
    cr_expect_lt(result.time_us, 20 * S);
    result = run(text, NULL);
    cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "%s",
                 result.violation.text);
}

Test(served, clients_do_not_wait_for_ever)
{
    expect_unserved(RUN(", 'workload': {'operations': {'set': 1, 'read': 1}}"),
                    &broken_loses_reads, "progress.clients_not_served",
                    "waiting for a read since");
    expect_unserved(RUN(""), &broken_opens_no_session,
                    "progress.clients_not_served",
                    "waiting for a session since");
    expect_unserved(RUN(""), &broken_postpones_sessions,
                    "progress.clients_not_served",
                    "waiting for a command since");
}

static void expect_headline(const struct broken_type *type,
                            const char *headline)
{
    struct sim_run_result result =
        run(RUN(", 'workload': {'operations': {'set': 1, 'read': 1}},"
                " 'faults': [{'at': '2s', 'crash': 'a follower'}]"),
            &type->base);
    cr_expect_str_eq(result.check, "progress.clients_not_served");
    cr_expect_str_eq(result.headline, headline);
    cr_expect_eq(strstr(result.violation.text, "; there is no leader") != NULL,
                 type == &broken_ignores_timers, "%s", result.violation.text);
}

Test(served, a_cluster_that_commits_nothing_has_the_headline_of_that_stall)
{
    expect_headline(&broken_ignores_timers,
                    "The cluster ends up without a leader");
    expect_headline(&broken_refuses_clients, "No new write succeeded in time");
    expect_headline(&broken_loses_reads,
                    "Clients were not served by a working majority");
}

/* Clients have to be served while a minority is down, too. */
Test(served, a_broken_minority_is_no_exemption)
{
    expect_unserved(RUN(", 'workload': {'operations': {'read': 1}},"
                        " 'faults': [{'at': '1s', 'crash': 'a follower'}]"),
                    &broken_loses_reads, "progress.clients_not_served",
                    "although a majority works");
}

Test(served, leaders_stay)
{
    expect_unserved(RUN(", 'workload': {'clients': 0}"),
                    &broken_leads_in_silence, "progress.leaders_do_not_stay",
                    "leaders do not stay");
}

/* No failure is reported where even correct nodes cannot serve clients. */
Test(served, only_a_majority_that_works_has_to_serve)
{
    static const char *const list[] = {
        RUN(", 'faults': [{'at': '1s', 'crash': [1, 2], 'for': '20s'}]"),
        /* Only the end of the run heals this. */
        RUN(", 'faults': [{'at': '1s', 'isolate': 'all'}]"),
        RUN(", 'nodes': 5, 'faults': [{'at': '1s', 'mesh': [[1, 2], [2, 3], "
            "[3, 4], [4, 5]], 'for': '20s'}]"),
        /* The leader is heard, but hears no node, and nothing makes it step
         * down. */
        RUN(", 'raft': {'check_quorum': false}, 'faults': [{'at': '1s', 'cut': "
            "{'from': 'rest', 'to': 'leader'}, 'for': '20s'}]"),
        /* It keeps its clients too, by telling them that it is busy. */
        RUN(", 'raft': {'check_quorum': false, 'max_pending_reads': 1},"
            " 'workload': {'operations': {'read': 1}},"
            " 'faults': [{'at': '1s', 'isolate': 'leader', 'for': '20s'}]"),
        /* A node that has not heard of its removal deposes each leader. */
        RUN(", 'raft': {'pre_vote': false, 'check_quorum': false},"
            " 'faults': [{'at': '1s', 'remove': 'a follower'}]"),
        /* A leader keeps its followers while its disk hangs. */
        RUN(", 'faults': [{'at': '1s', 'disk': {'nodes': 'leader', 'hangs': "
            "true}, 'for': '20s'}]"),
        RUN(", 'faults': [{'at': '1s', 'cut': {'from': 'clients', 'to': 'all'},"
            " 'for': '20s'}]"),
    };
    for (size_t i = 0; i < sizeof list / sizeof *list; i++) {
        struct sim_run_result result = run(list[i], NULL);
        cr_expect_eq(result.verdict, SIM_VERDICT_AS_EXPECTED, "%s: %s %s",
                     list[i], result.violation.text, result.unmet[0].text);
    }
}
