/* Tests the composer, which generates a scenario from a seed: the order of its
 * faults, and that it writes valid scenarios. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/faults/asks.h"
#include "sim/scenario/scenario.h"
#include "tests/support/effort.h"
#include "tools/command/compose/compose.h"
#include "tools/command/compose/tables.h"

/* The features that a scenario may use only if the node supports them.
 * Snapshots are not among them, because a node can ignore that setting. */
#define CHECKED_FEATURES ((uint64_t)SIM_FEATURE_MEMBERS | SIM_FEATURE_UPGRADE)

/* Sets of a node's abilities (compose.h), which give even and odd numbers of
 * kinds of fault. */
static const uint64_t supports[] = {
    0, COMPOSE_STATE, COMPOSE_STATE | COMPOSE_READS | SIM_FEATURE_SNAPSHOTS,
    COMPOSE_FIVE_NODES | COMPOSE_DRIFT | SIM_FEATURE_TRANSFER, UINT64_MAX};

#define N_SUPPORTS (sizeof supports / sizeof *supports)

static void expect_all_pairs(uint64_t support, uint64_t first_seed)
{
    uint32_t n_kinds = compose_n_kinds(support);
    unsigned counts[COMPOSE_MAX_KINDS][COMPOSE_MAX_KINDS] = {{0}};
    cr_assert_leq(n_kinds, COMPOSE_MAX_KINDS);
    for (uint64_t i = 0; i < compose_cycle(n_kinds); i++) {
        struct composition composition =
            composition_new(support, first_seed + i);
        const uint32_t *kinds = composition.kinds;
        free(composition.scenario);
        counts[kinds[0]][kinds[1]]++;
        counts[kinds[1]][kinds[2]]++;
    }
    for (uint32_t a = 0; a < n_kinds; a++) {
        for (uint32_t b = 0; b < n_kinds; b++) {
            unsigned wanted = a == b && n_kinds % 2 == 1 ? 2 : 1;
            cr_expect_eq(counts[a][b], wanted, "%u, then %u of %u: %u times", a,
                         b, n_kinds, counts[a][b]);
        }
    }
}

Test(compose, each_cycle_has_each_ordered_pair_of_kinds_once)
{
    for (size_t i = 0; i < N_SUPPORTS; i++) {
        expect_all_pairs(supports[i], 1);
        expect_all_pairs(supports[i], compose_cycle_start(supports[i], 8));
        expect_all_pairs(supports[i],
                         compose_cycle_start(supports[i], UINT64_MAX));
    }
}

static void expect_valid(uint64_t support, uint64_t seed)
{
    struct composition composition = composition_new(support, seed);
    const char *text = composition.scenario;
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), NULL, NULL);
    cr_assert_not_null(scenario, "%s", text);
    cr_expect_eq(scenario->seed, seed);
    cr_expect_not(sim_scenario_loses_writes(scenario), "%s", text);
    cr_expect((support & COMPOSE_FIVE_NODES) != 0 || scenario->nodes == 3);
    uint32_t uses = sim_scenario_asks(scenario) | sim_scenario_uses(scenario);
    cr_expect_eq(uses & CHECKED_FEATURES & ~support, 0, "%s", text);
    cr_expect((support & COMPOSE_LARGE) != 0 ||
              scenario->workload.value_bytes == 16);
    for (uint32_t i = 0; i < composition.n_parts; i++) {
        const struct compose_part *part = &composition.parts[i];
        cr_expect_lt(part->index, part->is_nemesis ? scenario->n_nemeses
                                                   : scenario->n_faults);
        cr_expect_lt(part->index, 64, "a run reports no more");
        cr_expect_lt(strlen(part->name) + 1, sizeof part->name);
    }
    sim_scenario_free(scenario);
    free(composition.scenario);
}

