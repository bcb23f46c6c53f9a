/* Explains a failure by adding the causes of a fact, such as a vote, to `walk`.
 * A `record` is the index of a recorded step, start or crash. A `gap` is a
 * cause's distance from the fact: 1 is nearly part of it, 3 or more is
 * background. explain_X() adds the causes of an X. */
#include <string.h>

#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "sim/explain/why/internal.h"

/* Adds the step in which the node got its latest configuration. */
static void depend_on_members(struct why_walk *walk, uint32_t gap,
                              uint32_t node, sim_tip tip, uint32_t record)
{
    why__depend_on_entry(walk, gap, node,
                         sim_log_tree_configuration(walk->rec->tree, tip),
                         record);
}

static void explain_votes(struct why_walk *walk, uint32_t record, uint32_t gap)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    uint64_t term = r->view.hard_state.term;
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        if (sim_rec_view_before(rec, at).hard_state.term != term) {
            break;
        }
        const struct rec_message *sent = sim_rec_input(rec, at);
        uint64_t voted_in = sim_rec_term_of_vote(rec, sent);
        if (voted_in > 0) {
            why__depend_on(walk, gap, REC_FACT_VOTE,
                           sim_rec_find_vote(rec, sent->from, voted_in, r->node,
                                             sent->made));
        }
    }
}

static void explain_role(struct why_walk *walk, const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    uint64_t term = r->view.hard_state.term;
    const struct rec_message *sent = sim_rec_input(rec, fact->record);
    bool near = fact->cost == 0 || fact->breaks_rule;
    uint32_t first;
    uint32_t again = fact->breaks_rule
                         ? sim_rec_find_repeated_vote(rec, fact->record, &first)
                         : REC_NONE;
    if (again != REC_NONE) {
        why__depend_on(walk, 1, REC_FACT_VIOLATION, first);
        why__depend_on(walk, 1, REC_FACT_VIOLATION, again);
    }
    switch (r->view.role) {
    case SIM_LEADER:
        why__depend_on(walk, near ? 1 : 2, REC_FACT_ROLE,
                       sim_rec_find_campaign(rec, r->node, term, fact->record));
        explain_votes(walk, fact->record, near ? 1 : 3);
        depend_on_members(walk, fact->breaks_rule ? 1 : 4, r->node,
                          sim_rec_tip_before(rec, fact->record), fact->record);
        break;
    case SIM_CANDIDATE:
        if (sent != NULL && sent->message.kind == SIM_MESSAGE_TIMEOUT_NOW) {
            why__depend_on_message(walk, 1, r->received);
        }
        why__depend_on_entry(walk, 4, r->node,
                             sim_rec_tip_before(rec, fact->record),
                             fact->record);
        break;
    case SIM_FOLLOWER:
    case SIM_PRE_CANDIDATE:
        break;
    }
}

static void explain_vote(struct why_walk *walk, const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    uint64_t term = r->view.hard_state.term;
    if (sim_rules_is_misstated(rec, sim_rec_input(rec, fact->record))) {
        why__depend_on_message(walk, 0, r->received);
    }
    if (r->before != REC_NONE) {
        why__depend_on_vote(
            walk, 0,
            sim_rec_find_vote(rec, r->node, term, SIM_NONE, r->before));
    }
    why__depend_on(walk, 1, REC_FACT_ROLE,
                   sim_rec_find_campaign(rec, r->view.hard_state.vote, term,
                                         fact->record));
    why__depend_on_entry(walk, fact->breaks_rule ? 1 : 4, r->node,
                         sim_rec_tip_before(rec, fact->record), fact->record);
}

static void explain_log(struct why_walk *walk, const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    const struct rec_message *sent = sim_rec_input(rec, fact->record);
    sim_tip entry = fact->entry == SIM_NO_TIP ? r->tip : fact->entry;
    uint64_t term = r->view.hard_state.term;
    if (r->view.role == SIM_LEADER) {
        why__depend_on(walk, 2, REC_FACT_ROLE,
                       sim_rec_find_election(rec, r->node, term, fact->record));
        return;
    }
    if (sent == NULL) {
        return;
    }
    if (rules__is_misplaced(rec, sent)) {
        why__depend_on_message(walk, 0, r->received);
    }
    why__depend_on_entry(walk, 1, sent->from, entry, sent->made);
    why__depend_on(
        walk, 2, REC_FACT_ROLE,
        sim_rec_find_election(rec, sent->from, sent->message.term, sent->made));
    if (fact->breaks_rule) {
        why__depend_on_entry(walk, 1, r->node,
                             sim_rec_tip_before(rec, fact->record), r->before);
    }
}

