/* Checks recorded messages: the term, vote or entries that they promise to have
 * on disk, and what a leader sends. A record is a step or another event, such
 * as a crash. A check in `rules` returns true, and reports why, if its rule is
 * broken. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/explain/record/index.h"
#include "sim/node.h"

/* A follower counts as reachable once it has sent this many answers. */
#define MIN_RESPONSES 3u

/* --- promises ------------------------------------------------------------ */

bool rules__report_disk(const struct rule_message *m)
{
    const struct rec_message *sent = m->sent;
    struct sim_hard_state disk = m->disk->disk;
    sim_show_hard_state(m->evidence, "its disk has", disk);
    if (rules__lacks_vote(m)) {
        bool asks = sent->message.kind == SIM_MESSAGE_VOTE_REQUEST;
        sim_show_vote(m->evidence, "its message promises", sent->message.term,
                      asks ? sent->from : sent->to);
    } else {
        sim_show_term(m->evidence, "its message promises", sent->message.term);
    }
    sim_text_add(m->how, ", though its disk has term %" PRIu64, disk.term);
    return disk.vote == SIM_NONE
               ? rules__report(m->how, " and no vote")
               : rules__report(m->how, " and a vote for %u", disk.vote);
}

/* A vote that leaves in a later term counts for the term of its grant. */
bool rules__lacks_vote(const struct rule_message *m)
{
    const struct rec_message *sent = m->sent;
    bool asks = sent->message.kind == SIM_MESSAGE_VOTE_REQUEST;
    if (!asks && (sent->message.kind != SIM_MESSAGE_VOTE_RESPONSE ||
                  !sent->message.granted)) {
        return false;
    }
    struct sim_hard_state disk = m->disk->disk;
    uint64_t term = sent->message.term;
    const struct sim_traits *traits = &m->rec->machines[sent->from].traits;
    if (asks && disk.term == term && disk.vote == SIM_NONE &&
        traits->exempt.own_vote) {
        return false; /* It is still writing its own vote, which is allowed. */
    }
    const struct sim_configuration *members =
        asks ? sim_rec_members_of(m->rec, sent->made) : NULL;
    if (members != NULL && disk.term >= term &&
        !sim_configuration_is_voter(members, sent->from)) {
        return false; /* It has no vote of its own (dissertation, 4.2.2). */
    }
    bool is_late = disk.term > term && (m->made->view.hard_state.term == term ||
                                        traits->exempt.late_outputs);
    return !is_late &&
           (disk.term != term || disk.vote != (asks ? sent->from : sent->to));
}

/* Returns whether the message promises its term. A refusal promises nothing. */
static bool promises_term(const struct sim_message *message)
{
    return sim_rec_is_acknowledgement(message) ||
           sim_rec_is_replication(message) ||
           message->kind == SIM_MESSAGE_READ_REQUEST ||
           message->kind == SIM_MESSAGE_READ_RESPONSE;
}

/* Returns false for late messages: a later leader may have replaced entries. */
static bool promises_entries(const struct rule_message *m)
{
    return sim_rec_is_acknowledgement(&m->sent->message) &&
           m->sent->message.match_index > 0 &&
           !m->rec->machines[m->sent->from].traits.exempt.late_outputs;
}

/* Returns whether the log `tip` has the entry that the message acknowledges. */
static bool has_match(const struct rule_message *m, sim_tip tip)
{
    sim_tip entry = sim_log_tree_ancestor(m->rec->tree, m->made->tip,
                                          m->sent->message.match_index);
    return entry != SIM_NO_TIP &&
           sim_log_tree_contains(m->rec->tree, tip, entry);
}

/* Returns whether the disk lacks the entries that the message acknowledges. If
 * the message was held back, only its index can be compared, and only while the
 * disk is still in its term. */
static bool lacks_entries(const struct rule_message *m)
{
    const struct sim_message *message = &m->sent->message;
    if (promises_entries(m)) {
        return !has_match(m, m->disk->tip);
    }
    return sim_rec_is_acknowledgement(message) &&
           m->disk->disk.term == message->term &&
           sim_log_tree_position(m->rec->tree, m->disk->tip).index <
               message->match_index;
}

/* Returns whether a message promises a term, vote or entry not yet on disk. */
static bool leaves_too_early(const struct rule_message *m)
{
    const struct sim_message *message = &m->sent->message;
    if (rules__lacks_vote(m) ||
        (m->disk->disk.term < message->term && promises_term(message))) {
        return rules__report_disk(m);
    }
    if (!lacks_entries(m)) {
        return false;
    }
    sim_show_entry_at(m->evidence, "its disk has", m->rec->tree, m->disk->tip,
                      message->match_index);
    sim_show_entry_at(m->evidence, "it acknowledges", m->rec->tree,
                      m->made->tip, message->match_index);
    return rules__report(
        m->how, ", though its disk has %s",
        sim_phrase_entry_at(m->rec->tree, m->disk->tip, message->match_index)
            .text);
}

