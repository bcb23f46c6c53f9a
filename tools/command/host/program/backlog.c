/* Keeps the retries of clients from burying a slow leader. If it commits more
 * slowly than they come, it never catches up, and seems to stall.
 *
 * The retry of a command has the same bytes, and a node's process has no
 * sessions, so it logs each one. A leader with a backlog gets only retries 1,
 * 2, 4, 8 and so on, which are needed because it may have dropped the command.
 * The client of any other is answered when the node applies the command.
 *
 * A call is a request to the node's own key-value service. Its retry has a new
 * value, so it is shed (refused) while the client's previous call is pending.
 *
 * Saved failures depend on both policies: a change makes their runs diverge. */
#include "sim/base/hash.h"
#include "sim/engine/clients/clients.h"
#include "tools/command/host/program/internal.h"

/* A backlog has at least this many commands. */
#define MIN_BACKLOG 32u

static struct program_command *hash_slot(struct program_repeats *repeats,
                                         uint64_t hash)
{
    return &repeats->commands[hash % PROGRAM_COMMAND_SLOTS];
}

/* Forgets an earlier term, and the commands that were applied. */
static void forget_old_commands(struct program_node *node)
{
    struct program_repeats *repeats = &node->repeats;
    const struct program_log *log = &node->log;
    if (repeats->term != node->hard_state.term) {
        *repeats = (struct program_repeats){.term = node->hard_state.term,
                                            .applied = log->applied};
    }
    while (repeats->applied < log->applied &&
           repeats->applied < log->n_entries) {
        const struct sim_entry *entry = &log->entries[repeats->applied++];
        uint64_t hash = sim_hash_of(entry->data, entry->size);
        if (entry->kind == SIM_ENTRY_COMMAND && repeats->n_waiting > 0) {
            repeats->n_waiting--;
        }
        if (hash_slot(repeats, hash)->hash == hash) {
            *hash_slot(repeats, hash) = (struct program_command){0};
        }
    }
}

/* Returns whether MIN_BACKLOG commands wait, in the log or at a lock. */
static bool has_backlog(const struct program_node *node)
{
    return node->repeats.n_waiting >= MIN_BACKLOG ||
           node->log.n_entries >= node->log.applied + MIN_BACKLOG;
}

bool program__skips_repeat(struct program_node *node,
                           const struct sim_input *input)
{
    if (input->kind != SIM_INPUT_PROPOSAL || node->role != SIM_LEADER) {
        return false;
    }
    forget_old_commands(node);
    uint64_t hash = sim_hash_of(input->proposal.data, input->proposal.size);
    struct program_command *command = hash_slot(&node->repeats, hash);
    if (command->hash != hash || !has_backlog(node)) {
        return false;
    }
    command->n_repeats++;
    return (command->n_repeats & (command->n_repeats - 1)) != 0;
}

void program__note_command(struct program_node *node,
                           const struct sim_input *input)
{
    if (input->kind != SIM_INPUT_PROPOSAL || !node->program->has_declaration ||
        node->hard_state.term != node->repeats.term ||
        !node->requests[node->n_requests - 1].is_open) {
        return;
    }
    uint64_t hash = sim_hash_of(input->proposal.data, input->proposal.size);
    struct program_command *command = hash_slot(&node->repeats, hash);
    node->repeats.n_waiting++;
    if (command->hash != hash) {
        *command = (struct program_command){.hash = hash};
    }
}

/* An overloaded node gets a client's call once in so many election timeouts. */
#define SHED_TIMEOUTS 16u

/* Returns whether the node may still have work to do for a call. */
static bool is_pending(const struct program_request *request)
{
    return request->awaits_response ||
           (request->is_call && request->kind == SIM_INPUT_PROPOSAL &&
            request->outcome == SIM_OUTCOME_UNKNOWN);
}

/* Returns whether the node has a backlog, and a pending call of this client. */
static bool is_overloaded(const struct program_node *node,
                          const struct sim_input *input, uint64_t tag)
{
    uint64_t recent_us = SHED_TIMEOUTS * node->options.election_timeout_min_us;
    /* This is the latest request of the same client and kind. */
    const struct program_request *last = NULL;
    size_t n_pending = 0;
    for (size_t i = node->n_requests; i > 0; i--) {
        const struct program_request *request = &node->requests[i - 1];
        if (!request->is_call) {
            continue;
        }
        if (request->asked_us + recent_us < input->now_us ||
            request->term != node->hard_state.term ||
            request->was_leader != (node->role == SIM_LEADER) ||
            (node->program->traits.hides_commits &&
             request->outcome == SIM_OUTCOME_OK)) {
            break;
        }
        n_pending += is_pending(request);
        if (last == NULL && request->kind == input->kind &&
            sim_clients_number(request->tag) == sim_clients_number(tag)) {
            last = request;
        }
    }
    return last != NULL && is_pending(last) &&
           (n_pending >= MIN_BACKLOG ||
            node->log.n_entries >= node->log.applied + MIN_BACKLOG);
}

bool program__shed_call(struct program_node *node,
                        const struct sim_input *input)
{
    uint64_t tag = 0;
    sim_input_asks(input, &tag);
    if (!is_overloaded(node, input, tag)) {
        return false;
    }
    bool is_read = input->kind == SIM_INPUT_READ;
    if (!is_read) {
        sim_answers_accept(&node->answers, tag,
                           (struct sim_position){node->hard_state.term, 0});
    }
    program__add_response(node, tag, SIM_OUTCOME_REFUSED, is_read)
        ->result.reason = SIM_REASON_OF_BACKLOG;
    return true;
}
