/* Says which inputs the effects of a step may be due to.
 *
 * A step's effects need not answer its own input. A node may handle a message
 * some steps after it came, hold a reply back or repeat it, and any message
 * that raftsim cannot read may be a request or a reply. So a rule accuses a
 * node of an effect only if no earlier message accounts for it. These searches
 * walk back through the run, so a rule makes them last, when it has found a
 * breach. */
#include "sim/checks/model/log_tree.h"
#include "sim/checks/rules/internal.h"
#include "sim/explain/record/index.h"
#include "sim/node.h"

/* A message is taken to be handled within so many steps of its receiver. */
#define RECENT_STEPS 256u

/* --- entries -------------------------------------------------------------- */

/* Returns whether handling the message could bring the log from where it was
 * before the step to where it is now, or a part of that way. */
static bool leads_towards(const struct rule_step *s,
                          const struct rec_message *sent)
{
    const struct sim_log_tree *tree = s->rec->tree;
    const struct sim_message *message = &sent->message;
    sim_tip carried = sim_rec_get(s->rec, sent->made)->tip;
    if (sim_rec_is_replication(message)) {
        uint64_t end = message->place.index + message->n_entries;
        carried = sim_log_tree_ancestor(tree, carried, end);
        if (carried == SIM_NO_TIP) { /* Its sender has not shown them yet. */
            return sim_log_tree_position(tree, s->tip_before).index < end;
        }
    } else if (message->kind != SIM_MESSAGE_OTHER) {
        return false;
    }

    uint64_t shared = sim_log_tree_common(tree, carried, s->tip_before);
    bool has_conflict = !sim_log_tree_contains(tree, carried, s->tip_before) &&
                        !sim_log_tree_contains(tree, s->tip_before, carried);
    return sim_log_tree_common(tree, carried, s->r->tip) > shared ||
           (has_conflict && sim_log_tree_contains(tree, carried, s->r->tip));
}

/* Returns whether the node may have made the new entries itself, before the
 * step's request ended its term. */
static bool may_append_as_leader(const struct rule_step *s)
{
    const struct sim_log_tree *tree = s->rec->tree;
    uint64_t term = s->before->hard_state.term;
    uint64_t kept = sim_log_tree_common(tree, s->tip_before, s->r->tip);
    sim_tip first = sim_log_tree_ancestor(tree, s->r->tip, kept + 1);
    return s->before->role != SIM_FOLLOWER && first != SIM_NO_TIP &&
           term < s->after->hard_state.term &&
           sim_log_tree_position(tree, first).term == term &&
           sim_rec_first_with(s->rec, first) == s->record;
}

bool rules__may_store_earlier(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    if (!rules__may_lag(s)) {
        return false;
    }
    if (may_append_as_leader(s)) {
        return true;
    }

    uint32_t at = s->r->before;
    for (uint32_t i = 0;
         i < RECENT_STEPS && sim_rec_get(rec, at)->kind == REC_STEP; i++) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent != NULL && leads_towards(s, sent)) {
            return true;
        }
        at = sim_rec_get(rec, at)->before;
    }
    return false;
}

bool rules__acknowledges(const struct rule_step *s, uint64_t index)
{
    if (s->r->has_unshown_log) {
        return false;
    }
    bool has_bare_grant = false;
    bool has_other_reply = false;
    SIM_REC_FOR_EACH_SENT (i, s->rec, s->record) {
        const struct rec_message *sent = &s->rec->messages[i];
        const struct sim_message *reply = &sent->message;
        if (sent->to != s->input->from ||
            !sim_rec_may_be(sent, SIM_MESSAGE_APPEND_RESPONSE)) {
            continue;
        }
        bool grants = reply->granted && reply->term == s->input->message.term;
        if (grants && reply->match_index >= index) {
            return true;
        }
        has_bare_grant |= grants && reply->match_index == 0;
        has_other_reply |= !grants;
    }

    /* A grant without an index is about whichever request it answers. */
    return has_bare_grant && !has_other_reply && !rules__may_lag(s);
}

/* --- votes ---------------------------------------------------------------- */

static bool may_get_request(const struct rec_visit *visit)
{
    const struct rec_message *got = sim_rec_input(visit->rec, visit->record);
    return visit->r->kind == REC_START ||
           (got != NULL && got->from == visit->subject &&
            (sim_rec_may_be(got, SIM_MESSAGE_VOTE_REQUEST) ||
             sim_rec_may_be(got, SIM_MESSAGE_PRE_VOTE_REQUEST)));
}

