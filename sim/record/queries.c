#include "sim/record/queries.h"

#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/numbers.h"
#include "sim/model/memberships.h"

static bool is_any(const struct rec_visit *visit)
{
    (void)visit;
    return true;
}

uint32_t sim_rec_at(const struct sim_recorder *rec, uint32_t node,
                    uint32_t record)
{
    return node != SIM_NONE && node <= rec->n
               ? sim_rec_last(rec, node, record, is_any, 0)
               : REC_NONE;
}

struct sim_view sim_rec_view_before(const struct sim_recorder *rec,
                                    uint32_t record)
{
    uint32_t before = sim_rec_get(rec, record)->before;
    return before == REC_NONE ? (struct sim_view){0}
                              : sim_rec_get(rec, before)->view;
}

sim_tip sim_rec_tip_before(const struct sim_recorder *rec, uint32_t record)
{
    uint32_t before = sim_rec_get(rec, record)->before;
    return before == REC_NONE ? SIM_ROOT : sim_rec_get(rec, before)->tip;
}

const struct rec_record *sim_rec_disk(const struct sim_recorder *rec,
                                      uint32_t node, uint32_t record)
{
    if (record == 0) {
        return NULL;
    }
    /* A step knows its own node's disk, which is what most callers ask for. */
    const struct rec_record *previous = sim_rec_get(rec, record - 1);
    uint32_t at = previous->node == node && previous->kind == REC_STEP
                      ? previous->stored
                      : sim_rec_last_disk(rec, node, record - 1);
    return at != REC_NONE ? sim_rec_get(rec, at) : NULL;
}

uint32_t sim_rec_sent_from(const struct sim_recorder *rec, uint32_t record)
{
    uint32_t at;
    SIM_BISECT(at, 0, (uint32_t)rec->n_messages,
               rec->messages[at].made < record);
    return at;
}

const struct rec_message *sim_rec_first_sent(const struct sim_recorder *rec,
                                             uint32_t record,
                                             enum sim_message_kind kind)
{
    SIM_REC_FOR_EACH_SENT (i, rec, record) {
        if (rec->messages[i].message.kind == kind) {
            return &rec->messages[i];
        }
    }
    return NULL;
}

const struct rec_message *sim_rec_input(const struct sim_recorder *rec,
                                        uint32_t record)
{
    uint32_t sent = sim_rec_get(rec, record)->received;
    return sent == REC_NONE ? NULL : &rec->messages[sent];
}

uint64_t sim_rec_arrival_us(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_message *sent = sim_rec_input(rec, record);
    uint64_t time_us = sim_rec_get(rec, record)->time_us;
    /* A cut that begins at the time of a step may follow that step. */
    while (sent != NULL && time_us > sent->left_us &&
           sim_rec_is_cut(rec, sent, time_us) &&
           sim_rec_is_cut(rec, sent, time_us - 1)) {
        time_us = sim_timeline_at(&rec->timeline, time_us - 1)->from_us;
        time_us = time_us > sent->left_us ? time_us - 1 : sent->left_us;
    }
    return time_us;
}

bool sim_rec_assumes(const struct sim_recorder *rec, uint32_t node,
                     uint32_t assumptions)
{
    const struct sim_node_type *type = rec->machines[node].type;
    return type != NULL && (type->assumes & assumptions) != 0;
}

bool sim_rec_is_bare_heartbeat(const struct sim_recorder *rec,
                               const struct rec_message *sent)
{
    return sim_rec_assumes(rec, sent->from, SIM_ASSUMES_HEARTBEATS_APART) &&
           sent->message.kind == SIM_MESSAGE_APPEND_REQUEST &&
           sent->message.n_entries == 0 && sent->message.place.index == 0;
}

/* --- roles ---------------------------------------------------------------- */

