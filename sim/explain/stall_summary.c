/* Puts the main cause of a stall (a time without progress) into one sentence. A
 * diagnosis lists a cause, then its details. An exchange is a cause: requests
 * of one kind that a node kept sending to another. */
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/explain/cause_text.h"
#include "sim/node.h"
#include "sim/record/queries.h"

/* Returns the detail of that kind, or one that is all zero. */
static struct sim_cause detail_of(const struct sim_diagnosis *main_cause,
                                  enum sim_cause_kind kind)
{
    for (size_t i = 1; i < main_cause->count; i++) {
        if (main_cause->causes[i].kind == kind) {
            return main_cause->causes[i];
        }
    }
    return (struct sim_cause){.kind = SIM_CAUSE_NONE};
}

static bool is_mostly_rejected(const struct sim_diagnosis *exchange)
{
    return detail_of(exchange, SIM_CAUSE_EXCHANGE_DECLINED).count >
           exchange->causes[0].count / 2;
}

/* Returns what became of most requests of an exchange. */
static const char *outcome_of(const struct sim_diagnosis *exchange)
{
    if (is_mostly_rejected(exchange)) {
        return "rejected";
    }
    if (detail_of(exchange, SIM_CAUSE_EXCHANGE_UNANSWERED).count > 0) {
        return "unanswered";
    }
    return "without effect";
}

/* Describes an exchange if most requests were rejected and none was accepted.
 * Returns whether it did. */
static bool add_rejections(struct sim_text *text,
                           const struct sim_diagnosis *exchange)
{
    const struct sim_cause *all = &exchange->causes[0];
    struct sim_cause entries = detail_of(exchange, SIM_CAUSE_EXCHANGE_ENTRIES);
    uint64_t rejected = detail_of(exchange, SIM_CAUSE_EXCHANGE_DECLINED).count;
    const char *kind = sim_message_kind_name(all->message);
    if (!is_mostly_rejected(exchange) ||
        detail_of(exchange, SIM_CAUSE_EXCHANGE_ACCEPTED).count > 0) {
        return false;
    }
    if (rejected == all->count && entries.count > all->count / 2) {
        sim_text_add(text,
                     "node %u rejected the same %s from node %u, for the "
                     "entries from %" PRIu64 " on, %" PRIu64 " times",
                     all->node, kind, all->other, entries.index, entries.count);
        return true;
    }
    sim_text_add(text,
                 "node %u rejected %" PRIu64
                 " %s messages from node %u, and accepted none",
                 all->node, rejected, kind, all->other);
    return true;
}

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

/* Returns the detail with the most frequent kind of answer. */
static struct sim_cause usual_answers(const struct sim_diagnosis *exchange)
{
    struct sim_cause ignored =
        detail_of(exchange, SIM_CAUSE_EXCHANGE_NOT_INSTALLED);
    struct sim_cause yes = detail_of(exchange, SIM_CAUSE_EXCHANGE_ACCEPTED);
    struct sim_cause no = detail_of(exchange, SIM_CAUSE_EXCHANGE_DECLINED);
    if (ignored.count > 0) {
        return ignored;
    }
    return yes.count > no.count ? yes : no;
}

/* Returns what is wrong with the last of these answers, as `answer_fault`. It
 * is NULL if the answer fits the node's state, so that its line is innocent. */
static const char *fault_of(const struct sim_recorder *rec,
                            const struct sim_cause *answers,
                            enum sim_message_kind kind)
{
    const struct rec_message *answer = &rec->messages[answers->index];
    const struct rec_message *request = find_request(rec, answer, kind);
    const struct rec_record *r = sim_rec_get(rec, answer->made);
    if (request == NULL) {
        return NULL;
    }
    if (answers->kind == SIM_CAUSE_EXCHANGE_NOT_INSTALLED) {
        return "does not install a snapshot that it needs";
    }
    if (answers->kind == SIM_CAUSE_EXCHANGE_DECLINED) {
        return has_to_reject(rec, r, request) ? NULL
                                              : "last rejects such a request";
    }
    return has_ignored(r, &request->message)
               ? "accepts such a request, but does not act on it"
               : NULL;
}

static void note_answer(const struct sim_recorder *rec,
                        const struct sim_diagnosis *exchange,
                        struct sim_stall_summary *summary)
{
    const struct sim_cause answers = usual_answers(exchange);
    if (answers.count == 0) {
        return;
    }
    summary->answer_fault =
        fault_of(rec, &answers, exchange->causes[0].message);
    if (summary->answer_fault != NULL) {
        const struct rec_message *last = &rec->messages[answers.index];
        summary->answering_node = last->from;
        summary->answer_step = sim_rec_get(rec, last->made)->step;
        summary->answer_position =
            answers.index - sim_rec_sent_from(rec, last->made);
    }
}

struct sim_stall_summary
why__summarize_stall(const struct sim_recorder *rec,
                     const struct sim_diagnosis *diagnosis)
{
    struct sim_stall_summary summary = {.text = ""};
    struct sim_text text = sim_text_in(summary.text, sizeof summary.text);
    struct sim_diagnosis main_cause = *diagnosis;
    main_cause.count = why__count_main(diagnosis);
    if (main_cause.count == 0) {
        return summary;
    }
    bool is_exchange = main_cause.causes[0].kind == SIM_CAUSE_EXCHANGE;
    if (is_exchange) {
        snprintf(summary.exchange, sizeof summary.exchange, "%s %s",
                 sim_message_kind_name(main_cause.causes[0].message),
                 outcome_of(&main_cause));
        note_answer(rec, &main_cause, &summary);
    }
    if (!is_exchange || !add_rejections(&text, &main_cause)) {
        why__add_causes(&text, rec, &main_cause, false);
    }
    sim_text_put(&text, ".");
    summary.text[0] = (char)toupper((unsigned char)summary.text[0]);
    return summary;
}
