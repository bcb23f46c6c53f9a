/* Adds to `walk`, a failure's explanation, the entries and snapshot behind a
 * state machine's state. A `record` is the index of a node's recorded step. */
#include "sim/checks/model/log_tree.h"
#include "sim/explain/why/internal.h"

/* Adds the steps that applied `index`: those of `node`, and the first other. */
static void depend_on_applies(struct why_walk *walk, uint32_t node,
                              uint64_t index, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    bool other = false;
    for (uint32_t at = 0; at < record; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->n_applied == 0 || r->applied_from > index ||
            index >= r->applied_from + r->n_applied ||
            (r->node != node && other)) {
            continue;
        }
        other = other || r->node != node;
        why__depend_on(walk, 1, REC_FACT_APPLY, at);
    }
}

/* Adds earlier entries of the same command as `entry`, and its session. */
static void explain_command(struct why_walk *walk, uint32_t record,
                            sim_tip entry)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_entry of = sim_log_tree_entry(rec->tree, entry);
    depend_on_applies(walk, r->node,
                      sim_log_tree_position(rec->tree, entry).index, record);
    why__depend_on_entry(walk, 1, r->node, entry, record);
    for (sim_tip tip = sim_log_tree_parent(rec->tree, entry); tip != SIM_ROOT;
         tip = sim_log_tree_parent(rec->tree, tip)) {
        struct sim_entry other = sim_log_tree_entry(rec->tree, tip);
        uint64_t index = sim_log_tree_position(rec->tree, tip).index;
        if (index < of.session) {
            return;
        }
        if (other.kind == SIM_ENTRY_COMMAND && other.session == of.session &&
            other.sequence == of.sequence) {
            depend_on_applies(walk, r->node, index, record);
            why__depend_on_entry(walk, 1, r->node, tip, record);
        } else if (index == of.session) {
            why__depend_on_entry(walk, 2, r->node, tip, record);
        }
    }
}

static bool repeats_earlier_command(const struct sim_recorder *rec,
                                    sim_tip entry)
{
    struct sim_entry of = sim_log_tree_entry(rec->tree, entry);
    if (of.kind != SIM_ENTRY_COMMAND || of.session == 0) {
        return false;
    }
    for (sim_tip tip = sim_log_tree_parent(rec->tree, entry); tip != SIM_ROOT;
         tip = sim_log_tree_parent(rec->tree, tip)) {
        struct sim_entry other = sim_log_tree_entry(rec->tree, tip);
        if (other.kind == SIM_ENTRY_COMMAND && other.session == of.session &&
            other.sequence == of.sequence) {
            return true;
        }
    }
    return false;
}

/* Adds, for a snapshot with wrong members, the change that it should have and
 * the latest one in the log. */
static void explain_members(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_tip end =
        sim_log_tree_ancestor(rec->tree, r->tip, r->rare->snapshot.index);
    if (rec->check != SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_MEMBERS ||
        end == SIM_NO_TIP) {
        return;
    }
    why__depend_on_entry(walk, 1, r->node,
                         sim_log_tree_configuration(rec->tree, end), record);
    why__depend_on_entry(walk, 1, r->node,
                         sim_log_tree_configuration(rec->tree, r->tip), record);
}

/* Adds the last snapshot that the node restored, and the entries it applied. */
void why__find_applied(struct why_walk *walk, uint32_t record)
{
    const struct sim_recorder *rec = walk->rec;
    const struct rec_record *r = sim_rec_get(rec, record);
    why__depend_on_step(walk, 0, record);
    explain_members(walk, record);
    SIM_REC_FOR_EACH_BACK (at, rec, record) {
        if (sim_rec_get(rec, at)->rare->restored.index > 0) {
            why__depend_on(walk, 1, REC_FACT_SNAPSHOT, at);
            break;
        }
    }
    for (uint64_t i = 0; i < r->n_applied; i++) {
        sim_tip entry =
            sim_log_tree_ancestor(rec->tree, r->tip, r->applied_from + i);
        if (entry != SIM_NO_TIP && entry != SIM_ROOT &&
            repeats_earlier_command(rec, entry)) {
            explain_command(walk, record, entry);
            return;
        }
    }
    if (r->n_applied > 0) {
        depend_on_applies(walk, r->node, r->applied_from + r->n_applied - 1,
                          record);
    }
}
