/* Tests the statistics of simulated clients: latencies, the longest wait for an
 * answer, and the reason that is reported for it. */
#include "sim/engine/clients/waits.h"

#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/clients/histogram.h"
#include "sim/engine/random/prng.h"
#include "tests/sim/engine/clients/clients_harness.h"
#include "tests/support/sim_harness.h"

/* --- the histogram -------------------------------------------------------- */

static int by_size(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a;
    uint64_t y = *(const uint64_t *)b;
    return x < y ? -1 : x > y;
}

/* The quantiles are compared with the sorted durations, of all sizes. */
Test(waits, a_quantile_is_less_than_a_128th_too_high)
{
    enum { MOST = 3000 };
    static const uint32_t quantiles[] = {1, 10, 500, 990, 999, 1000};
    static uint64_t all[MOST];
    struct sim_prng prng = sim_prng_stream(1, SIM_STREAM_CLIENT, 0, 0);
    for (size_t n = 1; n <= MOST; n = n * 3 + 1) {
        struct sim_histogram histogram = {0};
        for (size_t i = 0; i < n; i++) {
            all[i] = sim_prng_next(&prng) >> (20 + sim_prng_below(&prng, 44));
            sim_histogram_add(&histogram, all[i]);
        }
        qsort(all, n, sizeof *all, by_size);
        cr_assert_eq(histogram.longest_us, all[n - 1]);
        for (size_t i = 0; i < sizeof quantiles / sizeof *quantiles; i++) {
            uint64_t exact = all[(n * quantiles[i] + 999) / 1000 - 1];
            uint64_t reported =
                sim_histogram_quantile(&histogram, quantiles[i]);
            cr_assert(reported >= exact && reported - exact <= exact / 128,
                      "%zu durations, quantile %" PRIu32 ": %" PRIu64
                      " instead of %" PRIu64,
                      n, quantiles[i], reported, exact);
        }
        sim_histogram_clear(&histogram);
    }
}

Test(waits, an_empty_histogram_has_no_quantile)
{
    struct sim_histogram histogram = {0};
    cr_assert_eq(sim_histogram_quantile(&histogram, 500), 0);
}

/* --- one client ----------------------------------------------------------- */

/* A client asks node 1, which is silent, then node 2, which answers. */
Test(waits, a_wait_lasts_until_the_answer_and_names_the_silent_node)
{
    struct sim_workload workload = workload_of(0);
    struct sim_clients *clients = sim_clients_new(&workload, 3, 0, 1);
    struct sim_client_action action;
    char text[SIM_WAIT_TEXT_SIZE];
    uint64_t silent;
    sim_clients_propose(clients, 1 * S, 1, "x", "1", &action);
    sim_clients_wake(clients, 1, 1 * S + 500 * MS, &action);
    give_answer(clients, action.tag, SIM_ANSWER_DONE, SIM_NONE,
                1 * S + 507 * MS, &action);
    const struct sim_wait *wait = sim_clients_longest_wait(clients, 0, 9 * S);
    cr_assert_eq(wait->waited_us, 507 * MS);
    cr_assert_eq(wait->node, 1);
    cr_assert_eq(wait->end, SIM_WAIT_ANSWERED);
    cr_assert_str_eq(sim_wait_describe(wait, text),
                     "client 1 waited 507 ms to set x, from 1.000 s to "
                     "1.507 s: node 1 did not answer for 500 ms");
    struct sim_latency latency =
        sim_clients_latency(clients, SIM_OPERATION_SET);
    cr_assert_eq(latency.count, 1);
    cr_assert_eq(latency.median_us, 507 * MS);
    cr_assert_eq(sim_clients_longest_without(clients, SIM_OPERATION_SET, 9 * S),
                 507 * MS);
    cr_assert_eq(sim_clients_latency_of_node(clients, 1, &silent).longest_us,
                 500 * MS);
    cr_assert_eq(silent, 1);
    cr_assert_eq(sim_clients_latency_of_node(clients, 2, &silent).longest_us,
                 7 * MS);
    cr_assert_eq(silent, 0);
    sim_clients_free(clients);
}

/* Only the part of the wait from 2 s to 3 s counts. */
Test(waits, a_wait_that_goes_on_counts_within_the_time_that_is_watched)
{
    struct sim_workload workload = workload_of(0);
    struct sim_clients *clients = sim_clients_new(&workload, 3, 0, 1);
    struct sim_client_action action;
    uint32_t watched = sim_clients_watch(clients, 2 * S, 3 * S, 500 * MS);
    sim_clients_propose(clients, 1 * S, 1, "x", "1", &action);
    cr_assert_eq(sim_clients_longest_wait(clients, watched, 2 * S)->waited_us,
                 0);
    const struct sim_wait *wait =
        sim_clients_longest_wait(clients, watched, 2 * S + 400 * MS);
    cr_assert_eq(wait->waited_us, 400 * MS);
    cr_assert_eq(wait->end, SIM_WAIT_GOES_ON);
    cr_assert_eq(sim_clients_longest_wait(clients, watched, 7 * S)->waited_us,
                 1 * S);
    cr_assert_eq(sim_clients_longest_wait(clients, 0, 7 * S)->waited_us, 6 * S);
    cr_assert_eq(
        sim_clients_count_waits(clients, watched, 2 * S + 400 * MS).all, 1);
    cr_assert_eq(
        sim_clients_count_waits(clients, watched, 2 * S + 400 * MS).late, 0);
    cr_assert_eq(sim_clients_count_waits(clients, watched, 7 * S).late, 1);
    sim_clients_free(clients);
}

