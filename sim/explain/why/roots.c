/* Adds to `walk` the roots of a violated property: the steps that contradict
 * each other, or else only the violating step. A `record` is a step's index in
 * the recorded run. */
#include "sim/checks/model/log_tree.h"
#include "sim/checks/safety/evidence.h"
#include "sim/explain/why/internal.h"

/* Returns the node's record of the violation's step, or its last record by then
 * if that step was not its own. */
static uint32_t step_of(const struct sim_recorder *rec,
                        const struct sim_violation *violation, uint32_t node)
{
    uint32_t found = REC_NONE;
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->step > violation->step) {
            break;
        }
        if (r->node != node || r->kind == REC_DURABLE || r->kind == REC_EVENT) {
            continue;
        }
        found = at;
        if (r->kind == REC_STEP && r->step == violation->step &&
            r->time_us == violation->time_us) {
            break;
        }
    }
    return found;
}

/* --- elections and votes -------------------------------------------------- */

static void explain_election_safety(struct why_walk *walk, uint32_t record,
                                    uint32_t first, uint32_t second)
{
    const struct sim_recorder *rec = walk->rec;
    uint64_t term = sim_rec_get(rec, record)->view.hard_state.term;
    if (rec->machines[first].traits.hides_role) {
        why__find_claims(walk, second);
        return;
    }
    why__depend_on(walk, 0, REC_FACT_ROLE,
                   sim_rec_find_election(rec, first, term, record));
    why__depend_on(walk, 0, REC_FACT_ROLE,
                   sim_rec_find_election(rec, second, term, record));
}

/* Returns a message that left the node in the violation's step: the first that
 * breaks a rule, or else the last to the other node. Returns REC_NONE if there
 * is neither. */
static uint32_t message_of(const struct sim_recorder *rec,
                           const struct sim_violation *violation)
{
    uint32_t found = REC_NONE;
    uint32_t last = REC_NONE;
    for (uint32_t i = (uint32_t)rec->n_messages; i > 0; i--) {
        const struct rec_message *sent = &rec->messages[i - 1];
        if (sent->from != violation->nodes[0] || sent->left_us == SIM_NEVER ||
            sent->left_step != violation->step) {
            continue;
        }
        if (sim_rules_check_message(rec, i - 1, NULL) != NULL) {
            found = i - 1;
        }
        if (last == REC_NONE && violation->n_nodes > 1 &&
            sent->to == violation->nodes[1]) {
            last = i - 1;
        }
    }
    return found != REC_NONE ? found : last;
}

static void explain_early_message(struct why_walk *walk, uint32_t record,
                                  const struct sim_violation *violation)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t sent = message_of(rec, violation);
    if (sent == REC_NONE) {
        why__depend_on_step(walk, 0, record);
        return;
    }
    why__depend_on_message(walk, 0, sent);
    why__depend_on_step(walk, 1, rec->messages[sent].made);
}

/* Adds the node's latest known vote, in memory or in a message, and the earlier
 * ones in that term. */
static void explain_one_vote(struct why_walk *walk, uint32_t record,
                             const struct sim_violation *violation)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t node = sim_rec_get(rec, record)->node;
    uint64_t term = sim_rec_get(rec, record)->view.hard_state.term;
    uint32_t vote = sim_rec_find_vote(rec, node, term, SIM_NONE, record);
    uint32_t sent = message_of(rec, violation);
    why__depend_on_step(walk, 0, record);
    why__depend_on_message(walk, 0, sent);
    for (int i = 0; i < 4 && vote != REC_NONE; i++) {
        why__depend_on_vote(walk, 0, vote);
        uint32_t before = sim_rec_get(rec, vote)->before;
        vote = before == REC_NONE
                   ? REC_NONE
                   : sim_rec_find_vote(rec, node, term, SIM_NONE, before);
    }
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        if (sim_rec_view_before(rec, at).hard_state.term != term) {
            break;
        }
        struct sim_view before = sim_rec_view_before(rec, at);
        if (before.hard_state.vote != SIM_NONE &&
            sim_rec_get(rec, at)->kind == REC_STEP &&
            before.hard_state.vote !=
                sim_rec_get(rec, at)->view.hard_state.vote) {
            why__depend_on(walk, 0, REC_FACT_VIOLATION, at);
        }
    }
}

