/* Situations of changes of the members, and of who counts. */
#include "sim/checks/coverage/internal.h"

static bool is_member(const struct sim_configuration *members, uint32_t node)
{
    return sim_configuration_is_voter(members, node) ||
           sim_set_has(&members->learners, node);
}

/* --- another configuration ------------------------------------------------ */

static bool promotes(const struct sim_configuration *before,
                     const struct sim_configuration *after)
{
    struct sim_set others = sim_set_without(&after->voters, &before->learners);
    return !sim_set_equal(&others, &after->voters);
}

static void appended(struct sim_situations *situations,
                     const struct sim_observation *seen, sim_tip former)
{
    const struct sim_configuration *before =
        &situations__node(situations, seen)->members;
    const struct sim_configuration *after = seen->members;
    bool was_joint = sim_configuration_is_joint(before);
    bool is_joint = sim_configuration_is_joint(after);
    if (!was_joint && is_joint) {
        situations__count(situations, SIM_JOINT_ENTERED);
    }
    if (was_joint && !is_joint) {
        situations__count(situations, SIM_JOINT_LEFT);
        if (sim_log_tree_position(situations->tree, former).term <
            seen->after->hard_state.term) {
            situations__count(situations, SIM_JOINT_LEFT_BY_LATER_LEADER);
        }
    }
    if (promotes(before, after)) {
        situations__count(situations, SIM_LEARNER_PROMOTED);
    }
    if (sim_set_has(&before->voters, seen->node) &&
        !sim_set_has(&after->voters, seen->node)) {
        situations__count(situations, SIM_LEADER_REMOVES_ITSELF);
    }
}

static void rolled_back(struct sim_situations *situations, sim_tip former)
{
    const struct sim_configuration *members =
        sim_memberships_of(situations->memberships, former);
    situations__count(situations, SIM_CONFIGURATION_ROLLED_BACK);
    if (members != NULL && sim_configuration_is_joint(members)) {
        situations__count(situations, SIM_JOINT_ROLLED_BACK);
    }
}

void situations__members(struct sim_situations *situations,
                         const struct sim_observation *seen)
{
    const struct sim_log_tree *tree = situations->tree;
    sim_tip former = sim_log_tree_configuration(tree, seen->tip_before);
    sim_tip latest = sim_log_tree_configuration(tree, seen->tip_after);
    if (situations__leads_on(seen) && latest != former) {
        appended(situations, seen, former);
    } else if (seen->message != NULL &&
               seen->message->kind == SIM_MESSAGE_APPEND_REQUEST &&
               situations__hears(seen) &&
               !sim_log_tree_contains(tree, seen->tip_after, former)) {
        rolled_back(situations, former);
    }
}

/* --- changes that are refused --------------------------------------------- */

/* A node says only that it may be otherwise later. What comes first is a
 * transfer under way, which it may have begun of itself. */
void situations__change(struct sim_situations *situations,
                        const struct sim_observation *seen)
{
    const struct sim_output *refusal = situations__refusal(seen);
    const struct situations_node *node = situations__node(situations, seen);
    const struct sim_configuration *wanted = seen->input->change.members;
    uint64_t term = seen->after->hard_state.term;
    struct sim_set fresh =
        sim_set_without(&wanted->voters, &node->members.voters);
    if (refusal == NULL || refusal->rejected.reason != SIM_LATER ||
        seen->after->role != SIM_LEADER || node->transfer_term == term) {
        return;
    }
    if (seen->after->configuration.index > seen->after->commit_index ||
        sim_configuration_is_joint(&node->members)) {
        situations__count(situations, SIM_CHANGE_REFUSED_AS_PENDING);
    } else if (node->committed_term != term) {
        situations__count(situations, SIM_CHANGE_REFUSED_BEFORE_NO_OP);
    } else if (!sim_set_is_empty(&fresh)) {
        situations__count(situations, SIM_PROMOTION_REFUSED);
    }
}

/* --- those who do not count ----------------------------------------------- */

/* A pre-vote changes nothing in any case; it is in vain for certain where the
 * log is too old. */
void situations__outsider_asks(struct sim_situations *situations,
                               const struct sim_observation *seen)
{
    const struct sim_configuration *members =
        &situations__node(situations, seen)->members;
    const struct sim_message *message = seen->message;
    bool older = sim_position_compare(message->place, seen->before->last) < 0;
    bool in_vain = message->kind == SIM_MESSAGE_VOTE_REQUEST || older;
    if (in_vain && message->term > seen->before->hard_state.term &&
        seen->after->hard_state.term == seen->before->hard_state.term &&
        sim_configuration_is_voter(members, seen->node) &&
        !is_member(members, situations__from(seen))) {
        situations__count(situations, SIM_OUTSIDER_CAMPAIGNS_IN_VAIN);
    }
}

void situations__first_entries(struct sim_situations *situations,
                               const struct sim_observation *seen)
{
    if (!is_member(&situations__node(situations, seen)->members, seen->node)) {
        situations__count(situations, SIM_STRANGER_GETS_FIRST_ENTRIES);
    }
}

/* --- those who decide ----------------------------------------------------- */

static bool needs_witness(const struct sim_configuration *members,
                          const struct sim_set *set)
{
    struct sim_set full = sim_set_without(set, &members->witnesses);
    return sim_configuration_is_quorum(members, set) &&
           !sim_configuration_is_quorum(members, &full);
}

void situations__elected_members(struct sim_situations *situations,
                                 const struct sim_observation *seen,
                                 const struct sim_set *votes)
{
    const struct sim_configuration *members =
        &situations__node(situations, seen)->members;
    if (sim_configuration_is_joint(members)) {
        situations__count(situations, SIM_JOINT_SPANS_LEADER_CHANGE);
    }
    if (seen->before->configuration.index > seen->before->commit_index) {
        situations__count(situations, SIM_LEADER_OF_UNCOMMITTED_MEMBERS);
    }
    if (needs_witness(members, votes)) {
        situations__count(situations, SIM_WITNESS_DECIDES_VOTE);
    }
}

void situations__committed_by_witness(struct sim_situations *situations,
                                      const struct sim_observation *seen)
{
    const struct situations_node *node = situations__node(situations, seen);
    uint64_t index = seen->after->commit_index;
    uint64_t term = seen->after->hard_state.term;
    struct sim_set holders = {{0}};
    for (uint32_t i = 1; i <= situations->n; i++) {
        uint64_t match =
            i == seen->node
                ? situations__durable_index(situations, node)
                : situations__pair(situations, seen->node, term, i)->match;
        if (match >= index) {
            sim_set_add(&holders, i);
        }
    }
    if (needs_witness(&node->members, &holders)) {
        situations__count(situations, SIM_WITNESS_DECIDES_COMMIT);
    }
}
