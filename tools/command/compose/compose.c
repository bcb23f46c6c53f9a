#include "tools/command/compose/compose.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/node/traits.h"
#include "sim/random/prng.h"
#include "tools/command/compose/tables.h"
#include "tools/command/program/program.h"

/* The first fault begins when a leader has served some commands. Nodes that
 * hide their state cannot be made to campaign at once. */
#define FIRST_FAULT_MS 200u
#define FIRST_FAULT_WITHOUT_STATE_MS 600u

/* The next fault begins this long after the one before. */
#define MIN_WINDOW_MS 150u
#define MAX_WINDOW_MS 850u

/* A strength grows in steps that no timeout notices. */
#define GROWTH_MS 100u
#define GROWTH_STEPS 7u

/* What an instant fault starts, such as an election or a transfer, is over
 * within a few round trips. So the next fault mostly begins within this time.
 */
#define MAX_SHORT_WINDOW_MS 12u

/* Faults at events go on for so long after all else has healed, because that is
 * when nodes catch up. */
#define AFTERMATH_MS 300u

/* The time that compose_rotation needs, besides its wait for progress. */
#define ROTATION_MS 900u

/* The objects of the composer's random streams. */
enum { STREAM_ORDER = 0x636f6d70, STREAM_ROWS, STREAM_WORKLOADS };

_Static_assert(COMPOSE_KINDS <= COMPOSE_MAX_KINDS, "too many kinds");

struct composer {
    uint64_t support;
    struct sim_prng prng;
    const struct compose_fault *sequence[COMPOSE_FAULTS];
    uint64_t starts_ms[COMPOSE_FAULTS], ending_ms;
    bool changes_members;
    struct sim_text script, nemeses;
    uint32_t n_steps, n_nemeses; /* Their lengths. */
    struct composition result;
};

/* --- tables --------------------------------------------------------------- */

uint64_t compose_support(const struct sim_node_type *type)
{
    uint64_t max_nodes = program_limits(type).max_nodes;
    struct sim_traits traits = sim_traits_of(type);
    bool is_steady = (type->assumes & SIM_ASSUMES_STEADY_CLOCKS) != 0;
    bool has_reads =
        traits.serves_reads || (type->features & SIM_FEATURE_READS) != 0;

    return type->features | (traits.makes_calls ? COMPOSE_TIME_OF_DAY : 0) |
           (traits.hides_commits ? 0 : COMPOSE_STATE | COMPOSE_LARGE) |
           (is_steady ? 0 : COMPOSE_DRIFT) |
           (max_nodes == 0 || max_nodes >= 5 ? COMPOSE_FIVE_NODES : 0) |
           (has_reads ? COMPOSE_READS : 0);
}

static const struct compose_row *row_at(const struct compose_table *table,
                                        size_t index)
{
    return (const void *)((const char *)table->rows + index * table->size);
}

static bool is_supported(const struct compose_row *row, uint64_t support)
{
    return (row->needs & ~support) == 0;
}

/* Returns 0 for a row that is not supported. */
static uint32_t weight_of(const struct compose_row *row, uint64_t support)
{
    return is_supported(row, support) ? row->weight : 0;
}

