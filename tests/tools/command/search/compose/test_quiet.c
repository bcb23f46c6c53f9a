/* Tests the enumeration of quiet runs, and that their scenarios are valid. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/engine/faults/asks.h"
#include "sim/scenario/parsed.h"
#include "sim/scenario/spellings.h"
#include "tests/support/effort.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/quiet.h"
#include "tools/command/search/compose/quiet_tables.h"

static const uint64_t supports[] = {
    0, COMPOSE_STATE | SIM_FEATURE_MEMBERS,
    COMPOSE_FIVE_NODES | SIM_FEATURE_SNAPSHOTS,
    COMPOSE_FIVE_NODES | COMPOSE_STATE | SIM_FEATURE_MEMBERS, UINT64_MAX};

static void expect_valid(struct quiet_runs runs, uint64_t seed)
{
    /* A node without members gets the family on roles as it is. */
    bool fits = runs.family != QUIET_ROLES || quiet_n_required(runs) > 0;
    uint64_t support = fits ? runs.support : UINT64_MAX;
    char *text = quiet_scenario(runs, seed);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), NULL, NULL);
    cr_assert_not_null(scenario, "%s", text);
    cr_expect(sim_scenario_is_standard(text, strlen(text)), "%s", text);
    cr_expect_eq(scenario->seed, seed);
    cr_expect_leq(scenario->n_faults, 64, "sim_struck has no more bits: %s",
                  text);
    cr_expect_not(sim_scenario_loses_writes(scenario), "%s", text);
    cr_expect((support & COMPOSE_FIVE_NODES) != 0 || scenario->nodes == 3);
    cr_expect_eq(sim_scenario_asks(scenario) & ~support, 0, "%s", text);
    sim_scenario_free(scenario);
    free(text);
}

Test(quiet, each_seed_gives_a_valid_scenario_that_the_node_supports)
{
    for (size_t i = 0; i < sizeof supports / sizeof *supports; i++) {
        for (enum quiet_family family = 0; family < QUIET_FAMILIES; family++) {
            const struct quiet_runs runs = {family, supports[i]};
            uint64_t n_seeds = effort(family == QUIET_RETURNS ? 800 : 100);
            for (uint64_t seed = 0; seed < n_seeds; seed++) {
                expect_valid(runs, seed);
            }
            expect_valid(runs, UINT64_MAX);
        }
    }
}

/* Never renew this digest: see tools/command/search/compose/README.md. */
Test(quiet, the_released_seeds_keep_their_scenarios)
{
    struct sim_hash digest = {0};
    for (size_t i = 0; i < sizeof supports / sizeof *supports; i++) {
        for (uint64_t seed = 1; seed <= 300; seed++) {
            char *text = quiet_scenario(
                (struct quiet_runs){QUIET_RETURNS, supports[i]}, seed);
            sim_hash_word(&digest, sim_hash_of(text, strlen(text)));
            free(text);
        }
    }
    uint64_t found = sim_hash_value(&digest);
    cr_expect_eq(found, UINT64_C(0xde0500d64f2b6ce3),
                 "the digest is 0x%016" PRIx64, found);
}

Test(quiet, a_node_with_transfers_alone_has_a_required_request)
{
    const struct quiet_runs runs = {QUIET_REQUESTS,
                                    COMPOSE_STATE | SIM_FEATURE_TRANSFER};
    cr_expect_gt(quiet_n_required(runs), 0);
}

/* With one node marked, there are 6, 20 and 90 graphs on three, four and five
 * nodes. Of those, 4, 7 and 12 consist of complete parts. */
Test(quiet, a_lap_has_each_partial_partition_once)
{
    const struct quiet_runs runs = {QUIET_PARTITIONS, UINT64_MAX};
    enum { N_SHAPES = 2 + 13 + 78 };
    cr_assert_eq(quiet_lap(runs), N_SHAPES);
    cr_expect_eq(quiet_lap((struct quiet_runs){QUIET_PARTITIONS, 0}), 2);

    char *texts[N_SHAPES];
    for (uint64_t i = 0; i < N_SHAPES; i++) {
        texts[i] = quiet_describe(runs, i + 1);
        for (uint64_t earlier = 0; earlier < i; earlier++) {
            cr_expect_str_neq(texts[earlier], texts[i]);
        }
    }
    for (uint64_t i = 0; i < N_SHAPES; i++) {
        free(texts[i]);
    }
}

Test(quiet, the_laps_give_a_row_each_combination_once)
{
    const struct quiet_runs runs = {QUIET_RETURNS, UINT64_MAX};
    uint64_t n_laps = (uint64_t)quiet_returns.absences.count *
                      QUIET_N_RECOVERIES * QUIET_N_DUTIES;
    char **texts = calloc(n_laps, sizeof *texts);
    unsigned n_repeats = 0;
    for (uint64_t lap = 0; lap < n_laps; lap++) {
        texts[lap] = quiet_describe(runs, 3 + lap * quiet_lap(runs));
        for (uint64_t earlier = 0; earlier < lap; earlier++) {
            n_repeats += strcmp(texts[earlier], texts[lap]) == 0;
        }
    }
    cr_expect_eq(n_repeats, 0);
    for (uint64_t lap = 0; lap < n_laps; lap++) {
        free(texts[lap]);
    }
    free(texts);
}

static uint32_t phases_in(const struct quiet_stories *stories,
                          enum quiet_dimension dimension)
{
    uint32_t seen = 0;
    for (uint32_t row = 0; row < stories->n_rows; row++) {
        seen |= 1u << stories->rows[row][dimension];
    }
    return seen;
}

Test(quiet, the_first_lap_has_each_interlude_and_each_duty)
{
    const struct quiet_stories *families[] = {&quiet_returns,
                                              &quiet_logs,
                                              &quiet_restarts,
                                              &quiet_replies,
                                              &quiet_roles,
                                              &quiet_requests,
                                              NULL};
    for (const struct quiet_stories **each = families; *each != NULL; each++) {
        cr_expect_eq(phases_in(*each, QUIET_INTERLUDE),
                     (1u << (*each)->interludes.count) - 1);
    }
    cr_expect_eq(phases_in(&quiet_returns, QUIET_DUTY),
                 (1u << QUIET_N_DUTIES) - 1);
}
