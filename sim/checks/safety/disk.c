/* Checks a node's terms and votes, and that what its messages promise is on its
 * disk. A check returns false after a violation; so does each report_...().
 * `made_in_term` is a message's sender's term when it made the message, which
 * may leave later. */
#include "sim/checks/safety/internal.h"

#include <inttypes.h>

SIM_RARE static bool report_lower_term(struct sim_checker *checker, uint32_t id,
                                       uint64_t term)
{
    sim_show_term(&checker->evidence, "it is in", term);
    sim_show_term(&checker->evidence, "it was in", checker->nodes[id].term);
    return checker__violate(checker, SIM_CHECK_TERM_WENT_BACK, id, SIM_NONE,
                            "the term of node %u went back from %" PRIu64
                            " to %" PRIu64 ".",
                            id, checker->nodes[id].term, term);
}

bool checker__term(struct sim_checker *checker, uint32_t id, uint64_t term)
{
    struct checker_node *node = &checker->nodes[id];
    checker__count(checker, SIM_MONOTONIC_TERM);
    if (term < node->term) {
        return report_lower_term(checker, id, term);
    }
    node->term = term;
    return true;
}

/* Returns whether the node may give its own vote to another candidate. No node
 * relies on that vote until it leads, and a program with its own data is held
 * only to its promises. If it leads the term after all, it has voted twice. */
static bool may_give_up(const struct sim_checker *checker, uint32_t id,
                        struct sim_hard_state vote)
{
    const struct checker_election *election =
        checker__election(checker, vote.term);
    return checker->exempt.own_vote && vote.vote == id &&
           (election == NULL || election->node != id);
}

/* Returns whether the latest vote that the node showed may be that of an older
 * term, which it has not given again. */
static bool may_be_left_over(const struct sim_checker *checker, uint32_t id)
{
    const struct checker_node *node = &checker->nodes[id];
    return node->is_vote_unproven &&
           !checker__is_vote_needed(checker, id, node->vote);
}

/* Names the votes in the order in which the node cast them. The earlier one may
 * be the later to bind: its message leaves late, or the node gave up its own
 * vote and now relies on it. */
SIM_RARE static bool report_two_votes(struct sim_checker *checker, uint32_t id,
                                      uint64_t term, uint32_t candidate)
{
    const struct checker_node *node = &checker->nodes[id];
    bool is_earlier = node->first_vote.term == term &&
                      node->first_vote.vote == candidate &&
                      (candidate == id || !checker->exempt.carried_vote);
    uint32_t first = is_earlier ? candidate : node->vote.vote;
    uint32_t second = is_earlier ? node->vote.vote : candidate;
    sim_show_vote(&checker->evidence, "its second vote", term, second);
    sim_show_vote(&checker->evidence, "its first vote", term, first);
    return checker__violate(
        checker, SIM_CHECK_SECOND_VOTE_IN_TERM, id, SIM_NONE,
        "node %u voted twice in term %" PRIu64
        ": first for node %u, then for node %u.%s",
        id, term, first, second,
        is_earlier ? " It now acts on the first vote." : "");
}

/* Checks that a vote that cannot be taken back is the only one in its term. */
SIM_RARE static bool check_one_vote(struct sim_checker *checker, uint32_t id,
                                    uint64_t term, uint32_t candidate)
{
    struct checker_node *node = &checker->nodes[id];
    struct sim_hard_state *vote = &node->vote;
    checker__count(checker, SIM_ONE_VOTE_PER_TERM);
    checker__note_cast(node, (struct sim_hard_state){term, candidate});
    if (term == vote->term && candidate != vote->vote &&
        vote->vote != SIM_NONE && !may_give_up(checker, id, *vote) &&
        !may_be_left_over(checker, id)) {
        return report_two_votes(checker, id, term, candidate);
    }
    if (term > vote->term && vote->vote != SIM_NONE) {
        node->earlier_vote = vote->vote;
    }
    if (term > vote->term || (term == vote->term && candidate != vote->vote)) {
        node->is_vote_unproven =
            checker->exempt.carried_vote && candidate == node->earlier_vote;
        *vote = (struct sim_hard_state){.term = term, .vote = candidate};
    }
    return true;
}

