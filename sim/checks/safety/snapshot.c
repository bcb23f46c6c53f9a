/* Checks the snapshots that nodes write, start with and restore. A check
 * returns false on violation. */
#include "sim/checks/safety/internal.h"

#include <assert.h>
#include <inttypes.h>

/* Checks that a server's snapshot is not replaced by an older one. */
static bool check_not_older(struct sim_checker *checker, uint32_t id,
                            uint64_t index, uint64_t before)
{
    if (before > 0) {
        checker__count(checker, SIM_SNAPSHOT_OF_COMMITTED);
    }
    if (index >= before) {
        return true;
    }
    sim_show_index(&checker->evidence, "its snapshot ends at", index);
    sim_show_index(&checker->evidence, "it ended at", before);
    return checker__violate(checker, SIM_CHECK_SNAPSHOT_WENT_BACK, id, SIM_NONE,
                            "node %u replaced its snapshot up to entry %" PRIu64
                            " with an older one, up to entry %" PRIu64 ".",
                            id, before, index);
}

static bool check_committed(struct sim_checker *checker, uint32_t id,
                            sim_tip tip)
{
    uint64_t index = sim_log_tree_position(checker->tree, tip).index;
    checker__count(checker, SIM_SNAPSHOT_OF_COMMITTED);
    if (checker__is_committed(checker, index, tip)) {
        return true;
    }
    uint64_t known = checker->n_committed;
    SHOW_TIP(checker, "its snapshot ends with", tip);
    SHOW_TIP(checker, "the last committed entry",
             checker__committed(checker, known)->tip);
    return checker__violate(
        checker, SIM_CHECK_SNAPSHOT_OF_UNCOMMITTED_ENTRY, id, SIM_NONE,
        "node %u has a snapshot up to %s, which is not committed: the "
        "committed log %s.",
        id, checker__entry(checker, tip).text,
        checker__end(checker, checker__committed(checker, known)->tip).text);
}

/* Infers a commit from a snapshot up to `tip`, if the node hides its commit
 * index and only no-ops follow the last known commit. */
static bool conclude_commit(struct sim_checker *checker, uint32_t id,
                            sim_tip tip)
{
    const struct checker_node *node = &checker->nodes[id];
    uint64_t index = sim_log_tree_position(checker->tree, tip).index;
    if (!checker->exempt.hidden_commit_index || index <= checker->n_committed ||
        !sim_log_tree_contains(checker->tree, node->tip, tip)) {
        return true;
    }
    sim_tip entry = tip;
    for (uint64_t at = index; at > checker->n_committed; at--) {
        if (sim_log_tree_entry(checker->tree, entry).kind !=
            SIM_ENTRY_INTERNAL) {
            return true;
        }
        entry = sim_log_tree_parent(checker->tree, entry);
    }
    return !checker__on_disks(checker, id, tip) ||
           checker__commit(checker, id, node->hard_state.term, index);
}

bool checker__first_snapshot(struct sim_checker *checker, uint32_t id,
                             struct sim_position shown)
{
    struct checker_node *node = &checker->nodes[id];
    if (!check_not_older(checker, id, shown.index, node->had_snapshot)) {
        return false;
    }
    node->snapshot = shown.index;
    node->had_snapshot = shown.index;
    if (shown.index == 0) {
        return true;
    }
    sim_tip tip = sim_log_tree_ancestor(checker->tree, node->tip, shown.index);
    checker__count(checker, SIM_SNAPSHOT_OF_COMMITTED);
    if (tip == SIM_NO_TIP ||
        sim_log_tree_position(checker->tree, tip).term != shown.term) {
        sim_show_entry(&checker->evidence, "its snapshot ends with", shown);
        SHOW_ENTRY_AT(checker, "its log has", node->tip, shown.index);
        return checker__violate(
            checker, SIM_CHECK_SNAPSHOT_DIFFERS_FROM_LOG, id, SIM_NONE,
            "node %u started with a snapshot up to %s, but its log has %s.", id,
            sim_phrase_position(shown).text,
            sim_phrase_entry_at(checker->tree, node->tip, shown.index).text);
    }
    return conclude_commit(checker, id, tip) &&
           check_committed(checker, id, tip);
}

