/* The nemeses: random faults, at intervals or on events. Each draws from a
 * stream of its own.
 *
 * In the queue, an event of a nemesis has in `b` the node of the event that it
 * follows, and 0 where it follows none: for one that comes at intervals that is
 * each turn, for one that comes on events it is its end. */
#include "sim/engine/faults/faults_internal.h"

static const struct sim_nemesis *nemesis_of(const struct sim_faults *faults,
                                            uint32_t i)
{
    return &faults->cluster->scenario->nemeses[i];
}

static uint64_t end_us(const struct sim_faults *faults,
                       const struct sim_nemesis *nemesis)
{
    uint64_t duration_us = faults->cluster->scenario->duration_us;
    return nemesis->until_us < duration_us ? nemesis->until_us : duration_us;
}

/* Queues the nemesis' next turn after `from_us`, if there is one. */
static void plan(struct sim_faults *faults, uint32_t i, uint64_t from_us)
{
    const struct sim_nemesis *nemesis = nemesis_of(faults, i);
    uint64_t every_us =
        sim_distribution_draw(&nemesis->every, &faults->nemeses[i].prng);
    uint64_t next_us = from_us + (every_us > 0 ? every_us : 1);
    if (next_us < end_us(faults, nemesis)) {
        sim_event_queue_push(faults->cluster->queue, next_us, SIM_QUEUE_NEMESIS,
                             i, SIM_NONE);
    } else {
        faults->nemeses_to_come--;
    }
}

void faults__find_listeners(struct sim_faults *faults)
{
    const struct sim_scenario *scenario = faults->cluster->scenario;
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        const struct sim_nemesis *nemesis = &scenario->nemeses[i];
        if (nemesis->enabled && nemesis->has_trigger) {
            faults->listeners[faults->n_listeners] = i;
            faults->n_listeners++;
        }
    }
}

void faults__begin_nemeses(struct sim_faults *faults, uint64_t seed)
{
    const struct sim_scenario *scenario = faults->cluster->scenario;
    for (uint32_t i = 0; i < scenario->n_nemeses; i++) {
        const struct sim_nemesis *nemesis = &scenario->nemeses[i];
        faults->nemeses[i].prng = sim_recording_stream(
            faults->cluster->recording, seed, SIM_STREAM_NEMESIS,
            nemesis->has_draws_as ? nemesis->draws_as : i, 0);
        faults->nemeses[i].acted_us = NEVER;
        if (!nemesis->enabled) {
            continue;
        }
        faults->nemeses_to_come++;
        if (nemesis->has_trigger) {
            faults->awaits_progress |=
                nemesis->trigger.event == SIM_EVENT_PROGRESS;
            sim_event_queue_push(faults->cluster->queue,
                                 end_us(faults, nemesis), SIM_QUEUE_NEMESIS, i,
                                 SIM_NONE);
        } else {
            plan(faults, i, nemesis->from_us);
        }
    }
}

void faults__end_nemeses(struct sim_faults *faults)
{
    faults->nemeses_ended = true;
    faults->nemeses_to_come = 0;
    sim_operator_drop(faults->op, false);
}

/* Makes a request. Returns why nothing came of it, or NULL if something may. */
static const char *request(struct sim_faults *faults,
                           const struct sim_action *action,
                           struct sim_prng *prng, uint32_t trigger_node)
{
    uint64_t number =
        faults__request(faults, action, prng, trigger_node, false);
    if (number == 0) {
        return "no node matched";
    }
    if (sim_operator_was_idle(faults->op, number)) {
        return sim_action_type(action)->idle;
    }
    return sim_operator_state(faults->op, number) == SIM_OPERATOR_GIVEN_UP
               ? "its request was rejected"
               : NULL;
}

