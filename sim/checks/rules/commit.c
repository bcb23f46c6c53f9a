/* Checks Raft's rules on commits, applies and snapshots in a recorded run. `s`
 * is a step, and `record` is a step's index. Each function in `rules` returns
 * true if the step violates its rule, and then adds the reason to `s->how` and
 * the facts to `s->evidence`. */
#include <inttypes.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/configuration.h"
#include "sim/engine/node/half.h"
#include "sim/explain/record/index.h"

static bool raises_commit(const struct rule_step *s)
{
    return s->after->commit_index > s->before->commit_index;
}

static bool commit_falls(const struct rule_step *s)
{
    return s->after->commit_index < s->before->commit_index &&
           rules__report(s->how, ", though its commit index was %" PRIu64,
                         s->before->commit_index) &&
           sim_show_index(s->evidence, "its commit index",
                          s->after->commit_index) &&
           sim_show_index(s->evidence, "it was", s->before->commit_index);
}

static bool exceeds_commit(const struct rule_step *s, uint64_t index)
{
    return index > s->after->commit_index &&
           rules__report(s->how, ", though its commit index is only %" PRIu64,
                         s->after->commit_index) &&
           sim_show_index(s->evidence, "it goes up to", index) &&
           sim_show_index(s->evidence, "its commit index",
                          s->after->commit_index);
}

static bool applies_uncommitted(const struct rule_step *s)
{
    return s->r->n_applied > 0 &&
           exceeds_commit(s, s->r->applied_from + s->r->n_applied - 1);
}

/* Returns whether the node shows a commit only when it applies the entry. */
static bool hides_commits(const struct rule_step *s)
{
    return s->machine->traits.exempt.hidden_commit_index;
}

/* Returns whether the node may have committed long before, in any role, and
 * waited for its disk or for the thread that applies. */
static bool applies_late(const struct rule_step *s)
{
    return hides_commits(s) && (s->r->input == SIM_INPUT_WRITTEN ||
                                s->machine->traits.exempt.late_outputs);
}

/* Returns the most that the sender of the step's message can have said is
 * committed. It may have shown that only while the message was on its way. */
static uint64_t commit_of_sender(const struct sim_recorder *rec,
                                 uint32_t record)
{
    const struct rec_message *sent = sim_rec_input(rec, record);
    const struct rec_record *made = sim_rec_get(rec, sent->made);
    const struct rec_record *now =
        sim_rec_get(rec, sim_rec_at(rec, sent->from, record));
    bool is_known =
        !rules__step_may_lag(rec, made) &&
        !rec->machines[sent->from].traits.exempt.hidden_commit_index &&
        sim_rec_has_role(&now->view, made->view.role,
                         made->view.hard_state.term);
    return is_known ? sim_max(made->view.commit_index, now->view.commit_index)
                    : UINT64_MAX;
}

/* Any message may name its sender's last committed entry, as a request for a
 * vote does in some Rafts. A node that has that entry may then commit it. */
static uint64_t commit_shared_with_sender(const struct sim_recorder *rec,
                                          uint32_t record)
{
    sim_tip own = sim_rec_get(rec, record)->tip;
    const struct rec_record *made =
        sim_rec_get(rec, sim_rec_input(rec, record)->made);
    return sim_min(made->view.commit_index,
                   sim_log_tree_common(rec->tree, made->tip, own));
}

/* Returns the commit index that the message of the step allows a follower. A
 * request that fails the consistency check allows 0. A node that lags may make
 * that check later, in another term and with another log. */
