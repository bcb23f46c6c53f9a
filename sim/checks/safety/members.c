/* Checks the members that a node uses, and the changes that a leader makes. A
 * span iterates over a log's configurations, newest first. A check returns
 * false after a violation. */
#include "sim/checks/safety/internal.h"

#include <inttypes.h>

/* --- the members in force ------------------------------------------------- */

struct checker_span checker__span(const struct sim_checker *checker,
                                  sim_tip tip, uint64_t from, uint64_t to)
{
    const struct sim_log_tree *tree = checker->tree;
    uint64_t end = sim_log_tree_position(tree, tip).index;
    uint64_t gone = checker->committed.first > 1 ? checker->committed.first : 0;
    from = from < gone ? gone : from;
    to = to < from ? from : to;
    sim_tip last = to < end ? sim_log_tree_ancestor(tree, tip, to) : tip;
    return (struct checker_span){
        .entry = sim_log_tree_configuration(tree, last), .from = from};
}

bool checker__next(struct sim_checker *checker, struct checker_span *span,
                   const struct sim_configuration **members)
{
    const struct sim_log_tree *tree = checker->tree;
    sim_tip entry = span->entry;
    if (entry == SIM_NO_TIP) {
        return false;
    }
    *members = sim_memberships_of(checker->memberships, entry);
    span->entry =
        sim_log_tree_position(tree, entry).index > span->from
            ? sim_log_tree_configuration(tree, sim_log_tree_parent(tree, entry))
            : SIM_NO_TIP;
    return true;
}

struct checker_span checker__in_force(const struct sim_checker *checker,
                                      uint32_t id, sim_tip tip,
                                      uint64_t commit_index)
{
    return checker->exempt.members_at_commit
               ? checker__span(checker, tip, checker->nodes[id].applied,
                               commit_index)
               : checker__span(checker, tip, UINT64_MAX, UINT64_MAX);
}

/* --- what a node shows ---------------------------------------------------- */

/* Returns whether the node may know no members. One that is not a member of a
 * new cluster, or whose disk was emptied, was not told them. It learns them
 * from a snapshot, or from the next configuration in its log. */
static bool may_know_no_members(const struct sim_checker *checker, uint32_t id,
                                const struct sim_configuration *members)
{
    struct sim_set first = sim_configuration_members(
        sim_memberships_of(checker->memberships, SIM_ROOT));
    return sim_configuration_is_empty(members) &&
           (!sim_set_has(&first, id) || checker->nodes[id].emptied) &&
           !checker->nodes[id].knows_start;
}

bool checker__knows(const struct sim_checker *checker, uint32_t id, sim_tip tip,
                    const struct sim_configuration *members)
{
    const struct sim_configuration *in_force =
        sim_memberships_of(checker->memberships, tip);
    if (in_force == NULL) {
        return false;
    }
    return sim_configuration_equal(members, in_force) ||
           (sim_log_tree_configuration(checker->tree, tip) == SIM_ROOT &&
            may_know_no_members(checker, id, members));
}

SIM_RARE static bool
report_wrong_members(struct sim_checker *checker, uint32_t id,
                     const struct sim_configuration *members)
{
    char in_force[SIM_CONFIGURATION_TEXT_SIZE];
    char shown[SIM_CONFIGURATION_TEXT_SIZE];
    const struct checker_node *node = &checker->nodes[id];
    const struct sim_configuration *logged =
        sim_memberships_of(checker->memberships, node->tip);
    sim_configuration_describe(logged, in_force);
    sim_configuration_describe(members, shown);
    sim_show_members(&checker->evidence, "it uses", members);
    sim_show_members(&checker->evidence, "its log says", logged);
    return checker__violate(
        checker, SIM_CHECK_DIFFERENT_MEMBERS, id, SIM_NONE,
        "the members of node %u are %s, but by the latest configuration in its "
        "log, that of %s, they are %s%s.",
        id, shown, sim_phrase_position(node->configured).text, in_force,
        checker__same_nodes(logged, members) ? " with other priorities" : "");
}

/* Checks members that change at the commit. They are those of a configuration
 * that the node can have reached by now; its commit index may not be known. */