/* Notes that the disk of node `id` has, or had, this vote. */
static void note_vote(struct sim_checker *checker, uint32_t id, uint64_t term,
                      uint32_t candidate)
{
    struct checker_node *node = &checker->nodes[candidate];
    if (term > node->votes_term) {
        node->votes_term = term;
        node->votes = node->withdrawn = (struct sim_set){{0}};
    }
    if (term == node->votes_term) {
        sim_set_add(&node->votes, id);
        sim_set_remove(&node->withdrawn, id);
    }
}

void sim_checker_unshown_vote(struct sim_checker *checker, uint32_t node,
                              struct sim_hard_state vote)
{
    struct checker_node *voter = &checker->nodes[node];
    if (checker->violated) {
        return;
    }
    note_vote(checker, node, vote.term, vote.vote);
    if (vote.term > voter->vote.term ||
        (vote.term == voter->vote.term && voter->vote.vote == SIM_NONE)) {
        check_one_vote(checker, node, vote.term, vote.vote);
        voter->is_vote_unproven = true;
    }
}

/* Returns whether node `id` voted for another candidate in `term`. It has left
 * that term, so its latest vote does not show this. */
SIM_RARE static bool voted_for_another(const struct sim_checker *checker,
                                       uint32_t id, uint64_t term,
                                       uint32_t candidate)
{
    for (uint32_t other = 1; other <= checker->n_nodes; other++) {
        const struct checker_node *node = &checker->nodes[other];
        if (other != candidate && node->votes_term == term &&
            sim_set_has(&node->votes, id) &&
            !sim_set_has(&node->withdrawn, id)) {
            return true;
        }
    }
    return false;
}

SIM_RARE static bool report_lower_disk_term(struct sim_checker *checker,
                                            uint32_t id, uint64_t term)
{
    sim_show_term(&checker->evidence, "its disk has", term);
    sim_show_term(&checker->evidence, "its disk had",
                  checker->nodes[id].hard_state.term);
    return checker__violate(
        checker, SIM_CHECK_DURABLE_TERM_WENT_BACK, id, SIM_NONE,
        "the term on the disk of node %u went back from %" PRIu64 " to %" PRIu64
        ".",
        id, checker->nodes[id].hard_state.term, term);
}

/* Checks that the durable term never goes back. No promise leaves with a higher
 * one (see term_is_durable()), so this also holds a restarted node to what
 * others have seen of its earlier incarnations. */
bool checker__disk(struct sim_checker *checker, uint32_t id,
                   struct sim_hard_state hard_state)
{
    struct checker_node *node = &checker->nodes[id];
    checker__count(checker, SIM_MONOTONIC_TERM);
    if (hard_state.term < node->hard_state.term) {
        return report_lower_disk_term(checker, id, hard_state.term);
    }
    bool is_new = hard_state.term != node->hard_state.term ||
                  hard_state.vote != node->hard_state.vote;
    node->hard_state = hard_state;
    if (hard_state.term > node->highest_term) {
        node->highest_term = hard_state.term;
    }
    if (!is_new || hard_state.vote == SIM_NONE) {
        return true;
    }
    note_vote(checker, id, hard_state.term, hard_state.vote);
    if (hard_state.term == node->vote.term &&
        hard_state.vote == node->vote.vote &&
        hard_state.vote != node->earlier_vote) {
        node->is_vote_unproven = false; /* it was unshown so far */
    }
    return check_one_vote(checker, id, hard_state.term, hard_state.vote);
}

/* Returns whether the node is the only voter and began `term` itself. No other
 * node can be elected in that term, so storing the term is enough. */
static bool begins_term_alone(const struct sim_checker *checker, uint32_t id,
                              uint64_t term)
{
    const struct checker_node *node = &checker->nodes[id];
    const struct sim_configuration *members =
        sim_memberships_of(checker->memberships, node->tip);
    return node->hard_state.term == term && node->hard_state.vote == SIM_NONE &&
           term > node->first_term && members != NULL &&
           !sim_configuration_is_joint(members) &&
           sim_set_count(&members->voters) == 1 &&
           sim_set_has(&members->voters, id);
}

/* Requires that the disk holds exactly this vote. A later term on the disk also
 * counts if the vote was `made_in_term` in its own term and only waited for
 * entries, because the vote cannot be taken back then. */