static uint64_t allowed_commit(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct rec_message *sent = sim_rec_input(rec, record);
    bool may_lag = rules__step_may_lag(rec, r);
    if (sent == NULL) {
        return 0;
    }
    const struct sim_message *message = &sent->message;
    if (message->kind == SIM_MESSAGE_OTHER) {
        return commit_of_sender(rec, record);
    }
    if (!sim_rec_is_replication(message)) {
        return commit_shared_with_sender(rec, record);
    }
    if (message->term != r->view.hard_state.term && !may_lag) {
        return 0;
    }
    if (message->kind == SIM_MESSAGE_INSTALL_REQUEST) {
        return message->place.index;
    }
    if (sim_rec_is_bare_heartbeat(rec, sent)) {
        return message->commit_index;
    }
    if (!may_lag && !sim_rec_has_entry(rec, sim_rec_tip_before(rec, record),
                                       message->place)) {
        return 0;
    }
    uint64_t end = message->place.index + message->n_entries;
    return message->commit_index < end ? message->commit_index : end;
}

/* A fold: the most that a readable request since the node's start has let it
 * commit as a follower. */
static uint64_t learned_as_follower(const struct rec_visit *visit)
{
    if (visit->r->kind == REC_START) {
        return 0;
    }
    const struct rec_message *sent = sim_rec_input(visit->rec, visit->record);
    return sent != NULL && sent->message.kind != SIM_MESSAGE_OTHER
               ? sim_max(visit->so_far,
                         allowed_commit(visit->rec, visit->record))
               : visit->so_far;
}

/* Returns whether the node only shows an earlier commit. If it hides commits,
 * its first request as leader may reveal one that it has not applied yet. If it
 * batches events, it may also have learned it from an unreadable message. */
static bool repeats_commit(const struct rule_step *s)
{
    uint64_t index = s->after->commit_index;
    if (s->machine->traits.exempt.late_outputs) {
        return sim_rec_highest_commit(s->rec, s->record - 1) >= index;
    }
    return hides_commits(s) && sim_rec_fold(s->rec, s->r->node, s->record,
                                            learned_as_follower, 0) >= index;
}

/* --- leaders ------------------------------------------------------------- */

/* Returns whether `set` is a majority of the members before the step. Members
 * that the step appends count only if the previous ones were committed by
 * then. */
static bool is_quorum(const struct sim_recorder *rec, uint32_t record,
                      const struct sim_set *set)
{
    const struct sim_configuration *before =
        sim_rec_members_before(rec, record);
    const struct sim_configuration *after = sim_rec_members_of(rec, record);
    if (before != NULL && sim_configuration_is_quorum(before, set)) {
        return true;
    }
    uint64_t index =
        sim_rec_change_in(rec, sim_rec_tip_before(rec, record)).index;
    if (after == NULL || !sim_configuration_is_quorum(after, set)) {
        return false;
    }
    if (before == NULL ||
        sim_rec_view_before(rec, record).commit_index >= index) {
        return true;
    }
    struct sim_set had = sim_rec_acknowledged(rec, record, index);
    return sim_configuration_is_quorum(before, &had);
}

/* Returns whether the node may commit on `set`, as half of the voters. A node
 * that lags may have counted before it appended its latest configuration. */
static bool is_declared_half(const struct rule_step *s,
                             const struct sim_set *set)
{
    const struct sim_recorder *rec = s->rec;
    sim_tip log = rules__may_lag(s) || hides_commits(s)
                      ? sim_rec_commit_tip(rec, s->record)
                      : sim_rec_quorum_tip(rec, s->record);
    const struct sim_configuration *members = sim_rec_members(rec, log);
    if (!s->machine->traits.exempt.commits_on_half ||
        !sim_is_half(members, set)) {
        return false;
    }
    uint64_t index = sim_rec_change_in(rec, log).index;
    struct sim_set have_members = sim_rec_acknowledged(rec, s->record, index);
    return sim_rec_are_members_committed(rec, s->record - 1, log) ||
           sim_configuration_is_quorum(members, &have_members);
}

static void report_old_acknowledgements(const struct rule_step *s,
                                        const struct sim_set *acknowledged)
{
    struct sim_set old = {{0}};
    for (uint32_t node = 1; node <= s->rec->n; node++) {
        if (!sim_set_has(acknowledged, node) &&
            sim_rec_find_old_acknowledgement(s->rec, s->record, node) !=
                REC_NONE) {
            sim_set_add(&old, node);
        }
    }
    if (!sim_set_is_empty(&old)) {
        sim_show_nodes(s->evidence, "acknowledged in an older term", &old);
        sim_text_put(s->how, "; ");
        sim_rec_add_set(s->how, &old);
        sim_text_put(s->how, " answered for an older term");
    }
}