static bool shows_committed(struct sim_checker *checker, uint32_t id,
                            struct sim_position shown,
                            const struct sim_configuration *members)
{
    const struct checker_node *node = &checker->nodes[id];
    const struct sim_configuration *each = NULL;
    struct checker_span span = checker__span(
        checker, node->tip, node->applied,
        checker->exempt.hidden_commit_index ? UINT64_MAX : node->shown_commit);
    sim_tip entry = span.entry;
    for (; checker__next(checker, &span, &each); entry = span.entry) {
        struct sim_position position =
            sim_log_tree_position(checker->tree, entry);
        if ((!checker->shows_position || checker__is_same(shown, position)) &&
            (!checker->shows_members || members == NULL || each == NULL ||
             sim_configuration_equal(each, members) ||
             (entry == SIM_ROOT &&
              may_know_no_members(checker, id, members)))) {
            return true;
        }
    }
    char names[SIM_CONFIGURATION_TEXT_SIZE] = "unknown";
    if (members != NULL) {
        sim_configuration_describe(members, names);
    }
    sim_show_entry(&checker->evidence, "it uses the members of", shown);
    sim_show_index(&checker->evidence, "its commit index", node->shown_commit);
    sim_show_members(&checker->evidence, "it uses", members);
    return checker__violate(
        checker, SIM_CHECK_UNCOMMITTED_MEMBERS, id, SIM_NONE,
        "node %u uses the configuration of %s, with the members %.500s, but "
        "that is not the latest one that it has committed.",
        id, sim_phrase_position(shown).text, names);
}

bool checker__members(struct sim_checker *checker, uint32_t id, sim_tip latest,
                      struct sim_position shown,
                      const struct sim_configuration *members)
{
    struct checker_node *node = &checker->nodes[id];
    const struct sim_configuration *in_force =
        sim_memberships_of(checker->memberships, latest);
    node->configuration = latest;
    node->configured = sim_log_tree_position(checker->tree, latest);
    checker__count(checker, SIM_CONFIGURATION_MATCHES_LOG);
    if (in_force == NULL) {
        SHOW_TIP(checker, "cannot be read", latest);
        return checker__violate(checker, SIM_CHECK_UNREADABLE_CONFIGURATION, id,
                                SIM_NONE,
                                "the log of node %u contains a configuration "
                                "that cannot be read: %s.",
                                id, checker__entry(checker, latest).text);
    }
    checker->witnesses =
        sim_set_union(&checker->witnesses, &in_force->witnesses);
    if (checker->exempt.members_at_commit) {
        return shows_committed(checker, id, shown, members);
    }
    if (!checker__is_same(shown, node->configured)) {
        sim_show_entry(&checker->evidence, "it uses the members of", shown);
        sim_show_entry(&checker->evidence, "the latest in its log",
                       node->configured);
        return checker__violate(checker, SIM_CHECK_OUTDATED_CONFIGURATION, id,
                                SIM_NONE,
                                "node %u uses the configuration of %s, but the "
                                "latest one in its log is that of %s.",
                                id, sim_phrase_position(shown).text,
                                sim_phrase_position(node->configured).text);
    }
    if (members == NULL) {
        return true;
    }
    if (!checker__knows(checker, id, node->tip, members)) {
        return report_wrong_members(checker, id, members);
    }
    if (latest == SIM_ROOT && !sim_configuration_is_empty(members)) {
        node->knows_start = true;
    }
    return true;
}

static bool check_transition(struct sim_checker *checker, uint32_t id,
                             uint64_t term, sim_tip entry, sim_tip former,
                             const struct sim_configuration *before,
                             const struct sim_configuration *next)
{
    const char *wrong = sim_configuration_misstep(before, next);
    if (wrong == NULL) {
        return true;
    }
    sim_show_members(&checker->evidence, "new members", next);
    sim_show_members(&checker->evidence, "members before", before);
    return checker__violate(
        checker, SIM_CHECK_INVALID_CHANGE, id, SIM_NONE,
        "node %u, leader of term %" PRIu64
        ", changed the members in a way that is not allowed, with %s after "
        "those of %s: %s.",
        id, term, checker__entry(checker, entry).text,
        sim_phrase_position(sim_log_tree_position(checker->tree, former)).text,
        wrong);
}

/* Returns the entry that last changed the voters up to `entry`. The search
 * stops at `known`, because everything up to there is committed. */
static sim_tip last_change(struct sim_checker *checker, sim_tip entry,
                           uint64_t known)
{
    const struct sim_log_tree *tree = checker->tree;
    while (sim_log_tree_position(tree, entry).index > known) {
        sim_tip former =
            sim_log_tree_configuration(tree, sim_log_tree_parent(tree, entry));
        const struct sim_configuration *before =
            sim_memberships_of(checker->memberships, former);
        const struct sim_configuration *next =
            sim_memberships_of(checker->memberships, entry);
        if (before == NULL || next == NULL ||
            !sim_configuration_same_voters(before, next)) {
            break;
        }
        entry = former;
    }
    return entry;
}

