/* Blames a restart that has lost a term, a vote or an entry, and finds the step
 * that had made that change. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/explain/why/blame_internal.h"

/* A save waits for the disk before it renames its file, and the node takes
 * other steps meanwhile. */
#define STEPS_OF_A_SAVE 128u

/* Returns the kind of a change that the node has made by `record`, and that its
 * start `after` has lost; or SIM_STATE_CHANGE_KINDS. */
static enum sim_state_change_kind lost_of(const struct sim_recorder *rec,
                                          uint32_t record,
                                          const struct rec_record *after)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    const struct sim_hard_state *kept = &after->view.hard_state;
    if (r->view.hard_state.term > kept->term) {
        return SIM_STATE_CHANGE_TERM;
    }
    if (r->view.hard_state.term < kept->term) {
        return SIM_STATE_CHANGE_KINDS;
    }
    return r->view.hard_state.vote != SIM_NONE && kept->vote == SIM_NONE
               ? SIM_STATE_CHANGE_VOTE
               : SIM_STATE_CHANGE_KINDS;
}

/* Returns the first step of the previous incarnation whose change the start has
 * lost, or REC_NONE. A later change may still have been on its way to the disk.
 */
static uint32_t first_lost(const struct sim_recorder *rec, uint32_t start,
                           enum sim_state_change_kind *kind)
{
    const struct rec_record *after = sim_rec_get(rec, start);
    const struct rec_record *crash = sim_rec_get(rec, after->before);
    uint64_t kept = sim_log_tree_common(rec->tree, crash->tip, after->tip);
    uint32_t first = REC_NONE;
    if (kept < sim_log_tree_position(rec->tree, crash->tip).index) {
        *kind = SIM_STATE_CHANGE_APPEND;
        first = sim_rec_find_append(
            rec, after->node,
            sim_log_tree_ancestor(rec->tree, crash->tip, kept + 1), start - 1);
    }
    for (uint32_t at = crash->before;
         at != REC_NONE && sim_rec_get(rec, at)->kind == REC_STEP;
         at = sim_rec_get(rec, at)->before) {
        struct sim_state_change change = {.kind = lost_of(rec, at, after)};
        if (at <= first && change.kind != SIM_STATE_CHANGE_KINDS &&
            blame__made_change(rec, at, &change)) {
            *kind = change.kind;
            first = at;
        }
    }
    return first != REC_NONE && sim_rec_get(rec, first)->kind == REC_STEP
               ? first
               : REC_NONE;
}

/* Notes the reply on which another node has relied for the lost change of
 * `record`: the last message before the commit of entry `index`, or else the
 * first one to the candidate. A sync that has ended before that reply may have
 * covered the change, and the restart may be at fault. */
static void add_early_reply(const struct sim_recorder *rec, uint32_t record,
                            uint32_t start, uint64_t index,
                            struct sim_blame *blame)
{
    uint32_t vote = sim_rec_get(rec, record)->view.hard_state.vote;
    uint32_t synced = start;
    const struct rec_message *reply = NULL;
    bool relies = false;
    for (uint32_t at = record; at < start && !relies; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        const struct rec_message *sent = sim_rec_input(rec, at);
        if (r->kind == REC_STEP && r->node == blame->node) {
            synced = r->input == SIM_INPUT_WRITTEN && at < synced ? at : synced;
        } else if (index > 0 ? r->view.role == SIM_LEADER : r->node == vote) {
            reply = sent != NULL ? sent : reply;
            relies = index > 0 ? r->view.commit_index >= index
                               : sent != NULL && sent->from == blame->node;
        }
    }
    if (relies && reply != NULL && reply->from == blame->node &&
        reply->made >= record && reply->made < synced) {
        struct sim_text text =
            sim_text_in(blame->headline, sizeof blame->headline);
        sim_text_add(
            &text, "Node %u replied before %s was durable", blame->node,
            index > 0 ? sim_phrase("entry %" PRIu64, index).text : "its vote");
        blame__set_reply(rec, reply, blame);
    }
}

void blame__add_loss(const struct sim_recorder *rec, uint32_t start,
                     struct sim_blame *blame)
{
    enum sim_state_change_kind kind = SIM_STATE_CHANGE_KINDS;
    uint32_t record = sim_rec_get(rec, start)->before != REC_NONE
                          ? first_lost(rec, start, &kind)
                          : REC_NONE;
    if (record == REC_NONE) {
        return;
    }
    blame__locate_changes(rec, record, blame);
    blame__add_if_done(rec, record, kind, blame);
    uint32_t steps = 0;
    for (uint32_t at = record + 1; at < start && steps < STEPS_OF_A_SAVE;
         at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_STEP && r->node == sim_rec_get(rec, start)->node) {
            blame->until_step = r->step;
            steps++;
        }
    }
    blame->was_lost = true;
    blame->kept_files = why__keeps_files(rec, start);
    if (!blame->kept_files) {
        uint64_t kept =
            sim_log_tree_common(rec->tree, sim_rec_get(rec, record)->tip,
                                sim_rec_get(rec, start)->tip);
        add_early_reply(rec, record, start,
                        kind == SIM_STATE_CHANGE_APPEND ? kept + 1 : 0, blame);
    }
    if (blame->kept_files && kind == SIM_STATE_CHANGE_VOTE) {
        blame__add_vote(
            rec, record,
            sim_rec_get(rec, sim_rec_get(rec, start)->before)->before, blame);
    }
}

/* Returns whether the node has sent anything between a change and the start
 * that has lost it. */
static bool may_have_promised(const struct sim_recorder *rec, uint32_t start)
{
    enum sim_state_change_kind kind = SIM_STATE_CHANGE_KINDS;
    for (uint32_t i = sim_rec_sent_from(rec, first_lost(rec, start, &kind));
         i < rec->n_messages && rec->messages[i].made < start; i++) {
        if (rec->messages[i].from == sim_rec_get(rec, start)->node) {
            return true;
        }
    }
    return false;
}

void blame__start(const struct sim_recorder *rec,
                  const struct sim_why_story *story,
                  const struct sim_violation *violation,
                  struct sim_blame *blame)
{
    /* The last node that loses an entry need not be the one that replied. */
    for (uint32_t at = (uint32_t)rec->n_records;
         at-- > 0 && !blame->led_there &&
         violation->property == SIM_COMMITTED_ON_QUORUM;) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_START) {
            struct sim_blame found = blame__of_step(rec, at);
            blame__add_loss(rec, at, &found);
            *blame = found.reply_node != SIM_NONE ? found : *blame;
        }
    }
    for (size_t i = story->n_lines; i-- > 0 && !blame->led_there;) {
        uint32_t record = story->lines[i].record;
        /* A line may also be about the end, after the last record. */
        if (record >= rec->n_records ||
            sim_rec_get(rec, record)->kind != REC_START) {
            continue;
        }
        const struct rec_record *r = sim_rec_get(rec, record);
        struct sim_blame found = blame__of_step(rec, record);
        blame__add_loss(rec, record, &found);
        if (found.was_lost &&
            ((r->time_us == violation->time_us &&
              r->node == violation->nodes[0]) ||
             (violation->property == SIM_COMMITTED_ON_QUORUM &&
              may_have_promised(rec, record)))) {
            *blame = found;
        }
    }
}
