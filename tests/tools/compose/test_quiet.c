/* Tests the enumeration of quiet runs, and that their scenarios are valid. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/faults/asks.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/spellings.h"
#include "tests/support/effort.h"
#include "tools/command/compose/compose.h"
#include "tools/command/compose/quiet.h"
#include "tools/command/compose/quiet_tables.h"

static const uint64_t supports[] = {
    0, COMPOSE_STATE | SIM_FEATURE_MEMBERS,
    COMPOSE_FIVE_NODES | SIM_FEATURE_SNAPSHOTS,
    COMPOSE_FIVE_NODES | COMPOSE_STATE | SIM_FEATURE_MEMBERS, UINT64_MAX};

static void expect_valid(uint64_t support, uint64_t seed)
{
    char *text = quiet_scenario(support, seed);
    struct sim_scenario *scenario =
        sim_scenario_parse(text, strlen(text), NULL, NULL);
    cr_assert_not_null(scenario, "%s", text);
    cr_expect(sim_scenario_is_standard(text, strlen(text)), "%s", text);
    cr_expect_eq(scenario->seed, seed);
    cr_expect_not(sim_scenario_loses_writes(scenario), "%s", text);
    cr_expect((support & COMPOSE_FIVE_NODES) != 0 || scenario->nodes == 3);
    cr_expect_eq(sim_scenario_asks(scenario) & ~support, 0, "%s", text);
    sim_scenario_free(scenario);
    free(text);
}

Test(quiet, each_seed_gives_a_valid_scenario_that_the_node_supports)
{
    for (size_t i = 0; i < sizeof supports / sizeof *supports; i++) {
        for (uint64_t seed = 0; seed < effort(800); seed++) {
            expect_valid(supports[i], seed);
        }
        expect_valid(supports[i], UINT64_MAX);
    }
}

Test(quiet, the_laps_give_a_row_each_combination_once)
{
    uint64_t n_laps = (uint64_t)quiet_tables[QUIET_ABSENCE].count *
                      quiet_tables[QUIET_RECOVERY].count *
                      quiet_tables[QUIET_DUTY].count;
    char **texts = calloc(n_laps, sizeof *texts);
    unsigned n_repeats = 0;
    for (uint64_t lap = 0; lap < n_laps; lap++) {
        texts[lap] =
            quiet_describe(UINT64_MAX, 3 + lap * quiet_lap(UINT64_MAX));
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

Test(quiet, the_first_lap_has_each_interlude_and_each_duty)
{
    static const enum quiet_dimension dimensions[] = {QUIET_INTERLUDE,
                                                      QUIET_DUTY};
    for (size_t i = 0; i < sizeof dimensions / sizeof *dimensions; i++) {
        uint32_t seen = 0;
        for (uint32_t row = 0; row < quiet_n_stories; row++) {
            seen |= 1u << quiet_stories[row][dimensions[i]];
        }
        cr_expect_eq(seen, (1u << quiet_tables[dimensions[i]].count) - 1);
    }
}
