/* Situations of votes, candidates and leaders. */
#include "sim/checks/coverage/internal.h"

/* --- campaigns ------------------------------------------------------------ */

static struct situations_term *term_of(struct sim_situations *situations,
                                       uint64_t term)
{
    return &situations->terms[term % SITUATIONS_TERMS];
}

static void begin_campaign(struct sim_situations *situations, uint64_t term)
{
    struct situations_term *slot = term_of(situations, term);
    if (slot->term < term) {
        *slot = (struct situations_term){.term = term};
    }
    if (slot->term == term) {
        slot->campaigning++;
    }
}

void situations__end_campaign(struct sim_situations *situations, uint64_t term,
                              bool crashed)
{
    struct situations_term *slot = term_of(situations, term);
    if (slot->term != term) {
        return;
    }
    slot->campaigning--;
    slot->gave_up += crashed ? 0 : 1;
    if (slot->campaigning == 0 && slot->gave_up >= 2 && !slot->elected) {
        situations__count(situations, SIM_SPLIT_VOTE);
        slot->gave_up = 0;
    }
}

/* --- elected -------------------------------------------------------------- */

/* Whether the voter might have voted for the one elected in `term`, or did. */
static bool may_vote_for(const struct situations_node *voter, uint32_t elected,
                         uint64_t term)
{
    const struct sim_hard_state *has = &voter->view.hard_state;
    return voter->alive &&
           (has->term < term || (has->term == term && (has->vote == SIM_NONE ||
                                                       has->vote == elected)));
}

static bool is_bare_majority(const struct sim_situations *situations,
                             const struct sim_observation *seen)
{
    const struct situations_node *node = situations__node(situations, seen);
    const struct sim_configuration *members = &node->members;
    uint32_t others = 0;
    for (uint32_t i = 1; i <= situations->n; i++) {
        if (!sim_configuration_is_voter(members, i) ||
            sim_set_has(&node->votes, i)) {
            continue;
        }
        if (may_vote_for(&situations->nodes[i], seen->node,
                         seen->after->hard_state.term)) {
            return false;
        }
        others++;
    }
    return others > 0;
}

static bool is_beside_leader(const struct sim_situations *situations,
                             const struct sim_observation *seen)
{
    for (uint32_t i = 1; i <= situations->n; i++) {
        const struct situations_node *other = &situations->nodes[i];
        if (i != seen->node && other->alive && other->view.role == SIM_LEADER &&
            other->view.hard_state.term < seen->after->hard_state.term) {
            return true;
        }
    }
    return false;
}

static void elected(struct sim_situations *situations,
                    const struct sim_observation *seen)
{
    struct sim_set *votes = &situations__node(situations, seen)->votes;
    struct situations_term *slot =
        term_of(situations, seen->after->hard_state.term);
    if (slot->term == seen->after->hard_state.term) {
        slot->elected = true;
    }
    sim_set_add(votes, seen->node);
    if (is_bare_majority(situations, seen)) {
        situations__count(situations, SIM_ELECTION_BY_BARE_MAJORITY);
    }
    if (is_beside_leader(situations, seen)) {
        situations__count(situations, SIM_LEADER_BESIDE_OLDER_LEADER);
    }
    situations__elected_members(situations, seen, votes);
    situations__elected_by_wish(situations, seen);
}

/* --- messages ------------------------------------------------------------- */

void situations__vote_request(struct sim_situations *situations,
                              const struct sim_observation *seen)
{
    const struct sim_hard_state *before = &seen->before->hard_state;
    const struct sim_hard_state *after = &seen->after->hard_state;
    if (!situations__hears(seen)) {
        return;
    }
    if (after->vote == SIM_NONE &&
        sim_position_compare(seen->message->place, seen->before->last) < 0) {
        situations__count(situations, SIM_VOTE_REFUSED_FOR_OLDER_LOG);
    }
    if (seen->before->role == SIM_FOLLOWER && before->term == after->term &&
        before->vote != SIM_NONE && before->vote != situations__from(seen)) {
        situations__count(situations, SIM_VOTE_REFUSED_AS_GIVEN);
    }
}

void situations__vote_response(struct sim_situations *situations,
                               const struct sim_observation *seen)
{
    const struct sim_message *message = seen->message;
    uint64_t term = seen->before->hard_state.term;
    if (!message->granted) {
        return;
    }
    if (message->term < term) {
        situations__count(situations, SIM_LATE_VOTE);
    } else if (message->term == term && seen->before->role == SIM_CANDIDATE) {
        sim_set_add(&situations__node(situations, seen)->votes,
                    situations__from(seen));
    }
}

void situations__heard_leader(struct sim_situations *situations,
                              const struct sim_observation *seen)
{
    if (seen->message->term != seen->before->hard_state.term ||
        seen->after->role != SIM_FOLLOWER) {
        return;
    }
    if (seen->before->role == SIM_CANDIDATE) {
        situations__count(situations, SIM_CANDIDATE_YIELDS_TO_LEADER);
    } else if (seen->before->role == SIM_PRE_CANDIDATE) {
        situations__count(situations, SIM_PRE_CANDIDATE_YIELDS_TO_LEADER);
    }
}

/* --- roles ---------------------------------------------------------------- */

static void leaves_leadership(struct sim_situations *situations,
                              const struct sim_observation *seen, bool new_term)
{
    const struct situations_node *node = situations__node(situations, seen);
    if (new_term && seen->message != NULL) {
        situations__count(situations, SIM_LEADER_DEPOSED_BY_HIGHER_TERM);
    } else if (!new_term && seen->input->kind == SIM_INPUT_TIMER &&
               sim_configuration_is_voter(&node->members, seen->node)) {
        situations__count(situations, SIM_LEADER_DEPOSED_BY_CHECK_QUORUM);
    }
}

void situations__role(struct sim_situations *situations,
                      const struct sim_observation *seen)
{
    enum sim_role before = seen->before->role;
    enum sim_role after = seen->after->role;
    uint64_t term = seen->before->hard_state.term;
    bool new_term = seen->after->hard_state.term != term;
    struct situations_node *node = situations__node(situations, seen);
    if (before == SIM_LEADER) {
        node->led_from_us = node->elected_us;
        node->led_until_us = seen->time_us;
    }
    if (after == SIM_LEADER) {
        node->elected_us = seen->time_us;
        elected(situations, seen);
    }
    if (before == SIM_CANDIDATE) {
        if (new_term && seen->message != NULL) {
            situations__count(situations, SIM_CANDIDATE_OVERTAKEN);
        }
        situations__end_campaign(situations, term, false);
    } else if (before == SIM_LEADER && after != SIM_LEADER) {
        leaves_leadership(situations, seen, new_term);
    }
    if (after == SIM_CANDIDATE) {
        situations__node(situations, seen)->votes = (struct sim_set){0};
        begin_campaign(situations, seen->after->hard_state.term);
    }
}
