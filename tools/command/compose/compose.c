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
#include "tools/command/compose/covering.h"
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

/* The nodes get this long to catch up after the sequence. */
#define AFTERMATH_MS 300u

/* The time that compose_rotation needs, besides its wait for progress. */
#define ROTATION_MS 900u

/* The time that the event of a fault that stays has to happen in. */
#define FOCUS_MS 600u

/* An idle cluster is left alone for so long, and has to keep its leader. */
#define REST_MS 3000u

/* Its last commands come this long before the end of the prelude. */
#define LAST_COMMAND_MS 100u

/* The objects of the composer's random streams. */
enum { STREAM_ORDER = 0x636f6d70, STREAM_ROWS };

_Static_assert(COMPOSE_KINDS <= COMPOSE_MAX_KINDS, "too many kinds");

struct composer {
    uint64_t support;
    struct sim_prng prng;
    const struct compose_workload *workload;
    const struct compose_prelude *prelude;
    const struct compose_event *event;   /* That of the focus. */
    const struct compose_ending *ending; /* NULL if the focus stays. */
    bool rotates; /* Whether leaders take turns after the ending. */
    const struct compose_fault *sequence[COMPOSE_FAULTS];
    uint64_t starts_ms[COMPOSE_FAULTS], ending_ms;
    uint64_t prelude_ms, prelude_end_ms;
    uint64_t focus_ms; /* When the event of the focus is brought about. */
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
           (traits.hides_commits
                ? 0
                : COMPOSE_STATE | COMPOSE_LARGE | COMPOSE_HUGE) |
           (is_steady ? 0 : COMPOSE_DRIFT) |
           (max_nodes == 0 || max_nodes >= 5 ? COMPOSE_FIVE_NODES : 0) |
           (has_reads ? COMPOSE_READS : 0);
}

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
        kinds |= (uint32_t)compose_is_supported(&faults[i].row, support)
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
        if (strstr(aimed->links->json, "$N") != NULL) {
            sim_text_put(name, aimed->target->name + strlen("of"));
        }
    }
}

