/* Adds world events (faults, restarts, claims to lead) to the explanation of a
 * violation, and describes them. A record is one item of the recorded run,
 * known by its index. The path is the facts in `walk` that lead to the
 * violation. Facts with a lower `cost` are shown first. */
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/stall/write_time.h"
#include "sim/explain/trace/event.h"
#include "sim/explain/why/epochs.h"
#include "sim/explain/why/internal.h"
#include "sim/scenario/action_table.h"
#include "sim/scenario/parsed.h"

/* At most this many events of each kind, such as cuts or pauses, get a line. */
#define SHOWN_EVENTS 2u
#define LAST_EVENTS 24u /* The most for why__find_last_events(). */

/* The indexes of the path's first and last record, and its main nodes. */
struct span {
    uint32_t first, last;
    struct sim_set nodes;
};

static struct span find_span(const struct why_walk *walk)
{
    struct span span = {REC_NONE, 0, {{0}}};
    for (size_t i = 0; i < walk->n; i++) {
        const struct why_fact *fact = &walk->facts[i];
        if (fact->kind == REC_FACT_STATE && fact->cost <= 2) {
            sim_set_add(&span.nodes, fact->number);
        }
        if (fact->record >= walk->rec->n_records) {
            continue;
        }
        const struct rec_record *r = sim_rec_get(walk->rec, fact->record);
        span.first = fact->record < span.first ? fact->record : span.first;
        span.last = fact->record > span.last ? fact->record : span.last;
        if (r->node != SIM_NONE && fact->cost <= 2) {
            sim_set_add(&span.nodes, r->node);
        }
        if (r->kind == REC_EVENT && r->rare->event->kind == SIM_WORLD_CLAIM) {
            sim_set_add(&span.nodes, r->rare->event->node);
        }
    }
    return span;
}

static bool begins_fault(const struct sim_world_event *event,
                         enum sim_effect effect)
{
    return event->kind == SIM_WORLD_FAULT &&
           sim_action_effect(event->action) == effect;
}

bool why__is_about_any(const struct sim_world_event *event,
                       const struct sim_set *nodes)
{
    struct sim_set named = sim_world_event_nodes(event);
    struct sim_set both = sim_set_intersection(&named, nodes);
    return !sim_set_is_empty(&both);
}

static void depend_on_event(struct why_walk *walk, uint32_t cost,
                            uint32_t record)
{
    walk->current = REC_NONE;
    why__depend_on_number(walk, cost, REC_FACT_EVENT, record, 0);
}

void why__find_last_events(struct why_walk *walk)
{
    uint32_t n_found = 0;
    uint32_t n_calls = 0; /* The last failed call stands for all. */
    for (uint32_t at = (uint32_t)walk->rec->n_records;
         at > 0 && n_found < LAST_EVENTS; at--) {
        const struct rec_record *r = sim_rec_get(walk->rec, at - 1);
        if (r->kind == REC_EVENT &&
            r->rare->event->kind != SIM_WORLD_REQUEST_LOST &&
            r->rare->event->kind != SIM_WORLD_RESPONSE_LOST &&
            (r->rare->event->kind != SIM_WORLD_CALL_FAILED || n_calls++ == 0) &&
            r->rare->event->kind != SIM_WORLD_FAULT_END) {
            depend_on_event(walk, n_found++ / 6, at - 1);
        }
    }
}

/* --- the end of a fault --------------------------------------------------- */

uint32_t why__node_gone(const struct rec_record *r)
{
    const struct sim_world_event *event = r->rare->event;
    if (event == NULL) {
        return r->kind == REC_CRASH ? r->node : SIM_NONE;
    }
    return event->kind == SIM_WORLD_CRASH || event->kind == SIM_WORLD_STOP ||
                   event->kind == SIM_WORLD_EXIT ||
                   event->kind == SIM_WORLD_DOWN_BY_WRITE ||
                   event->kind == SIM_WORLD_DOWN_BY_CALL ||
                   event->kind == SIM_WORLD_START_REFUSED
               ? event->node
               : SIM_NONE;
}

static bool has_duration(const struct rec_record *r)
{
    const struct sim_world_event *event = r->rare->event;
    return why__node_gone(r) != SIM_NONE ||
           (event != NULL && (event->kind == SIM_WORLD_PAUSE ||
                              (event->kind == SIM_WORLD_FAULT &&
                               sim_action_lasts(event->action))));
}

