/* Records and reports disks that lose writes that they had reported as durable.
 * Raft need not survive that, so a later violation may not be the nodes' fault.
 */
#include <inttypes.h>

#include "sim/checks/safety/internal.h"
#include "sim/configuration.h"

static bool is_same(struct sim_hard_state a, struct sim_hard_state b)
{
    return a.term == b.term && a.vote == b.vote;
}

void sim_checker_lose(struct sim_checker *checker, uint32_t node,
                      sim_tip durable, struct sim_hard_state hard_state)
{
    struct checker_node *loser = &checker->nodes[node];
    const struct sim_log_tree *tree = checker->tree;
    if (checker->violated) {
        return;
    }
    bool keeps_log = sim_log_tree_contains(tree, durable, loser->durable);
    bool keeps_state = is_same(hard_state, loser->hard_state);
    if (!keeps_log || !keeps_state) {
        sim_set_add(&checker->lossy_nodes, node);
        checker->loss = (struct checker_loss){
            .node = node,
            .time_us = checker->time_us,
            .first = sim_log_tree_common(tree, durable, loser->durable) + 1,
            .last = sim_log_tree_position(tree, loser->durable).index,
            .before =
                keeps_state ? (struct sim_hard_state){0} : loser->hard_state,
        };
    }
    /* Lost entries still count for the commits that relied on them. */
    if (!sim_log_tree_contains(tree, loser->lost, loser->durable)) {
        loser->lost = loser->durable;
    }
    loser->durable = durable;
    loser->hard_state = hard_state;
    loser->had_snapshot = 0;
    loser->knew_start = false;
    loser->emptied = durable == SIM_ROOT && hard_state.term == 0;
}

#define SEQUEL ", which Raft need not survive. After that, "

void checker__add_losses(const struct sim_checker *checker,
                         struct sim_text *text)
{
    const struct checker_loss *loss = &checker->loss;
    uint32_t n = sim_set_count(&checker->lossy_nodes);
    if (n == 0) {
        return;
    }
    if (n > 1) {
        char nodes[SIM_CONFIGURATION_TEXT_SIZE];
        sim_set_describe(&checker->lossy_nodes, nodes);
        sim_text_add(text,
                     "the disks of nodes %s lost writes that they had reported "
                     "as durable%s",
                     nodes, SEQUEL);
        return;
    }
    sim_text_add(
        text,
        "the disk of node %u lost writes that it had reported as durable (",
        loss->node);
    sim_text_add(text, "at %s: ", sim_time(loss->time_us).text);
    if (loss->first == loss->last) {
        sim_text_add(text, "entry %" PRIu64, loss->first);
    } else if (loss->first < loss->last) {
        sim_text_add(text, "entries %" PRIu64 " to %" PRIu64, loss->first,
                     loss->last);
    }
    if (loss->before.term > 0) {
        sim_text_add(text, "%s%s", loss->first <= loss->last ? ", and " : "",
                     checker__hard_state(loss->before).text);
    }
    sim_text_put(text, ")" SEQUEL);
}