static bool commits_by_minority(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    if (!raises_commit(s) || !sim_rec_leads(rec, s->record)) {
        return false;
    }
    struct sim_set set =
        sim_rec_acknowledged(rec, s->record, s->after->commit_index);
    if (is_quorum(rec, s->record, &set) || is_declared_half(s, &set) ||
        applies_late(s) || repeats_commit(s)) {
        return false;
    }
    sim_show_entry(s->evidence, "it commits",
                   sim_rec_last_committed(rec, s->record));
    const struct sim_configuration *members =
        sim_rec_members(rec, sim_rec_quorum_tip(rec, s->record));
    sim_show_tally(s->evidence, "acknowledged it", &set, members);
    if (members != NULL && sim_configuration_is_joint(members)) {
        sim_show_way(s->evidence, "joint_configuration");
        sim_show_headline(
            s->evidence, "Node %u commits without a majority of %s voters",
            s->r->node,
            sim_set_has_majority(&set, &members->voters) ? "the old"
                                                         : "the new");
    }
    rules__report_minority(s->how, members);
    if (sim_is_half(members, &set) &&
        !s->machine->traits.exempt.commits_on_half) {
        sim_text_put(s->how, "; " SIM_HALF_HINT);
    }
    if (s->is_shown) {
        report_old_acknowledgements(s, &set);
    }
    return true;
}

/* Returns whether every voter has acknowledged what the leader commits. No
 * later leader can lack that, whatever its term (paper, 5.4.2). */
static bool is_on_all_voters(const struct rule_step *s)
{
    const struct sim_configuration *members =
        sim_rec_members_before(s->rec, s->record);
    if (members == NULL) {
        return false;
    }
    struct sim_set voters =
        sim_set_union(&members->voters, &members->old_voters);
    struct sim_set holders =
        sim_rec_acknowledged(s->rec, s->record, s->after->commit_index);
    struct sim_set missing = sim_set_without(&voters, &holders);
    return sim_set_is_empty(&missing);
}

static bool commits_old_term(const struct rule_step *s)
{
    if (!raises_commit(s) || !sim_rec_leads(s->rec, s->record)) {
        return false;
    }
    uint64_t term = sim_rec_last_committed(s->rec, s->record).term;
    return term != s->after->hard_state.term && !applies_late(s) &&
           !repeats_commit(s) && !is_on_all_voters(s) &&
           rules__report(s->how, ", though it leads term %" PRIu64,
                         s->after->hard_state.term) &&
           sim_show_entry(s->evidence, "it commits",
                          sim_rec_last_committed(s->rec, s->record)) &&
           sim_show_term(s->evidence, "it leads", s->after->hard_state.term);
}

bool rules__lacks_own_commit(const struct rule_step *s)
{
    struct sim_position committed = sim_rec_last_committed(s->rec, s->record);
    if (committed.term == s->after->hard_state.term) {
        return false;
    }
    return rules__report(s->how, ", though its last committed entry is %s",
                         sim_phrase_entry(committed).text) &&
           sim_show_entry(s->evidence, "its last committed entry", committed) &&
           sim_show_term(s->evidence, "it leads", s->after->hard_state.term);
}

/* --- followers ----------------------------------------------------------- */

static bool may_lead_unseen(const struct sim_recorder *rec, uint32_t record)
{
    return sim_rec_leads(rec, record) || rec->n == 1 ||
           sim_rec_view_before(rec, record).role != SIM_FOLLOWER;
}

/* Returns whether the commit that the step shows may be one that the node made
 * as leader in `record`: it lags, it hides its commits or its role, or the
 * commit of its own entry has waited for its disk. */
