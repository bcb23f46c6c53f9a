/* Checks Log Matching, and that no log drops a committed entry. All logs form
 * one tree, in which a tip is an entry and the log up to it. Twins are
 * different tips with one index and term. A check returns false on
 * violation. */
#include "sim/checks/safety/internal.h"

#include <inttypes.h>

/* Returns a node whose log holds the entry `tip`, preferring `likely`, or
 * SIM_NONE if no log does. It searches all logs, so use it only for reports. */
static uint32_t find_holder(const struct sim_checker *checker, sim_tip tip,
                            uint32_t likely)
{
    uint32_t found = SIM_NONE;
    for (uint32_t id = 1; id <= checker->n_nodes; id++) {
        const struct checker_node *node = &checker->nodes[id];
        bool holds = (node->alive &&
                      sim_log_tree_contains(checker->tree, node->tip, tip)) ||
                     sim_log_tree_contains(checker->tree, node->durable, tip);
        if (holds && (found == SIM_NONE || id == likely)) {
            found = id;
        }
    }
    return found;
}

/* Returns "the log of node 3". */
static struct sim_phrase log_text(uint32_t id)
{
    return id == SIM_NONE ? sim_phrase("a log that no longer exists")
                          : sim_phrase("the log of node %u", id);
}

static const char *kind_text(enum sim_entry_kind kind)
{
    switch (kind) {
    case SIM_ENTRY_INTERNAL:
        return "internal entry";
    case SIM_ENTRY_COMMAND:
        return "command";
    case SIM_ENTRY_CONFIGURATION:
        return "configuration";
    case SIM_ENTRY_SESSION:
        return "session";
    }
    return "entry of an unknown kind";
}

SIM_RARE static bool report_twins(struct sim_checker *checker, uint32_t id,
                                  sim_tip tip, sim_tip twin)
{
    const struct sim_log_tree *tree = checker->tree;
    uint32_t a = find_holder(checker, tip, id);
    uint32_t b = find_holder(checker, twin, SIM_NONE);
    sim_tip before_a = sim_log_tree_parent(tree, tip);
    sim_tip before_b = sim_log_tree_parent(tree, twin);
    if (before_a != before_b) {
        SHOW_TIP(checker, "in one log it follows", before_a);
        SHOW_TIP(checker, "in the other", before_b);
        SHOW_TIP(checker, "both logs have", tip);
        return checker__violate(
            checker, SIM_CHECK_DIFFERENT_ENTRIES_BEFORE, a, b,
            "two logs contain %s but differ before it: it follows %s in %s, "
            "and %s in %s.",
            checker__entry(checker, tip).text,
            checker__entry(checker, before_a).text, log_text(a).text,
            checker__entry(checker, before_b).text, log_text(b).text);
    }
    struct sim_entry entry_a = sim_log_tree_entry(tree, tip);
    struct sim_entry entry_b = sim_log_tree_entry(tree, twin);
    SHOW_TIP(checker, "differs between two logs", tip);
    sim_show_text(&checker->evidence, "in one log", kind_text(entry_a.kind));
    sim_show_text(&checker->evidence, "in the other", kind_text(entry_b.kind));
    sim_show_number(&checker->evidence, "bytes in one log", entry_a.size);
    sim_show_number(&checker->evidence, "bytes in the other", entry_b.size);
    return checker__violate(checker, SIM_CHECK_DIFFERENT_ENTRY, a, b,
                            "%s differs between two logs: one %s of %u bytes "
                            "in %s, another %s of %u bytes in %s.",
                            checker__entry(checker, tip).text,
                            kind_text(entry_a.kind), entry_a.size,
                            log_text(a).text, kind_text(entry_b.kind),
                            entry_b.size, log_text(b).text);
}

SIM_RARE static bool report_falling_term(struct sim_checker *checker,
                                         uint32_t id, sim_tip tip,
                                         sim_tip parent)
{
    uint32_t owner = find_holder(checker, tip, id);
    SHOW_TIP(checker, "the log has", tip);
    SHOW_TIP(checker, "after", parent);
    return checker__violate(checker, SIM_CHECK_TERM_DECREASES, owner, SIM_NONE,
                            "the terms in %s decrease: %s follows %s.",
                            log_text(owner).text,
                            checker__entry(checker, tip).text,
                            checker__entry(checker, parent).text);
}

/* Checks each new tip once: it has no twin (paper, 5.3), its term is not below
 * its parent's, and a client requested it if it is a command or a session. */
static bool check_new_entries(struct sim_checker *checker, uint32_t id)
{
    const struct sim_log_tree *tree = checker->tree;
    uint32_t count = sim_log_tree_count(tree);
    for (; checker->n_judged < count; checker->n_judged++) {
        sim_tip tip = checker->n_judged;
        sim_tip twin = sim_log_tree_twin(tree, tip);
        if (twin != SIM_NO_TIP) {
            return report_twins(checker, id, tip, twin);
        }
        sim_tip parent = sim_log_tree_parent(tree, tip);
        if (sim_log_tree_position(tree, tip).term <
            sim_log_tree_position(tree, parent).term) {
            return report_falling_term(checker, id, tip, parent);
        }
        if (!checker__is_requested(checker, id, tip)) {
            return false;
        }
    }
    return true;
}

