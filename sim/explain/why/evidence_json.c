#include "sim/explain/why/evidence_json.h"

#include "sim/base/text.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/checks/rules/rules.h"
#include "sim/configuration.h"
#include "sim/engine/node/set_json.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/stall/exchange.h"
#include "sim/explain/trace/operations.h"
#include "sim/explain/why/internal.h"
#include "sim/node.h"
#include "sim/scenario/action_table.h"
#include <stdlib.h>

/* A picture cannot show more messages of one step than this. */
#define MAX_MESSAGES 16u

/* --- evidence ------------------------------------------------------------- */

static void put_value(const struct why_case *failure, const char *name,
                      uint64_t value, struct sim_json_writer *json)
{
    struct sim_clients_words words = sim_clients_words(failure->clients);
    char text[sizeof(struct sim_phrase)];
    if (value == 0) {
        sim_json_put_null(json, name);
    } else {
        sim_json_put_text(
            json, name,
            words.base.value(&words.base, value, text, sizeof text));
    }
}

static void put_operation(const struct why_case *failure,
                          const struct sim_history_operation *operation,
                          struct sim_json_writer *json)
{
    static const char *const ways[] = {[SIM_WAY_LOG] = "log",
                                       [SIM_WAY_READ_INDEX] = "read_index",
                                       [SIM_WAY_LEASE] = "lease",
                                       [SIM_WAY_FOLLOWER] = "follower"};
    const struct sim_history_request *request = &operation->request;
    struct sim_clients_words words = sim_clients_words(failure->clients);
    char key[sizeof(struct sim_phrase)];
    sim_json_open_object(json, "operation");
    sim_json_put_number(json, "client", operation->client);
    sim_json_put_text(json, "kind", sim_history_kind_name(request));
    sim_json_put_text(
        json, "key",
        words.base.key(&words.base, request->key, key, sizeof key));
    put_value(failure, "value", request->value, json);
    put_value(failure, "expected", request->expected, json);
    sim_json_put_number(json, "called_us", operation->invoked_us);
    if (operation->outcome == SIM_HISTORY_RETURNED) {
        const struct sim_history_result *result = &operation->result;
        sim_json_put_number(json, "answered_us", operation->returned_us);
        sim_json_put_number(json, "node", result->node);
        sim_json_put_text(json, "way",
                          result->by_service && result->way != SIM_WAY_FOLLOWER
                              ? "service"
                              : ways[result->way]);
        sim_json_put_bool(json, "succeeded", result->succeeded);
        if (request->kind == SIM_HISTORY_READ || result->saw_value) {
            put_value(failure, "seen", result->value, json);
        }
    }
    sim_json_close_object(json);
}

static void put_item(const struct why_case *failure,
                     const struct sim_evidence_item *item,
                     struct sim_json_writer *json)
{
    static const char *const kinds[] = {[SIM_EVIDENCE_ENTRY] = "entry",
                                        [SIM_EVIDENCE_NO_ENTRY] = "no_entry",
                                        [SIM_EVIDENCE_TERM] = "term",
                                        [SIM_EVIDENCE_NUMBER] = "number",
                                        [SIM_EVIDENCE_DURATION] = "duration",
                                        [SIM_EVIDENCE_TEXT] = "words",
                                        [SIM_EVIDENCE_HARD_STATE] =
                                            "hard_state",
                                        [SIM_EVIDENCE_NODES] = "nodes",
                                        [SIM_EVIDENCE_MEMBERS] = "members",
                                        [SIM_EVIDENCE_TALLY] = "tally",
                                        [SIM_EVIDENCE_OPERATION] = "operation"};
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "kind", kinds[item->kind]);
    sim_json_put_text(json, "label", item->label);
    switch (item->kind) {
    case SIM_EVIDENCE_ENTRY:
    case SIM_EVIDENCE_NO_ENTRY:
        sim_json_put_number(json, "index", item->position.index);
        sim_json_put_number(json, "term", item->position.term);
        break;
    case SIM_EVIDENCE_TERM:
    case SIM_EVIDENCE_NUMBER:
    case SIM_EVIDENCE_DURATION:
        sim_json_put_number(json, "number", item->number);
        break;
    case SIM_EVIDENCE_TEXT:
        sim_json_put_text(json, "words", item->text);
        break;
    case SIM_EVIDENCE_HARD_STATE:
        sim_json_put_number(json, "term", item->hard_state.term);
        sim_json_put_number(json, "vote", item->hard_state.vote);
        break;
    case SIM_EVIDENCE_NODES:
    case SIM_EVIDENCE_MEMBERS:
    case SIM_EVIDENCE_TALLY:
        sim_json_put_set(json, "nodes", &item->nodes);
        why__put_members(json, &item->members);
        why__put_quorum_counts(json, &item->nodes, &item->members);
        break;
    case SIM_EVIDENCE_OPERATION:
        put_operation(failure, &item->operation, json);
        break;
    }
    sim_json_close_object(json);
}