static bool may_have_led(const struct rule_step *s, uint32_t record)
{
    const struct sim_recorder *rec = s->rec;
    if (rules__may_lag(s)) {
        return may_lead_unseen(rec, record);
    }
    if (!sim_rec_leads(rec, record)) {
        bool hides_role = (s->machine->type->shows & SIM_SHOWS_ROLE) == 0;
        return rec->n == 1 && (hides_commits(s) || hides_role);
    }
    return hides_commits(s) ||
           (s->r->input == SIM_INPUT_WRITTEN &&
            sim_rec_last_committed(rec, s->record).term ==
                sim_rec_get(rec, record)->view.hard_state.term);
}

/* Returns the commit index that a record of the node can account for. */
static uint64_t accounted_commit(const struct sim_recorder *rec,
                                 uint32_t record, bool has_led)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    if (r->kind == REC_START) { /* It shows its snapshot when it restores. */
        return sim_max(r->view.commit_index, r->view.snapshot.index);
    }
    return sim_max(has_led ? r->view.last.index : 0,
                   allowed_commit(rec, record));
}

/* Returns whether no earlier record can account for the node's commits. A node
 * may store its commit index, and one that lags shows it after its start. */
static bool starts_afresh(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    return r->kind == REC_START &&
           (r->before == REC_NONE || !rules__step_may_lag(rec, r));
}

/* A fold: no record since the node's start accounts for more than this. */
static uint64_t most_accounted(const struct rec_visit *visit)
{
    const struct sim_recorder *rec = visit->rec;
    uint64_t most = starts_afresh(rec, visit->record) ? 0 : visit->so_far;
    bool has_led = may_lead_unseen(rec, visit->record);
    return sim_max(most, accounted_commit(rec, visit->record, has_led));
}

/* Returns the most that the records since the node's start account for, or as
 * much of it as covers the node's commit index. */
static uint64_t covered_commit(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    /* All members of a new cluster begin with the entry that names them. */
    uint64_t best =
        sim_rec_assumes(rec, s->r->node, SIM_ASSUMES_FIRST_ENTRY) ? 1 : 0;
    SIM_REC_FOR_EACH_BACK (at, rec, s->record) {
        best = sim_max(best, accounted_commit(rec, at, may_have_led(s, at)));
        if (best >= s->after->commit_index || starts_afresh(rec, at)) {
            break;
        }
        if (sim_rec_fold(rec, s->r->node, at, most_accounted, 0) <= best) {
            break;
        }
    }
    return best;
}

/* Returns whether the node commits more than any message since its start has
 * allowed. */
static bool commits_beyond_request(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    uint64_t index = s->after->commit_index;
    if (rec->has_opaque_messages && !rec->has_readable_messages) {
        return false;
    }
    if (index > s->after->last.index && !rules__may_lag(s)) {
        return rules__report(s->how, ", though its log ends at %" PRIu64,
                             s->after->last.index) &&
               sim_show_headline(s->evidence,
                                 "Node %u commits beyond the end of its log",
                                 s->r->node) &&
               sim_show_index(s->evidence, "it commits", index) &&
               sim_show_entry(s->evidence, "its log ends with", s->after->last);
    }
    if (!raises_commit(s) || sim_rec_leads(rec, s->record)) {
        return false;
    }
    uint64_t best = covered_commit(s);
    return best < index &&
           rules__report(
               s->how,
               ", though the requests that it received cover at most %" PRIu64,
               best) &&
           sim_show_entry(s->evidence, "it commits",
                          sim_rec_last_committed(rec, s->record)) &&
           sim_show_index(s->evidence, "requests cover up to", best);
}

/* --- snapshots ----------------------------------------------------------- */

static bool snapshots_uncommitted(const struct rule_step *s)
{
    uint64_t index = s->r->rare->snapshot.index;
    bool is_sent = rules__receives(s, SIM_MESSAGE_INSTALL_REQUEST) &&
                   s->input->message.place.index == index;
    return !is_sent && !s->machine->traits.exempt.late_outputs &&
           exceeds_commit(s, index);
}