/* Returns whether an acknowledgement, even a late one, is made in its own term,
 * and with the log that it leaves with. No other leader can have replaced the
 * entries then. */
static bool is_current_ack(const struct rule_message *m)
{
    const struct sim_message *message = &m->sent->message;
    return sim_rec_is_acknowledgement(message) && message->match_index > 0 &&
           m->made->view.hard_state.term == message->term &&
           m->disk->tip == m->made->tip;
}

static bool acknowledges_other_entry(const struct rule_message *m)
{
    const struct rec_message *sent = m->sent;
    uint32_t at = promises_entries(m) || is_current_ack(m)
                      ? sim_rec_at(m->rec, sent->to, sent->left)
                      : REC_NONE;
    if (at == REC_NONE) {
        return false;
    }
    const struct rec_record *leader = sim_rec_get(m->rec, at);
    if (!sim_rec_has_role(&leader->view, SIM_LEADER, sent->message.term) ||
        has_match(m, leader->tip) ||
        (!promises_entries(m) &&
         sent->message.match_index > leader->view.last.index)) {
        return false;
    }
    return rules__report(m->how, ", though it has %s where the leader has %s",
                         sim_phrase_entry_at(m->rec->tree, m->made->tip,
                                             sent->message.match_index)
                             .text,
                         sim_phrase_entry_at(m->rec->tree, leader->tip,
                                             sent->message.match_index)
                             .text) &&
           sim_show_entry_at(m->evidence, "it acknowledges", m->rec->tree,
                             m->made->tip, sent->message.match_index) &&
           sim_show_entry_at(m->evidence, "the leader has", m->rec->tree,
                             leader->tip, sent->message.match_index);
}

/* --- requests of a leader ------------------------------------------------ */

/* Returns whether a node sends a leader's request in a term that it has not
 * won. One that batches events may have won and been deposed unseen. */
static bool sends_without_leading(const struct rule_message *m)
{
    const struct sim_recorder *rec = m->rec;
    const struct rec_message *sent = m->sent;
    const struct sim_node_type *type = rec->machines[sent->from].type;
    uint64_t term = sent->message.term;
    if (!sim_rec_is_replication(&sent->message) ||
        sim_rec_has_role(&m->made->view, SIM_LEADER, term) || term == 0 ||
        (type != NULL && (type->shows & SIM_SHOWS_ROLE) == 0) ||
        sim_rec_find_election(rec, sent->from, term, sent->made) != REC_NONE ||
        rules__may_have_won(rec, sent->made, term, SIM_NONE)) {
        return false;
    }
    return rules__report(m->how,
                         "; but it has not won the election of that term") &&
           sim_show_term(m->evidence, "its request has", term) &&
           sim_show_text(m->evidence, "it is",
                         sim_role_name(m->made->view.role));
}

/* Returns the earliest step in which the node may have decided on the order to
 * campaign, or REC_NONE if that is not known. */
static uint32_t find_decision(const struct rule_message *m)
{
    const struct sim_recorder *rec = m->rec;
    if (m->sent->message.term < m->made->view.hard_state.term) {
        return REC_NONE;
    }
    if (!rules__step_may_lag(rec, m->made)) {
        return m->sent->made;
    }
    uint32_t accepted = sim_rec_last(rec, m->sent->from, m->sent->made,
                                     rules__accepts_transfer, 0);
    return accepted >= sim_rec_standing_since(rec, m->sent->made) ? accepted
                                                                  : REC_NONE;
}

/* Returns whether the target has not acknowledged the leader's log. A removed
 * leader may be in a hurry, so for it the committed entries are enough. */
static bool transfers_too_early(const struct rule_message *m)
{
    uint32_t decided = m->sent->message.kind == SIM_MESSAGE_TIMEOUT_NOW
                           ? find_decision(m)
                           : REC_NONE;
    if (decided == REC_NONE) {
        return false;
    }
    const struct sim_view *view = &sim_rec_get(m->rec, decided)->view;
    struct sim_position last = view->role == SIM_LEADER
                                   ? view->last
                                   : sim_rec_last_committed(m->rec, decided);
    struct sim_set has =
        sim_rec_acknowledged(m->rec, m->sent->made, last.index);
    if (last.index == 0 || sim_set_has(&has, m->sent->to)) {
        return false;
    }
    return rules__report(m->how, ", which has not acknowledged %s",
                         sim_phrase_entry(last).text) &&
           sim_show_entry(m->evidence, "the target has not acknowledged",
                          last) &&
           sim_show_nodes(m->evidence, "acknowledged by", &has);
}