/* Adds the restart of a node with less than it promised. If a vote is
 * missing, it may have dropped that long before the crash. */
static void explain_restart(struct why_walk *walk, uint32_t start)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, start);
    uint32_t vote = sim_rec_find_vote(rec, r->node, r->view.hard_state.term,
                                      SIM_NONE, start);
    why__depend_on_step(walk, 0, start);
    why__depend_on(walk, 0, REC_FACT_CRASH, r->before);
    if (vote == REC_NONE || r->view.hard_state.vote != SIM_NONE) {
        return;
    }
    why__depend_on_vote(walk, 0, vote);
    for (uint32_t at = r->before; at != REC_NONE && at > vote;
         at = sim_rec_get(rec, at)->before) {
        if (sim_rec_get(rec, at)->kind == REC_STEP &&
            sim_rec_get(rec, at)->view.hard_state.vote == SIM_NONE &&
            sim_rec_view_before(rec, at).hard_state.vote != SIM_NONE) {
            why__depend_on(walk, 0, REC_FACT_VIOLATION, at);
        }
    }
}

/* --- logs ----------------------------------------------------------------- */

/* Returns the node's first commit that reaches `index` and has an entry that
 * `tip` lacks, or REC_NONE. */
static uint32_t commit_without(const struct sim_recorder *rec, uint32_t node,
                               uint32_t record, sim_tip tip, uint64_t index)
{
    uint32_t found = REC_NONE;
    SIM_REC_FOR_EACH_BACK (at, rec, sim_rec_at(rec, node, record)) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->view.commit_index >= index &&
            r->view.commit_index > sim_rec_view_before(rec, at).commit_index &&
            !sim_log_tree_contains(rec->tree, tip,
                                   sim_rec_commit_tip(rec, at))) {
            found = at;
        }
    }
    return found;
}

/* Adds the node's commit of the entry at `index`, which the leader elected in
 * `record` lacks. The first commit that it lacks matters only if it was wrong.
 */
static void explain_missed_commit(struct why_walk *walk, uint32_t record,
                                  uint32_t node, uint64_t index)
{
    const struct sim_recorder *rec = walk->rec;
    sim_tip log = sim_rec_tip_before(rec, record);
    uint32_t first = commit_without(rec, node, record, log, 0);
    uint32_t named = commit_without(rec, node, record, log, index);
    why__depend_on(walk, 0, REC_FACT_COMMIT, named);
    if (first != REC_NONE &&
        (named == REC_NONE ||
         sim_rules_check_record(rec, first, NULL) != NULL)) {
        why__depend_on(walk, 0, REC_FACT_COMMIT, first);
    }
}

static void explain_completeness(struct why_walk *walk, uint32_t record,
                                 uint32_t other, uint64_t index)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    bool elected = r->view.role == SIM_LEADER &&
                   sim_rec_find_election(rec, r->node, r->view.hard_state.term,
                                         record) == record;
    why__depend_on_step(walk, 0, record);
    if (elected) {
        explain_missed_commit(walk, record, other, index);
        return;
    }
    sim_tip committed = sim_rec_commit_tip(rec, record);
    SIM_REC_FOR_EACH_BACK (at, rec, sim_rec_at(rec, other, record)) {
        const struct rec_record *led = sim_rec_get(rec, at);
        if (led->view.role == SIM_LEADER &&
            sim_rec_find_election(rec, other, led->view.hard_state.term, at) ==
                at &&
            !sim_log_tree_contains(rec->tree, led->tip, committed)) {
            why__depend_on(walk, 0, REC_FACT_ROLE, at);
            return;
        }
    }
}