/* --- nodes and messages --------------------------------------------------- */

/* Writes the state of the node just before the record `next`. */
static void put_state(const struct sim_recorder *rec, uint32_t node,
                      uint32_t next, struct sim_json_writer *json,
                      const char *name)
{
    uint32_t at = next > 0 ? sim_rec_at(rec, node, next - 1) : REC_NONE;
    const struct rec_record *disk = sim_rec_disk(rec, node, next);
    if (at == REC_NONE || disk == NULL) {
        sim_json_put_null(json, name);
        return;
    }
    const struct rec_record *r = sim_rec_get(rec, at);
    sim_json_open_object(json, name);
    sim_json_put_number(json, "node", node);
    sim_json_put_text(json, "role",
                      r->kind == REC_CRASH ? "down"
                                           : sim_role_name(r->view.role));
    sim_json_put_number(json, "term", r->view.hard_state.term);
    sim_json_put_number(json, "vote", r->view.hard_state.vote);
    sim_json_put_number(json, "commit", r->view.commit_index);
    sim_json_put_number(json, "applied", r->view.last_applied);
    sim_json_put_number(json, "snapshot", r->view.snapshot.index);
    sim_json_put_number(json, "log", r->tip);
    sim_json_put_number(json, "disk", disk->tip);
    sim_json_close_object(json);
}

static void put_evidence(const struct why_case *failure,
                         const struct sim_evidence *evidence, uint32_t next,
                         struct sim_json_writer *json)
{
    sim_json_put_text(json, "headline", evidence->headline);
    sim_json_open_list(json, "facts");
    for (uint32_t i = 0; i < evidence->count; i++) {
        put_item(failure, &evidence->items[i], json);
    }
    sim_json_close_list(json);
    sim_json_open_list(json, "nodes");
    for (uint32_t node = 1; node <= failure->rec->n; node++) {
        put_state(failure->rec, node, next, json, NULL);
    }
    sim_json_close_list(json);
}

/* Writes a message. `arrived` is the record that received it, or REC_NONE. */
static void put_message(const struct sim_recorder *rec,
                        const struct rec_message *sent, uint32_t arrived,
                        struct sim_json_writer *json, const char *name)
{
    const struct sim_message *message = &sent->message;
    const struct rec_record *made = sim_rec_get(rec, sent->made);
    /* The run may end before the network has dropped the message. */
    bool is_cut = sim_rec_is_cut(
        rec, sent, sent->left_us != SIM_NEVER ? sent->left_us : made->time_us);
    sim_json_open_object(json, name);
    sim_json_put_number(json, "from", sent->from);
    sim_json_put_number(json, "to", sent->to);
    sim_json_put_text(json, "kind", sim_message_kind_name(message->kind));
    sim_json_put_number(json, "term", message->term);
    sim_json_put_bool(json, "granted", message->granted);
    sim_json_put_number(json, "match", message->match_index);
    sim_json_put_number(json, "entries", message->n_entries);
    sim_json_put_number(json, "commit", message->commit_index);
    sim_json_put_number(json, "log_index", message->place.index);
    sim_json_put_number(json, "log_term", message->place.term);
    sim_json_put_number(json, "log", made->tip);
    sim_json_put_number(json, "made_us", made->time_us);
    sim_json_put_bool(json, "lost",
                      sent->outcome > REC_NEVER_LEFT ||
                          (arrived == REC_NONE && is_cut));
    if (arrived != REC_NONE) {
        sim_json_put_number(json, "arrived_us",
                            sim_rec_arrival_us(rec, arrived));
    }
    sim_json_close_object(json);
}

