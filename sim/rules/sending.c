/* What a leader sends a follower that lacks entries. */
#include <inttypes.h>

#include "sim/rules/rules.h"

/* So many answers show that the follower is there. */
#define ENOUGH_ANSWERS 3u

/* The answer to an append_request, if it came by the record; NULL. */
static const struct rec_message *answer_to(const struct sim_recorder *rec,
                                           const struct rec_message *request,
                                           uint32_t record)
{
    if (request->arrived == REC_NONE || request->arrived > record) {
        return NULL;
    }
    for (uint32_t i = rec__sent_from(rec, request->arrived);
         i < rec->n_messages && rec->messages[i].made == request->arrived;
         i++) {
        const struct rec_message *answer = &rec->messages[i];
        if (answer->to == request->from && answer->arrived <= record &&
            answer->message.term == request->message.term &&
            answer->message.kind == SIM_MESSAGE_APPEND_RESPONSE) {
            return answer;
        }
    }
    return NULL;
}

/* Up to where the other node is to get the log: a witness only what is
 * committed. */
static uint64_t end_for(const struct sim_recorder *rec, uint32_t record,
                        uint32_t to)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct sim_configuration *members = rec__members_of(rec, record);
    return members != NULL && sim_set_has(&members->witnesses, to)
               ? r->view.commit_index
               : r->view.last.index;
}

/* For long nothing but requests after the same entry: heartbeats that the
 * follower accepted, or anything that it rejected. */
static enum why_rule of_heartbeat(const struct sim_recorder *rec,
                                  uint32_t number, struct sim_text *text)
{
    const struct rec_message *last = &rec->messages[number];
    const struct rec_record *r = rec__get(rec, last->made);
    const struct sim_node_options *options = rec->machines[r->node].options;
    uint32_t granted = 0;
    uint32_t rejected = 0;
    for (uint32_t i = number + 1; i > 0; i--) {
        const struct rec_message *sent = &rec->messages[i - 1];
        if (sent->from != last->from || sent->to != last->to) {
            continue;
        }
        const struct rec_message *answer = answer_to(rec, sent, last->made);
        bool accepts = answer != NULL && answer->message.granted;
        granted += accepts ? 1 : 0;
        rejected += answer != NULL && !accepts ? 1 : 0;
        if (sent->message.kind != SIM_MESSAGE_APPEND_REQUEST ||
            sent->message.term != last->message.term ||
            sent->message.place.index != last->message.place.index ||
            (sent->message.n_entries > 0 && (answer == NULL || accepts)) ||
            (granted > 0 && rejected > 0) ||
            end_for(rec, sent->made, sent->to) <= sent->message.place.index) {
            break;
        }
        uint64_t since_us = r->local_us - rec__get(rec, sent->made)->local_us;
        if (since_us <= 4 * options->election_timeout_max_us) {
            continue;
        }
        if (granted + rejected >= ENOUGH_ANSWERS) {
            sim_text_add(text, ", and has sent %" PRIu32 " only %s after ",
                         last->to, granted > 0 ? "heartbeats" : "requests");
            rec__add_place(text, last->message.place);
            sim_text_add(text, " for ");
            sim_text_put(text, sim_seconds(since_us).text);
            sim_text_add(text, ", though that %s",
                         granted > 0 ? "lacks what follows" : "rejects them");
            return WHY_SENDS_WHAT_IS_MISSING;
        }
        break;
    }
    return WHY_KEEPS_RULES;
}

enum why_rule why__breach_of_sending(const struct sim_recorder *rec,
                                     uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    if (r->view.role != SIM_LEADER || rec->machines[r->node].options == NULL) {
        return WHY_KEEPS_RULES;
    }
    enum why_rule rule = WHY_KEEPS_RULES;
    for (uint32_t i = rec__sent_from(rec, record);
         rule == WHY_KEEPS_RULES && r->input == SIM_INPUT_TIMER &&
         i < rec->n_messages && rec->messages[i].made == record;
         i++) {
        const struct sim_message *message = &rec->messages[i].message;
        if (message->kind == SIM_MESSAGE_APPEND_REQUEST &&
            message->n_entries == 0 && !rec__is_apart(rec, &rec->messages[i]) &&
            message->place.index < end_for(rec, record, rec->messages[i].to)) {
            rule = of_heartbeat(rec, i, text);
        }
    }
    return rule;
}