/* Adds the first commit of any node that conflicts with this node's log. */
static void explain_state_machines(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_tip own_commit = sim_rec_commit_tip(rec, record);
    why__depend_on_step(walk, 0, record);
    for (uint32_t at = 0; at < record; at++) {
        const struct rec_record *other = sim_rec_get(rec, at);
        if (other->kind != REC_STEP || other->node == r->node ||
            other->view.commit_index <=
                sim_rec_view_before(rec, at).commit_index) {
            continue;
        }
        sim_tip committed = sim_rec_commit_tip(rec, at);
        if (!sim_log_tree_contains(rec->tree, own_commit, committed) &&
            !sim_log_tree_contains(rec->tree, committed, own_commit)) {
            why__depend_on(walk, 0, REC_FACT_COMMIT, at);
            why__depend_on_commit(walk, 0, r->view.commit_index, record);
            why__depend_on_entry(walk, 1, r->node, own_commit, record);
            return;
        }
    }
}

static void explain_log_matching(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    why__depend_on_step(walk, 0, record);
    for (sim_tip tip = r->tip; tip != SIM_ROOT;
         tip = sim_log_tree_parent(rec->tree, tip)) {
        sim_tip twin = sim_log_tree_twin(rec->tree, tip);
        if (twin != SIM_NO_TIP) {
            uint32_t at = sim_rec_first_with(rec, twin);
            if (at != REC_NONE) {
                why__depend_on_entry(walk, 0, sim_rec_get(rec, at)->node, twin,
                                     at);
            }
            sim_tip before = sim_log_tree_parent(rec->tree, tip);
            why__depend_on_entry(walk, 1, r->node, before, record);
            return;
        }
    }
}

/* Adds the step that dropped a committed entry, or committed on too few
 * disks. */
static void explain_quorum(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    bool committed =
        r->view.commit_index > sim_rec_view_before(rec, record).commit_index;
    why__depend_on_step(walk, 0, record);
    if (committed) {
        return;
    }
    /* The disk dropped it after the node's last step, perhaps long after. */
    uint32_t end = (uint32_t)rec->n_records;
    uint32_t commit = REC_NONE;
    for (uint32_t at = 0; at < end; at++) {
        const struct rec_record *other = sim_rec_get(rec, at);
        if (other->kind == REC_STEP &&
            other->view.commit_index >
                sim_rec_view_before(rec, at).commit_index &&
            (commit == REC_NONE ||
             other->view.commit_index >
                 sim_rec_get(rec, commit)->view.commit_index)) {
            commit = at;
        }
    }
    if (commit != REC_NONE) {
        why__depend_on(walk, 1, REC_FACT_COMMIT, commit);
        uint32_t lost = sim_rec_find_deletion(
            rec, r->node, sim_rec_commit_tip(rec, commit), end - 1);
        if (lost != REC_NONE) {
            why__depend_on_step(walk, 0, lost);
        }
    }
}

static void explain_members(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_tip latest = sim_log_tree_configuration(rec->tree, r->tip);
    why__depend_on_step(walk, 0, record);
    why__depend_on_entry(walk, 1, r->node, latest, record);
    if (latest != SIM_ROOT) {
        why__depend_on_entry(
            walk, 1, r->node,
            sim_log_tree_configuration(rec->tree,
                                       sim_log_tree_parent(rec->tree, latest)),
            record);
    }
    why__depend_on(
        walk, 1, REC_FACT_ROLE,
        sim_rec_find_election(rec, r->node, r->view.hard_state.term, record));
    sim_tip before =
        sim_log_tree_configuration(rec->tree, sim_rec_tip_before(rec, record));
    why__depend_on_entry(walk, 1, r->node, before, record);
}