static bool begins_standing(const struct rec_visit *visit)
{
    const struct rec_record *r = visit->r;
    if (r->kind != REC_STEP || r->before == REC_NONE) {
        return true;
    }
    const struct sim_view *before = &sim_rec_get(visit->rec, r->before)->view;
    return !sim_rec_has_role(before, r->view.role, r->view.hard_state.term) ||
           before->hard_state.vote != r->view.hard_state.vote;
}

uint32_t sim_rec_standing_since(const struct sim_recorder *rec, uint32_t record)
{
    return sim_rec_last(rec, sim_rec_get(rec, record)->node, record,
                        begins_standing, 0);
}

static uint64_t highest_term(const struct rec_visit *visit)
{
    return sim_max(visit->so_far, visit->r->view.hard_state.term);
}

uint32_t sim_rec_first_in_term(const struct sim_recorder *rec, uint32_t node,
                               uint64_t term)
{
    return node != SIM_NONE && node <= rec->n
               ? sim_rec_first_reaching(rec, node, highest_term, term)
               : REC_NONE;
}

static uint32_t became(const struct sim_recorder *rec, uint32_t node,
                       enum sim_role role, uint64_t term, uint32_t record)
{
    uint32_t first = sim_rec_first_in_term(rec, node, term);
    SIM_REC_FOR_EACH_STANDING (last, rec, sim_rec_at(rec, node, record)) {
        if (last < first) {
            break;
        }
        uint32_t at = sim_rec_standing_since(rec, last);
        struct sim_view before = sim_rec_view_before(rec, at);
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && sim_rec_has_role(&r->view, role, term) &&
            !sim_rec_has_role(&before, role, term)) {
            return at;
        }
    }
    return REC_NONE;
}

uint64_t sim_rec_lowest_term(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    uint64_t term = r->view.hard_state.term;
    if (rec->check != SIM_CHECK_DURABLE_TERM_WENT_BACK ||
        record != rec->failed_record) {
        return term;
    }
    const struct rec_record *disk = sim_rec_disk(rec, r->node, record);
    bool has_saved = disk->kind == REC_DURABLE && disk->step == r->step;
    return has_saved && disk->disk.term < term ? disk->disk.term : term;
}

bool sim_rec_leads(const struct sim_recorder *rec, uint32_t record)
{
    struct sim_view before = sim_rec_view_before(rec, record);
    const struct sim_view *after = &sim_rec_get(rec, record)->view;
    return after->role == SIM_LEADER ||
           sim_rec_has_role(&before, SIM_LEADER, after->hard_state.term);
}

bool sim_rec_commits_first(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_view before = sim_rec_view_before(rec, record);
    bool responses =
        r->input == SIM_INPUT_MESSAGE || r->input == SIM_INPUT_WRITTEN;
    return r->kind == REC_STEP && responses && sim_rec_leads(rec, record) &&
           r->view.commit_index > before.commit_index &&
           r->view.commit_index <= before.last.index;
}

/* Returns the part of the log whose latest configuration the node uses. */
static sim_tip in_force(const struct sim_recorder *rec, uint32_t node,
                        sim_tip tip, const struct sim_view *view)
{
    if (!sim_rec_assumes(rec, node, SIM_ASSUMES_MEMBERS_AT_COMMIT) ||
        (rec->machines[node].type->shows & SIM_SHOWS_CONFIGURATION) == 0) {
        return tip;
    }
    sim_tip shown =
        sim_log_tree_ancestor(rec->tree, tip, view->configuration.index);
    return shown == SIM_NO_TIP ? tip : shown;
}

const struct sim_configuration *
sim_rec_members_of(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    return sim_rec_members(rec, in_force(rec, r->node, r->tip, &r->view));
}

const struct sim_configuration *
sim_rec_members_before(const struct sim_recorder *rec, uint32_t record)
{
    struct sim_view before = sim_rec_view_before(rec, record);
    return sim_rec_members(rec,
                           in_force(rec, sim_rec_get(rec, record)->node,
                                    sim_rec_tip_before(rec, record), &before));
}

