#include "sim/checks/safety/internal.h"

#include <inttypes.h>

SIM_RARE static bool report_fork(struct sim_checker *checker, uint32_t id,
                                 sim_tip committed, uint64_t commit_index)
{
    sim_tip tip = checker->nodes[id].tip;
    uint64_t first =
        checker__kept_index(checker, checker__fork(checker, tip, committed));
    const struct checker_commit *commit = checker__committed(checker, first);
    SHOW_ENTRY_AT(checker, "it committed", tip, first);
    SHOW_TIP(checker, "committed before", commit->tip);
    return checker__violate(
        checker, SIM_CHECK_COMMITTED_DIFFERENT_ENTRY, id, commit->node,
        "the commit index of node %" PRIu32 " is %" PRIu64
        ", but its log has %s where node %" PRIu32
        " had committed %s in term %" PRIu64 ".",
        id, commit_index, sim_phrase_entry_at(checker->tree, tip, first).text,
        commit->node, checker__entry(checker, commit->tip).text, commit->term);
}

/* The log of node `id`, which it holds committed up to `commit_index`, has at
 * `index` what was committed there, and so before it. */
static bool on_path(struct sim_checker *checker, uint32_t id, uint64_t index,
                    uint64_t commit_index)
{
    if (index == 0) {
        return true;
    }
    uint64_t known = checker__kept_index(checker, index);
    sim_tip committed = checker__committed(checker, known)->tip;
    checker__count(checker, SIM_STATE_MACHINE_SAFETY);
    checker->n_entries_compared++;
    return sim_log_tree_contains(checker->tree, checker->nodes[id].tip,
                                 committed) ||
           report_fork(checker, id, committed, commit_index);
}

SIM_RARE static bool report_leader(struct sim_checker *checker, uint32_t id,
                                   uint64_t term, sim_tip entry,
                                   const struct checker_election *election)
{
    uint64_t index = sim_log_tree_position(checker->tree, entry).index;
    SHOW_ENTRY_AT(checker, "the later leader had", election->elected_tip,
                  index);
    SHOW_TIP(checker, "it committed", entry);
    return checker__violate(
        checker, SIM_CHECK_LATER_LEADER_LACKS_ENTRY, id, election->node,
        "node %" PRIu32 " committed %s in term %" PRIu64 ", but node %" PRIu32
        " became leader of term %" PRIu64 " at %s without it: its log had %s.",
        id, checker__entry(checker, entry).text, term, election->node,
        election->term, sim_time(election->time_us).text,
        sim_phrase_entry_at(checker->tree, election->elected_tip, index).text);
}

/* Leaders of later terms than `term` had `entry` when they were elected. That
 * they were elected first excuses nobody: a majority that stored the entry in
 * `term` shares a server with the majority that voted later. */
static bool in_later_leaders(struct sim_checker *checker, uint32_t id,
                             uint64_t term, sim_tip entry)
{
    for (size_t i = checker->n_elections; i > 0; i--) {
        const struct checker_election *election = &checker->elections[i - 1];
        if (election->term <= term || checker->exempt.hidden_log) {
            break;
        }
        checker__count(checker, SIM_LEADER_COMPLETENESS);
        if (!sim_log_tree_contains(checker->tree, election->elected_tip,
                                   entry)) {
            return report_leader(checker, id, term, entry, election);
        }
    }
    return true;
}

/* Enters the path to `entry` at `index` as committed in `term`: what is new,
 * and what was held to be committed in later terms only. */
static void enter(struct sim_checker *checker, uint32_t id, uint64_t term,
                  sim_tip entry, uint64_t index)
{
    uint64_t known = checker->n_committed;
    while (checker->n_committed < index) {
        sim_window_add(&checker->committed);
        checker->n_committed++;
    }
    while (true) {
        struct checker_commit *commit = checker__record(checker, index);
        commit->term = term;
        commit->tip = entry;
        commit->node = id;
        index--;
        if (index < checker->committed.first ||
            (index <= known && commit[-1].term <= term)) {
            return;
        }
        entry = sim_log_tree_parent(checker->tree, entry);
    }
}

SIM_RARE static bool report_end(struct sim_checker *checker, uint32_t id,
                                uint64_t index)
{
    sim_show_index(&checker->evidence, "its commit index", index);
    sim_show_entry(&checker->evidence, "its log ends with",
                   checker->nodes[id].last);
    return checker__violate(checker, SIM_CHECK_COMMIT_INDEX_BEYOND_LOG, id,
                            SIM_NONE,
                            "the commit index of node %" PRIu32 " is %" PRIu64
                            ", but its log ends at %" PRIu64 ".",
                            id, index, checker->nodes[id].last.index);
}

bool checker__commit(struct sim_checker *checker, uint32_t id, uint64_t term,
                     uint64_t index)
{
    const struct checker_node *node = &checker->nodes[id];
    uint64_t known = checker->n_committed;
    checker__count(checker, SIM_MONOTONIC_COMMIT);
    if (index > node->last.index) {
        return report_end(checker, id, index);
    }
    if (!on_path(checker, id, index < known ? index : known, index)) {
        return false;
    }
    if (index < checker->committed.first) {
        return true; /* no server is in a term before that of its commit */
    }
    if (index <= known && checker__committed(checker, index)->term <= term) {
        return true;
    }
    sim_tip entry = sim_log_tree_ancestor(checker->tree, node->tip, index);
    struct checker_ruling ruling = checker->ruling;
    if ((index > known && !checker__quorum(checker, id, entry, &ruling)) ||
        !in_later_leaders(checker, id, term, entry)) {
        return false;
    }
    enter(checker, id, term, entry, index);
    checker->ruling = ruling;
    return true;
}

bool checker__is_committed(const struct sim_checker *checker, uint64_t index,
                           sim_tip tip)
{
    return index <= checker->n_committed && !checker__is_gone(checker, index) &&
           checker__committed(checker, index)->tip == tip;
}
