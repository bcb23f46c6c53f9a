/* Marks the facts about the nodes, the entry and the faults that a violation
 * names, so that they get lines however far they are from it. Missing facts are
 * added, without their causes. A record is one item of the recorded run, known
 * by its index. */
#include "sim/checks/model/log_tree.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/explain/why/internal.h"

/* Of the nodes that a violation only lists or counts as crashed, so many get a
 * line. */
#define MAX_OTHER_CRASHES 4u

static void name(struct why_walk *walk, enum rec_fact_kind kind,
                 uint32_t record)
{
    why__name_fact(walk, kind, record, 0);
}

/* --- crashes -------------------------------------------------------------- */

/* Returns the node's event of that kind that is nearest to `time_us`, or
 * REC_NONE. */
static uint32_t nearest_event(const struct sim_recorder *rec, uint32_t node,
                              enum sim_world_event_kind kind, uint64_t time_us)
{
    uint32_t found = REC_NONE;
    uint64_t least_us = SIM_NEVER;
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        uint64_t gap_us =
            r->time_us > time_us ? r->time_us - time_us : time_us - r->time_us;
        if (r->kind == REC_EVENT && r->rare->event->kind == kind &&
            r->rare->event->node == node && gap_us <= least_us) {
            found = at;
            least_us = gap_us;
        }
    }
    return found;
}

/* Returns the path's CRASH or START fact of the node at that time, or NULL. */
static struct why_fact *fact_at(struct why_walk *walk, enum rec_fact_kind kind,
                                uint32_t node, uint64_t time_us)
{
    for (size_t i = 0; i < walk->n; i++) {
        struct why_fact *fact = &walk->facts[i];
        if (fact->kind == kind &&
            sim_rec_get(walk->rec, fact->record)->node == node &&
            sim_rec_get(walk->rec, fact->record)->time_us == time_us) {
            return fact;
        }
    }
    return NULL;
}

/* A crash is recorded twice: as the event `record`, and by its node. Names the
 * event, which says more, unless the other is near the violation. */
static void name_crash_once(struct why_walk *walk, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(walk->rec, record);
    struct why_fact *own =
        fact_at(walk, REC_FACT_CRASH, r->rare->event->node, r->time_us);
    if (own != NULL && own->cost < WHY_BACKGROUND_COST) {
        own->is_named = true;
        return;
    }
    if (own != NULL) {
        own->cost = WHY_REMOTE_COST;
    }
    name(walk, REC_FACT_EVENT, record);
}

/* Names the node's crash at that time, and what it did to the disk. */
static void name_crash(struct why_walk *walk, uint32_t node, uint64_t time_us)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t end = sim_rec_count_before(rec, time_us + 1);
    for (uint32_t at = sim_rec_count_before(rec, time_us); at < end; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_EVENT || r->rare->event->node != node) {
            continue;
        }
        if (why__node_gone(r) == node) {
            name_crash_once(walk, at);
        } else if (r->rare->event->kind == SIM_WORLD_WRITES_LOST ||
                   r->rare->event->kind == SIM_WORLD_FILES) {
            name(walk, REC_FACT_EVENT, at);
        }
    }
}

static void name_mentioned_crashes(struct why_walk *walk,
                                   const struct sim_mentions *mentions)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t n_others = 0;
    SIM_SET_FOR_EACH (node, &mentions->crashed) {
        uint32_t at =
            nearest_event(rec, node, SIM_WORLD_WRITES_LOST, mentions->crash_us);
        if (at == REC_NONE) {
            at = nearest_event(rec, node, SIM_WORLD_CRASH, mentions->crash_us);
        }

        if (node == mentions->crash_node) {
            name_crash(walk, node, mentions->crash_us);
        } else if (at != REC_NONE && sim_set_has(&mentions->nodes, node)) {
            name_crash(walk, node, sim_rec_get(rec, at)->time_us);
        } else if (n_others++ < MAX_OTHER_CRASHES) {
            name(walk, REC_FACT_EVENT, at);
        }
    }
}

