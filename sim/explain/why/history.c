/* Adds to `walk` the steps that led to non-linearizable client operations, or
 * to a stall. A step is given by its index in the recorded run. */
#include <stdint.h>
#include <stdlib.h>

#include "sim/checks/linearizability/linearizability.h"
#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/explain/why/internal.h"

/* The linearizability search's budget for one key, as in the run's own
 * check. */
#define MAX_WORK UINT64_C(2000000)

/* Only the last NAMED_OPERATIONS of the contradicting operations are listed,
 * and only the last TRACED_OPERATIONS are followed back to their causes. */
#define NAMED_OPERATIONS 8u
#define TRACED_OPERATIONS 5u

/* --- operations ----------------------------------------------------------- */

/* Returns the step in which the node found the read safe, or REC_NONE. */
static uint32_t find_read_ready(const struct sim_recorder *rec,
                                const struct sim_history_operation *operation)
{
    uint32_t next_record =
        sim_rec_count_before(rec, operation->returned_us + 1);
    SIM_REC_FOR_EACH_BACK (
        at, rec, sim_rec_at(rec, operation->result.node, next_record)) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->time_us < operation->invoked_us) {
            break;
        }
        for (size_t i = 0; i < r->n_ready && at < next_record; i++) {
            if (sim_clients_number(rec->ready[r->ready + i].tag) ==
                operation->client) {
                return at;
            }
        }
    }
    return REC_NONE;
}

/* Returns the step in which a leader accepted the operation, or REC_NONE. */
static uint32_t find_accepted(const struct sim_recorder *rec,
                              const struct sim_history_operation *operation)
{
    for (uint32_t at = sim_rec_count_before(rec, operation->returned_us + 1);
         at > 0; at--) {
        const struct rec_record *r = sim_rec_get(rec, at - 1);
        if (r->time_us < operation->invoked_us) {
            break;
        }
        if (r->kind == REC_STEP && r->accepted &&
            r->input == SIM_INPUT_PROPOSAL &&
            sim_clients_number(r->tag) == operation->client) {
            return at - 1;
        }
    }
    return REC_NONE;
}

/* Returns the step that applied `index` by the operation's end, or REC_NONE. */
static uint32_t find_applied(const struct sim_recorder *rec,
                             const struct sim_history_operation *operation,
                             uint64_t index)
{
    uint32_t next_record =
        sim_rec_count_before(rec, operation->returned_us + 1);
    SIM_REC_FOR_EACH_BACK (
        at, rec, sim_rec_at(rec, operation->result.node, next_record)) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->n_applied > 0 && r->applied_from <= index &&
            index < r->applied_from + r->n_applied) {
            return at;
        }
    }
    return REC_NONE;
}

/* Adds the line of an operation's answer, if it had one. */
static void explain_end(struct why_walk *walk, uint32_t number)
{
    const struct sim_history_operation *operation =
        sim_history_get(sim_clients_history(walk->clients), number);
    if (operation->outcome == SIM_HISTORY_RETURNED) {
        why__depend_on_number(
            walk, 0, REC_FACT_OPERATION,
            sim_rec_count_before(walk->rec, operation->returned_us + 1),
            number);
    }
}

static void explain_operation(struct why_walk *walk, uint32_t number,
                              uint32_t cost)
{
    const struct sim_recorder *rec = walk->rec;
    const struct sim_history_operation *operation =
        sim_history_get(sim_clients_history(walk->clients), number);
    explain_end(walk, number);
    if (operation->result.by_service) {
        why__depend_on_result(walk, number, cost);
        return;
    }
    if (operation->request.kind == SIM_HISTORY_READ &&
        operation->result.way != SIM_WAY_LOG) {
        why__depend_on(walk, cost, REC_FACT_READ_READY,
                       find_read_ready(rec, operation));
        return;
    }
    uint32_t at = find_accepted(rec, operation);
    if (at == REC_NONE) {
        return;
    }
    const struct rec_record *r = sim_rec_get(rec, at);
    why__depend_on_entry(
        walk, cost, r->node,
        sim_log_tree_ancestor(rec->tree, r->tip, r->accepted_index), at);
    why__depend_on(walk, cost + 1, REC_FACT_APPLY,
                   find_applied(rec, operation, r->accepted_index));
}

void why__find_operations(struct why_walk *walk)
{
    const struct sim_history *history = sim_clients_history(walk->clients);
    struct sim_linearizability found;
    sim_linearizability_check(history, MAX_WORK, &found);
    if (found.verdict == SIM_NOT_LINEARIZABLE) {
        size_t first = found.n_window > TRACED_OPERATIONS
                           ? found.n_window - TRACED_OPERATIONS
                           : 0;
        for (size_t i = first; i < found.n_window; i++) {
            bool last = i + 1 == found.n_window;
            explain_operation(walk, found.window[i], last ? 0 : 2);
        }
        struct sim_linearizability_proof proof =
            sim_linearizability_prove(history, &found, MAX_WORK);
        size_t n = proof.n_operations;
        for (size_t i = n > NAMED_OPERATIONS ? n - NAMED_OPERATIONS : 0; i < n;
             i++) {
            explain_end(walk, proof.operations[i]);
        }
        free(proof.operations);
        walk->service_rule = why__rule_of_service(walk, &found);
    }
    sim_linearizability_free(&found);
}

