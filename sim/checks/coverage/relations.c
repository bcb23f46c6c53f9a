#include "sim/checks/coverage/relations.h"

#include <assert.h>
#include <stdbool.h>
#include <stdint.h>

#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/coverage/internal.h"
#include "sim/checks/coverage/situations.h"
#include "sim/checks/model/log_tree.h"
#include "sim/checks/safety/checker.h"
#include "sim/node.h"

/* How the follower's last index, or its term, compares with the leader's. */
enum comparison { LESS, EQUAL, GREATER, COMPARISONS };

static enum comparison compare(uint64_t own, uint64_t sent)
{
    return own < sent ? LESS : own == sent ? EQUAL : GREATER;
}

struct sim_phrase sim_relation_text(uint32_t number)
{
    static const char *const logs[COMPARISONS] = {
        "a shorter log", "a log of equal length", "a longer log"};
    static const char *const terms[COMPARISONS] = {"an older", "the same",
                                                   "a later"};
    assert(number < SIM_RELATION_COUNT);
    return sim_phrase(
        "%s for %s whose entry has %s term",
        number < SIM_RELATION_COUNT / 2 ? "entries" : "a snapshot",
        logs[number / COMPARISONS % COMPARISONS], terms[number % COMPARISONS]);
}

static void note(struct sim_situations *situations, bool is_snapshot,
                 enum comparison length, enum comparison term)
{
    uint32_t first = is_snapshot ? SIM_RELATION_COUNT / 2 : 0;
    situations->relations |= UINT32_C(1)
                             << (first + length * COMPARISONS + term);
}

void situations__relation(struct sim_situations *situations,
                          const struct sim_observation *seen)
{
    const struct sim_message *message = seen->message;
    const struct situations_node *leader =
        &situations->nodes[situations__from(seen)];
    bool is_snapshot = message->kind == SIM_MESSAGE_INSTALL_REQUEST;
    uint64_t end =
        message->place.index + (is_snapshot ? 0 : message->n_entries);
    uint64_t last = seen->before->last.index;
    if (!situations__hears(seen) || !leader->alive ||
        leader->view.hard_state.term != message->term) {
        return; /* The sender's log may have changed since. */
    }

    /* Most messages are the next entries for a log that matches. */
    if (!is_snapshot && last == message->place.index &&
        seen->before->last.term == message->place.term) {
        note(situations, false, LESS, EQUAL);
        return;
    }

    const struct sim_log_tree *tree = situations->tree;
    uint64_t index = sim_min(last, end);
    sim_tip own = sim_log_tree_ancestor(
        tree, situations__node(situations, seen)->tip, index);
    sim_tip sent = sim_log_tree_ancestor(tree, leader->tip, index);
    if (own != SIM_NO_TIP && sent != SIM_NO_TIP) {
        note(situations, is_snapshot, compare(last, end),
             compare(sim_log_tree_position(tree, own).term,
                     sim_log_tree_position(tree, sent).term));
    }
}

uint32_t sim_relations_reached(const struct sim_situations *situations)
{
    return situations->relations;
}