/* Returns the commit index that node `id`, leader of `term`, may have had
 * before `entry`. That is `known` if it shows its commit index. Otherwise it
 * may have committed any entry of its own term that a majority has on disk. */
static uint64_t possible_commit_index(struct sim_checker *checker, uint32_t id,
                                      uint64_t term, sim_tip entry,
                                      uint64_t known)
{
    const struct sim_log_tree *tree = checker->tree;
    const struct checker_election *election = checker__election(checker, term);
    uint64_t last = sim_log_tree_position(tree, entry).index - 1;
    if (!checker->exempt.hidden_commit_index || election == NULL) {
        return known;
    }
    uint64_t first =
        sim_log_tree_position(tree, election->elected_tip).index + 1;
    for (; last >= first && last > known; last--) {
        if (checker__on_disks(checker, id,
                              sim_log_tree_ancestor(tree, entry, last))) {
            return last;
        }
    }
    return known;
}

/* Checks the configuration `entry`, which the leader of `term` appended at the
 * commit index `known`. Only a change of the voters can leave two majorities
 * without a common server (dissertation, 4.1). */
static bool change_may_begin(struct sim_checker *checker, uint32_t id,
                             uint64_t term, sim_tip entry, uint64_t known)
{
    const struct sim_log_tree *tree = checker->tree;
    sim_tip former =
        sim_log_tree_configuration(tree, sim_log_tree_parent(tree, entry));
    const struct sim_configuration *before =
        sim_memberships_of(checker->memberships, former);
    const struct sim_configuration *next =
        sim_memberships_of(checker->memberships, entry);
    if (before == NULL || next == NULL) {
        return true; /* reported elsewhere */
    }
    checker__count(checker, SIM_ONE_CHANGE_AT_A_TIME);
    if (!checker__is_asked(checker, id, term, entry, before, next)) {
        return false;
    }
    if (sim_configuration_same_voters(before, next)) {
        return true;
    }
    if (!check_transition(checker, id, term, entry, former, before, next)) {
        return false;
    }
    known = possible_commit_index(checker, id, term, entry, known);
    sim_tip change = last_change(checker, former, known);
    if (sim_log_tree_position(tree, change).index > known) {
        SHOW_TIP(checker, "new change", entry);
        SHOW_TIP(checker, "change before it", change);
        sim_show_index(&checker->evidence, "its commit index", known);
        return checker__violate(
            checker, SIM_CHECK_EARLIER_CHANGE_UNCOMMITTED, id, SIM_NONE,
            "node %u, leader of term %" PRIu64
            ", changed the members with %s before it had committed the "
            "previous change, %s: its commit index was %" PRIu64 ".",
            id, term, checker__entry(checker, entry).text,
            checker__entry(checker, change).text, known);
    }
    sim_tip committed =
        sim_log_tree_ancestor(tree, entry, checker__kept_index(checker, known));
    /* If members change at the commit, an uncommitted entry has no effect. */
    if (checker->exempt.members_at_commit ||
        sim_log_tree_position(tree, committed).term == term) {
        return true;
    }
    SHOW_TIP(checker, "change of members", entry);
    SHOW_TIP(checker, "its last committed entry", committed);
    sim_show_term(&checker->evidence, "it leads", term);
    return checker__violate(
        checker, SIM_CHECK_NOTHING_COMMITTED_IN_OWN_TERM, id, SIM_NONE,
        "node %u, leader of term %" PRIu64
        ", changed the members with %s before it had committed an entry of its "
        "own term: the committed part of its log %s.",
        id, term, checker__entry(checker, entry).text,
        checker__end(checker, committed).text);
}

bool checker__changes(struct sim_checker *checker, uint32_t id, uint64_t term,
                      uint64_t commit_index)
{
    const struct sim_log_tree *tree = checker->tree;
    const struct checker_node *node = &checker->nodes[id];
    uint64_t old_end = sim_log_tree_position(tree, node->before).index;
    sim_tip entry = node->configuration;
    struct sim_position position = node->configured;
    while (position.index > old_end) {
        /* The entry was not committed when it was appended. */
        uint64_t known =
            commit_index < position.index ? commit_index : position.index - 1;
        if (!change_may_begin(checker, id, term, entry, known)) {
            return false;
        }
        entry =
            sim_log_tree_configuration(tree, sim_log_tree_parent(tree, entry));
        position = sim_log_tree_position(tree, entry);
    }
    return true;
}