bool checker__voted(struct sim_checker *checker, uint32_t id, uint64_t term,
                    uint32_t candidate, uint64_t made_in_term, const char *verb)
{
    if (!check_one_vote(checker, id, term, candidate)) {
        return false;
    }
    if (term == checker->nodes[id].vote.term) {
        checker->nodes[id].is_vote_unproven = false;
    }
    checker__count(checker, SIM_DURABLE_BEFORE_ACKNOWLEDGED);
    if (checker->traits.owns_storage) {
        checker__promise(checker, id, term, candidate);
    }
    struct sim_hard_state durable = checker->nodes[id].hard_state;
    if (durable.term == term && durable.vote == candidate) {
        return true;
    }
    if (durable.term > term &&
        (made_in_term == term || checker->exempt.late_outputs) &&
        !voted_for_another(checker, id, term, candidate)) {
        note_vote(checker, id, term, candidate);
        return true;
    }
    if (candidate == id && begins_term_alone(checker, id, term)) {
        note_vote(checker, id, term, candidate);
        return true;
    }
    note_vote(checker, id, term, candidate); /* It was cast all the same. */
    sim_show_hard_state(&checker->evidence, "its disk has", durable);
    sim_show_vote(&checker->evidence, "it relies on", term, candidate);
    return checker__violate(checker, SIM_CHECK_VOTE_NOT_DURABLE, id, candidate,
                            "node %u %s in term %" PRIu64
                            ", but the vote for node %u that this requires is "
                            "not on its disk, which holds %s.",
                            id, verb, term, candidate,
                            checker__hard_state(durable).text);
}

SIM_RARE static bool report_unstored_term(struct sim_checker *checker,
                                          uint32_t id, uint32_t to,
                                          uint64_t term)
{
    sim_show_hard_state(&checker->evidence, "its disk has",
                        checker->nodes[id].hard_state);
    sim_show_term(&checker->evidence, "its message has", term);
    return checker__violate(
        checker, SIM_CHECK_TERM_NOT_DURABLE, id, to,
        "node %u sent node %u a message of term %" PRIu64
        " before that term was on its disk, which holds %s.",
        id, to, term, checker__hard_state(checker->nodes[id].hard_state).text);
}

/* Checks that `term`, which node `id` sends to node `to`, is on its disk. */
static bool term_is_durable(struct sim_checker *checker, uint32_t id,
                            uint32_t to, uint64_t term)
{
    checker__count(checker, SIM_DURABLE_BEFORE_ACKNOWLEDGED);
    if (checker->traits.owns_storage) {
        checker__promise(checker, id, term, SIM_NONE);
    }
    return checker->nodes[id].hard_state.term >= term ||
           report_unstored_term(checker, id, to, term);
}

/* Returns whether a message of `term` was made in it, or the disk is in it. */
static bool is_of_its_term(const struct checker_node *node, uint64_t term,
                           uint64_t made_in_term)
{
    return node->hard_state.term == term || made_in_term == term;
}

/* Reports a wrong acknowledgement of the disk's `entry` (SIM_NO_TIP: none). */
SIM_RARE static bool report_entries(struct sim_checker *checker, uint32_t id,
                                    uint32_t to, uint64_t made_in_term,
                                    const struct sim_message *message,
                                    sim_tip entry)
{
    const struct checker_node *node = &checker->nodes[id];
    uint64_t term = message->term;
    uint64_t match = message->match_index;
    const struct checker_election *leader = checker__election(checker, term);
    if (!is_of_its_term(node, term, made_in_term)) {
        sim_show_term(&checker->evidence, "it acknowledged in", term);
        sim_show_hard_state(&checker->evidence, "its disk has",
                            node->hard_state);
        return checker__violate(
            checker, SIM_CHECK_ACKNOWLEDGED_IN_OLD_TERM, id, to,
            "node %u acknowledged entries to node %u in term %" PRIu64
            ", but its disk already holds %s.",
            id, to, term, checker__hard_state(node->hard_state).text);
    }
    if (entry == SIM_NO_TIP) {
        sim_show_index(&checker->evidence, "it acknowledged", match);
        SHOW_TIP(checker, "its disk ends with", node->durable);
        return checker__violate(
            checker, SIM_CHECK_ENTRIES_NOT_DURABLE, id, to,
            "node %u acknowledged entries up to %" PRIu64
            " to node %u in term %" PRIu64 ", but the log on its disk %s.",
            id, match, to, term, checker__end(checker, node->durable).text);
    }
    if (leader == NULL || leader->node != to) {
        sim_show_node(&checker->evidence, "it acknowledged to", to);
        sim_show_term(&checker->evidence, "which did not lead", term);
        return checker__violate(
            checker, SIM_CHECK_ACKNOWLEDGED_TO_NON_LEADER, id, to,
            "node %u acknowledged entries to node %u in term %" PRIu64
            ", but node %u was never leader of that term.",
            id, to, term, to);
    }
    SHOW_TIP(checker, "it acknowledged", entry);
    SHOW_ENTRY_AT(checker, "the leader has", leader->tip, match);
    return checker__violate(
        checker, SIM_CHECK_ACKNOWLEDGED_DIFFERENT_ENTRY, id, to,
        "node %u acknowledged entries up to %" PRIu64
        " to node %u, the leader of term %" PRIu64
        ", but its disk has %s where the leader has %s.",
        id, match, to, term, checker__entry(checker, entry).text,
        sim_phrase_entry_at(checker->tree, leader->tip, match).text);
}