SIM_RARE static bool report_wrong_last(struct sim_checker *checker, uint32_t id,
                                       struct sim_position last)
{
    sim_show_entry(&checker->evidence, "it shows as its last", last);
    SHOW_TIP(checker, "the last that it wrote", checker->nodes[id].tip);
    return checker__violate(checker, SIM_CHECK_MEMORY_DIFFERS_FROM_WRITES, id,
                            SIM_NONE,
                            "the log that node %u shows differs from the log "
                            "that it wrote: its last entry is entry %" PRIu64
                            " of term %" PRIu64 ", but the written log %s.",
                            id, last.index, last.term,
                            checker__end(checker, checker->nodes[id].tip).text);
}

/* Returns whether the node holds entries that it has not written yet. A leader
 * may collect entries of terms that it led before it writes them. */
static bool has_unwritten_entries(const struct sim_checker *checker,
                                  uint32_t id, struct sim_position last)
{
    const struct checker_election *election =
        checker__election(checker, last.term);
    return last.index > checker->nodes[id].last.index && election != NULL &&
           election->node == id;
}

bool checker__last(struct sim_checker *checker, uint32_t id,
                   struct sim_position last)
{
    return checker__is_same(last, checker->nodes[id].last) ||
           has_unwritten_entries(checker, id, last) ||
           report_wrong_last(checker, id, last);
}

bool checker__is_behind_log(const struct sim_checker *checker, sim_tip tip,
                            uint64_t term)
{
    uint64_t last_term = sim_log_tree_position(checker->tree, tip).term;
    if (last_term <= term || last_term > 1) {
        return last_term > term;
    }
    const struct checker_election *first = checker__election(checker, 1);
    return first != NULL &&
           !sim_log_tree_contains(checker->tree, first->elected_tip, tip);
}

SIM_RARE static bool report_later_term(struct sim_checker *checker, uint32_t id,
                                       uint64_t term)
{
    SHOW_TIP(checker, "its log ends with", checker->nodes[id].tip);
    sim_show_term(&checker->evidence, "it is in", term);
    return checker__violate(
        checker, SIM_CHECK_ENTRY_OF_LATER_TERM, id, SIM_NONE,
        "the log of node %u ends with %s, but the node is only in term %" PRIu64
        ".",
        id, checker__entry(checker, checker->nodes[id].tip).text, term);
}

/* Returns the term in which the node last replaced entries of its log. A node
 * that batches events can be in a later term when it shows that. */
static uint64_t replaced_in(const struct sim_checker *checker,
                            const struct checker_node *node)
{
    if (!checker->exempt.late_outputs) {
        return node->term;
    }
    return node->term_before > node->last.term ? node->term_before
                                               : node->last.term;
}

/* Checks that the node dropped no committed entry. From the term of the commit
 * on, it hears only leaders that have the entry, so none can ask it to drop it.
 * It may take back entries that its disk refused: see checker__store(). */
SIM_RARE static bool keeps_committed(struct sim_checker *checker, uint32_t id,
                                     sim_tip before)
{
    const struct checker_node *node = &checker->nodes[id];
    uint64_t index = sim_log_tree_common(checker->tree, before, node->tip) + 1;
    if (!checker->sees_all_requests || index > checker->n_committed ||
        checker__is_gone(checker, index) ||
        (node->exempt.failed_write && index > node->last.index)) {
        return true;
    }
    const struct checker_commit *commit = checker__committed(checker, index);
    checker__count(checker, SIM_COMMITTED_ON_QUORUM);
    if (commit->term > replaced_in(checker, node) ||
        !sim_log_tree_contains(checker->tree, before, commit->tip)) {
        return true;
    }
    SHOW_ENTRY_AT(checker, "it has", node->tip, index);
    SHOW_TIP(checker, "committed there", commit->tip);
    return checker__violate(
        checker, SIM_CHECK_COMMITTED_ENTRY_DROPPED, id, SIM_NONE,
        "node %u, in term %" PRIu64
        ", dropped %s from its log, which was committed in term %" PRIu64 ".",
        id, node->term, checker__entry(checker, commit->tip).text,
        commit->term);
}

bool checker__log(struct sim_checker *checker, uint32_t id, sim_tip tip,
                  const struct sim_view *view)
{
    struct checker_node *node = &checker->nodes[id];
    node->tip = tip;
    node->last = sim_log_tree_position(checker->tree, tip);
    checker__count(checker, SIM_LOG_MATCHING);
    if (!checker__last(checker, id, view->last) ||
        !check_new_entries(checker, id)) {
        return false;
    }
    if (!sim_log_tree_contains(checker->tree, tip, node->before) &&
        !keeps_committed(checker, id, node->before)) {
        return false;
    }
    return node->last.term <= view->hard_state.term ||
           !checker__is_behind_log(checker, tip, view->hard_state.term) ||
           report_later_term(checker, id, view->hard_state.term);
}