bool sim_checker_unknown_snapshot(struct sim_checker *checker, uint32_t node,
                                  struct sim_position last, uint64_t term)
{
    const struct sim_log_tree *tree = checker->tree;
    sim_tip right = sim_log_tree_ancestor(
        tree, checker__committed(checker, checker->n_committed)->tip,
        last.index);
    if (checker->violated || right == SIM_NO_TIP ||
        sim_log_tree_position(tree, right).term == last.term) {
        return !checker->violated;
    }
    /* A node that lacks the entry cannot have taken the snapshot itself. */
    const struct checker_election *leader = checker__election(checker, term);
    bool is_sent =
        leader != NULL && leader->node != node &&
        !sim_log_tree_contains(tree, checker->nodes[node].tip, right);
    uint32_t sender = is_sent ? leader->node : SIM_NONE;
    struct sim_phrase deed =
        sim_phrase("installed a snapshot from leader %u", sender);
    sim_show_entry(&checker->evidence, "its snapshot ends with", last);
    SHOW_TIP(checker, "committed there", right);
    sim_show_node(&checker->evidence, "it came from", sender);
    return checker__violate(checker, SIM_CHECK_SNAPSHOT_HAS_WRONG_TERM, node,
                            sender,
                            "node %u %s with the term %" PRIu64
                            ", but that snapshot ends with %s. Its index and "
                            "term are those that the node shows to raftsim.",
                            node, is_sent ? deed.text : "has a snapshot",
                            last.term, checker__entry(checker, right).text);
}

static void report_wrong_members(struct sim_checker *checker, uint32_t id,
                                 sim_tip tip,
                                 const struct sim_configuration *members)
{
    const struct sim_configuration *logged =
        sim_memberships_of(checker->memberships, tip);
    char by_snapshot[SIM_CONFIGURATION_TEXT_SIZE] = "unreadable";
    char by_log[SIM_CONFIGURATION_TEXT_SIZE] = "unreadable";
    if (members != NULL) {
        sim_configuration_describe(members, by_snapshot);
    }
    if (logged != NULL) {
        sim_configuration_describe(logged, by_log);
    }
    sim_show_members(&checker->evidence, "its snapshot says", members);
    sim_show_members(&checker->evidence, "the log there says", logged);
    SHOW_TIP(checker, "the snapshot ends with", tip);
    checker__violate(
        checker, SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_MEMBERS, id, SIM_NONE,
        "the members after %s are %s in the snapshot of node %u, but %s%s in "
        "the log.",
        checker__entry(checker, tip).text, by_snapshot, id, by_log,
        checker__same_nodes(members, logged) ? " with other priorities" : "");
}

/* Returns whether the checker still looks at what nodes do. */
static bool is_checking(const struct sim_checker *checker, uint32_t id)
{
    assert(id >= 1);
    assert(id <= checker->n_nodes);
    assert(checker->nodes[id].alive || checker->violated);
    return !checker->violated;
}

void sim_checker_snapshot(struct sim_checker *checker, uint32_t node,
                          sim_tip tip, const struct sim_configuration *members)
{
    if (!is_checking(checker, node) || !conclude_commit(checker, node, tip) ||
        !check_committed(checker, node, tip)) {
        return;
    }
    uint64_t index = sim_log_tree_position(checker->tree, tip).index;
    if (!check_not_older(checker, node, index, checker->nodes[node].snapshot)) {
        return;
    }
    checker->nodes[node].snapshot = index;
    checker__count(checker, SIM_SNAPSHOT_EQUALS_REPLAY);
    if (members == NULL || !checker__knows(checker, node, tip, members)) {
        report_wrong_members(checker, node, tip, members);
    }
}

/* Skips a state that no node has had yet: that is reported elsewhere. */
void sim_checker_image(struct sim_checker *checker, uint32_t node,
                       uint64_t index, const uint64_t *state_hash)
{
    if (!is_checking(checker, node) || checker__is_gone(checker, index) ||
        index > checker->n_states) {
        return;
    }
    checker__count(checker, SIM_SNAPSHOT_EQUALS_REPLAY);
    if (state_hash != NULL &&
        *state_hash != checker__committed(checker, index)->state) {
        sim_show_index(&checker->evidence, "its snapshot ends at", index);
        sim_show_text(&checker->evidence, "the state in it",
                      "not what the log gives");
        checker__violate(checker, SIM_CHECK_SNAPSHOT_HAS_DIFFERENT_STATE, node,
                         SIM_NONE,
                         "node %u wrote a snapshot whose state is not the one "
                         "that the log up to entry %" PRIu64 " gives.",
                         node, index);
    }
}

