/* Answers the questions of queries.h about the nodes that a node has heard
 * from: for its election, for a commit, or for a read. */
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/engine/node/half.h"
#include "sim/explain/record/queries.h"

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

/* A fold. No message is sent by record 0, which is a start or an event. */
static uint64_t newest_from_subject(const struct rec_visit *visit)
{
    return receives_from_subject(visit)
               ? sim_max(visit->so_far,
                         sim_rec_input(visit->rec, visit->record)->made)
               : visit->so_far;
}

uint32_t sim_rec_newest_from(const struct sim_recorder *rec, uint32_t record,
                             uint32_t sender)
{
    return (uint32_t)sim_rec_fold(rec, sim_rec_get(rec, record)->node, record,
                                  newest_from_subject, sender);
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

/* The senders of the votes that a node has received in its term. */
struct tally {
    struct sim_set votes; /* They may have voted in this term. */
    struct sim_set sure;  /* Their vote came in a readable message. */
    struct sim_set older; /* They have sent a vote of an older term. */
};

static struct tally count_votes(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    uint64_t term = r->view.hard_state.term;
    struct tally tally = {.votes = {{0}}};
    if (r->view.hard_state.vote == r->node) {
        sim_set_add(&tally.votes, r->node);
        sim_set_add(&tally.sure, r->node);
    }
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sim_rec_view_before(rec, at).hard_state.term != term) {
            break;
        }
        uint64_t voted_in = may_be_late_vote(rec, sent, term)
                                ? term
                                : sim_rec_term_of_vote(rec, sent);
        if (voted_in == 0) {
            continue;
        }
        sim_set_add(voted_in == term ? &tally.votes : &tally.older, sent->from);
        if (voted_in == term && sent->message.kind != SIM_MESSAGE_OTHER) {
            sim_set_add(&tally.sure, sent->from);
        }
    }
    return tally;
}

struct sim_set sim_rec_votes(const struct sim_recorder *rec, uint32_t record,
                             struct sim_set *stale)
{
    const struct tally tally = count_votes(rec, record);
    if (stale != NULL) {
        *stale = sim_set_without(&tally.older, &tally.votes);
    }
    return tally.votes;
}

struct sim_set sim_rec_sure_votes(const struct sim_recorder *rec,
                                  uint32_t record)
{
    return count_votes(rec, record).sure;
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

/* Returns whether the record's node leads `term` before or after it. */
static bool leads_around(const struct sim_recorder *rec, uint32_t record,
                         uint64_t term)
{
    struct sim_view before = sim_rec_view_before(rec, record);
    return sim_rec_has_role(&sim_rec_get(rec, record)->view, SIM_LEADER,
                            term) ||
           sim_rec_has_role(&before, SIM_LEADER, term);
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

    /* A leader may send an entry before it has that in its own log. So the
     * search goes back to where any node had it first. */
    uint32_t first =
        entry != SIM_NO_TIP ? sim_rec_first_with(rec, entry) : REC_NONE;
    for (uint32_t at = record;
         at != REC_NONE && at >= first && leads_around(rec, at, term);
         at =
             last_from_others(rec, first, sim_rec_get(rec, at)->before, &set)) {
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

/* A fold: the first step that has shown the highest commit index, or 0. */
static uint64_t highest_committer(const struct rec_visit *visit)
{
    const struct rec_record *best =
        sim_rec_get(visit->rec, (uint32_t)visit->so_far);
    bool is_higher = visit->r->kind == REC_STEP &&
                     (visit->so_far == 0 ||
                      visit->r->view.commit_index > best->view.commit_index);
    return is_higher ? visit->record : visit->so_far;
}

static uint32_t find_highest_commit(const struct sim_recorder *rec,
                                    uint32_t record)
{
    return (uint32_t)sim_rec_fold(rec, SIM_NONE, record, highest_committer, 0);
}

uint64_t sim_rec_highest_commit(const struct sim_recorder *rec, uint32_t record)
{
    uint32_t at = find_highest_commit(rec, record);
    return at > 0 ? sim_rec_get(rec, at)->view.commit_index : 0;
}

bool sim_rec_are_members_committed(const struct sim_recorder *rec,
                                   uint32_t record, sim_tip log)
{
    sim_tip change = sim_log_tree_configuration(rec->tree, log);
    uint32_t at = find_highest_commit(rec, record);
    return change == SIM_ROOT ||
           (sim_rec_change_in(rec, log).index <=
                sim_rec_highest_commit(rec, record) &&
            sim_log_tree_contains(rec->tree, sim_rec_get(rec, at)->tip,
                                  change));
}

bool sim_rec_is_quorum(const struct sim_recorder *rec, uint32_t record,
                       const struct sim_set *set)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_configuration *members = sim_rec_members_of(rec, record);
    return members == NULL || sim_configuration_is_quorum(members, set) ||
           (rec->machines[r->node].traits.exempt.commits_on_half &&
            sim_is_half(members, set) &&
            sim_rec_are_members_committed(rec, record, r->tip));
}

uint32_t sim_rec_last_majority(const struct sim_recorder *rec, uint32_t record,
                               struct sim_set *heard)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    *heard = (struct sim_set){{0}};
    sim_set_add(heard, r->node);
    for (uint32_t at = record;; at = sim_rec_get(rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        struct sim_view before = sim_rec_view_before(rec, at);
        struct sim_set more = *heard;
        if (sent != NULL) {
            sim_set_add(&more, sent->from);
        }
        if (sim_rec_is_quorum(rec, record, &more) ||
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
    uint32_t node = sim_rec_get(rec, to)->node;
    struct sim_set heard = {{0}};
    *unmatched = heard;
    sim_set_add(&heard, node);
    for (uint32_t at = last_from_others(rec, from + 1, to, &heard);
         at != REC_NONE;
         at = last_from_others(rec, from + 1, sim_rec_get(rec, at)->before,
                               &heard)) {
        const struct rec_message *response = sim_rec_input(rec, at);
        bool is_opaque = response->message.kind == SIM_MESSAGE_OTHER;
        if (!is_opaque && response->message.term !=
                              sim_rec_get(rec, to)->view.hard_state.term) {
            continue;
        }
        const struct rec_message *question = sim_rec_input(rec, response->made);
        if (!is_opaque && question != NULL && question->from == node &&
            question->made >= from) {
            sim_set_add(&heard, response->from);
        } else if (!sim_set_has(unmatched, response->from) &&
                   sim_rec_newest_from(rec, response->made, node) >= from) {
            sim_set_add(unmatched, response->from);
        }
    }
    *unmatched = sim_set_without(unmatched, &heard);
    return heard;
}
