/* Situations of snapshots made, sent and taken over. */
#include "sim/checks/coverage/internal.h"

/* --- made ----------------------------------------------------------------- */

static bool is_sending(const struct sim_situations *situations,
                       const struct sim_observation *seen)
{
    const struct situations_pair *pairs =
        &situations->pairs[(size_t)(seen->node - 1) * situations->n];
    for (uint32_t i = 0; i < situations->n; i++) {
        if (pairs[i].installing &&
            pairs[i].term == seen->after->hard_state.term) {
            return true;
        }
    }
    return false;
}

static void made(struct sim_situations *situations,
                 const struct sim_observation *seen,
                 const struct sim_write *write)
{
    if (!write->has_snapshot) {
        return;
    }
    situations__count(situations, SIM_SNAPSHOT_MADE);
    if (write->drop_before > 0 && seen->after->role == SIM_LEADER &&
        is_sending(situations, seen)) {
        situations__count(situations, SIM_LOG_COMPACTED_WHILE_SENDING);
    }
}

/* --- taken over -------------------------------------------------------------
 * That is when it is whole and written; the state machine gets it later. */

/* What arrived of a snapshot is of no use once the log has it all. */
static bool is_arriving(const struct situations_node *node,
                        const struct sim_observation *seen)
{
    return node->arriving &&
           node->arriving_place.index > seen->before->commit_index;
}

static void installed(struct sim_situations *situations,
                      const struct sim_observation *seen)
{
    struct situations_node *node = situations__node(situations, seen);
    situations__count(situations, SIM_SNAPSHOT_INSTALLED);
    if (seen->message->offset > 0) {
        situations__count(situations, SIM_SNAPSHOT_INSTALLED_IN_CHUNKS);
    }
    if (node->arrival_died) {
        situations__count(situations, SIM_SNAPSHOT_INSTALLED_AFTER_CRASH);
    }
    if (node->installed) {
        situations__count(situations, SIM_SNAPSHOT_TWICE_IN_A_ROW);
    }
    node->installed = true;
    node->arriving = false;
    node->arrival_died = false;
}

static void chunk_came(struct sim_situations *situations,
                       const struct sim_observation *seen)
{
    const struct sim_message *message = seen->message;
    struct situations_node *node = situations__node(situations, seen);
    const struct sim_write *write = situations__write(seen);
    bool was_arriving = is_arriving(node, seen);
    bool goes_on =
        was_arriving && message->offset > 0 &&
        sim_position_compare(message->place, node->arriving_place) == 0;
    if (goes_on && situations__from(seen) != node->arriving_from) {
        situations__count(situations, SIM_SNAPSHOT_CONTINUED_BY_NEXT_LEADER);
    }
    if (was_arriving && message->offset == 0 &&
        message->place.index > node->arriving_place.index) {
        situations__count(situations, SIM_SNAPSHOT_SUPERSEDED);
    }
    if (write != NULL && write->has_snapshot) {
        installed(situations, seen);
    } else if (goes_on || message->offset == 0) {
        node->arriving = true;
        node->arriving_place = message->place;
        node->arriving_from = situations__from(seen);
    }
}

/* Empty chunks only ask how far it is. */
void situations__install_request(struct sim_situations *situations,
                                 const struct sim_observation *seen)
{
    if (seen->message->place.index <= seen->before->commit_index) {
        situations__count(situations, SIM_SNAPSHOT_NOT_NEEDED);
    } else if (seen->message->chunk_size > 0) {
        chunk_came(situations, seen);
    }
}

/* --- at rest -------------------------------------------------------------- */

/* Entries end a row of snapshots, unless they come with one. */
void situations__written(struct sim_situations *situations,
                         const struct sim_observation *seen,
                         const struct sim_write *write)
{
    bool installs = seen->message != NULL &&
                    seen->message->kind == SIM_MESSAGE_INSTALL_REQUEST &&
                    situations__hears(seen);
    if (seen->input->kind == SIM_INPUT_SNAPSHOT) {
        made(situations, seen, write);
    } else if (write->n_entries > 0 && !installs &&
               seen->input->kind != SIM_INPUT_START) {
        situations__node(situations, seen)->installed = false;
    }
}

void situations__restart(struct sim_situations *situations,
                         const struct sim_observation *seen)
{
    bool restores = false;
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind == SIM_OUTPUT_RESTORE) {
            restores = output->restore.position.index > 0;
        }
    }
    if (restores) {
        situations__count(situations, SIM_RESTART_FROM_SNAPSHOT);
    }
}
