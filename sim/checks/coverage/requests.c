/* Situations of what clients and operators ask for: reads, sessions, transfers.
 */
#include "sim/checks/coverage/internal.h"

/* --- answers -------------------------------------------------------------- */

/* Reads of the past are answered beside the input of the step. */
static bool is_answer(const struct sim_observation *seen, uint64_t tag)
{
    uint64_t asked;
    return sim_input_asks(seen->input, &asked) && asked == tag;
}

const struct sim_output *situations__refusal(const struct sim_observation *seen)
{
    const struct sim_output *refusal = NULL;
    if (!sim_observation_has(seen, SIM_OUTPUT_REJECTED)) {
        return NULL;
    }
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind == SIM_OUTPUT_REJECTED &&
            is_answer(seen, output->rejected.tag)) {
            refusal = output;
        }
    }
    return refusal;
}

/* --- reads ---------------------------------------------------------------- */

static bool is_ready_at_once(const struct sim_observation *seen)
{
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind == SIM_OUTPUT_READY &&
            is_answer(seen, output->ready.tag)) {
            return true;
        }
    }
    return false;
}

void situations__read(struct sim_situations *situations,
                      const struct sim_observation *seen)
{
    const struct situations_node *node = situations__node(situations, seen);
    bool young = node->committed_term != seen->after->hard_state.term;
    bool by_lease = seen->input->read.lease && situations->lease_reads &&
                    node->n_voters > 1;
    if (seen->after->role != SIM_LEADER || situations__refusal(seen) != NULL) {
        return;
    }
    if (sim_observation_has(seen, SIM_OUTPUT_ACCEPTED) ||
        is_ready_at_once(seen)) {
        if (by_lease) {
            situations__count(situations, SIM_LEASE_READ_SERVED);
        }
    } else if (young) {
        situations__count(situations, SIM_READ_WAITS_FOR_NO_OP);
    } else if (by_lease) {
        situations__count(situations, SIM_LEASE_READ_ASKS);
    }
}

/* Whether one is rejected that was waiting. */
static bool loses_read(const struct sim_observation *seen)
{
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind == SIM_OUTPUT_REJECTED &&
            !is_answer(seen, output->rejected.tag)) {
            return true;
        }
    }
    return false;
}

void situations__rejected(struct sim_situations *situations,
                          const struct sim_observation *seen)
{
    if (!loses_read(seen)) {
        return;
    }
    if (seen->before->role != SIM_LEADER) {
        situations__count(situations, SIM_FORWARDED_READ_LOST);
    } else if (seen->after->role != SIM_LEADER) {
        situations__count(situations, seen->input->kind == SIM_INPUT_TIMER
                                          ? SIM_READ_REFUSED_WITHOUT_QUORUM
                                          : SIM_READ_REFUSED_LEADER_LOST);
    }
}

void situations__reads_answered(struct sim_situations *situations,
                                const struct sim_observation *seen)
{
    bool answer = seen->message != NULL &&
                  (seen->message->kind == SIM_MESSAGE_APPEND_RESPONSE ||
                   seen->message->kind == SIM_MESSAGE_INSTALL_RESPONSE);
    if (seen->after->role != SIM_LEADER) {
        situations__count(situations, SIM_READ_FORWARDED);
    } else if (answer) {
        situations__count(situations, SIM_READ_CONFIRMED_BY_ROUND);
    }
}

/* --- sessions ------------------------------------------------------------- */

static void entry_applied(struct sim_situations *situations,
                          const struct sim_entry *entry)
{
    if (entry->kind == SIM_ENTRY_SESSION) {
        situations__count(situations, SIM_SESSION_OPENED);
        if (entry->session != 0) {
            situations__count(situations, SIM_SESSION_EXPIRED);
        }
    } else if (entry->verdict == SIM_COMMAND_REPEATED) {
        situations__count(situations, SIM_RETRY_REPEATED);
    } else if (entry->verdict == SIM_COMMAND_EXPIRED) {
        situations__count(situations, SIM_COMMAND_OF_EXPIRED_SESSION);
    }
}

