/* Makes the tables of a wrong read: the operations that show it to be stale,
 * and the steps of its server from its arrival to its answer. */
#include <inttypes.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/grid.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/checks/safety/evidence.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/node/traits.h"
#include "sim/explain/record/phrases.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/why/tables.h"
#include "sim/explain/why/tables_internal.h"
#include "sim/node.h"

/* Of more steps, those in the middle are left out. */
#define USUAL_STEPS 12u

struct operations {
    struct sim_history_operation items[SIM_MAX_EVIDENCE];
    size_t count;
};

/* --- the operations ------------------------------------------------------- */

static struct sim_phrase value_of(uint64_t value)
{
    return value == 0 ? sim_phrase("no value") : sim_phrase("v%" PRIu64, value);
}

static struct sim_phrase describe(const struct sim_history_operation *operation)
{
    const struct sim_history_request *request = &operation->request;
    bool has_returned = operation->outcome == SIM_HISTORY_RETURNED;
    if (request->kind == SIM_HISTORY_READ) {
        return has_returned ? sim_phrase("read %s",
                                         value_of(operation->result.value).text)
                            : sim_phrase("read");
    }
    if (request->kind == SIM_HISTORY_WRITE) {
        return request->value == 0
                   ? sim_phrase("delete")
                   : sim_phrase("%s %s", request->appends ? "append" : "write",
                                value_of(request->value).text);
    }
    struct sim_phrase change =
        sim_phrase("change %s to %s", value_of(request->expected).text,
                   value_of(request->value).text);
    if (!has_returned || operation->result.succeeded) {
        return change;
    }
    return operation->result.saw_value
               ? sim_phrase("%s, but found %s", change.text,
                            value_of(operation->result.value).text)
               : sim_phrase("%s, which failed", change.text);
}

/* Returns whether an operation seems to end when a later one begins. */
static bool hides_order(const struct operations *all, unsigned decimals)
{
    for (size_t i = 0; i < all->count; i++) {
        const struct sim_history_operation *a = &all->items[i];
        for (size_t k = 0; k < all->count; k++) {
            const struct sim_history_operation *b = &all->items[k];
            if (a->outcome == SIM_HISTORY_RETURNED &&
                a->returned_us != b->invoked_us &&
                strcmp(sim_instant(a->returned_us, decimals).text,
                       sim_instant(b->invoked_us, decimals).text) == 0) {
                return true;
            }
        }
    }
    return false;
}

static int compare_invocations(const void *left, const void *right)
{
    const struct sim_history_operation *a = left;
    const struct sim_history_operation *b = right;
    return (a->invoked > b->invoked) - (a->invoked < b->invoked);
}

static const struct sim_grid_column operation_columns[] = {
    {"began", SIM_RIGHT}, {"ended", SIM_RIGHT},    {"client", SIM_RIGHT},
    {"node", SIM_RIGHT},  {"operation", SIM_LEFT}, {NULL, SIM_LEFT}};

static struct sim_grid list_operations(const struct sim_clients *clients,
                                       struct operations all, unsigned decimals)
{
    char key[SIM_OPERATION_TEXT_SIZE];
    const struct sim_clients_words words = sim_clients_words(clients);
    struct sim_grid grid = sim_grid_new(
        sim_phrase("Operations on the key %s",
                   words.base.key(&words.base, all.items[0].request.key, key,
                                  sizeof key)),
        operation_columns);
    grid.note = "Values are numbered in the order in which clients first sent "
                "them.";
    sim_sort(all.items, all.count, sizeof *all.items, compare_invocations);
    for (size_t i = 0; i < all.count; i++) {
        const struct sim_history_operation *operation = &all.items[i];
        bool has_returned = operation->outcome == SIM_HISTORY_RETURNED;
        sim_grid_put(&grid, sim_instant(operation->invoked_us, decimals).text);
        sim_grid_put(&grid,
                     has_returned
                         ? sim_instant(operation->returned_us, decimals).text
                         : "never");
        sim_grid_put_number(&grid, operation->client);
        if (has_returned && operation->result.node != SIM_NONE) {
            sim_grid_put_number(&grid, operation->result.node);
        } else {
            sim_grid_put(&grid, "");
        }
        sim_grid_put(&grid, describe(operation).text);
    }
    return grid;
}

