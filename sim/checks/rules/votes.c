/* Checks Raft's rules on terms, votes and elections in a recorded run. A check
 * in `rules` returns true, and reports why, if its rule is broken. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/explain/record/index.h"
#include "sim/node.h"

/* --- terms --------------------------------------------------------------- */

static bool term_falls_at_start(const struct rule_step *s)
{
    return s->after->hard_state.term < s->r->disk.term &&
           rules__report(s->how, ", but starts with term %" PRIu64,
                         s->after->hard_state.term) &&
           sim_show_term(s->evidence, "it starts in",
                         s->after->hard_state.term) &&
           sim_show_term(s->evidence, "its disk has", s->r->disk.term);
}

static bool term_falls(const struct rule_step *s)
{
    uint64_t term = sim_rec_lowest_term(s->rec, s->record);
    uint64_t was = s->before->hard_state.term;
    return term < was &&
           (term < s->after->hard_state.term
                ? rules__report(s->how, ", but saves term %" PRIu64, term)
                : rules__report(s->how, ", though it was in term %" PRIu64,
                                was)) &&
           sim_show_term(s->evidence, "it is in", term) &&
           sim_show_term(s->evidence, "it was in", was);
}

/* A fold: whether the node may believe that a leader exists (paper, 6). A newer
 * term makes it forget which node that is, but need not end that belief. Its
 * own campaign does. After a restart, it cannot know whether it has just heard
 * one. */
static uint64_t believes_in_leader(const struct rec_visit *visit)
{
    const struct rec_record *r = visit->r;
    if (r->view.role == SIM_LEADER || r->view.leader != SIM_NONE) {
        return true;
    }
    if (r->kind == REC_START) {
        return r->disk.term > 0;
    }
    return r->kind == REC_STEP && r->view.role == SIM_FOLLOWER && visit->so_far;
}

static bool may_believe_in_leader(const struct rule_step *s)
{
    return s->after->leader != SIM_NONE ||
           sim_rec_fold(s->rec, s->r->node, s->record - 1, believes_in_leader,
                        0) != 0;
}

/* A candidate with a majority leads, although it may show that only when its
 * write is durable. */
static bool has_won_unseen(const struct rule_step *s)
{
    if (s->before->role != SIM_CANDIDATE) {
        return false;
    }
    struct sim_set votes = sim_rec_votes(s->rec, s->record, NULL);
    const struct sim_configuration *members =
        sim_rec_members_of(s->rec, s->record);
    return members != NULL && sim_configuration_is_quorum(members, &votes);
}

/* Returns whether the node may ignore a candidate, because it leads or hears a
 * leader (dissertation, 4.2.3), or may have made a promise for leases. */
static bool may_ignore_candidates(const struct rule_step *s)
{
    const struct sim_node_options *options = s->r->options;
    bool never = options != NULL && !options->check_quorum &&
                 (s->machine->type->features & SIM_FEATURE_CHECK_QUORUM) != 0;
    return !never && (options == NULL || options->lease_reads ||
                      may_believe_in_leader(s) || has_won_unseen(s));
}

/* Returns whether the message makes the node adopt its newer term. A pre-vote
 * is about a term that no node is in yet, and its refusal may name the same
 * term. TimeoutNow counts only from the leader that the node knows. A node may
 * drop a reply unread once it has left the role in which it asked. */
