#include <assert.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/checks/coverage/internal.h"

/* A node has to catch up if it lacks this many committed entries. */
#define CATCH_UP_ENTRIES 3u

struct sim_situations *sim_situations_new(const struct sim_log_tree *tree,
                                          struct sim_memberships *memberships,
                                          uint32_t n_nodes, bool lease_reads)
{
    assert(tree != NULL);
    assert(memberships != NULL);
    assert(n_nodes >= 1);
    assert(n_nodes <= SIM_MAX_NODES);
    struct sim_situations *situations = sim_calloc(1, sizeof *situations);
    situations->tree = tree;
    situations->memberships = memberships;
    situations->n = n_nodes;
    situations->lease_reads = lease_reads;
    situations->nodes =
        sim_calloc((size_t)n_nodes + 1, sizeof(*situations->nodes));
    situations->pairs =
        sim_calloc((size_t)n_nodes * n_nodes, sizeof(*situations->pairs));
    return situations;
}

void sim_situations_free(struct sim_situations *situations)
{
    if (situations == NULL) {
        return;
    }
    free(situations->nodes);
    free(situations->pairs);
    free(situations);
}

static struct situations_node *node_of(struct sim_situations *situations,
                                       uint32_t id)
{
    assert(id >= 1);
    assert(id <= situations->n);
    return &situations->nodes[id];
}

static struct situations_view view_of(const struct sim_view *view)
{
    return (struct situations_view){.role = view->role,
                                    .hard_state = view->hard_state,
                                    .snapshot_index = view->snapshot.index};
}

/* --- a life --------------------------------------------------------------- */

static void store(struct situations_node *node, sim_tip durable,
                  struct sim_hard_state hard_state)
{
    node->durable = durable;
    node->disk = hard_state;
}

static void take_members(struct situations_node *node,
                         const struct sim_configuration *members)
{
    node->members = *members;
    node->n_voters = sim_set_count(&members->voters);
}

void sim_situations_start(struct sim_situations *situations, uint32_t id,
                          const struct sim_situation_start *start)
{
    struct situations_node *node = node_of(situations, id);
    assert(!node->alive);
    node->rot_is_unseen = false;
    if (start->torn) {
        situations__count(situations, SIM_TORN_ENTRY_DROPPED);
    }
    if (start->rotten) {
        situations__count(situations, SIM_START_REFUSED_BY_ROT);
    } else if (start->void_log) {
        situations__count(situations, SIM_LOG_VOID_AFTER_CRASH);
    }
}

void sim_situations_rot(struct sim_situations *situations, uint32_t id,
                        bool rotten)
{
    struct situations_node *node = node_of(situations, id);
    if (!rotten && node->rot_is_unseen) {
        situations__count(situations, SIM_ROT_OVERWRITTEN_UNSEEN);
    }
    node->rot_is_unseen = rotten;
}

void sim_situations_boot(struct sim_situations *situations, uint32_t id,
                         uint64_t time_us, sim_tip durable,
                         struct sim_hard_state hard_state,
                         const struct sim_view *view,
                         const struct sim_configuration *members)
{
    struct situations_node *node = node_of(situations, id);
    assert(!node->alive);
    if (node->death.is_known) {
        situations__reborn(situations, id, durable, hard_state, view);
    }
    store(node, durable, hard_state);
    node->alive = true;
    node->booted_us = time_us;
    situations->booted_us = time_us;
    node->view = view_of(view);
    node->tip = durable;
    node->members = (struct sim_configuration){0};
    node->n_voters = 0;
    if (members != NULL) {
        take_members(node, members);
    }
    node->votes = (struct sim_set){0};
    node->arriving = false;
    node->told_term = 0;
    node->jumped = false;
}

void sim_situations_durable(struct sim_situations *situations, uint32_t id,
                            sim_tip durable, struct sim_hard_state hard_state)
{
    store(node_of(situations, id), durable, hard_state);
}

void sim_situations_crash(struct sim_situations *situations, uint32_t id)
{
    struct situations_node *node = node_of(situations, id);
    assert(node->alive);
    node->alive = false;
    node->death = (struct situations_death){.is_known = true,
                                            .view = node->view,
                                            .tip = node->tip,
                                            .durable = node->durable,
                                            .disk = node->disk};
    node->arrival_died = node->arrival_died || node->arriving;
    if (node->view.role == SIM_CANDIDATE) {
        situations__end_campaign(situations, node->view.hard_state.term, true);
    }
    for (uint32_t i = 1; i <= situations->n; i++) {
        if (situations->nodes[i].alive) {
            return;
        }
    }
    if (situations->n > 1) {
        situations__count(situations, SIM_ALL_DOWN);
    }
}

