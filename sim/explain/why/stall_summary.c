#include "sim/explain/why/stall_summary.h"

#include <stdio.h>

#include "sim/base/numbers.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/stall/exchange.h"
#include "sim/explain/why/tables.h"
#include "sim/node.h"

/* Returns the last request of that kind that the answer's sender had got from
 * its receiver, or NULL. */
static const struct rec_message *find_request(const struct sim_recorder *rec,
                                              const struct rec_message *answer,
                                              enum sim_message_kind kind)
{
    SIM_REC_FOR_EACH_BACK (at, rec, answer->made) {
        const struct rec_message *got = sim_rec_input(rec, at);
        if (got != NULL && got->from == answer->to &&
            got->message.kind == kind) {
            return got;
        }
    }
    return NULL;
}

/* Returns whether Figure 2 tells a node in state `r` to reject the request. */
static bool has_to_reject(const struct sim_recorder *rec,
                          const struct rec_record *r,
                          const struct rec_message *request)
{
    const struct sim_message *message = &request->message;
    const struct sim_hard_state own = r->view.hard_state;
    if (message->term < own.term) {
        return true;
    }
    if (message->kind == SIM_MESSAGE_APPEND_REQUEST) {
        return message->place.index > 0 &&
               !sim_rec_has_entry(rec, r->tip, message->place);
    }

    bool is_behind = sim_position_compare(message->place, r->view.last) < 0;
    if (message->kind == SIM_MESSAGE_VOTE_REQUEST) {
        return is_behind || (message->term == own.term &&
                             own.vote != SIM_NONE && own.vote != request->from);
    }
    return message->kind == SIM_MESSAGE_PRE_VOTE_REQUEST && is_behind;
}

/* Returns whether a node that has accepted the request, and is now in state
 * `r`, lacks its entries or has not taken its commit index. */
static bool has_ignored(const struct rec_record *r,
                        const struct sim_message *request)
{
    uint64_t end = request->place.index + request->n_entries;
    return request->kind == SIM_MESSAGE_APPEND_REQUEST &&
           (r->view.last.index < end ||
            r->view.commit_index < sim_min(end, request->commit_index));
}

/* Returns what is wrong with the answer, as `answer_fault`. It is NULL if the
 * answer fits the node's state, so that its line is innocent. */
static const char *fault_of(const struct sim_recorder *rec,
                            const struct sim_exchange *exchange,
                            const struct rec_message *answer)
{
    const struct rec_message *request =
        find_request(rec, answer, exchange->last->message.kind);
    const struct rec_record *r = sim_rec_get(rec, answer->made);
    if (request == NULL) {
        return NULL;
    }
    if (exchange->is_snapshot_needed) {
        return "does not install a snapshot that it needs";
    }
    if (!answer->message.granted) {
        return has_to_reject(rec, r, request)
                   ? NULL
                   : "rejects a request that Figure 2 of the paper accepts";
    }
    return has_ignored(r, &request->message)
               ? "accepts a request, but does not act on it"
               : NULL;
}

/* Notes the last answer of the more frequent kind, if that answer is wrong. */
static void note_answer(const struct sim_recorder *rec,
                        const struct sim_exchange *exchange,
                        struct sim_stall_summary *summary)
{
    /* The paper's answer to a snapshot has no way to reject it. */
    uint64_t rejected =
        exchange->last->message.kind != SIM_MESSAGE_INSTALL_REQUEST
            ? exchange->declined
            : 0;
    if (exchange->accepted + rejected == 0) {
        return;
    }

    const struct rec_message *last =
        exchange->latest[exchange->accepted > rejected];
    summary->answer_fault = fault_of(rec, exchange, last);
    if (summary->answer_fault != NULL) {
        summary->answering_node = last->from;
        summary->answer_step = sim_rec_get(rec, last->made)->step;
        summary->answer_position = (uint64_t)(last - rec->messages) -
                                   sim_rec_sent_from(rec, last->made);
    }
}

/* Returns what became of most requests. Baselines store these words. */
static const char *outcome_of(const struct sim_exchange *exchange)
{
    enum sim_message_kind kind = exchange->last->message.kind;
    if (kind != SIM_MESSAGE_INSTALL_REQUEST &&
        exchange->declined > exchange->count / 2) {
        return "rejected";
    }
    return kind != SIM_MESSAGE_TIMEOUT_NOW &&
                   exchange->accepted + exchange->declined == 0
               ? "unanswered"
               : "without effect";
}

struct sim_stall_summary sim_stall_summarize(const struct sim_recorder *rec,
                                             const struct sim_symptom *symptom)
{
    struct sim_stall_summary summary = {.text = ""};
    struct sim_tables tables = sim_tables_of_symptom(
        rec, symptom,
        (struct sim_tables_form){SIM_TABLES_BRIEF, SIM_USUAL_DECIMALS});
    sim_tables_write(&tables, SIM_TABLES_NODES, summary.text,
                     sizeof summary.text);
    sim_tables_clear(&tables);

    const struct sim_exchange exchange = sim_exchange_find(rec, symptom);
    if (exchange.last != NULL) {
        snprintf(summary.exchange, sizeof summary.exchange, "%s %s",
                 sim_message_kind_name(exchange.last->message.kind),
                 outcome_of(&exchange));
        note_answer(rec, &exchange, &summary);
    }
    return summary;
}
