/* Answers the questions of queries.h about the nodes that a node has heard
 * from: for its election, for a commit, or for a read. */
#include <string.h>

#include "sim/record/queries.h"

/* So many steps of a node usually hold a message from each of the others. */
#define NEAR_STEPS 16u

static bool receives_from_subject(const struct rec_visit *visit)
{
    const struct rec_message *sent = sim_rec_input(visit->rec, visit->record);
    return sent != NULL && sent->from == visit->subject;
}

/* Returns the last step of the node of `record`, from `first` to `record`, that
 * got a message from a node which is not in `known`; or REC_NONE. */
static uint32_t last_from_others(const struct sim_recorder *rec, uint32_t first,
                                 uint32_t record, const struct sim_set *known)
{
    uint32_t at = record;
    for (uint32_t i = 0; i < NEAR_STEPS; i++) {
        if (at == REC_NONE || at < first) {
            return REC_NONE;
        }
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL && !sim_set_has(known, sent->from)) {
            return at;
        }
        at = sim_rec_get(rec, at)->before;
    }

    uint32_t found = REC_NONE;
    for (uint32_t sender = 1; sender <= rec->n && at != REC_NONE; sender++) {
        uint32_t last = sim_set_has(known, sender)
                            ? REC_NONE
                            : sim_rec_last(rec, sim_rec_get(rec, at)->node, at,
                                           receives_from_subject, sender);
        if (last != REC_NONE && last >= first) {
            found = last;
            first = last;
        }
    }
    return found;
}

uint64_t sim_rec_term_of_vote(const struct sim_recorder *rec,
                              const struct rec_message *sent)
{
    if (sent == NULL) {
        return 0;
    }
    if (sent->message.kind == SIM_MESSAGE_OTHER) {
        struct sim_hard_state had =
            sim_rec_get(rec, sent->made)->view.hard_state;
        return had.vote == sent->to ? had.term : 0;
    }
    return sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
                   sent->message.granted
               ? sent->message.term
               : 0;
}

/* Returns whether the message is unreadable, and its sender voted for its
 * receiver in `term`. A thread may answer when the node is in a later term, or
 * just before the node shows its vote. */
static bool may_be_late_vote(const struct sim_recorder *rec,
                             const struct rec_message *sent, uint64_t term)
{
    if (sent == NULL || sent->message.kind != SIM_MESSAGE_OTHER) {
        return false;
    }
    bool may_show_late =
        rec->machines[sent->from].traits.exempt.late_outputs &&
        sim_rec_get(rec, sent->made)->view.hard_state.term == term &&
        sim_rec_get(rec, sent->made)->view.hard_state.vote == SIM_NONE;
    uint32_t last =
        may_show_late ? sim_rec_at(rec, sent->from, sent->arrived) : sent->made;
    SIM_REC_FOR_EACH_STANDING (at, rec, last) {
        struct sim_hard_state had = sim_rec_get(rec, at)->view.hard_state;
        if (had.term <= term) {
            return had.term == term && had.vote == sent->to;
        }
    }
    return false;
}

struct sim_set sim_rec_votes(const struct sim_recorder *rec, uint32_t record,
                             struct sim_set *stale)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    uint64_t term = r->view.hard_state.term;
    struct sim_set votes = {{0}};
    struct sim_set older = {{0}};
    if (r->view.hard_state.vote == r->node) {
        sim_set_add(&votes, r->node);
    }
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sim_rec_view_before(rec, at).hard_state.term != term) {
            break;
        }
        uint64_t voted_in = may_be_late_vote(rec, sent, term)
                                ? term
                                : sim_rec_term_of_vote(rec, sent);
        if (voted_in > 0) {
            sim_set_add(voted_in == term ? &votes : &older, sent->from);
        }
    }
    if (stale != NULL) {
        *stale = sim_set_without(&older, &votes);
    }
    return votes;
}

uint32_t sim_rec_find_repeated_vote(const struct sim_recorder *rec,
                                    uint32_t record, uint32_t *first)
{
    uint64_t term = sim_rec_get(rec, record)->view.hard_state.term;
    uint32_t later[SIM_MAX_NODES + 1] = {0}; /* 0 means none: it is a start. */
    for (uint32_t at = record;
         at != REC_NONE && sim_rec_get(rec, at)->view.hard_state.term == term;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent == NULL || sent->message.kind != SIM_MESSAGE_VOTE_RESPONSE ||
            sim_rec_term_of_vote(rec, sent) != term) {
            continue;
        }
        if (later[sent->from] > 0) {
            *first = at;
            return later[sent->from];
        }
        later[sent->from] = at;
    }
    return REC_NONE;
}

/* had_in_term() is known to be false for a node's records from `first` to
 * before `end`. Without this note, each message of a follower that lags would
 * cost a walk through its whole term. */
struct searched {
    uint32_t first, end;
};

/* Returns whether the node had the entry in `term` or later, up to the record.
 * A thread may send its answer when the node has gone on to a later term. */
static bool had_in_term(const struct sim_recorder *rec, uint32_t record,
                        uint64_t term, sim_tip entry, struct searched *searched)
{
    const struct searched known = *searched;
    uint32_t first = sim_rec_first_with(rec, entry);
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_record *step = sim_rec_get(rec, at);
        if (at >= known.first && at < known.end) {
            searched->first = known.first;
            break;
        }
        if (at < first || step->view.hard_state.term < term) {
            break;
        }
        if (sim_log_tree_contains(rec->tree, step->tip, entry)) {
            *searched = known;
            return true;
        }
        *searched = (struct searched){.first = at, .end = record + 1};
    }
    return false;
}