/* Writes the granted votes that a new leader received in its term. */
static void put_votes(const struct sim_recorder *rec, uint32_t record,
                      struct sim_json_writer *json)
{
    uint64_t term = sim_rec_get(rec, record)->view.hard_state.term;
    uint32_t count = 0;
    sim_json_open_list(json, "votes");
    for (uint32_t at = record;
         at != REC_NONE && count < MAX_MESSAGES &&
         sim_rec_view_before(rec, at).hard_state.term == term;
         at = sim_rec_get(rec, at)->before) {
        if (sim_rec_term_of_vote(rec, sim_rec_input(rec, at)) > 0) {
            put_message(rec, sim_rec_input(rec, at), at, json, NULL);
            count++;
        }
    }
    sim_json_close_list(json);
}

static void put_made(const struct sim_recorder *rec, uint32_t record,
                     struct sim_json_writer *json)
{
    uint32_t first = sim_rec_sent_from(rec, record);
    uint32_t end = sim_rec_sent_from(rec, record + 1);
    sim_json_open_list(json, "made");
    for (uint32_t i = first; i < end && i - first < MAX_MESSAGES; i++) {
        put_message(rec, &rec->messages[i], rec->messages[i].arrived, json,
                    NULL);
    }
    sim_json_close_list(json);
}

/* --- steps ---------------------------------------------------------------- */

static bool describes(const struct sim_why_line *line,
                      enum rec_fact_kind fact_kind)
{
    return (line->aspects >> fact_kind & 1) != 0;
}

static void put_fact_kinds(const struct sim_why_line *line,
                           struct sim_json_writer *json)
{
    static const char *const names[REC_FACT_KIND_COUNT] = {
        [REC_FACT_START] = "start",
        [REC_FACT_CRASH] = "crash",
        [REC_FACT_ROLE] = "role",
        [REC_FACT_VOTE] = "vote",
        [REC_FACT_LOG] = "log",
        [REC_FACT_COMMIT] = "commit",
        [REC_FACT_APPLY] = "apply",
        [REC_FACT_SNAPSHOT] = "snapshot",
        [REC_FACT_READ] = "question",
        [REC_FACT_READ_READY] = "answer",
        [REC_FACT_VIOLATION] = "violation",
        [REC_FACT_MESSAGE] = "message",
        [REC_FACT_OPERATION] = "operation",
        [REC_FACT_RESULT] = "result",
        [REC_FACT_EVENT] = "event",
        [REC_FACT_STATE] = "state"};
    sim_json_open_list(json, "about");
    for (int fact_kind = 0; fact_kind < REC_FACT_KIND_COUNT; fact_kind++) {
        if (describes(line, (enum rec_fact_kind)fact_kind)) {
            sim_json_put_text(json, NULL, names[fact_kind]);
        }
    }
    sim_json_close_list(json);
}