static bool reveals_term(const struct rule_step *s)
{
    const struct sim_message *message = &s->input->message;
    switch (message->kind) {
    case SIM_MESSAGE_APPEND_REQUEST:
    case SIM_MESSAGE_INSTALL_REQUEST:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
        return true;
    case SIM_MESSAGE_APPEND_RESPONSE:
    case SIM_MESSAGE_INSTALL_RESPONSE:
        return s->before->role == SIM_LEADER;
    case SIM_MESSAGE_VOTE_RESPONSE:
        return s->before->role == SIM_CANDIDATE;
    case SIM_MESSAGE_VOTE_REQUEST:
        return !may_ignore_candidates(s);
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
        return !message->granted && s->before->role != SIM_LEADER &&
               message->term > s->after->hard_state.term + 1;
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_TIMEOUT_NOW:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
    return false;
}

/* A fold: 1 more than the lowest term in which `subject` may have sent the node
 * a leader's request since its start, or 0 if it has sent none. */
static uint64_t oldest_request(const struct rec_visit *visit)
{
    const struct rec_message *got = sim_rec_input(visit->rec, visit->record);
    uint64_t so_far = visit->r->kind == REC_STEP ? visit->so_far : 0;
    if (!sim_rec_may_be(got, SIM_MESSAGE_APPEND_REQUEST) &&
        !sim_rec_may_be(got, SIM_MESSAGE_INSTALL_REQUEST)) {
        return so_far;
    }
    uint64_t value = got->message.term + 1;
    bool is_older = so_far == 0 || value < so_far;
    return got->from == visit->subject && is_older ? value : so_far;
}

/* Returns whether the node answers the leader of the step's request, although
 * all requests from that leader were of higher terms than the node shows. It
 * has then seen a newer term, whenever its threads ran. */
static bool answers_newer_leader(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    uint32_t leader = s->input->from;
    uint64_t term = s->after->hard_state.term;
    if (!rules__receives(s, SIM_MESSAGE_APPEND_REQUEST)) {
        return false;
    }
    bool answers_in_old_term = false;
    SIM_REC_FOR_EACH_SENT (i, rec, s->record) {
        const struct sim_message *reply = &rec->messages[i].message;
        if (rec->messages[i].to != leader ||
            reply->kind != SIM_MESSAGE_APPEND_RESPONSE) {
            continue;
        }
        if (reply->granted && reply->term > term) {
            return true;
        }
        answers_in_old_term |= reply->term <= term;
    }
    return answers_in_old_term &&
           sim_rec_fold(rec, s->r->node, s->record, oldest_request, leader) >
               term + 1;
}

static bool ignores_higher_term(const struct rule_step *s)
{
    uint64_t term = s->after->hard_state.term;
    return s->input != NULL && s->input->message.term > term &&
           reveals_term(s) &&
           (!s->machine->traits.exempt.late_outputs ||
            answers_newer_leader(s)) &&
           rules__report(s->how,
                         ", and stays in term %" PRIu64
                         ", though the message from %u is of term %" PRIu64,
                         term, s->input->from, s->input->message.term) &&
           sim_show_term(s->evidence, "it stays in", term) &&
           sim_show_term(s->evidence, "the message has",
                         s->input->message.term);
}

/* --- votes --------------------------------------------------------------- */

static bool forgets_vote_at_start(const struct rule_step *s)
{
    bool has_voted = s->r->disk.vote != SIM_NONE;
    return s->after->hard_state.term == s->r->disk.term &&
           s->after->hard_state.vote != s->r->disk.vote &&
           rules__report(s->how, ", but starts %s",
                         has_voted ? "without that vote" : "with a vote") &&
           sim_show_headline(s->evidence, "Node %u restarts %s", s->r->node,
                             has_voted
                                 ? "without its vote"
                                 : "with a vote that is not on its disk") &&
           sim_show_hard_state(s->evidence, "it starts with",
                               s->after->hard_state) &&
           sim_show_hard_state(s->evidence, "its disk has", s->r->disk);
}

/* Returns whether the step proves that the node gave `vote`. */
static bool proves_vote(const struct sim_recorder *rec, uint32_t record,
                        struct sim_hard_state vote)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    SIM_REC_FOR_EACH_SENT (i, rec, record) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
            sent->message.granted && sent->message.term == vote.term &&
            sent->to == vote.vote) {
            return true;
        }
    }
    return vote.vote == r->node &&
           (sim_rec_has_role(&r->view, SIM_CANDIDATE, vote.term) ||
            sim_rec_has_role(&r->view, SIM_LEADER, vote.term));
}

/* Returns whether the vote that the node showed before the step may be that of
 * an older term, which it has not given again. */
