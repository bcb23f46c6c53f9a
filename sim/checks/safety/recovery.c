/* Checks what a program recovers from its own storage. The checker cannot see
 * what is durable, so it takes the shown state as the disk. After a crash a
 * node may show less, but not less than it promised by a readable message, by
 * leading, or by a vote that a leader needed. As with any disk, a majority has
 * to keep each committed entry. */
#include <inttypes.h>

#include "sim/checks/safety/internal.h"

void checker__promise(struct sim_checker *checker, uint32_t id, uint64_t term,
                      uint32_t vote)
{
    struct checker_node *node = &checker->nodes[id];
    if (term > node->promised.term ||
        (term == node->promised.term && vote != SIM_NONE)) {
        node->promised = (struct sim_hard_state){term, vote};
    }
}

void checker__promise_log(struct sim_checker *checker, uint32_t id,
                          sim_tip entry)
{
    struct checker_node *node = &checker->nodes[id];
    if (!sim_log_tree_contains(checker->tree, node->promised_log, entry)) {
        node->promised_log = entry;
    }
}

void checker__release_log(struct sim_checker *checker, uint32_t id, sim_tip tip)
{
    const struct sim_log_tree *tree = checker->tree;
    sim_tip *log = &checker->nodes[id].promised_log;
    if (!sim_log_tree_contains(tree, tip, *log)) {
        checker->nodes[id].exempt.failed_write = false;
    }
    *log =
        sim_log_tree_ancestor(tree, tip, sim_log_tree_common(tree, tip, *log));
}

/* Returns whether `found` has the term and vote of `wanted`, or a later
 * term. */
static bool covers(const struct sim_checker *checker,
                   struct sim_hard_state found, struct sim_hard_state wanted)
{
    return found.term > wanted.term ||
           (found.term == wanted.term &&
            (wanted.vote == SIM_NONE || found.vote == wanted.vote ||
             checker->exempt.hidden_vote));
}

bool checker__is_vote_needed(const struct sim_checker *checker, uint32_t id,
                             struct sim_hard_state vote)
{
    const struct checker_node *candidate = &checker->nodes[vote.vote];
    const struct checker_election *election =
        checker__election(checker, vote.term);
    if (candidate->votes_term != vote.term || election == NULL ||
        election->node != vote.vote || checker->exempt.members_at_commit ||
        checker->exempt.hidden_vote) {
        return false;
    }
    struct sim_set votes = checker__votes(checker, vote.vote, vote.term);
    const struct sim_configuration *members =
        sim_memberships_of(checker->memberships, election->elected_tip);
    votes = sim_set_without(&votes, &candidate->withdrawn);
    sim_set_remove(&votes, id);
    return members != NULL && !sim_configuration_is_quorum(members, &votes);
}

/* Withdraws a vote that node `id` showed and has forgotten. It may never have
 * been sent, unless the other votes are too few to explain the election. */
static void withdraw_vote(struct sim_checker *checker, uint32_t id)
{
    struct checker_node *node = &checker->nodes[id];
    struct sim_hard_state vote = node->vote;
    struct checker_node *candidate = &checker->nodes[vote.vote];
    node->vote = node->promised;
    node->is_vote_unproven = false;
    if (candidate->votes_term == vote.term) {
        sim_set_add(&candidate->withdrawn, id);
    }
    if (checker__is_vote_needed(checker, id, vote)) {
        checker__promise(checker, id, vote.term, vote.vote);
    }
}

/* Returns whether the node could campaign in the same term again, and win by
 * votes that were given for a log that it has lost. */
static bool has_lost_campaign(const struct sim_checker *checker,
                              const struct checker_node *node, sim_tip tip,
                              uint64_t term)
{
    return term < node->asked_term &&
           sim_position_compare(sim_log_tree_position(checker->tree, tip),
                                node->asked_with) < 0;
}

static void check_promises_kept(struct sim_checker *checker, uint32_t id,
                                sim_tip tip, struct sim_hard_state found)
{
    const struct checker_node *node = &checker->nodes[id];
    struct sim_hard_state promised = node->promised;
    if (has_lost_campaign(checker, node, tip, found.term) &&
        node->asked_term > promised.term) {
        promised = (struct sim_hard_state){.term = node->asked_term};
    }
    if (found.term < promised.term) {
        sim_show_term(&checker->evidence, "it restarted in", found.term);
        sim_show_term(&checker->evidence, "others relied on", promised.term);
        checker__violate(checker, SIM_CHECK_TERM_FORGOTTEN, id, SIM_NONE,
                         "node %u restarted in term %" PRIu64
                         ", but others had relied on it in term %" PRIu64 ".",
                         id, found.term, promised.term);
    } else if (checker__is_behind_log(checker, tip, found.term)) {
        checker__violate(checker, SIM_CHECK_TERM_FORGOTTEN, id, SIM_NONE,
                         "node %u restarted in term %" PRIu64
                         ", but its log %s.",
                         id, found.term, checker__end(checker, tip).text);
    } else if (!covers(checker, found, promised)) {
        sim_show_hard_state(&checker->evidence, "it restarted with", found);
        sim_show_hard_state(&checker->evidence, "it had promised", promised);
        checker__violate(checker, SIM_CHECK_VOTE_FORGOTTEN, id, promised.vote,
                         "node %u restarted with %s, but it had given its vote "
                         "in that term to node %u.",
                         id, checker__hard_state(found).text, promised.vote);
    } else if (!sim_log_tree_contains(checker->tree, tip, node->promised_log)) {
        SHOW_TIP(checker, "it had acknowledged", node->promised_log);
        SHOW_TIP(checker, "its log ends with", tip);
        checker__violate(checker, SIM_CHECK_ENTRIES_FORGOTTEN, id, SIM_NONE,
                         "node %u restarted without %s, which it had "
                         "acknowledged: its log %s.",
                         id, checker__entry(checker, node->promised_log).text,
                         checker__end(checker, tip).text);
    }
}

/* A node may crash while it truncates. Older entries that the leader of its
 * term lacks were not committed before that term, so no node relies on this
 * copy. */
static void release_overruled(struct sim_checker *checker, uint32_t id,
                              uint64_t term)
{
    const struct checker_election *election = checker__election(checker, term);
    sim_tip promised = checker->nodes[id].promised_log;
    if (election != NULL &&
        sim_log_tree_position(checker->tree, promised).term < term) {
        checker__release_log(checker, id, election->elected_tip);
    }
}

void sim_checker_forgive(struct sim_checker *checker, uint32_t id, sim_tip tip)
{
    struct checker_node *node = &checker->nodes[id];
    if (!sim_log_tree_contains(checker->tree, node->lost, node->durable)) {
        node->lost = node->durable;
    }
    node->durable = tip;
    node->promised = (struct sim_hard_state){.term = 0};
    node->promised_log = SIM_ROOT;
    node->asked_term = 0;
    node->exempt.damaged_file = true;
}

void sim_checker_recover(struct sim_checker *checker, uint32_t id, sim_tip tip,
                         struct sim_hard_state found)
{
    struct checker_node *node = &checker->nodes[id];
    if (checker->violated) {
        return;
    }
    if (node->vote.vote != SIM_NONE && !covers(checker, found, node->vote) &&
        !node->exempt.damaged_file) {
        withdraw_vote(checker, id);
    }
    checker->n_recoveries += node->promised.term > 0;
    release_overruled(checker, id, found.term);
    check_promises_kept(checker, id, tip, found);
    node->hard_state = (struct sim_hard_state){.term = 0};
    node->had_snapshot = 0;
    node->asked_term = 0;
}
