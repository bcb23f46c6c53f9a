/* What followers owe a leader that they hear, and others. */
#include <inttypes.h>

#include "sim/rules/rules.h"

static bool is_request(const struct rec_message *sent, uint64_t term)
{
    return sent != NULL && sent->message.term == term &&
           (sent->message.kind == SIM_MESSAGE_APPEND_REQUEST ||
            sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST);
}

/* A vote or pre-vote that the step gives to the sender of its message. */
static const struct rec_message *grant_of(const struct sim_recorder *rec,
                                          uint32_t record)
{
    for (uint32_t i = rec__sent_from(rec, record);
         i < rec->n_messages && rec->messages[i].made == record; i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->message.granted &&
            (sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE ||
             sent->message.kind == SIM_MESSAGE_PRE_VOTE_RESPONSE)) {
            return sent;
        }
    }
    return NULL;
}

/* --- while a leader is heard ---------------------------------------------- */

static bool was_told(const struct sim_recorder *rec, uint32_t node,
                     uint64_t term, uint32_t record)
{
    uint32_t at = rec__campaigned(rec, node, term, record);
    const struct rec_message *sent =
        at == REC_NONE ? NULL : rec__input(rec, at);
    return sent != NULL && sent->message.kind == SIM_MESSAGE_TIMEOUT_NOW;
}

/* Whether the node may not forget the leader: it knows it in its term; or
 * leases count on it, also after a crash (dissertation, 6.4.1). */
static bool is_bound(const struct sim_recorder *rec, uint32_t record,
                     const struct rec_message *request)
{
    uint32_t node = rec__get(rec, record)->node;
    struct sim_view before = rec__view_before(rec, record);
    const struct sim_node_options *options = rec->machines[node].options;
    return options->lease_reads ||
           (before.leader != SIM_NONE &&
            (request->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST ||
             (options->check_quorum &&
              request->message.term > before.hard_state.term)));
}

/* How long ago the node heard a leader of its term then, by its own clock,
 * which outlives a crash; UINT64_MAX: it never did. A node that begins with an
 * empty disk has promised nothing before: no answer had left. */
static uint64_t since_leader_us(const struct sim_recorder *rec, uint32_t record)
{
    for (uint32_t at = rec__get(rec, record)->before; at != REC_NONE;
         at = rec__get(rec, at)->before) {
        const struct rec_record *step = rec__get(rec, at);
        if (step->kind == REC_START && step->disk.term == 0) {
            break;
        }
        if (is_request(rec__input(rec, at), step->view.hard_state.term)) {
            return rec__get(rec, record)->local_us - step->local_us;
        }
    }
    return UINT64_MAX;
}

/* A vote that the request's sender has already: the request came twice. */
static bool is_repeated(const struct sim_recorder *rec, uint32_t record,
                        const struct rec_message *request)
{
    struct sim_hard_state had = rec__view_before(rec, record).hard_state;
    return request->message.kind == SIM_MESSAGE_VOTE_REQUEST &&
           had.term == request->message.term && had.vote == request->from;
}

static enum why_rule of_grant(const struct sim_recorder *rec, uint32_t record,
                              struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct rec_message *request = rec__input(rec, record);
    const struct rec_machine *machine = &rec->machines[r->node];
    if (request == NULL || machine->options == NULL ||
        (machine->type->features & SIM_FEATURE_CHECK_QUORUM) == 0 ||
        (request->message.kind != SIM_MESSAGE_PRE_VOTE_REQUEST &&
         request->message.kind != SIM_MESSAGE_VOTE_REQUEST) ||
        grant_of(rec, record) == NULL || !is_bound(rec, record, request) ||
        request->message.granted || is_repeated(rec, record, request) ||
        was_told(rec, request->from, request->message.term, record)) {
        return WHY_KEEPS_RULES;
    }
    uint64_t since_us = since_leader_us(rec, record);
    if (since_us >= machine->options->election_timeout_min_us) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", %s, though it heard from a leader ",
                 request->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST
                     ? "and grants the pre-vote"
                     : "and grants the vote");
    sim_text_put(text, sim_seconds(since_us).text);
    sim_text_add(text, " before, and its shortest election timeout is ");
    sim_text_put(text,
                 sim_seconds(machine->options->election_timeout_min_us).text);
    return WHY_HEEDS_LEADER;
}

