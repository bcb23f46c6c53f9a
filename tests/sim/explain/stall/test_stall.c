/* Tests the timeline, which records the faults of a run as epochs without a
 * change, and the diagnosis of stalls, under random faults and in corner
 * cases. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/engine/clients/waits.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/stall/stall.h"
#include "sim/scenario/parsed.h"
#include "tests/sim/explain/stall/diagnosis_cases.h"
#include "tests/support/effort.h"
#include "tests/support/sim_harness.h"

#define MS UINT64_C(1000)

/* Returns a timeline in which node 1 is down in every other of `count`
 * milliseconds, from the second on. */
static struct sim_timeline flapping_timeline(uint64_t count, bool is_bounded)
{
    struct sim_timeline timeline = sim_timeline_new(2, is_bounded);
    for (uint64_t i = 0; i < count; i++) {
        for (uint64_t again = 0; again < 2; again++) {
            sim_timeline_draft(&timeline, i * MS + again)->of[1].states =
                i % 2 == 1 ? SIM_STATE_DOWN : 0;
            sim_timeline_commit(&timeline);
        }
    }
    return timeline;
}

Test(timeline, keeps_changes_only_and_measures_them)
{
    struct sim_timeline timeline = flapping_timeline(6, false);
    struct sim_interval time = {1500, 9 * MS};
    struct sim_extent down =
        sim_timeline_extent(&timeline, time, 1, SIM_STATE_DOWN);
    cr_expect_eq(timeline.count, 6);
    cr_expect_eq(down.us, 500 + 1 * MS + 4 * MS);
    cr_expect_eq(down.longest.from_us, 5 * MS);
    cr_expect_eq(down.last_us, 9 * MS);
    cr_expect_eq(sim_timeline_extent(&timeline, time, 2, SIM_STATE_DOWN).us, 0);
    sim_timeline_free(&timeline);
}

Test(timeline, a_bounded_one_keeps_the_recent_epochs)
{
    struct sim_timeline timeline = flapping_timeline(5000, true);
    struct sim_interval recent = {(5000 - SIM_TIMELINE_RECENT) * MS, 5000 * MS};
    cr_expect_leq(timeline.count, 2 * SIM_TIMELINE_RECENT + 2);
    cr_expect_eq(sim_timeline_extent(&timeline, recent, 1, SIM_STATE_DOWN).us,
                 sim_length_us(recent) / 2);
    sim_timeline_free(&timeline);
}

/* --- random faults -------------------------------------------------------- */

static const char random_faults[] =
    "{'description': 'd', 'duration': '6s', 'nodes': {'one_of': [3, 4, 5]},"
    " 'workload': {'clients': 3, 'timeout': {'one_of': ['50ms', '500ms']}},"
    " 'disk': {'fsync': {'one_of': ['1ms', '1ms', '40ms']}}, 'nemeses': ["
    "  {'every': {'exponential': '3s'}, 'crash': 'a node', 'for': "
    "'900ms'},"
    "  {'every': {'exponential': '3s'}, 'pause': 'a node', 'for': "
    "'700ms'},"
    "  {'every': {'exponential': '3s'}, 'isolate': 'a node', 'for': "
    "'1s'},"
    "  {'every': {'exponential': '5s'}, 'for': '1s', 'disk': "
    "{'nodes': 'followers', 'hangs': true}},"
    "  {'every': {'exponential': '5s'}, 'for': '2s', 'disk': "
    "{'nodes': 'followers', 'fsync': '700ms'}}],"
    " 'expect': {'answered_within': '1ms', 'during': ["
    "  {'from': '1s', 'until': '2s', 'answered_within': '1ms', "
    "'commits_at_least': 900},"
    "  {'from': '2s', 'until': '3s', 'answered_within': '1ms', "
    "'reads_at_least': 900},"
    "  {'from': '3s', 'until': '4s', 'answered_within': '1ms', "
    "'answers_at_least': 900},"
    "  {'from': '4s', 'elections_at_least': 90, 'leader': 1, 'voters': [1]},"
    "  {'from': '1s', 'terms_at_most': 0, 'commits_at_most': 0}]}}";

#define SEEDS effort(200)

/* Returns whether an entry was appended and committed within one epoch of that
 * time. Across epochs, nodes can store it in turn. */
