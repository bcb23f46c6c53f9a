#include "tools/command/search/compose/covering.h"

#include <assert.h>
#include <stdbool.h>
#include <string.h>

#include "sim/engine/random/prng.h"
#include "tools/command/search/compose/tables.h"

#define NUMBER_BITS 6u /* A value's number has so many bits. */
#define BIT(number) (UINT64_C(1) << (number))

#define CANDIDATES 3u /* The draws of which each seed takes the best. */

/* A value with the weight 0 is this much rarer than one with the weight 1. */
#define WEIGHT_SCALE 8u

#define STREAM_COVERING 0x636f7672u

/* The choices of one round of seeds, which are made in their order. */
struct round {
    uint64_t support, number;
    struct sim_prng prng;
    uint64_t partners[COVERING_MAX_VALUES];
    uint64_t costly; /* The numbers of values whose runs take long. */
    /* Bit b of pairs[a], and bit c of triples[a][b], for a < b < c. */
    uint64_t pairs[COVERING_MAX_VALUES];
    uint64_t triples[COVERING_MAX_VALUES][COVERING_MAX_VALUES];
    /* By the value of COMPOSE_STAY: how far the search for a missing pair, and
     * for a missing triple, has come. */
    uint32_t cursors[2][2];
    uint32_t order; /* Selects the order in which those searches go. */
    struct compose_choice choices[COVERING_ROUND];
    uint32_t n_choices;
};

/* --- values --------------------------------------------------------------- */

static const struct compose_table *table_of(enum compose_dimension dimension)
{
    static const struct compose_table *const tables[COMPOSE_DIMENSIONS] = {
        [COMPOSE_LOAD] = &compose_workloads,
        [COMPOSE_STATE_OF_LOGS] = &compose_preludes,
        [COMPOSE_EVENT] = &compose_events,
        [COMPOSE_TARGET] = &compose_focus_targets};
    return tables[dimension];
}

static uint32_t size_of(enum compose_dimension dimension)
{
    if (table_of(dimension) != NULL) {
        return (uint32_t)table_of(dimension)->count;
    }
    return dimension == COMPOSE_FAULT ? COMPOSE_KINDS : 2;
}

uint32_t covering_number(enum compose_dimension dimension, uint32_t value)
{
    for (uint32_t earlier = 0; earlier < dimension; earlier++) {
        value += size_of((enum compose_dimension)earlier);
    }
    return value;
}

struct value {
    enum compose_dimension dimension; /* COMPOSE_DIMENSIONS if there is none. */
    uint32_t index;
};

static struct value value_of(uint32_t number)
{
    struct value value = {COMPOSE_STAY, number};
    while (value.dimension < COMPOSE_DIMENSIONS &&
           value.index >= size_of(value.dimension)) {
        value.index -= size_of(value.dimension++);
    }
    return value;
}

static const void *row_of(struct value value)
{
    return compose_row_at(table_of(value.dimension), value.index);
}

/* Returns whether a fault of the kind fits the target, or any for NULL. */
static bool has_fault(uint64_t support, uint32_t kind,
                      const struct compose_row *target)
{
    const struct compose_fault *faults = compose_faults.rows;
    for (size_t i = 0; i < compose_faults.count; i++) {
        if (faults[i].kind == kind &&
            compose_is_supported(&faults[i].row, support) &&
            (target == NULL || compose_fits_target(&faults[i], target))) {
            return true;
        }
    }
    return false;
}

static bool is_supported(uint64_t support, struct value value)
{
    if (value.dimension == COMPOSE_FAULT) {
        return has_fault(support, value.index, NULL);
    }
    return value.dimension == COMPOSE_STAY ||
           (value.dimension < COMPOSE_DIMENSIONS &&
            compose_is_supported(row_of(value), support | COMPOSE_AIMS));
}

/* Returns whether two values can happen in one run that a correct Raft
 * survives. `a` is of an earlier dimension than `b`. */