/* Returns whether the record `r` ends the fault that `fault` began. */
static bool ends_fault(const struct rec_record *r,
                       const struct rec_record *fault)
{
    const struct sim_world_event *begun = fault->rare->event;
    const struct sim_world_event *event = r->rare->event;
    if (why__node_gone(fault) != SIM_NONE) {
        return r->kind == REC_START && r->node == why__node_gone(fault);
    }
    if (begun->kind == SIM_WORLD_PAUSE) {
        return event != NULL ? event->kind == SIM_WORLD_RESUME &&
                                   event->node == begun->node
                             : why__node_gone(r) == begun->node;
    }
    return event != NULL && (event->kind == SIM_WORLD_FAULT_END
                                 ? event->number == begun->number
                                 : sim_action_is_on_links(begun->action) &&
                                       (event->kind == SIM_WORLD_SCENARIO_END ||
                                        begins_fault(event, SIM_EFFECT_HEAL)));
}

uint64_t why__until_us(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *fault = sim_rec_get(rec, record);
    if (!has_duration(fault)) {
        return fault->time_us;
    }
    for (uint32_t at = record + 1; at < rec->n_records; at++) {
        if (ends_fault(sim_rec_get(rec, at), fault)) {
            return sim_rec_get(rec, at)->time_us;
        }
    }
    return SIM_NEVER;
}

void why__add_end(struct sim_text *text, const struct sim_recorder *rec,
                  uint32_t record)
{
    const struct rec_record *fault = sim_rec_get(rec, record);
    uint64_t until_us =
        has_duration(fault) ? why__until_us(rec, record) : SIM_NEVER;
    if (until_us != SIM_NEVER) {
        sim_text_add(text, "%s until %s",
                     why__node_gone(fault) != SIM_NONE ? "; down" : ",",
                     sim_seconds(until_us).text);
    }
}

/* --- the events that a path met ------------------------------------------- */

struct cut {
    uint32_t record;
    uint64_t until_us;
};

/* The faults that cut links, in their order. */
struct cuts {
    struct cut *items;
    size_t count, capacity;
};

static struct cuts list_cuts(const struct sim_recorder *rec)
{
    struct cuts cuts = {.items = NULL};
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_EVENT &&
            begins_fault(r->rare->event, SIM_EFFECT_CUT)) {
            const struct cut cut = {at, why__until_us(rec, at)};
            SIM_PUSH(cuts.items, cuts.count, cuts.capacity, cut);
        }
    }
    return cuts;
}

/* Returns the latest fault that cut the lost message's link, or REC_NONE. */
static uint32_t cut_of(const struct sim_recorder *rec, const struct cuts *cuts,
                       const struct rec_message *sent)
{
    for (size_t i = cuts->count; i > 0; i--) {
        const struct cut *cut = &cuts->items[i - 1];
        const struct rec_record *r = sim_rec_get(rec, cut->record);
        if (r->time_us <= sent->lost_us && sent->lost_us <= cut->until_us &&
            sim_world_event_has_link(r->rare->event, sent->from, sent->to)) {
            return cut->record;
        }
    }
    return REC_NONE;
}

/* Adds the cuts that lost messages between nodes of the path, the latest first.
 * They explain why a node did not know something. */
static void add_cuts(struct why_walk *walk, const struct span *span)
{
    const struct sim_recorder *rec = walk->rec;
    uint64_t from_us = sim_rec_get(rec, span->first)->time_us;
    uint64_t to_us = sim_rec_get(rec, span->last)->time_us;
    uint32_t last = REC_NONE;
    uint32_t n_shown = 0;
    struct cuts cuts = list_cuts(rec);
    for (size_t i = rec->n_messages; i > 0 && n_shown < SHOWN_EVENTS; i--) {
        const struct rec_message *sent = &rec->messages[i - 1];
        if (sent->outcome != REC_LOST_BY_CUT || sent->lost_us < from_us ||
            sent->lost_us > to_us || !sim_set_has(&span->nodes, sent->from) ||
            !sim_set_has(&span->nodes, sent->to)) {
            continue;
        }
        uint32_t cut = cut_of(rec, &cuts, sent);
        if (cut != REC_NONE && cut != last) {
            last = cut;
            n_shown++;
            depend_on_event(walk, 3, cut);
        }
    }
    free(cuts.items);
}

/* Returns whether the path has a crash or start at that time that is more than
 * background. */
static bool has_start_or_crash(const struct why_walk *walk, uint64_t time_us)
{
    for (size_t i = 0; i < walk->n; i++) {
        const struct why_fact *fact = &walk->facts[i];
        if (fact->cost < WHY_BACKGROUND_COST &&
            (fact->kind == REC_FACT_CRASH || fact->kind == REC_FACT_START) &&
            sim_rec_get(walk->rec, fact->record)->time_us == time_us) {
            return true;
        }
    }
    return false;
}

