#include "sim/stall/rounds.h"

#include "sim/node.h"
#include "sim/record/timeline.h"

static bool asks_for_votes(const struct rec_message *sent)
{
    return sent->message.kind == SIM_MESSAGE_VOTE_REQUEST ||
           sent->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST;
}

/* Returns whether the step sends requests for votes. */
static bool begins_round(const struct sim_recorder *rec, uint32_t record)
{
    return sim_rec_first_sent(rec, record, SIM_MESSAGE_VOTE_REQUEST) != NULL ||
           sim_rec_first_sent(rec, record, SIM_MESSAGE_PRE_VOTE_REQUEST) !=
               NULL;
}

bool sim_campaign_begins(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    if (r->kind != REC_STEP ||
        (r->view.role != SIM_CANDIDATE && r->view.role != SIM_LEADER)) {
        return false;
    }
    /* A node with threads may show its new term a step before its role. */
    struct sim_view before = sim_rec_view_before(rec, record);
    return r->view.hard_state.term > before.hard_state.term ||
           (r->view.role == SIM_CANDIDATE && before.role == SIM_FOLLOWER);
}

/* --- its end -------------------------------------------------------------- */

static void find_end(const struct sim_recorder *rec, struct sim_round *round)
{
    const struct sim_view *began = &sim_rec_get(rec, round->record)->view;
    round->end = (uint32_t)rec->n_records;
    round->end_us = rec->time_us;
    for (uint32_t at = round->record + 1; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->node != round->node || r->kind == REC_DURABLE) {
            continue;
        }
        bool goes_on =
            r->kind == REC_STEP &&
            sim_rec_has_role(&r->view, began->role, began->hard_state.term);
        if (!goes_on || begins_round(rec, at)) {
            round->end = at;
            round->end_us = r->time_us;
            round->won = r->kind == REC_STEP &&
                         (r->view.role == SIM_LEADER ||
                          (round->pre && r->view.role == SIM_CANDIDATE));
            return;
        }
    }
}

/* --- the votes ------------------------------------------------------------ */

/* Returns whether the node asks for votes again, once the round is over. */
static bool asks_again(const struct sim_recorder *rec,
                       const struct sim_round *round)
{
    for (uint32_t at = round->end; at < rec->n_records; at++) {
        if (sim_rec_get(rec, at)->node == round->node &&
            begins_round(rec, at)) {
            return true;
        }
    }
    return false;
}

/* Returns why a message came too late: it waited longer for a disk than on its
 * way, the network was slow, or the run ended too soon. */
static enum sim_vote_outcome outcome_of_delay(const struct sim_recorder *rec,
                                              const struct sim_round *round,
                                              const struct rec_message *sent)
{
    uint64_t made_us = sim_rec_get(rec, sent->made)->time_us;
    if (sent->left_us == SIM_NEVER) {
        return SIM_VOTE_DISK;
    }
    uint64_t arrived_us = sent->arrived == REC_NONE
                              ? rec->time_us
                              : sim_rec_get(rec, sent->arrived)->time_us;
    if (sent->left_us - made_us > arrived_us - sent->left_us) {
        return SIM_VOTE_DISK;
    }
    return sent->arrived == REC_NONE && !asks_again(rec, round)
               ? SIM_VOTE_PENDING
               : SIM_VOTE_LATE;
}

/* Returns why a request for a vote, or its answer, never came. */
static enum sim_vote_outcome outcome_of_loss(const struct sim_recorder *rec,
                                             const struct sim_round *round,
                                             const struct rec_message *sent)
{
    bool is_request = asks_for_votes(sent);
    switch (sent->outcome) {
    case REC_IN_FLIGHT:
        return outcome_of_delay(rec, round, sent);
    case REC_LOST_BY_CUT:
        return is_request ? SIM_VOTE_CUT : SIM_VOTE_RESPONSE_CUT;
    case REC_LOST_BY_CHANCE:
        return is_request ? SIM_VOTE_LOST : SIM_VOTE_RESPONSE_LOST;
    case REC_RECEIVER_DOWN:
        return is_request ? SIM_VOTE_DOWN : SIM_VOTE_LATE;
    case REC_NEVER_LEFT: /* It waited for a write until a crash or the end. */
        return SIM_VOTE_DISK;
    case REC_DISCARDED:
    case REC_ARRIVED:
        break;
    }
    return SIM_VOTE_LATE;
}

static enum sim_vote_outcome
outcome_of_refusal(const struct sim_recorder *rec,
                   const struct sim_round *round,
                   const struct rec_message *request)
{
    struct sim_view before = sim_rec_view_before(rec, request->arrived);
    struct sim_hard_state after =
        sim_rec_get(rec, request->arrived)->view.hard_state;
    if (after.term > request->message.term ||
        (round->pre && after.term == request->message.term)) {
        return SIM_VOTE_TERM;
    }
    if (sim_position_compare(before.last, request->message.place) > 0) {
        return SIM_VOTE_LOG;
    }
    if (!round->pre && after.vote != SIM_NONE && after.vote != round->node) {
        uint32_t voted = sim_rec_find_vote(rec, request->to, after.term,
                                           after.vote, request->arrived);
        return voted != REC_NONE && sim_rec_keeps_old_vote(rec, voted)
                   ? SIM_VOTE_STALE
                   : SIM_VOTE_SPLIT;
    }
    return before.leader != SIM_NONE ? SIM_VOTE_LEADER : SIM_VOTE_REFUSED;
}

