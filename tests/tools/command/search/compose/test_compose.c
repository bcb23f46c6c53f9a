/* Tests the composer, which generates a scenario from a seed: the order of its
 * faults, and that it writes valid scenarios. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/builtin/raft_node.h"
#include "sim/engine/faults/asks.h"
#include "sim/engine/run/simulation.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/spellings.h"
#include "tests/support/effort.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/covering.h"
#include "tools/command/search/compose/tables.h"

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
    char *text = compose_scenario(support, seed);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), NULL, NULL);
    cr_assert_not_null(scenario, "%s", text);
    cr_expect(sim_scenario_is_standard(text, strlen(text)), "%s", text);
    cr_expect_eq(scenario->seed, seed);
    cr_expect_not(sim_scenario_loses_writes(scenario), "%s", text);
    cr_expect((support & COMPOSE_FIVE_NODES) != 0 || scenario->nodes == 3);
    uint32_t uses = sim_scenario_asks(scenario) | sim_scenario_uses(scenario);
    cr_expect_eq(uses & CHECKED_FEATURES & ~support, 0, "%s", text);
    cr_expect((support & (COMPOSE_LARGE | COMPOSE_HUGE)) != 0 ||
              scenario->workload.value_bytes == 16);
    for (uint32_t i = 0; i < composition.n_parts; i++) {
        const struct compose_part *part = &composition.parts[i];
        cr_expect_lt(part->index, part->is_nemesis ? scenario->n_nemeses
                                                   : scenario->n_faults);
        cr_expect_lt(part->index, 64, "a run reports no more");
        cr_expect_lt(strlen(part->name) + 1, sizeof part->name);
    }
    sim_scenario_free(scenario);
    free(text);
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
        char *scenario = compose_scenario(UINT64_MAX, seed);
        found += strstr(scenario, text) != NULL;
        free(scenario);
    }
    return found;
}

/* Sets a bit for each value of the seed's choice. */
static uint64_t values_of(uint64_t support, uint64_t seed)
{
    struct compose_choice choice = covering_choice(support, seed);
    uint64_t values = 0;
    for (enum compose_dimension each = 0; each < COMPOSE_DIMENSIONS; each++) {
        values |= UINT64_C(1) << covering_number(each, choice.values[each]);
    }
    return values;
}

/* NOLINTBEGIN(bugprone-macro-parentheses): `number` is declared here. */
#define FOR_EACH_VALUE(number, values)                                         \
    for (uint32_t number = 0; number < COVERING_MAX_VALUES; number++)          \
        if (((values) >> number & 1) != 0)
/* NOLINTEND(bugprone-macro-parentheses) */

Test(compose, each_block_has_each_lawful_pair_of_values_and_no_other)
{
    static const uint64_t blocks[] = {0, 1, COVERING_ROUND / COVERING_BLOCK};
    for (size_t i = 0; i < N_SUPPORTS * 3; i++) {
        uint64_t support = supports[i / 3] & ~COMPOSE_AIMS;
        uint64_t met[COVERING_MAX_VALUES] = {0};
        for (uint64_t seed = 1; seed <= COVERING_BLOCK; seed++) {
            uint64_t values =
                values_of(support, blocks[i % 3] * COVERING_BLOCK + seed);
            FOR_EACH_VALUE (a, values) {
                met[a] |= values & ~(UINT64_C(1) << a);
            }
        }
        for (uint32_t a = 0; a < COVERING_MAX_VALUES; a++) {
            cr_expect_eq(met[a], covering_partners(support, a),
                         "value %u in case %zu", a, i);
        }
    }
}

Test(compose, each_load_may_meet_everything_and_each_event_a_fault_that_stays)
{
    const uint64_t support = ~COMPOSE_AIMS;
    uint32_t first = covering_number(COMPOSE_LOAD, 0);
    uint32_t n_values = covering_number(COMPOSE_DIMENSIONS, 0);
    for (uint32_t i = 0; i < compose_workloads.count; i++) {
        cr_expect_eq(
            __builtin_popcountll(covering_partners(support, first + i)),
            (int)(n_values - compose_workloads.count));
    }
    uint64_t stays =
        covering_partners(support, covering_number(COMPOSE_STAY, 1));
    for (uint32_t i = 0; i < compose_events.count; i++) {
        cr_expect((stays >> covering_number(COMPOSE_EVENT, i) & 1) != 0);
    }
}