static void put_record(const struct sim_recorder *rec,
                       const struct sim_why_line *line,
                       struct sim_json_writer *json)
{
    const struct rec_record *r = sim_rec_get(rec, line->record);
    put_state(rec, r->node, line->record, json, "before");
    put_state(rec, r->node, line->record + 1, json, "after");
    if (r->kind != REC_STEP) {
        return;
    }
    sim_json_put_text(json, "input", sim_input_name(r->input));
    sim_json_put_number(json, "entry", line->entry);
    sim_json_put_number(json, "applies", r->n_applied);
    sim_json_put_number(json, "applies_from", r->applied_from);
    sim_json_put_number(json, "writes_snapshot", r->rare->snapshot.index);
    sim_json_put_number(json, "restores", r->rare->restored.index);
    sim_json_put_bool(json, "lease", r->lease);
    if (r->n_ready > 0 || r->input == SIM_INPUT_READ) {
        sim_json_put_number(
            json, "client",
            sim_clients_number(
                r->n_ready > 0 ? rec->ready[r->ready + sim_rules_guilty_read(
                                                           rec, line->record)]
                                     .tag
                               : r->tag));
    }
    if (sim_rec_input(rec, line->record) != NULL) {
        put_message(rec, sim_rec_input(rec, line->record), line->record, json,
                    "received");
    }
    if (line->aspects == 1u << REC_FACT_VIOLATION) {
        put_made(rec, line->record, json);
    }
    if (describes(line, REC_FACT_ROLE) && r->view.role == SIM_LEADER) {
        put_votes(rec, line->record, json);
    }
}

static void put_event(const struct sim_recorder *rec, uint32_t record,
                      struct sim_json_writer *json)
{
    const struct sim_world_event *event = sim_rec_get(rec, record)->rare->event;
    uint64_t until_us = why__until_us(rec, record);
    bool cuts = event->kind == SIM_WORLD_FAULT &&
                sim_action_effect(event->action) == SIM_EFFECT_CUT;
    char caption[SIM_WHY_LINE_SIZE];
    struct sim_text text = sim_text_in(caption, sizeof caption);
    why__describe_event_briefly(rec, record, &text);
    sim_json_put_text(json, "caption", caption);
    if (until_us != SIM_NEVER) {
        sim_json_put_number(json, "until_us", until_us);
    }
    sim_json_open_list(json, "cuts");
    for (uint32_t i = 0; cuts && i < event->n_links; i++) {
        sim_json_open_list(json, NULL);
        sim_json_put_number(json, NULL, event->links[i].a);
        sim_json_put_number(json, NULL, event->links[i].b);
        sim_json_close_list(json);
    }
    sim_json_close_list(json);
}

static void put_step(const struct why_case *failure,
                     const struct sim_why_line *line,
                     struct sim_json_writer *json, const char *name)
{
    const struct sim_recorder *rec = failure->rec;
    sim_json_open_object(json, name);
    sim_json_put_number(json, "step", line->step);
    sim_json_put_number(json, "time_us", line->time_us);
    sim_json_put_number(json, "node", line->node);
    sim_json_put_bool(json, "violates", line->breach);
    sim_json_put_bool(json, "named", line->is_named);
    sim_json_put_text(json, "text", line->text);
    put_fact_kinds(line, json);
    if (describes(line, REC_FACT_OPERATION)) {
        put_operation(failure,
                      sim_history_get(sim_clients_history(failure->clients),
                                      line->number),
                      json);
    } else if (describes(line, REC_FACT_MESSAGE)) {
        const struct rec_message *sent = &rec->messages[line->number];
        put_state(rec, line->node, sent->made + 1, json, "after");
        put_message(rec, sent, sent->arrived, json, "sent");
    } else if (describes(line, REC_FACT_STATE)) {
        put_state(rec, line->node, sim_rec_count_before(rec, line->time_us + 1),
                  json, "after");
    } else if (line->node != SIM_NONE) {
        put_record(rec, line, json);
    } else if (describes(line, REC_FACT_EVENT)) {
        put_event(rec, line->record, json);
    }
    sim_json_close_object(json);
}

/* --- the cause, and the failure ------------------------------------------- */

/* Returns the line of the step to blame, and stores its position. */
static const struct sim_why_line *find_cause(const struct sim_why_story *story,
                                             size_t *index)
{
    for (*index = story->n_lines; *index > 0; --*index) {
        if (why__is_same_step(&story->lines[*index - 1], &story->breach)) {
            return &story->lines[*index - 1];
        }
    }
    return &story->breach;
}