/* --- entries -------------------------------------------------------------- */

/* Names the step or the crash that changed a log in `record`, if any. */
static void name_log_change(struct why_walk *walk, uint32_t record)
{
    if (record == REC_NONE) {
        return;
    }
    const struct rec_record *r = sim_rec_get(walk->rec, record);
    if (r->kind == REC_STEP) {
        name(walk, REC_FACT_LOG, record);
    } else if (r->before == REC_NONE) {
        name(walk, REC_FACT_START, record);
    } else {
        name_crash(walk, r->node, sim_rec_get(walk->rec, r->before)->time_us);
        /* No restart is added, because sim_why_blame() suspects each one. */
        if (fact_at(walk, REC_FACT_START, r->node, r->time_us) != NULL) {
            name(walk, REC_FACT_START, record);
        }
    }
}

/* Names the step that made the entry, and the election of its leader. */
static void name_origin(struct why_walk *walk, sim_tip entry)
{
    uint32_t made = sim_rec_first_with(walk->rec, entry);
    if (made != REC_NONE) {
        const struct rec_record *r = sim_rec_get(walk->rec, made);
        name(walk, r->kind == REC_STEP ? REC_FACT_LOG : REC_FACT_START, made);
        name(walk, REC_FACT_ROLE,
             sim_rec_find_election(walk->rec, r->node, r->view.hard_state.term,
                                   made));
    }
}

/* Names where the entry came from, how the node last got it, and how it then
 * lost it, all up to `record`. */
static void name_entry(struct why_walk *walk, uint32_t node, sim_tip entry,
                       uint32_t record)
{
    if (entry == SIM_ROOT || entry == SIM_NO_TIP) {
        return;
    }
    uint32_t got = sim_rec_find_append(walk->rec, node, entry, record);
    uint32_t lost = sim_rec_find_deletion(walk->rec, node, entry, record);
    name_origin(walk, entry);
    name_log_change(walk, got);
    name_log_change(walk, lost > got ? lost : REC_NONE);
}

/* Returns the entry at that position that the node's log had last, or else that
 * any log had last, or SIM_NO_TIP. Term 0 stands for any term. */
static sim_tip find_entry(const struct sim_recorder *rec, uint32_t node,
                          struct sim_position position)
{
    sim_tip found = SIM_NO_TIP;
    for (uint32_t at = (uint32_t)rec->n_records; at-- > 0;) {
        const struct rec_record *r = sim_rec_get(rec, at);
        sim_tip entry =
            r->kind == REC_STEP || r->kind == REC_START
                ? sim_log_tree_ancestor(rec->tree, r->tip, position.index)
                : SIM_NO_TIP;
        if (entry == SIM_NO_TIP ||
            (position.term != 0 &&
             position.term != sim_log_tree_position(rec->tree, entry).term)) {
            continue;
        }
        if (r->node == node) {
            return entry;
        }
        found = found == SIM_NO_TIP ? entry : found;
    }
    return found;
}

/* Names each entry that the evidence has at the index of its first item. */
static void name_entries(struct why_walk *walk,
                         const struct sim_evidence *evidence, uint32_t node)
{
    for (uint32_t i = 0; i < evidence->count; i++) {
        const struct sim_evidence_item *item = &evidence->items[i];
        if (item->kind == SIM_EVIDENCE_ENTRY &&
            item->position.index == sim_evidence_index(evidence)) {
            name_entry(walk, node, find_entry(walk->rec, node, item->position),
                       (uint32_t)walk->rec->n_records);
        }
    }
}

/* A leader that lacks a committed entry has won by the last entry of its log.
 */
static void name_winning_entries(struct why_walk *walk)
{
    for (size_t i = 0, n = walk->n; i < n; i++) {
        struct why_fact fact = walk->facts[i];
        if (fact.kind == REC_FACT_ROLE && fact.distance == 0) {
            name_entry(walk, sim_rec_get(walk->rec, fact.record)->node,
                       sim_rec_tip_before(walk->rec, fact.record), fact.record);
        }
    }
}

