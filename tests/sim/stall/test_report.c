/* Tests that the sentences on a stall are true of its run. Each claim is read
 * from the text, and compared with the records in another way than it was made.
 */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/explain/stall_report.h"
#include "sim/record/phrases.h"
#include "sim/record/queries.h"
#include "sim/record/timeline.h"
#include "sim/run/records.h"
#include "sim/run/symptoms.h"
#include "sim/scenario/scenario.h"
#include "sim/simulation.h"
#include "tests/support/broken_node.h"
#include "tests/support/effort.h"
#include "tests/support/sim_harness.h"

static const char random_faults[] =
    "{'description': 'd', 'duration': '2s', 'nodes': {'one_of': [1, 3, 4, 7]},"
    " 'raft': {'pre_vote': {'one_of': [true, false]}},"
    " 'snapshots': {'every': 20}, 'nemeses': ["
    "  {'every': {'exponential': '1s'}, 'crash': 'a node', 'for': '300ms'},"
    "  {'every': {'exponential': '1s'}, 'isolate': 'a node', 'for': '400ms'}],"
    " 'expect': {'progress_within': '2s'}}";

struct stalled_run {
    const struct sim_recorder *rec;
    struct sim_interval time;
    uint32_t n_claims; /* The claims that were compared so far. */
};

/* Reads "1, 2 and 4" or "1 to 7" at the start of the text. */
static struct sim_set read_nodes(const char *text)
{
    struct sim_set nodes = {{0}};
    uint32_t previous = 0;
    for (bool is_range = false;;) {
        char *end;
        uint32_t node = (uint32_t)strtoul(text, &end, 10);
        if (end == text) {
            return nodes;
        }
        for (uint32_t i = is_range ? previous : node; i <= node; i++) {
            sim_set_add(&nodes, i);
        }
        previous = node;
        is_range = strncmp(end, " to ", 4) == 0;
        text = end + (is_range                        ? 4
                      : strncmp(end, " and ", 5) == 0 ? 5
                                                      : *end == ',');
    }
}

/* Returns the nodes of a sentence that begins with "Node" or "Nodes". */
static struct sim_set subjects_of(const char *sentence)
{
    struct sim_set nodes = read_nodes(strchr(sentence, ' '));
    cr_assert_not(sim_set_is_empty(&nodes), "%s", sentence);
    return nodes;
}

static void expect_no_campaign(struct stalled_run *run, const char *sentence)
{
    const struct sim_set nodes = subjects_of(sentence);
    for (size_t i = 0; i < run->rec->n_messages; i++) {
        const struct rec_message *sent = &run->rec->messages[i];
        bool asks = sent->message.kind == SIM_MESSAGE_VOTE_REQUEST ||
                    sent->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST;
        uint64_t made_us = sim_rec_get(run->rec, sent->made)->time_us;
        cr_assert_not(asks && sim_set_has(&nodes, sent->from) &&
                          sim_is_within(run->time, made_us),
                      "%s", sentence);
    }
    run->n_claims++;
}

static void expect_no_fault(struct stalled_run *run, const char *sentence)
{
    for (size_t i = 0; i < run->rec->n_messages; i++) {
        const struct rec_message *sent = &run->rec->messages[i];
        bool is_stopped = sent->outcome == REC_LOST_BY_CUT ||
                          sent->outcome == REC_RECEIVER_DOWN;
        cr_assert_not(is_stopped && sent->left_us > run->time.from_us &&
                          sent->lost_us < run->time.until_us,
                      "%s", sentence);
    }
    run->n_claims++;
}

static void expect_no_commit(struct stalled_run *run, const char *sentence)
{
    uint64_t before = 0;
    for (uint32_t at = 0; at < run->rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(run->rec, at);
        if (r->kind == REC_STEP && r->view.commit_index > before) {
            cr_assert_not(sim_is_within(run->time, r->time_us), "%s", sentence);
            before = r->view.commit_index;
        }
    }
    run->n_claims++;
}

static void expect_true(struct stalled_run *run, const struct sim_text *part)
{
    char *lines = sim_format("%s", part->size > 0 ? part->bytes : "");
    for (char *line = strtok(lines, "\n"); line != NULL;
         line = strtok(NULL, "\n")) {
        cr_assert_eq(line[strlen(line) - 1], '.', "%s", line);
        cr_assert_null(strchr(line, ';'), "%s", line);
        cr_assert_null(strstr(line, "no majority"), "%s", line);
        if (strstr(line, "never campaigned") != NULL) {
            expect_no_campaign(run, line);
        } else if (strstr(line, "no node, link or disk had a fault") != NULL) {
            expect_no_fault(run, line);
        } else if (strstr(line, "no entry was committed") != NULL) {
            expect_no_commit(run, line);
        }
    }
    free(lines);
}

/* Returns the number of claims in the run's report; 0 if it does not stall. */
static uint32_t check_run(const struct sim_node_type *type, uint64_t seed)
{
    struct sim_scenario *scenario = harness_parse(random_faults, seed);
    const struct sim_options options = {.seed = seed,
                                        .node_type = type,
                                        .checks = true,
                                        .explain = true,
                                        .max_steps = 200000};
    struct sim_simulation *simulation = sim_simulation_new(scenario, &options);
    sim_simulation_keep_contents(simulation);
    while (sim_simulation_advance(simulation, UINT64_MAX) ==
           SIM_VERDICT_RUNNING) {
    }

    struct sim_stall_report report;
    struct stalled_run run = {
        .rec = sim_simulation_recorder(simulation),
        .time =
            sim_simulation_symptom(simulation, SIM_OBSTACLE_TO_PROGRESS).time};
    if (sim_simulation_report_stall(simulation, false, &report)) {
        expect_true(&run, &report.parts[SIM_STALL_CONDITIONS]);
        expect_true(&run, &report.parts[SIM_STALL_ACTIVITY]);
        cr_assert_gt(report.parts[SIM_STALL_STATE].size, 0);
        sim_stall_report_clear(&report);
    }
    sim_simulation_free(simulation);
    sim_scenario_free(scenario);
    return run.n_claims;
}

Test(stall_report, each_claim_is_true_of_the_run)
{
    const struct broken_type *const types[] = {
        &broken_ignores_timers,        &broken_refuses_clients,
        &broken_followers_never_apply, &broken_goes_deaf,
        &broken_loses_reads,           &broken_leads_in_silence};
    uint32_t n_claims = 0;
    uint64_t n_seeds = effort(40);
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        for (uint64_t seed = 1; seed <= n_seeds; seed++) {
            n_claims += check_run(&types[i]->base, seed);
        }
    }
    cr_assert_geq(n_claims, 3 * n_seeds);
}

Test(stall_report, nodes_are_listed_as_in_a_sentence)
{
    static const char *const lists[] = {
        "node 7",       "nodes 1 and 2",           "nodes 1, 2, 3, 4 and 5",
        "nodes 1 to 6", "nodes 2, 4 to 40 and 42", "nodes 1 and 9 to 20"};
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        const struct sim_set nodes = subjects_of(lists[i]);
        cr_expect_str_eq(sim_rec_nodes(&nodes).text, lists[i]);
    }
}
