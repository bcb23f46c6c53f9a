#undef NDEBUG
#include "tools/command/compose/compose.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/faults/asks.h"
#include "sim/node/traits.h"
#include "sim/random/prng.h"
#include "tools/command/compose/tables.h"

/* The first fault begins when a leader has served some commands. Nodes that
 * hide their state cannot be made to campaign at once. */
#define FIRST_FAULT_MS 300u
#define FIRST_FAULT_BY_ANSWERS_MS 800u

/* The next fault begins this long after the one before. */
#define MIN_WINDOW_MS 200u
#define MAX_WINDOW_MS 900u

#define GROWTH_STEPS 4u

/* The time that compose_rotation needs, besides its wait for progress. */
#define ROTATION_MS 900u

/* The objects of the composer's random streams. */
enum { STREAM_ORDER = 0x636f6d70, STREAM_ROWS };

struct composer {
    uint64_t support;
    struct sim_prng prng;
    uint64_t now_ms; /* The start of the next fault's window. */
    bool changes_members;
    struct sim_text description, faults, nemeses;
};

/* --- tables --------------------------------------------------------------- */

uint64_t compose_support(const struct sim_node_type *type, uint64_t max_nodes)
{
    struct sim_traits traits = sim_traits_of(type);
    bool is_steady = (type->assumes & SIM_ASSUMES_STEADY_CLOCKS) != 0;
    return type->features | (traits.hides_commits ? 0 : COMPOSE_STATE) |
           (is_steady ? 0 : COMPOSE_DRIFT) |
           (max_nodes == 0 || max_nodes >= 5 ? COMPOSE_FIVE : 0) |
           (traits.serves_reads ? COMPOSE_READS : 0);
}

static const struct compose_row *row_at(const struct compose_table *table,
                                        size_t index)
{
    return (const void *)((const char *)table->rows + index * table->size);
}

/* Returns 0 for a row that the node does not support. */
static uint32_t weight_of(const struct compose_row *row, uint64_t support)
{
    return (row->needs & ~support) != 0 ? 0 : row->weight > 0 ? row->weight : 1;
}

static uint32_t total_weight(const struct compose_table *table,
                             uint64_t support)
{
    uint32_t total = 0;
    for (size_t i = 0; i < table->count; i++) {
        total += weight_of(row_at(table, i), support);
    }
    return total;
}

/* Returns the row that covers `point`, which is below the total weight. */
static const void *row_covering(const struct compose_table *table,
                                uint64_t support, uint64_t point)
{
    for (size_t i = 0;; i++) {
        assert(i < table->count);
        uint32_t weight = weight_of(row_at(table, i), support);
        if (point < weight) {
            return row_at(table, i);
        }
        point -= weight;
    }
}

static const void *draw_row(struct composer *composer,
                            const struct compose_table *table)
{
    uint32_t total = total_weight(table, composer->support);
    return row_covering(table, composer->support,
                        sim_prng_below(&composer->prng, total));
}

/* --- the order of the kinds ----------------------------------------------- */

uint32_t compose_n_kinds(uint64_t support)
{
    return total_weight(&compose_faults, support); /* Each has the weight 1. */
}