bool checker__restore(struct sim_checker *checker, uint32_t id,
                      struct sim_position position)
{
    struct checker_node *node = &checker->nodes[id];
    uint64_t index = position.index;
    checker__count(checker, SIM_STATE_MACHINE_SAFETY);
    if (index < node->applied || index > node->commit_index) {
        sim_show_entry(&checker->evidence, "it restored", position);
        sim_show_index(&checker->evidence, "it had applied up to",
                       node->applied);
        sim_show_index(&checker->evidence, "its commit index",
                       node->commit_index);
        return checker__violate(
            checker, SIM_CHECK_RESTORED_OUT_OF_RANGE, id, SIM_NONE,
            "node %u restored the state after entry %" PRIu64
            ", but it had already applied the entries up to %" PRIu64
            ", and its commit index is %" PRIu64 ".",
            id, index, node->applied, node->commit_index);
    }
    if (checker__is_gone(checker, index)) {
        sim_show_entry(&checker->evidence, "it restored", position);
        sim_show_index(&checker->evidence, "all snapshots reach",
                       checker->committed.first);
        return checker__violate(
            checker, SIM_CHECK_RESTORED_DISCARDED_STATE, id, SIM_NONE,
            "node %u restored the state after %s, which no server has any "
            "more: all have snapshots up to at least entry %" PRIu64 ".",
            id, sim_phrase_position(position).text, checker->committed.first);
    }
    sim_tip committed = checker__committed(checker, index)->tip;
    if (sim_log_tree_position(checker->tree, committed).term != position.term) {
        sim_show_entry(&checker->evidence, "it restored", position);
        SHOW_TIP(checker, "committed there", committed);
        return checker__violate(
            checker, SIM_CHECK_RESTORED_DIFFERENT_ENTRY, id,
            checker__committed(checker, index)->node,
            "node %u restored the state after %s, but %s is committed there.",
            id, sim_phrase_position(position).text,
            checker__entry(checker, committed).text);
    }
    checker__count(checker, SIM_SNAPSHOT_EQUALS_REPLAY);
    if (index > checker->n_applied) {
        sim_show_entry(&checker->evidence, "it restored", position);
        sim_show_index(&checker->evidence, "any node applied up to",
                       checker->n_applied);
        return checker__violate(
            checker, SIM_CHECK_RESTORED_UNAPPLIED_ENTRY, id, SIM_NONE,
            "node %u restored the state after entry %" PRIu64
            ", but no node has applied that entry: the last one that any node "
            "applied is %" PRIu64 ".",
            id, index, checker->n_applied);
    }
    node->applied = index;
    node->applied_before = index;
    return true;
}

void sim_checker_restored(struct sim_checker *checker, uint32_t node,
                          sim_tip tip, uint64_t state_hash)
{
    /* The empty log stands for nothing that was ever applied. */
    if (!is_checking(checker, node) || tip == SIM_ROOT ||
        !check_committed(checker, node, tip)) {
        return;
    }
    uint64_t index = sim_log_tree_position(checker->tree, tip).index;
    checker__count(checker, SIM_SNAPSHOT_EQUALS_REPLAY);
    if (index > checker->n_states) {
        sim_show_index(&checker->evidence, "it restored", index);
        sim_show_index(&checker->evidence, "any node got up to",
                       checker->n_states);
        checker__violate(checker, SIM_CHECK_RESTORED_UNKNOWN_STATE, node,
                         SIM_NONE,
                         "node %u restored the state after entry %" PRIu64
                         " from a snapshot, but no state machine ever had that "
                         "state: the furthest got to entry %" PRIu64 ".",
                         node, index, checker->n_states);
        return;
    }
    const struct checker_commit *commit = checker__committed(checker, index);
    if (state_hash != commit->state) {
        sim_show_index(&checker->evidence, "it restored", index);
        sim_show_node(&checker->evidence, "its state differs from",
                      commit->state_node);
        checker__violate(
            checker, SIM_CHECK_RESTORED_DIFFERENT_STATE, node,
            commit->state_node,
            "the state that node %u restored from a snapshot differs from the "
            "one that node %u got from its log, after entry %" PRIu64 ".",
            node, commit->state_node, index);
    }
}