static bool may_be_left_over(const struct rule_step *s)
{
    struct sim_hard_state had = s->before->hard_state;
    if (!s->machine->traits.exempt.carried_vote) {
        return false;
    }
    for (uint32_t at = s->r->before;
         at != REC_NONE && !proves_vote(s->rec, at, had);
         at = sim_rec_get(s->rec, at)->before) {
        struct sim_hard_state shown = sim_rec_get(s->rec, at)->view.hard_state;
        if (shown.term < had.term && shown.vote != SIM_NONE) {
            return shown.vote == had.vote;
        }
    }
    return false;
}

static bool changes_vote(const struct rule_step *s)
{
    struct sim_hard_state had = s->before->hard_state;
    struct sim_hard_state has = s->after->hard_state;
    return had.vote != has.vote && had.term == has.term &&
           had.vote != SIM_NONE && !may_be_left_over(s) &&
           rules__report(s->how, ", %s voted for %u in this term",
                         has.vote == SIM_NONE ? "and forgets that it"
                                              : "though it had",
                         had.vote) &&
           sim_show_way(s->evidence,
                        has.vote == SIM_NONE ? "forgets_vote" : NULL) &&
           sim_show_headline(s->evidence, "Node %u %s", s->r->node,
                             has.vote == SIM_NONE
                                 ? "forgets its vote within a term"
                                 : "votes a second time in a term") &&
           sim_show_hard_state(s->evidence, "it has now", has) &&
           sim_show_hard_state(s->evidence, "it had", had);
}

static bool sends_second_vote(const struct rule_message *m)
{
    return rules__lacks_vote(m) &&
           m->disk->disk.term == m->sent->message.term &&
           m->disk->disk.vote != SIM_NONE && rules__report_disk(m);
}

/* Returns whether the node that has the vote may have asked for it. */
static bool may_have_asked(const struct rule_step *s,
                           struct sim_hard_state vote)
{
    if (s->input != NULL && s->input->from == vote.vote) {
        return true;
    }
    uint32_t newest = sim_rec_newest_from(s->rec, s->record, vote.vote);
    return rules__may_lag(s) &&
           newest >= sim_rec_first_in_term(s->rec, vote.vote, vote.term);
}

static bool has_unrequested_vote(const struct rule_step *s)
{
    struct sim_hard_state had = s->before->hard_state;
    struct sim_hard_state has = s->after->hard_state;
    return has.term > had.term && has.vote != SIM_NONE &&
           has.vote != s->r->node && !s->machine->traits.exempt.late_outputs &&
           !may_have_asked(s, has) &&
           rules__report(
               s->how,
               ", and %s for %u, which did not request one in that term",
               has.vote == had.vote ? "keeps its old vote" : "has a vote",
               has.vote) &&
           sim_show_hard_state(s->evidence, "it has now", has) &&
           sim_show_hard_state(s->evidence, "it had", had);
}

/* Compares the candidate's log with the voter's before and after the step,
 * because a leader that steps down may drop commands that it only collected. */
static bool votes_for_older_log(const struct rule_step *s)
{
    struct sim_hard_state had = s->before->hard_state;
    struct sim_hard_state has = s->after->hard_state;
    return rules__receives(s, SIM_MESSAGE_VOTE_REQUEST) &&
           (had.term != has.term || had.vote != has.vote) &&
           has.vote == s->input->from && has.term == s->input->message.term &&
           !s->r->has_unshown_log &&
           (has.vote != had.vote || !s->machine->traits.exempt.carried_vote ||
            proves_vote(s->rec, s->record, has)) &&
           sim_position_compare(s->input->message.place, s->before->last) < 0 &&
           sim_position_compare(s->input->message.place, s->after->last) < 0 &&
           rules__report(s->how, ", though its own log is more up-to-date") &&
           sim_show_entry(s->evidence, "the candidate ends with",
                          s->input->message.place) &&
           sim_show_entry(s->evidence, "the voter ends with", s->before->last);
}

/* --- elections ----------------------------------------------------------- */