Test(compose, a_round_has_each_lawful_triple_of_values)
{
    const uint64_t support = ~COMPOSE_AIMS;
    static uint64_t met[COVERING_MAX_VALUES][COVERING_MAX_VALUES];
    uint64_t partners[COVERING_MAX_VALUES];
    for (uint32_t a = 0; a < COVERING_MAX_VALUES; a++) {
        partners[a] = covering_partners(support, a);
    }
    for (uint64_t seed = 1; seed <= COVERING_ROUND; seed++) {
        uint64_t values = values_of(support, seed);
        FOR_EACH_VALUE (a, values) {
            FOR_EACH_VALUE (b, values) {
                met[a][b] |= values;
            }
        }
    }
    for (uint32_t a = 0; a < COVERING_MAX_VALUES; a++) {
        FOR_EACH_VALUE (b, partners[a]) {
            cr_expect_eq(partners[a] & partners[b] & ~met[a][b], 0, "%u and %u",
                         a, b);
        }
    }
}

static struct sim_scenario *scenario_of(uint64_t support, uint64_t seed)
{
    char *text = compose_scenario(support, seed);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), NULL, NULL);
    free(text);
    return scenario;
}

Test(compose, a_fault_that_stays_strikes_once_and_does_not_end)
{
    unsigned n_staying = 0;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct composition composition = composition_new(UINT64_MAX, seed);
        struct sim_scenario *scenario = scenario_of(UINT64_MAX, seed);
        const struct sim_nemesis *focus =
            &scenario->nemeses[composition.parts[composition.focus].index];
        bool stays = composition.choice.values[COMPOSE_STAY] == 1;
        n_staying += stays;
        cr_expect_eq(focus->once, stays);
        cr_expect(!stays ||
                  (!focus->has_duration && scenario->expect.despite_faults));
        sim_scenario_free(scenario);
    }
    cr_expect_eq(n_staying, 50);
}

Test(compose, every_fault_event_and_ending_is_drawn)
{
    const struct compose_table *tables[] = {&compose_faults, &compose_events,
                                            &compose_endings};
    for (size_t i = 0; i < sizeof tables / sizeof(void *); i++) {
        for (size_t k = 0; k < tables[i]->count; k++) {
            const struct compose_row *row = compose_row_at(tables[i], k);
            cr_expect_gt(count_seeds(150, row->name), 0, "%s", row->name);
        }
    }
}

/* A scenario that only names a fault tests nothing. */
Test(compose, the_focus_strikes_in_most_runs)
{
    const uint64_t support = compose_support(&sim_raft_node_type);
    unsigned n_struck[2] = {0, 0};
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct composition composition = composition_new(support, seed);
        struct sim_scenario *scenario = scenario_of(support, seed);
        const struct sim_run_options options = {.seed = seed,
                                                .node_type =
                                                    &sim_raft_node_type,
                                                .max_steps = SIM_UNLIMITED};
        struct sim_simulation *run = sim_simulation_new_run(scenario, &options);
        while (sim_simulation_advance(run, 1000) == SIM_VERDICT_RUNNING) {
        }
        n_struck[composition.choice.values[COMPOSE_STAY]] +=
            compose_has_struck(&composition.parts[composition.focus],
                               sim_simulation_run_result(run)->struck);
        sim_simulation_free(run);
        sim_scenario_free(scenario);
    }
    cr_expect_gt(n_struck[0], 30);
    cr_expect_gt(n_struck[1], 30);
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
        struct sim_scenario *scenario = scenario_of(UINT64_MAX, seed);
        if (strcmp(first->name, "transfer") == 0) {
            n_transfers++;
            n_interrupted +=
                scenario->faults[first[1].index].trigger.at_us <
                scenario->faults[first[0].index].trigger.at_us + 15000;
        }
        sim_scenario_free(scenario);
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
}
