#include "sim/explain/rounds.h"

#include <inttypes.h>

#include "sim/explain/standstill.h"

static bool asks_for_votes(const struct rec_message *letter)
{
    return letter->message.kind == SIM_MESSAGE_VOTE_REQUEST ||
           letter->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST;
}

/* Whether the step sends requests for votes. */
static bool begins_round(const struct sim_recorder *rec, uint32_t record)
{
    for (uint32_t i = rec__sent_from(rec, record);
         i < rec->n_messages && rec->messages[i].made == record; i++) {
        if (asks_for_votes(&rec->messages[i])) {
            return true;
        }
    }
    return false;
}

/* --- its end -------------------------------------------------------------- */

static void find_end(const struct sim_recorder *rec, struct why_round *round)
{
    const struct sim_view *began = &rec__get(rec, round->record)->view;
    round->end = (uint32_t)rec->n_records;
    round->end_us = rec->time_us;
    for (uint32_t at = round->record + 1; at < rec->n_records; at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->node != round->node || r->kind == REC_DURABLE) {
            continue;
        }
        bool goes_on = r->kind == REC_STEP && r->view.role == began->role &&
                       r->view.hard_state.term == began->hard_state.term;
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

static enum why_ballot of_loss(const struct rec_message *letter)
{
    switch (letter->fate) {
    case REC_LOST_BY_CUT:
        return WHY_BALLOT_CUT;
    case REC_LOST_BY_CHANCE:
        return WHY_BALLOT_LOST;
    case REC_FOUND_DOWN:
        return WHY_BALLOT_DOWN;
    case REC_NEVER_LEFT:
        return WHY_BALLOT_DISK;
    case REC_ARRIVED:
    case REC_UNDER_WAY:
        break;
    }
    return WHY_BALLOT_LATE;
}

/* Whether the node asks for votes again, once the round is over. */
static bool asks_again(const struct sim_recorder *rec, const struct why_round *round)
{
    for (uint32_t at = round->end; at < rec->n_records; at++) {
        if (rec__get(rec, at)->node == round->node && begins_round(rec, at)) {
            return true;
        }
    }
    return false;
}

/* Of a message that comes too late: whether it waited longer for a disk than on
 * its way, or the run ended too soon. */
static enum why_ballot of_delay(const struct sim_recorder *rec,
                                const struct why_round *round,
                                const struct rec_message *letter)
{
    uint64_t made_us = rec__get(rec, letter->made)->time_us;
    if (letter->left_us == SIM_NEVER) {
        return WHY_BALLOT_DISK;
    }
    uint64_t arrived_us = letter->arrived == REC_NONE
                              ? rec->time_us
                              : rec__get(rec, letter->arrived)->time_us;
    if (letter->left_us - made_us > arrived_us - letter->left_us) {
        return WHY_BALLOT_DISK;
    }
    return letter->arrived == REC_NONE && !asks_again(rec, round)
               ? WHY_BALLOT_OPEN
               : WHY_BALLOT_LATE;
}

static bool is_newer(struct sim_position a, struct sim_position b)
{
    return a.term > b.term || (a.term == b.term && a.index > b.index);
}

static enum why_ballot of_refusal(const struct sim_recorder *rec,
                                  const struct why_round *round,
                                  const struct rec_message *request)
{
    struct sim_view before = rec__view_before(rec, request->arrived);
    struct sim_hard_state after =
        rec__get(rec, request->arrived)->view.hard_state;
    if (after.term > request->message.term ||
        (round->pre && after.term == request->message.term)) {
        return WHY_BALLOT_TERM;
    }
    if (is_newer(before.last, request->message.place)) {
        return WHY_BALLOT_LOG;
    }
    if (!round->pre && after.vote != SIM_NONE && after.vote != round->node) {
        uint32_t voted = rec__voted(rec, request->to, after.term, after.vote,
                                    request->arrived);
        return voted != REC_NONE && rec__keeps_old_vote(rec, voted)
                   ? WHY_BALLOT_KEPT
                   : WHY_BALLOT_SPLIT;
    }
    return before.leader != SIM_NONE ? WHY_BALLOT_LEADER : WHY_BALLOT_REFUSED;
}

/* The voter's answer to a request that arrived; NULL: there is none. */
static const struct rec_message *answer_to(const struct sim_recorder *rec,
                                          const struct why_round *round,
                                          const struct rec_message *request)
{
    enum sim_message_kind kind =
        round->pre ? SIM_MESSAGE_PRE_VOTE_RESPONSE : SIM_MESSAGE_VOTE_RESPONSE;
    for (uint32_t i = rec__sent_from(rec, request->arrived);
         i < rec->n_messages && (rec->messages[i].made <= request->arrived ||
                                rec->messages[i].made < round->end);
         i++) {
        const struct rec_message *letter = &rec->messages[i];
        if (letter->from == request->to && letter->to == round->node &&
            letter->message.kind == kind) {
            return letter;
        }
    }
    return NULL;
}

/* An answer that never came. */
static enum why_ballot of_lost_answer(const struct rec_message *answer)
{
    switch (answer->fate) {
    case REC_LOST_BY_CUT:
        return WHY_BALLOT_ANSWER_CUT;
    case REC_LOST_BY_CHANCE:
        return WHY_BALLOT_ANSWER_LOST;
    case REC_NEVER_LEFT: /* its sender went down before */
        return WHY_BALLOT_DOWN;
    case REC_FOUND_DOWN:
    case REC_ARRIVED:
    case REC_UNDER_WAY:
        break;
    }
    return WHY_BALLOT_LATE;
}

/* Whether a message ended the round: what comes after that is not late. */
static bool is_ended_by_message(const struct sim_recorder *rec,
                                const struct why_round *round)
{
    return round->end < rec->n_records &&
           rec__get(rec, round->end)->kind == REC_STEP &&
           rec__get(rec, round->end)->input == SIM_INPUT_MESSAGE;
}

static enum why_ballot ballot_of(const struct sim_recorder *rec,
                                 const struct why_round *round,
                                 const struct rec_message *request)
{
    if (request->arrived == REC_NONE) {
        return request->fate == REC_UNDER_WAY
                   ? of_delay(rec, round, request)
                   : of_loss(request);
    }
    if (request->arrived > round->end &&
        sim_set_has(&rec__conditions_at(rec, round->end_us)->paused,
                    request->to)) {
        return WHY_BALLOT_PAUSED;
    }
    if (request->arrived > round->end && !is_ended_by_message(rec, round)) {
        return of_delay(rec, round, request);
    }
    const struct rec_message *answer = answer_to(rec, round, request);
    if (answer == NULL) {
        return rec__view_before(rec, request->arrived).leader != SIM_NONE
                   ? WHY_BALLOT_LEADER
                   : WHY_BALLOT_SILENT;
    }
    if (!answer->message.granted) {
        return of_refusal(rec, round, request);
    }
    if (answer->arrived != REC_NONE) {
        return answer->arrived <= round->end     ? WHY_BALLOT_GIVEN
               : is_ended_by_message(rec, round) ? WHY_BALLOT_OVER
                                                 : of_delay(rec, round, answer);
    }
    return answer->fate == REC_UNDER_WAY ? of_delay(rec, round, answer)
                                             : of_lost_answer(answer);
}

static void count_votes(const struct sim_recorder *rec, struct why_round *round)
{
    const struct sim_configuration *members =
        rec__members_of(rec, round->record);
    if (members != NULL) {
        round->voters = sim_set_union(&members->voters, &members->old_voters);
    }
    for (uint32_t i = rec__sent_from(rec, round->record);
         i < rec->n_messages && rec->messages[i].made == round->record; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if (asks_for_votes(letter)) {
            sim_set_add(&round->voters, letter->to);
            round->ballots[letter->to] = ballot_of(rec, round, letter);
            if (round->ballots[letter->to] == WHY_BALLOT_GIVEN) {
                sim_set_add(&round->given, letter->to);
            }
        }
    }
    if (sim_set_has(&round->voters, round->node)) {
        sim_set_add(&round->given, round->node);
    }
    const struct rec_conditions *conditions =
        rec__conditions_at(rec, round->end_us);
    for (uint32_t node = 1; node <= rec->n; node++) {
        if ((round->ballots[node] == WHY_BALLOT_LATE ||
             round->ballots[node] == WHY_BALLOT_OPEN) &&
            sim_set_has(&conditions->paused, node)) {
            round->ballots[node] = WHY_BALLOT_PAUSED;
        }
    }
}

bool why__next_round(const struct sim_recorder *rec, uint32_t *letter,
                     struct why_round *round)
{
    uint32_t i = *letter;
    while (i < rec->n_messages && !asks_for_votes(&rec->messages[i])) {
        i++;
    }
    if (i >= rec->n_messages) {
        return false;
    }
    const struct rec_message *first = &rec->messages[i];
    *round = (struct why_round){
        .record = first->made,
        .node = first->from,
        .pre = first->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST,
        .term = first->message.term,
    };
    while (i < rec->n_messages && rec->messages[i].made == round->record) {
        i++;
    }
    *letter = i;
    find_end(rec, round);
    count_votes(rec, round);
    return true;
}

/* --- words ---------------------------------------------------------------- */

static const char *const reasons[WHY_BALLOT_COUNT] = {
    [WHY_BALLOT_GIVEN] = "",
    [WHY_BALLOT_DOWN] = "down",
    [WHY_BALLOT_PAUSED] = "paused",
    [WHY_BALLOT_CUT] = "the link is cut",
    [WHY_BALLOT_LOST] = "the request is lost",
    [WHY_BALLOT_ANSWER_CUT] = "the link for the answer is cut",
    [WHY_BALLOT_ANSWER_LOST] = "the answer is lost",
    [WHY_BALLOT_DISK] = "the disk is too slow",
    [WHY_BALLOT_LATE] = "the messages are too slow",
    [WHY_BALLOT_OVER] = "the answer came after the candidate had given up",
    [WHY_BALLOT_OPEN] = "no answer yet when the run ended",
    [WHY_BALLOT_SPLIT] = "voted for another candidate",
    [WHY_BALLOT_KEPT] = "kept its vote of an older term",
    [WHY_BALLOT_LOG] = "the log there is more up-to-date",
    [WHY_BALLOT_LEADER] = "has a leader",
    [WHY_BALLOT_TERM] = "already in that term or a newer one",
    [WHY_BALLOT_REFUSED] = "refused",
    [WHY_BALLOT_SILENT] = "no answer",
};

static bool are_witnesses(const struct sim_configuration *members,
                          const struct sim_set *nodes)
{
    struct sim_set others = *nodes;
    if (members != NULL) {
        others = sim_set_without(nodes, &members->witnesses);
    }
    return sim_set_is_empty(&others);
}

/* Where members change at the commit, its log can know more than itself. */
static void add_unknown_change(const struct sim_recorder *rec,
                               const struct rec_record *r,
                               struct sim_text *text)
{
    uint64_t latest =
        sim_log_tree_position(rec->tree,
                              sim_log_tree_configuration(rec->tree, r->tip))
            .index;
    if (rec__assumes(rec, r->node, SIM_ASSUMES_MEMBERS_AT_COMMIT) &&
        r->view.configuration.index < latest) {
        sim_text_add(text,
                 "; these are the members before entry %" PRIu64
                 ", which is not committed for all it knows",
                 latest);
    }
}

void why__words_of_round(const struct sim_recorder *rec,
                         const struct why_round *round, struct sim_text *text)
{
    const struct sim_configuration *members =
        rec__members_of(rec, round->record);
    const char *separator = "; none from ";
    sim_text_add(text, "%s term %" PRIu64 " and %s: votes from ",
             round->pre ? "asks for pre-votes for" : "campaigns in",
             round->term, round->won ? "wins" : "loses");
    rec__add_set(text, &round->given);
    sim_text_add(text, " (");
    rec__add_share(text, &round->given, members);
    add_unknown_change(rec, rec__get(rec, round->record), text);
    sim_text_add(text, ")");
    for (int ballot = WHY_BALLOT_GIVEN + 1; ballot < WHY_BALLOT_COUNT;
         ballot++) {
        struct sim_set set = {{0}};
        for (uint32_t node = sim_set_next(&round->voters, SIM_NONE);
             node != SIM_NONE; node = sim_set_next(&round->voters, node)) {
            if ((int)round->ballots[node] == ballot) {
                sim_set_add(&set, node);
            }
        }
        if (!sim_set_is_empty(&set)) {
            sim_text_add(text, "%s", separator);
            rec__add_set(text, &set);
            sim_text_add(text, " (%s%s)", reasons[ballot],
                     ballot == WHY_BALLOT_LOG && are_witnesses(members, &set)
                         ? "; a witness never leads itself"
                         : "");
            separator = ", from ";
        }
    }
    if (members != NULL && sim_configuration_is_joint(members) &&
        !sim_set_has(&members->voters, round->node)) {
        sim_text_add(text, "; by its own log, its removal is not complete");
    }
}

/* The last that the node heard of a leader before the record. */
static const struct rec_message *last_heard(const struct sim_recorder *rec,
                                           uint32_t record)
{
    for (uint32_t at = rec__get(rec, record)->before; at != REC_NONE;
         at = rec__get(rec, at)->before) {
        const struct rec_message *letter = rec__input(rec, at);
        if (letter != NULL &&
            (letter->message.kind == SIM_MESSAGE_APPEND_REQUEST ||
             letter->message.kind == SIM_MESSAGE_INSTALL_REQUEST)) {
            return letter;
        }
    }
    return NULL;
}

uint32_t why__gave_up(const struct sim_recorder *rec, uint32_t record)
{
    uint32_t later = record;
    for (uint32_t at = rec__get(rec, record)->before;
         at != REC_NONE && rec__get(rec, at)->kind == REC_STEP;
         at = rec__get(rec, at)->before) {
        if (rec__get(rec, at)->view.role == SIM_LEADER) {
            return later;
        }
        later = at;
    }
    return REC_NONE;
}

void why__add_no_pre_vote(const struct sim_recorder *rec, uint32_t node,
                          struct sim_text *text)
{
    const struct sim_node_options *options = rec->machines[node].options;
    if (options != NULL && !options->pre_vote) {
        sim_text_add(text, "; without \"pre_vote\", each campaign begins a new "
                       "term, which ends the reign of the leader that hears "
                       "of it");
    }
}

uint32_t why__words_of_trigger(const struct sim_recorder *rec,
                               const struct why_round *round,
                               struct sim_text *text)
{
    uint32_t began =
        rec__campaigned(rec, round->node, round->term, round->record);
    const struct rec_message *letter =
        began != REC_NONE ? rec__input(rec, began) : NULL;
    if (letter != NULL && letter->message.kind == SIM_MESSAGE_TIMEOUT_NOW) {
        sim_text_add(text, ", because leader %" PRIu32 " told it to at ",
                 letter->from);
        sim_text_put(text, sim_seconds(letter->left_us).text);
        return letter->from;
    }
    letter = last_heard(rec, round->record);
    uint32_t led = why__gave_up(rec, round->record);
    if (led != REC_NONE && (letter == NULL || letter->arrived < led)) {
        sim_text_add(text, "; it had led itself until ");
        sim_text_put(text, sim_seconds(rec__get(rec, led)->time_us).text);
        letter = rec__input(rec, led);
        if (letter != NULL &&
            letter->message.term > rec__view_before(rec, led).hard_state.term) {
            sim_text_add(text, ", when %" PRIu32 " was in term %" PRIu64,
                     letter->from, letter->message.term);
        }
        return SIM_NONE;
    }
    if (letter == NULL) {
        sim_text_add(text, ", and had never heard from a leader");
        return SIM_NONE;
    }
    sim_text_add(text, "; it had last heard from leader %" PRIu32 " at ",
             letter->from);
    sim_text_put(text, sim_seconds(rec__get(rec, letter->arrived)->time_us).text);
    const struct sim_node_options *leader = rec->machines[letter->from].options;
    const struct sim_node_options *own = rec->machines[round->node].options;
    if (leader != NULL && own != NULL &&
        leader->heartbeat_interval_us * 2 > own->election_timeout_min_us) {
        sim_text_add(text, ", which sends heartbeats every ");
        sim_text_put(text, sim_seconds(leader->heartbeat_interval_us).text);
        sim_text_add(text, ", while node %" PRIu32 " waits for ", round->node);
        sim_text_put(text, sim_seconds(own->election_timeout_min_us).text);
        sim_text_add(text, " or little more");
    }
    return letter->from;
}