uint32_t rules__find_question(const struct sim_recorder *rec,
                              const struct rec_message *grant, uint32_t record)
{
    bool is_vote = grant->message.kind == SIM_MESSAGE_VOTE_RESPONSE;
    enum sim_message_kind kind =
        is_vote ? SIM_MESSAGE_VOTE_REQUEST : SIM_MESSAGE_PRE_VOTE_REQUEST;
    uint64_t term = grant->message.term;
    /* A pre-vote is asked for from the term before. */
    uint32_t first = sim_rec_first_in_term(
        rec, grant->to, is_vote || term == 0 ? term : term - 1);
    for (uint32_t at = record;; at--) {
        at = sim_rec_last(rec, grant->from, at, may_get_request, grant->to);
        const struct rec_message *got = sim_rec_input(rec, at);
        if (got == NULL || at < first) {
            return REC_NONE;
        }
        if (got->message.kind == SIM_MESSAGE_OTHER
                ? got->made >= first
                : got->message.kind == kind && got->message.term >= term) {
            return at;
        }
    }
}

/* Returns whether the step at `record` may have sent the grant already. */
static bool may_send_grant(const struct sim_recorder *rec, uint32_t record,
                           const struct rec_message *grant)
{
    SIM_REC_FOR_EACH_SENT (i, rec, record) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->to == grant->to &&
            sim_rec_may_be(sent, grant->message.kind) &&
            (sent->message.granted ||
             sent->message.kind == SIM_MESSAGE_OTHER)) {
            return true;
        }
    }
    return false;
}

bool rules__may_answer(const struct rule_step *s,
                       const struct rec_message *grant, uint32_t asked)
{
    return rules__may_lag(s) || may_send_grant(s->rec, asked, grant);
}

bool rules__may_know_newer_term(const struct rule_step *s)
{
    uint64_t term = s->before->hard_state.term + 1;
    for (uint32_t node = 1; node <= s->rec->n && rules__may_lag(s); node++) {
        if (sim_rec_newest_from(s->rec, s->r->before, node) >=
            sim_rec_first_in_term(s->rec, node, term)) {
            return true;
        }
    }
    return false;
}

/* --- timers --------------------------------------------------------------- */

/* Each message counts, except a request for a vote that went to another node.
 */
static bool may_restart_timer(const struct rule_step *s,
                              const struct rec_message *sent)
{
    if (sent == NULL || sent->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST) {
        return false;
    }
    struct sim_hard_state has = s->after->hard_state;
    return sent->message.kind != SIM_MESSAGE_VOTE_REQUEST ||
           sent->message.term != has.term || has.vote == sent->from ||
           has.vote == SIM_NONE;
}

bool rules__may_owe_timer(const struct rule_step *s)
{
    const struct sim_recorder *rec = s->rec;
    int owed = 0;
    uint32_t at = s->r->before;
    for (uint32_t i = 0; i < RECENT_STEPS && owed <= 0 && rules__may_lag(s) &&
                         sim_rec_get(rec, at)->kind == REC_STEP;
         i++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        owed += may_restart_timer(s, sim_rec_input(rec, at));
        owed -= r->deadline_us != sim_rec_get(rec, r->before)->deadline_us;
        at = r->before;
    }
    return owed > 0;
}

bool rules__may_be_told(const struct sim_recorder *rec, uint32_t campaign)
{
    uint64_t term = sim_rec_get(rec, campaign)->view.hard_state.term;
    uint32_t at = campaign;
    for (uint32_t i = 0;
         i < RECENT_STEPS && sim_rec_get(rec, at)->kind == REC_STEP; i++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        const struct rec_message *got = sim_rec_input(rec, at);
        if (sim_rec_may_be(got, SIM_MESSAGE_TIMEOUT_NOW) &&
            (got->message.kind == SIM_MESSAGE_TIMEOUT_NOW ||
             sim_rec_find_election(rec, got->from, term - 1, got->made) !=
                 REC_NONE)) {
            return true;
        }
        if (!rules__step_may_lag(rec, r)) {
            break;
        }
        at = r->before;
    }
    return false;
}
