/* Finds the single faults of `raftsim test`. It runs each episode once without
 * a fault, and gives each of its steps and messages each fault.
 *
 * A slow program gets through only a part of them, so their order matters.
 * Each kind of step of each episode meets each fault before any meets one for a
 * second time. Within that, the pairs of an episode and a fault take turns.
 * Each pair begins with a step of the leader, on which all other nodes depend.
 */
#include <assert.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/engine/world/sites.h"
#include "sim/node.h"
#include "tools/command/report/points.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/episodes.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/workers/jobs/outcome.h"
#include "tools/command/workers/runner/adapt.h"

struct candidate {
    struct single_fault single;
    struct sim_site site;
    uint64_t shuffle; /* It stands for chance, so that no node comes first. */
    /* How many of its episode and its fault come before it: those with its kind
     * of site, and those with the same number of repeats. */
    uint32_t repeats, turn;
};

struct finder {
    struct test_stage stage;
    struct candidate *items;
    size_t count, capacity;
    uint64_t n_episodes; /* Those that have taken place without a fault. */
};

static void add_candidate(struct finder *finder, struct single_fault single,
                          struct sim_site site)
{
    struct sim_hash hash = {0};
    sim_hash_word(&hash, episodes_seed_of(single));
    SIM_PUSH(
        finder->items, finder->count, finder->capacity,
        (struct candidate){single, site, .shuffle = sim_hash_value(&hash)});
}

static bool can_strike(const struct test *test, enum episode_fault fault,
                       const struct sim_site *site)
{
    /* A connection drops the copy of a message before the node sees it. */
    bool has_connections = (test->type->assumes & SIM_ASSUMES_FIFO) != 0;
    return episodes_strikes_message(fault) == site->is_message &&
           (fault != EPISODE_REPETITION || !has_connections) &&
           (fault != EPISODE_FAILED_WRITE || site->writes) &&
           (fault != EPISODE_SNAPSHOT ||
            (test->plan.target.features & SIM_FEATURE_SNAPSHOTS) != 0);
}

/* A Raft can be too slow for an episode. Its steps still get their faults, but
 * a pass must not count it. Nothing shows what a node without state has done.
 */
static bool has_taken_place(const struct test *test, uint32_t episode,
                            const struct outcome *outcome)
{
    static const enum point points[] = {[EPISODE_ANSWER] = POINT_ALL_ANSWERS,
                                        [EPISODE_NEW_LEADER] = POINT_NEW_LEADER,
                                        [EPISODE_INSTALL] = POINT_INSTALL,
                                        [EPISODE_TRUNCATION] = POINT_TRUNCATION,
                                        [EPISODE_CHANGE] = POINT_REQUEST};
    return (test->plan.target.compose_support & COMPOSE_STATE) == 0 ||
           (outcome->points & POINT_BIT(points[episodes_goal(episode)])) != 0;
}

/* An episode that fails without a fault has only that run, which the test then
 * reports like any other. */
static bool take_episode(struct test_stage *self,
                         const struct test_source *source,
                         const struct outcome *outcome)
{
    (void)source;
    struct finder *finder = (struct finder *)self;
    struct single_fault single = episodes_fault_of(outcome->seed);
    if (outcome->failure != NULL || outcome->n_sites == 0) {
        add_candidate(finder, single, (struct sim_site){0});
        return true;
    }

    finder->n_episodes += has_taken_place(self->test, single.episode, outcome);
    uint32_t counts[2][EPISODE_MAX_NODES + 1] = {{0}};
    for (size_t i = 0; i < outcome->n_sites; i++) {
        const struct sim_site *site = &outcome->sites[i];
        if (site->node == SIM_NONE || site->node > EPISODE_MAX_NODES) {
            continue;
        }
        single.node = site->node;
        single.number = ++counts[site->is_message][site->node];
        for (single.fault = 0; single.fault < EPISODE_NO_FAULT;
             single.fault++) {
            if (single.number <= EPISODE_MAX_NUMBER &&
                can_strike(self->test, single.fault, site)) {
                add_candidate(finder, single, *site);
            }
        }
    }
    return true;
}

