#include "sim/explain/why/event_log.h"

#include <inttypes.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "sim/explain/record/timeline.h"

struct why_event_line *why__add_line(struct why_event_log *log, uint32_t record,
                                     enum why_weight weight)
{
    const struct rec_record *r = sim_rec_get(log->rec, record);
    log->lines =
        sim_grow(log->lines, &log->capacity, log->n + 1, sizeof *log->lines);
    struct why_event_line *line = &log->lines[log->n];
    *line = (struct why_event_line){
        .line = {.step = r->step,
                 .time_us = r->time_us,
                 .node = r->node,
                 .record = record},
        .weight = weight,
        .record = record,
        .number = (uint32_t)log->n,
    };
    why__name_actor(log->rec, record, &line->line);
    log->n++;
    return line;
}

static struct sim_text text_of(struct why_event_line *line)
{
    return (struct sim_text){line->line.text, 0, sizeof line->line.text, true};
}

static void add_fact(struct why_event_log *log, struct why_fact fact,
                     enum why_weight weight)
{
    struct why_walk walk = {.rec = log->rec, .current = REC_NONE};
    struct why_event_line *line = why__add_line(log, fact.record, weight);
    struct sim_text text = text_of(line);
    why__note_fact(&line->line, &fact);
    why__describe(&walk, &fact, &text);
    why__add_wait(&text, log->rec, fact.record);
}

/* --- faults --------------------------------------------------------------- */

static bool is_calm(const struct sim_epoch *epoch)
{
    struct sim_set all = sim_epoch_nodes(epoch, 0);
    struct sim_set others =
        sim_epoch_nodes(epoch, SIM_STATE_CLOCK_FAULTY | SIM_STATE_NO_CLIENTS);
    return sim_set_is_empty(&others) && !sim_epoch_has_faults(epoch, &all);
}

/* Returns when the faults began that were active at `from_us`. */
static uint64_t find_beginning(const struct sim_timeline *timeline,
                               uint64_t from_us)
{
    for (size_t i = sim_timeline_find(timeline, from_us) + 1;
         i > 0 && !is_calm(sim_timeline_get(timeline, i - 1)); i--) {
        from_us = sim_timeline_get(timeline, i - 1)->from_us;
    }
    return from_us;
}

/* Adds the events of the log's time, and the faults that last into it. */
static void add_faults(struct why_event_log *log, uint64_t until_us)
{
    const struct sim_recorder *rec = log->rec;
    bool has_lost_response =
        false; /* Only the first lost answer gets a line. */
    struct sim_set callers = {{0}}; /* So does each node's first failed call. */
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_EVENT || r->time_us > until_us ||
            (r->time_us < log->began_us &&
             why__until_us(rec, at) <= log->began_us)) {
            continue;
        }
        enum sim_world_event_kind kind = r->rare->event->kind;
        bool response = kind == SIM_WORLD_RESPONSE_LOST;
        bool ends =
            kind == SIM_WORLD_FAULT_END || kind == SIM_WORLD_SCENARIO_END;
        if (kind == SIM_WORLD_REQUEST_LOST || kind == SIM_WORLD_LAST_REQUEST ||
            kind == SIM_WORLD_LAST_REQUESTS ||
            kind == SIM_WORLD_LIVENESS_CHECK ||
            (response && has_lost_response)) {
            continue;
        }
        if (kind == SIM_WORLD_CALL_FAILED) {
            if (sim_set_has(&callers, r->rare->event->node)) {
                continue;
            }
            sim_set_add(&callers, r->rare->event->node);
        }
        has_lost_response = has_lost_response || response;
        add_fact(log, (struct why_fact){.kind = REC_FACT_EVENT, .record = at},
                 response || ends ? WHY_USEFUL : WHY_ESSENTIAL);
    }
}

/* --- leaders -------------------------------------------------------------- */

/* Returns whether the node's removal is committed. A leader leads until
 * then. */
static bool is_removed(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_configuration *members = sim_rec_members_of(rec, record);
    return members != NULL && !sim_configuration_is_voter(members, r->node) &&
           sim_rec_change_in(rec, r->tip).index <= r->view.commit_index;
}

/* Returns the node that the leader told to campaign in the step, or
 * SIM_NONE. */
static uint32_t find_successor(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_message *request =
        sim_rec_first_sent(rec, record, SIM_MESSAGE_TIMEOUT_NOW);
    return request != NULL ? request->to : SIM_NONE;
}

