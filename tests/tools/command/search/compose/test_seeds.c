/* The seeds of test/composed keep their scenarios in all releases, because
 * users keep commands and baselines that name them. Never renew these digests:
 * see tools/command/search/compose/README.md. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/engine/faults/asks.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/covering.h"

/* All that a row of the tables can ask of a node. */
static const uint64_t abilities[] = {
    SIM_FEATURE_SNAPSHOTS, SIM_FEATURE_MEMBERS,    SIM_FEATURE_JOINT,
    SIM_FEATURE_TRANSFER,  SIM_FEATURE_CORRUPTION, SIM_FEATURE_UPGRADE,
    COMPOSE_STATE,         COMPOSE_DRIFT,          COMPOSE_FIVE_NODES,
    COMPOSE_READS,         COMPOSE_LARGE,          COMPOSE_TIME_OF_DAY,
    COMPOSE_HUGE};

static void add_seeds(struct sim_hash *digest, uint64_t support, uint64_t first,
                      uint64_t count)
{
    for (uint64_t seed = first; seed < first + count; seed++) {
        struct composition composition = composition_new(support, seed);
        char *text = compose_scenario(support, seed);
        sim_hash_word(digest, sim_hash_of(text, strlen(text)));
        for (uint32_t i = 0; i < composition.n_parts; i++) {
            sim_hash_word(digest, composition.parts[i].index);
        }
        free(text);
    }
}

static void expect_digest(struct sim_hash digest, uint64_t expected)
{
    uint64_t found = sim_hash_value(&digest);
    cr_expect_eq(found, expected, "the digest is 0x%016" PRIx64, found);
}

Test(compose_seeds, keep_their_scenarios_with_all_abilities)
{
    struct sim_hash digest = {0};
    add_seeds(&digest, UINT64_MAX, 1, 1100);
    add_seeds(&digest, UINT64_MAX, COVERING_ROUND - 20, 40);
    add_seeds(&digest, UINT64_MAX, (UINT64_C(1) << 63) + 1, 20);
    expect_digest(digest, UINT64_C(0xdb196f1de4f91ba5));
}

Test(compose_seeds, keep_their_scenarios_with_few_abilities)
{
    struct sim_hash digest = {0};
    add_seeds(&digest, 0, 1, 200);
    for (size_t i = 0; i < sizeof abilities / sizeof *abilities; i++) {
        add_seeds(&digest, COMPOSE_STATE | abilities[i], 1, 60);
    }
    expect_digest(digest, UINT64_C(0x68ba1e264f350e9d));
}

Test(compose_seeds, keep_their_scenarios_without_one_ability)
{
    struct sim_hash digest = {0};
    for (size_t i = 0; i < sizeof abilities / sizeof *abilities; i++) {
        add_seeds(&digest, ~abilities[i], 1, 60);
    }
    expect_digest(digest, UINT64_C(0xca0e918ae581f55a));
}