Test(compose, each_seed_gives_a_valid_scenario_that_the_node_supports)
{
    for (size_t i = 0; i < N_SUPPORTS; i++) {
        for (uint64_t seed = 0; seed < effort(800); seed++) {
            expect_valid(supports[i], seed);
        }
        expect_valid(supports[i], UINT64_MAX);
    }
}

/* Returns how many of the first seeds have a scenario with these words. */
static unsigned count_seeds(uint64_t count, const char *text)
{
    unsigned found = 0;
    for (uint64_t seed = 1; seed <= count; seed++) {
        struct composition composition = composition_new(UINT64_MAX, seed);
        found += strstr(composition.scenario, text) != NULL;
        free(composition.scenario);
    }
    return found;
}

Test(compose, a_dozen_seeds_have_every_workload)
{
    for (size_t i = 0; i < compose_workloads.count; i++) {
        const struct compose_workload *workloads = compose_workloads.rows;
        cr_expect_eq(count_seeds(12, workloads[i].row.name),
                     workloads[i].row.weight, "%s", workloads[i].row.name);
    }
}

Test(compose, every_fault_event_and_ending_is_drawn)
{
    const struct compose_table *tables[] = {&compose_faults, &compose_events,
                                            &compose_endings};
    for (size_t i = 0; i < sizeof tables / sizeof(void *); i++) {
        for (size_t k = 0; k < tables[i]->count; k++) {
            const struct compose_row *row =
                (const void *)((const char *)tables[i]->rows +
                               k * tables[i]->size);
            cr_expect_gt(count_seeds(150, row->name), 0, "%s", row->name);
        }
    }
}

Test(compose, every_prelude_is_drawn)
{
    const struct compose_prelude *preludes = compose_preludes.rows;
    for (size_t i = 0; i < compose_preludes.count; i++) {
        const struct compose_timed_fault *faults = preludes[i].faults;
        if (faults[1].fault.row.name != NULL) {
            char *text = sim_format(": %s, then %s", faults[0].fault.row.name,
                                    faults[1].fault.row.name);
            cr_expect_gt(count_seeds(150, text), 1, "%s", text);
            free(text);
        }
    }
}

/* A transfer is over within a few round trips. */
Test(compose, the_next_fault_often_interrupts_what_an_instant_one_has_started)
{
    unsigned n_transfers = 0;
    unsigned n_interrupted = 0;
    for (uint64_t seed = 1; seed <= 600; seed++) {
        struct composition composition = composition_new(UINT64_MAX, seed);
        const struct compose_part *first =
            &composition.parts[composition.sequence];
        struct sim_scenario *scenario = sim_scenario_parse(
            composition.scenario, strlen(composition.scenario), NULL, NULL);
        if (strcmp(first->name, "transfer") == 0) {
            n_transfers++;
            n_interrupted +=
                scenario->faults[first[1].index].trigger.at_us <
                scenario->faults[first[0].index].trigger.at_us + 15000;
        }
        sim_scenario_free(scenario);
        free(composition.scenario);
    }
    cr_expect_gt(n_interrupted, n_transfers / 2);
    cr_expect_lt(n_interrupted, n_transfers);
}

Test(compose, only_the_faults_that_have_struck_are_named)
{
    struct composition composition = composition_new(COMPOSE_STATE, 1);
    const struct compose_part *first = &composition.parts[composition.sequence];
    const struct compose_part *last =
        &composition.parts[composition.n_parts - 1];
    cr_assert(last->is_nemesis);
    struct sim_struck struck = {0, 0};
    cr_expect_null(compose_name_faults(&composition, struck));
    struck.steps = UINT64_C(1) << first[0].index | UINT64_C(1)
                                                       << first[2].index;
    struck.nemeses = UINT64_C(1) << last->index;
    char *line = compose_name_faults(&composition, struck);
    char *wanted = sim_format("%s, then %s; meanwhile %s", first[0].name,
                              first[2].name, last->name);
    cr_expect_str_eq(line, wanted);
    free(wanted);
    free(line);
    free(composition.scenario);
}
