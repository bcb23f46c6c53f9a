/* Checks Raft's rules on votes, logs, commits and snapshots by the recorded
 * states of the nodes. A check returns true, and reports why, if its rule is
 * broken. A record is a step or another event, such as a crash.
 *
 * These checks are for a node whose step does not show what it reacts to,
 * because its messages cannot be read, or because its threads handle one long
 * after it has arrived. Each finds a change that no message of a correct node
 * can have asked for, in whatever order the threads ran. */
#include <inttypes.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/explain/record/index.h"
#include "sim/node.h"

static uint64_t log_length(const struct sim_recorder *rec, sim_tip tip)
{
    return sim_log_tree_position(rec->tree, tip).index;
}

/* Returns the term of the entry at `index`, or 0 if the log ends before it. */
static uint64_t term_at(const struct sim_recorder *rec, sim_tip tip,
                        uint64_t index)
{
    sim_tip entry = sim_log_tree_ancestor(rec->tree, tip, index);
    return entry == SIM_NO_TIP ? 0
                               : sim_log_tree_position(rec->tree, entry).term;
}

static bool is_step_or_start(const struct rec_record *r)
{
    return r->kind == REC_STEP || r->kind == REC_START;
}

/* --- votes --------------------------------------------------------------- */

/* Returns whether the step refuses its vote to the candidate that asks for it,
 * although the candidate's log is as good as the node's. */
static bool refuses_candidate(const struct rule_step *s)
{
    const struct rec_message *response =
        sim_rec_first_sent(s->rec, s->record, SIM_MESSAGE_VOTE_RESPONSE);
    return rules__receives(s, SIM_MESSAGE_VOTE_REQUEST) && response != NULL &&
           !response->message.granted && response->to == s->input->from &&
           response->message.term == s->after->hard_state.term &&
           s->input->message.term == s->after->hard_state.term &&
           sim_position_compare(s->input->message.place, s->before->last) >=
               0 &&
           sim_position_compare(s->input->message.place, s->after->last) >= 0;
}

/* An old vote that is only shown does no harm: a thread may be about to clear
 * it, or the node may keep the term of its vote apart. So it counts only if the
 * node acts on it. */
bool rules__carries_vote(const struct rule_step *s)
{
    struct sim_hard_state had = s->before->hard_state;
    struct sim_hard_state has = s->after->hard_state;
    return has.term > had.term && has.vote == had.vote &&
           has.vote != SIM_NONE && has.vote != s->r->node &&
           refuses_candidate(s) &&
           sim_rec_first_in_term(s->rec, has.vote, has.term) > s->record &&
           rules__report(s->how,
                         ", and keeps its old vote for %u, which has not "
                         "reached that term",
                         has.vote) &&
           sim_show_hard_state(s->evidence, "it has now", has) &&
           sim_show_hard_state(s->evidence, "it had", had);
}

/* Returns whether the voter has shown that vote by the record, or may have
 * given it unseen on its way to a later term. */
static bool may_have_voted(const struct sim_recorder *rec, uint32_t voter,
                           struct sim_hard_state vote, uint32_t record)
{
    bool has_left = false;
    bool has_other = false;
    uint32_t first = sim_rec_first_in_term(rec, voter, vote.term);
    SIM_REC_FOR_EACH_STANDING (at, rec, sim_rec_at(rec, voter, record)) {
        struct sim_hard_state had = sim_rec_get(rec, at)->view.hard_state;
        if (at < first) {
            break;
        }
        if (had.term == vote.term && had.vote == vote.vote) {
            return true;
        }
        has_left = has_left || had.term > vote.term;
        has_other =
            has_other || (had.term == vote.term && had.vote != SIM_NONE);
    }
    return (has_left && !has_other) ||
           rec->machines[voter].traits.exempt.hidden_vote;
}

/* Returns whether the voter has answered a candidate that it had no reason to
 * refuse, but shows no vote. It may have granted one without noting that. */
static bool may_hide_vote(const struct sim_recorder *rec, uint32_t voter,
                          uint64_t term, uint32_t record)
{
    struct sim_position offered = sim_rec_view_before(rec, record).last;
    uint32_t first = sim_rec_first_in_term(rec, voter, term);
    for (uint32_t at = record; at != REC_NONE && at > first;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent == NULL || sent->from != voter) {
            continue;
        }
        const struct sim_view *view = &sim_rec_get(rec, sent->made)->view;
        if (view->hard_state.term == term &&
            view->hard_state.vote == SIM_NONE &&
            sim_position_compare(offered, view->last) >= 0) {
            return true;
        }
    }
    return false;
}

