#include "sim/explain/why/columns.h"

#include "sim/base/columns.h"
#include "sim/base/text.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/checks/model/kv.h"
#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/node/set_json.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/trace/event.h"
#include "sim/explain/why/internal.h"
#include "sim/node.h"

/* --- text ----------------------------------------------------------------- */

static void put_strings(struct sim_json_writer *json, const char *name,
                        const char *const *strings, size_t count)
{
    sim_json_open_list(json, name);
    for (size_t i = 0; i < count; i++) {
        sim_json_put_text(json, NULL, strings[i]);
    }
    sim_json_close_list(json);
}

static void put_names(struct sim_json_writer *json)
{
    static const char *const records[] = {
        [REC_START] = "life",      [REC_CRASH] = "crash", [REC_STEP] = "step",
        [REC_DURABLE] = "durable", [REC_EVENT] = "event",
    };
    static const char *const outcomes[] = {
        [REC_ARRIVED] = "arrived",       [REC_IN_FLIGHT] = "under_way",
        [REC_NEVER_LEFT] = "never_left", [REC_LOST_BY_CHANCE] = "lost",
        [REC_LOST_BY_CUT] = "cut",       [REC_RECEIVER_DOWN] = "found_down",
        [REC_DISCARDED] = "absorbed",
    };
    static const char *const entries[] = {
        [SIM_ENTRY_INTERNAL] = "internal",
        [SIM_ENTRY_COMMAND] = "command",
        [SIM_ENTRY_CONFIGURATION] = "configuration",
        [SIM_ENTRY_SESSION] = "session",
    };
    sim_json_open_object(json, "names");
    put_strings(json, "record", records, sizeof records / sizeof *records);
    put_strings(json, "outcome", outcomes, sizeof outcomes / sizeof *outcomes);
    put_strings(json, "entry", entries, sizeof entries / sizeof *entries);
    sim_json_open_list(json, "input");
    for (int kind = 0; kind <= SIM_INPUT_SNAPSHOT; kind++) {
        sim_json_put_text(json, NULL,
                          sim_input_name((enum sim_input_kind)kind));
    }
    sim_json_close_list(json);
    sim_json_open_list(json, "role");
    for (int role = 0; role <= SIM_LEADER; role++) {
        sim_json_put_text(json, NULL, sim_role_name((enum sim_role)role));
    }
    sim_json_close_list(json);
    sim_json_open_list(json, "message");
    for (int kind = 0; kind < SIM_MESSAGE_KIND_COUNT; kind++) {
        sim_json_put_text(json, NULL,
                          sim_message_kind_name((enum sim_message_kind)kind));
    }
    sim_json_close_list(json);
    sim_json_close_object(json);
}

/* --- which records -------------------------------------------------------- */

/* The exported part has records `first` to `end`, and the earlier ones that
 * give each node's state at that point, in memory and on disk. */
struct part {
    const struct sim_recorder *rec;
    uint32_t first, end;
    /* Those records made these messages. */
    uint32_t first_message, end_message;
    uint32_t earlier[2 * SIM_MAX_NODES];
    size_t n_earlier;
};

static void add_earlier(struct part *part, uint32_t record)
{
    if (record != REC_NONE && record < part->first) {
        part->earlier[part->n_earlier++] = record;
    }
}

static struct part part_of(const struct sim_recorder *rec, uint64_t from_us,
                           uint64_t to_us)
{
    struct part part = {.rec = rec,
                        .first = sim_rec_count_before(rec, from_us)};
    part.end = part.first;
    while (part.end < rec->n_records &&
           rec->records[part.end].time_us <= to_us) {
        part.end++;
    }
    part.first_message = sim_rec_sent_from(rec, part.first);
    part.end_message = sim_rec_sent_from(rec, part.end);
    for (uint32_t node = 1; node <= rec->n && part.first > 0; node++) {
        uint32_t memory = sim_rec_at(rec, node, part.first - 1);
        add_earlier(&part, memory);
        const struct rec_record *disk = sim_rec_disk(rec, node, part.first);
        if (disk != NULL && memory != REC_NONE &&
            disk > sim_rec_get(rec, memory)) {
            add_earlier(&part, (uint32_t)(disk - rec->records));
        }
    }
    return part;
}

static bool is_shown(const struct part *part, uint32_t record)
{
    for (size_t i = 0; i < part->n_earlier && record < part->first; i++) {
        if (part->earlier[i] == record) {
            return true;
        }
    }
    return record >= part->first && record < part->end;
}

/* --- records -------------------------------------------------------------- */

/* Fills in the node's state after the record. A DURABLE has only the disk, and
 * most other records only the memory, so the rest comes from an earlier one. */