static bool snapshot_falls(const struct rule_step *s)
{
    struct sim_position position = s->r->rare->snapshot;
    struct sim_position had = s->before->snapshot;
    return position.index > 0 && position.index < had.index &&
           rules__report(s->how, ", though it had one up to %s",
                         sim_phrase_entry(had).text) &&
           sim_show_entry(s->evidence, "the new snapshot ends with",
                          position) &&
           sim_show_entry(s->evidence, "the one that it had", had);
}

/* Returns whether the node keeps its log for a received snapshot whose last
 * entry has the same index there, but another term. */
static bool installs_by_index(const struct rule_step *s)
{
    if (!rules__receives(s, SIM_MESSAGE_INSTALL_REQUEST)) {
        return false;
    }
    struct sim_position position = s->input->message.place;
    if (s->input->message.term != s->after->hard_state.term ||
        s->after->commit_index < position.index ||
        sim_log_tree_ancestor(s->rec->tree, s->r->tip, position.index) ==
            SIM_NO_TIP ||
        sim_rec_has_entry(s->rec, s->r->tip, position)) {
        return false;
    }
    return rules__report(
               s->how,
               ", though the snapshot from %u ends with %s, and its own log "
               "has %s",
               s->input->from, sim_phrase_entry(position).text,
               sim_phrase_entry_at(s->rec->tree, s->r->tip, position.index)
                   .text) &&
           sim_show_entry_at(s->evidence, "it keeps", s->rec->tree, s->r->tip,
                             position.index) &&
           sim_show_entry(s->evidence, "the snapshot ends with", position);
}

/* Returns whether the entries after `from` up to `to` have no commands. A
 * snapshot that ends at `to` then holds the state at `from`. */
SIM_RARE static bool have_no_commands(const struct rule_step *s, uint64_t from,
                                      uint64_t to)
{
    const struct sim_log_tree *tree = s->rec->tree;
    for (; s->machine->traits.exempt.skipped_entries && to > from; to--) {
        sim_tip tip = sim_log_tree_ancestor(tree, s->r->tip, to);
        if (tip == SIM_NO_TIP ||
            sim_log_tree_entry(tree, tip).kind != SIM_ENTRY_INTERNAL) {
            return false;
        }
    }
    return to == from;
}

static bool begins_with_other_state(const struct rule_step *s)
{
    uint64_t had = s->before->snapshot.index;
    if (s->r->input != SIM_INPUT_START ||
        have_no_commands(s, s->r->rare->restored.index, had) ||
        s->r->exempt.ended) {
        return false;
    }
    sim_show_index(s->evidence, "it starts from the state at",
                   s->r->rare->restored.index);
    sim_show_index(s->evidence, "its snapshot ends at", had);
    /* In the other cases, the line of the step already says this. */
    if (s->r->rare->restored.index == 0 || had == 0) {
        sim_text_add(s->how, ", though its snapshot ends at %" PRIu64, had);
    }
    return true;
}

/* A fast filter: false if the step cannot break a safety rule of this file. */
static bool may_violate(const struct rule_step *s)
{
    return s->after->commit_index != s->before->commit_index ||
           s->after->commit_index > s->after->last.index ||
           s->r->n_applied > 0 || s->r->rare->snapshot.index > 0 ||
           s->r->input == SIM_INPUT_START ||
           rules__receives(s, SIM_MESSAGE_INSTALL_REQUEST);
}

