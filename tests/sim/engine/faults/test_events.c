/* Tests the events that are recorded for injected faults, and their
 * descriptions, at any size of the cluster. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/engine/world/network.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/trace/event.h"
#include "tests/support/sim_harness.h"

#define SIZE 1024u

/* Returns a recorded test cluster of `n` nodes. rig_do() injects its faults: 0
 * is `action`, given as JSON members, and 1 heals everything. */
static struct rig *recorded_rig(uint32_t n, const char *action)
{
    char text[SIZE];
    snprintf(text, sizeof text,
             "{'description': 'x', 'nodes': %u, 'duration': '9s', 'workload': "
             "{'clients': 0}, 'faults': [{'at': '9s', %s}, {'at': '9s', "
             "'heal': 'all'}]}",
             (unsigned)n, action);
    struct rig *rig = rig_new(text, n, &echo_node_type);
    rig->cluster->recorder = sim_recorder_new(
        rig->cluster->tree, rig->cluster->memberships, n, false);
    return rig;
}

static const struct sim_world_event *last_event(const struct rig *rig)
{
    const struct sim_recorder *rec = rig->cluster->recorder;
    cr_assert_gt(rec->n_records, 0);
    cr_assert_eq(rec->records[rec->n_records - 1].kind, REC_EVENT);
    return rec->records[rec->n_records - 1].rare->event;
}

/* Appends the text that a summary must have for the blocked links, and returns
 * their number. */
static uint32_t describe_blocked(const struct rig *rig, struct sim_text *text)
{
    struct sim_set senders = {{0}};
    struct sim_set receivers = {{0}};
    uint32_t count = 0;
    for (uint32_t from = 1; from <= rig->cluster->n; from++) {
        for (uint32_t to = 1; to <= rig->cluster->n; to++) {
            if (from != to &&
                sim_network_is_blocked(rig->cluster->network, from, to)) {
                sim_set_add(&senders, from);
                sim_set_add(&receivers, to);
                count++;
            }
        }
    }
    sim_text_add(text, " (%u links", (unsigned)count);
    if (sim_set_count(&receivers) == 1) {
        sim_text_add(text, ", all to %u", sim_set_next(&receivers, SIM_NONE));
    } else if (sim_set_count(&senders) == 1) {
        sim_text_add(text, ", all from %u", sim_set_next(&senders, SIM_NONE));
    }
    sim_text_put(text, ") (/faults/0)");
    return count;
}

Test(events, the_summary_of_a_cut_says_what_the_network_does)
{
    static const uint32_t sizes[] = {4, 5, 9, 31, 32, 49, 101, SIM_MAX_NODES};
    static const char *const cuts[] = {
        "'cut': {'from': 'all', 'to': 'all'}",
        "'cut': {'from': 'all', 'to': 'all', 'both_ways': true}",
        "'cut': {'from': 'a node', 'to': 'rest'}",
        "'cut': {'from': 'rest', 'to': 'a node'}",
        "'cut': {'from': [1, 2], 'to': 'all'}",
        "'partition': ['majority', 'rest']",
        "'isolate': 'all'",
        "'bridge': 1",
        "'mesh': [[1, 2]]",
    };
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        for (size_t j = 0; j < sizeof cuts / sizeof *cuts; j++) {
            char wanted[SIZE];
            char found[SIZE];
            struct sim_text links = sim_text_in(wanted, sizeof wanted);
            struct sim_text summary = sim_text_in(found, sizeof found);
            struct rig *rig = recorded_rig(sizes[i], cuts[j]);
            cr_assert(rig_do(rig, 0));
            cr_assert_gt(describe_blocked(rig, &links), SIM_LISTED_LINKS);
            sim_world_event_summarize(&summary, last_event(rig));
            cr_expect_not_null(strstr(found, wanted), "%s of %u: %s, not%s",
                               cuts[j], sizes[i], found, wanted);
            rig_free(rig);
        }
    }
}

Test(events, a_list_ends_with_dots_only_if_something_is_left_out)
{
    for (uint32_t n = 2; n <= SIM_MAX_NODES; n++) {
        char last[SIZE];
        char found[SIZE];
        struct sim_text text = sim_text_in(found, sizeof found);
        struct rig *rig = recorded_rig(n, "'cut': {'from': 1, 'to': 'rest'}");
        cr_assert(rig_do(rig, 0));
        sim_world_event_describe(&text, last_event(rig));
        snprintf(last, sizeof last, " 1->%u ", (unsigned)n);
        cr_expect_neq(strstr(found, last) == NULL,
                      strstr(found, " ... ") == NULL, "%s", found);
        rig_free(rig);
    }
}

Test(events, a_fault_that_is_healed_ends_by_the_healing_step)
{
    struct rig *rig =
        recorded_rig(3, "'disk': {'nodes': [3, 1], 'full': true}");
    const struct sim_fault *steps = rig->scenario->faults;
    cr_assert(rig_do(rig, 0));
    cr_expect_eq(last_event(rig)->kind, SIM_WORLD_FAULT);
    cr_expect_eq(last_event(rig)->origin, &steps[0].action);
    cr_assert(rig_do(rig, 1));
    const struct sim_world_event *end = last_event(rig);
    cr_expect_eq(end->kind, SIM_WORLD_FAULT_END);
    cr_expect_eq(end->action, &steps[0].action);
    cr_expect_eq(end->origin, &steps[1].action);
    cr_assert_eq(end->n_nodes, 2);
    cr_expect_eq(end->nodes[0], 3);
    cr_expect_eq(end->nodes[1], 1);
    rig_free(rig);
}

Test(events, each_kind_has_its_own_text)
{
    const struct sim_action action = {.kind = SIM_ACTION_DISK};
    char words[SIM_WORLD_TEXT + 1][SIZE];
    for (int kind = 0; kind <= SIM_WORLD_TEXT; kind++) {
        struct sim_text text = sim_text_in(words[kind], SIZE);
        sim_world_event_describe(
            &text,
            &(struct sim_world_event){.kind = (enum sim_world_event_kind)kind,
                                      .action = &action,
                                      .node = 1});
        cr_expect_null(strstr(words[kind], "null"), "%s", words[kind]);
        for (int other = 0; other < kind; other++) {
            cr_expect_str_neq(words[kind], words[other]);
        }
    }
}