/* Lets the nemesis act, if it can. */
static void act(struct sim_faults *faults, uint32_t i, uint32_t trigger_node)
{
    const struct sim_nemesis *nemesis = nemesis_of(faults, i);
    struct sim_prng *prng = &faults->nemeses[i].prng;
    uint64_t duration_us = 0;
    if (nemesis->once && faults->nemeses[i].struck) {
        return;
    }
    if (nemesis->has_duration) {
        duration_us = sim_distribution_draw(&nemesis->duration, prng);
    }
    const char *idle = faults__inability(faults, &nemesis->action);
    if (idle != NULL) {
        /* its turns come and go */
    } else if (sim_action_is_request(&nemesis->action)) {
        idle = request(faults, &nemesis->action, prng, trigger_node);
    } else {
        idle = faults__act(faults, &nemesis->action, prng, trigger_node,
                           nemesis->has_duration ? &duration_us : NULL)
                   ? faults->idle
                   : "no node matched";
    }
    faults->nemeses[i].idle = idle;
    faults->nemeses[i].struck = faults->nemeses[i].struck || idle == NULL;
}

void sim_faults_nemesis_due(struct sim_faults *faults, uint32_t i,
                            uint32_t trigger_node)
{
    const struct sim_nemesis *nemesis = nemesis_of(faults, i);
    if (faults->nemeses_ended) {
        return;
    }
    if (nemesis->has_trigger && trigger_node == SIM_NONE) {
        faults->nemeses_to_come--;
        return;
    }
    act(faults, i, trigger_node);
    if (!nemesis->has_trigger && !faults->nemeses_ended) {
        plan(faults, i, faults->cluster->now_us);
    }
}

/* --- on events ------------------------------------------------------------ */

/* Returns whether a nemesis that waits for events is still active. */
static bool is_awake(const struct sim_faults *faults,
                     const struct sim_nemesis *nemesis)
{
    return !faults->nemeses_ended &&
           faults->cluster->now_us < end_us(faults, nemesis);
}

uint32_t faults__awaited_by_nemeses(const struct sim_faults *faults)
{
    uint32_t kinds = 0;
    for (uint32_t i = 0; i < faults->n_listeners; i++) {
        const struct sim_nemesis *nemesis =
            nemesis_of(faults, faults->listeners[i]);
        if (is_awake(faults, nemesis)) {
            kinds |= 1u << nemesis->trigger.event;
        }
    }
    return kinds;
}

/* Lets the nemesis act on the event, unless that would be after its end. It
 * acts once at one moment, because its own effects could trigger it for
 * ever. */
static void look(struct sim_faults *faults, uint32_t i,
                 const struct sim_trigger_event *event)
{
    const struct sim_nemesis *nemesis = nemesis_of(faults, i);
    struct sim_prng *prng = &faults->nemeses[i].prng;
    uint64_t now_us = faults->cluster->now_us;
    if (now_us < nemesis->from_us || faults->nemeses[i].acted_us == now_us ||
        !sim_trigger_fires(&nemesis->trigger, event, now_us,
                           &faults->nemeses[i].n_steps)) {
        return;
    }
    faults->nemeses[i].met = true;
    if (!sim_prng_chance(prng, nemesis->odds_ppm)) {
        return;
    }
    faults->nemeses[i].acted_us = now_us;
    uint64_t after_us = sim_distribution_draw(&nemesis->after, prng);
    if (after_us == 0) {
        act(faults, i, event->node);
    } else if (now_us + after_us < end_us(faults, nemesis)) {
        sim_event_queue_push(faults->cluster->queue, now_us + after_us,
                             SIM_QUEUE_NEMESIS, i, event->node);
    }
}

void faults__nemeses_look(struct sim_faults *faults, size_t count)
{
    for (uint32_t l = 0; l < faults->n_listeners; l++) {
        uint32_t i = faults->listeners[l];
        const struct sim_nemesis *nemesis = nemesis_of(faults, i);
        for (size_t h = 0; h < count; h++) {
            /* A copy, because an action may move the array. */
            struct sim_trigger_event event = faults->context->events[h];
            if (event.kind == nemesis->trigger.event &&
                is_awake(faults, nemesis)) {
                look(faults, i, &event);
            }
        }
    }
}
