/* Finds the suspect changes of state in a blamed step, and the vote or the
 * reply that goes with them. */
#include <string.h>

#include "sim/checks/model/log_tree.h"
#include "sim/configuration.h"
#include "sim/explain/why/blame_internal.h"

/* A kit holds a change back while the thread that makes it is held up. So its
 * statement may have run some of the node's steps before the change shows. */
#define STEPS_DELAYED 16u

const char *sim_state_change_name(enum sim_state_change_kind kind)
{
    static const char *const names[SIM_STATE_CHANGE_KINDS] = {
        [SIM_STATE_CHANGE_TERM] = "term",
        [SIM_STATE_CHANGE_VOTE] = "vote",
        [SIM_STATE_CHANGE_ROLE] = "role",
        [SIM_STATE_CHANGE_APPEND] = "append",
        [SIM_STATE_CHANGE_TRUNCATE] = "truncate",
        [SIM_STATE_CHANGE_COMMIT] = "commit",
        [SIM_STATE_CHANGE_SNAPSHOT] = "snapshot",
        [SIM_STATE_CHANGE_APPLY] = "apply",
        [SIM_STATE_CHANGE_SEND] = "send",
        [SIM_STATE_CHANGE_RAISE] = "raise",
        [SIM_STATE_CHANGE_RESPONSE] = "answer",
    };
    return names[kind];
}

enum sim_state_change_kind sim_state_change_named(const char *name)
{
    enum sim_state_change_kind kind = 0;
    while (kind < SIM_STATE_CHANGE_KINDS &&
           strcmp(name, sim_state_change_name(kind)) != 0) {
        kind++;
    }
    return kind;
}

uint64_t blame__step_before(const struct sim_recorder *rec, uint32_t record,
                            uint32_t count, uint64_t time_us)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    for (; count > 0 && r->kind == REC_STEP && r->time_us > time_us; count--) {
        r = sim_rec_get(rec, r->before);
    }
    return r->step;
}

/* --- what a step did ------------------------------------------------------ */

bool blame__made_change(const struct sim_recorder *rec, uint32_t record,
                        struct sim_state_change *change)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_view was = sim_rec_view_before(rec, record);
    sim_tip old_tip = sim_rec_tip_before(rec, record);
    switch (change->kind) {
    case SIM_STATE_CHANGE_TERM:
        change->value = sim_rec_lowest_term(rec, record);
        return change->value != was.hard_state.term;
    case SIM_STATE_CHANGE_VOTE:
        change->value = r->view.hard_state.vote;
        return change->value != SIM_NONE &&
               (change->value != was.hard_state.vote ||
                r->view.hard_state.term != was.hard_state.term);
    case SIM_STATE_CHANGE_ROLE:
        change->value = r->view.role;
        return r->view.role != was.role;
    case SIM_STATE_CHANGE_APPEND:
    case SIM_STATE_CHANGE_TRUNCATE:
        change->value = sim_log_tree_common(rec->tree, old_tip, r->tip) + 1;
        return sim_log_tree_position(
                   rec->tree,
                   change->kind == SIM_STATE_CHANGE_APPEND ? r->tip : old_tip)
                   .index >= change->value;
    case SIM_STATE_CHANGE_COMMIT:
        change->value = r->view.commit_index;
        return change->value != was.commit_index;
    case SIM_STATE_CHANGE_SNAPSHOT:
        /* The view does not have a snapshot that was refused. */
        change->value = r->rare->snapshot.index > 0 ? r->rare->snapshot.index
                                                    : r->view.snapshot.index;
        return change->value != was.snapshot.index;
    case SIM_STATE_CHANGE_APPLY:
        change->value =
            r->n_applied > 0 ? r->applied_from : r->rare->restored.index;
        return change->value > 0;
    case SIM_STATE_CHANGE_SEND:
    case SIM_STATE_CHANGE_RAISE:
    case SIM_STATE_CHANGE_RESPONSE:
    case SIM_STATE_CHANGE_KINDS:
        break;
    }
    return false;
}

void blame__locate_changes(const struct sim_recorder *rec, uint32_t record,
                           struct sim_blame *blame)
{
    blame->change_step = blame->until_step = sim_rec_get(rec, record)->step;
    blame->from_step = blame__step_before(rec, record, STEPS_DELAYED, 0);
}

void blame__add_if_done(const struct sim_recorder *rec, uint32_t record,
                        enum sim_state_change_kind kind,
                        struct sim_blame *blame)
{
    struct sim_state_change change = {.kind = kind};
    if (blame__made_change(rec, record, &change)) {
        blame->changes[blame->n_changes++] = change;
    }
}

/* A step can break a rule about a kind of fact by these changes, the likeliest
 * first. A rule with REC_FACT_VIOLATION is about a change that is missing,
 * unless the step has changed the term. */