/* Adds where a term or a commit index was higher before. */
static void explain_decrease(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    uint64_t commit = sim_rec_view_before(rec, record).commit_index;
    why__depend_on_step(walk, 0, record);
    uint32_t start = r->kind == REC_START ? record : r->before;
    if (start != REC_NONE && sim_rec_get(rec, start)->kind == REC_START) {
        why__depend_on(walk, 0, REC_FACT_START, start);
        why__depend_on(walk, 1, REC_FACT_CRASH,
                       sim_rec_get(rec, start)->before);
    }
    if (commit > r->view.commit_index && r->before != REC_NONE) {
        why__depend_on(walk, 1, REC_FACT_COMMIT,
                       sim_rec_find_commit(rec, r->node, commit, r->before));
    }
}

/* Adds the pre-vote that the node granted before it refused the vote. */
static void explain_pre_vote(struct why_walk *walk, uint32_t record,
                             uint32_t candidate)
{
    SIM_REC_FOR_EACH_BACK (at, walk->rec, record) {
        const struct rec_message *sent =
            sim_rec_first_sent(walk->rec, at, SIM_MESSAGE_PRE_VOTE_RESPONSE);
        if (sent != NULL && sent->to == candidate) {
            why__depend_on_step(walk, 0, at);
            return;
        }
    }
}

void why__find_roots(struct why_walk *walk,
                     const struct sim_violation *violation,
                     const struct sim_evidence *evidence)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t a = violation->n_nodes > 0 ? violation->nodes[0] : SIM_NONE;
    uint32_t b = violation->n_nodes > 1 ? violation->nodes[1] : a;
    uint32_t record = a == SIM_NONE ? REC_NONE : step_of(rec, violation, a);
    if (violation->property == SIM_CLIENT_PROGRAMS ||
        rec->check == SIM_CHECK_PRINTED_HISTORY) {
        why__find_last_events(walk);
    } else if (violation->property == SIM_LINEARIZABILITY) {
        why__find_operations(walk);
    } else if (violation->property == SIM_PROGRESS) {
        why__find_end(walk);
    }
    if (record == REC_NONE) {
        return;
    }
    if (rec->check == SIM_CHECK_PRE_VOTE_MISLEADS) {
        explain_pre_vote(walk, record, b);
    } else if (rec->check == SIM_CHECK_SNAPSHOT_HAS_WRONG_TERM) {
        why__depend_on_step(walk, 0, record);
    }
    switch (violation->property) {
    case SIM_ELECTION_SAFETY:
        explain_election_safety(walk, step_of(rec, violation, b), a, b);
        break;
    case SIM_ONE_VOTE_PER_TERM:
        explain_one_vote(walk, record, violation);
        break;
    case SIM_DURABLE_BEFORE_ACKNOWLEDGED:
        if (sim_rec_get(rec, record)->kind == REC_START &&
            message_of(rec, violation) == REC_NONE) {
            explain_restart(walk, record);
        } else {
            explain_early_message(walk, record, violation);
        }
        break;
    case SIM_LEADER_COMPLETENESS:
        explain_completeness(walk, record, b, sim_evidence_index(evidence));
        break;
    case SIM_STATE_MACHINE_SAFETY:
        explain_state_machines(walk, record);
        break;
    case SIM_LOG_MATCHING:
        explain_log_matching(walk, record);
        break;
    case SIM_COMMITTED_ON_QUORUM:
        explain_quorum(walk, record);
        break;
    case SIM_LEADER_APPEND_ONLY:
    case SIM_ONE_CHANGE_AT_A_TIME:
    case SIM_CONFIGURATION_MATCHES_LOG:
        explain_members(walk, record);
        break;
    case SIM_SNAPSHOT_OF_COMMITTED:
    case SIM_SNAPSHOT_EQUALS_REPLAY:
    case SIM_EXACTLY_ONCE:
        why__find_applied(walk, record);
        break;
    case SIM_MONOTONIC_TERM:
    case SIM_MONOTONIC_COMMIT:
        explain_decrease(walk, record);
        break;
    case SIM_LINEARIZABILITY:
    case SIM_PROGRESS:
        break;
    default: /* The property has no explanation of its own. */
        why__depend_on_step(walk, 0, record);
        break;
    }
}
