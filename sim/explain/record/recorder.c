#include "sim/explain/record/recorder.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/explain/record/index.h"
#include "sim/node.h"

/* Most short runs fit, so their records are never moved. */
#define FIRST_ROOM 16384u

/* --- records -------------------------------------------------------------- */

/* A long run's arrays do not fit into the cache. This asks for the memory of a
 * later item, so that no step has to wait for it. */
__attribute__((always_inline)) static inline void
prefetch(const void *items, size_t count, size_t capacity, size_t size)
{
    enum { ITEMS_AHEAD = 4, CACHE_LINE = 64 };
    if (count + ITEMS_AHEAD < capacity) {
        const char *item = (const char *)items + (count + ITEMS_AHEAD) * size;
        for (size_t at = 0; at < size; at += CACHE_LINE) {
            __builtin_prefetch(item + at, 1);
        }
    }
}

/* Returns a new record with its time and node. It is valid until the next. */
static struct rec_record *add(struct sim_recorder *rec, enum rec_kind kind,
                              uint32_t node)
{
    assert(node <= rec->n);
    assert(rec->n_records < REC_NONE);
    rec->records = sim_grow(rec->records, &rec->records_capacity,
                            rec->n_records + 1, sizeof *rec->records);
    prefetch(rec->records, rec->n_records, rec->records_capacity,
             sizeof *rec->records);
    struct rec_record *record = &rec->records[rec->n_records];
    *record = (struct rec_record){
        .kind = kind,
        .node = (uint8_t)node,
        .before = rec->latest[node],
        .stored = rec->stored[node],
        .step = rec->step,
        .time_us = rec->time_us,
        .options = rec->machines[node].options,
        .rare = &rec->nothing_rare,
        .received = REC_NONE,
    };
    if (kind == REC_START || kind == REC_CRASH || kind == REC_STEP) {
        rec->latest[node] = (uint32_t)rec->n_records;
    }
    if (kind == REC_START || kind == REC_DURABLE) {
        rec->stored[node] = (uint32_t)rec->n_records;
    }
    rec->n_records++;
    return record;
}

/* Returns the record's rare fields for writing. */
static struct rec_rare *rare_of(struct sim_recorder *rec,
                                struct rec_record *record)
{
    if (record->rare == &rec->nothing_rare) {
        record->rare = sim_calloc(1, sizeof *record->rare);
    }
    return record->rare;
}

/* Copies the text into `texts`, and returns its offset. */
static size_t keep_text(struct sim_recorder *rec, const char *string,
                        size_t size)
{
    size_t offset = rec->n_texts;
    rec->texts =
        sim_grow(rec->texts, &rec->texts_capacity, offset + size + 1, 1);
    memcpy(rec->texts + offset, string, size);
    rec->texts[offset + size] = '\0';
    rec->n_texts += size + 1;
    return offset;
}

void sim_recorder_event(struct sim_recorder *rec,
                        const struct sim_world_event *event)
{
    rare_of(rec, add(rec, REC_EVENT, SIM_NONE))->event =
        sim_world_event_copy(event);
}

/* --- clients -------------------------------------------------------------- */

static void note_end(struct sim_recorder *rec,
                     const struct sim_clients *clients, uint32_t number)
{
    struct rec_operation *operation = &rec->operations[number];
    const struct sim_history_operation *known =
        sim_history_get(sim_clients_history(clients), number);
    char text[SIM_OPERATION_TEXT_SIZE];
    text[0] = '\0';
    if (rec->is_shown) {
        sim_clients_describe(clients, number, text);
    }
    operation->node = known->result.node;
    operation->answered_us = known->returned_us;
    operation->text = keep_text(rec, text, strlen(text));
}

void sim_recorder_operation(struct sim_recorder *rec,
                            const struct sim_client_action *action)
{
    if (action->clients == NULL) {
        return;
    }
    if (action->ended != SIM_NO_OPERATION) {
        note_end(rec, action->clients, action->ended);
    }
    if (action->begun != SIM_NO_OPERATION) {
        assert(action->begun == rec->n_operations);
        SIM_PUSH(rec->operations, rec->n_operations, rec->operations_capacity,
                 (struct rec_operation){.client = action->client,
                                        .called_us = rec->time_us,
                                        .text = SIZE_MAX});
    }
}

/* --- construction --------------------------------------------------------- */

