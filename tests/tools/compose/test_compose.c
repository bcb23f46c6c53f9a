/* The composer: the order of its faults, and that it writes valid scenarios. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/faults/asks.h"
#include "tests/support/effort.h"
#include "tools/command/compose/compose.h"

#define MAX_KINDS 32u

/* A node without snapshots ignores the setting that asks for them. */
#define OPTIONAL ((uint64_t)SIM_FEATURE_MEMBERS | SIM_FEATURE_UPGRADE)

/* These have even and odd numbers of kinds. */
static const uint64_t supports[] = {
    0, COMPOSE_STATE, COMPOSE_STATE | COMPOSE_READS | SIM_FEATURE_SNAPSHOTS,
    COMPOSE_FIVE | COMPOSE_DRIFT | SIM_FEATURE_TRANSFER, UINT64_MAX};

#define N_SUPPORTS (sizeof supports / sizeof *supports)

static void expect_all_pairs(uint64_t support, uint64_t first_seed)
{
    uint32_t n_kinds = compose_n_kinds(support);
    unsigned counts[MAX_KINDS][MAX_KINDS] = {{0}};
    cr_assert_leq(n_kinds, MAX_KINDS);
    for (uint64_t i = 0; i < compose_cycle(support); i++) {
        uint32_t kinds[COMPOSE_FAULTS];
        compose_kinds(support, first_seed + i, kinds);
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
        expect_all_pairs(supports[i], 1 + 7 * compose_cycle(supports[i]));
    }
}

static void expect_valid(uint64_t support, uint64_t seed)
{
    char *text = compose_scenario(support, seed);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), NULL, NULL);
    cr_assert_not_null(scenario, "%s", text);
    cr_expect_eq(scenario->seed, seed);
    cr_expect_not(sim_scenario_loses_writes(scenario), "%s", text);
    cr_expect((support & COMPOSE_FIVE) != 0 || scenario->nodes == 3);
    uint32_t uses = sim_scenario_asks(scenario) | sim_scenario_uses(scenario);
    cr_expect_eq(uses & OPTIONAL & ~support, 0, "%s", text);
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
