/* Tests the liveness check at the end of a run, in which an extra client sends
 * one request of each kind that the nodes support. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "tests/support/broken_node.h"
#include "tests/support/sim_harness.h"

#define IDLE_SCENARIO                                                          \
    "{'description': 'x', 'duration': '1s', 'workload': {'clients': "          \
    "0}," LEASES
#define LEASES "'raft': {'lease_reads': true}}"
#define MS UINT64_C(1000)

static struct sim_run_result run(const struct sim_node_type *type,
                                 bool no_checks)
{
    struct harness_options options = {.type = type, .no_checks = no_checks};
    return harness_run(IDLE_SCENARIO, 1, &options);
}

Test(last_requests, are_for_everything_that_nodes_offer)
{
    static const char *const requests[] = {
        "a client asks to open a session\n",       "a client asks to write\n",
        "a client asks to read through the log\n", "a client asks to read\n",
        "a client asks to read by lease\n",
    };
    struct harness_text trace = {0};
    struct harness_options options = {.trace = &trace};
    trace.text = NULL;
    struct sim_run_result result = harness_run(IDLE_SCENARIO, 1, &options);
    cr_assert_eq(result.verdict, SIM_VERDICT_AS_EXPECTED);
    const char *at = trace.text;
    for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
        at = strstr(at, requests[i]);
        cr_assert_not_null(at, "%s", requests[i]);
    }
    free(trace.text);
}

/* The last requests change neither the run's hash nor its counts. */
Test(last_requests, are_not_counted)
{
    struct sim_run_result checked = run(NULL, false);
    struct sim_run_result unchecked = run(NULL, true);
    cr_expect_eq(checked.hash, unchecked.hash);
    cr_expect_eq(checked.steps, unchecked.steps);
    cr_expect_eq(checked.time_us, unchecked.time_us);
    cr_expect_eq(checked.commits, unchecked.commits);
    cr_expect_eq(checked.sessions, 0);
    cr_expect_eq(checked.reads, 0);
}

Test(last_requests, have_to_be_answered)
{
    static const struct {
        const struct broken_type *type;
        const char *request;
    } list[] = {
        {&broken_opens_no_session, "asked to open a session at"},
        {&broken_postpones_sessions, "asked to write at"},
        {&broken_loses_reads, "asked to read at"},
    };
    for (size_t i = 0; i < sizeof list / sizeof *list; i++) {
        struct sim_run_result result = run(&list[i].type->base, false);
        cr_assert(result.violated, "%s", list[i].request);
        cr_expect_eq(result.violation.property, SIM_PROGRESS);
        cr_expect_str_eq(result.check, "progress.clients_not_served");
        cr_expect_not_null(strstr(result.violation.text, list[i].request), "%s",
                           result.violation.text);
        cr_expect_gt(result.violation.time_us, 10000 * MS);
        cr_expect_eq(result.time_us, result.violation.time_us);
    }
}
