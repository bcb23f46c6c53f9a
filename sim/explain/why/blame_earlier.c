/* Follows a breach back to an earlier step of its node: the one that left out a
 * save, cast a second vote, or took a misleading reply. */
#include <string.h>

#include "sim/configuration.h"
#include "sim/explain/why/blame_internal.h"

/* Sets the mistake, if the record is a step with such a change. */
static void set_mistake(const struct sim_recorder *rec, uint32_t record,
                        struct sim_mistake mistake, struct sim_blame *blame)
{
    if (record != REC_NONE && sim_rec_get(rec, record)->kind == REC_STEP &&
        blame__made_change(rec, record, &mistake.change)) {
        struct sim_blame steps = {.rule = NULL};
        blame__locate_changes(rec, record, &steps);
        mistake.step = steps.change_step;
        mistake.from_step = steps.from_step;
        blame->mistake = mistake;
    }
}

/* A message that does not wait for a write is itself at fault. But if no write
 * of its term was even begun, the code that adopted that term is. */
static void add_unsaved_term(const struct sim_recorder *rec,
                             const struct rec_message *sent,
                             struct sim_blame *blame)
{
    const struct rec_record *made = sim_rec_get(rec, sent->made);
    uint64_t term = made->view.hard_state.term;
    if (made->is_unreported || term != sent->message.term ||
        rec->machines[sent->from].traits.exempt.late_outputs ||
        sim_rec_disk(rec, sent->from, sent->left)->disk.term >= term) {
        return;
    }

    uint32_t at = sent->made;
    while (sim_rec_get(rec, at)->kind == REC_STEP &&
           sim_rec_view_before(rec, at).hard_state.term == term) {
        at = sim_rec_get(rec, at)->before;
    }
    set_mistake(rec, at,
                (struct sim_mistake){
                    .change.kind = SIM_STATE_CHANGE_TERM,
                    .fault = "but does not save it",
                    .harm = "It then relies on that term in this message"},
                blame);
}

/* A candidate that gives its vote away and still wins is seen to vote for
 * itself again, although that vote is its first. */
static void add_vote_of_candidate(const struct sim_recorder *rec,
                                  uint32_t record, struct sim_blame *blame)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_view before = sim_rec_view_before(rec, record);
    uint64_t term = r->view.hard_state.term;
    uint32_t other = before.hard_state.vote;
    if (r->view.role != SIM_LEADER || r->view.hard_state.vote != r->node ||
        other == SIM_NONE || other == r->node) {
        return;
    }

    uint32_t voted = sim_rec_find_vote(rec, r->node, term, other, record);
    if (voted != REC_NONE &&
        sim_rec_find_vote(rec, r->node, term, r->node, voted) != REC_NONE) {
        set_mistake(
            rec, voted,
            (struct sim_mistake){
                .change.kind = SIM_STATE_CHANGE_VOTE,
                .fault = "although it campaigns in that term",
                .harm = "It still counts its own vote, which it cast here"},
            blame);
    }
}

static void add_old_acknowledgements(const struct sim_recorder *rec,
                                     uint32_t record, struct sim_blame *blame)
{
    const struct sim_view *view = &sim_rec_get(rec, record)->view;
    uint64_t term = view->hard_state.term;
    const struct sim_set acknowledged =
        sim_rec_acknowledged(rec, record, view->commit_index);
    for (uint32_t at = record; sim_rec_get(rec, at)->kind == REC_STEP;
         at = sim_rec_get(rec, at)->before) {
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (sent == NULL || !sim_rec_is_acknowledgement(&sent->message) ||
            sent->message.term >= term ||
            sent->message.match_index < view->commit_index ||
            sim_set_has(&acknowledged, sent->from)) {
            continue;
        }

        const struct sim_view before = sim_rec_view_before(rec, at);
        struct sim_old_acks *acks = sim_rec_has_role(&before, SIM_LEADER, term)
                                        ? &blame->acks_in_term
                                        : &blame->acks_before_term;
        sim_set_add(&acks->senders, sent->from);
        if (acks->last_step == 0) {
            acks->last_step = sim_rec_get(rec, at)->step;
        }
    }
}

void blame__add_earlier(const struct sim_recorder *rec,
                        const struct sim_why_line *breach,
                        struct sim_blame *blame)
{
    if ((breach->aspects >> REC_FACT_MESSAGE & 1) != 0) {
        if (strcmp(blame->rule, "durable_first") == 0) {
            add_unsaved_term(rec, &rec->messages[breach->number], blame);
        }
    } else if (strcmp(blame->rule, "one_vote") == 0) {
        add_vote_of_candidate(rec, breach->record, blame);
    } else if (strcmp(blame->rule, "majority_commits") == 0) {
        add_old_acknowledgements(rec, breach->record, blame);
    }
}