/* A fold: the highest term for which `subject` has sent the node a vote. */
static uint64_t highest_vote(const struct rec_visit *visit)
{
    const struct rec_message *got = sim_rec_input(visit->rec, visit->record);
    bool is_vote = got != NULL && got->from == visit->subject &&
                   got->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
                   got->message.granted;
    return is_vote ? sim_max(visit->so_far, got->message.term) : visit->so_far;
}

bool rules__may_have_won(const struct sim_recorder *rec, uint32_t record,
                         uint64_t term, uint32_t excluded)
{
    uint32_t node = sim_rec_get(rec, record)->node;
    const struct sim_configuration *members =
        sim_rec_members_before(rec, record);
    struct sim_set votes = {{0}};
    sim_set_add(&votes, node);
    if (members == NULL || sim_configuration_is_quorum(members, &votes) ||
        rec->machines[node].traits.exempt.members_at_commit) {
        return true;
    }
    for (uint32_t voter = 1; voter <= rec->n && rec->has_readable_messages;
         voter++) {
        if (voter != excluded &&
            sim_rec_fold(rec, node, record, highest_vote, voter) >= term) {
            sim_set_add(&votes, voter);
        }
    }
    struct sim_hard_state vote = {.term = term, .vote = node};
    for (uint32_t voter = 1; voter <= rec->n && rec->has_opaque_messages;
         voter++) {
        if (voter != excluded && (may_have_voted(rec, voter, vote, record) ||
                                  may_hide_vote(rec, voter, term, record))) {
            sim_set_add(&votes, voter);
        }
    }
    return sim_configuration_is_quorum(members, &votes);
}

/* Returns the most (`wants_newest`) or least up-to-date end that
 * the node's log had from just before it entered `term` until the record. */
static struct sim_position extreme_log_end(const struct sim_recorder *rec,
                                           uint32_t record, uint64_t term,
                                           bool wants_newest)
{
    struct sim_position found = sim_rec_get(rec, record)->view.last;
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct sim_view *view = &sim_rec_get(rec, at)->view;
        if ((sim_position_compare(view->last, found) > 0) == wants_newest) {
            found = view->last;
        }
        if (view->hard_state.term < term) {
            break;
        }
    }
    return found;
}

/* Returns whether the node gave the vote that it shows. A vote for the same
 * node as in an older term may be left over, unless the win needed it. */
static bool is_vote_given(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    struct sim_hard_state has = s->after->hard_state;
    uint32_t at = s->r->before;
    while (at != REC_NONE &&
           sim_rec_get(rec, at)->view.hard_state.vote == SIM_NONE) {
        at = sim_rec_get(rec, at)->before;
    }
    if (at == REC_NONE ||
        sim_rec_get(rec, at)->view.hard_state.vote != has.vote) {
        return true;
    }
    uint32_t won = sim_rec_find_election(rec, has.vote, has.term, REC_NONE);
    return won != REC_NONE &&
           rules__may_have_won(rec, won, has.term, SIM_NONE) &&
           !rules__may_have_won(rec, won, has.term, s->r->node);
}

/* Returns whether the node's candidate may have claimed a log that is as
 * up-to-date as `own`. Where messages can be read, only a request rules that
 * out, and a wrong claim is the candidate's fault. */
static bool may_be_told_newer_log(const struct rule_step *s,
                                  struct sim_position own)
{
    const struct sim_recorder *rec = s->rec;
    struct sim_hard_state has = s->after->hard_state;
    uint32_t first = sim_rec_first_in_term(rec, has.vote, has.term);
    bool is_asked = false;
    for (uint32_t at = s->record; at != REC_NONE && at > first;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_message *got = sim_rec_input(rec, at);
        if (got != NULL && got->from == has.vote &&
            got->message.kind == SIM_MESSAGE_VOTE_REQUEST &&
            got->message.term == has.term) {
            if (sim_position_compare(got->message.place, own) >= 0) {
                return true;
            }
            is_asked = true;
        }
    }
    return rec->has_readable_messages && !is_asked;
}

/* Some Rafts note the leader in place of their vote, so the node that is voted
 * for must still be a candidate. */
