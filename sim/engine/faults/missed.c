/* Remembers events that came too early for a step of the fault script, because
 * a step above it had not happened. The report on that step names the last one.
 * A trigger is the event that a step waits for. Steps whose triggers differ
 * only in reach share an item of `faults->past`, which keeps events cheap. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/engine/faults/faults_internal.h"

/* Returns an event's reach: the index, sync or term that it got to, or 0. */
static uint64_t reach_of(enum sim_event_kind kind, uint64_t term,
                         uint64_t index)
{
    bool has_index = kind == SIM_EVENT_COMMITTED || kind == SIM_EVENT_STORED ||
                     kind == SIM_EVENT_SYNCING;
    return has_index ? index : kind == SIM_EVENT_TERM ? term : 0;
}

static struct sim_trigger without_reach(const struct sim_trigger *trigger)
{
    struct sim_trigger any = *trigger;
    any.index = 0;
    any.term = any.event == SIM_EVENT_TERM ? 0 : any.term;
    return any;
}

static bool is_same(const struct sim_trigger *a, const struct sim_trigger *b)
{
    return a->event == b->event && a->node == b->node && a->from == b->from &&
           a->to == b->to && a->term == b->term && a->message == b->message &&
           a->writing == b->writing && a->has_joint == b->has_joint &&
           a->joint == b->joint && a->backlog == b->backlog;
}

static uint32_t past_index_of(struct sim_faults *faults,
                              const struct sim_trigger *trigger)
{
    struct sim_trigger any = without_reach(trigger);
    for (uint32_t i = faults->n_past; i-- > 0;) {
        if (is_same(&faults->past[i].trigger, &any)) {
            return i;
        }
    }
    SIM_PUSH(faults->past, faults->n_past, faults->past_capacity,
             (struct faults_past){.trigger = any});
    return faults->n_past - 1;
}

void faults__begin_past(struct sim_faults *faults)
{
    for (uint32_t i = 0; i < faults->cluster->scenario->n_faults; i++) {
        if (faults__awaits_event(faults, i)) {
            const struct sim_trigger *trigger =
                &faults__step(faults, i)->trigger;
            faults->steps[i].past = past_index_of(faults, trigger);
        }
    }
}

/* Keeps the earlier of two occurrences only if it went further. */
void faults__note_past(struct sim_faults *faults,
                       const struct sim_trigger_event *event)
{
    uint64_t reach = reach_of(event->kind, event->term, event->index);
    for (uint32_t i = 0; i < faults->n_past; i++) {
        struct faults_past *past = &faults->past[i];
        if (!sim_trigger_fits(&past->trigger, event)) {
            continue;
        }
        while (past->count > 0 &&
               past->occurrences[past->count - 1].reach <= reach) {
            past->count--;
        }
        SIM_PUSH(past->occurrences, past->count, past->capacity,
                 (struct faults_occurrence){reach, faults->cluster->now_us});
    }
}

uint64_t faults__missed_us(const struct sim_faults *faults, uint32_t i)
{
    const struct sim_trigger *trigger = &faults__step(faults, i)->trigger;
    if (faults->steps[i].state != STEP_ABOVE ||
        trigger->kind != SIM_TRIGGER_WHEN) {
        return faults->steps[i].missed_us;
    }
    const struct faults_past *past = &faults->past[faults->steps[i].past];
    uint64_t reach = reach_of(trigger->event, trigger->term, trigger->index);
    for (size_t k = past->count; k-- > 0;) {
        if (past->occurrences[k].reach >= reach) {
            return past->occurrences[k].at_us;
        }
    }
    return NEVER;
}

void faults__end_past(struct sim_faults *faults)
{
    for (uint32_t i = 0; i < faults->n_past; i++) {
        free(faults->past[i].occurrences);
    }
    free(faults->past);
}