/* Adds the acknowledgements of that index that promised too much. */
static void explain_acknowledgements(struct why_walk *walk, uint32_t record,
                                     uint64_t index)
{
    const struct sim_recorder *rec = walk->rec;
    uint64_t term = sim_rec_get(rec, record)->view.hard_state.term;
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_record *step = sim_rec_get(rec, at);
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (step->view.hard_state.term != term || !sim_rec_leads(rec, at)) {
            break;
        }
        if (sent != NULL && sent->message.granted &&
            sent->message.match_index >= index &&
            sim_rules_check_message(rec, step->received, NULL) != NULL) {
            why__depend_on_message(walk, 1, step->received);
        }
    }
}

/* Adds the acknowledgements of older terms that the leader may have counted in
 * place of those that it lacks. */
static void explain_old_acknowledgements(struct why_walk *walk, uint32_t record,
                                         const struct sim_set *acknowledged)
{
    const struct sim_recorder *rec = walk->rec;
    for (uint32_t node = 1; node <= rec->n; node++) {
        uint32_t at = sim_rec_find_old_acknowledgement(rec, record, node);
        if (at != REC_NONE && !sim_set_has(acknowledged, node)) {
            why__depend_on_message(walk, 1, sim_rec_get(rec, at)->received);
            why__depend_on(walk, 1, REC_FACT_VIOLATION, at);
        }
    }
}

/* Adds how the node lost, or never stored, an entry that it acknowledged and
 * that its disk does not have. */
static void depend_on_loss(struct why_walk *walk, uint32_t node, sim_tip entry,
                           uint32_t record)
{
    uint32_t lost = sim_rec_find_deletion(walk->rec, node, entry, record);
    if (lost != REC_NONE) {
        why__depend_on_step(walk, 1, lost);
    }
    why__depend_on_entry(walk, 2, node, entry, record);
}

static void explain_leaders_commit(struct why_walk *walk, uint32_t record,
                                   uint32_t gap, bool breaks_rule)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_tip entry = sim_rec_commit_tip(rec, record);
    struct sim_set set =
        sim_rec_acknowledged(rec, record, r->view.commit_index);
    SIM_SET_FOR_EACH (node, &set) {
        const struct rec_record *disk = sim_rec_disk(rec, node, record);
        if (sim_log_tree_contains(rec->tree, disk->tip, entry)) {
            why__depend_on_entry(walk, node == r->node ? 1 : gap, node, entry,
                                 record);
        } else {
            depend_on_loss(walk, node, entry, record);
        }
    }
    explain_acknowledgements(walk, record, r->view.commit_index);
    if (breaks_rule || record == rec->failed_record) {
        explain_old_acknowledgements(walk, record, &set);
    }
    why__depend_on(
        walk, 1, REC_FACT_ROLE,
        sim_rec_find_election(rec, r->node, r->view.hard_state.term, record));
    depend_on_members(walk, breaks_rule ? 1 : 4, r->node,
                      sim_rec_quorum_tip(rec, record), record);
}

static void explain_commit(struct why_walk *walk, const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    uint32_t record = fact->record;
    if (sim_rec_leads(rec, record)) {
        explain_leaders_commit(walk, record, fact->cost <= 1 ? 1 : 3,
                               fact->breaks_rule);
        return;
    }
    why__depend_on_entry(walk, 1, r->node, sim_rec_commit_tip(rec, record),
                         record);
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent == NULL || sent->message.commit_index < r->view.commit_index) {
            continue;
        }
        why__depend_on(walk, 2, REC_FACT_COMMIT,
                       sim_rec_find_commit(rec, sent->from,
                                           r->view.commit_index, sent->made));
        return;
    }
}

static void explain_apply(struct why_walk *walk, const struct why_fact *fact)
{
    const struct rec_record *r = sim_rec_get(walk->rec, fact->record);
    uint64_t last = r->applied_from + r->n_applied - 1;
    why__depend_on_commit(walk, 1, last, fact->record);
}

static uint32_t find_snapshot_step(const struct sim_recorder *rec,
                                   uint32_t node, uint64_t index,
                                   uint32_t record)
{
    SIM_REC_FOR_EACH_BACK (at, rec, sim_rec_at(rec, node, record)) {
        if (sim_rec_get(rec, at)->rare->snapshot.index == index) {
            return at;
        }
    }
    return REC_NONE;
}