static const struct {
    enum rec_fact_kind fact_kind;
    enum sim_state_change_kind kind;
} suspects[] = {
    {REC_FACT_ROLE, SIM_STATE_CHANGE_ROLE},
    {REC_FACT_ROLE, SIM_STATE_CHANGE_TERM},
    {REC_FACT_VOTE, SIM_STATE_CHANGE_VOTE},
    {REC_FACT_VOTE, SIM_STATE_CHANGE_TERM},
    {REC_FACT_LOG, SIM_STATE_CHANGE_TRUNCATE},
    {REC_FACT_LOG, SIM_STATE_CHANGE_APPEND},
    {REC_FACT_LOG, SIM_STATE_CHANGE_SNAPSHOT},
    {REC_FACT_COMMIT, SIM_STATE_CHANGE_COMMIT},
    {REC_FACT_COMMIT, SIM_STATE_CHANGE_SNAPSHOT},
    {REC_FACT_APPLY, SIM_STATE_CHANGE_APPLY},
    {REC_FACT_SNAPSHOT, SIM_STATE_CHANGE_SNAPSHOT},
    {REC_FACT_SNAPSHOT, SIM_STATE_CHANGE_APPLY},
    {REC_FACT_VIOLATION, SIM_STATE_CHANGE_TERM},
};

struct sim_state_change blame__send_change(const struct sim_recorder *rec,
                                           uint32_t number)
{
    uint32_t first = sim_rec_sent_from(rec, rec->messages[number].made);
    return (struct sim_state_change){SIM_STATE_CHANGE_SEND, number - first};
}

/* A kit may show a vote that is only in a reply, and in no variable. */
static void add_grant(const struct sim_recorder *rec, uint32_t record,
                      struct sim_blame *blame)
{
    uint32_t vote = sim_rec_get(rec, record)->view.hard_state.vote;
    SIM_REC_FOR_EACH_SENT (i, rec, record) {
        const struct rec_message *sent = &rec->messages[i];
        if (sent->message.kind == SIM_MESSAGE_VOTE_RESPONSE &&
            sent->message.granted && sent->to == vote) {
            blame->changes[blame->n_changes++] = blame__send_change(rec, i);
            return;
        }
    }
}

void blame__add_vote(const struct sim_recorder *rec, uint32_t voted,
                     uint32_t last, struct sim_blame *blame)
{
    uint64_t from_step = blame__step_before(rec, last, MAX_LAST_STEPS, 0);
    if (voted != REC_NONE && from_step <= sim_rec_get(rec, voted)->step) {
        blame->voted = sim_rec_get(rec, voted)->view.hard_state;
        blame->voted_step = sim_rec_get(rec, voted)->step;
        blame->vote_from_step = from_step;
        blame->vote_until_step = sim_rec_get(rec, last)->step;
    }
}

void blame__add_step(const struct sim_recorder *rec, uint32_t record,
                     enum rec_fact_kind fact_kind, struct sim_blame *blame)
{
    blame__locate_changes(rec, record, blame);
    for (size_t i = 0; i < sizeof suspects / sizeof *suspects; i++) {
        if (suspects[i].fact_kind == fact_kind) {
            blame__add_if_done(rec, record, suspects[i].kind, blame);
            if (suspects[i].kind == SIM_STATE_CHANGE_VOTE) {
                add_grant(rec, record, blame);
            }
        }
    }
}

void blame__add_message(const struct sim_recorder *rec, uint32_t number,
                        struct sim_blame *blame)
{
    blame__locate_changes(rec, rec->messages[number].made, blame);
    blame->changes[blame->n_changes++] = blame__send_change(rec, number);
}

void blame__set_reply(const struct sim_recorder *rec,
                      const struct rec_message *sent, struct sim_blame *blame)
{
    blame->reply_node = sent->from;
    blame->reply_to = sent->to;
    blame->reply_step = sim_rec_get(rec, sent->made)->step;
}

void blame__add_reply(const struct sim_recorder *rec, uint32_t record,
                      enum rec_fact_kind fact_kind, struct sim_blame *blame)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    uint32_t asked =
        fact_kind == REC_FACT_ROLE
            ? sim_rec_find_campaign(rec, r->node, r->view.hard_state.term,
                                    record)
            : sim_rec_find_append(rec, r->node, sim_rec_commit_tip(rec, record),
                                  record);
    const struct sim_set supporters =
        fact_kind == REC_FACT_ROLE
            ? sim_rec_votes(rec, record, NULL)
            : sim_rec_acknowledged(rec, record, r->view.commit_index);
    const struct rec_message *sent = NULL;
    for (uint32_t at = record;
         sent == NULL && sim_rec_get(rec, at)->kind == REC_STEP &&
         sim_rec_get(rec, at)->step >= blame->from_step;
         at = sim_rec_get(rec, at)->before) {
        sent = sim_rec_input(rec, at);
    }
    if (sent != NULL && sent->message.kind == SIM_MESSAGE_OTHER &&
        sent->made > asked && !sim_set_has(&supporters, sent->from)) {
        blame__set_reply(rec, sent, blame);
    }
}

struct sim_blame blame__of_step(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    return (struct sim_blame){
        .led_there = true, .node = r->node, .step = r->step};
}
