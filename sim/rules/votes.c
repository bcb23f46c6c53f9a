/* Terms, votes and elections that the paper forbids. */
#include <inttypes.h>

#include "sim/rules/rules.h"

/* Whether the node may ignore a candidate, because it leads or hears a leader
 * (dissertation, 4.2.3), or may have made a promise that leases count on. */
static bool may_ignore_candidates(const struct sim_recorder *rec,
                                  uint32_t record)
{
    const struct rec_machine *machine =
        &rec->machines[rec__get(rec, record)->node];
    struct sim_view before = rec__view_before(rec, record);
    bool never = machine->options != NULL &&
                 (machine->type->features & SIM_FEATURE_CHECK_QUORUM) != 0 &&
                 !machine->options->check_quorum;
    return !never &&
           (before.role == SIM_LEADER || before.leader != SIM_NONE ||
            machine->options == NULL || machine->options->lease_reads);
}

/* Whether the message makes the node, which is in an older term, adopt that of
 * the message. A pre-vote is about a term that nobody is in yet, and its
 * refusal may name the same term; an order to campaign counts only from the
 * leader that the node knows. */
static bool tells_term(const struct sim_recorder *rec, uint32_t record,
                       const struct sim_message *message)
{
    switch (message->kind) {
    case SIM_MESSAGE_APPEND_REQUEST:
    case SIM_MESSAGE_APPEND_RESPONSE:
    case SIM_MESSAGE_INSTALL_REQUEST:
    case SIM_MESSAGE_INSTALL_RESPONSE:
    case SIM_MESSAGE_VOTE_RESPONSE:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
        return true;
    case SIM_MESSAGE_VOTE_REQUEST:
        return !may_ignore_candidates(rec, record);
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
        return !message->granted &&
               message->term > rec__get(rec, record)->view.hard_state.term + 1;
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_TIMEOUT_NOW:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
    return false;
}

static enum why_rule of_term(const struct sim_recorder *rec, uint32_t record,
                             struct sim_text *text)
{
    const struct rec_message *sent = rec__input(rec, record);
    uint64_t before = rec__view_before(rec, record).hard_state.term;
    uint64_t after = rec__get(rec, record)->view.hard_state.term;
    if (after < before) {
        sim_text_add(text, ", though it was in term %" PRIu64, before);
        return WHY_TERM_NEVER_FALLS;
    }
    if (sent != NULL && sent->message.term > after &&
        tells_term(rec, record, &sent->message)) {
        sim_text_add(text,
                     ", and stays in term %" PRIu64
                     ", though the message from %" PRIu32
                     " is of term %" PRIu64,
                     after, sent->from, sent->message.term);
        return WHY_HIGHER_TERM_WINS;
    }
    return WHY_KEEPS_RULES;
}

static enum why_rule of_vote(const struct sim_recorder *rec, uint32_t record,
                             struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    struct sim_view before = rec__view_before(rec, record);
    struct sim_hard_state had = before.hard_state;
    struct sim_hard_state has = r->view.hard_state;
    if (had.term == has.term && had.vote == has.vote) {
        return WHY_KEEPS_RULES;
    }
    if (had.term == has.term && had.vote != SIM_NONE) {
        sim_text_add(text,
                     has.vote == SIM_NONE
                         ? ", and forgets that it voted for %" PRIu32
                           " in this term"
                         : ", though it had voted for %" PRIu32 " in this term",
                     had.vote);
        return WHY_ONE_VOTE;
    }
    const struct rec_message *sent = rec__input(rec, record);
    if (has.term > had.term && has.vote != SIM_NONE && has.vote != r->node &&
        (sent == NULL || sent->from != has.vote)) {
        sim_text_add(text,
                     ", and %s for %" PRIu32
                     ", which did not request one in that term",
                     has.vote == had.vote ? "keeps its old vote" : "has a vote",
                     has.vote);
        return WHY_NO_VOTE_IN_NEW_TERM;
    }
    if (sent != NULL && sent->message.kind == SIM_MESSAGE_VOTE_REQUEST &&
        has.vote == sent->from &&
        sim_position_compare(sent->message.place, before.last) < 0) {
        sim_text_add(text, ", though its own log is more up-to-date");
        return WHY_VOTE_FOR_NEWER_LOG;
    }
    return WHY_KEEPS_RULES;
}

/* A candidate that says that a leader told it to campaign, so that voters
 * forget the leader that they hear. */
static enum why_rule of_campaign(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    uint32_t first = rec__sent_from(rec, record);
    if (first == rec->n_messages) {
        return WHY_KEEPS_RULES;
    }
    const struct rec_message *request = &rec->messages[first];
    const struct rec_message *order = rec__input(rec, record);
    if (request->made != record ||
        request->message.kind != SIM_MESSAGE_VOTE_REQUEST ||
        !request->message.granted ||
        (order != NULL && order->message.kind == SIM_MESSAGE_TIMEOUT_NOW)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text,
                 "; it tells the voters that its leader told it to campaign, "
                 "though none did");
    return WHY_TOLD_BY_LEADER;
}

static bool asks_for_pre_votes(const struct sim_recorder *rec, uint32_t record)
{
    uint32_t first = rec__sent_from(rec, record);
    return first < rec->n_messages && rec->messages[first].made == record &&
           rec->messages[first].message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST;
}

/* Pre-votes of a majority, and no campaign. */
static enum why_rule of_pre_candidate(const struct sim_recorder *rec,
                                      uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct sim_configuration *members = rec__members_of(rec, record);
    struct sim_set votes = {{0}};
    sim_set_add(&votes, r->node);
    for (uint32_t at = record; at != REC_NONE && !asks_for_pre_votes(rec, at);
         at = rec__get(rec, at)->before) {
        const struct rec_message *sent = rec__input(rec, at);
        if (sent != NULL && sent->message.granted &&
            sent->message.kind == SIM_MESSAGE_PRE_VOTE_RESPONSE &&
            sent->message.term == r->view.hard_state.term + 1) {
            sim_set_add(&votes, sent->from);
        }
    }
    if (members == NULL || !sim_configuration_is_quorum(members, &votes)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text,
                 ", and does not campaign, though it has the pre-votes of ");
    rec__add_set(text, &votes);
    sim_text_add(text, " (");
    rec__add_share(text, &votes, members);
    sim_text_add(text, ")");
    return WHY_PRE_VOTES_SUFFICE;
}

/* Votes of a majority, and no leader. */
static enum why_rule of_candidate(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct rec_message *sent = rec__input(rec, record);
    const struct sim_configuration *members = rec__members_of(rec, record);
    struct sim_set stale;
    if (sent == NULL || sent->message.kind != SIM_MESSAGE_VOTE_RESPONSE ||
        !sent->message.granted ||
        sent->message.term != r->view.hard_state.term || members == NULL) {
        return WHY_KEEPS_RULES;
    }
    struct sim_set votes = rec__votes(rec, record, &stale);
    if (!sim_configuration_is_quorum(members, &votes)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text,
                 ", and does not become leader, though it has the votes of ");
    rec__add_set(text, &votes);
    sim_text_add(text, " (");
    rec__add_share(text, &votes, members);
    sim_text_add(text, ")");
    return WHY_MAJORITY_ELECTS;
}

static enum why_rule of_election(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    struct sim_view before = rec__view_before(rec, record);
    if (r->view.role == SIM_CANDIDATE) {
        enum why_rule rule = of_campaign(rec, record, text);
        return rule == WHY_KEEPS_RULES ? of_candidate(rec, record, text) : rule;
    }
    if (r->view.role == SIM_PRE_CANDIDATE && before.role == SIM_PRE_CANDIDATE) {
        return of_pre_candidate(rec, record, text);
    }
    bool led = before.role == SIM_LEADER &&
               before.hard_state.term == r->view.hard_state.term;
    if (led || r->view.role != SIM_LEADER) {
        return WHY_KEEPS_RULES;
    }
    struct sim_set stale;
    struct sim_set votes = rec__votes(rec, record, &stale);
    const struct sim_configuration *members = rec__members_before(rec, record);
    if (members == NULL || sim_configuration_is_quorum(members, &votes)) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", which is not a majority of ");
    rec__add_voters(text, members);
    if (!sim_set_is_empty(&stale)) {
        sim_text_add(text, "; ");
        rec__add_set(text, &stale);
        sim_text_add(text, " answered for an older term");
    }
    return WHY_MAJORITY_ELECTS;
}

enum why_rule why__breach_of_vote(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_text *text)
{
    enum why_rule rule = of_term(rec, record, text);
    if (rule == WHY_KEEPS_RULES) {
        rule = of_vote(rec, record, text);
    }
    return rule == WHY_KEEPS_RULES ? of_election(rec, record, text) : rule;
}