bool rules__elects_older_log(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    struct sim_hard_state had = s->before->hard_state;
    struct sim_hard_state has = s->after->hard_state;
    if (has.vote == SIM_NONE || has.vote == s->r->node ||
        s->r->has_unshown_log ||
        (had.term == has.term && had.vote == has.vote)) {
        return false;
    }
    uint32_t at = sim_rec_at(rec, has.vote, s->record);
    if (at == REC_NONE || !sim_rec_has_role(&sim_rec_get(rec, at)->view,
                                            SIM_CANDIDATE, has.term)) {
        return false;
    }
    struct sim_position other = extreme_log_end(rec, at, has.term, true);
    struct sim_position own = extreme_log_end(rec, s->record, has.term, false);
    return sim_position_compare(other, own) < 0 && is_vote_given(s) &&
           !may_be_told_newer_log(s, own) &&
           rules__report(s->how,
                         ", though its own log is more up-to-date: it %s, and "
                         "the candidate's %s",
                         sim_phrase_end(own).text,
                         sim_phrase_end(other).text) &&
           sim_show_entry(s->evidence, "the candidate ends with", other) &&
           sim_show_entry(s->evidence, "the voter ends with", own);
}

/* --- logs ---------------------------------------------------------------- */

/* Returns the last record before `record` in which `term` was led, or NULL. */
static const struct rec_record *leader_of(const struct sim_recorder *rec,
                                          uint64_t term, uint32_t record)
{
    const struct rec_record *found = NULL;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t first = sim_rec_first_in_term(rec, node, term);
        SIM_REC_FOR_EACH_STANDING (at, rec, sim_rec_at(rec, node, record - 1)) {
            const struct rec_record *r = sim_rec_get(rec, at);
            if (at < first || (found != NULL && r < found)) {
                break;
            }
            if (is_step_or_start(r) &&
                sim_rec_has_role(&r->view, SIM_LEADER, term)) {
                found = r;
                break;
            }
        }
    }
    return found;
}

/* Returns whether a follower changes its log other than by a snapshot. */
static bool takes_entries(const struct rule_step *s)
{
    return s->r->tip != s->tip_before && s->r->rare->snapshot.index == 0 &&
           s->before->role != SIM_LEADER && s->after->role != SIM_LEADER;
}

/* Returns the highest term of the entries after `index`. */
static uint64_t newest_term(const struct sim_recorder *rec, sim_tip tip,
                            uint64_t index)
{
    uint64_t newest = 0;
    for (; log_length(rec, tip) > index;
         tip = sim_log_tree_parent(rec->tree, tip)) {
        newest = sim_max(newest, sim_log_tree_position(rec->tree, tip).term);
    }
    return newest;
}

/* A log whose newest entries are of some term is part of the log of that term's
 * leader, which can only grow by entries of its own. */
bool rules__keeps_other_entry(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    sim_tip tip = s->r->tip;
    if (!takes_entries(s)) {
        return false;
    }
    uint64_t term = newest_term(
        rec, tip, sim_log_tree_common(rec->tree, tip, s->tip_before));
    const struct rec_record *leader =
        term > 0 ? leader_of(rec, term, s->record) : NULL;
    if (leader == NULL) {
        return false;
    }
    uint64_t index = sim_log_tree_common(rec->tree, tip, leader->tip) + 1;
    uint64_t kept = term_at(rec, tip, index);
    return kept > 0 && kept < term &&
           kept == term_at(rec, s->tip_before, index) &&
           kept != term_at(rec, leader->tip, index) &&
           rules__report(
               s->how,
               ", though it keeps %s where the leader of term %" PRIu64
               " has %s",
               sim_phrase_entry_at(rec->tree, tip, index).text, term,
               sim_phrase_entry_at(rec->tree, leader->tip, index).text) &&
           sim_show_way(s->evidence, "keeps_conflict") &&
           sim_show_headline(s->evidence,
                             "Node %u stores entries, but keeps one that "
                             "conflicts with the leader's log",
                             s->r->node) &&
           sim_show_entry_at(s->evidence, "its log has", rec->tree, tip,
                             index) &&
           sim_show_entry_at(s->evidence, "the leader has", rec->tree,
                             leader->tip, index);
}

/* Returns whether a node accepts a command, and makes an entry of a term in
 * which it has not won the election. */