static void fill_record(const struct sim_recorder *rec,
                        const struct rec_record *r, int64_t *row)
{
    const struct rec_record *memory = r;
    const struct rec_record *disk = r;
    if (r->kind == REC_DURABLE && r->before != REC_NONE) {
        memory = sim_rec_get(rec, r->before);
    }
    if (r->kind != REC_DURABLE && r->kind != REC_START &&
        r->stored != REC_NONE) {
        disk = sim_rec_get(rec, r->stored);
    }
    size_t at = 4;
    row[at++] = r->kind == REC_STEP ? (int64_t)r->input : 0;
    row[at++] = r->tag != 0 ? (int64_t)sim_clients_number(r->tag) + 1 : 0;
    row[at++] = (int64_t)memory->view.role;
    row[at++] = (int64_t)memory->view.hard_state.term;
    row[at++] = memory->view.hard_state.vote;
    row[at++] = memory->view.leader;
    row[at++] = (int64_t)memory->view.commit_index;
    row[at++] = (int64_t)memory->view.last_applied;
    row[at++] = (int64_t)memory->view.snapshot.index;
    row[at++] = memory->tip;
    row[at++] = disk->tip;
    row[at++] = (int64_t)disk->disk.term;
    row[at] = disk->disk.vote;
}

static void put_records(const struct part *part, struct sim_json_writer *json)
{
    const struct sim_recorder *rec = part->rec;
    static const char *const names[] = {
        "kind",     "node", "step", "time_us",   "input",     "client",
        "role",     "term", "vote", "leader",    "commit",    "applied",
        "snapshot", "log",  "disk", "disk_term", "disk_vote", NULL};
    struct sim_columns columns = {.names = names};
    int64_t row[SIM_MAX_COLUMNS] = {0};
    for (uint32_t i = 0; i < part->end; i++) {
        const struct rec_record *r = &rec->records[i];
        if (!is_shown(part, i)) {
            continue;
        }
        row[0] = (int64_t)r->kind;
        row[1] = r->node;
        row[2] = (int64_t)r->step;
        row[3] = (int64_t)r->time_us;
        if (r->kind != REC_EVENT) {
            fill_record(rec, r, row);
        }
        sim_columns_add(&columns, row);
    }
    sim_columns_put(&columns, json, "records");
    sim_json_open_list(json, "events");
    for (uint32_t i = part->first; i < part->end; i++) {
        if (rec->records[i].kind == REC_EVENT) {
            char string[SIM_WHY_LINE_SIZE];
            struct sim_text text = sim_text_in(string, sizeof string);
            sim_world_event_describe(&text, rec->records[i].rare->event);
            sim_json_put_text(json, NULL, string);
        }
    }
    sim_json_close_list(json);
}

/* --- messages ------------------------------------------------------------- */

static void put_messages(const struct part *part, struct sim_json_writer *json)
{
    const struct sim_recorder *rec = part->rec;
    static const char *const names[] = {
        "from",    "to",       "made",      "left_us", "arrived", "end_us",
        "outcome", "kind",     "term",      "granted", "match",   "entries",
        "commit",  "log_term", "log_index", NULL};
    struct sim_columns columns = {.names = names};
    for (uint32_t i = part->first_message; i < part->end_message; i++) {
        const struct rec_message *sent = &rec->messages[i];
        const struct sim_message *message = &sent->message;
        const struct rec_record *made = sim_rec_get(rec, sent->made);
        bool has_arrived = sent->arrived != REC_NONE;
        const struct rec_record *arrived =
            has_arrived ? sim_rec_get(rec, sent->arrived) : NULL;
        uint64_t left_us =
            sent->left_us != SIM_NEVER ? sent->left_us : made->time_us;
        uint64_t lost_us = sent->lost_us != SIM_NEVER ? sent->lost_us : 0;
        uint64_t end_us = has_arrived ? arrived->time_us : lost_us;
        const int64_t row[] = {
            sent->from,
            sent->to,
            (int64_t)made->step,
            (int64_t)left_us,
            has_arrived ? (int64_t)arrived->step : 0,
            (int64_t)end_us,
            (int64_t)sent->outcome,
            (int64_t)message->kind,
            (int64_t)message->term,
            message->granted,
            (int64_t)message->match_index,
            message->n_entries,
            (int64_t)message->commit_index,
            (int64_t)message->place.term,
            (int64_t)message->place.index,
        };
        sim_columns_add(&columns, row);
    }
    sim_columns_put(&columns, json, "messages");
}

static void put_repeats(const struct part *part, struct sim_json_writer *json)
{
    const struct sim_recorder *rec = part->rec;
    static const char *const names[] = {"step", "message", NULL};
    struct sim_columns columns = {.names = names};
    for (uint32_t i = part->first; i < part->end; i++) {
        const struct rec_record *r = &rec->records[i];
        if (r->received != REC_NONE && r->received >= part->first_message &&
            rec->messages[r->received].arrived != i) {
            const int64_t row[] = {(int64_t)r->step,
                                   r->received - part->first_message};
            sim_columns_add(&columns, row);
        }
    }
    sim_columns_put(&columns, json, "repeats");
}