struct sim_recorder *sim_recorder_new(const struct sim_log_tree *tree,
                                      struct sim_memberships *memberships,
                                      uint32_t n_nodes, bool leases)
{
    assert(tree != NULL);
    assert(memberships != NULL);
    assert(n_nodes >= 1);
    assert(n_nodes <= SIM_MAX_NODES);
    struct sim_recorder *rec = sim_calloc(1, sizeof *rec);
    rec->tree = tree;
    rec->memberships = memberships;
    rec->n = n_nodes;
    rec->timeline = sim_timeline_new(n_nodes, false);
    rec->leases = leases;
    rec->indexes = sim_rec_indexes_new();
    rec->check = SIM_CHECK_COUNT;
    rec->failed_record = REC_NONE;
    rec->records = sim_grow(NULL, &rec->records_capacity, FIRST_ROOM,
                            sizeof *rec->records);
    rec->messages = sim_grow(NULL, &rec->messages_capacity, FIRST_ROOM,
                             sizeof *rec->messages);
    rec->latest = sim_calloc((size_t)n_nodes + 1, sizeof *rec->latest);
    rec->stored = sim_calloc((size_t)n_nodes + 1, sizeof *rec->stored);
    rec->machines = sim_calloc((size_t)n_nodes + 1, sizeof *rec->machines);
    for (uint32_t i = 0; i <= n_nodes; i++) {
        rec->latest[i] = REC_NONE;
        rec->stored[i] = REC_NONE;
    }
    return rec;
}

void sim_recorder_free(struct sim_recorder *rec)
{
    if (rec == NULL) {
        return;
    }
    for (size_t i = 0; i < rec->n_records; i++) {
        if (rec->records[i].rare != &rec->nothing_rare) {
            free(rec->records[i].rare->event);
            free(rec->records[i].rare->warning);
            free(rec->records[i].rare->preempted_at);
            free(rec->records[i].rare);
        }
    }
    free(rec->latest);
    free(rec->stored);
    free(rec->machines);
    free(rec->records);
    free(rec->messages);
    free(rec->packets);
    free(rec->operations);
    free(rec->ready);
    free(rec->departed);
    sim_table_clear(&rec->reads);
    sim_rec_indexes_free(rec->indexes);
    free(rec->results);
    free(rec->texts);
    sim_timeline_free(&rec->timeline);
    free(rec);
}

void sim_recorder_set_node(struct sim_recorder *rec, uint32_t node,
                           const struct sim_node_type *type,
                           const struct sim_node_options *options)
{
    assert(node >= 1);
    assert(node <= rec->n);
    rec->machines[node] = (struct rec_machine){
        .type = type, .traits = sim_traits_of(type), .options = options};
}

void sim_recorder_set_time(struct sim_recorder *rec, uint64_t step,
                           uint64_t time_us)
{
    rec->step = step;
    rec->time_us = time_us;
}

/* The failed step is that of the first node that the violation names. */
void sim_recorder_end(struct sim_recorder *rec, enum sim_check check,
                      const struct sim_violation *violation)
{
    rec->check = check;
    rec->outputs_refused = violation == NULL;
    rec->failed_record = REC_NONE;
    for (size_t at = rec->n_records; at > 0 && rec->failed_record == REC_NONE;
         at--) {
        const struct rec_record *r = &rec->records[at - 1];
        if (r->kind == REC_STEP &&
            (violation == NULL ||
             (violation->n_nodes > 0 && violation->nodes[0] == r->node &&
              violation->step == r->step))) {
            rec->failed_record = (uint32_t)at - 1;
        }
    }
}

/* --- starts and crashes --------------------------------------------------- */

void sim_recorder_boot(struct sim_recorder *rec, uint32_t node, sim_tip durable,
                       struct sim_hard_state hard_state,
                       const struct sim_view *view, uint64_t first_index)
{
    struct rec_record *record = add(rec, REC_START, node);
    record->view = *view;
    rare_of(rec, record)->first_index = first_index;
    record->disk = hard_state;
    record->tip = durable;
}

void sim_recorder_durable(struct sim_recorder *rec, uint32_t node,
                          sim_tip durable, struct sim_hard_state hard_state)
{
    struct rec_record *record = add(rec, REC_DURABLE, node);
    record->disk = hard_state;
    record->tip = durable;
}

void sim_recorder_note_disk_error(struct sim_recorder *rec, uint32_t node)
{
    rec->records[rec->latest[node]].has_disk_error = true;
}

void sim_recorder_exempt(struct sim_recorder *rec, uint32_t node,
                         struct sim_node_exemptions exempt)
{
    rec->machines[node].exempt = exempt;
}

void sim_recorder_unshown_log(struct sim_recorder *rec, uint32_t node,
                              bool is_unshown)
{
    rec->machines[node].has_unshown_log = is_unshown;
}

void sim_recorder_crash(struct sim_recorder *rec, uint32_t node, bool by_write)
{
    rec->machines[node].exempt = (struct sim_node_exemptions){0};
    struct rec_record *record = add(rec, REC_CRASH, node);
    assert(record->before != REC_NONE);
    record->by_write = by_write;
    record->view = rec->records[record->before].view;
    record->tip = rec->records[record->before].tip;
}

/* --- a step --------------------------------------------------------------- */

