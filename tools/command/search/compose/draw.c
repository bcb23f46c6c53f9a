/* Draws rows of the tables, and orders the kinds of fault among the seeds. */
#include <assert.h>
#include <stdint.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/engine/random/prng.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/composer.h"
#include "tools/command/search/compose/tables.h"

_Static_assert(COMPOSE_KINDS <= COMPOSE_MAX_KINDS, "too many kinds");

/* Returns 0 for a row that is not supported. */
static uint32_t weight_of(const struct compose_row *row, uint64_t support)
{
    return compose_is_supported(row, support) ? row->weight : 0;
}

static uint32_t total_weight(const struct compose_table *table,
                             uint64_t support)
{
    uint32_t total = 0;
    for (size_t i = 0; i < table->count; i++) {
        total += weight_of(compose_row_at(table, i), support);
    }
    assert(total > 0);
    return total;
}

/* Returns the row that covers `point`, which is below the total weight. */
static const void *row_covering(const struct compose_table *table,
                                uint64_t support, uint64_t point)
{
    for (size_t i = 0;; i++) {
        assert(i < table->count);
        uint32_t weight = weight_of(compose_row_at(table, i), support);
        if (point < weight) {
            return compose_row_at(table, i);
        }
        point -= weight;
    }
}

const void *composer_draw_row(struct composer *composer,
                              const struct compose_table *table)
{
    uint32_t total = total_weight(table, composer->support);
    return row_covering(table, composer->support,
                        sim_prng_below(&composer->prng, total));
}

/* --- the order of the kinds ----------------------------------------------- */

/* Returns a bit for each kind that has a supported row. */
static uint32_t supported_kinds(uint64_t support)
{
    const struct compose_fault *faults = compose_faults.rows;
    uint32_t kinds = 0;
    for (size_t i = 0; i < compose_faults.count; i++) {
        kinds |= (uint32_t)compose_is_supported(&faults[i].row, support)
                 << faults[i].kind;
    }
    return kinds;
}

uint32_t compose_n_kinds(uint64_t support)
{
    return (uint32_t)__builtin_popcount(supported_kinds(support));
}

const struct compose_fault *composer_draw_of_kind(struct composer *composer,
                                                  uint32_t number)
{
    const struct compose_fault *faults = compose_faults.rows;
    const struct compose_fault *drawn = NULL;
    uint32_t kinds = supported_kinds(composer->support);
    uint64_t count = 0;
    for (size_t i = 0; i < compose_faults.count; i++) {
        uint32_t earlier = kinds & ((UINT32_C(1) << faults[i].kind) - 1);
        if ((uint32_t)__builtin_popcount(earlier) == number &&
            compose_is_supported(&faults[i].row, composer->support) &&
            sim_prng_below(&composer->prng, ++count) == 0) {
            drawn = &faults[i];
        }
    }
    assert(drawn != NULL);
    return drawn;
}

uint64_t compose_cycle(uint64_t n_kinds)
{
    return n_kinds * ((n_kinds + 1) / 2);
}

uint64_t compose_cycle_start(uint64_t support, uint64_t number)
{
    uint64_t cycle = compose_cycle(compose_n_kinds(support));
    return (number - 1) % (UINT64_MAX / 2 / cycle) * cycle + 1;
}

/* Returns the item at `index` of a random permutation of 0 to count - 1. */
static uint32_t shuffled(struct sim_prng prng, uint64_t count, uint64_t index)
{
    uint32_t *items = sim_calloc(count, sizeof *items);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t other = sim_prng_below(&prng, i + 1);
        items[i] = items[other];
        items[other] = i;
    }
    uint32_t item = items[index];
    free(items);
    return item;
}

/* On a circle of the kinds, a pair is a first kind and a distance. A seed has
 * one first kind and the distances 2d and 2d + 1, so a cycle has each pair
 * once. With an odd number of kinds, the distance 0 comes twice. */
void composer_order_kinds(uint64_t support, uint64_t seed,
                          uint32_t kinds[COMPOSE_FAULTS])
{
    uint32_t n_kinds = compose_n_kinds(support);
    uint64_t cycle = compose_cycle(n_kinds);
    struct sim_prng prng = sim_prng_stream(
        (seed - 1) / cycle, SIM_STREAM_SCENARIO, STREAM_ORDER, 0);
    struct sim_prng circle = {.state = sim_prng_next(&prng)};
    uint32_t number = shuffled(prng, cycle, (seed - 1) % cycle);
    uint32_t position = number % n_kinds;
    for (uint32_t i = 0; i < COMPOSE_FAULTS; i++) {
        kinds[i] = shuffled(circle, n_kinds, position);
        position = (position + number / n_kinds * 2 + i) % n_kinds;
    }
}