/* Returns whether the message acknowledges the entry. If it has no match index,
 * the sender's disk decides. An unreadable one may cover all its sender had. */
static bool acknowledges(const struct sim_recorder *rec,
                         const struct rec_message *sent, uint64_t term,
                         sim_tip entry, struct searched *searched)
{
    if (sent->message.kind == SIM_MESSAGE_OTHER) {
        return had_in_term(rec, sent->made, term, entry, searched);
    }
    if (sent->message.term != term ||
        !sim_rec_is_acknowledgement(&sent->message)) {
        return false;
    }
    const struct rec_record *disk = sim_rec_disk(rec, sent->from, sent->left);
    return sent->message.match_index >=
               sim_log_tree_position(rec->tree, entry).index ||
           (sent->message.match_index == 0 && disk != NULL &&
            sim_log_tree_contains(rec->tree, disk->tip, entry));
}

/* Returns whether the record's node leads `term` before or after it, and has an
 * entry at `index`. */
static bool leads_with(const struct sim_recorder *rec, uint32_t record,
                       uint64_t term, uint64_t index)
{
    if (record == REC_NONE) {
        return false;
    }
    const struct rec_record *step = sim_rec_get(rec, record);
    struct sim_view before = sim_rec_view_before(rec, record);
    return (sim_rec_has_role(&step->view, SIM_LEADER, term) ||
            sim_rec_has_role(&before, SIM_LEADER, term)) &&
           sim_log_tree_position(rec->tree, step->tip).index >= index;
}

struct sim_set sim_rec_acknowledged(const struct sim_recorder *rec,
                                    uint32_t record, uint64_t index)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    uint64_t term = r->view.hard_state.term;
    struct sim_set set = {{0}};
    struct searched searched[SIM_MAX_NODES + 1];
    memset(searched, 0, (rec->n + 1) * sizeof searched[0]);
    const struct rec_record *disk = sim_rec_disk(rec, r->node, record);
    sim_tip entry = sim_log_tree_ancestor(rec->tree, r->tip, index);
    if (disk != NULL && entry != SIM_NO_TIP &&
        sim_log_tree_contains(rec->tree, disk->tip, entry)) {
        sim_set_add(&set, r->node);
    }
    for (uint32_t at = record;
         entry != SIM_NO_TIP && leads_with(rec, at, term, index);
         at = last_from_others(rec, 0, sim_rec_get(rec, at)->before, &set)) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL && !sim_set_has(&set, sent->from) &&
            acknowledges(rec, sent, term, entry, &searched[sent->from])) {
            sim_set_add(&set, sent->from);
        }
    }
    return set;
}

uint32_t sim_rec_find_old_acknowledgement(const struct sim_recorder *rec,
                                          uint32_t record, uint32_t node)
{
    const struct sim_view *view = &sim_rec_get(rec, record)->view;
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct sim_view before = sim_rec_view_before(rec, at);
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (!sim_rec_has_role(&before, SIM_LEADER, view->hard_state.term)) {
            break;
        }
        if (sent != NULL && sent->from == node &&
            sim_rec_is_acknowledgement(&sent->message) &&
            sent->message.term < view->hard_state.term &&
            sent->message.match_index >= view->commit_index) {
            return at;
        }
    }
    return REC_NONE;
}

uint32_t sim_rec_last_majority(const struct sim_recorder *rec, uint32_t record,
                               struct sim_set *heard)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_configuration *members = sim_rec_members_of(rec, record);
    *heard = (struct sim_set){{0}};
    sim_set_add(heard, r->node);
    for (uint32_t at = record;; at = sim_rec_get(rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        struct sim_view before = sim_rec_view_before(rec, at);
        struct sim_set more = *heard;
        if (sent != NULL) {
            sim_set_add(&more, sent->from);
        }
        if (members == NULL || sim_configuration_is_quorum(members, &more) ||
            !sim_rec_has_role(&before, SIM_LEADER, r->view.hard_state.term)) {
            return at;
        }
        *heard = more;
    }
}

/* --- reads ---------------------------------------------------------------- */

uint32_t sim_rec_find_read(const struct sim_recorder *rec, uint32_t record,
                           size_t nth)
{
    return rec->ready[sim_rec_get(rec, record)->ready + nth].asked;
}

struct sim_set sim_rec_heard_from(const struct sim_recorder *rec, uint32_t from,
                                  uint32_t to, struct sim_set *unmatched)
{
    struct sim_set heard = {{0}};
    *unmatched = heard;
    sim_set_add(&heard, sim_rec_get(rec, to)->node);
    for (uint32_t at = last_from_others(rec, from + 1, to, &heard);
         at != REC_NONE;
         at = last_from_others(rec, from + 1, sim_rec_get(rec, at)->before,
                               &heard)) {
        const struct rec_message *response = sim_rec_input(rec, at);
        if (response->message.term !=
            sim_rec_get(rec, to)->view.hard_state.term) {
            continue;
        }
        const struct rec_message *question = sim_rec_input(rec, response->made);
        bool own =
            question != NULL && question->from == sim_rec_get(rec, to)->node;
        if (own && question->made >= from) {
            sim_set_add(&heard, response->from);
        } else if (!own ||
                   (response->message.kind == SIM_MESSAGE_READ_RESPONSE &&
                    question->message.kind != SIM_MESSAGE_READ_REQUEST)) {
            sim_set_add(unmatched, response->from);
        }
    }
    *unmatched = sim_set_without(unmatched, &heard);
    return heard;
}