/* At leaders alone: one look at each entry is enough. */
void situations__applied(struct sim_situations *situations,
                         const struct sim_observation *seen)
{
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind != SIM_OUTPUT_APPLY) {
            continue;
        }
        for (uint32_t e = 0; e < output->apply.n_entries; e++) {
            entry_applied(situations, &output->apply.entries[e]);
        }
    }
}

/* --- transfers ------------------------------------------------------------ */

/* Whether the leader may be handing over of itself, without being told: then it
 * refuses commands, too, and does not say why. */
static bool may_be_handing_over(const struct sim_configuration *members,
                                uint32_t id)
{
    if (!sim_configuration_is_voter(members, id)) {
        return true;
    }
    for (uint32_t i = 1; i <= SIM_MAX_NODES; i++) {
        if (members->priorities[i - 1] > members->priorities[id - 1] &&
            sim_set_has(&members->voters, i) &&
            !sim_set_has(&members->witnesses, i)) {
            return true;
        }
    }
    return false;
}

void situations__proposal(struct sim_situations *situations,
                          const struct sim_observation *seen)
{
    struct situations_node *node = situations__node(situations, seen);
    bool handing_over = node->transfer_term == seen->after->hard_state.term;
    const struct sim_output *refusal = situations__refusal(seen);
    if (handing_over && sim_observation_has(seen, SIM_OUTPUT_ACCEPTED)) {
        situations__count(situations, SIM_TRANSFER_ABORTED);
        node->transfer_term = 0;
    } else if (refusal != NULL && refusal->rejected.reason == SIM_LATER) {
        if (handing_over) {
            situations__count(situations, SIM_PROPOSAL_REFUSED_IN_TRANSFER);
        } else if (!may_be_handing_over(&node->members, seen->node)) {
            situations__count(situations, SIM_BACK_PRESSURE);
        }
    }
}

void situations__transfer(struct sim_situations *situations,
                          const struct sim_observation *seen)
{
    uint64_t term = seen->after->hard_state.term;
    uint32_t to = seen->input->transfer.to;
    if (!sim_observation_has(seen, SIM_OUTPUT_ACCEPTED)) {
        return;
    }
    situations__node(situations, seen)->transfer_term = term;
    if (to != SIM_NONE &&
        situations__pair(situations, seen->node, term, to)->match <
            seen->before->last.index) {
        situations__count(situations, SIM_TRANSFER_TARGET_BEHIND);
    }
}

void situations__send_timeout_now(struct sim_situations *situations,
                                  uint32_t id, uint32_t to)
{
    const struct situations_node *node = &situations->nodes[id];
    struct situations_node *told = &situations->nodes[to];
    if (node->transfer_term == node->view.hard_state.term) {
        told->told = SITUATIONS_BY_ORDER;
    } else if (!sim_configuration_is_voter(&node->members, id)) {
        told->told = SITUATIONS_BY_REMOVAL;
    } else {
        told->told = SITUATIONS_BY_PRIORITY;
    }
}

void situations__elected_by_wish(struct sim_situations *situations,
                                 const struct sim_observation *seen)
{
    if (situations__node(situations, seen)->told_term !=
        seen->after->hard_state.term) {
        return;
    }
    switch (situations__node(situations, seen)->told) {
    case SITUATIONS_NO_WISH:
        break;
    case SITUATIONS_BY_ORDER:
        situations__count(situations, SIM_TRANSFER_SUCCEEDED);
        break;
    case SITUATIONS_BY_PRIORITY:
        situations__count(situations, SIM_TAKEOVER_BY_PRIORITY);
        break;
    case SITUATIONS_BY_REMOVAL:
        situations__count(situations, SIM_REMOVED_LEADER_HANDS_OVER);
        break;
    }
}
