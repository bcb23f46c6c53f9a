/* Commits, applied entries and snapshots that the paper forbids. */
#include <inttypes.h>

#include "sim/rules/rules.h"

/* The members that count are those of before the step; those of what the leader
 * appends in it only if the configuration before was committed by then. */
static bool is_quorum(const struct sim_recorder *rec, uint32_t record,
                      const struct sim_set *set)
{
    sim_tip former =
        sim_log_tree_configuration(rec->tree, rec__tip_before(rec, record));
    const struct sim_configuration *before = rec__members_before(rec, record);
    const struct sim_configuration *after = rec__members_of(rec, record);
    if (before != NULL && sim_configuration_is_quorum(before, set)) {
        return true;
    }
    uint64_t index = sim_log_tree_position(rec->tree, former).index;
    struct sim_set had = rec__acknowledged(rec, record, index);
    bool is_over = rec__view_before(rec, record).commit_index >= index ||
                   before == NULL || sim_configuration_is_quorum(before, &had);
    return is_over && after != NULL && sim_configuration_is_quorum(after, set);
}

static enum why_rule of_leader(const struct sim_recorder *rec, uint32_t record,
                               struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    struct sim_position last =
        sim_log_tree_position(rec->tree, rec__commit_tip(rec, record));
    struct sim_set set = rec__acknowledged(rec, record, r->view.commit_index);
    if (!is_quorum(rec, record, &set)) {
        sim_text_add(text, ", which is not a majority of ");
        rec__add_voters(text, rec__members(rec, rec__ruling_tip(rec, record)));
        return WHY_MAJORITY_COMMITS;
    }
    if (last.term != r->view.hard_state.term) {
        sim_text_add(text, ", though that is an entry of term %" PRIu64,
                     last.term);
        return WHY_OWN_TERM_COMMITS;
    }
    return WHY_KEEPS_RULES;
}

/* How far a message of its leader lets a follower go. A request that does not
 * fit to its log, by the entry before, lets it go nowhere. */
static uint64_t covered(const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_message *sent = rec__input(rec, record);
    if (sent == NULL ||
        sent->message.term != rec__get(rec, record)->view.hard_state.term) {
        return 0;
    }
    const struct sim_message *message = &sent->message;
    if (message->kind == SIM_MESSAGE_INSTALL_REQUEST) {
        return message->place.index;
    }
    if (rec__is_apart(rec, sent)) {
        return message->commit_index;
    }
    sim_tip own = sim_log_tree_ancestor(rec->tree, rec__tip_before(rec, record),
                                        message->place.index);
    if (message->kind != SIM_MESSAGE_APPEND_REQUEST || own == SIM_NO_TIP ||
        sim_log_tree_position(rec->tree, own).term != message->place.term) {
        return 0;
    }
    uint64_t end = message->place.index + message->n_entries;
    return message->commit_index < end ? message->commit_index : end;
}

/* The furthest that any message of its life let it go. */
static enum why_rule of_follower(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    /* All members of a new cluster begin with the entry that says who they are.
     */
    uint64_t best = rec__assumes(rec, r->node, SIM_ASSUMES_FIRST_ENTRY) ? 1 : 0;
    for (uint32_t at = record; at != REC_NONE; at = rec__get(rec, at)->before) {
        const struct rec_record *step = rec__get(rec, at);
        if (step->kind == REC_START) {
            best =
                step->view.commit_index > best ? step->view.commit_index : best;
            break;
        }
        uint64_t end = covered(rec, at);
        best = end > best ? end : best;
        if (best >= r->view.commit_index) {
            return WHY_KEEPS_RULES;
        }
    }
    if (best >= r->view.commit_index) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(
        text, ", though the requests that it received cover at most %" PRIu64,
        best);
    return WHY_COMMIT_WITHIN_REQUEST;
}

static enum why_rule of_snapshot(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct rec_message *sent = rec__input(rec, record);
    bool is_sent = sent != NULL &&
                   sent->message.kind == SIM_MESSAGE_INSTALL_REQUEST &&
                   sent->message.place.index == r->snapshot.index;
    if (is_sent || r->snapshot.index <= r->view.commit_index) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", though its commit index is only %" PRIu64,
                 r->view.commit_index);
    return WHY_SNAPSHOT_OF_APPLIED;
}

/* A snapshot is taken to be in the log by its index alone. */
static enum why_rule of_install(const struct sim_recorder *rec, uint32_t record,
                                struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    const struct rec_message *sent = rec__input(rec, record);
    if (sent == NULL || sent->message.kind != SIM_MESSAGE_INSTALL_REQUEST ||
        sent->message.term != r->view.hard_state.term ||
        r->view.commit_index < sent->message.place.index) {
        return WHY_KEEPS_RULES;
    }
    sim_tip own =
        sim_log_tree_ancestor(rec->tree, r->tip, sent->message.place.index);
    if (own == SIM_NO_TIP || sim_log_tree_position(rec->tree, own).term ==
                                 sent->message.place.term) {
        return WHY_KEEPS_RULES;
    }
    sim_text_add(text, ", though the snapshot from %" PRIu32 " ends with ",
                 sent->from);
    rec__add_place(text, sent->message.place);
    sim_text_add(text, ", and its own log has ");
    rec__add_entry_at(text, rec, r->tip, sent->message.place.index);
    return WHY_SNAPSHOT_BY_TERM;
}

/* The state that a life begins with. */
static enum why_rule of_start(const struct sim_recorder *rec, uint32_t record,
                              struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    uint64_t had = rec__view_before(rec, record).snapshot.index;
    if (r->input != SIM_INPUT_START || r->restored.index == had ||
        r->restored.index + had == 0) {
        return WHY_KEEPS_RULES;
    }
    if (r->restored.index == 0 || had == 0) { /* or the line says so */
        sim_text_add(text, ", though its snapshot ends at %" PRIu64, had);
    }
    return WHY_BEGINS_WITH_SNAPSHOT;
}

enum why_rule why__breach_of_commit(const struct sim_recorder *rec,
                                    uint32_t record, struct sim_text *text)
{
    const struct rec_record *r = rec__get(rec, record);
    uint64_t before = rec__view_before(rec, record).commit_index;
    enum why_rule rule = WHY_KEEPS_RULES;
    if (r->view.commit_index < before) {
        sim_text_add(text, ", though its commit index was %" PRIu64, before);
        return WHY_COMMIT_NEVER_FALLS;
    }
    if (r->view.commit_index > r->view.last.index) {
        sim_text_add(text, ", though its log ends at %" PRIu64,
                     r->view.last.index);
        return WHY_COMMIT_WITHIN_REQUEST;
    }
    rule = of_install(rec, record, text);
    if (rule == WHY_KEEPS_RULES) {
        rule = of_start(rec, record, text);
    }
    if (rule == WHY_KEEPS_RULES && r->view.commit_index > before) {
        rule = rec__leads(rec, record) ? of_leader(rec, record, text)
                                       : of_follower(rec, record, text);
    }
    uint64_t applied = r->applied_from + r->n_applied;
    if (rule == WHY_KEEPS_RULES && r->n_applied > 0 &&
        applied > r->view.commit_index + 1) {
        sim_text_add(text, ", though its commit index is only %" PRIu64,
                     r->view.commit_index);
        rule = WHY_APPLIES_COMMITTED;
    }
    return rule == WHY_KEEPS_RULES ? of_snapshot(rec, record, text) : rule;
}