sim_tip sim_rec_quorum_tip(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_view before = sim_rec_view_before(rec, record);
    return sim_rec_commits_first(rec, record)
               ? in_force(rec, r->node, sim_rec_tip_before(rec, record),
                          &before)
               : in_force(rec, r->node, r->tip, &r->view);
}

uint32_t sim_rec_find_election(const struct sim_recorder *rec, uint32_t node,
                               uint64_t term, uint32_t record)
{
    return became(rec, node, SIM_LEADER, term, record);
}

uint32_t sim_rec_find_campaign(const struct sim_recorder *rec, uint32_t node,
                               uint64_t term, uint32_t record)
{
    return became(rec, node, SIM_CANDIDATE, term, record);
}

uint32_t sim_rec_find_vote(const struct sim_recorder *rec, uint32_t node,
                           uint64_t term, uint32_t candidate, uint32_t record)
{
    SIM_REC_FOR_EACH_STANDING (last, rec, sim_rec_at(rec, node, record)) {
        uint32_t at = sim_rec_standing_since(rec, last);
        struct sim_hard_state before = sim_rec_view_before(rec, at).hard_state;
        struct sim_hard_state after = sim_rec_get(rec, at)->view.hard_state;
        bool same = before.term == after.term && before.vote == after.vote;
        if (sim_rec_get(rec, at)->kind == REC_STEP && !same &&
            after.term == term && after.vote != SIM_NONE &&
            (candidate == SIM_NONE || after.vote == candidate)) {
            return at;
        }
    }
    return REC_NONE;
}

bool sim_rec_keeps_old_vote(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    struct sim_hard_state had = sim_rec_view_before(rec, record).hard_state;
    struct sim_hard_state has = r->view.hard_state;
    return r->kind == REC_STEP && has.term > had.term && has.vote == had.vote &&
           has.vote != SIM_NONE && has.vote != r->node &&
           (sent == NULL || sent->from != has.vote);
}

static bool is_crash(const struct rec_visit *visit)
{
    return visit->r->kind == REC_CRASH;
}

uint32_t sim_rec_crash_between(const struct sim_recorder *rec, uint32_t node,
                               uint32_t from, uint32_t to)
{
    uint32_t at = sim_rec_last(rec, node, to, is_crash, 0);
    return at > from ? at : REC_NONE;
}

/* --- logs ----------------------------------------------------------------- */

/* Returns the last record in which the log got `entry`, or without `has` lost
 * it. A log that came back from the disk as it was in memory did not change. */
static uint32_t turned(const struct sim_recorder *rec, uint32_t node,
                       sim_tip entry, uint32_t record, bool has)
{
    SIM_REC_FOR_EACH_BACK (at, rec, sim_rec_at(rec, node, record)) {
        bool after =
            sim_log_tree_contains(rec->tree, sim_rec_get(rec, at)->tip, entry);
        bool before = sim_rec_get(rec, at)->before != REC_NONE &&
                      sim_log_tree_contains(rec->tree,
                                            sim_rec_tip_before(rec, at), entry);
        if (after == has && before != has) {
            return at;
        }
    }
    return REC_NONE;
}

uint32_t sim_rec_find_append(const struct sim_recorder *rec, uint32_t node,
                             sim_tip entry, uint32_t record)
{
    return turned(rec, node, entry, record, true);
}

uint32_t sim_rec_find_deletion(const struct sim_recorder *rec, uint32_t node,
                               sim_tip entry, uint32_t record)
{
    return turned(rec, node, entry, record, false);
}

static uint64_t highest_tip(const struct rec_visit *visit)
{
    return sim_max(visit->so_far, visit->r->tip);
}

uint32_t sim_rec_first_with(const struct sim_recorder *rec, sim_tip entry)
{
    /* Tips are numbered as they are made, so a lower one lacks the entry. */
    for (uint32_t at =
             sim_rec_first_reaching(rec, SIM_NONE, highest_tip, entry);
         at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if ((r->kind == REC_STEP || r->kind == REC_START) &&
            sim_log_tree_contains(rec->tree, r->tip, entry)) {
            return at;
        }
    }
    return REC_NONE;
}