/* --- timeouts ------------------------------------------------------------- */

/* Ticks are no timeouts. */
static enum why_rule of_timer(const struct sim_recorder *rec, uint32_t record,
                              struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct rec_message *request = rec__input(rec, record);
    struct sim_view before = rec__view_before(rec, record);
    const struct sim_node_type *type = rec->machines[r->node].type;
    if (request == NULL || type == NULL ||
        (type->assumes & SIM_ASSUMES_TICKS) != 0 ||
        (request->message.kind != SIM_MESSAGE_PRE_VOTE_REQUEST &&
         request->message.kind != SIM_MESSAGE_VOTE_REQUEST) ||
        before.role != SIM_FOLLOWER || r->view.role != SIM_FOLLOWER ||
        rec__get(rec, r->before)->deadline_us >= r->deadline_us) {
        return WHY_KEEPS_RULES;
    }
    const struct rec_message *grant = grant_of(rec, record);
    if (grant != NULL && grant->message.kind == SIM_MESSAGE_VOTE_RESPONSE) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", and waits anew for a leader, though it %s",
                 grant != NULL ? "only granted a pre-vote"
                               : "refused the vote");
    return WHY_TIMER_RUNS_ON;
}

/* -------------------------------------------------------------------------- */

static enum why_rule of_order(const struct sim_recorder *rec, uint32_t record,
                              struct sim_text *text)
{
    const struct rec_message *sent = rec__input(rec, record);
    if (sent == NULL || sent->message.kind != SIM_MESSAGE_TIMEOUT_NOW ||
        rec__get(rec, record)->view.role != SIM_PRE_CANDIDATE ||
        rec__view_before(rec, record).role != SIM_FOLLOWER) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", though %" PRIu32 " tells it to campaign", sent->from);
    return WHY_CAMPAIGNS_WHEN_TOLD;
}

/* The snapshot's next part that the sender sends when it has the answer: the
 * first one once more, if the node said that it has nothing. NULL: none. */
static const struct rec_message *next_part(const struct sim_recorder *rec,
                                           const struct rec_message *answer)
{
    for (uint32_t i = rec__sent_from(rec, answer->arrived); i < rec->n_messages;
         i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->from == answer->to && sent->to == answer->from &&
            sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST) {
            return sent;
        }
    }
    return NULL;
}

static enum why_rule of_snapshot(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    const struct rec_message *request = rec__input(rec, record);
    struct sim_view before = rec__view_before(rec, record);
    if (request == NULL ||
        request->message.kind != SIM_MESSAGE_INSTALL_REQUEST ||
        request->message.chunk_size == 0 || request->message.offset > 0 ||
        request->message.place.index <= before.commit_index) {
        return WHY_KEEPS_RULES;
    }
    uint32_t first = rec__sent_from(rec, record);
    const struct rec_message *answer = &rec->messages[first];
    if (first == rec->n_messages || answer->made != record ||
        answer->message.kind != SIM_MESSAGE_INSTALL_RESPONSE ||
        answer->message.granted || answer->arrived == REC_NONE) {
        return WHY_KEEPS_RULES;
    }
    const struct rec_message *next = next_part(rec, answer);
    if (next == NULL || next->message.offset > 0 ||
        next->message.term != request->message.term ||
        next->message.place.index != request->message.place.index) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text,
                 ", and stores nothing of the snapshot up to %" PRIu64
                 ", though it has committed only up to %" PRIu64,
                 request->message.place.index, before.commit_index);
    return WHY_SNAPSHOT_IS_INSTALLED;
}

enum why_rule why__breach_of_follower(const struct sim_recorder *rec,
                                      uint32_t record, struct sim_text *text)
{
    enum why_rule rule = of_grant(rec, record, text);
    if (rule == WHY_KEEPS_RULES) {
        rule = of_timer(rec, record, text);
    }
    if (rule == WHY_KEEPS_RULES) {
        rule = of_order(rec, record, text);
    }
    return rule == WHY_KEEPS_RULES ? of_snapshot(rec, record, text) : rule;
}