bool rules__appends_as_follower(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    struct sim_hard_state has = s->after->hard_state;
    return s->r->input == SIM_INPUT_PROPOSAL && s->r->accepted &&
           takes_entries(s) && s->after->last.term == has.term &&
           s->after->last.index > s->before->last.index &&
           sim_rec_find_election(rec, s->r->node, has.term, s->record) ==
               REC_NONE &&
           !rules__may_have_won(rec, s->record, has.term, SIM_NONE) &&
           sim_rec_first_with(rec, s->r->tip) == s->record &&
           rules__report(s->how, ", though it is not the leader, and no leader "
                                 "has that entry") &&
           sim_show_way(s->evidence, "appends_as_follower") &&
           sim_show_headline(
               s->evidence,
               "Node %u appends a command although it is not the leader",
               s->r->node) &&
           sim_show_tip(s->evidence, "it appends", rec->tree, s->r->tip) &&
           sim_show_text(s->evidence, "it is", sim_role_name(s->after->role));
}

/* Returns whether the node has sent anything since its log has had the entry.
 * Until then it may take the entry back, because it could not store it. */
static bool may_have_promised(const struct rule_step *s, sim_tip entry)
{
    const struct sim_recorder *rec = s->rec;
    uint32_t got = sim_rec_find_append(rec, s->r->node, entry, s->r->before);
    for (uint32_t i = sim_rec_sent_from(rec, got);
         i < rec->n_messages && rec->messages[i].made < s->record; i++) {
        if (rec->messages[i].from == s->r->node) {
            return true;
        }
    }
    return false;
}

/* An entry of the leader's own term may have come after the record. */
static bool has_or_may_append(const struct sim_recorder *rec, uint32_t record,
                              sim_tip entry)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    return sim_log_tree_contains(rec->tree, r->tip, entry) ||
           (r->view.hard_state.term ==
                sim_log_tree_position(rec->tree, entry).term &&
            sim_log_tree_contains(rec->tree, entry, r->tip));
}

/* Returns whether each leader that the node may follow in the step has the
 * entry. It may act on a request before it shows the term, so later terms count
 * too. A leader's log only grows, so its first and its last record decide. */
static bool all_leaders_have(const struct rule_step *s, sim_tip entry)
{
    const struct sim_recorder *rec = s->rec;
    uint64_t least_term = s->before->hard_state.term;
    bool is_known = false;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t first = sim_rec_first_in_term(rec, node, least_term);
        SIM_REC_FOR_EACH_STANDING (at, rec,
                                   sim_rec_at(rec, node, s->record - 1)) {
            const struct rec_record *r = sim_rec_get(rec, at);
            if (at < first) {
                break;
            }
            if (!is_step_or_start(r) || r->view.role != SIM_LEADER ||
                r->view.hard_state.term < least_term) {
                continue;
            }
            if (!has_or_may_append(rec, at, entry) ||
                !has_or_may_append(rec, sim_rec_standing_since(rec, at),
                                   entry)) {
                return false;
            }
            is_known = is_known ||
                       r->view.hard_state.term == s->after->hard_state.term;
        }
    }
    return is_known;
}

/* Returns whether the step's message is from a node that had the follower's new
 * entries and its term. The follower cannot know that this node does not lead.
 */
static bool may_be_misled(const struct rule_step *s)
{
    if (s->input == NULL) {
        return false;
    }
    const struct rec_record *sender = sim_rec_get(s->rec, s->input->made);
    return sender->view.hard_state.term >= s->before->hard_state.term &&
           sim_log_tree_contains(s->rec->tree, sender->tip, s->r->tip);
}

bool rules__deletes_leaders_entry(const struct rule_step *s)
{
    const struct sim_log_tree *tree = s->rec->tree;
    if (!takes_entries(s)) {
        return false;
    }
    sim_tip entry = sim_log_tree_ancestor(
        tree, s->tip_before,
        sim_log_tree_common(tree, s->r->tip, s->tip_before) + 1);
    if (entry == SIM_NO_TIP || !all_leaders_have(s, entry) ||
        !may_have_promised(s, entry)) {
        return false;
    }
    struct sim_position position = sim_log_tree_position(tree, entry);
    if (log_length(s->rec, s->r->tip) < position.index) {
        return rules__report(s->how, ", though the leader has %s too",
                             sim_phrase_entry(position).text) &&
               sim_show_tip(s->evidence, "it deletes from", tree, entry) &&
               sim_show_text(s->evidence, "the leader has", "the same entry");
    }
    /* There is a conflict, but not with the leader that it has to follow. */
    return !may_be_misled(s) &&
           rules__report(
               s->how,
               ", though it is in term %" PRIu64 ", whose leader has %s",
               s->after->hard_state.term, sim_phrase_entry(position).text) &&
           sim_show_way(s->evidence, "entries_of_other_leader") &&
           sim_show_headline(
               s->evidence,
               "Node %u takes entries that are not from the leader of its term",
               s->r->node) &&
           sim_show_entry_at(s->evidence, "it takes", tree, s->r->tip,
                             position.index) &&
           sim_show_tip(s->evidence, "that leader has", tree, entry);
}