/* --- nodes ---------------------------------------------------------------- */

/* Returns the node that acts in the fact, or SIM_NONE. */
static uint32_t actor_of(const struct sim_recorder *rec,
                         const struct why_fact *fact)
{
    if (fact->kind == REC_FACT_STATE) {
        return fact->number;
    }
    if (fact->kind == REC_FACT_MESSAGE) {
        return rec->messages[fact->number].from;
    }
    if (fact->kind == REC_FACT_OPERATION) {
        return SIM_NONE;
    }
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    return r->kind == REC_EVENT && r->rare->event->kind == SIM_WORLD_CLAIM
               ? r->rare->event->node
               : r->node;
}

/* Names the node's facts that are nearest to the violation. If it has none, its
 * final state is named. */
static void name_node(struct why_walk *walk, uint32_t node)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t end = (uint32_t)rec->n_records;
    struct why_fact *nearest = NULL;
    for (size_t i = 0; i < walk->n; i++) {
        struct why_fact *fact = &walk->facts[i];
        if (actor_of(rec, fact) == node) {
            fact->is_named = fact->is_named || fact->cost == 0;
            nearest =
                nearest == NULL || fact->cost <= nearest->cost ? fact : nearest;
        }
    }
    if (nearest != NULL) {
        nearest->is_named = true;
    } else if (sim_rec_at(rec, node, end) != REC_NONE) {
        why__name_fact(walk, REC_FACT_STATE, end, node);
    }
}

/* Returns the first record that the violation is directly about. */
static uint32_t first_root(const struct why_walk *walk)
{
    uint32_t first = REC_NONE;
    for (size_t i = 0; i < walk->n; i++) {
        if (walk->facts[i].distance == 0 && walk->facts[i].record < first) {
            first = walk->facts[i].record;
        }
    }
    return first;
}

/* Names the faults that hit the nodes between the steps that contradict each
 * other: the last crash of each node, and the other faults on the path. */
static void name_faults(struct why_walk *walk, const struct sim_set *nodes)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t first = first_root(walk);
    if (first >= rec->n_records) {
        return;
    }
    for (size_t i = 0; i < walk->n; i++) {
        struct why_fact *fact = &walk->facts[i];
        const struct sim_world_event *event =
            fact->kind == REC_FACT_EVENT
                ? sim_rec_get(rec, fact->record)->rare->event
                : NULL;
        if (event != NULL && event->kind != SIM_WORLD_CRASH &&
            event->kind != SIM_WORLD_RESTART &&
            why__is_about_any(event, nodes) &&
            why__until_us(rec, fact->record) >=
                sim_rec_get(rec, first)->time_us) {
            fact->is_named = true;
        }
    }

    SIM_SET_FOR_EACH (node, nodes) {
        uint32_t crash =
            sim_rec_crash_between(rec, node, first, (uint32_t)rec->n_records);
        if (crash != REC_NONE) {
            name_crash(walk, node, sim_rec_get(rec, crash)->time_us);
        }
    }
}

void why__find_named(struct why_walk *walk,
                     const struct sim_violation *violation,
                     const struct sim_evidence *evidence)
{
    struct sim_mentions mentions = evidence->mentions;
    for (uint32_t i = 0; i < violation->n_nodes; i++) {
        sim_set_add(&mentions.nodes, violation->nodes[i]);
        name_entries(walk, evidence, violation->nodes[i]);
    }
    if (violation->property == SIM_LEADER_COMPLETENESS) {
        name_winning_entries(walk);
    }

    name_mentioned_crashes(walk, &mentions);
    name_faults(walk, &mentions.nodes);
    SIM_SET_FOR_EACH (node, &mentions.nodes) {
        name_node(walk, node);
    }
}