/* --- the order ------------------------------------------------------------ */

static int compare_turns(const void *one, const void *other)
{
    const struct candidate *a = one;
    const struct candidate *b = other;
    if (a->repeats != b->repeats) {
        return a->repeats < b->repeats ? -1 : 1;
    }
    if (a->turn != b->turn) {
        return a->turn < b->turn ? -1 : 1;
    }
    return (a->shuffle > b->shuffle) - (a->shuffle < b->shuffle);
}

static bool is_same_pair(const struct candidate *a, const struct candidate *b)
{
    return a->single.episode == b->single.episode &&
           a->single.fault == b->single.fault;
}

/* Swaps the first step of a leader to the front of its pair. */
static void put_leaders_first(struct candidate *items, size_t count)
{
    struct candidate *firsts[EPISODES][EPISODE_FAULTS] = {{NULL}};
    for (struct candidate *item = items; item < items + count; item++) {
        struct candidate **first =
            &firsts[item->single.episode][item->single.fault];
        if (*first == NULL) {
            *first = item;
        } else if (item->site.leads && !(*first)->site.leads) {
            const struct candidate other = **first;
            **first = *item;
            *item = other;
        }
    }
}

static void sort_candidates(struct candidate *items, size_t count)
{
    qsort(items, count, sizeof *items, compare_turns);
    put_leaders_first(items, count);
    for (struct candidate *item = items; item < items + count; item++) {
        for (const struct candidate *each = items; each < item; each++) {
            item->repeats +=
                is_same_pair(each, item) && each->site.kind == item->site.kind;
        }
        for (const struct candidate *each = items; each < item; each++) {
            item->turn +=
                is_same_pair(each, item) && each->repeats == item->repeats;
        }
    }
    qsort(items, count, sizeof *items, compare_turns);
}

/* --- the list ------------------------------------------------------------- */

static struct single_fault without_fault(uint32_t episode)
{
    return (struct single_fault){episode, EPISODE_NO_FAULT, 1, 1};
}

static void add_episodes(struct finder *finder, size_t entry)
{
    struct test *test = finder->stage.test;
    const struct test_entry *of = &test->plan.entries[entry];
    const struct test_source source = {of->topic, entry,
                                       .name = of->scenario.name};
    uint64_t timeout_us = test->verdict.election_timeout_us;
    for (uint32_t episode = 0; episode < EPISODES; episode++) {
        if (episodes_supports(test->plan.target.compose_support, episode)) {
            struct plan_item *item =
                test_stage_add(&finder->stage, source,
                               episodes_seed_of(without_fault(episode)), 1);
            item->examiner = NULL;
            item->request.rules = false;
            item->request.episode_timeout_us =
                timeout_us > 0 ? timeout_us : adapt_usual_timeout_us();
        }
    }
    finder->stage.take = take_episode;
}

bool test_find_single_faults(struct test *test, size_t entry)
{
    struct test_plan *plan = &test->plan;
    assert(plan->single_faults == NULL);
    struct finder finder = {.stage = test_stage_new(test, true)};
    add_episodes(&finder, entry);
    if (!test_stage_run(&finder.stage)) {
        free(finder.items);
        return false;
    }

    while (finder.count < plan->entries[entry].required_seeds) {
        add_candidate(&finder, without_fault(0), (struct sim_site){0});
    }
    sort_candidates(finder.items, finder.count);
    plan->n_single_faults = finder.count;
    plan->single_faults = sim_calloc(finder.count + 1, sizeof(uint64_t));
    for (size_t i = 0; i < finder.count; i++) {
        plan->single_faults[i] = episodes_seed_of(finder.items[i].single);
    }
    test->verdict.n_single_faults = finder.count;
    test->verdict.n_episodes = finder.n_episodes;
    free(finder.items);
    return true;
}