static uint32_t total_weight(const struct compose_table *table,
                             uint64_t support)
{
    uint32_t total = 0;
    for (size_t i = 0; i < table->count; i++) {
        total += weight_of(row_at(table, i), support);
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

/* Returns a bit for each kind that has a supported row. */
static uint32_t supported_kinds(uint64_t support)
{
    const struct compose_fault *faults = compose_faults.rows;
    uint32_t kinds = 0;
    for (size_t i = 0; i < compose_faults.count; i++) {
        kinds |= (uint32_t)is_supported(&faults[i].row, support)
                 << faults[i].kind;
    }
    return kinds;
}

uint32_t compose_n_kinds(uint64_t support)
{
    return (uint32_t)__builtin_popcount(supported_kinds(support));
}

/* Draws one of the supported rows of a kind, all with the same chance. */
static const struct compose_fault *draw_of_kind(struct composer *composer,
                                                uint32_t number)
{
    const struct compose_fault *faults = compose_faults.rows;
    const struct compose_fault *drawn = NULL;
    uint32_t kinds = supported_kinds(composer->support);
    uint64_t count = 0;
    for (size_t i = 0; i < compose_faults.count; i++) {
        uint32_t earlier = kinds & ((UINT32_C(1) << faults[i].kind) - 1);
        if ((uint32_t)__builtin_popcount(earlier) == number &&
            is_supported(&faults[i].row, composer->support) &&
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
static void order_kinds(uint64_t support, uint64_t seed,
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

/* The workloads are dealt like cards, so that a few runs have all of them. */
static const struct compose_workload *deal_workload(uint64_t support,
                                                    uint64_t seed)
{
    uint32_t deck = total_weight(&compose_workloads, support);
    struct sim_prng prng = sim_prng_stream(
        (seed - 1) / deck, SIM_STREAM_SCENARIO, STREAM_WORKLOADS, 0);
    return row_covering(&compose_workloads, support,
                        shuffled(prng, deck, (seed - 1) % deck));
}

/* --- faults --------------------------------------------------------------- */

/* A fault, and what the placeholders of its action stand for. */
struct aimed_fault {
    const struct compose_fault *fault;
    const struct compose_row *target, *links;
    uint64_t strength_ms;
};

static struct aimed_fault aim(struct composer *composer,
                              const struct compose_fault *fault, bool has_it)
{
    struct aimed_fault aimed = {.fault = fault};
    aimed.target =
        draw_row(composer, has_it ? &compose_event_targets : &compose_targets);
    aimed.links =
        draw_row(composer, has_it ? &compose_event_links : &compose_links);
    aimed.strength_ms =
        compose_delays_ms[sim_prng_below(&composer->prng, COMPOSE_N_DELAYS)];
    composer->changes_members |= (fault->row.needs & SIM_FEATURE_MEMBERS) != 0;
    return aimed;
}

/* Adds a part for the step or the nemesis that is written next. */
static struct sim_text add_part(struct composer *composer, bool is_nemesis)
{
    struct composition *result = &composer->result;
    assert(result->n_parts < COMPOSE_MAX_PARTS);
    struct compose_part *part = &result->parts[result->n_parts++];
    part->is_nemesis = is_nemesis;
    part->index = is_nemesis ? composer->n_nemeses : composer->n_steps;
    return sim_text_in(part->name, sizeof part->name);
}

static void add_name(struct sim_text *name, const struct aimed_fault *aimed)
{
    const struct compose_row *row = &aimed->fault->row;
    sim_text_put(name, row->name);
    if (strstr(row->json, "$N") != NULL) {
        sim_text_add(name, " %s", aimed->target->name);
    } else if (strstr(row->json, "$L") != NULL) {
        sim_text_add(name, " %s", aimed->links->name);
    }
}

static void add_action(struct sim_text *text, const struct aimed_fault *aimed)
{
    for (const char *at = aimed->fault->row.json; *at != '\0'; at++) {
        if (*at != '$') {
            sim_text_add(text, "%c", *at);
        } else if (*++at == 'T') {
            sim_text_add(text, "'%" PRIu64 "ms'", aimed->strength_ms);
        } else {
            assert(*at == 'N' || *at == 'L');
            sim_text_put(text,
                         (*at == 'N' ? aimed->target : aimed->links)->json);
        }
    }
}

/* Adds a step to the script. Its members are formatted as by printf(). */
__attribute__((format(printf, 2, 3))) static void
add_step(struct composer *composer, const char *members, ...)
{
    va_list values;
    va_start(values, members);
    sim_text_add(&composer->script, "%s{'optional': true, ",
                 composer->n_steps++ > 0 ? ", " : "");
    sim_text_add_list(&composer->script, members, values);
    sim_text_put(&composer->script, "}");
    va_end(values);
}

static void add_step_at(struct composer *composer, uint64_t at_ms,
                        const char *action)
{
    add_step(composer, "'at': '%" PRIu64 "ms', %s", at_ms, action);
}

/* Adds a fault that lasts until `end_ms`, unless it is instant. */
static void start_at_time(struct composer *composer,
                          const struct compose_fault *fault, uint64_t start_ms,
                          uint64_t end_ms)
{
    struct aimed_fault aimed = aim(composer, fault, false);
    struct sim_text name = add_part(composer, false);
    bool grows = fault->span == COMPOSE_GROWS;
    add_name(&name, &aimed);
    for (uint64_t i = 0; i < (grows ? GROWTH_STEPS : 1); i++) {
        uint64_t at_ms = start_ms + i * GROWTH_MS;
        if (at_ms >= end_ms) {
            break;
        }
        aimed.strength_ms = grows ? (i + 1) * GROWTH_MS : aimed.strength_ms;
        struct sim_text action = {0};
        add_action(&action, &aimed);
        if (fault->span != COMPOSE_INSTANT) {
            sim_text_add(&action, ", 'for': '%" PRIu64 "ms'", end_ms - at_ms);
        }
        add_step_at(composer, at_ms, action.bytes);
        free(action.bytes);
    }
}

/* Draws a fault for an event: mostly of its usual kind, and otherwise any. */
static const struct compose_fault *
draw_for_event(struct composer *composer, const struct compose_event *event)
{
    bool is_usual = sim_prng_below(&composer->prng, 4) > 0;
    for (;;) {
        const struct compose_fault *fault = draw_row(composer, &compose_faults);
        if (!is_usual || fault->kind == event->usual_kind) {
            return fault;
        }
    }
}

static void start_at_event(struct composer *composer,
                           const struct compose_event *event, uint64_t until_ms)
{
    struct sim_text *nemeses = &composer->nemeses;
    struct aimed_fault aimed =
        aim(composer, draw_for_event(composer, event), true);
    /* Without state, answers have to show first that the cluster works. */
    uint64_t from_ms = (composer->support & COMPOSE_STATE) != 0
                           ? 0
                           : FIRST_FAULT_WITHOUT_STATE_MS;
    struct sim_text name = add_part(composer, true);
    add_name(&name, &aimed);
    sim_text_add(&name, " %s", event->row.name);
    composer->n_nemeses++;
    sim_text_add(nemeses,
                 "{%s, 'from': '%" PRIu64 "ms', 'until': '%" PRIu64 "ms', ",
                 event->row.json, from_ms, until_ms);
    add_action(nemeses, &aimed);
    if (aimed.fault->span != COMPOSE_INSTANT) {
        sim_text_add(nemeses, ", 'for': %s", event->duration);
    }
    sim_text_put(nemeses, "}, ");
}

static void add_events(struct composer *composer, uint64_t until_ms)
{
    for (size_t i = 0; i < compose_events.count; i++) {
        const struct compose_event *event =
            (const void *)row_at(&compose_events, i);
        if (is_supported(&event->row, composer->support) &&
            sim_prng_below(&composer->prng, 100) < event->row.weight) {
            start_at_event(composer, event, until_ms);
        }
    }
    sim_text_put(&composer->nemeses, compose_probes);
}

/* --- the scenario --------------------------------------------------------- */

static void draw_sequence(struct composer *composer, uint64_t first_ms)
{
    struct sim_prng *prng = &composer->prng;
    composer->ending_ms = first_ms;
    for (uint32_t i = 0; i < COMPOSE_FAULTS; i++) {
        composer->sequence[i] =
            draw_of_kind(composer, composer->result.kinds[i]);
        composer->starts_ms[i] = composer->ending_ms;
        bool is_short = composer->sequence[i]->span == COMPOSE_INSTANT &&
                        i + 1 < COMPOSE_FAULTS && sim_prng_below(prng, 3) > 0;
        composer->ending_ms +=
            is_short ? sim_prng_between(prng, 1, MAX_SHORT_WINDOW_MS)
                     : sim_prng_between(prng, MIN_WINDOW_MS, MAX_WINDOW_MS);
    }
}

/* Adds the steps of the ending, and returns the one that its name is about. */
static uint32_t add_ending(struct composer *composer,
                           const struct compose_ending *ending, bool rotates)
{
    const char *step = ending->row.json;
    if (ending->is_permanent) { /* The crash may have to wait for a leader. */
        add_step_at(composer, composer->ending_ms, step);
        add_step(composer, "'after': '0s', 'heal': 'network'");
        return 0;
    }
    add_step_at(composer, composer->ending_ms, "'heal': 'all'");
    if (ending->has_trigger) {
        add_step(composer, "%s", step);
    } else if (step != NULL) {
        add_step_at(composer, composer->ending_ms, step);
    }
    uint32_t index = composer->n_steps - 1;
    for (size_t i = 0; rotates && compose_rotation[i] != NULL; i++) {
        add_step(composer, "%s", compose_rotation[i]);
    }
    return index;
}

static void add_prelude(struct composer *composer,
                        const struct compose_prelude *prelude,
                        uint64_t start_ms)
{
    size_t count = sizeof prelude->faults / sizeof *prelude->faults;
    for (size_t i = 0; i < count && prelude->faults[i].fault.row.name; i++) {
        const struct compose_timed_fault *timed = &prelude->faults[i];
        start_at_time(composer, &timed->fault, start_ms + timed->start_ms,
                      start_ms + timed->end_ms);
    }
    composer->support |= prelude->aim;
}

/* A step that has to wait for its node may come after the ending, so even one
 * that lingers has its own end. */
static void add_sequence(struct composer *composer)
{
    struct sim_prng *prng = &composer->prng;
    composer->result.sequence = composer->result.n_parts;
    for (uint32_t i = 0; i < COMPOSE_FAULTS; i++) {
        const struct compose_fault *fault = composer->sequence[i];
        uint64_t start_ms = composer->starts_ms[i];
        uint64_t window_ms =
            (i + 1 < COMPOSE_FAULTS ? composer->starts_ms[i + 1]
                                    : composer->ending_ms) -
            start_ms;
        uint64_t for_ms =
            sim_prng_between(prng, window_ms / 4, window_ms * 3 / 2);
        bool lasts_to_ending =
            fault->span == COMPOSE_GROWS ||
            (fault->span == COMPOSE_MAY_LAST && sim_prng_below(prng, 3) > 0);
        start_at_time(composer, fault, start_ms,
                      lasts_to_ending ? composer->ending_ms
                                      : start_ms + for_ms);
    }
}

/* Adds a part for a step that is written already. */
static void name_step(struct composer *composer, uint32_t index,
                      const char *text)
{
    struct sim_text name = add_part(composer, false);
    sim_text_put(&name, text);
    composer->result.parts[composer->result.n_parts - 1].index = index;
}

/* A step that never happens, such as a request that is rejected, blocks the
 * steps below it that have no "at". So the ending stands first in the script.
 */
static void add_script(struct composer *composer,
                       const struct compose_ending *ending, bool rotates)
{
    const struct compose_prelude *prelude =
        draw_row(composer, &compose_preludes);
    bool shows_state = (composer->support & COMPOSE_STATE) != 0;
    uint64_t first_ms =
        shows_state ? FIRST_FAULT_MS : FIRST_FAULT_WITHOUT_STATE_MS;
    draw_sequence(composer, first_ms + prelude->faults[0].end_ms);
    uint32_t ending_index = add_ending(composer, ending, rotates);
    if (shows_state) {
        add_step_at(composer, 0, "'expire_timer': 1");
    }
    add_prelude(composer, prelude, first_ms);
    add_sequence(composer);
    name_step(composer, ending_index, ending->row.name);
    if (rotates) {
        name_step(composer, ending_index + 1, "leaders take turns");
    }
}

/* Nodes that hide their state all begin as voters, so none is a stranger. */
static void add_cluster(struct composer *composer, struct sim_text *text)
{
    bool has_non_member =
        composer->changes_members && (composer->support & COMPOSE_STATE) != 0;
    const struct compose_size *size = draw_row(composer, &compose_sizes);
    sim_text_add(text, "'nodes': %" PRIu32 ", %s",
                 has_non_member && size->nodes == 3 ? 4 : size->nodes,
                 has_non_member ? "'members': [1, 2, 3], " : "");
}

static char *write_scenario(struct composer *composer, uint64_t seed,
                            const struct compose_workload *workload,
                            const struct compose_ending *ending, bool rotates)
{
    const struct sim_struck all = {UINT64_MAX, UINT64_MAX};
    char *faults = compose_name_faults(&composer->result, all);
    struct sim_text text = {0};
    sim_text_add(&text, "{'description': '%s: %s.', 'seed': '%" PRIu64 "', ",
                 workload->row.name, faults, seed);
    free(faults);
    add_cluster(composer, &text);
    sim_text_add(&text, "'duration': '%" PRIu64 "ms', %s%s}, ",
                 composer->ending_ms + (rotates ? ROTATION_MS : AFTERMATH_MS),
                 compose_settings,
                 ending->loses_unsynced
                     ? ", 'loses_unsynced': true, 'fsync_keeps_names': true"
                     : "");
    sim_text_add(&text,
                 "'snapshots': {'every': {'one_of': [%s]}, 'keep': {'one_of': "
                 "[0, 0, 2]}}, "
                 "'workload': {%s, 'full_size': true, 'timeout': '100ms'",
                 workload->snapshots_every, workload->row.json);
    if (!ending->is_permanent) {
        sim_text_add(&text, ", 'stop': '%" PRIu64 "ms'", composer->ending_ms);
    }
    sim_text_add(&text,
                 "}, 'faults': [%s], 'nemeses': [%s], 'expect': "
                 "{'despite_faults': %s, 'progress_within': '60s', "
                 "'keeps_promises': true}}",
                 composer->script.bytes, composer->nemeses.bytes,
                 ending->is_permanent || rotates ? "true" : "false");
    for (char *at = text.bytes; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    return text.bytes;
}

struct composition composition_new(uint64_t support, uint64_t seed)
{
    struct composer composer = {
        .support = support & ~COMPOSE_AIMS,
        .prng = sim_prng_stream(seed, SIM_STREAM_SCENARIO, STREAM_ROWS, 0)};
    order_kinds(support, seed, composer.result.kinds);
    const struct compose_workload *workload =
        deal_workload(composer.support, seed);
    composer.support |= workload->aim;
    const struct compose_ending *ending = draw_row(&composer, &compose_endings);
    bool rotates = !ending->is_permanent && workload->aim != COMPOSE_FOR_READS;
    add_script(&composer, ending, rotates);
    add_events(&composer,
               composer.ending_ms + (ending->is_permanent ? 0 : AFTERMATH_MS));
    composer.result.scenario =
        write_scenario(&composer, seed, workload, ending, rotates);
    free(composer.script.bytes);
    free(composer.nemeses.bytes);
    return composer.result;
}

/* --- what came of it ------------------------------------------------------ */

bool compose_has_struck(const struct compose_part *part,
                        struct sim_struck struck)
{
    assert(part->index < 64);
    return ((part->is_nemesis ? struck.nemeses : struck.steps) >> part->index &
            1) != 0;
}

char *compose_name_faults(const struct composition *composition,
                          struct sim_struck struck)
{
    struct sim_text text = {0};
    const struct compose_part *last = NULL;
    for (uint32_t i = 0; i < composition->n_parts; i++) {
        const struct compose_part *part = &composition->parts[i];
        if (!compose_has_struck(part, struck)) {
            continue;
        }
        if (last != NULL) {
            sim_text_put(&text, !part->is_nemesis  ? ", then "
                                : last->is_nemesis ? ", "
                                                   : "; meanwhile ");
        }
        sim_text_put(&text, part->name);
        last = part;
    }
    return text.bytes;
}