/* Checks the claim of node `id` that its log matches that of the leader `to` up
 * to an index. A leader that batches events can have sent entries that the next
 * leader replaced before they were written or seen. A match at index 0 promises
 * only the term, so an old leader may hear that too. */
static bool entries_are_durable(struct sim_checker *checker, uint32_t id,
                                uint32_t to, uint64_t made_in_term,
                                const struct sim_message *message)
{
    uint64_t term = message->term;
    uint64_t match = message->match_index;
    if (match == 0) {
        return true;
    }
    const struct sim_log_tree *tree = checker->tree;
    const struct checker_node *node = &checker->nodes[id];
    if (checker->exempt.late_outputs && node->hard_state.term > term) {
        return true; /* it had them when it left the term, as its votes know */
    }
    const struct checker_election *leader = checker__election(checker, term);
    sim_tip entry = sim_log_tree_ancestor(tree, node->durable,
                                          checker__kept_index(checker, match));
    bool matches =
        entry != SIM_NO_TIP &&
        (leader == NULL
             ? checker__may_have_led(checker, to, term)
             : leader->node == to &&
                   (sim_log_tree_contains(tree, leader->tip, entry) ||
                    sim_log_tree_common(tree, leader->tip, entry) >= match ||
                    (checker->exempt.late_outputs &&
                     sim_log_tree_contains(tree, entry, leader->tip))));
    bool holds = is_of_its_term(node, term, made_in_term) && matches;
    if (holds && checker->traits.owns_storage) {
        checker__promise_log(checker, id, entry);
    }
    return holds ||
           report_entries(checker, id, to, made_in_term, message, entry);
}

bool checker__message(struct sim_checker *checker, uint32_t id, uint32_t to,
                      const struct sim_message *message, uint64_t made_in_term)
{
    switch (message->kind) {
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
        /* A pre-vote asks about a term that no node is in yet and promises
         * nothing (dissertation, 9.6). */
        return true;
    case SIM_MESSAGE_VOTE_REQUEST:
        /* A program may ask before it has stored the term and its own vote.
         * Both are required when it leads; see recovery.c for its log. */
        if (checker->exempt.own_vote &&
            message->term >= checker->nodes[id].asked_term) {
            checker->nodes[id].asked_term = message->term;
            checker->nodes[id].asked_with = message->place;
        }
        if (!checker->exempt.own_vote &&
            !checker__is_voter(checker, id, checker->nodes[id].tip)) {
            return term_is_durable(checker, id, to, message->term);
        }
        return checker->exempt.own_vote ||
               checker__voted(checker, id, message->term, id, made_in_term,
                              "asks for votes");
    case SIM_MESSAGE_VOTE_RESPONSE:
        /* A refusal promises nothing: a server that forgets the term does
         * nothing in it that it could contradict. */
        return !message->granted ||
               checker__voted(checker, id, message->term, to, made_in_term,
                              "grants a vote");
    case SIM_MESSAGE_APPEND_REQUEST:
    case SIM_MESSAGE_INSTALL_REQUEST:
    case SIM_MESSAGE_TIMEOUT_NOW:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
        return term_is_durable(checker, id, to, message->term);
    case SIM_MESSAGE_APPEND_RESPONSE:
    case SIM_MESSAGE_INSTALL_RESPONSE:
        /* A snapshot counts as the entries that it covers. */
        return !message->granted ||
               (term_is_durable(checker, id, to, message->term) &&
                entries_are_durable(checker, id, to, made_in_term, message));
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
    return true;
}