static void explain_snapshot(struct why_walk *walk, const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, fact->record);
    const struct rec_message *sent = sim_rec_input(rec, fact->record);
    uint64_t index = r->rare->snapshot.index > 0 ? r->rare->snapshot.index
                                                 : r->rare->restored.index;
    uint64_t had = sim_rec_view_before(rec, fact->record).snapshot.index;
    if (fact->breaks_rule && index < had) {
        why__depend_on(walk, 1, REC_FACT_SNAPSHOT,
                       find_snapshot_step(rec, r->node, had, r->before));
    }
    if (sent != NULL) {
        why__depend_on(walk, 1, REC_FACT_SNAPSHOT,
                       find_snapshot_step(rec, sent->from, index, sent->made));
        why__depend_on(walk, 2, REC_FACT_ROLE,
                       sim_rec_find_election(rec, sent->from,
                                             sent->message.term, sent->made));
    } else if (r->input == SIM_INPUT_START && r->before != REC_NONE) {
        why__depend_on(walk, 1, REC_FACT_START, r->before);
        why__depend_on(walk, 2, REC_FACT_SNAPSHOT,
                       find_snapshot_step(rec, r->node, index, r->before));
    } else if (r->input != SIM_INPUT_SNAPSHOT) {
        why__depend_on(walk, 1, REC_FACT_SNAPSHOT,
                       find_snapshot_step(rec, r->node, index, r->before));
    } else {
        why__depend_on_commit(walk, 3, index, fact->record);
    }
}

static void explain_message(struct why_walk *walk, const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_message *sent = &rec->messages[fact->number];
    const struct rec_record *made = sim_rec_get(rec, sent->made);
    if (sent->message.granted && sent->message.match_index > 0) {
        why__depend_on_entry(walk, 1, sent->from,
                             sim_log_tree_ancestor(rec->tree, made->tip,
                                                   sent->message.match_index),
                             sent->made);
        why__depend_on(walk, 1, REC_FACT_ROLE,
                       sim_rec_find_election(rec, sent->to, sent->message.term,
                                             sent->left));
    }
    if (sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
        sent->message.granted) {
        why__depend_on(walk, 1, REC_FACT_VOTE,
                       sim_rec_find_vote(rec, sent->from, sent->message.term,
                                         sent->to, sent->made));
    }
    if (sent->message.kind == SIM_MESSAGE_VOTE_REQUEST) {
        why__depend_on(walk, 1, REC_FACT_ROLE,
                       sim_rec_find_campaign(rec, sent->from,
                                             sent->message.term, sent->made));
    }
    why__depend_on(
        walk, 2, REC_FACT_ROLE,
        sim_rec_find_election(rec, sent->from, sent->message.term, sent->made));
}

/* Adds the first step that broke a rule in the role and term in which the node
 * stays, such as one that should have ended them. */
static void explain_state(struct why_walk *walk, const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t last = sim_rec_at(rec, fact->number, fact->record);
    const struct sim_view *end = &sim_rec_get(rec, last)->view;
    uint32_t found = REC_NONE;
    const struct sim_rule *rule = NULL;
    for (uint32_t at = last;
         at != REC_NONE && sim_rec_has_role(&sim_rec_get(rec, at)->view,
                                            end->role, end->hard_state.term);
         at = sim_rec_get(rec, at)->before) {
        const struct sim_rule *broken = sim_rules_check_record(rec, at, NULL);
        if (broken != NULL) {
            found = at;
            rule = broken;
        }
    }
    if (found == REC_NONE) {
        return;
    }
    if (rule->fact_kind == REC_FACT_VIOLATION) {
        why__depend_on(walk, 1, REC_FACT_VIOLATION, found);
    } else {
        why__depend_on_step(walk, 1, found);
    }
}

/* Adds the last message from one node to another whose outcome is known. */
static void depend_on_last_message(struct why_walk *walk, uint32_t from,
                                   uint32_t to, uint32_t record)
{
    for (uint32_t i = sim_rec_sent_from(walk->rec, record); i-- > 0;) {
        const struct rec_message *sent = &walk->rec->messages[i];
        if (sent->from == from && sent->to == to &&
            sent->left_us != SIM_NEVER && sent->outcome != REC_IN_FLIGHT) {
            why__depend_on_message(walk, 1, i);
            return;
        }
    }
}

