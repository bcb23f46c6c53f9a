#include "sim/checks/safety/evidence.h"

#include <stdarg.h>

#include "sim/base/text.h"

static bool add(struct sim_evidence *evidence, struct sim_evidence_item item)
{
    if (evidence != NULL && evidence->count < SIM_MAX_EVIDENCE) {
        evidence->items[evidence->count++] = item;
    }
    return true;
}

/* Adds an item with the caller's `label` to its `evidence`. */
#define ADD(kind, ...)                                                         \
    add(evidence, (struct sim_evidence_item){kind, label, __VA_ARGS__})

bool sim_show_way(struct sim_evidence *evidence, const char *way)
{
    if (evidence != NULL) {
        evidence->way = way;
    }
    return true;
}

bool sim_show_headline(struct sim_evidence *evidence, const char *format, ...)
{
    if (evidence != NULL) {
        struct sim_text text =
            sim_text_in(evidence->headline, sizeof evidence->headline);
        va_list list;
        va_start(list, format);
        sim_text_add_list(&text, format, list);
        va_end(list);
    }
    return true;
}

/* --- entries -------------------------------------------------------------- */

uint64_t sim_evidence_index(const struct sim_evidence *evidence)
{
    const struct sim_evidence_item *first = &evidence->items[0];
    return evidence->count > 0 && (first->kind == SIM_EVIDENCE_ENTRY ||
                                   first->kind == SIM_EVIDENCE_NO_ENTRY)
               ? first->position.index
               : 0;
}

bool sim_show_entry(struct sim_evidence *evidence, const char *label,
                    struct sim_position position)
{
    return ADD(SIM_EVIDENCE_ENTRY, .position = position);
}

bool sim_show_index(struct sim_evidence *evidence, const char *label,
                    uint64_t index)
{
    return sim_show_entry(evidence, label,
                          (struct sim_position){.index = index});
}

bool sim_show_tip(struct sim_evidence *evidence, const char *label,
                  const struct sim_log_tree *tree, sim_tip tip)
{
    return tip == SIM_NO_TIP ||
           sim_show_entry(evidence, label, sim_log_tree_position(tree, tip));
}

bool sim_show_entry_at(struct sim_evidence *evidence, const char *label,
                       const struct sim_log_tree *tree, sim_tip tip,
                       uint64_t index)
{
    if (index > sim_log_tree_position(tree, tip).index) {
        return ADD(SIM_EVIDENCE_NO_ENTRY, .position = {.index = index});
    }
    sim_tip entry = sim_log_tree_ancestor(tree, tip, index);
    return entry == SIM_NO_TIP ? sim_show_index(evidence, label, index)
                               : sim_show_tip(evidence, label, tree, entry);
}

/* --- single values -------------------------------------------------------- */

bool sim_show_term(struct sim_evidence *evidence, const char *label,
                   uint64_t term)
{
    return ADD(SIM_EVIDENCE_TERM, .number = term);
}

bool sim_show_number(struct sim_evidence *evidence, const char *label,
                     uint64_t number)
{
    return ADD(SIM_EVIDENCE_NUMBER, .number = number);
}

bool sim_show_duration(struct sim_evidence *evidence, const char *label,
                       uint64_t duration_us)
{
    return ADD(SIM_EVIDENCE_DURATION, .number = duration_us);
}

bool sim_show_text(struct sim_evidence *evidence, const char *label,
                   const char *text)
{
    return ADD(SIM_EVIDENCE_TEXT, .text = text);
}

bool sim_show_hard_state(struct sim_evidence *evidence, const char *label,
                         struct sim_hard_state hard_state)
{
    return ADD(SIM_EVIDENCE_HARD_STATE, .hard_state = hard_state);
}

bool sim_show_vote(struct sim_evidence *evidence, const char *label,
                   uint64_t term, uint32_t vote)
{
    return sim_show_hard_state(
        evidence, label, (struct sim_hard_state){.term = term, .vote = vote});
}

bool sim_show_operation(struct sim_evidence *evidence, const char *label,
                        const struct sim_history_operation *operation)
{
    return ADD(SIM_EVIDENCE_OPERATION, .operation = *operation);
}

/* --- nodes ---------------------------------------------------------------- */

bool sim_show_nodes(struct sim_evidence *evidence, const char *label,
                    const struct sim_set *nodes)
{
    return sim_set_is_empty(nodes) || ADD(SIM_EVIDENCE_NODES, .nodes = *nodes);
}

bool sim_show_node(struct sim_evidence *evidence, const char *label,
                   uint32_t node)
{
    struct sim_set nodes = {{0}};
    if (node != SIM_NONE) {
        sim_set_add(&nodes, node);
    }
    return sim_show_nodes(evidence, label, &nodes);
}

bool sim_show_members(struct sim_evidence *evidence, const char *label,
                      const struct sim_configuration *members)
{
    return members == NULL || ADD(SIM_EVIDENCE_MEMBERS, .members = *members);
}

bool sim_show_tally(struct sim_evidence *evidence, const char *label,
                    const struct sim_set *nodes,
                    const struct sim_configuration *members)
{
    return members == NULL ||
           ADD(SIM_EVIDENCE_TALLY, .nodes = *nodes, .members = *members);
}