uint64_t compose_cycle(uint64_t support)
{
    uint64_t n_kinds = compose_n_kinds(support);
    return n_kinds * ((n_kinds + 1) / 2);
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
void compose_kinds(uint64_t support, uint64_t seed,
                   uint32_t kinds[COMPOSE_FAULTS])
{
    uint32_t n_kinds = compose_n_kinds(support);
    uint64_t cycle = compose_cycle(support);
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

/* --- faults --------------------------------------------------------------- */

/* What the placeholders of an action stand for. */
struct compose_aim {
    const struct compose_row *target, *links;
    uint64_t strength_ms;
};

static void add_action(struct sim_text *text, const char *action,
                       const struct compose_aim *aim)
{
    for (const char *at = action; *at != '\0'; at++) {
        if (*at != '$') {
            sim_text_add(text, "%c", *at);
        } else if (*++at == 'T') {
            sim_text_add(text, "\"%" PRIu64 "ms\"", aim->strength_ms);
        } else {
            assert(*at == 'N' || *at == 'L');
            sim_text_put(text, (*at == 'N' ? aim->target : aim->links)->json);
        }
    }
}

/* Adds a fault to the script. It has no "for" if `for_ms` is 0. */
static void add_fault_at(struct composer *composer, uint64_t at_ms,
                         const char *action, const struct compose_aim *aim,
                         uint64_t for_ms)
{
    struct sim_text *faults = &composer->faults;
    sim_text_add(faults, "%s{\"at\": \"%" PRIu64 "ms\", ",
                 faults->size > 0 ? ", " : "", at_ms);
    add_action(faults, action, aim);
    if (for_ms > 0) {
        sim_text_add(faults, ", \"for\": \"%" PRIu64 "ms\"", for_ms);
    }
    sim_text_put(faults, ", \"optional\": true}");
}

/* Adds a nemesis with these members and this window, and leaves it open. */
static void open_nemesis(struct composer *composer, const char *members,
                         uint64_t from_ms, uint64_t until_ms)
{
    sim_text_add(
        &composer->nemeses,
        "%s{%s, \"from\": \"%" PRIu64 "ms\", \"until\": \"%" PRIu64 "ms\"",
        composer->nemeses.size > 0 ? ", " : "", members, from_ms, until_ms);
}

static void start_at_time(struct composer *composer,
                          const struct compose_fault *fault,
                          struct compose_aim aim, uint64_t window_ms)
{
    struct sim_prng *prng = &composer->prng;
    bool grows = fault->span == COMPOSE_GROWS;
    uint64_t n_steps = grows ? sim_prng_between(prng, 1, GROWTH_STEPS) : 1;
    uint64_t most_ms = aim.strength_ms;
    uint64_t for_ms = sim_prng_between(prng, window_ms / 4, window_ms * 3 / 2);
    if (fault->span == COMPOSE_INSTANT || grows ||
        (fault->span == COMPOSE_LINGERS && sim_prng_below(prng, 2) == 0)) {
        for_ms = 0;
    }
    for (uint64_t i = 0; i < n_steps; i++) {
        aim.strength_ms = most_ms * (i + 1) / n_steps;
        add_fault_at(composer, composer->now_ms + window_ms * i / n_steps,
                     fault->row.json, &aim, for_ms);
    }
}

static void start_at_events(struct composer *composer,
                            const struct compose_fault *fault,
                            const struct compose_start *start,
                            const struct compose_aim *aim, uint64_t window_ms)
{
    struct sim_text *nemeses = &composer->nemeses;
    if (start->provocation != NULL) {
        add_fault_at(composer, composer->now_ms, start->provocation, aim,
                     start->provocation_ms);
        composer->now_ms += start->precedes ? start->provocation_ms - 1 : 0;
    }
    open_nemesis(composer, start->row.json, composer->now_ms,
                 composer->now_ms + window_ms);
    sim_text_put(nemeses, ", ");
    add_action(nemeses, fault->row.json, aim);
    sim_text_put(nemeses, fault->span == COMPOSE_INSTANT
                              ? "}"
                              : ", \"for\": \"1ms..500ms\"}");
}

static void add_words(struct sim_text *text, const char *words)
{
    sim_text_add(text, "%s%s", words[0] != '\0' ? " " : "", words);
}

static void add_fault(struct composer *composer, uint32_t kind)
{
    const struct compose_fault *fault =
        row_covering(&compose_faults, composer->support, kind);
    const struct compose_start *start = draw_row(composer, &compose_starts);
    bool is_timed = start->row.json == NULL;
    struct compose_aim aim;
    aim.target = draw_row(composer,
                          is_timed ? &compose_targets : &compose_event_targets);
    aim.links =
        draw_row(composer, is_timed ? &compose_links : &compose_event_links);
    aim.strength_ms = compose_strengths_ms[sim_prng_below(&composer->prng,
                                                          COMPOSE_STRENGTHS)];
    uint64_t window_ms =
        sim_prng_between(&composer->prng, MIN_WINDOW_MS, MAX_WINDOW_MS);
    if (is_timed) {
        start_at_time(composer, fault, aim, window_ms);
    } else {
        start_at_events(composer, fault, start, &aim, window_ms);
    }
    composer->now_ms += window_ms;
    composer->changes_members |= (fault->row.needs & SIM_FEATURE_MEMBERS) != 0;
    struct sim_text *words = &composer->description;
    add_words(words, fault->row.name);
    add_words(words, strstr(fault->row.json, "$N") != NULL   ? aim.target->name
                     : strstr(fault->row.json, "$L") != NULL ? aim.links->name
                                                             : "");
    add_words(words, start->row.name);
    sim_text_put(words, ", then");
}

/* --- the scenario --------------------------------------------------------- */

/* Adds the ending, and returns whether faults stay after the duration. */
static bool add_ending(struct composer *composer,
                       const struct compose_ending *ending, uint32_t n_nodes)
{
    const uint64_t rotation_needs = COMPOSE_STATE | COMPOSE_READS;
    bool rotates = !ending->is_for_good && n_nodes == 3 &&
                   (rotation_needs & ~composer->support) == 0;
    add_fault_at(composer, composer->now_ms, "\"heal\": \"all\"", NULL, 0);
    if (ending->row.json != NULL) {
        add_fault_at(composer, composer->now_ms, ending->row.json, NULL, 0);
    }
    add_words(&composer->description, ending->row.name);
    if (rotates) {
        sim_text_add(&composer->faults, ", %s", compose_rotation);
        sim_text_put(&composer->description, ", and each node leads");
    }
    composer->now_ms += rotates ? ROTATION_MS : 1;
    return ending->is_for_good || rotates;
}

static uint32_t draw_n_nodes(struct composer *composer)
{
    bool is_large = (composer->support & COMPOSE_FIVE) != 0 &&
                    sim_prng_below(&composer->prng, 4) == 0;
    return is_large ? 5 : composer->changes_members ? 4 : 3;
}

/* The settings of a node that takes them. The run's seed draws these. */
static const char settings[] =
    "\"raft\": {\"pre_vote\": {\"one_of\": [true, true, false]}, "
    "\"check_quorum\": {\"one_of\": [true, false]}, "
    "\"max_entries_per_message\": {\"one_of\": [1, 2, 64, 64]}}, "
    "\"snapshots\": {\"every\": {\"one_of\": [0, 5, 20]}}, "
    "\"host\": {\"preempts\": {\"one_of\": [true, false]}}";

char *compose_scenario(uint64_t support, uint64_t seed)
{
    bool shows_state = (support & COMPOSE_STATE) != 0;
    struct composer composer = {
        support, sim_prng_stream(seed, SIM_STREAM_SCENARIO, STREAM_ROWS, 0),
        .now_ms = shows_state ? FIRST_FAULT_MS : FIRST_FAULT_BY_ANSWERS_MS};
    const struct compose_row *workload =
        draw_row(&composer, &compose_workloads);
    const struct compose_ending *ending = draw_row(&composer, &compose_endings);
    uint32_t kinds[COMPOSE_FAULTS];
    const struct compose_background *background =
        draw_row(&composer, &compose_backgrounds);
    uint64_t first_ms = composer.now_ms;
    sim_text_add(&composer.description, "%s%s:", workload->name,
                 background->row.name);
    if (shows_state) {
        add_fault_at(&composer, 0, "\"expire_timer\": 1", NULL, 0);
    }
    compose_kinds(support, seed, kinds);
    for (uint32_t i = 0; i < COMPOSE_FAULTS; i++) {
        add_fault(&composer, kinds[i]);
    }
    uint64_t stop_ms = composer.now_ms;
    for (size_t i = 0; i < 2 && background->nemeses[i] != NULL; i++) {
        open_nemesis(&composer, background->nemeses[i], first_ms, stop_ms);
        sim_text_put(&composer.nemeses, "}");
    }
    uint32_t n_nodes = draw_n_nodes(&composer);
    bool faults_stay = add_ending(&composer, ending, n_nodes);

    struct sim_text text = {0};
    sim_text_add(&text,
                 "{\"description\": \"%s.\", \"seed\": \"%" PRIu64
                 "\", \"nodes\": %" PRIu32 ", %s\"duration\": \"%" PRIu64
                 "ms\", %s, \"disk\": %s, ",
                 composer.description.bytes, seed, n_nodes,
                 composer.changes_members ? "\"members\": [1, 2, 3], " : "",
                 composer.now_ms, settings,
                 ending->disk != NULL ? ending->disk : "{}");
    sim_text_add(&text, "\"workload\": {%s, \"timeout\": \"100ms\"",
                 workload->json);
    if (!ending->is_for_good) {
        sim_text_add(&text, ", \"stop\": \"%" PRIu64 "ms\"", stop_ms);
    }
    sim_text_add(&text,
                 "}, \"faults\": [%s], \"nemeses\": [%s], \"expect\": "
                 "{\"despite_faults\": %s, \"progress_within\": \"60s\", "
                 "\"keeps_promises\": true}}",
                 composer.faults.bytes,
                 composer.nemeses.size > 0 ? composer.nemeses.bytes : "",
                 faults_stay ? "true" : "false");
    free(composer.description.bytes);
    free(composer.faults.bytes);
    free(composer.nemeses.bytes);
    return text.bytes;
}