/* --- a step --------------------------------------------------------------- */

const struct sim_write *situations__write(const struct sim_observation *seen)
{
    const struct sim_write *write = NULL;
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind == SIM_OUTPUT_WRITE &&
            (write == NULL || output->write.has_snapshot)) {
            write = &output->write;
        }
    }
    return write;
}

static void look_at_writes(struct sim_situations *situations,
                           const struct sim_observation *seen)
{
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind != SIM_OUTPUT_WRITE) {
            continue;
        }
        if (output->write.truncate_from > 0) {
            situations__truncated(situations, seen, &output->write);
        }
        situations__written(situations, seen, &output->write);
    }
}

static void look_at_append(struct sim_situations *situations,
                           const struct sim_observation *seen)
{
    if (seen->before->role != SIM_FOLLOWER) {
        situations__heard_leader(situations, seen);
    }
    if (seen->before->last.index == 0 && seen->after->last.index > 0) {
        situations__first_entries(situations, seen);
    }
    if (seen->message->n_entries > 0) {
        situations__relation(situations, seen);
    }
    situations__append_request(situations, seen);
}

static void look_at_message(struct sim_situations *situations,
                            const struct sim_observation *seen)
{
    if (seen->posted_us < situations->booted_us || situations->n_cuts > 0) {
        situations__mail(situations, seen);
    }
    const struct situations_node *node = situations__node(situations, seen);
    if (seen->posted_us < node->led_until_us &&
        seen->posted_us >= node->led_from_us &&
        seen->before->role == SIM_LEADER) {
        situations->points.answers_to_earlier_leadership++;
    }
    switch (seen->message->kind) {
    case SIM_MESSAGE_PRE_VOTE_REQUEST:
        situations__outsider_asks(situations, seen);
        break;
    case SIM_MESSAGE_VOTE_REQUEST:
        situations__vote_request(situations, seen);
        situations__outsider_asks(situations, seen);
        break;
    case SIM_MESSAGE_PRE_VOTE_RESPONSE:
        if (!seen->message->granted &&
            seen->before->role == SIM_PRE_CANDIDATE) {
            situations__count(situations, SIM_PRE_VOTE_REFUSED);
        }
        break;
    case SIM_MESSAGE_VOTE_RESPONSE:
        situations__vote_response(situations, seen);
        break;
    case SIM_MESSAGE_APPEND_REQUEST:
        look_at_append(situations, seen);
        break;
    case SIM_MESSAGE_INSTALL_REQUEST:
        situations__heard_leader(situations, seen);
        if (situations__hears(seen)) {
            situations__relation(situations, seen);
            situations__install_request(situations, seen);
        }
        break;
    case SIM_MESSAGE_APPEND_RESPONSE:
        if (situations__hears(seen) && situations__leads_on(seen)) {
            situations__append_response(situations, seen);
        }
        break;
    case SIM_MESSAGE_INSTALL_RESPONSE:
        if (situations__hears(seen) && situations__leads_on(seen)) {
            situations__install_response(situations, seen);
        }
        break;
    case SIM_MESSAGE_TIMEOUT_NOW:
        if (seen->before->role != SIM_CANDIDATE &&
            seen->after->role == SIM_CANDIDATE) {
            situations__node(situations, seen)->told_term =
                seen->after->hard_state.term;
        }
        break;
    case SIM_MESSAGE_OTHER:
    case SIM_MESSAGE_READ_REQUEST:
    case SIM_MESSAGE_READ_RESPONSE:
    case SIM_MESSAGE_KIND_COUNT:
        break;
    }
}

/* Of an input that is no message. */
static void look_at_input(struct sim_situations *situations,
                          const struct sim_observation *seen)
{
    switch (seen->input->kind) {
    case SIM_INPUT_START:
        situations__restart(situations, seen);
        break;
    case SIM_INPUT_TIMER:
        if (situations__node(situations, seen)->jumped &&
            situations__node(situations, seen)->jumped_us == seen->time_us) {
            situations__count(situations, SIM_CLOCK_JUMP_FIRES_TIMER);
        }
        break;
    case SIM_INPUT_FAILED:
        situations__write_failed(situations, seen);
        break;
    case SIM_INPUT_PROPOSAL:
        situations__proposal(situations, seen);
        break;
    case SIM_INPUT_CHANGE:
        situations__change(situations, seen);
        break;
    case SIM_INPUT_TRANSFER:
        situations__transfer(situations, seen);
        break;
    case SIM_INPUT_READ:
        situations__read(situations, seen);
        break;
    case SIM_INPUT_MESSAGE:
    case SIM_INPUT_WRITTEN:
    case SIM_INPUT_SESSION:
    case SIM_INPUT_SNAPSHOT:
        break;
    }
}

