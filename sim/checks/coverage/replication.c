/* Situations of entries on their way, and of commits. */
#include "sim/checks/coverage/internal.h"

/* --- the follower --------------------------------------------------------- */

/* Whether the log `tip` has an entry of that index and term. */
static bool has(const struct sim_situations *situations, sim_tip tip,
                struct sim_position place)
{
    sim_tip at = sim_log_tree_ancestor(situations->tree, tip, place.index);
    return at != SIM_NO_TIP &&
           sim_log_tree_position(situations->tree, at).term == place.term;
}

void situations__append_request(struct sim_situations *situations,
                                const struct sim_observation *seen)
{
    const struct sim_message *message = seen->message;
    uint64_t end = message->place.index + message->n_entries;
    if (message->term < seen->before->hard_state.term) {
        situations__count(situations, SIM_APPEND_OF_DEPOSED_LEADER);
    } else if (message->n_entries == 0) {
        return;
    } else if (message->place.index > seen->before->last.index) {
        situations__count(situations, SIM_APPEND_BEYOND_END);
    } else if (end <= seen->before->commit_index) {
        situations__count(situations, SIM_APPEND_BELOW_COMMIT);
    } else if (end <= seen->before->last.index &&
               seen->tip_after == seen->tip_before &&
               has(situations, seen->tip_before, message->place)) {
        situations__count(situations, SIM_APPEND_REPEATED);
    }
}

/* What is dropped and written again in one step was not in conflict. */
void situations__truncated(struct sim_situations *situations,
                           const struct sim_observation *seen,
                           const struct sim_write *write)
{
    uint64_t from = write->truncate_from;
    uint64_t end = seen->before->last.index;
    if (from > end || write->has_snapshot ||
        sim_log_tree_contains(situations->tree, seen->tip_after,
                              seen->tip_before)) {
        return;
    }
    situations__count(situations, SIM_TRUNCATION);
    if (end > from) {
        situations__count(situations, SIM_TRUNCATION_OF_SEVERAL);
    }
}

/* --- the leader sends ----------------------------------------------------- */

/* What was there before the step, follows on what was sent last, and leaves
 * with an acknowledgement, had waited for it. */
void situations__send_entries(struct sim_situations *situations, uint32_t id,
                              uint32_t to, const struct sim_message *message)
{
    struct situations_pair *pair =
        situations__pair(situations, id, message->term, to);
    uint64_t end = message->place.index + message->n_entries;
    pair->installing = false;
    if (message->n_entries == 0) {
        return;
    }
    if (pair->acked_step == situations->step &&
        message->place.index == pair->sent &&
        message->place.index < situations->old_end) {
        situations__count(situations, SIM_WINDOW_FULL);
        pair->acked_step = 0;
    }
    if (end > pair->sent) {
        pair->sent = end;
    }
}

void situations__append_response(struct sim_situations *situations,
                                 const struct sim_observation *seen)
{
    const struct sim_message *message = seen->message;
    struct situations_pair *pair = situations__pair(
        situations, seen->node, message->term, situations__from(seen));
    if (message->granted) {
        pair->refused_at = 0;
        if (message->match_index > pair->match) {
            pair->match = message->match_index;
        }
        if (pair->sent > pair->match) {
            pair->acked_step = situations->step;
            situations->old_end = seen->before->last.index;
        }
        return;
    }
    if (message->place.term != 0 && message->place.index < pair->refused_at) {
        situations__count(situations, SIM_BACK_OFF_IN_STEPS);
    }
    pair->refused_at = message->place.index;
}

void situations__install_response(struct sim_situations *situations,
                                  const struct sim_observation *seen)
{
    const struct sim_message *message = seen->message;
    struct situations_pair *pair = situations__pair(
        situations, seen->node, message->term, situations__from(seen));
    if (message->granted) {
        pair->installing = false;
        if (message->match_index > pair->match) {
            pair->match = message->match_index;
        }
    }
}

/* --- the leader commits --------------------------------------------------- */

/* The first time in its term. */
SIM_RARE static void begins_to_commit(struct sim_situations *situations,
                                      const struct sim_observation *seen)
{
    uint64_t term = seen->after->hard_state.term;
    sim_tip first = sim_log_tree_ancestor(situations->tree, seen->tip_before,
                                          seen->before->commit_index + 1);
    situations__node(situations, seen)->committed_term = term;
    if (first != SIM_NO_TIP &&
        sim_log_tree_position(situations->tree, first).term < term) {
        situations__count(situations, SIM_OLD_ENTRY_COMMITTED_BY_NEW);
    }
}

void situations__commits(struct sim_situations *situations,
                         const struct sim_observation *seen)
{
    struct situations_node *node = situations__node(situations, seen);
    if (node->committed_term != seen->after->hard_state.term) {
        begins_to_commit(situations, seen);
    }
    if (seen->after->commit_index >
        situations__durable_index(situations, node)) {
        situations__count(situations, SIM_COMMIT_BEFORE_OWN_DISK);
    }
    if (seen->input->kind == SIM_INPUT_WRITTEN &&
        sim_set_has(&node->members.voters, seen->node) && node->n_voters > 1) {
        situations__count(situations, SIM_COMMIT_BY_OWN_DISK);
    }
    if (!sim_set_is_empty(&node->members.witnesses)) {
        situations__committed_by_witness(situations, seen);
    }
}