/* --- commits and snapshots ----------------------------------------------- */

/* By Log Matching, logs that differ at an index cannot share the next entry. */
bool rules__keeps_log_after_snapshot(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    struct sim_position position = s->r->rare->snapshot;
    if (position.index == 0 ||
        sim_rec_has_entry(rec, s->tip_before, position)) {
        return false;
    }
    uint64_t next = term_at(rec, s->tip_before, position.index + 1);
    return next > 0 && next == term_at(rec, s->r->tip, position.index + 1) &&
           rules__report(
               s->how,
               ", though the snapshot ends with %s, where its own log "
               "had %s",
               sim_phrase_entry(position).text,
               sim_phrase_entry_at(rec->tree, s->tip_before, position.index)
                   .text) &&
           sim_show_entry_at(s->evidence, "its log had", rec->tree,
                             s->tip_before, position.index) &&
           sim_show_entry(s->evidence, "the snapshot ends with", position);
}

/* Returns whether too few logs have the entry for any leader to have committed
 * it, and none has shown a commit. `*holders` gets the nodes that have it. */
static bool is_on_minority(const struct rule_step *s, sim_tip entry,
                           struct sim_set *holders)
{
    const struct sim_recorder *rec = s->rec;
    const struct sim_configuration *members =
        sim_rec_members_of(rec, s->record);
    uint64_t index = log_length(rec, entry);
    uint32_t first = sim_rec_first_with(rec, entry);
    *holders = (struct sim_set){{0}};
    if (members == NULL) {
        return false;
    }
    for (uint32_t at = s->record + 1; at-- > first;) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (!is_step_or_start(r) ||
            !sim_log_tree_contains(rec->tree, r->tip, entry)) {
            continue;
        }
        sim_set_add(holders, r->node);
        if ((at < s->record && r->view.commit_index >= index) ||
            sim_rec_members_of(rec, at) != members ||
            sim_rec_is_quorum(rec, s->record, holders)) {
            return false;
        }
    }
    for (uint32_t node = 1; node <= rec->n; node++) {
        if (sim_rec_at(rec, node, s->record) == REC_NONE) {
            return false; /* Its disk has not been seen. */
        }
    }
    return true;
}

static bool relies_on_minority(const struct rule_step *s, uint64_t index)
{
    struct sim_set holders;
    sim_tip entry = sim_log_tree_ancestor(s->rec->tree, s->r->tip, index);
    if (index <= s->before->commit_index || entry == SIM_NO_TIP ||
        s->before->role == SIM_LEADER || s->after->role == SIM_LEADER ||
        !is_on_minority(s, entry, &holders)) {
        return false;
    }
    const struct sim_configuration *members =
        sim_rec_members_of(s->rec, s->record);
    sim_show_tip(s->evidence, "it goes up to", s->rec->tree, entry);
    sim_show_tally(s->evidence, "have had that entry", &holders, members);
    sim_text_put(s->how, ", though no leader has committed that entry, which "
                         "has reached only ");
    sim_rec_add_share(s->how, &holders, members);
    return true;
}

/* Leaves a commit by a snapshot to rules__compacts_without_leader(). */
bool rules__commits_without_leader(const struct rule_step *s)
{
    return s->r->rare->snapshot.index != s->after->commit_index &&
           relies_on_minority(s, s->after->commit_index) &&
           sim_show_way(s->evidence, "without_leader") &&
           sim_show_headline(
               s->evidence,
               "Node %u commits an entry that no leader has committed",
               s->r->node);
}

bool rules__compacts_without_leader(const struct rule_step *s)
{
    return relies_on_minority(s, s->r->rare->snapshot.index);
}