static void note_read(struct sim_recorder *rec, const struct rec_record *read)
{
    const uint64_t key[] = {read->node, read->tag};
    uint32_t number = (uint32_t)(read - rec->records);
    sim_table_put(&rec->reads, (const uint8_t *)key, sizeof key,
                  (const uint8_t *)&number, sizeof number);
}

/* Returns the READ that the step answers, or REC_NONE. */
static uint32_t note_response(struct sim_recorder *rec,
                              const struct rec_record *step, uint64_t tag)
{
    const uint64_t key[] = {step->node, tag};
    const uint8_t *value;
    uint32_t size;
    uint32_t asked = REC_NONE;
    if (sim_table_get(&rec->reads, (const uint8_t *)key, sizeof key, &value,
                      &size)) {
        memcpy(&asked, value, sizeof asked);
        rec->records[asked].answered = true;
    }
    return asked;
}

static void note_ready(struct sim_recorder *rec, struct rec_record *record,
                       uint64_t tag)
{
    const struct rec_ready ready = {tag, note_response(rec, record, tag)};
    if (record->n_ready == 0) {
        record->ready = (uint32_t)rec->n_ready;
    }
    SIM_PUSH(rec->ready, rec->n_ready, rec->ready_capacity, ready);
    record->n_ready++;
}

static void note_result(struct sim_recorder *rec,
                        const struct sim_output *output)
{
    if (output->result.outcome != SIM_OUTCOME_OK) {
        return;
    }
    SIM_PUSH(rec->results, rec->n_results, rec->results_capacity,
             (struct rec_result){(uint32_t)rec->n_records - 1,
                                 sim_clients_number(output->result.tag),
                                 output->result.is_read});
}

static void note_apply(struct sim_recorder *rec, struct rec_record *record,
                       const struct sim_output *output)
{
    if (record->n_applied == 0) {
        record->applied_from = output->apply.first_index;
    }
    record->n_applied += output->apply.n_entries;
    for (uint32_t i = 0; i < output->apply.n_entries; i++) {
        const struct sim_entry *entry = &output->apply.entries[i];
        if (entry->kind == SIM_ENTRY_SESSION && entry->session != 0) {
            rare_of(rec, record)->closed = entry->session;
        }
        if (entry->verdict != SIM_COMMAND_FRESH &&
            record->rare->filtered_index == 0) {
            rare_of(rec, record)->filtered_index =
                output->apply.first_index + i;
            rare_of(rec, record)->verdict = entry->verdict;
        }
    }
}

static void note_output(struct sim_recorder *rec, struct rec_record *record,
                        const struct sim_output *output)
{
    switch (output->kind) {
    case SIM_OUTPUT_WRITE:
        if (output->write.has_hard_state) {
            rec->machines[record->node].hard_state_write = output->write.id;
        }
        if (output->write.has_snapshot) {
            rare_of(rec, record)->snapshot = output->write.snapshot.position;
        }
        break;
    case SIM_OUTPUT_ACCEPTED:
        record->accepted = true;
        record->accepted_index = output->accepted.position.index;
        break;
    case SIM_OUTPUT_RESTORE:
        rare_of(rec, record)->restored = output->restore.position;
        break;
    case SIM_OUTPUT_APPLY:
        note_apply(rec, record, output);
        break;
    case SIM_OUTPUT_READY:
        note_ready(rec, record, output->ready.tag);
        break;
    case SIM_OUTPUT_RESULT:
        note_result(rec, output);
        break;
    case SIM_OUTPUT_WARNING:
        rare_of(rec, record)->warning = sim_strdup(output->warning);
        break;
    case SIM_OUTPUT_HELD:
        rare_of(rec, record)->preempted_at = sim_strdup(output->held_at);
        break;
    case SIM_OUTPUT_TIMER:
        record->deadline_us = output->timer.deadline_us;
        break;
    case SIM_OUTPUT_REJECTED:
        record->rejected |= record->tag == output->rejected.tag;
        record->put_off = output->rejected.reason == SIM_LATER;
        if (record->tag != output->rejected.tag ||
            record->input == SIM_INPUT_READ) {
            note_response(rec, record, output->rejected.tag);
        }
        break;
    case SIM_OUTPUT_SEND:
        break;
    }
}

/* The protocol lets a program with leases go by the read's own field alone. */
static bool may_use_lease(const struct sim_recorder *rec,
                          const struct rec_machine *machine)
{
    return rec->leases || (machine->traits.leases_on_request &&
                           (machine->type->features & SIM_FEATURE_LEASES) != 0);
}

static uint32_t find_log_since(const struct sim_recorder *rec,
                               const struct rec_record *step)
{
    const struct rec_record *before =
        step->before != REC_NONE ? &rec->records[step->before] : NULL;
    if (before == NULL || before->tip != step->tip ||
        sim_position_compare(before->view.last, step->view.last) != 0) {
        return (uint32_t)(step - rec->records);
    }
    return before->kind == REC_STEP ? before->log_since : step->before;
}