static void put_cause(const struct why_case *failure,
                      struct sim_json_writer *json)
{
    if (!failure->story->breach_on_path) {
        sim_json_put_null(json, "cause");
        return;
    }
    size_t index;
    struct sim_evidence evidence;
    struct sim_why_line line = *find_cause(failure->story, &index);
    bool is_message = describes(&line, REC_FACT_MESSAGE);
    const struct sim_rule *rule =
        sim_rules_show(failure->rec, line.record,
                       is_message ? line.number : REC_NONE, &evidence);
    if (rule != NULL && !is_message && !describes(&line, REC_FACT_START)) {
        line.aspects = 1u << rule->fact_kind;
    }
    sim_json_open_object(json, "cause");
    put_step(failure, &line, json, "step");
    if (index > 0) {
        sim_json_put_number(json, "line", index - 1);
    }
    put_evidence(failure, &evidence, line.record + !is_message, json);
    sim_json_close_object(json);
}

/* Shows the nodes that a symptom is about. */
static void show_symptom(const struct sim_recorder *rec,
                         const struct sim_symptom *symptom,
                         struct sim_evidence *evidence)
{
    const struct rec_message *request = sim_exchange_find(rec, symptom).last;
    if (request != NULL) {
        sim_show_text(evidence, "repeats",
                      sim_message_kind_name(request->message.kind));
        sim_show_node(evidence, "from", request->from);
        sim_show_node(evidence, "to", request->to);
    }
}

/* The page shows the tables in a panel of this width. */
#define TABLE_COLUMNS 80u

static void put_tables(const struct sim_tables *tables,
                       struct sim_json_writer *json)
{
    static const char *const names[SIM_TABLES_PART_COUNT] = {
        [SIM_TABLES_EVENTS] = "events",
        [SIM_TABLES_NODES] = "nodes",
        [SIM_TABLES_INPUTS] = "inputs",
        [SIM_TABLES_MESSAGES] = "messages",
        [SIM_TABLES_OPERATIONS] = "operations",
        [SIM_TABLES_READ] = "read"};
    sim_json_open_list(json, "report");
    for (size_t part = 0; part < SIM_TABLES_PART_COUNT; part++) {
        const struct sim_grid *grid = &tables->parts[part];
        if (sim_grid_rows(grid) == 0) {
            continue;
        }
        struct sim_text text = {0};
        sim_grid_add(&text, grid, (struct sim_margins){0, TABLE_COLUMNS});
        sim_json_open_object(json, NULL);
        sim_json_put_text(json, "title", grid->title.text);
        sim_json_put_text(json, "text", text.bytes);
        sim_json_put_text(json, "name", names[part]);
        sim_json_close_object(json);
        free(text.bytes);
    }
    sim_json_close_list(json);
}

static void put_failure(const struct why_case *failure,
                        struct sim_json_writer *json)
{
    const struct sim_recorder *rec = failure->rec;
    struct sim_evidence evidence = failure->evidence;
    uint32_t next = (uint32_t)rec->n_records;
    sim_json_open_object(json, "failure");
    if (failure->symptom != NULL) {
        struct sim_interval time = failure->symptom->time;
        sim_json_put_number(json, "from_us", time.from_us);
        sim_json_put_number(json, "until_us", time.until_us);
        next = sim_rec_count_before(rec, time.until_us + 1);
        show_symptom(rec, failure->symptom, &evidence);
    }
    put_tables(failure->tables, json);
    put_evidence(failure, &evidence, next, json);
    sim_json_close_object(json);
}

void why__put_case(const struct why_case *failure, struct sim_json_writer *json,
                   const char *name)
{
    sim_json_open_object(json, name);
    sim_json_open_list(json, "steps");
    for (size_t i = 0; i < failure->story->n_lines; i++) {
        put_step(failure, &failure->story->lines[i], json, NULL);
    }
    sim_json_close_list(json);
    put_cause(failure, json);
    put_failure(failure, json);
    sim_json_close_object(json);
}
