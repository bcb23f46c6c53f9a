/* Composes the scripted faults: the prelude, the sequence and the ending. */
#include <cjson/cJSON.h>

#include "sim/base/text.h"
#include "sim/engine/random/prng.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/composer.h"
#include "tools/command/search/compose/data.h"
#include "tools/command/search/compose/tables.h"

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

/* Adds a step to the script, and returns it. */
static cJSON *add_step(struct composer *composer, const struct datum *members)
{
    cJSON *step = data_append(composer->script, DATA(FLAG("optional", true)));
    data_add(step, members);
    return step;
}

static void add_step_at(struct composer *composer, uint64_t at_ms,
                        const struct datum *action)
{
    data_add(add_step(composer, DATA(MS("at", at_ms))), action);
}

/* Adds a fault that lasts until `end_ms`, unless it is instant. */
static void start_at_time(struct composer *composer,
                          const struct compose_fault *fault, uint64_t start_ms,
                          uint64_t end_ms)
{
    struct aimed_fault aimed = composer_aim(composer, fault, false);
    struct sim_text name = composer_add_part(composer, false);
    bool grows = fault->span == COMPOSE_GROWS;
    aimed_fault_add_name(&name, &aimed);
    for (uint64_t i = 0; i < (grows ? GROWTH_STEPS : 1); i++) {
        uint64_t at_ms = start_ms + i * GROWTH_MS;
        if (at_ms >= end_ms) {
            break;
        }
        aimed.strength_ms = grows ? (i + 1) * GROWTH_MS : aimed.strength_ms;
        cJSON *step = add_step(composer, DATA(MS("at", at_ms)));
        aimed_fault_add_action(step, &aimed);
        if (fault->span != COMPOSE_INSTANT) {
            data_add(step, DATA(MS("for", end_ms - at_ms)));
        }
    }
}

static void draw_sequence(struct composer *composer, uint64_t first_ms)
{
    struct sim_prng *prng = &composer->prng;
    composer->ending_ms = first_ms;
    for (uint32_t i = 0; i < COMPOSE_FAULTS; i++) {
        composer->sequence[i] =
            composer_draw_of_kind(composer, composer->result.kinds[i]);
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
                DATA(TEXT("heal", ending != NULL ? "all" : "network")));
    if (ending != NULL && ending->has_trigger) {
        add_step(composer, ending->row.data);
    } else if (ending != NULL && ending->row.data != NULL) {
        add_step_at(composer, composer->ending_ms, ending->row.data);
    }
    uint32_t index = (uint32_t)cJSON_GetArraySize(composer->script) - 1;
    for (size_t i = 0; composer->rotates && compose_rotation[i] != NULL; i++) {
        add_step(composer, compose_rotation[i]);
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
    struct sim_text name = composer_add_part(composer, false);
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
void composer_add_script(struct composer *composer)
{
    draw_times(composer);
    uint32_t ending_index = add_ending(composer);
    if ((composer->support & COMPOSE_STATE) != 0) {
        add_step_at(composer, 0, DATA(NUMBER("expire_timer", 1)));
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