static bool commits_new_entry(const struct sim_recorder *rec,
                              struct sim_interval time)
{
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_STEP || !sim_is_within(time, r->time_us) ||
            r->view.commit_index <= sim_rec_view_before(rec, at).commit_index) {
            continue;
        }
        uint32_t appended =
            sim_rec_first_with(rec, sim_rec_commit_tip(rec, at));
        if (sim_rec_get(rec, appended)->time_us >
            sim_timeline_at(&rec->timeline, r->time_us)->from_us) {
            return true;
        }
    }
    return false;
}

/* Asserts that nothing new is committed while the run's timeline says that no
 * majority works. Returns whether it says so. */
static bool check_report(struct sim_simulation *simulation, uint32_t number,
                         unsigned seed)
{
    const struct sim_recorder *rec = simulation->cluster->recorder;
    const struct sim_symptom symptom =
        sim_simulation_symptom(simulation, number);
    char text[SIM_OBSTACLE_SIZE];
    bool has_text = sim_simulation_tell_obstacle(simulation, number, text);
    cr_assert(has_text || symptom.kind == SIM_SYMPTOM_NONE, "seed %u: %u", seed,
              number);

    struct sim_interval time = symptom.time;
    if (symptom.wait != NULL) {
        time = (struct sim_interval){symptom.wait->from_us,
                                     symptom.wait->until_us};
    }
    struct sim_interval lack =
        sim_timeline_extent(&rec->timeline, time, SIM_NONE,
                            SIM_STATE_NO_MAJORITY)
            .longest;
    bool claims = sim_length_us(lack) > 0;
    cr_assert_not(claims && commits_new_entry(rec, lack), "seed %u: %s", seed,
                  text);
    cr_assert(claims || symptom.wait == NULL ||
                  symptom.wait->reason != SIM_WAIT_NO_MAJORITY,
              "seed %u: %s", seed, text);
    return claims;
}

/* A wait has one reason with and without a recorder. It can be the longest of
 * the run and of several time windows. */
Test(stall, diagnoses_hold_under_random_faults)
{
    uint32_t compared = 0;
    uint32_t claims = 0;
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        struct sim_scenario *scenario = harness_parse(random_faults, seed);
        struct sim_simulation *plain = run_to_end(scenario, seed, false);
        struct sim_simulation *recorded = run_to_end(scenario, seed, true);
        const struct sim_run_result *result = sim_simulation_run_result(plain);
        for (uint32_t i = 0; i < result->n_unmet; i++) {
            const struct sim_symptom symptom =
                sim_simulation_symptom(recorded, i);
            cr_assert_str_eq(
                result->unmet[i].text,
                sim_simulation_run_result(recorded)->unmet[i].text);
            claims += check_report(recorded, i, seed);
            const struct sim_wait *wait = symptom.wait;
            if (wait == NULL) {
                continue;
            }
            if (wait->client == result->longest_wait.client &&
                wait->from_us == result->longest_wait.from_us) {
                cr_assert_eq(wait->reason, result->longest_wait.reason,
                             "seed %u: %s", seed, result->unmet[i].text);
                compared += wait->until_us > symptom.time.until_us;
            }
        }
        sim_simulation_free(plain);
        sim_simulation_free(recorded);
        sim_scenario_free(scenario);
    }
    cr_assert_geq(compared, SEEDS / 4);
    cr_assert_geq(claims, SEEDS);
}

