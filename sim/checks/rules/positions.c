/* Compares the log position in a request with the log of its sender. Receivers
 * are judged by that position, so a wrong one would put the blame on them. */
#include <inttypes.h>

#include <assert.h>

#include "sim/checks/model/log_tree.h"
#include "sim/checks/model/phrases.h"
#include "sim/checks/rules/internal.h"
#include "sim/checks/safety/evidence.h"
#include "sim/node.h"

/* --- candidates ----------------------------------------------------------- */

/* Returns whether the node's log may have ended at `last` during the record. A
 * step may delete entries, and then append others one by one. */
static bool may_end_at(const struct sim_recorder *rec, uint32_t record,
                       struct sim_position last)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    if (sim_position_compare(r->view.last, last) == 0) {
        return true;
    }

    sim_tip before = sim_rec_tip_before(rec, record);
    return r->kind == REC_STEP && before != r->tip &&
           sim_rec_has_entry(rec, r->tip, last) &&
           last.index >= sim_log_tree_common(rec->tree, before, r->tip);
}

/* A program with threads may not have shown its latest entries yet. But a
 * candidate has none of the term for which it asks. */
static bool may_be_unshown(const struct sim_recorder *rec,
                           const struct rec_message *sent,
                           struct sim_position last)
{
    const struct sim_view *view = &sim_rec_get(rec, sent->made)->view;
    return rec->machines[sent->from].traits.exempt.interleaving &&
           sim_position_compare(last, view->last) > 0 &&
           (sent->message.kind == SIM_MESSAGE_PRE_VOTE_REQUEST ||
            !sim_rec_has_role(view, SIM_CANDIDATE, last.term));
}

static bool has_wrong_last(const struct sim_recorder *rec,
                           const struct rec_message *sent)
{
    if (sent->message.kind != SIM_MESSAGE_VOTE_REQUEST &&
        sent->message.kind != SIM_MESSAGE_PRE_VOTE_REQUEST) {
        return false;
    }

    /* The placeholder before the first entry may have any term. */
    struct sim_position last = sent->message.place;
    if (last.index == 0) {
        last.term = 0;
    }

    /* The request may have waited in a queue, or name only what the node knows
     * to be durable. So each end of its log since its start is right. */
    uint32_t at = sent->made;
    while (!may_end_at(rec, at, last)) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_STEP) {
            return !may_be_unshown(rec, sent, last);
        }
        at = r->log_since < at ? r->log_since : r->before;
        assert(at != REC_NONE);
    }
    return false;
}

bool rules__misstates_last(const struct rule_message *m)
{
    struct sim_position said = m->sent->message.place;
    return has_wrong_last(m->rec, m->sent) &&
           rules__report(m->how,
                         "; the request names entry %" PRIu64
                         " of term %" PRIu64 ", though its log %s",
                         said.index, said.term,
                         sim_phrase_end(m->made->view.last).text) &&
           sim_show_entry(m->evidence, "its request names", said) &&
           sim_show_entry(m->evidence, "its log ends with", m->made->view.last);
}

/* --- leaders -------------------------------------------------------------- */

static bool has_foreign_entry(const struct sim_recorder *rec,
                              const struct rec_message *sent)
{
    const struct sim_message *message = &sent->message;
    const struct rec_record *made = sim_rec_get(rec, sent->made);
    struct sim_position said = message->place;

    /* Only while it leads is its log sure to have all that it had earlier. */
    if (!sim_rec_is_replication(message) || said.index == 0 ||
        !sim_rec_has_role(&made->view, SIM_LEADER, message->term) ||
        sim_position_compare(said, made->view.last) == 0 ||
        sim_rec_has_entry(rec, made->tip, said)) {
        return false;
    }

    /* A leader may send its own entries before it saves them. It may also probe
     * outside of its log, where it knows no term. */
    if (said.index > sim_log_tree_position(rec->tree, made->tip).index) {
        return said.term != message->term && said.term != 0;
    }
    if (said.index <= made->view.snapshot.index && said.term == 0) {
        return false;
    }

    /* The term of a program's snapshot is checked when a node shows it. */
    return message->kind == SIM_MESSAGE_APPEND_REQUEST ||
           !rec->machines[sent->from].traits.hides_images;
}

bool rules__misstates_entry(const struct rule_message *m)
{
    const struct sim_log_tree *tree = m->rec->tree;
    struct sim_position said = m->sent->message.place;
    return has_foreign_entry(m->rec, m->sent) &&
           rules__report(
               m->how, ", though its own log has %s",
               sim_phrase_entry_at(tree, m->made->tip, said.index).text) &&
           sim_show_entry(m->evidence, "its request names", said) &&
           sim_show_entry_at(m->evidence, "its log has", tree, m->made->tip,
                             said.index);
}

bool sim_rules_is_misstated(const struct sim_recorder *rec,
                            const struct rec_message *sent)
{
    return sent != NULL && !rec->machines[sent->from].traits.hides_log &&
           (has_wrong_last(rec, sent) || has_foreign_entry(rec, sent));
}