/* An event belongs in an explanation for one of these reasons. */
enum interest {
    LOSS, /* A disk lost durable data, which may cause any later violation. */
    VERSION,     /* Each node's version may matter to any later step. */
    LEASE_CLOCK, /* A lease depends on the clocks, whenever they were set. */
    DISTURBANCE, /* A pause, slowness, or a fault of a clock. */
    ABSENCE,     /* A node went or came back, so others campaigned or voted. */
};

static bool is_of_interest(const struct why_walk *walk,
                           const struct rec_record *r, enum interest interest)
{
    const struct sim_world_event *event = r->rare->event;
    switch (interest) {
    case LOSS:
        return event->kind == SIM_WORLD_WRITES_LOST ||
               (event->kind == SIM_WORLD_FILES && event->origin != NULL &&
                event->origin->kind == SIM_ACTION_CORRUPT);
    case VERSION:
        return event->kind == SIM_WORLD_NEW_VERSION;
    case LEASE_CLOCK:
        return walk->has_wrong_lease && begins_fault(event, SIM_EFFECT_CLOCK);
    case DISTURBANCE:
        return event->kind == SIM_WORLD_PAUSE ||
               event->kind == SIM_WORLD_SLOW_APPLY ||
               event->kind == SIM_WORLD_SLOW_RESTORE ||
               begins_fault(event, SIM_EFFECT_CLOCK) ||
               begins_fault(event, SIM_EFFECT_CLOGGED) ||
               (begins_fault(event, SIM_EFFECT_MACHINE) &&
                sim_action_lasts(event->action));
    case ABSENCE:
        return (event->kind == SIM_WORLD_CRASH ||
                event->kind == SIM_WORLD_RESTART) &&
               !has_start_or_crash(walk, r->time_us);
    }
    return false;
}

/* Adds the span's latest events of that interest, at most `max_events`. Except
 * for LOSS and VERSION, they have to be about its nodes. */
static void add_events(struct why_walk *walk, const struct span *span,
                       enum interest interest, uint32_t max_events,
                       uint32_t cost)
{
    for (uint32_t at = span->last + 1; at > span->first && max_events > 0;
         at--) {
        const struct rec_record *r = sim_rec_get(walk->rec, at - 1);
        if (r->kind == REC_EVENT && is_of_interest(walk, r, interest) &&
            (interest == LOSS || interest == VERSION ||
             why__is_about_any(r->rare->event, &span->nodes))) {
            max_events--;
            depend_on_event(walk, cost, at - 1);
        }
    }
}

/* Adds what harmed a node's files in the incarnation before each restart of the
 * path, and in the crash that ended it. */
static void add_file_damage(struct why_walk *walk)
{
    for (size_t i = 0, n = walk->n; i < n; i++) {
        struct why_fact fact = walk->facts[i];
        if (fact.kind != REC_FACT_START || fact.cost > 2) {
            continue;
        }
        const struct rec_record *start = sim_rec_get(walk->rec, fact.record);
        for (uint32_t at = fact.record; at > 0; at--) {
            const struct rec_record *r = sim_rec_get(walk->rec, at - 1);
            if (r->kind != REC_EVENT || r->rare->event->node != start->node) {
                continue;
            }
            if (r->rare->event->kind == SIM_WORLD_FILES) {
                depend_on_event(walk, fact.cost, at - 1);
            } else if (r->rare->event->kind == SIM_WORLD_RESTART &&
                       r->time_us < start->time_us) {
                break;
            }
        }
    }
}

/* Adds the calls that failed in the steps of the path, whose records stand
 * directly before that of their step. A node's sends may fail in each step, so
 * only one of those is shown. */
static void add_failed_calls(struct why_walk *walk)
{
    struct sim_set senders = {{0}};
    for (size_t i = 0, n = walk->n; i < n; i++) {
        struct why_fact fact = walk->facts[i];
        for (uint32_t at = fact.record; at != REC_NONE && at > 0; at--) {
            const struct sim_world_event *event =
                sim_rec_get(walk->rec, at - 1)->rare->event;
            if (event == NULL || event->kind != SIM_WORLD_CALL_FAILED) {
                break;
            }
            if (event->call != SIM_CALL_SEND) {
                depend_on_event(walk, fact.cost, at - 1);
            } else if (!sim_set_has(&senders, event->node)) {
                sim_set_add(&senders, event->node);
                depend_on_event(walk, fact.cost, at - 1);
            }
        }
    }
}