static bool names_wrong_previous(const struct rule_message *m)
{
    return rules__is_misplaced(m->rec, m->sent) &&
           rules__report(m->how, ", though its own log has them elsewhere") &&
           sim_show_entry(m->evidence, "it says they follow",
                          m->sent->message.place) &&
           sim_show_text(m->evidence, "in its own log", "they are elsewhere") &&
           sim_show_entry(m->evidence, "its own log ends with",
                          m->made->view.last);
}

/* Returns whether the disk of a voter that stores commands has the entry. */
static bool has_full_copy(const struct sim_recorder *rec, uint32_t record,
                          const struct sim_configuration *members,
                          sim_tip entry)
{
    struct sim_set voters =
        sim_set_union(&members->voters, &members->old_voters);
    voters = sim_set_without(&voters, &members->witnesses);
    for (uint32_t node = 1; node <= rec->n; node++) {
        const struct rec_record *disk = sim_rec_disk(rec, node, record);
        if (sim_set_has(&voters, node) && disk != NULL &&
            sim_log_tree_contains(rec->tree, disk->tip, entry)) {
            return true;
        }
    }
    return false;
}

static bool sends_witness_first(const struct rule_message *m)
{
    const struct sim_recorder *rec = m->rec;
    const struct sim_message *message = &m->sent->message;
    if (message->kind != SIM_MESSAGE_APPEND_REQUEST ||
        message->n_entries == 0) {
        return false;
    }
    sim_tip last = sim_log_tree_ancestor(
        rec->tree, m->made->tip, message->place.index + message->n_entries);
    const struct sim_configuration *members =
        last == SIM_NO_TIP ? NULL : sim_rec_members(rec, last);
    if (members == NULL || !sim_set_has(&members->witnesses, m->sent->to) ||
        has_full_copy(rec, m->sent->made, members, last)) {
        return false;
    }
    return rules__report(
               m->how,
               ", a witness, though no voter with the whole log has %s on its "
               "disk",
               sim_phrase_entry(sim_log_tree_position(rec->tree, last)).text) &&
           sim_show_tip(m->evidence, "it sends a witness", m->rec->tree,
                        last) &&
           sim_show_text(m->evidence, "on the disk of a full voter", "no") &&
           sim_show_members(m->evidence, "members", members);
}

/* --- a follower that lacks entries --------------------------------------- */

/* Returns the answer to an append_request if it came by the record, or NULL. */
static const struct rec_message *response_to(const struct sim_recorder *rec,
                                             const struct rec_message *request,
                                             uint32_t record)
{
    if (request->arrived == REC_NONE || request->arrived > record) {
        return NULL;
    }
    SIM_REC_FOR_EACH_SENT (i, rec, request->arrived) {
        const struct rec_message *response = &rec->messages[i];
        if (response->to == request->from && response->arrived <= record &&
            response->message.term == request->message.term &&
            response->message.kind == SIM_MESSAGE_APPEND_RESPONSE) {
            return response;
        }
    }
    return NULL;
}

/* Returns the index up to which node `to` is to get the log. A witness gets
 * only what is committed. */
static uint64_t last_index_for(const struct sim_recorder *rec, uint32_t record,
                               uint32_t to)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_configuration *members = sim_rec_members_of(rec, record);
    return members != NULL && sim_set_has(&members->witnesses, to)
               ? r->view.commit_index
               : r->view.last.index;
}

/* Returns whether the leader has long sent only requests after the same entry:
 * heartbeats that the follower accepted, or anything that it rejected. */
static bool repeats_request(const struct rule_step *s, uint32_t number)
{
    const struct sim_recorder *rec = s->rec;
    const struct rec_message *last = &rec->messages[number];
    uint32_t granted = 0;
    uint32_t rejected = 0;
    for (uint32_t i = number + 1; i > 0; i--) {
        const struct rec_message *sent = &rec->messages[i - 1];
        if (sent->from != last->from || sent->to != last->to) {
            continue;
        }
        const struct rec_message *response = response_to(rec, sent, last->made);
        bool accepts = response != NULL && response->message.granted;
        granted += accepts;
        rejected += response != NULL && !accepts;
        if (sent->message.kind != SIM_MESSAGE_APPEND_REQUEST ||
            sent->message.term != last->message.term ||
            sent->message.place.index != last->message.place.index ||
            (sent->message.n_entries > 0 && (response == NULL || accepts)) ||
            (granted > 0 && rejected > 0) ||
            last_index_for(rec, sent->made, sent->to) <=
                sent->message.place.index) {
            break;
        }
        uint64_t since_us =
            s->r->local_us - sim_rec_get(rec, sent->made)->local_us;
        if (since_us <= 4 * rules__longest_timeout_us(s)) {
            continue;
        }
        if (granted + rejected < MIN_RESPONSES) {
            break;
        }
        return rules__report(s->how,
                             ", and has sent node %u only %s after %s for %s, "
                             "though that node %s",
                             last->to, granted > 0 ? "heartbeats" : "requests",
                             sim_phrase_entry(last->message.place).text,
                             sim_span(since_us).text,
                             granted > 0 ? "lacks what follows"
                                         : "rejects them") &&
               sim_show_entry(s->evidence, "it repeats requests after",
                              last->message.place) &&
               sim_show_node(s->evidence,
                             granted > 0 ? "only heartbeats, to"
                                         : "all rejected by",
                             last->to) &&
               sim_show_duration(s->evidence, "for", since_us) &&
               sim_show_entry(s->evidence, "its own log ends with",
                              s->after->last);
    }
    return false;
}