static const struct sim_rule rules[] = {
    {"commit_never_falls", SIM_SAFETY, REC_FACT_COMMIT,
     "A server's commit index increases monotonically (paper, Figure 2).",
     .fault = "lowers its commit index", .step = commit_falls,
     .off_with = SIM_OFF_HIDES_COMMIT},
    {"snapshot_by_term", SIM_SAFETY, REC_FACT_COMMIT,
     "A server that receives a snapshot keeps its log only if the log has the "
     "snapshot's last entry, with the same index and term (dissertation, 5.3).",
     .fault = "keeps a log that conflicts with a snapshot",
     .step = installs_by_index, .trusts_position = true,
     .off_with = SIM_OFF_NO_MESSAGE_READ | SIM_OFF_LATE_REACTIONS},
    {"snapshot_never_falls", SIM_SAFETY, REC_FACT_SNAPSHOT,
     "A snapshot replaces only one with a smaller index (paper, Figure 13).",
     .fault = "goes back to an older snapshot", .refused = snapshot_falls},
    {"begins_with_snapshot", SIM_SAFETY, REC_FACT_SNAPSHOT,
     "A server that starts restores the state of its snapshot and applies its "
     "log from there on (dissertation, 5.1).",
     .fault = "does not start from its snapshot",
     .step = begins_with_other_state},
    {"commit_within_request", SIM_SAFETY, REC_FACT_COMMIT,
     "A follower sets its commit index to the leader's, but not beyond the "
     "last entry that the leader's request covers (paper, Figure 2).",
     .fault = "commits more than the leader's request covers",
     .step = commits_beyond_request, .trusts_position = true,
     .by_states = rules__commits_without_leader,
     .off_with = SIM_OFF_LATE_COMMITS | SIM_OFF_ONLY_STATES},
    {"majority_commits", SIM_SAFETY, REC_FACT_COMMIT,
     "A leader commits an entry once it is stored on a majority of the voters "
     "(paper, 5.3), and during joint consensus also on a majority of the old "
     "voters (dissertation, 4.3).",
     .fault = "commits without a majority", .step = commits_by_minority,
     .counts_majority = true,
     .off_with = SIM_OFF_MEMBERS_AT_COMMIT | SIM_OFF_LATE_COMMITS},
    {"own_term_commits", SIM_SAFETY, REC_FACT_COMMIT,
     "A leader commits by counting replicas only an entry of its own term; "
     "earlier entries are committed with it (paper, 5.4.2).",
     .fault = "commits an older term's entry by counting replicas",
     .step = commits_old_term, .off_with = SIM_OFF_LATE_COMMITS},
    {"applies_committed", SIM_SAFETY, REC_FACT_APPLY,
     "A server applies an entry only once it is committed (paper, 5.3).",
     .fault = "applies an entry beyond its commit index",
     .step = applies_uncommitted, .off_with = SIM_OFF_HIDES_COMMIT},
    {"snapshot_of_applied", SIM_SAFETY, REC_FACT_SNAPSHOT,
     "A server's snapshot covers only entries that it has applied "
     "(dissertation, 5.1).",
     .fault = "takes a snapshot beyond its commit index",
     .step = snapshots_uncommitted, .by_states = rules__compacts_without_leader,
     .off_with = SIM_OFF_LATE_REACTIONS},
    {"snapshot_is_replay", SIM_SAFETY, REC_FACT_SNAPSHOT,
     "A snapshot is the state, with members and sessions, that results from "
     "the committed log up to its position (dissertation, 5.1).",
     .fault = "has a snapshot that differs from the log",
     .checks = {{SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_MEMBERS,
                 ", though that has other members than the log gives"},
                {SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_STATE,
                 ", though that has another state than the log gives"},
                {SIM_CHECK_RESTORED_DIFFERENT_STATE,
                 ", though that is another state than the log gives"}},
     .off_with = SIM_OFF_HIDES_IMAGES},
    {"sessions_are_replicated", SIM_SAFETY, REC_FACT_APPLY,
     "Each server keeps the sessions and their latest numbers as part of the "
     "replicated state, also as a follower and across snapshots, so all "
     "servers agree on whether a command was applied before (dissertation, "
     "6.3).",
     .fault = "disagrees about the clients' sessions",
     .checks = {{SIM_CHECK_CLOSED_UNKNOWN_SESSION,
                 ", though there is no such session"},
                {SIM_CHECK_CLOSED_DIFFERENT_SESSION,
                 ", though another session was used least recently"},
                {SIM_CHECK_WRONG_COMMAND_STATUS,
                 ", though the log says otherwise of a command"}}},
};

const struct sim_rule_group rules__commit = {
    "Commits and snapshots", rules, sizeof rules / sizeof *rules, may_violate};