static void add_handover(struct sim_text *text, const struct sim_recorder *rec,
                         uint32_t record, uint32_t successor)
{
    const struct rec_record *disk =
        sim_rec_disk(rec, sim_rec_get(rec, record)->node, record);
    sim_text_add(text, " and tells %u to campaign", successor);
    if (disk->tip != sim_rec_tip_before(rec, record)) {
        sim_text_add(text, ": its disk has finished no write since %s",
                     sim_seconds(disk->time_us).text);
    }
}

/* Returns whether the node told the other one to campaign while it led. */
static bool has_asked_to_campaign(const struct sim_recorder *rec,
                                  uint32_t record, uint32_t other)
{
    for (uint32_t at = sim_rec_get(rec, record)->before;
         at != REC_NONE && sim_rec_get(rec, at)->view.role == SIM_LEADER;
         at = sim_rec_get(rec, at)->before) {
        if (find_successor(rec, at) == other) {
            return true;
        }
    }
    return false;
}

static void add_step_down(struct why_event_log *log, uint32_t record)
{
    const struct sim_recorder *rec = log->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    uint32_t successor = find_successor(rec, record);
    struct sim_text text = text_of(why__add_line(log, record, WHY_ESSENTIAL));
    sim_text_add(&text, "steps down as leader of term %" PRIu64,
                 sim_rec_view_before(rec, record).hard_state.term);
    if (sent != NULL &&
        sent->message.term > sim_rec_view_before(rec, record).hard_state.term) {
        sim_text_add(&text, ": %u is in term %" PRIu64, sent->from,
                     sent->message.term);
        if (has_asked_to_campaign(rec, record, sent->from)) {
            sim_text_add(&text, "; it had told that one to campaign");
        }
    } else if (is_removed(rec, record)) {
        sim_text_add(&text, ": it is no longer a voter (dissertation, 4.2.2)");
    } else if (successor != SIM_NONE) {
        add_handover(&text, rec, record, successor);
    } else if (r->input == SIM_INPUT_TIMER) {
        sim_text_add(&text, " when its timer expires");
    }
    why__add_wait(&text, rec, record);
}

/* Adds the leaders, from the last before that time to the first after it. */
static void add_leaders(struct why_event_log *log)
{
    const struct sim_recorder *rec = log->rec;
    struct why_fact before = {.kind = REC_FACT_ROLE, .record = REC_NONE};
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_STEP) {
            continue;
        }
        struct sim_view was = sim_rec_view_before(rec, at);
        bool elected =
            r->view.role == SIM_LEADER &&
            !sim_rec_has_role(&was, SIM_LEADER, r->view.hard_state.term);
        if (r->time_us < log->began_us) {
            before.record = elected ? at : before.record;
        } else if (elected) {
            add_fact(log,
                     (struct why_fact){.kind = REC_FACT_ROLE, .record = at},
                     WHY_ESSENTIAL);
            if (r->time_us > log->time.until_us) {
                break;
            }
        } else if (was.role == SIM_LEADER && r->view.role != SIM_LEADER &&
                   r->time_us <= log->time.until_us) {
            add_step_down(log, at);
        }
    }
    if (before.record != REC_NONE &&
        sim_timeline_at(&rec->timeline, log->began_us)->leader != SIM_NONE) {
        add_fact(log, before, WHY_ESSENTIAL);
    }
}

/* --- members -------------------------------------------------------------- */

/* Adds the changes within that time. If there are none, adds the last one
 * before it, because that made the members. */
static void add_changes(struct why_event_log *log, enum why_weight weight)
{
    const struct sim_recorder *rec = log->rec;
    uint32_t first = sim_rec_count_before(rec, log->began_us);
    uint32_t last = sim_rec_last_change(
        rec, sim_rec_count_before(rec, log->time.until_us + 1));
    for (uint32_t at = last; at != REC_NONE && (at == last || at >= first);
         at = sim_rec_last_change(rec, at)) {
        sim_tip entry =
            sim_log_tree_configuration(rec->tree, sim_rec_get(rec, at)->tip);
        add_fact(log,
                 (struct why_fact){
                     .kind = REC_FACT_LOG, .record = at, .entry = entry},
                 weight);
    }
}

/* --- the whole ------------------------------------------------------------ */

void why__fill_event_log(struct why_event_log *log,
                         const struct sim_symptom *symptoms, size_t count)
{
    enum why_weight of_changes = WHY_USEFUL;
    for (size_t i = 0; i < count; i++) {
        of_changes = symptoms[i].kind == SIM_SYMPTOM_MEMBERS ? WHY_ESSENTIAL
                                                             : of_changes;
    }
    log->n = 0;
    log->began_us = log->time.from_us;
    if (!log->brief) {
        log->began_us = find_beginning(&log->rec->timeline, log->began_us);
    }
    add_faults(log, log->time.until_us);
    add_leaders(log);
    add_changes(log, of_changes);
}