static void add_with_target(struct sim_text *text, const char *json,
                            const struct compose_row *target)
{
    const char *place = strstr(json, "$N");
    if (place == NULL) {
        sim_text_put(text, json);
    } else {
        sim_text_add(text, "%.*s%s%s", (int)(place - json), json, target->json,
                     place + strlen("$N"));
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
            add_with_target(text, *at == 'N' ? "$N" : aimed->links->json,
                            aimed->target);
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

/* --- faults at events ----------------------------------------------------- */

/* When a nemesis strikes. */
struct timing {
    const struct compose_event *event;
    uint64_t from_ms, until_ms;
    bool stays; /* It strikes once, at the first event, and for good. */
};

static void add_trigger(struct sim_text *text, const struct timing *timing)
{
    const struct compose_event *event = timing->event;
    if (event->row.json == NULL) {
        sim_text_add(text, "'every': '%s', ",
                     timing->stays ? "1ms..20ms" : "300ms..1500ms");
    } else {
        sim_text_add(text, "'when': %s, 'after': %s, 'odds': '%" PRIu32 "%%', ",
                     event->row.json, event->after,
                     timing->stays ? 100 : event->odds);
    }
    sim_text_add(text, "'from': '%" PRIu64 "ms', 'until': '%" PRIu64 "ms', ",
                 timing->from_ms, timing->until_ms);
}

static void add_nemesis(struct composer *composer,
                        const struct aimed_fault *aimed,
                        const struct timing *timing)
{
    struct sim_text *nemeses = &composer->nemeses;
    const struct compose_fault *fault = aimed->fault;
    struct sim_text name = add_part(composer, true);
    add_name(&name, aimed);
    sim_text_add(&name, " %s%s", timing->event->row.name,
                 timing->stays ? " for good" : "");
    sim_text_put(nemeses, composer->n_nemeses++ > 0 ? ", {" : "{");
    add_trigger(nemeses, timing);
    add_action(nemeses, aimed);
    if (timing->stays) {
        sim_text_put(nemeses, ", 'once': true");
    } else if (fault->span != COMPOSE_INSTANT) {
        /* A restart does its harm at once, but a silence has to be noticed. */
        bool restarts =
            fault->kind == COMPOSE_CRASH || fault->kind == COMPOSE_OUTAGE;
        sim_text_add(nemeses, ", 'for': '%s'",
                     restarts ? "1ms..30ms" : "100ms..900ms");
    }
    sim_text_put(nemeses, "}");
}

/* Without state, answers have to show first that the cluster works. */
static struct timing whole_run(const struct composer *composer,
                               const struct compose_event *event)
{
    bool shows_state = (composer->support & COMPOSE_STATE) != 0;
    return (struct timing){.event = event,
                           .from_ms =
                               shows_state ? 0 : FIRST_FAULT_WITHOUT_STATE_MS,
                           .until_ms = composer->ending_ms};
}

static void add_focus(struct composer *composer)
{
    const uint8_t *values = composer->result.choice.values;
    const struct compose_row *target =
        compose_row_at(&compose_focus_targets, values[COMPOSE_TARGET]);
    const struct compose_fault *faults = compose_faults.rows;
    const struct compose_fault *drawn = NULL;
    uint64_t count = 0;
    for (size_t i = 0; i < compose_faults.count; i++) {
        if (faults[i].kind == values[COMPOSE_FAULT] &&
            compose_is_supported(&faults[i].row, composer->support) &&
            compose_fits_target(&faults[i], target) &&
            sim_prng_below(&composer->prng, ++count) == 0) {
            drawn = &faults[i];
        }
    }
    assert(drawn != NULL);

    struct aimed_fault aimed = aim(composer, drawn, true);
    aimed.target = target;
    const struct timing timing =
        composer->ending != NULL
            ? whole_run(composer, composer->event)
            : (struct timing){composer->event, composer->focus_ms,
                              composer->focus_ms + FOCUS_MS, true};
    composer->result.focus = composer->result.n_parts;
    add_nemesis(composer, &aimed, &timing);
}

static const struct compose_event *event_named(const char *name)
{
    const struct compose_event *event = compose_events.rows;
    while (strcmp(event->row.name, name) != 0) {
        event++;
    }
    return event;
}

/* Draws a fault that is mostly of this kind, and otherwise of any. */
static const struct compose_fault *draw_mostly(struct composer *composer,
                                               enum compose_kind kind)
{
    bool is_usual = sim_prng_below(&composer->prng, 4) > 0;
    for (;;) {
        const struct compose_fault *fault = draw_row(composer, &compose_faults);
        if (!is_usual || fault->kind == kind) {
            return fault;
        }
    }
}

static void add_events(struct composer *composer)
{
    const struct compose_background *rows = compose_backgrounds.rows;
    add_focus(composer);
    for (size_t i = 0; i < compose_backgrounds.count; i++) {
        if (compose_is_supported(&rows[i].row, composer->support) &&
            sim_prng_below(&composer->prng, 100) < rows[i].row.weight) {
            struct aimed_fault aimed =
                aim(composer, draw_mostly(composer, rows[i].usual_kind), true);
            struct timing timing =
                whole_run(composer, event_named(rows[i].row.name));
            add_nemesis(composer, &aimed, &timing);
        }
    }
    if (compose_is_supported(&compose_step_back.row, composer->support)) {
        struct aimed_fault aimed = aim(composer, &compose_step_back, true);
        struct timing timing = whole_run(composer, event_named("at elections"));
        add_nemesis(composer, &aimed, &timing);
    }
    if (!composer->workload->is_idle) {
        sim_text_add(&composer->nemeses, ", %s", compose_probes);
    }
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
static uint32_t add_ending(struct composer *composer)
{
    const struct compose_ending *ending = composer->ending;
    /* Healing all would also end the nemesis of a fault that is to stay. */
    add_step_at(composer, composer->ending_ms,
                ending != NULL ? "'heal': 'all'" : "'heal': 'network'");
    if (ending != NULL && ending->has_trigger) {
        add_step(composer, "%s", ending->row.json);
    } else if (ending != NULL && ending->row.json != NULL) {
        add_step_at(composer, composer->ending_ms, ending->row.json);
    }
    uint32_t index = composer->n_steps - 1;
    for (size_t i = 0; composer->rotates && compose_rotation[i] != NULL; i++) {
        add_step(composer, "%s", compose_rotation[i]);
    }
    return index;
}

static void add_prelude(struct composer *composer)
{
    const struct compose_prelude *prelude = composer->prelude;
    size_t count = sizeof prelude->faults / sizeof *prelude->faults;
    composer->result.prelude = composer->result.n_parts;
    for (size_t i = 0; i < count && prelude->faults[i].fault.row.name; i++) {
        const struct compose_timed_fault *timed = &prelude->faults[i];
        start_at_time(composer, &timed->fault,
                      composer->prelude_ms + timed->start_ms,
                      composer->prelude_ms + timed->end_ms);
        composer->result.n_prelude++;
    }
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
            (fault->span == COMPOSE_MAY_LAST && sim_prng_below(prng, 3) > 0) ||
            start_ms + for_ms > composer->ending_ms;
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

/* Sets the times. A fault that stays comes last, because a later crash or
 * election would end most stalls. The prelude then often comes right before it,
 * so that it meets the logs as the prelude has left them. */
static void draw_times(struct composer *composer)
{
    uint64_t first_ms = (composer->support & COMPOSE_STATE) != 0
                            ? FIRST_FAULT_MS
                            : FIRST_FAULT_WITHOUT_STATE_MS;
    uint64_t length_ms = composer->prelude->faults[0].end_ms;
    bool is_last =
        composer->ending == NULL && length_ms > 0 &&
        (composer->event->logs != 0 || sim_prng_below(&composer->prng, 2) == 0);
    draw_sequence(composer, first_ms + (is_last ? 0 : length_ms));
    composer->prelude_ms =
        is_last ? composer->ending_ms + AFTERMATH_MS : first_ms;
    composer->prelude_end_ms = composer->prelude_ms + length_ms;
    composer->focus_ms = composer->ending != NULL || is_last
                             ? composer->prelude_end_ms
                             : composer->ending_ms + AFTERMATH_MS;
}

/* Only the events that need a feature are too rare to leave to the sequence. */
static void add_cause(struct composer *composer)
{
    const struct compose_event *event = composer->event;
    bool is_rare = (uint32_t)event->row.needs != 0;
    if (event->cause != NULL && (composer->ending == NULL || is_rare)) {
        if (event->before != NULL) {
            add_step_at(composer, composer->focus_ms, event->before);
        }
        add_step_at(composer, composer->focus_ms + 1, event->cause);
        composer->changes_members |=
            (event->row.needs & SIM_FEATURE_MEMBERS) != 0;
    }
}

/* A step that never happens, such as a request that is rejected, blocks the
 * steps below it that have no "at". So the ending stands first in the script.
 */
static void add_script(struct composer *composer)
{
    draw_times(composer);
    uint32_t ending_index = add_ending(composer);
    if ((composer->support & COMPOSE_STATE) != 0) {
        add_step_at(composer, 0, "'expire_timer': 1");
    }
    bool is_prelude_last = composer->prelude_ms > composer->ending_ms;
    if (!is_prelude_last) {
        add_prelude(composer);
    }
    add_sequence(composer);
    if (is_prelude_last) {
        add_prelude(composer);
    }
    add_cause(composer);
    if (composer->ending != NULL) {
        name_step(composer, ending_index, composer->ending->row.name);
    }
    if (composer->rotates) {
        name_step(composer, ending_index + 1, "leaders take turns");
    }
}

/* Nodes that hide their state all begin as voters, so none is a stranger. An
 * idle cluster has one too, which must not disturb it. */
static void add_cluster(struct composer *composer, struct sim_text *text)
{
    const uint64_t needs =
        COMPOSE_STATE | SIM_FEATURE_MEMBERS | COMPOSE_FIVE_NODES;
    bool has_non_member =
        (composer->changes_members || composer->workload->is_idle) &&
        (composer->support & needs) == needs;
    const struct compose_size *size = draw_row(composer, &compose_sizes);
    sim_text_add(text, "'nodes': %" PRIu32 ", %s",
                 has_non_member && size->nodes == 3 ? 4 : size->nodes,
                 has_non_member ? "'members': [1, 2, 3], " : "");
}

static uint64_t duration_ms(const struct composer *composer)
{
    if (composer->ending == NULL) {
        return composer->focus_ms + FOCUS_MS;
    }
    return composer->ending_ms + (composer->rotates             ? ROTATION_MS
                                  : composer->workload->is_idle ? REST_MS
                                                                : AFTERMATH_MS);
}

static void add_workload(const struct composer *composer, struct sim_text *text)
{
    const struct compose_workload *workload = composer->workload;
    sim_text_add(text,
                 "'snapshots': {'every': {'one_of': [%s]}, 'keep': {'one_of': "
                 "[0, 0, 2]}}, "
                 "'workload': {%s, 'full_size': true, 'timeout': '100ms'",
                 workload->snapshots_every, workload->row.json);
    if (workload->is_idle || composer->ending != NULL) {
        sim_text_add(text, ", 'stop': '%" PRIu64 "ms'",
                     workload->is_idle
                         ? composer->prelude_end_ms - LAST_COMMAND_MS
                         : composer->ending_ms);
    }
    sim_text_put(text, "}, ");
}

static char *write_scenario(struct composer *composer, uint64_t seed)
{
    const struct sim_struck all = {UINT64_MAX, UINT64_MAX};
    char *faults = compose_name_faults(&composer->result, all);
    struct sim_text text = {0};
    sim_text_add(&text, "{'description': '%s: %s.', 'seed': '%" PRIu64 "', ",
                 composer->workload->row.name, faults, seed);
    free(faults);
    add_cluster(composer, &text);
    /* A snapshot of huge values would take thousands of tiny messages. */
    bool is_huge = (composer->workload->row.needs & COMPOSE_HUGE) != 0;
    sim_text_add(&text,
                 "'duration': '%" PRIu64 "ms', 'raft': {"
                 "'max_bytes_per_message': {'one_of': [%d, 65536, 65536]}, "
                 "%s%s}, ",
                 duration_ms(composer), is_huge ? 16384 : 96, compose_settings,
                 composer->ending != NULL && composer->ending->loses_unsynced
                     ? ", 'loses_unsynced': true, 'fsync_keeps_names': true"
                     : "");
    add_workload(composer, &text);
    sim_text_add(&text,
                 "'faults': [%s], 'nemeses': [%s], 'expect': "
                 "{'despite_faults': %s, 'progress_within': '60s', "
                 "'keeps_promises': true, 'settles': true}}",
                 composer->script.bytes, composer->nemeses.bytes,
                 composer->ending == NULL || composer->rotates ? "true"
                                                               : "false");
    for (char *at = text.bytes; (at = strchr(at, '\'')) != NULL;) {
        *at = '"';
    }
    return text.bytes;
}

static void take_choice(struct composer *composer, uint64_t seed)
{
    composer->result.choice = covering_choice(composer->support, seed);
    const uint8_t *values = composer->result.choice.values;
    const struct compose_workload *workload =
        compose_row_at(&compose_workloads, values[COMPOSE_LOAD]);
    composer->workload = workload;
    composer->prelude =
        compose_row_at(&compose_preludes, values[COMPOSE_STATE_OF_LOGS]);
    composer->event = compose_row_at(&compose_events, values[COMPOSE_EVENT]);
    composer->support |= workload->aim | composer->prelude->aim;
    if (values[COMPOSE_STAY] == 0) {
        composer->ending = draw_row(composer, &compose_endings);
        composer->rotates =
            workload->aim != COMPOSE_FOR_READS && !workload->is_idle;
    }
}

struct composition composition_new(uint64_t support, uint64_t seed)
{
    struct composer composer = {
        .support = support & ~COMPOSE_AIMS,
        .prng = sim_prng_stream(seed, SIM_STREAM_SCENARIO, STREAM_ROWS, 0)};
    order_kinds(support, seed, composer.result.kinds);
    take_choice(&composer, seed);
    add_script(&composer);
    add_events(&composer);
    composer.result.scenario = write_scenario(&composer, seed);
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