/* Clients that give up, and ask for the next thing at once, go on waiting. */
Test(waits, what_is_given_up_does_not_end_a_wait)
{
    struct sim_run_result result = harness_run(
        "{'description': 'd', 'duration': '10s',"
        " 'workload': {'clients': 2, 'rate': 'max', 'give_up': '300ms',"
        "              'operations': {'set': 1}},"
        " 'faults': [{'at': '2s', 'crash': 'majority', 'for': '3s'}]}",
        1, NULL);
    const struct sim_wait *wait = &result.longest_wait;
    cr_assert_geq(wait->waited_us, 3 * S);
    cr_assert_geq(wait->given_up, 9);
    cr_assert_lt(result.latencies[SIM_OPERATION_SET].longest_us, 310 * MS);
    cr_assert_geq(result.longest_without_us[SIM_OPERATION_SET], 3 * S);
}

/* --- why ------------------------------------------------------------------ */

Test(waits, the_longest_wait_has_its_reason)
{
    static const struct {
        const char *faults; /* from 2 s to 5 s */
        const char *reason;
        const char *words;
    } cases[] = {
        {"'isolate': 'leader'", "leader_cut_off",
         " was cut off from a majority while it led, until "},
        {"'crash': 'leader'", "node_down", " was down"},
        {"'pause': 'leader'", "node_paused", " was paused"},
        {"'crash': 'all'", "no_majority", ": nodes 1, 2, 3 were down"},
        {"'disk': {'nodes': 'leader', 'fsync': '1h'}", "disk",
         "a fault made the disk of node "},
        {"'cut': {'from': 'clients', 'to': 'leader'}", "clients_cut_off",
         " was cut off from clients"},
        {"'link': {'from': 'leader', 'to': 'rest', 'delay': '140ms'}", "links",
         "a fault made the links of node "},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char scenario[400];
        char text[SIM_WAIT_TEXT_SIZE];
        snprintf(scenario, sizeof scenario,
                 "{'description': 'd', 'duration': '8s', 'workload':"
                 " {'clients': 3, 'operations': {'set': 1}}, 'faults':"
                 " [{'at': '0s', 'expire_timer': 1},"
                 "  {'at': '2s', %s, 'for': '3s'}]}",
                 cases[i].faults);
        struct sim_run_result result = harness_run(scenario, 1, NULL);
        const struct sim_wait *wait = &result.longest_wait;
        sim_wait_describe(wait, text);
        cr_expect_str_eq(sim_wait_reason_name(wait->reason), cases[i].reason,
                         "%s: %s", cases[i].faults, text);
        cr_expect(strstr(text, cases[i].words) != NULL, "%s: %s",
                  cases[i].faults, text);
    }
}

/* One server that is down or out of reach does not explain a wait if others
 * could have answered. */
Test(waits, a_lack_of_a_majority_is_the_reason)
{
    static const struct {
        const char *faults;
        const char *words;
    } cases[] = {
        {"{'at': '2s', 'crash': 1, 'for': '4s'}, {'at': '2500ms', 'crash': 2, "
         "'for': '3s'}, {'at': '3s', 'crash': 5, 'for': '2s'}",
         ": no majority of the voters was working and connected: nodes 1, 2, 5 "
         "were "
         "down"},
        {"{'at': '2s', 'partition': [[1, 2, 'clients'], [3, 4, 5]], 'for': "
         "'3s'}",
         ": clients reached no node that was connected to a majority"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char scenario[400];
        char text[SIM_WAIT_TEXT_SIZE];
        snprintf(scenario, sizeof scenario,
                 "{'description': 'd', 'duration': '8s', 'nodes': 5,"
                 " 'faults': [%s]}",
                 cases[i].faults);
        struct sim_run_result result = harness_run(scenario, 1, NULL);
        sim_wait_describe(&result.longest_wait, text);
        cr_expect(strstr(text, cases[i].words) != NULL, "%s: %s",
                  cases[i].faults, text);
    }
}

/* A follower that cannot ask the leader keeps its reader waiting. */
Test(waits, a_read_at_a_follower_that_is_cut_off_says_so)
{
    struct sim_run_result result = harness_run(
        "{'description': 'd', 'nodes': 5, 'workload': {'operations':"
        " {'set': 1, 'read': 2}}, 'faults': [{'at': '0s', 'expire_timer': 1},"
        " {'at': '1s', 'cut': {'from': 3, 'to': 'rest'}}]}",
        1, NULL);
    cr_assert_eq(result.longest_wait.reason, SIM_WAIT_CUT_OFF);
    cr_assert_eq(result.longest_wait.node, 3);
    cr_assert_eq(result.longest_wait.asks_for, SIM_OPERATION_READ);
}

/* With many more requests than the cluster can take, commands wait in a queue.
 */
Test(waits, a_backlog_is_a_reason)
{
    struct sim_run_result result = harness_run(
        "{'description': 'd', 'duration': '3s', 'network': {'drop': '20%'},"
        " 'workload': {'clients': 300, 'rate': 'max', 'timeout': '20ms'},"
        " 'expect': {'progress_within': 'never'}}",
        1, NULL);
    cr_assert_eq(result.longest_wait.reason, SIM_WAIT_BACKLOG);
    cr_assert_gt(result.longest_wait.entries_before, 300);
}