/* The reason is the same wherever a report speaks of the wait. */
Test(stall, a_wait_that_outlasts_its_window_is_reported_as_a_whole)
{
    static const struct {
        const char *fault;
        const char *words;
    } cases[] = {
        {"'disk': {'nodes': [2, 3], 'hangs': true}",
         "working and connected: nodes 2, 3 had disks that hung"},
        {"'pause': [2, 3]", "working and connected: nodes 2, 3 were paused"},
        {"'clog': {'from': 'all', 'to': 'all'}",
         "no majority of the voters was working and connected"},
        {"'disk': {'nodes': [2, 3], 'fsync': '2s'}",
         "a fault made the disks of nodes 2, 3 slow"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char scenario[400];
        char wait[SIM_WAIT_TEXT_SIZE];
        snprintf(scenario, sizeof scenario,
                 "{'description': 'd', 'workload': {'clients': 1, "
                 "'operations': {'set': 1}},"
                 " 'faults': [{'at': '0s', 'expire_timer': 1}, {'at': '2s', "
                 "%s, 'for': '3s'}],"
                 " 'expect': {'during': [{'from': '2s', 'until': '3900ms', "
                 "'answered_within': '1s'}]}}",
                 cases[i].fault);
        struct sim_run_result result = harness_run(scenario, 1, NULL);
        sim_wait_describe(&result.longest_wait, wait);
        cr_expect_not_null(strstr(wait, cases[i].words), "%s", wait);
        cr_expect_not_null(strstr(result.unmet[0].text, wait), "%s",
                           result.unmet[0].text);
    }
}

Test(stall, time_without_a_leader_is_of_the_whole_wait_however_many_faults)
{
    struct sim_run_result result = harness_run(
        "{'description': 'd', 'duration': '3s', 'network': {'drop': '100%'},"
        " 'nemeses': [{'every': '3ms', 'for': '1ms', 'pause': 'a node'}],"
        " 'expect': {'progress_within': 'never'}}",
        1, NULL);
    cr_assert_gt(result.longest_wait.waited_us, 2000 * MS);
    cr_expect_eq(result.longest_wait.leaderless_us,
                 result.longest_wait.waited_us);
}

/* Runs the scenario `text`, and writes the causes of its first unmet
 * expectation to `words`. */
static void describe_first_obstacle(const char *text,
                                    const struct sim_node_type *type,
                                    uint64_t seed,
                                    char words[SIM_OBSTACLE_SIZE])
{
    struct sim_scenario *scenario = harness_parse(text, seed);
    struct sim_run_options options = {.seed = seed,
                                      .node_type = type,
                                      .checks = true,
                                      .explain = true,
                                      .max_steps = 100000};
    struct sim_simulation *simulation =
        sim_simulation_new_run(scenario, &options);
    while (sim_simulation_advance(simulation, UINT64_MAX) ==
           SIM_VERDICT_RUNNING) {
    }
    cr_assert_gt(sim_simulation_run_result(simulation)->n_unmet, 0);
    sim_simulation_tell_obstacle(simulation, 0, words);
    sim_simulation_free(simulation);
    sim_scenario_free(scenario);
}

/* All disks lose entries, and the next election violates a property. */
Test(stall, a_leader_elected_in_the_last_step_leads_at_the_end)
{
    char words[SIM_OBSTACLE_SIZE];
    describe_first_obstacle(
        "{'description': 'd', 'duration': '3s', 'faults': ["
        " {'at': '0s', 'expire_timer': 1},"
        " {'at': '1s', 'crash': 'all', 'lost_writes': '900ms'},"
        " {'after': '1ms', 'restart': 'all'},"
        " {'after': '0s', 'expire_timer': 2}], 'expect': {'leader': 3}}",
        &sim_raft_node_type, 1, words);
    cr_expect_not_null(strstr(words, "node 2 becomes leader of term 2"), "%s",
                       words);
}

Test(stall, leaders_that_nothing_shows_are_not_said_to_be_missing)
{
    char words[SIM_OBSTACLE_SIZE];
    struct sim_node_type type = sim_raft_node_type;
    type.classify = NULL;
    type.inspect = NULL;
    type.shows = 0;
    describe_first_obstacle(
        "{'description': 'd', 'duration': '1s', 'expect': "
        "{'reads_at_least': 999, 'progress_within': 'never'}}",
        &type, 1, words);
    cr_expect_not_null(strstr(words, "reads done"), "%s", words);
    cr_expect_null(strstr(words, "follower"), "%s", words);
    cr_expect_null(strstr(words, "campaigns"), "%s", words);
}

Test(stall, a_state_machine_that_takes_time_is_named)
{
    char words[SIM_OBSTACLE_SIZE];
    describe_first_obstacle(
        "{'description': 'd', 'duration': '3s',"
        " 'snapshots': {'every': 20, 'restore': '2s'}, 'faults': ["
        "{'at': '0s', 'expire_timer': 1}, {'at': '1s', 'restart': 3},"
        "{'at': '1s', 'crash': 2}], 'expect': {'during': ["
        "{'from': '1100ms', 'until': '2s', 'commits_at_least': 5}]}}",
        &sim_raft_node_type, 1, words);
    cr_expect(strstr(words, "node 3 begins a slow load of a snapshot"), "%s",
              words);
}