SIM_FLAT void sim_recorder_step(struct sim_recorder *rec,
                                const struct sim_observation *seen,
                                uint32_t received)
{
    sim_recorder_set_time(rec, seen->step, seen->time_us);
    struct rec_record *record = add(rec, REC_STEP, seen->node);
    record->view = *seen->after;
    record->tip = seen->tip_after;
    record->log_since = find_log_since(rec, record);
    record->input = seen->input->kind;
    record->local_us = seen->input->now_us;
    record->received = received;
    record->deadline_us = record->before == REC_NONE
                              ? SIM_NEVER
                              : rec->records[record->before].deadline_us;
    struct rec_machine *machine = &rec->machines[seen->node];
    if (seen->input->kind == SIM_INPUT_WRITTEN &&
        seen->input->written.write_id >= machine->hard_state_write) {
        machine->hard_state_write = 0;
    }
    record->exempt = machine->exempt;
    record->has_disk_error = seen->input->kind == SIM_INPUT_FAILED;
    record->in_session = seen->input->kind == SIM_INPUT_PROPOSAL &&
                         seen->input->proposal.session != 0;
    if (seen->input->kind == SIM_INPUT_TRANSFER) {
        rare_of(rec, record)->transfer_to = seen->input->transfer.to;
    }
    record->lease = seen->input->kind == SIM_INPUT_READ &&
                    seen->input->read.lease && may_use_lease(rec, machine);
    /* The rules about reads do not hold a service to an answer. */
    record->answered =
        seen->input->kind == SIM_INPUT_READ && seen->input->read.to_service;
    if (!sim_input_asks(seen->input, &record->tag)) {
        record->tag = 0;
    }
    if (record->input == SIM_INPUT_READ) {
        note_read(rec, record);
    }
    if (received != REC_NONE) {
        struct rec_message *sent = &rec->messages[received];
        sent->outcome = REC_ARRIVED;
        if (sent->arrived == REC_NONE) {
            sent->arrived = (uint32_t)rec->n_records - 1;
        }
    }
    for (size_t i = 0; i < seen->outputs->count; i++) {
        note_output(rec, record, &seen->outputs->items[i]);
    }
    record->is_unreported = machine->hard_state_write > 0;
    record->has_unshown_log = machine->has_unshown_log;
}

/* --- messages ------------------------------------------------------------- */

uint32_t sim_recorder_send(struct sim_recorder *rec, uint32_t node, uint32_t to,
                           const struct sim_message *message)
{
    assert(rec->n_messages < REC_NONE);
    rec->messages = sim_grow(rec->messages, &rec->messages_capacity,
                             rec->n_messages + 1, sizeof *rec->messages);
    prefetch(rec->messages, rec->n_messages, rec->messages_capacity,
             sizeof *rec->messages);
    rec->messages[rec->n_messages] = (struct rec_message){
        .from = node,
        .to = to,
        .made = rec->latest[node],
        .arrived = REC_NONE,
        .left_us = SIM_NEVER,
        .lost_us = SIM_NEVER,
        .outcome = REC_NEVER_LEFT,
        .message = *message,
    };
    rec->has_opaque_messages |= message->kind == SIM_MESSAGE_OTHER;
    rec->has_readable_messages |= message->kind != SIM_MESSAGE_OTHER;
    return (uint32_t)rec->n_messages++;
}

void sim_recorder_packet(struct sim_recorder *rec, struct rec_packet packet,
                         const char *text)
{
    packet.time_us = rec->time_us;
    packet.text = text != NULL ? keep_text(rec, text, strlen(text)) : SIZE_MAX;
    SIM_PUSH(rec->packets, rec->n_packets, rec->packets_capacity, packet);
}

void sim_recorder_leaves(struct sim_recorder *rec, uint32_t number)
{
    struct rec_message *sent = &rec->messages[number];
    if (sent->left_us != SIM_NEVER) { /* It is sent again. */
        return;
    }
    sent->left_us = rec->time_us;
    sent->left_step = rec->step;
    sent->left = (uint32_t)rec->n_records;
    sent->outcome = REC_IN_FLIGHT;
    if (rec->only_rule != NULL) {
        SIM_PUSH(rec->departed, rec->n_departed, rec->departed_capacity,
                 number);
    }
}

/* Keeps the outcome if another copy has already arrived. */
void sim_recorder_lost(struct sim_recorder *rec, uint32_t number,
                       enum rec_outcome outcome)
{
    struct rec_message *sent = &rec->messages[number];
    if (sent->outcome != REC_ARRIVED) {
        sent->outcome = outcome;
        sent->lost_us = rec->time_us;
    }
}
