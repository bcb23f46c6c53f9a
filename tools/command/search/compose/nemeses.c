/* Composes the faults that start at events: the focus, and those beside it. */
#include <assert.h>
#include <cjson/cJSON.h>

#include "sim/base/text.h"
#include "sim/engine/random/prng.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/composer.h"
#include "tools/command/search/compose/covering.h"
#include "tools/command/search/compose/data.h"
#include "tools/command/search/compose/tables.h"

/* When a nemesis strikes. */
struct timing {
    const struct compose_event *event;
    uint64_t from_ms, until_ms;
    bool stays; /* It strikes once, at the first event, and for good. */
};

static void add_trigger(cJSON *nemesis, const struct timing *timing)
{
    const struct compose_event *event = timing->event;
    if (event->row.data == NULL) {
        const char *every = timing->stays ? "1ms..20ms" : "300ms..1500ms";
        data_add(nemesis, DATA(TEXT("every", every)));
    } else {
        uint32_t odds = timing->stays ? 100 : event->odds;
        data_add(nemesis, event->row.data);
        data_add(nemesis, event->after);
        data_add(nemesis, DATA(QUANTITY("odds", odds, "%")));
    }
    data_add(nemesis,
             DATA(MS("from", timing->from_ms), MS("until", timing->until_ms)));
}

static void add_nemesis(struct composer *composer,
                        const struct aimed_fault *aimed,
                        const struct timing *timing)
{
    const struct compose_fault *fault = aimed->fault;
    struct sim_text name = composer_add_part(composer, true);
    aimed_fault_add_name(&name, aimed);
    sim_text_add(&name, " %s%s", timing->event->row.name,
                 timing->stays ? " for good" : "");

    cJSON *nemesis = data_append(composer->nemeses, NULL);
    add_trigger(nemesis, timing);
    aimed_fault_add_action(nemesis, aimed);
    if (timing->stays) {
        data_add(nemesis, DATA(FLAG("once", true)));
    } else if (fault->span != COMPOSE_INSTANT) {
        /* A restart does its harm at once, but a silence has to be noticed. */
        bool restarts =
            fault->kind == COMPOSE_CRASH || fault->kind == COMPOSE_OUTAGE;
        data_add(nemesis,
                 DATA(TEXT("for", restarts ? "1ms..30ms" : "100ms..900ms")));
    }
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

    struct aimed_fault aimed = composer_aim(composer, drawn, true);
    aimed.target = target;
    const struct timing timing =
        composer->ending != NULL
            ? whole_run(composer, composer->event)
            : (struct timing){composer->event, composer->focus_ms,
                              composer->focus_ms + FOCUS_MS, true};
    composer->result.focus = composer->result.n_parts;
    add_nemesis(composer, &aimed, &timing);
}

/* Draws a fault that is mostly of this kind, and otherwise of any. */
static const struct compose_fault *draw_mostly(struct composer *composer,
                                               enum compose_kind kind)
{
    bool is_usual = sim_prng_below(&composer->prng, 4) > 0;
    for (;;) {
        const struct compose_fault *fault =
            composer_draw_row(composer, &compose_faults);
        if (!is_usual || fault->kind == kind) {
            return fault;
        }
    }
}

void composer_add_nemeses(struct composer *composer)
{
    const struct compose_background *rows = compose_backgrounds.rows;
    add_focus(composer);
    for (size_t i = 0; i < compose_backgrounds.count; i++) {
        if (compose_is_supported(&rows[i].row, composer->support) &&
            sim_prng_below(&composer->prng, 100) < rows[i].row.weight) {
            struct aimed_fault aimed = composer_aim(
                composer, draw_mostly(composer, rows[i].usual_kind), true);
            struct timing timing = whole_run(composer, rows[i].event);
            add_nemesis(composer, &aimed, &timing);
        }
    }
    if (compose_is_supported(&compose_step_back.row, composer->support)) {
        struct aimed_fault aimed =
            composer_aim(composer, &compose_step_back, true);
        struct timing timing = whole_run(composer, compose_elections);
        add_nemesis(composer, &aimed, &timing);
    }
    if (!composer->workload->is_idle) {
        data_add(composer->nemeses, compose_probes);
    }
}