/* Returns whether a candidate falsely tells voters to forget their leader. */
static bool claims_transfer(const struct rule_step *s)
{
    uint64_t term = s->after->hard_state.term;
    if (s->after->role != SIM_CANDIDATE) {
        return false;
    }
    const struct rec_message *request =
        sim_rec_first_sent(s->rec, s->record, SIM_MESSAGE_VOTE_REQUEST);
    if (request == NULL || !request->message.granted ||
        request->message.term != term) {
        return false;
    }
    uint32_t campaign =
        sim_rec_find_campaign(s->rec, s->r->node, term, s->record);
    return campaign != REC_NONE && !rules__may_be_told(s->rec, campaign) &&
           rules__report(s->how,
                         "; it tells the voters that its leader told it to "
                         "campaign, though none did") &&
           sim_show_text(s->evidence, "its request says",
                         "the leader told me to") &&
           sim_show_text(s->evidence, "told by a leader", "no");
}

/* Returns whether the votes are a majority, and reports them after `prefix`. */
static bool report_if_majority(const struct rule_step *s,
                               const struct sim_set *votes, const char *prefix)
{
    const struct sim_configuration *members =
        sim_rec_members_of(s->rec, s->record);
    if (members == NULL || !sim_configuration_is_quorum(members, votes)) {
        return false;
    }
    sim_show_tally(s->evidence, "voted for it", votes, members);
    sim_text_put(s->how, prefix);
    sim_rec_add_set(s->how, votes);
    sim_text_put(s->how, " (");
    sim_rec_add_share(s->how, votes, members);
    return rules__report(s->how, ")");
}

/* Returns whether a candidate with a majority does not lead. If votes can come
 * before the report that its own vote is durable, it may wait for that. */
static bool ignores_own_majority(const struct rule_step *s)
{
    bool may_wait =
        (s->machine->type->permits & SIM_PERMITS_SEND_BEFORE_WRITTEN) != 0;
    bool gets_vote = rules__receives(s, SIM_MESSAGE_VOTE_RESPONSE) &&
                     s->input->message.granted &&
                     s->input->message.term == s->after->hard_state.term;
    bool gets_report = may_wait && s->r->input == SIM_INPUT_WRITTEN;
    if (s->after->role != SIM_CANDIDATE || !(gets_vote || gets_report) ||
        (may_wait && s->r->is_unreported) || s->r->exempt.failed_call) {
        return false;
    }
    struct sim_set votes = sim_rec_sure_votes(s->rec, s->record);
    return (gets_vote || sim_set_count(&votes) > 1) &&
           report_if_majority(
               s, &votes,
               ", and does not become leader, though it has the votes of ");
}