static bool withholds_entries(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    if (s->r->input != SIM_INPUT_TIMER || s->after->role != SIM_LEADER ||
        s->r->options == NULL) {
        return false;
    }
    SIM_REC_FOR_EACH_SENT (i, rec, s->record) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->message.kind == SIM_MESSAGE_APPEND_REQUEST &&
            sent->message.n_entries == 0 &&
            !sim_rec_is_bare_heartbeat(rec, sent) &&
            sent->message.place.index <
                last_index_for(rec, s->record, sent->to) &&
            repeats_request(s, i)) {
            return true;
        }
    }
    return false;
}

static const struct sim_rule rules[] = {
    {"leader_replicates", SIM_SAFETY, REC_FACT_MESSAGE,
     "Only the leader of a term sends entries, heartbeats and snapshots in "
     "that term (paper, Figures 2 and 13).",
     .fault = "acts as the leader of a term that it has not won",
     .message = sends_without_leading, .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"names_previous", SIM_SAFETY, REC_FACT_MESSAGE,
     "A leader's request names the entry that immediately precedes those it "
     "carries (paper, Figure 2).",
     .fault = "names the wrong previous entry", .message = names_wrong_previous,
     .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"names_own_entry", SIM_SAFETY, REC_FACT_MESSAGE,
     "The index and the term in a leader's request are those of an entry in "
     "its own log (paper, Figures 2 and 13).",
     .fault = "names an entry that its log does not have",
     .message = rules__misstates_entry, .checks_position = true,
     .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"witness_follows", SIM_AVAILABILITY, REC_FACT_MESSAGE,
     "A witness has no commands to pass on, so a leader sends it only entries "
     "that a voter with the whole log has stored: else they could be lost "
     "while the witness still refuses its vote to everyone without them "
     "(paper, 5.4.1).",
     .fault = "sends a witness entries too early",
     .message = sends_witness_first, .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"transfer_to_complete_log", SIM_AVAILABILITY, REC_FACT_MESSAGE,
     "A leader tells a server to campaign only when that server's log is as "
     "long as its own (dissertation, 3.10).",
     .fault = "transfers to a node that has not acknowledged its log",
     .message = transfers_too_early, .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"durable_first", SIM_SAFETY, REC_FACT_MESSAGE,
     "A server updates its term, vote and log on stable storage before it "
     "answers (paper, Figure 2).",
     .fault = "relies on what is not on its disk yet",
     .message = leaves_too_early,
     .off_with = SIM_OFF_NO_MESSAGE_READ | SIM_OFF_OWNS_STORAGE},
    {"names_last_entry", SIM_SAFETY, REC_FACT_MESSAGE,
     "A request for votes has the index and the term of the candidate's last "
     "entry (paper, Figure 2).",
     .fault = "misstates its last entry in a request for votes",
     .message = rules__misstates_last, .checks_position = true,
     .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"acknowledges_match", SIM_SAFETY, REC_FACT_MESSAGE,
     "A follower acknowledges only entries that its log shares with the "
     "leader's: those covered by a request that passed the consistency check "
     "(paper, 5.3).",
     .fault = "acknowledges entries that are not the leader's",
     .message = acknowledges_other_entry, .off_with = SIM_OFF_NO_MESSAGE_READ},
    {"sends_what_is_missing", SIM_AVAILABILITY, REC_FACT_VIOLATION,
     "A leader sends a follower the entries that it lacks until it has stored "
     "them, and goes further back after each rejection (paper, 5.3).",
     .fault = "does not send what a follower lacks", .step = withholds_entries,
     .off_with = SIM_OFF_NO_MESSAGE_READ},
};

const struct sim_rule_group rules__messages = {
    "Messages", rules, sizeof rules / sizeof *rules, NULL};