/* --- the steps of the read ------------------------------------------------ */

struct read {
    const struct sim_recorder *rec;
    const struct sim_history_operation *operation;
    unsigned decimals;
    uint32_t *steps; /* The records of its server that are shown. */
    size_t n_steps, capacity;
};

static bool is_request(const struct rec_record *r)
{
    return r->input == SIM_INPUT_READ || r->input == SIM_INPUT_PROPOSAL ||
           r->input == SIM_INPUT_SESSION;
}

/* A client that retries may ask the same server several times. */
static bool is_arrival(const struct read *read, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(read->rec, record);
    return is_request(r) &&
           sim_clients_number(r->tag) == read->operation->client;
}

/* A read through the log is answered when its entry is applied. */
static bool applies_read(const struct read *read, const struct rec_record *r)
{
    for (size_t i = 0; i < read->n_steps; i++) {
        const struct rec_record *asked = sim_rec_get(read->rec, read->steps[i]);
        if (is_arrival(read, read->steps[i]) && asked->accepted &&
            asked->input == SIM_INPUT_PROPOSAL &&
            asked->accepted_index >= r->applied_from &&
            asked->accepted_index < r->applied_from + r->n_applied) {
            return true;
        }
    }
    return false;
}

static bool is_answer(const struct read *read, uint32_t record)
{
    const struct sim_recorder *rec = read->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    uint32_t client = read->operation->client;
    for (size_t i = 0; i < r->n_ready; i++) {
        if (sim_clients_number(rec->ready[r->ready + i].tag) == client) {
            return true;
        }
    }
    for (size_t i = 0; i < rec->n_results; i++) {
        const struct rec_result *result = &rec->results[i];
        if (result->record == record && result->client == client) {
            return result->is_read;
        }
    }
    return r->n_applied > 0 && applies_read(read, r);
}

/* Timers and the requests of other clients matter only if they change a cell.
 */
static bool is_worth_showing(const struct read *read, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(read->rec, record);
    const struct sim_view before = sim_rec_view_before(read->rec, record);
    return r->input == SIM_INPUT_MESSAGE || r->view.role != before.role ||
           r->view.hard_state.term != before.hard_state.term ||
           r->view.commit_index != before.commit_index ||
           r->view.last_applied != before.last_applied;
}

/* Finds the steps from the first arrival to the last answer that the client can
 * have got. Without an answer that raftsim has seen, they go on to that time.
 */
static void find_steps(struct read *read)
{
    const struct sim_recorder *rec = read->rec;
    const struct sim_history_operation *operation = read->operation;
    uint32_t end = sim_rec_count_before(rec, operation->returned_us + 1);
    size_t n_to_answer = 0;
    for (uint32_t at = sim_rec_count_before(rec, operation->invoked_us);
         at < end; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_STEP || r->node != operation->result.node ||
            (read->n_steps == 0 && !is_arrival(read, at))) {
            continue;
        }
        bool answers = is_answer(read, at);
        if (answers || is_arrival(read, at) || is_worth_showing(read, at)) {
            SIM_PUSH(read->steps, read->n_steps, read->capacity, at);
        }
        n_to_answer = answers ? read->n_steps : n_to_answer;
    }
    read->n_steps = n_to_answer > 0 ? n_to_answer : read->n_steps;
}

static void add_input(struct sim_text *text, const struct read *read,
                      uint32_t record)
{
    const struct rec_record *r = sim_rec_get(read->rec, record);
    const struct rec_message *got = sim_rec_input(read->rec, record);
    if (is_arrival(read, record)) {
        sim_text_add(text, "the %sread arrives", r->lease ? "lease " : "");
    } else if (got != NULL) {
        sim_text_add(text, "%s from node %" PRIu32 ", sent at %s",
                     got->message.kind != SIM_MESSAGE_OTHER
                         ? sim_message_kind_name(got->message.kind)
                         : "message",
                     got->from, sim_instant(got->left_us, read->decimals).text);
    } else {
        sim_text_put(text, sim_rec_input_name(read->rec, record));
    }
}