uint32_t sim_rec_find_commit(const struct sim_recorder *rec, uint32_t node,
                             uint64_t index, uint32_t record)
{
    uint32_t found = REC_NONE;
    SIM_REC_FOR_EACH_BACK (at, rec, sim_rec_at(rec, node, record)) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->view.commit_index >= index && r->kind != REC_CRASH) {
            found = at;
        } else if (found != REC_NONE) {
            return found;
        }
    }
    return found;
}

static uint64_t applied_index(const struct rec_visit *visit)
{
    const struct rec_record *r = visit->r;
    if (r->kind == REC_START) {
        return 0;
    }
    if (r->n_applied > 0) {
        return r->applied_from + r->n_applied - 1;
    }
    return r->rare->restored.index > 0 ? r->rare->restored.index
                                       : visit->so_far;
}

uint64_t sim_rec_applied(const struct sim_recorder *rec, uint32_t node,
                         uint32_t record)
{
    return sim_rec_fold(rec, node, record, applied_index, 0);
}

sim_tip sim_rec_commit_tip(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_tip tip =
        sim_log_tree_ancestor(rec->tree, r->tip, r->view.commit_index);
    return tip == SIM_NO_TIP ? r->tip : tip;
}

struct sim_position sim_rec_last_committed(const struct sim_recorder *rec,
                                           uint32_t record)
{
    return sim_log_tree_position(rec->tree, sim_rec_commit_tip(rec, record));
}

bool sim_rec_has_entry(const struct sim_recorder *rec, sim_tip tip,
                       struct sim_position position)
{
    if (position.index == 0) { /* A placeholder there may have any term. */
        return true;
    }
    sim_tip own = sim_log_tree_ancestor(rec->tree, tip, position.index);
    return own != SIM_NO_TIP &&
           sim_log_tree_position(rec->tree, own).term == position.term;
}

const struct sim_configuration *sim_rec_members(const struct sim_recorder *rec,
                                                sim_tip tip)
{
    return sim_memberships_of(rec->memberships, tip);
}

/* --- quorums -------------------------------------------------------------- */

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
 * receiver in `term`. A thread may answer when the node is in a later term. */
static bool may_be_late_vote(const struct sim_recorder *rec,
                             const struct rec_message *sent, uint64_t term)
{
    bool is_opaque = sent != NULL && sent->message.kind == SIM_MESSAGE_OTHER;
    SIM_REC_FOR_EACH_STANDING (at, rec, is_opaque ? sent->made : REC_NONE) {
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

/* --- the world ------------------------------------------------------------ */

uint32_t sim_rec_count_before(const struct sim_recorder *rec, uint64_t time_us)
{
    uint32_t at;
    SIM_BISECT(at, 0, (uint32_t)rec->n_records,
               sim_rec_get(rec, at)->time_us < time_us);
    return at;
}

const struct rec_record *sim_rec_last_before(const struct sim_recorder *rec,
                                             uint32_t node, uint64_t time_us)
{
    uint32_t end = sim_rec_count_before(rec, time_us);
    uint32_t at = end > 0 ? sim_rec_at(rec, node, end - 1) : REC_NONE;
    return at != REC_NONE ? sim_rec_get(rec, at) : NULL;
}

uint32_t sim_rec_last_change(const struct sim_recorder *rec, uint32_t end)
{
    for (uint32_t at = end; at > 0; at--) {
        const struct rec_record *r = sim_rec_get(rec, at - 1);
        if (r->kind == REC_STEP && r->view.role == SIM_LEADER &&
            sim_log_tree_configuration(rec->tree, r->tip) !=
                sim_log_tree_configuration(rec->tree,
                                           sim_rec_tip_before(rec, at - 1))) {
            return at - 1;
        }
    }
    return REC_NONE;
}