/* --- logs ----------------------------------------------------------------- */

static void put_commands(const struct sim_recorder *rec,
                         struct sim_json_writer *json)
{
    sim_json_open_list(json, "commands");
    for (sim_tip tip = 1; tip < sim_log_tree_count(rec->tree); tip++) {
        struct sim_entry entry = sim_log_tree_entry(rec->tree, tip);
        char text[SIM_COMMAND_TEXT_SIZE] = "not stored by a witness";
        if (entry.kind != SIM_ENTRY_COMMAND) {
            continue;
        }
        if (!entry.omitted) {
            sim_command_describe(entry.data, entry.size, text);
        }
        sim_json_put_text(json, NULL, text);
    }
    sim_json_close_list(json);
}

void why__put_members(struct sim_json_writer *json,
                      const struct sim_configuration *members)
{
    sim_json_put_set(json, "voters", &members->voters);
    sim_json_put_set(json, "old_voters", &members->old_voters);
    sim_json_put_set(json, "learners", &members->learners);
    sim_json_put_set(json, "witnesses", &members->witnesses);
}

void why__put_quorum_counts(struct sim_json_writer *json,
                            const struct sim_set *nodes,
                            const struct sim_configuration *members)
{
    const struct sim_set *groups[] = {&members->voters, &members->old_voters};
    sim_json_open_list(json, "shares");
    for (int i = 0; i < (sim_configuration_is_joint(members) ? 2 : 1); i++) {
        struct sim_set counted = sim_set_intersection(groups[i], nodes);
        sim_json_open_object(json, NULL);
        sim_json_put_set(json, "voters", groups[i]);
        sim_json_put_number(json, "count", sim_set_count(&counted));
        sim_json_put_number(json, "needed", sim_set_count(groups[i]) / 2 + 1);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}

static void put_elections(const struct part *part, struct sim_json_writer *json)
{
    const struct sim_recorder *rec = part->rec;
    sim_json_open_list(json, "elections");
    for (uint32_t i = part->first; i < part->end; i++) {
        const struct rec_record *r = sim_rec_get(rec, i);
        if (r->kind != REC_STEP || r->view.role != SIM_LEADER ||
            sim_rec_view_before(rec, i).role == SIM_LEADER ||
            rec->machines[r->node].traits.hides_vote ||
            sim_rec_members_before(rec, i) == NULL) {
            continue;
        }
        struct sim_set votes = sim_rec_votes(rec, i, NULL);
        sim_json_open_object(json, NULL);
        sim_json_put_number(json, "step", r->step);
        why__put_quorum_counts(json, &votes, sim_rec_members_before(rec, i));
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}

static void put_members_of(const struct sim_recorder *rec, sim_tip tip,
                           struct sim_json_writer *json)
{
    const struct sim_configuration *members = sim_rec_members(rec, tip);
    if (members != NULL) {
        sim_json_open_object(json, NULL);
        sim_json_put_number(json, "entry", tip);
        why__put_members(json, members);
        sim_json_close_object(json);
    }
}

static void put_entries(const struct sim_recorder *rec,
                        struct sim_json_writer *json)
{
    static const char *const names[] = {"parent", "index", "term", "kind",
                                        NULL};
    struct sim_columns columns = {.names = names};
    const int64_t none[SIM_MAX_COLUMNS] = {0};
    sim_columns_add(&columns, none);
    for (sim_tip tip = 1; tip < sim_log_tree_count(rec->tree); tip++) {
        struct sim_position position = sim_log_tree_position(rec->tree, tip);
        const int64_t row[] = {
            sim_log_tree_parent(rec->tree, tip), (int64_t)position.index,
            (int64_t)position.term,
            (int64_t)sim_log_tree_entry(rec->tree, tip).kind};
        sim_columns_add(&columns, row);
    }
    sim_columns_put(&columns, json, "entries");
    put_commands(rec, json);
    sim_json_open_list(json, "members");
    put_members_of(rec, SIM_ROOT, json);
    for (sim_tip tip = 1; tip < sim_log_tree_count(rec->tree); tip++) {
        if (sim_log_tree_entry(rec->tree, tip).kind ==
            SIM_ENTRY_CONFIGURATION) {
            put_members_of(rec, tip, json);
        }
    }
    sim_json_close_list(json);
}

/* --- clients -------------------------------------------------------------- */

/* Writes the operations that were open at some time from `from_us` to
 * `to_us`. */
static void put_operations(const struct sim_recorder *rec,
                           const struct sim_clients *clients, uint64_t from_us,
                           uint64_t to_us, struct sim_json_writer *json)
{
    static const char *const names[] = {"client", "called_us", "answered_us",
                                        "node", NULL};
    const struct sim_history *history = sim_clients_history(clients);
    struct sim_columns columns = {.names = names};
    struct sim_json_writer texts = {0};
    for (uint32_t i = 0; i < rec->n_operations; i++) {
        const struct rec_operation *operation = &rec->operations[i];
        const int64_t row[] = {operation->client, (int64_t)operation->called_us,
                               (int64_t)operation->answered_us,
                               operation->node};
        char text[SIM_OPERATION_TEXT_SIZE] = "";
        if (operation->called_us > to_us ||
            (operation->answered_us > 0 && operation->answered_us < from_us)) {
            continue;
        }
        sim_columns_add(&columns, row);
        if (operation->text != SIZE_MAX) {
            sim_json_put_text(&texts, NULL, rec->texts + operation->text);
        } else if (sim_history_next(history, i) == i) {
            sim_json_put_text(&texts, NULL,
                              sim_clients_describe(clients, i, text));
        } else {
            sim_json_put_text(&texts, NULL, text);
        }
    }
    sim_columns_put(&columns, json, "operations");
    sim_json_open_list(json, "requests");
    if (texts.size > 0) {
        sim_json_put_raw(json, NULL, texts.text, texts.size);
    }
    sim_json_close_list(json);
    sim_json_writer_clear(&texts);
}

/* --- the world ------------------------------------------------------------ */

static void put_blocked(const struct sim_epoch *epoch,
                        struct sim_json_writer *json)
{
    sim_json_open_list(json, "blocked");
    for (uint32_t from = 1; from <= epoch->n; from++) {
        const struct sim_set *set = &epoch->of[from].blocked;
        SIM_SET_FOR_EACH (to, set) {
            sim_json_open_list(json, NULL);
            sim_json_put_number(json, NULL, from);
            sim_json_put_number(json, NULL, to);
            sim_json_close_list(json);
        }
    }
    sim_json_close_list(json);
}

static void put_conditions(const struct sim_recorder *rec,
                           struct sim_json_writer *json)
{
    static const struct {
        const char *name;
        enum sim_state state;
    } states[] = {
        {"down", SIM_STATE_DOWN},
        {"paused", SIM_STATE_PAUSED},
        {"hung", SIM_STATE_DISK_HUNG},
        {"disks", SIM_STATE_DISK_FAULTY},
        {"clocks", SIM_STATE_CLOCK_FAULTY},
        {"no_clients", SIM_STATE_NO_CLIENTS},
    };
    sim_json_open_list(json, "conditions");
    for (size_t i = 0; i < rec->timeline.count; i++) {
        const struct sim_epoch *epoch = sim_timeline_get(&rec->timeline, i);
        sim_json_open_object(json, NULL);
        sim_json_put_number(json, "time_us", epoch->from_us);
        for (size_t k = 0; k < sizeof states / sizeof *states; k++) {
            struct sim_set nodes = sim_epoch_nodes(epoch, states[k].state);
            sim_json_put_set(json, states[k].name, &nodes);
        }
        put_blocked(epoch, json);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}

void sim_why_put_columns(const struct sim_recorder *rec,
                         const struct sim_clients *clients, uint64_t from_us,
                         uint64_t to_us, struct sim_json_writer *json)
{
    struct part part = part_of(rec, from_us, to_us);
    put_names(json);
    sim_json_put_number(json, "nodes", rec->n);
    if (rec->machines[1].traits.hides_role) {
        sim_json_put_bool(json, SIM_OPAQUE_KEY, true);
    }
    put_records(&part, json);
    put_messages(&part, json);
    put_repeats(&part, json);
    put_elections(&part, json);
    put_entries(rec, json);
    put_operations(rec, clients, from_us, to_us, json);
    put_conditions(rec, json);
}

void sim_why_put_timers(const struct sim_recorder *rec,
                        struct sim_json_writer *json, const char *name)
{
    static const char *const names[] = {"deadline_us", NULL};
    struct sim_columns columns = {.names = names};
    for (uint32_t i = 0; i < rec->n_records; i++) {
        const struct rec_record *r = sim_rec_get(rec, i);
        if (r->kind == REC_DURABLE && r->before != REC_NONE) {
            r = sim_rec_get(rec, r->before);
        }
        bool is_set = r->kind == REC_STEP && r->deadline_us != SIM_NEVER &&
                      r->deadline_us > r->local_us;
        const int64_t row[] = {
            is_set ? (int64_t)(r->time_us + r->deadline_us - r->local_us) : 0};
        sim_columns_add(&columns, row);
    }
    sim_columns_put(&columns, json, name);
}