static bool is_lawful(uint64_t support, struct value a, struct value b)
{
    bool stays = a.dimension == COMPOSE_STAY && a.index == 1;
    if (b.dimension == COMPOSE_FAULT) {
        return !stays || (COMPOSE_KINDS_THAT_STAY & BIT(b.index)) != 0;
    }
    if (a.dimension == COMPOSE_STATE_OF_LOGS && b.dimension == COMPOSE_EVENT) {
        const struct compose_prelude *prelude = row_of(a);
        const struct compose_event *event = row_of(b);
        return (event->logs & ~prelude->logs) == 0;
    }
    if (b.dimension != COMPOSE_TARGET) {
        return true;
    }
    const struct compose_row *target = row_of(b);
    if (a.dimension == COMPOSE_EVENT) {
        const struct compose_event *event = row_of(a);
        return event->row.data != NULL || !compose_is_about_event(target);
    }
    return a.dimension == COMPOSE_FAULT ? has_fault(support, a.index, target)
                                        : !stays || target->data != NULL;
}

uint64_t covering_partners(uint64_t support, uint32_t number)
{
    struct value own = value_of(number);
    uint64_t partners = 0;
    support &= ~COMPOSE_AIMS;
    if (!is_supported(support, own)) {
        return 0;
    }
    for (uint32_t i = 0; i < COVERING_MAX_VALUES; i++) {
        struct value other = value_of(i);
        if (other.dimension != own.dimension && is_supported(support, other) &&
            (i < number ? is_lawful(support, other, own)
                        : is_lawful(support, own, other))) {
            partners |= BIT(i);
        }
    }
    return partners;
}

/* --- one seed ------------------------------------------------------------- */

/* Returns how likely a value is if nothing forces it. It is unlikely if it does
 * not suit the aim of the workload. */
static uint32_t weight_of(struct value value, uint64_t aim)
{
    if (table_of(value.dimension) == NULL) {
        return 1;
    }
    const struct compose_row *row = row_of(value);
    bool suits = (row->needs & COMPOSE_AIMS & ~aim) == 0;
    return 1 + (suits ? WEIGHT_SCALE * row->weight : 0);
}

/* Draws the dimensions that the values in `given` leave open. Returns all. */
static uint64_t draw_others(struct round *round, uint64_t given)
{
    uint64_t possible = UINT64_MAX;
    uint64_t aim = 0;
    for (uint64_t rest = given; rest != 0; rest &= rest - 1) {
        uint32_t number = (uint32_t)__builtin_ctzll(rest);
        possible &= round->partners[number] | BIT(number);
    }

    uint32_t first = 0;
    for (enum compose_dimension each = 0; each < COMPOSE_DIMENSIONS; each++) {
        struct value drawn = {each, 0};
        uint32_t size = size_of(each);
        uint32_t total = 0;
        for (uint32_t i = 0; i < size; i++) {
            if ((possible & BIT(first + i)) != 0) {
                uint32_t weight = weight_of((struct value){each, i}, aim);
                total += weight;
                drawn.index = sim_prng_below(&round->prng, total) < weight
                                  ? i
                                  : drawn.index;
            }
        }
        assert(total > 0);
        given |= BIT(first + drawn.index);
        possible &= round->partners[first + drawn.index];
        if (each == COMPOSE_LOAD) {
            aim = ((const struct compose_workload *)row_of(drawn))->aim;
        }
        first += size;
    }
    return given;
}

/* Returns how much the values would add, and with `marks` adds that. */
static uint32_t count_new(struct round *round, uint64_t values, bool marks)
{
    uint32_t n_pairs = 0;
    uint32_t n_triples = 0;
    while (values != 0) {
        uint32_t a = (uint32_t)__builtin_ctzll(values);
        values &= values - 1;
        n_pairs += (uint32_t)__builtin_popcountll(values & ~round->pairs[a]);
        round->pairs[a] |= marks ? values : 0;
        for (uint64_t rest = values; rest != 0;) {
            uint64_t *seen = &round->triples[a][__builtin_ctzll(rest)];
            rest &= rest - 1;
            n_triples += (uint32_t)__builtin_popcountll(rest & ~*seen);
            *seen |= marks ? rest : 0;
        }
    }
    return n_pairs * COVERING_MAX_VALUES + n_triples;
}

/* Maps the numbers of so many bits one to one, in a scattered order. */
static uint32_t scatter(uint32_t number, uint32_t bits, uint32_t order)
{
    for (uint32_t i = 0; i < 3; i++) {
        number = (number * 0x9e3779b1u + (order >> 7 * i)) & ((1u << bits) - 1);
        number ^= number >> bits / 2;
    }
    return number;
}