/* Shows the nodes that gave the new leader a pre-vote, but no vote. */
static void show_pre_votes(const struct rule_step *s,
                           const struct sim_set *votes)
{
    struct sim_set granted = {{0}};
    for (uint32_t at = s->r->before;
         at != REC_NONE && sim_rec_get(s->rec, at)->view.role != SIM_FOLLOWER;
         at = sim_rec_get(s->rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(s->rec, at);
        if (sent != NULL && sent->message.granted &&
            sent->message.kind == SIM_MESSAGE_PRE_VOTE_RESPONSE &&
            sent->message.term == s->after->hard_state.term &&
            !sim_set_has(votes, sent->from)) {
            sim_set_add(&granted, sent->from);
        }
    }
    sim_show_nodes(s->evidence, "granted only a pre-vote", &granted);
}

/* Names a vote that arrived twice, and so may have been counted twice. */
static void report_duplicate_vote(const struct rule_step *s)
{
    uint32_t first;
    uint32_t at = sim_rec_find_repeated_vote(s->rec, s->record, &first);
    if (at == REC_NONE) {
        return;
    }
    const struct rec_message *sent = sim_rec_input(s->rec, at);
    sim_show_node(s->evidence, "arrived twice: the vote of", sent->from);
    sim_text_add(s->how, "; the vote of %u arrived twice, at %s and at %s",
                 sent->from, sim_time(sim_rec_get(s->rec, first)->time_us).text,
                 sim_time(sim_rec_get(s->rec, at)->time_us).text);
}

static bool leads_without_majority(const struct rule_step *s)
{
    bool is_late = s->machine->traits.exempt.late_outputs;
    uint64_t term = s->after->hard_state.term;
    if (s->after->role != SIM_LEADER ||
        sim_rec_has_role(s->before, SIM_LEADER, term) ||
        (is_late && rules__may_have_won(s->rec, s->record, term, SIM_NONE))) {
        return false;
    }
    struct sim_set stale;
    struct sim_set votes = sim_rec_votes(s->rec, s->record, &stale);
    const struct sim_configuration *members =
        sim_rec_members_before(s->rec, s->record);
    if (members == NULL || sim_configuration_is_quorum(members, &votes)) {
        return false;
    }
    sim_show_tally(s->evidence, "voted in this term", &votes, members);
    sim_show_nodes(s->evidence, "voted in an older term", &stale);
    if (sim_set_is_empty(&stale)) {
        show_pre_votes(s, &votes);
    }
    rules__report_minority(s->how, members);
    report_duplicate_vote(s);

    struct sim_set with_own = votes;
    sim_set_add(&with_own, s->r->node);
    if (sim_configuration_is_quorum(members, &with_own)) {
        sim_show_headline(s->evidence,
                          "Node %u leads, but shows no vote for itself",
                          s->r->node);
    }
    if (!sim_set_is_empty(&stale)) {
        sim_show_way(s->evidence, "votes_of_older_term");
        sim_show_headline(
            s->evidence,
            "Node %u leads without a majority, after votes of an older term",
            s->r->node);
        sim_text_put(s->how, "; ");
        sim_rec_add_set(s->how, &stale);
        sim_text_put(s->how, " answered for an older term");
    }
    return true;
}

static bool leads_as_non_voter(const struct rule_step *s)
{
    if (s->after->role != SIM_LEADER || s->before->role == SIM_LEADER) {
        return false;
    }
    const struct sim_configuration *members =
        sim_rec_members_before(s->rec, s->record);
    uint64_t index = sim_rec_change_in(s->rec, s->tip_before).index;
    return members != NULL &&
           !sim_configuration_is_voter(members, s->r->node) &&
           index <= s->before->commit_index &&
           rules__report(
               s->how,
               ", though it knows that it is not a voter since entry %" PRIu64,
               index) &&
           sim_show_index(s->evidence, "not a voter since", index) &&
           sim_show_members(s->evidence, "members", members);
}

static bool may_ask_for_pre_votes(const struct sim_recorder *rec,
                                  uint32_t record)
{
    SIM_REC_FOR_EACH_SENT (i, rec, record) {
        if (sim_rec_may_be(&rec->messages[i], SIM_MESSAGE_PRE_VOTE_REQUEST)) {
            return true;
        }
    }
    return false;
}

static bool asks_for_or_gets_pre_vote(const struct rec_visit *visit)
{
    const struct rec_message *got = sim_rec_input(visit->rec, visit->record);
    return (got != NULL && got->message.granted &&
            got->message.kind == SIM_MESSAGE_PRE_VOTE_RESPONSE) ||
           may_ask_for_pre_votes(visit->rec, visit->record);
}

static bool ignores_won_pre_vote(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    uint32_t node = s->r->node;
    if (s->after->role != SIM_PRE_CANDIDATE ||
        s->before->role != SIM_PRE_CANDIDATE) {
        return false;
    }
    struct sim_set votes = {{0}};
    sim_set_add(&votes, node);
    for (uint32_t at =
             sim_rec_last(rec, node, s->record, asks_for_or_gets_pre_vote, 0);
         at != REC_NONE && !may_ask_for_pre_votes(rec, at);
         at = sim_rec_last(rec, node, at - 1, asks_for_or_gets_pre_vote, 0)) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent->message.term == s->after->hard_state.term + 1) {
            sim_set_add(&votes, sent->from);
        }
    }
    return report_if_majority(
        s, &votes, ", and does not campaign, though it has the pre-votes of ");
}

/* A fast filter: false if the step cannot break a safety rule of this file. */
static bool may_violate(const struct rule_step *s)
{
    struct sim_hard_state had = s->before->hard_state;
    struct sim_hard_state has = s->after->hard_state;
    return had.term != has.term || had.vote != has.vote ||
           s->before->role != s->after->role ||
           s->after->role == SIM_CANDIDATE ||
           (s->input != NULL && s->input->message.term > has.term);
}