static void look_at_outputs(struct sim_situations *situations,
                            const struct sim_observation *seen)
{
    if (sim_observation_has(seen, SIM_OUTPUT_WRITE)) {
        look_at_writes(situations, seen);
    }
    if (sim_observation_has(seen, SIM_OUTPUT_REJECTED)) {
        situations__rejected(situations, seen);
    }
    if (sim_observation_has(seen, SIM_OUTPUT_READY)) {
        situations__reads_answered(situations, seen);
    }
    if (sim_observation_has(seen, SIM_OUTPUT_APPLY) &&
        seen->after->role == SIM_LEADER) {
        situations__applied(situations, seen);
    }
}

static void look_at_lag(struct sim_situations *situations,
                        const struct sim_observation *seen)
{
    struct situations_node *node = situations__node(situations, seen);
    if (seen->after->commit_index > situations->committed) {
        situations->committed = seen->after->commit_index;
    }
    if (node->lacks_index == 0 &&
        seen->before->last.index + CATCH_UP_ENTRIES <= situations->committed) {
        node->lacks_index = situations->committed;
    }
    if (node->lacks_index != 0 &&
        seen->after->last.index >= node->lacks_index) {
        node->lacks_index = 0;
        situations->points.catch_ups += situations->n > 1;
    }
}

/* A vote or an acknowledgement is known before what it decides, and that before
 * what is asked of the leader. */
void sim_situations_step(struct sim_situations *situations,
                         const struct sim_observation *seen)
{
    struct situations_node *node = node_of(situations, seen->node);
    assert(node->alive);
    situations->step = seen->step;
    if (seen->message != NULL) {
        look_at_message(situations, seen);
    }
    if (!situations__goes_on(seen)) {
        situations__role(situations, seen);
    } else if (seen->after->role == SIM_LEADER &&
               seen->after->commit_index > seen->before->commit_index) {
        situations__commits(situations, seen);
    }
    if (seen->message == NULL) {
        look_at_input(situations, seen);
    }
    if (seen->kinds != 0) {
        look_at_outputs(situations, seen);
    }
    if (seen->members != NULL) {
        situations__members(situations, seen);
        take_members(node, seen->members);
    }
    look_at_lag(situations, seen);
    node->view = view_of(seen->after);
    node->tip = seen->tip_after;
}

/* --- besides -------------------------------------------------------------- */

void sim_situations_send(struct sim_situations *situations, uint32_t id,
                         uint32_t to, const struct sim_message *message)
{
    const struct situations_node *node = node_of(situations, id);
    node_of(situations, to);
    if (message->term != node->view.hard_state.term) {
        return; /* it leaves late, after its term */
    }
    if (message->kind == SIM_MESSAGE_APPEND_REQUEST) {
        situations__send_entries(situations, id, to, message);
    } else if (message->kind == SIM_MESSAGE_INSTALL_REQUEST) {
        situations__pair(situations, id, message->term, to)->installing = true;
    } else if (message->kind == SIM_MESSAGE_TIMEOUT_NOW) {
        situations__send_timeout_now(situations, id, to);
    }
}

void sim_situations_jump(struct sim_situations *situations, uint32_t id,
                         uint64_t time_us)
{
    struct situations_node *node = node_of(situations, id);
    node->jumped = true;
    node->jumped_us = time_us;
}

void sim_situations_cut(struct sim_situations *situations, uint32_t from,
                        uint32_t to)
{
    node_of(situations, from);
    node_of(situations, to);
    struct situations_pair *link = situations__link(situations, from, to);
    situations->n_cuts += link->cut ? 0 : 1;
    link->cut = true;
}

uint64_t sim_situations_count(const struct sim_situations *situations,
                              enum sim_situation situation)
{
    assert((unsigned)situation < SIM_SITUATION_COUNT);
    return situations->counts[situation];
}

struct sim_view_points
sim_situations_points(const struct sim_situations *situations)
{
    return situations->points;
}

void sim_situations_tips(const struct sim_situations *situations,
                         const struct sim_set *gone, struct sim_tips *tips)
{
    for (uint32_t id = 1; id <= situations->n; id++) {
        const struct situations_node *node = &situations->nodes[id];
        if (sim_set_has(gone, id)) {
            continue;
        }
        sim_tips_add(tips, node->durable);
        if (node->alive) {
            sim_tips_add(tips, node->tip);
        } else if (node->death.is_known) {
            sim_tips_add(tips, node->death.tip);
            sim_tips_add(tips, node->death.durable);
        }
    }
}
