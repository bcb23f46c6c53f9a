/* Checks elections, and the logs of leaders. Checks and reports return false
 * after a violation. */
#include "sim/checks/safety/internal.h"

#include <inttypes.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"

/* Returns the position of the first election in `term` or a later one. */
static size_t election_slot(const struct sim_checker *checker, uint64_t term)
{
    size_t at;
    SIM_BISECT(at, 0, checker->n_elections, checker->elections[at].term < term);
    return at;
}

struct checker_election *checker__election(const struct sim_checker *checker,
                                           uint64_t term)
{
    size_t count = checker->n_elections;
    /* Most questions are about the newest leader. */
    if (count > 0 && checker->elections[count - 1].term == term) {
        return &checker->elections[count - 1];
    }
    size_t slot = election_slot(checker, term);
    return slot < count && checker->elections[slot].term == term
               ? &checker->elections[slot]
               : NULL;
}

static void add_election(struct sim_checker *checker,
                         const struct checker_election *election)
{
    size_t slot = election_slot(checker, election->term);
    checker->n_leaders_compared++;
    SIM_INSERT(checker->elections, checker->n_elections,
               checker->elections_capacity, slot, *election);
}

uint64_t checker__committed_before(const struct sim_checker *checker,
                                   uint64_t term)
{
    uint64_t gone = checker->committed.first - 1;
    uint64_t low = gone;
    uint64_t high = checker->n_committed;
    while (low < high) {
        /* The answer is nearly always the last entry, so try that first. */
        uint64_t middle =
            high == checker->n_committed ? high : low + (high - low + 1) / 2;
        if (checker__committed(checker, middle)->term < term) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    return low == gone && checker->first_term >= term ? 0 : low;
}

/* Checks that the new leader has what was committed in older terms (paper,
 * 5.4). A log with the last of those entries has them all. */
static bool check_completeness(struct sim_checker *checker, uint32_t id,
                               uint64_t term, sim_tip tip)
{
    uint64_t index = checker__committed_before(checker, term);
    if (index == 0 || checker->exempt.hidden_log) {
        return true;
    }
    checker__count(checker, SIM_LEADER_COMPLETENESS);
    index = checker__kept_index(checker, index);
    const struct checker_commit *commit = checker__committed(checker, index);
    if (sim_log_tree_contains(checker->tree, tip, commit->tip)) {
        return true;
    }
    SHOW_ENTRY_AT(checker, "the new leader has", tip, index);
    SHOW_TIP(checker, "committed there", commit->tip);
    return checker__violate(
        checker, SIM_CHECK_NEW_LEADER_LACKS_ENTRY, id, commit->node,
        "node %u became leader of term %" PRIu64
        " without %s, which node %u had committed in term %" PRIu64
        "; the log of node %u has %s.",
        id, term, checker__entry(checker, commit->tip).text, commit->node,
        commit->term, id, sim_phrase_entry_at(checker->tree, tip, index).text);
}

SIM_RARE static bool report_overwritten(struct sim_checker *checker,
                                        uint32_t id, uint64_t term,
                                        sim_tip from, sim_tip to)
{
    SHOW_ENTRY_AT(checker, "it has", to, checker__fork(checker, from, to));
    SHOW_ENTRY_AT(checker, "it had", from, checker__fork(checker, from, to));
    return checker__violate(
        checker, SIM_CHECK_LOG_OVERWRITTEN, id, SIM_NONE,
        "node %u, leader of term %" PRIu64
        ", overwrote or deleted entries in its log from index %" PRIu64
        " on: the log ended with %s, and now it %s.",
        id, term, checker__fork(checker, from, to),
        checker__entry(checker, from).text, checker__end(checker, to).text);
}

/* Checks that a leader of `term` only appends to the log `from`. */
static bool check_append_only(struct sim_checker *checker, uint32_t id,
                              uint64_t term, sim_tip from, sim_tip to)
{
    if (from == to) {
        return true;
    }
    checker__count(checker, SIM_LEADER_APPEND_ONLY);
    return sim_log_tree_contains(checker->tree, to, from) ||
           report_overwritten(checker, id, term, from, to);
}

/* Includes votes that cannot be seen. A child process may vote and go on to a
 * later term within one step, and its messages may not show that. If it shows
 * the vote in the later term, the votes of the earlier one are no longer known.
 */
struct sim_set checker__votes(const struct sim_checker *checker, uint32_t id,
                              uint64_t term)
{
    const struct checker_node *node = &checker->nodes[id];
    struct sim_set votes =
        node->votes_term == term ? node->votes : (struct sim_set){{0}};
    bool unseen = checker->exempt.interleaving;
    for (uint32_t i = 1; unseen && i <= checker->n_nodes; i++) {
        const struct checker_node *voter = &checker->nodes[i];
        if (node->votes_term > term ||
            (voter->highest_term > term && voter->vote.term != term)) {
            sim_set_add(&votes, i);
        }
    }
    return votes;
}

/* Checks that a leader has the votes of a majority of the members in its own
 * log (paper, 5.2). */
static bool has_votes(struct sim_checker *checker, uint32_t id, uint64_t term,
                      sim_tip tip)
{
    struct sim_set votes = checker__votes(checker, id, term);
    struct checker_span span =
        checker__in_force(checker, id, tip, checker->nodes[id].commit_index);
    const struct sim_configuration *members = NULL;
    const struct sim_configuration *latest = NULL;
    if (!checker->sees_all_requests || checker->exempt.hidden_vote) {
        return true;
    }
    checker__count(checker, SIM_ELECTION_SAFETY);
    while (checker__next(checker, &span, &members)) {
        if (members == NULL || sim_configuration_is_quorum(members, &votes)) {
            return true; /* unreadable members are reported elsewhere */
        }
        latest = latest == NULL ? members : latest;
    }
    struct sim_set voters = sim_set_union(&latest->voters, &latest->old_voters);
    struct sim_set others = sim_set_without(&voters, &votes);
    uint32_t n_voters = sim_set_count(&voters);
    sim_show_tally(&checker->evidence, "voted for it", &votes, latest);
    return checker__violate(
        checker, SIM_CHECK_LEADER_WITHOUT_MAJORITY, id, SIM_NONE,
        "node %u became leader of term %" PRIu64
        ", but only %u of %u voters had voted for it.",
        id, term, n_voters - sim_set_count(&others), n_voters);
}

bool checker__may_have_led(const struct sim_checker *checker, uint32_t id,
                           uint64_t term)
{
    const struct checker_node *node = &checker->nodes[id];
    if (!checker->exempt.late_outputs || node->term <= term) {
        return false;
    }
    const struct sim_set votes = checker__votes(checker, id, term);
    const struct sim_configuration *members =
        sim_memberships_of(checker->memberships, node->tip);
    bool are_votes_known = node->votes_term <= term && members != NULL;
    return !are_votes_known || sim_configuration_is_quorum(members, &votes);
}

bool checker__is_voter(struct sim_checker *checker, uint32_t id, sim_tip tip)
{
    struct checker_span span =
        checker__in_force(checker, id, tip, checker->nodes[id].commit_index);
    const struct sim_configuration *members = NULL;
    while (checker__next(checker, &span, &members)) {
        if (members == NULL || sim_configuration_is_voter(members, id)) {
            return true;
        }
    }
    return false;
}

SIM_RARE static bool check_election(struct sim_checker *checker, uint32_t id,
                                    uint64_t term, sim_tip tip)
{
    sim_tip before = checker->nodes[id].tip;
    uint32_t vote = checker->nodes[id].hard_state.vote;
    /* A node that shows a vote for another may never have campaigned. */
    if (checker->traits.owns_storage && vote != SIM_NONE && vote != id &&
        !has_votes(checker, id, term, before)) {
        return false;
    }
    if ((checker__is_voter(checker, id, before) &&
         !checker__voted(checker, id, term, id, 0, "leads")) ||
        !has_votes(checker, id, term, before) ||
        !check_completeness(checker, id, term, before) ||
        !check_append_only(checker, id, term, before, tip)) {
        return false;
    }
    add_election(checker, &(struct checker_election){
                              .term = term,
                              .time_us = checker->time_us,
                              .node = id,
                              .elected_tip = before,
                              .tip = tip,
                          });
    return true;
}

SIM_RARE static bool
report_second_leader(struct sim_checker *checker, uint32_t id,
                     const struct checker_election *election)
{
    sim_show_node(&checker->evidence, "second leader", id);
    sim_show_node(&checker->evidence, "first leader", election->node);
    sim_show_term(&checker->evidence, "both lead", election->term);
    if (checker->traits.hides_role) {
        return checker__violate(checker, SIM_CHECK_SECOND_LEADER_IN_TERM,
                                election->node, id,
                                "node %u said that it leads term %" PRIu64
                                ", but node %u said the same at %s.",
                                id, election->term, election->node,
                                sim_time(election->time_us).text);
    }
    return checker__violate(
        checker, SIM_CHECK_SECOND_LEADER_IN_TERM, election->node, id,
        "node %u became leader of term %" PRIu64
        ", but node %u had already been elected in that term, at %s.",
        id, election->term, election->node, sim_time(election->time_us).text);
}

bool checker__leader(struct sim_checker *checker, uint32_t id, uint64_t term,
                     sim_tip tip)
{
    checker__count(checker, SIM_ELECTION_SAFETY);
    struct checker_election *election = checker__election(checker, term);
    if (election == NULL) {
        return check_election(checker, id, term, tip);
    }
    if (election->node != id) {
        return report_second_leader(checker, id, election);
    }
    if (!check_append_only(checker, id, term, election->tip, tip)) {
        return false;
    }
    election->tip = tip;
    return true;
}

void sim_checker_claim(struct sim_checker *checker, uint32_t id, uint64_t term,
                       uint64_t time_us)
{
    const struct checker_election *election = checker__election(checker, term);
    if (checker->violated) {
        return;
    }
    checker__count(checker, SIM_ELECTION_SAFETY);
    if (election == NULL) {
        add_election(checker,
                     &(struct checker_election){.term = term,
                                                .time_us = time_us,
                                                .node = id,
                                                .elected_tip = SIM_ROOT,
                                                .tip = SIM_ROOT});
    } else if (election->node != id) {
        report_second_leader(checker, id, election);
    }
}

void checker__led_until(struct sim_checker *checker, uint32_t id, uint64_t term,
                        sim_tip tip)
{
    const struct sim_log_tree *tree = checker->tree;
    struct checker_election *election = checker__election(checker, term);
    while (tip != SIM_ROOT && sim_log_tree_position(tree, tip).term > term) {
        tip = sim_log_tree_parent(tree, tip);
    }
    if (election != NULL && election->node == id &&
        sim_log_tree_position(tree, tip).term == term &&
        sim_log_tree_contains(tree, tip, election->tip)) {
        election->tip = tip;
    }
}