/* Adds why a leader is without a majority: its members, the last answer that
 * completed one, the last of each node that has answered since, and what became
 * of the other voters. */
static void explain_unheard(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_set heard;
    uint32_t since = sim_rec_last_majority(rec, record, &heard);
    struct sim_set named = {{0}};
    why__depend_on(
        walk, 2, REC_FACT_ROLE,
        sim_rec_find_election(rec, r->node, r->view.hard_state.term, record));
    depend_on_members(walk, 1, r->node, r->tip, record);
    for (uint32_t at = record; at != REC_NONE && at >= since;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL && !sim_set_has(&named, sent->from)) {
            sim_set_add(&named, sent->from);
            why__depend_on_message(walk, 1, sim_rec_get(rec, at)->received);
        }
    }
    const struct sim_configuration *members = sim_rec_members_of(rec, record);
    struct sim_set silent =
        sim_set_union(&members->voters, &members->old_voters);
    silent = sim_set_without(&silent, &heard);
    SIM_SET_FOR_EACH (node, &silent) {
        depend_on_last_message(walk, r->node, node, record);
        if (record == rec->failed_record) {
            why__depend_on_number(walk, 1, REC_FACT_STATE,
                                  (uint32_t)rec->n_records, node);
        }
    }
}

/* Returns the start that follows a crash, or REC_NONE. */
static uint32_t next_start(const struct sim_recorder *rec, uint32_t crash)
{
    for (uint32_t at = crash + 1; at < rec->n_records; at++) {
        if (sim_rec_get(rec, at)->before == crash &&
            sim_rec_get(rec, at)->kind == REC_START) {
            return at;
        }
    }
    return REC_NONE;
}

/* Adds the leader's request that a step or its answer follows, if either of
 * them breaks a rule. */
static void depend_on_request(struct why_walk *walk,
                              const struct why_fact *fact)
{
    const struct sim_recorder *rec = walk->rec;
    uint32_t record = fact->kind == REC_FACT_MESSAGE
                          ? rec->messages[fact->number].made
                          : fact->record;
    const struct rec_message *sent = sim_rec_input(rec, record);
    uint32_t number = sim_rec_get(rec, record)->received;
    if (sent != NULL && sim_rec_is_replication(&sent->message) &&
        (fact->breaks_rule ||
         sim_rules_check_message(rec, number, NULL) != NULL)) {
        why__depend_on_message(walk, 1, number);
    }
}

void why__find_causes(struct why_walk *walk, const struct why_fact *fact)
{
    if (fact->kind == REC_FACT_LOG || fact->kind == REC_FACT_COMMIT ||
        fact->kind == REC_FACT_SNAPSHOT || fact->kind == REC_FACT_MESSAGE) {
        depend_on_request(walk, fact);
    }
    switch (fact->kind) {
    case REC_FACT_START:
        why__depend_on(walk, 1, REC_FACT_CRASH,
                       sim_rec_get(walk->rec, fact->record)->before);
        break;
    case REC_FACT_CRASH:
        why__depend_on(walk, 0, REC_FACT_START,
                       next_start(walk->rec, fact->record));
        break;
    case REC_FACT_ROLE:
        explain_role(walk, fact);
        break;
    case REC_FACT_VOTE:
        explain_vote(walk, fact);
        break;
    case REC_FACT_LOG:
        explain_log(walk, fact);
        break;
    case REC_FACT_COMMIT:
        explain_commit(walk, fact);
        break;
    case REC_FACT_APPLY:
        explain_apply(walk, fact);
        break;
    case REC_FACT_SNAPSHOT:
        explain_snapshot(walk, fact);
        break;
    case REC_FACT_READ_READY:
        why__causes_of_read_ready(walk, fact);
        break;
    case REC_FACT_MESSAGE:
        explain_message(walk, fact);
        break;
    case REC_FACT_STATE:
        if (fact->cost == 0) { /* The node is one of those that stall. */
            explain_state(walk, fact);
        }
        break;
    case REC_FACT_VIOLATION:
        if (fact->breaks_rule &&
            strcmp(why__rule_of(walk->rec, fact, NULL)->name,
                   "steps_down_unheard") == 0) {
            explain_unheard(walk, fact->record);
        }
        break;
    case REC_FACT_READ:
    case REC_FACT_RESULT:
    case REC_FACT_OPERATION:
    case REC_FACT_EVENT:
    case REC_FACT_KIND_COUNT:
        break;
    }
}