/* --- a stall -------------------------------------------------------------- */

/* Adds the last message from one node to the other. With `entries`, only one
 * with entries or a snapshot counts. */
static void add_last_message(struct why_walk *walk, uint32_t from, uint32_t to,
                             bool entries)
{
    const struct sim_recorder *rec = walk->rec;
    for (size_t i = rec->n_messages; i > 0; i--) {
        const struct rec_message *sent = &rec->messages[i - 1];
        bool carries = sent->message.n_entries > 0 ||
                       sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST;
        if (sent->from == from && sent->to == to &&
            sent->left_us != SIM_NEVER && (carries || !entries)) {
            why__depend_on_message(walk, 1, (uint32_t)i - 1);
            return;
        }
    }
}

/* Adds the campaign of the highest term, and what became of it. */
static void explain_campaign(struct why_walk *walk)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t last = REC_NONE;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t at = sim_rec_at(rec, node, (uint32_t)rec->n_records);
        while (at != REC_NONE &&
               sim_rec_get(rec, at)->view.role != SIM_CANDIDATE) {
            at = sim_rec_get(rec, at)->before;
        }
        if (at != REC_NONE &&
            (last == REC_NONE ||
             sim_rec_get(rec, at)->view.hard_state.term >
                 sim_rec_get(rec, last)->view.hard_state.term)) {
            last = at;
        }
    }
    if (last == REC_NONE) {
        return;
    }
    const struct rec_record *r = sim_rec_get(rec, last);
    uint64_t term = r->view.hard_state.term;
    why__depend_on(walk, 0, REC_FACT_ROLE,
                   sim_rec_find_campaign(rec, r->node, term, last));
    for (uint32_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->message.term == term && sent->left_us != SIM_NEVER &&
            ((sent->to == r->node &&
              sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE) ||
             (sent->from == r->node && sent->outcome != REC_ARRIVED &&
              sent->message.kind == SIM_MESSAGE_VOTE_REQUEST))) {
            why__depend_on_message(walk, 1, i);
        }
    }
}

static bool is_member(const struct sim_recorder *rec, sim_tip tip,
                      uint32_t node)
{
    const struct sim_configuration *members = sim_rec_members(rec, tip);
    struct sim_set set = {{0}};
    if (members != NULL) {
        set = sim_configuration_members(members);
    }
    return members == NULL || sim_set_has(&set, node);
}

/* Adds the state of the leader, and of each member that has not applied the
 * leader's log, with their last messages. */
static void explain_leader(struct why_walk *walk, uint32_t leader)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t end = (uint32_t)rec->n_records;
    const struct rec_record *led = sim_rec_get(rec, leader);
    why__depend_on(walk, 1, REC_FACT_ROLE,
                   sim_rec_find_election(rec, led->node,
                                         led->view.hard_state.term, leader));
    why__depend_on_entry(walk, 1, led->node,
                         sim_log_tree_configuration(rec->tree, led->tip),
                         leader);
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t at = sim_rec_at(rec, node, end);
        if (at == REC_NONE) {
            continue;
        }
        bool behind = is_member(rec, led->tip, node) &&
                      (sim_rec_applied(rec, node, end) < led->view.last.index ||
                       sim_rec_get(rec, at)->kind == REC_CRASH);
        why__depend_on_number(walk, behind || node == led->node ? 0 : 7,
                              REC_FACT_STATE, end, node);
        if (behind && node != led->node) {
            add_last_message(walk, led->node, node, true);
            add_last_message(walk, led->node, node, false);
            add_last_message(walk, node, led->node, false);
        }
    }
}

void why__find_end(struct why_walk *walk)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t end = (uint32_t)rec->n_records;
    uint32_t leader = REC_NONE;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t at = sim_rec_at(rec, node, end);
        if (at == REC_NONE) {
            continue;
        }
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->view.role == SIM_LEADER &&
            (leader == REC_NONE ||
             r->view.hard_state.term >
                 sim_rec_get(rec, leader)->view.hard_state.term)) {
            leader = at;
        }
    }
    if (leader != REC_NONE) {
        explain_leader(walk, leader);
        return;
    }
    for (uint32_t node = 1; node <= rec->n; node++) {
        if (sim_rec_at(rec, node, end) != REC_NONE) {
            why__depend_on_number(walk, 0, REC_FACT_STATE, end, node);
        }
    }
    explain_campaign(walk);
}