/* Returns the values that `digits` lists, if they are in rising order, may meet
 * `stay` and each other, and have not met yet. Otherwise it returns 0. */
static uint64_t missing_values(const struct round *round, uint32_t digits,
                               uint32_t count, uint32_t stay)
{
    uint32_t a = digits % COVERING_MAX_VALUES;
    uint32_t b = digits / COVERING_MAX_VALUES % COVERING_MAX_VALUES;
    uint32_t c = count == 3 ? digits >> 2 * NUMBER_BITS : b;
    uint64_t values = BIT(a) | BIT(b) | BIT(c);
    if (a >= b || (count == 3 && b >= c) ||
        ((count == 3 ? round->triples[a][b] : round->pairs[a]) & BIT(c)) != 0) {
        return 0;
    }
    uint64_t possible = (round->partners[stay] | BIT(stay)) &
                        (round->partners[a] | BIT(a)) &
                        (round->partners[b] | BIT(b));
    return (values & ~possible) == 0 ? values : 0;
}

/* Returns the next `count` values that have not met, or 0 if there are none. It
 * goes through all twice, and leaves the costly ones to the second pass. */
static uint64_t find_missing(struct round *round, uint32_t count, uint32_t stay)
{
    uint32_t bits = count * NUMBER_BITS;
    uint32_t *cursor = &round->cursors[stay][count - 2];
    for (; *cursor < 2u << bits; ++*cursor) {
        uint64_t values = missing_values(
            round, scatter(*cursor & ((1u << bits) - 1), bits, round->order),
            count, stay);
        if (values != 0 &&
            ((values & round->costly) == 0 || *cursor >> bits > 0)) {
            return values;
        }
    }
    return 0;
}

/* In every other seed, the fault stays. Few kinds of fault can, so they would
 * otherwise meet each event too rarely. */
static void add_choice(struct round *round)
{
    uint32_t stay = round->n_choices % 2;
    if (round->n_choices % COVERING_BLOCK == 0) {
        memset(round->pairs, 0, sizeof round->pairs);
        round->cursors[0][0] = round->cursors[1][0] = 0;
    }
    uint64_t given = find_missing(round, 2, stay);
    given = (given != 0 ? given : find_missing(round, 3, stay)) | BIT(stay);

    uint64_t best = 0;
    uint32_t most = 0;
    for (uint32_t i = 0; i < CANDIDATES; i++) {
        uint64_t values = draw_others(round, given);
        bool adds_cost = (values & ~given & round->costly) != 0;
        uint32_t gain = adds_cost ? 0 : count_new(round, values, false);
        if (best == 0 || gain > most) {
            best = values;
            most = gain;
        }
    }
    count_new(round, best, true);

    struct compose_choice *choice = &round->choices[round->n_choices++];
    for (; best != 0; best &= best - 1) {
        struct value value = value_of((uint32_t)__builtin_ctzll(best));
        choice->values[value.dimension] = (uint8_t)value.index;
    }
}

static void begin_round(struct round *round, uint64_t support, uint64_t number)
{
    const struct compose_workload *workloads = compose_workloads.rows;
    assert(covering_number(COMPOSE_DIMENSIONS, 0) <= COVERING_MAX_VALUES);
    memset(round, 0, sizeof *round);
    round->support = support;
    round->number = number;
    round->prng =
        sim_prng_stream(number, SIM_STREAM_SCENARIO, STREAM_COVERING, 0);
    round->order = (uint32_t)sim_prng_next(&round->prng);
    for (uint32_t i = 0; i < COVERING_MAX_VALUES; i++) {
        round->partners[i] = covering_partners(support, i);
    }
    for (uint32_t i = 0; i < compose_workloads.count; i++) {
        round->costly |= workloads[i].row.weight == 0
                             ? BIT(covering_number(COMPOSE_LOAD, i))
                             : 0;
    }
}

/* The latest round is kept, because a choice depends on all earlier ones. */
struct compose_choice covering_choice(uint64_t support, uint64_t seed)
{
    static struct round round;
    uint64_t number = (seed - 1) / COVERING_ROUND;
    uint32_t index = (uint32_t)((seed - 1) % COVERING_ROUND);
    if (round.n_choices == 0 || round.support != support ||
        round.number != number) {
        begin_round(&round, support, number);
    }
    while (round.n_choices <= index) {
        add_choice(&round);
    }
    return round.choices[index];
}
