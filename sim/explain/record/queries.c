#include "sim/explain/record/queries.h"

#include "sim/base/bisect.h"
#include "sim/base/numbers.h"
#include "sim/checks/model/memberships.h"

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

/* Returns the node's first start after `record`, or else `n_records`. */
static uint32_t next_start(const struct sim_recorder *rec, uint32_t record)
{
    uint32_t node = sim_rec_get(rec, record)->node;
    uint32_t at = record + 1;
    while (at < rec->n_records && (sim_rec_get(rec, at)->kind != REC_START ||
                                   sim_rec_get(rec, at)->node != node)) {
        at++;
    }
    return at;
}

bool sim_rec_has_failed_write(const struct sim_recorder *rec, uint32_t appended,
                              sim_tip entry, uint32_t until)
{
    uint32_t node = sim_rec_get(rec, appended)->node;
    uint32_t start = next_start(rec, appended);
    const struct rec_record *last =
        sim_rec_get(rec, sim_rec_at(rec, node, start - 1));
    const struct rec_record *disk =
        sim_rec_get(rec, sim_rec_last_disk(rec, node, start));
    bool is_lost = sim_log_tree_contains(rec->tree, last->tip, entry) &&
                   !sim_log_tree_contains(rec->tree, disk->tip, entry);

    bool has_failed = sim_rec_get(rec, appended)->has_disk_error;
    for (uint32_t at = appended + 1; at <= until && at < start; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->node != node) {
            continue;
        }
        if (r->has_disk_error || r->by_write) {
            has_failed = has_failed || is_lost;
        } else if (r->kind == REC_STEP && r->input == SIM_INPUT_WRITTEN) {
            has_failed = has_failed && is_lost;
        }
    }
    return has_failed;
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

/* --- the world ------------------------------------------------------------ */

uint32_t sim_rec_count_before(const struct sim_recorder *rec, uint64_t time_us)
{
    uint32_t at;
    SIM_BISECT(at, 0, (uint32_t)rec->n_records,
               sim_rec_get(rec, at)->time_us < time_us);
    return at;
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