static const struct sim_rule rules[] = {
    {"term_never_falls", SIM_SAFETY, REC_FACT_VIOLATION,
     "A server's current term increases monotonically (paper, 5.1).",
     .fault = "goes back to an older term", .start = term_falls_at_start,
     .step = term_falls},
    {"higher_term_wins", SIM_SAFETY, REC_FACT_VIOLATION,
     "A server that learns of a higher term adopts it and becomes a follower "
     "(paper, 5.1).",
     .fault = "ignores a higher term", .needs_save = true,
     .step = ignores_higher_term,
     .off_with = SIM_OFF_NO_MESSAGE_READ | SIM_OFF_LATE_REACTIONS},
    {"one_vote", SIM_SAFETY, REC_FACT_VOTE,
     "A server votes for at most one candidate in a term, also across crashes "
     "(paper, 5.2).",
     .fault = "votes a second time in a term", .start = forgets_vote_at_start,
     .step = changes_vote, .message = sends_second_vote,
     .off_with = SIM_OFF_HIDES_VOTES},
    {"no_vote_in_new_term", SIM_SAFETY, REC_FACT_ROLE,
     "A server that adopts a new term has not voted in it yet (paper, 5.2).",
     .fault = "enters a term with a vote that was not requested",
     .step = has_unrequested_vote, .by_states = rules__carries_vote,
     .off_with = SIM_OFF_LATE_AND_OPAQUE | SIM_OFF_HIDES_VOTES |
                 SIM_OFF_LATE_REACTIONS},
    {"vote_for_newer_log", SIM_SAFETY, REC_FACT_VOTE,
     "A server denies its vote if its own log is more up-to-date than the "
     "candidate's: if it ends with a later term, or with the same term and is "
     "longer (paper, 5.4.1).",
     .fault = "votes for a candidate with an older log",
     .step = votes_for_older_log, .trusts_position = true,
     .by_states = rules__elects_older_log, .off_with = SIM_OFF_HIDES_VOTES},
    {"told_by_leader", SIM_SAFETY, REC_FACT_ROLE,
     "A candidate asks voters to forget the leader that they hear only if its "
     "leader told it to campaign (dissertation, 3.10 and 4.2.3).",
     .fault = "claims a transfer that did not happen", .step = claims_transfer,
     .leases_rely = true,
     .off_with = SIM_OFF_LATE_MESSAGES | SIM_OFF_NO_MESSAGE_READ},
    {"majority_elects", SIM_SAFETY, REC_FACT_ROLE,
     "A candidate wins an election with votes of its term from a majority of "
     "the voters (paper, 5.2), and during joint consensus also from a majority "
     "of the old voters (dissertation, 4.3).",
     .fault = "leads without a majority of votes", .counts_majority = true,
     .step = leads_without_majority, .off_with = SIM_OFF_HIDES_VOTES},
    {"votes_suffice", SIM_AVAILABILITY, REC_FACT_ROLE,
     "A candidate that has the votes of a majority of the voters becomes "
     "leader (paper, 5.2).",
     .fault = "has a majority, but does not lead", .counts_majority = true,
     .step = ignores_own_majority,
     .off_with =
         SIM_OFF_LATE_MESSAGES | SIM_OFF_NO_MESSAGE_READ | SIM_OFF_HIDES_VOTES},
    {"voters_lead", SIM_AVAILABILITY, REC_FACT_ROLE,
     "A server that is not a voter campaigns only as long as it does not know "
     "that the change which says so is committed (dissertation, 4.2.2).",
     .fault = "leads although it is not a voter", .step = leads_as_non_voter,
     .off_with = SIM_OFF_LATE_MESSAGES},
    {"pre_votes_suffice", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A server that has the pre-votes of a majority of the voters campaigns "
     "(dissertation, 9.6).",
     .fault = "wins the pre-vote, but does not campaign",
     .step = ignores_won_pre_vote,
     .off_with = SIM_OFF_LATE_MESSAGES | SIM_OFF_NO_MESSAGE_READ},
};

const struct sim_rule_group rules__votes = {
    "Terms and elections", rules, sizeof rules / sizeof *rules, may_violate};
