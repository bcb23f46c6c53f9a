#include "sim/explain/stall/rejections.h"

/* A correct leader may repeat a rejected request now and then. */
#define FEWEST_REPETITIONS 4u

static bool is_request_like(const struct rec_message *sent,
                            const struct rec_message *request)
{
    return sent->from == request->from && sent->to == request->to &&
           sent->message.term == request->message.term &&
           (sent->message.kind == SIM_MESSAGE_APPEND_REQUEST ||
            sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST);
}

static bool repeats(const struct rec_message *sent,
                    const struct rec_message *request)
{
    return sent->message.kind == SIM_MESSAGE_APPEND_REQUEST &&
           sent->message.place.index == request->message.place.index;
}

/* Returns whether, between the request and the record, its sender has tried
 * another position or heard of a success. A rejection is then out of date. */
static bool is_overtaken(const struct sim_recorder *rec,
                         const struct rec_message *request, uint32_t record)
{
    for (const struct rec_message *sent = request + 1;
         sent < rec->messages + rec->n_messages && sent->made < record;
         sent++) {
        if (is_request_like(sent, request) && !repeats(sent, request)) {
            return true;
        }
    }
    for (uint32_t at = sim_rec_get(rec, record)->before;
         at != REC_NONE && at > request->made;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_message *got = sim_rec_input(rec, at);
        if (got != NULL && got->from == request->to &&
            got->message.kind == SIM_MESSAGE_APPEND_RESPONSE &&
            got->message.granted) {
            return true;
        }
    }
    return false;
}

/* Returns the request whose rejection a leader has to act on in the record, or
 * NULL. */
static const struct rec_message *rejected_in(const struct sim_recorder *rec,
                                             uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *got = sim_rec_input(rec, record);
    if (got == NULL || got->message.kind != SIM_MESSAGE_APPEND_RESPONSE ||
        got->message.granted || r->view.role != SIM_LEADER) {
        return NULL;
    }
    const struct rec_message *request = sim_rec_input(rec, got->made);
    return request != NULL && request->from == r->node &&
                   request->message.kind == SIM_MESSAGE_APPEND_REQUEST &&
                   request->message.term == r->view.hard_state.term &&
                   !is_overtaken(rec, request, record)
               ? request
               : NULL;
}

/* Returns the next such request from the record on, or NULL. */
static const struct rec_message *next_request(const struct sim_recorder *rec,
                                              const struct rec_message *request,
                                              uint32_t record)
{
    for (uint32_t i = sim_rec_sent_from(rec, record); i < rec->n_messages;
         i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (is_request_like(sent, request)) {
            return sent;
        }
        if (sent->from == request->from &&
            sent->message.term > request->message.term) {
            break;
        }
    }
    return NULL;
}

uint64_t sim_stall_first_ignored_rejection(const struct sim_recorder *rec)
{
    uint32_t repeated = REC_NONE;
    uint32_t dropped = REC_NONE;
    uint32_t n_repeated = 0;
    bool retries_at_once = false;
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_message *request = rejected_in(rec, at);
        if (request == NULL) {
            continue;
        }
        const struct rec_message *next = next_request(rec, request, at);
        if (next == NULL) {
            dropped = dropped == REC_NONE ? at : dropped;
        } else if (repeats(next, request)) {
            repeated = repeated == REC_NONE ? at : repeated;
            n_repeated++;
        } else if (next->made == at) {
            retries_at_once = true;
        }
    }
    /* A leader that waits for its next heartbeat may be deposed before it. */
    uint32_t first = retries_at_once && dropped < repeated ? dropped : repeated;
    return n_repeated >= FEWEST_REPETITIONS ? sim_rec_get(rec, first)->step : 0;
}