/* Returns the voter's answer to a request that arrived, or NULL. */
static const struct rec_message *response_to(const struct sim_recorder *rec,
                                             const struct sim_round *round,
                                             const struct rec_message *request)
{
    enum sim_message_kind kind =
        round->pre ? SIM_MESSAGE_PRE_VOTE_RESPONSE : SIM_MESSAGE_VOTE_RESPONSE;
    for (uint32_t i = sim_rec_sent_from(rec, request->arrived);
         i < rec->n_messages && (rec->messages[i].made <= request->arrived ||
                                 rec->messages[i].made < round->end);
         i++) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->from == request->to && sent->to == round->node &&
            sent->message.kind == kind) {
            return sent;
        }
    }
    return NULL;
}

static bool is_paused(const struct sim_recorder *rec,
                      const struct sim_round *round, uint32_t voter)
{
    return (sim_timeline_at(&rec->timeline, round->end_us)->of[voter].states &
            SIM_STATE_PAUSED) != 0;
}

/* Returns whether a message ended the round. A vote after that is not late. */
static bool is_ended_by_message(const struct sim_recorder *rec,
                                const struct sim_round *round)
{
    return round->end < rec->n_records &&
           sim_rec_get(rec, round->end)->kind == REC_STEP &&
           sim_rec_get(rec, round->end)->input == SIM_INPUT_MESSAGE;
}

static enum sim_vote_outcome outcome_of(const struct sim_recorder *rec,
                                        const struct sim_round *round,
                                        const struct rec_message *request)
{
    if (request->arrived == REC_NONE) {
        return outcome_of_loss(rec, round, request);
    }
    if (request->arrived > round->end && is_paused(rec, round, request->to)) {
        return SIM_VOTE_PAUSED;
    }
    if (request->arrived > round->end && !is_ended_by_message(rec, round)) {
        return outcome_of_delay(rec, round, request);
    }
    const struct rec_message *response = response_to(rec, round, request);
    if (response == NULL) {
        return sim_rec_view_before(rec, request->arrived).leader != SIM_NONE
                   ? SIM_VOTE_LEADER
                   : SIM_VOTE_SILENT;
    }
    if (!response->message.granted) {
        return outcome_of_refusal(rec, round, request);
    }
    if (response->arrived == REC_NONE) {
        return outcome_of_loss(rec, round, response);
    }
    if (response->arrived <= round->end) {
        return SIM_VOTE_GRANTED;
    }
    return is_ended_by_message(rec, round)
               ? SIM_VOTE_OVER
               : outcome_of_delay(rec, round, response);
}

static void count_votes(const struct sim_recorder *rec, struct sim_round *round)
{
    const struct sim_configuration *members =
        sim_rec_members_of(rec, round->record);
    enum sim_vote_outcome votes[SIM_MAX_NODES + 1];
    struct sim_set asked = {{0}};
    SIM_REC_FOR_EACH_SENT (i, rec, round->record) {
        const struct rec_message *sent = &rec->messages[i];
        if (asks_for_votes(sent)) {
            sim_set_add(&asked, sent->to);
            votes[sent->to] = outcome_of(rec, round, sent);
            if (votes[sent->to] == SIM_VOTE_GRANTED) {
                sim_set_add(&round->given, sent->to);
            }
        }
    }
    if (sim_set_has(&asked, round->node) ||
        (members != NULL && sim_configuration_is_voter(members, round->node))) {
        sim_set_add(&round->given, round->node);
    }
    SIM_SET_FOR_EACH (node, &asked) {
        bool is_late =
            votes[node] == SIM_VOTE_LATE || votes[node] == SIM_VOTE_PENDING;
        if (is_late && is_paused(rec, round, node)) {
            votes[node] = SIM_VOTE_PAUSED;
        }
        if (votes[node] != SIM_VOTE_GRANTED) {
            sim_set_add(&round->withheld[votes[node]], node);
        }
    }
}

static struct sim_round round_of(const struct sim_recorder *rec,
                                 uint32_t record)
{
    const struct rec_message *first =
        &rec->messages[sim_rec_sent_from(rec, record)];
    while (!asks_for_votes(first)) {
        first++;
    }
    struct sim_round round = {
        .record = record,
        .node = first->from,
        .pre = first->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST,
    };
    find_end(rec, &round);
    count_votes(rec, &round);
    return round;
}

bool sim_round_next(const struct sim_recorder *rec, struct sim_interval time,
                    struct sim_round *round)
{
    uint32_t from = round->node != SIM_NONE
                        ? round->record + 1
                        : sim_rec_count_before(rec, time.from_us);
    uint32_t end = sim_rec_count_before(rec, time.until_us);
    for (uint32_t i = sim_rec_sent_from(rec, from);
         i < rec->n_messages && rec->messages[i].made < end; i++) {
        if (asks_for_votes(&rec->messages[i])) {
            *round = round_of(rec, rec->messages[i].made);
            return true;
        }
    }
    return false;
}