static void put_if_shown(struct sim_grid *grid, bool is_hidden, uint64_t number)
{
    if (is_hidden) {
        sim_grid_put(grid, "");
    } else {
        sim_grid_put_number(grid, number);
    }
}

static void put_step(struct sim_grid *grid, const struct read *read,
                     uint32_t record)
{
    const struct rec_record *r = sim_rec_get(read->rec, record);
    const struct sim_traits *traits = &read->rec->machines[r->node].traits;
    struct sim_text text = {0};
    add_input(&text, read, record);
    sim_text_put(&text, is_answer(read, record) ? "; it answers the read" : "");

    sim_grid_put(grid, sim_instant(r->time_us, read->decimals).text);
    sim_grid_put_number(grid, r->step);
    sim_grid_put(grid, traits->hides_role ? "" : sim_role_name(r->view.role));
    put_if_shown(grid, traits->hides_role, r->view.hard_state.term);
    put_if_shown(grid, traits->hides_commits, r->view.commit_index);
    put_if_shown(grid, traits->hides_commits, r->view.last_applied);
    sim_grid_put(grid, text.bytes);
    free(text.bytes);
}

static const struct sim_grid_column step_columns[] = {
    {"time", SIM_RIGHT}, {"step", SIM_RIGHT},   {"role", SIM_LEFT},
    {"term", SIM_RIGHT}, {"commit", SIM_RIGHT}, {"applied", SIM_RIGHT},
    {"input", SIM_LEFT}, {NULL, SIM_LEFT}};

static struct sim_grid follow_read(struct read *read, enum sim_tables_size size)
{
    struct sim_grid grid = sim_grid_new(
        sim_phrase("The read of client %" PRIu32 " at node %" PRIu32
                   ", with its state after each step",
                   read->operation->client, read->operation->result.node),
        step_columns);
    find_steps(read);
    for (size_t i = 0; i < read->n_steps; i++) {
        if (size == SIM_TABLES_ALL || i < USUAL_STEPS / 2 ||
            i + USUAL_STEPS / 2 >= read->n_steps) {
            put_step(&grid, read, read->steps[i]);
        } else {
            grid.n_left_out++;
        }
    }
    free(read->steps);
    return grid;
}

void tables__add_history(struct sim_tables *tables,
                         const struct sim_recorder *rec,
                         const struct sim_clients *clients,
                         const struct sim_evidence *evidence,
                         enum sim_tables_size size)
{
    struct operations all = {.count = 0};
    bool is_stale = false;
    for (uint32_t i = 0; i < evidence->count; i++) {
        const struct sim_evidence_item *item = &evidence->items[i];
        if (item->kind == SIM_EVIDENCE_OPERATION) {
            all.items[all.count++] = item->operation;
            is_stale |= strcmp(item->label, SIM_EVIDENCE_STALE) == 0;
        }
    }
    if (all.count == 0) {
        return;
    }

    /* The first is the one that ends the contradiction. */
    const struct sim_history_operation *last = &all.items[0];
    bool has_returned = last->outcome == SIM_HISTORY_RETURNED;
    tables->focus_us = has_returned ? last->returned_us : last->invoked_us;
    while (tables->decimals < SIM_EXACT_DECIMALS &&
           hides_order(&all, tables->decimals)) {
        tables->decimals++;
    }
    /* Full evidence may lack operations, which the violation's text names. */
    if (is_stale && evidence->count < SIM_MAX_EVIDENCE) {
        tables->parts[SIM_TABLES_OPERATIONS] =
            list_operations(clients, all, tables->decimals);
    }
    if (has_returned && last->request.kind == SIM_HISTORY_READ) {
        struct read read = {rec, last, .decimals = tables->decimals};
        tables->parts[SIM_TABLES_READ] = follow_read(&read, size);
    }
}