void why__find_world(struct why_walk *walk)
{
    struct span span = find_span(walk);
    struct span ever = {0, span.last, span.nodes};
    if (span.first != REC_NONE) {
        add_events(walk, &ever, LOSS, SHOWN_EVENTS, 1);
        add_events(walk, &ever, VERSION, SIM_MAX_NODES, 0);
        add_events(walk, &ever, LEASE_CLOCK, SHOWN_EVENTS, 1);
        add_file_damage(walk);
        add_failed_calls(walk);
        add_cuts(walk, &span);
        add_events(walk, &span, DISTURBANCE, SHOWN_EVENTS, WHY_BACKGROUND_COST);
        add_events(walk, &span, ABSENCE, 2 * SHOWN_EVENTS, WHY_BACKGROUND_COST);
    }
}

/* Returns the record's event if it is a claim to lead, or else NULL. */
static const struct sim_world_event *claim_at(const struct sim_recorder *rec,
                                              uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    return r->kind == REC_EVENT && r->rare->event->kind == SIM_WORLD_CLAIM
               ? r->rare->event
               : NULL;
}

void why__find_claims(struct why_walk *walk, uint32_t node)
{
    const struct sim_recorder *rec = walk->rec;
    for (uint32_t at = (uint32_t)rec->n_records; at > 0 && walk->n == 0; at--) {
        const struct sim_world_event *own = claim_at(rec, at - 1);
        for (uint32_t other = 0;
             own != NULL && own->node == node && other < rec->n_records;
             other++) {
            const struct sim_world_event *rival = claim_at(rec, other);
            if (rival != NULL && rival->node != node &&
                rival->term == own->term) {
                depend_on_event(walk, 0, other);
                depend_on_event(walk, 0, at - 1);
            }
        }
    }
}

bool why__has_losses(const struct sim_recorder *rec)
{
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_EVENT &&
            r->rare->event->kind == SIM_WORLD_WRITES_LOST) {
            return true;
        }
    }
    return false;
}

/* --- text ----------------------------------------------------------------- */

/* Adds what a fault does to the disks that it names, as far as that shows. */
static void add_effect_on_disks(struct sim_text *text,
                                const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_set nodes = sim_world_event_nodes(r->rare->event);
    struct sim_interval time = {r->time_us, why__until_us(rec, record)};
    uint64_t mean_us = sim_stall_write_us(rec, &nodes, time);
    if (r->rare->event->action->hangs) {
        sim_text_put(text, ": no write finishes");
    } else if (mean_us > 0) {
        sim_text_add(text, ": storing an entry takes %s on average",
                     sim_span(mean_us).text);
    } else {
        sim_text_put(text, ": writes are slow or fail");
    }
}

/* Adds the event, its end, and those of its effects that the trace does not
 * show. It leaves out the effects of other faults, which end at other times. */
static void add_event(const struct sim_recorder *rec, uint32_t record,
                      const struct sim_world_event *event,
                      struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_world_event_summarize(text, event);
    why__add_end(text, rec, record);
    if (event->kind == SIM_WORLD_FAULT && event->n_links > SIM_LISTED_LINKS) {
        why__add_links(text, event, rec->n);
    } else if (begins_fault(event, SIM_EFFECT_DISK)) {
        add_effect_on_disks(text, rec, record);
    } else if (begins_fault(event, SIM_EFFECT_CLOCK) && has_duration(r)) {
        const struct sim_epoch *now =
            sim_timeline_at(&rec->timeline, r->time_us);
        struct sim_set nodes = sim_world_event_nodes(event);
        uint32_t first = sim_set_next(&nodes, SIM_NONE);
        sim_text_put(text, now->of[first].rate_ppm != 0 ? ": " : "");
        sim_rec_add_clock(text, rec, first, r->time_us);
    } else if (event->kind == SIM_WORLD_RESTART) {
        uint32_t at = sim_rec_at(rec, event->node, record);
        if (at != REC_NONE && sim_rec_get(rec, at)->kind == REC_CRASH) {
            sim_text_add(text, ": it was down since %s",
                         sim_seconds(sim_rec_get(rec, at)->time_us).text);
        }
    }
}

void why__describe_event(const struct sim_recorder *rec, uint32_t record,
                         struct sim_text *text)
{
    add_event(rec, record, sim_rec_get(rec, record)->rare->event, text);
}

void why__describe_event_briefly(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    struct sim_world_event event = *sim_rec_get(rec, record)->rare->event;
    event.origin = NULL;
    add_event(rec, record, &event, text);
}
