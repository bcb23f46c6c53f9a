#include "sim/checks/safety/settings.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/safety/settings_internal.h"
#include "sim/engine/node/half.h"

struct sim_settings *sim_settings_new(struct sim_checker *checker,
                                      const struct sim_node_type *type)
{
    struct sim_settings *settings = sim_calloc(1, sizeof *settings);
    settings->checker = checker;
    settings->evidence = &checker->evidence;
    settings->type = type;
    settings->nodes =
        sim_calloc((size_t)checker->n_nodes + 1, sizeof *settings->nodes);
    for (uint32_t id = 1; id <= checker->n_nodes; id++) {
        settings->nodes[id].peers = sim_calloc((size_t)checker->n_nodes + 1,
                                               sizeof(struct settings_peer));
        settings->nodes[id].askers = sim_calloc((size_t)checker->n_nodes + 1,
                                                sizeof(struct settings_asker));
    }
    return settings;
}

void sim_settings_free(struct sim_settings *settings)
{
    if (settings == NULL) {
        return;
    }
    for (uint32_t id = 1; id <= settings->checker->n_nodes; id++) {
        free(settings->nodes[id].peers);
        free(settings->nodes[id].askers);
    }
    free(settings->nodes);
    free(settings);
}

static void take_members(const struct sim_settings *settings,
                         struct settings_node *node,
                         const struct sim_configuration *members)
{
    node->members = *members;
    for (uint32_t i = 0; i < settings->checker->n_nodes; i++) {
        node->saw_priorities =
            node->saw_priorities || members->priorities[i] > 0;
    }
}

void sim_settings_boot(struct sim_settings *settings, uint32_t node,
                       const struct sim_node_options *options,
                       const struct sim_view *view,
                       const struct sim_configuration *members)
{
    settings->nodes[node] =
        (struct settings_node){.options = options,
                               .campaign_term = view->hard_state.term,
                               .askers = settings->nodes[node].askers,
                               .peers = settings->nodes[node].peers};
    memset(settings->nodes[node].askers, 0,
           ((size_t)settings->checker->n_nodes + 1) *
               sizeof(struct settings_asker));
    take_members(settings, &settings->nodes[node], members);
}

uint64_t sim_settings_lease_us(const struct sim_node_options *options)
{
    const uint64_t million = 1000000;
    uint64_t fast = million + options->clock_drift_ppm;
    uint64_t slow = million - options->clock_drift_ppm;
    uint64_t timeout_us = options->election_timeout_min_us;
    return timeout_us / fast * slow + timeout_us % fast * slow / fast;
}

uint64_t sim_settings_longest_timeout_us(const struct sim_node_type *type,
                                         const struct sim_node_options *options)
{
    if (type != NULL && (type->promises & SIM_PROMISES_TIMEOUTS) != 0) {
        return options->election_timeout_max_us;
    }
    return sim_max(options->election_timeout_max_us,
                   2 * options->election_timeout_min_us);
}

bool settings__is_quorum(const struct sim_settings *settings,
                         const struct settings_node *node,
                         const struct sim_set *set)
{
    if (sim_configuration_is_quorum(&node->members, set)) {
        return true;
    }
    const struct sim_checker *checker = settings->checker;
    sim_tip change = sim_log_tree_configuration(checker->tree, node->tip);
    return checker->exempt.commits_on_half &&
           sim_is_half(&node->members, set) &&
           (change == SIM_ROOT ||
            (checker->n_committed > 0 &&
             sim_log_tree_contains(
                 checker->tree,
                 checker__committed(checker, checker->n_committed)->tip,
                 change)));
}

static void check_limit(struct sim_settings *settings, enum sim_check check,
                        uint32_t id, const char *what, uint64_t number,
                        const char *key, uint64_t limit)
{
    if (is_first_violation(settings, number > limit)) {
        sim_show_number(settings->evidence, what, number);
        sim_show_number(settings->evidence, key, limit);
        checker__violate(settings->checker, check, id, SIM_NONE,
                         "node %u has %" PRIu64 " %s, but \"%s\" is %" PRIu64
                         ".",
                         id, number, what, key, limit);
    }
}

/* Returns the bytes of the commands from `first` to `last` in the node's
 * log. */
static uint64_t payload_of(const struct sim_settings *settings,
                           const struct settings_node *node, uint64_t first,
                           uint64_t last)
{
    const struct sim_log_tree *tree = settings->checker->tree;
    uint64_t bytes = 0;
    sim_tip tip = sim_log_tree_ancestor(tree, node->tip, last);
    for (uint64_t index = last;
         index >= first && index > 0 && tip != SIM_NO_TIP; index--) {
        struct sim_entry entry = sim_log_tree_entry(tree, tip);
        bytes += entry.kind == SIM_ENTRY_COMMAND ? entry.size : 0;
        tip = index > first ? sim_log_tree_parent(tree, tip) : SIM_NO_TIP;
    }
    return bytes;
}

/* --- what it takes -------------------------------------------------------- */

static void check_command(struct sim_settings *settings,
                          const struct sim_observation *seen)
{
    const struct settings_node *node = &settings->nodes[seen->node];
    uint32_t size = seen->input->proposal.size;
    uint64_t limit = node->options->max_uncommitted_bytes;
    uint64_t first = seen->before->commit_index + 1;
    uint64_t last = seen->before->last.index;
    settings->largest_command =
        size > settings->largest_command ? size : settings->largest_command;
    if (first <= last &&
        (last - first + 2) * settings->largest_command > limit) {
        uint64_t bytes = payload_of(settings, node, first, last);
        check_limit(settings, SIM_CHECK_TOO_MUCH_UNCOMMITTED, seen->node,
                    "bytes of commands that are not committed",
                    bytes > 0 ? bytes + size : 0, "max_uncommitted_bytes",
                    limit);
    }
}

/* Checks that each new voter has caught up: as a learner it has recently
 * acknowledged what the leader had when it joined (dissertation, 4.2.1). */
static void check_new_voters(struct sim_settings *settings,
                             const struct sim_observation *seen)
{
    const struct settings_node *node = &settings->nodes[seen->node];
    const struct sim_configuration *next = seen->input->change.members;
    struct sim_set added =
        sim_set_without(&next->voters, &node->members.voters);
    added = sim_set_without(&added, &next->witnesses);
    for (uint32_t id = sim_set_next(&added, SIM_NONE); id != SIM_NONE;
         id = sim_set_next(&added, id)) {
        const struct settings_peer *peer = &node->peers[id];
        bool is_near = peer->match_index >= peer->joined_index &&
                       node->now_us - peer->acknowledged_us <=
                           2 * settings__longest_timeout_us(settings, node);
        bool caught_up = sim_set_has(&node->members.learners, id) &&
                         (peer->has_acknowledged ? is_near : peer->is_opaque);
        if (is_first_violation(settings, !caught_up)) {
            sim_show_index(settings->evidence, "the new voter has up to",
                           peer->match_index);
            sim_show_index(settings->evidence, "it has to reach",
                           peer->joined_index);
            sim_show_text(settings->evidence, "it was a learner",
                          sim_set_has(&node->members.learners, id) ? "yes"
                                                                   : "no");
            sim_show_text(settings->evidence, "it has answered",
                          peer->has_acknowledged ? "yes" : "no");
            checker__violate(
                settings->checker, SIM_CHECK_VOTER_NOT_CAUGHT_UP, seen->node,
                id,
                "leader %u makes node %u a voter, which has not caught up as a "
                "learner, although \"catch_up\" is on.",
                seen->node, id);
        }
    }
}

static void take_accepted(struct sim_settings *settings,
                          const struct sim_observation *seen,
                          struct sim_position position)
{
    struct settings_node *node = &settings->nodes[seen->node];
    const struct sim_log_tree *tree = settings->checker->tree;
    enum sim_input_kind input = seen->input->kind;
    if (input == SIM_INPUT_TRANSFER &&
        !settings->checker->exempt.late_outputs) {
        node->transfer_to = seen->input->transfer.to;
    } else if (input == SIM_INPUT_PROPOSAL &&
               promises(settings, SIM_PROMISES_UNCOMMITTED_LIMIT)) {
        check_command(settings, seen);
    } else if (input == SIM_INPUT_CHANGE && node->options->catch_up &&
               promises(settings, SIM_PROMISES_CATCH_UP)) {
        check_new_voters(settings, seen);
    } else if (input == SIM_INPUT_SESSION &&
               promises(settings, SIM_PROMISES_SESSION_LIMIT)) {
        sim_tip entry = sim_log_tree_ancestor(tree, node->tip, position.index);
        uint64_t kept =
            entry != SIM_NO_TIP ? sim_log_tree_entry(tree, entry).sequence : 0;
        check_limit(settings, SIM_CHECK_TOO_MANY_SESSIONS, seen->node,
                    "sessions kept", kept, "max_sessions",
                    node->options->max_sessions);
    }
}

/* Counts open sessions. An entry that opens one says how many are kept. If that
 * number was lowered, each new session closes an old one. */
static void count_sessions(struct sim_settings *settings, uint32_t id,
                           const struct sim_output *output)
{
    for (uint32_t i = 0; i < output->apply.n_entries; i++) {
        const struct sim_entry *entry = &output->apply.entries[i];
        uint64_t index = output->apply.first_index + i;
        if (entry->kind == SIM_ENTRY_SESSION && entry->session == 0 &&
            index > settings->last_session) {
            settings->last_session = index;
            check_limit(settings, SIM_CHECK_TOO_MANY_SESSIONS, id,
                        "open sessions", ++settings->open_sessions,
                        "max_sessions", entry->sequence);
        }
    }
}

/* Checks the lease of a leader that answers a read at once. The lease began no
 * later than the messages that a majority has answered were sent. */
static void check_lease(struct sim_settings *settings, uint32_t id)
{
    const struct settings_node *node = &settings->nodes[id];
    uint64_t lease_us = sim_settings_lease_us(node->options);
    struct sim_set bound = {{0}};
    for (uint32_t other = 1; other <= settings->checker->n_nodes; other++) {
        if (other == id ||
            node->now_us - node->peers[other].asked_us <= lease_us) {
            sim_set_add(&bound, other);
        }
    }
    if (is_first_violation(settings,
                           !settings__is_quorum(settings, node, &bound))) {
        sim_show_duration(settings->evidence, "a lease may last", lease_us);
        sim_show_nodes(settings->evidence, "bound by it", &bound);
        checker__violate(
            settings->checker, SIM_CHECK_LEASE_TOO_LONG, id, SIM_NONE,
            "leader %u answers a read by lease, although no majority has "
            "answered what it sent in the last %s, which is all that "
            "\"election_timeout\" and \"clock_drift\" allow for.",
            id, sim_span(lease_us).text);
    }
}

static void take_outputs(struct sim_settings *settings,
                         const struct sim_observation *seen)
{
    struct settings_node *node = &settings->nodes[seen->node];
    bool is_read = seen->input->kind == SIM_INPUT_READ;
    bool is_at_once = false;
    uint64_t asked = 0;
    bool asks = !is_read && sim_input_asks(seen->input, &asked);
    node->pending_reads += is_read;
    for (size_t i = 0; i < seen->outputs->count; i++) {
        const struct sim_output *output = &seen->outputs->items[i];
        if (output->kind == SIM_OUTPUT_READY ||
            (output->kind == SIM_OUTPUT_REJECTED &&
             (!asks || output->rejected.tag != asked))) {
            node->pending_reads--;
            is_at_once =
                is_at_once || (is_read && output->kind == SIM_OUTPUT_READY &&
                               output->ready.tag == seen->input->read.tag);
        } else if (output->kind == SIM_OUTPUT_WRITE) {
            node->disk_us = node->write_id > node->written_id ? node->disk_us
                                                              : node->now_us;
            node->write_id = output->write.id;
            if (output->write.truncate_from != 0) {
                settings__forget_candidates(settings, seen->node);
            }
        } else if (output->kind == SIM_OUTPUT_ACCEPTED) {
            take_accepted(settings, seen, output->accepted.position);
        } else if (output->kind == SIM_OUTPUT_APPLY &&
                   promises(settings, SIM_PROMISES_SESSION_LIMIT)) {
            count_sessions(settings, seen->node, output);
        }
    }
    if (is_at_once && seen->after->role == SIM_LEADER &&
        seen->input->read.lease && node->options->lease_reads &&
        promises(settings, SIM_PROMISES_DRIFT_BOUND)) {
        check_lease(settings, seen->node);
    }
    if (is_read && promises(settings, SIM_PROMISES_READ_LIMIT)) {
        check_limit(settings, SIM_CHECK_TOO_MANY_READS, seen->node,
                    "reads waiting", node->pending_reads, "max_pending_reads",
                    node->options->max_pending_reads);
    }
}

/* --- a step --------------------------------------------------------------- */

/* An unreadable message may be a pre-vote, an acknowledgement of all that its
 * sender has, or an order to campaign, which may show only in a later step. */
static void take_opaque_message(struct sim_settings *settings,
                                const struct sim_observation *seen)
{
    struct settings_node *node = &settings->nodes[seen->node];
    uint32_t from = seen->input->message.from;
    struct settings_peer *peer = &node->peers[from];
    struct sim_position last = sim_log_tree_position(settings->checker->tree,
                                                     settings->nodes[from].tip);
    peer->is_opaque = true;
    peer->acknowledged_us = node->now_us;
    peer->match_index = sim_max(peer->match_index, last.index);
    sim_set_add(&node->pre_votes, from);

    bool campaigns =
        seen->after->hard_state.term > seen->before->hard_state.term &&
        seen->after->role != SIM_FOLLOWER;
    node->may_campaign |=
        campaigns || (settings->checker->exempt.late_outputs &&
                      from == seen->before->leader);
}

static void take_message(struct sim_settings *settings,
                         const struct sim_observation *seen)
{
    struct settings_node *node = &settings->nodes[seen->node];
    const struct sim_message *message = seen->message;
    uint32_t from = seen->input->message.from;
    struct settings_peer *peer = &node->peers[from];
    sim_set_add(&node->heard, from);
    peer->messages = 0;
    peer->asked_us = peer->sent_us;
    if (message->term == seen->after->hard_state.term &&
        (message->kind == SIM_MESSAGE_APPEND_RESPONSE ||
         message->kind == SIM_MESSAGE_INSTALL_RESPONSE)) {
        peer->heard_us = node->now_us;
    }
    if (message->kind == SIM_MESSAGE_PRE_VOTE_RESPONSE && message->granted) {
        sim_set_add(&node->pre_votes, from);
    } else if (message->kind == SIM_MESSAGE_PRE_VOTE_REQUEST ||
               message->kind == SIM_MESSAGE_VOTE_REQUEST) {
        settings__take_candidate(settings, seen);
    } else if (message->kind == SIM_MESSAGE_TIMEOUT_NOW) {
        node->may_campaign = true;
    } else if (message->kind == SIM_MESSAGE_OTHER) {
        take_opaque_message(settings, seen);
    } else if (from == seen->after->leader &&
               message->term == seen->after->hard_state.term &&
               (message->kind == SIM_MESSAGE_APPEND_REQUEST ||
                message->kind == SIM_MESSAGE_INSTALL_REQUEST)) {
        node->heard_leader_us = node->now_us;
    } else if (message->granted &&
               (message->kind == SIM_MESSAGE_APPEND_RESPONSE ||
                message->kind == SIM_MESSAGE_INSTALL_RESPONSE)) {
        peer->has_acknowledged = true;
        peer->acknowledged_us = node->now_us;
        peer->match_index = sim_max(peer->match_index, message->match_index);
    }
}

/* Resets what a leader knows of these nodes. */
static void reset_peers(const struct sim_settings *settings,
                        struct settings_node *node, const struct sim_set *nodes,
                        const struct sim_view *before)
{
    for (uint32_t id = 1; id <= settings->checker->n_nodes; id++) {
        if (sim_set_has(nodes, id)) {
            node->peers[id] =
                (struct settings_peer){.sent_us = node->now_us,
                                       .asked_us = node->now_us,
                                       .joined_index = before->last.index};
        }
    }
    node->unheard_us = 0;
}

void sim_settings_call_failed(struct sim_settings *settings, uint32_t node,
                              uint32_t down_peer)
{
    if (down_peer == SIM_NONE) {
        settings->nodes[node].has_failed_call = true;
    } else {
        sim_set_add(&settings->nodes[node].unreached, down_peer);
    }
}

void sim_settings_step(struct sim_settings *settings,
                       const struct sim_observation *seen)
{
    struct settings_node *node = &settings->nodes[seen->node];
    node->now_us = seen->input->now_us;
    node->tip = seen->tip_after;
    node->transfer_to = SIM_NONE;
    node->leader = seen->after->leader;
    if (seen->message != NULL) {
        take_message(settings, seen);
    } else if (seen->input->kind == SIM_INPUT_TIMER) {
        settings__take_timer(settings, seen);
    } else if (seen->input->kind == SIM_INPUT_WRITTEN) {
        node->written_id = seen->input->written.write_id;
        node->disk_us = node->now_us;
    }
    take_outputs(settings, seen);
    if (seen->members != NULL) {
        struct sim_set had = sim_configuration_members(&node->members);
        struct sim_set added = sim_configuration_members(seen->members);
        added = sim_set_without(&added, &had);
        reset_peers(settings, node, &added, seen->before);
        take_members(settings, node, seen->members);
    }
    if (seen->after->role == SIM_LEADER && seen->before->role != SIM_LEADER) {
        struct sim_set all = sim_configuration_members(&node->members);
        reset_peers(settings, node, &all, seen->before);
        node->timer_us = node->now_us;
    }
    for (size_t i = 0; i < seen->outputs->count; i++) {
        if (seen->outputs->items[i].kind == SIM_OUTPUT_TIMER) {
            settings__check_deadline(settings, seen,
                                     seen->outputs->items[i].timer.deadline_us);
        }
    }
}

/* --- what it sends -------------------------------------------------------- */

static void check_campaign(struct sim_settings *settings, uint32_t id,
                           uint64_t term)
{
    struct settings_node *node = &settings->nodes[id];
    sim_set_add(&node->pre_votes, id);
    bool may = node->may_campaign || !node->options->pre_vote ||
               sim_configuration_is_quorum(&node->members, &node->pre_votes);
    if (is_first_violation(settings, !may)) {
        sim_show_tally(settings->evidence, "granted a pre-vote",
                       &node->pre_votes, &node->members);
        checker__violate(settings->checker, SIM_CHECK_PRE_VOTE_IGNORED, id,
                         SIM_NONE,
                         "node %u campaigns in term %" PRIu64
                         " without the pre-votes of a majority, although "
                         "\"pre_vote\" is on.",
                         id, term);
    }
    node->campaign_term = term;
    node->pre_votes = (struct sim_set){{0}};
    node->may_campaign = false;
}

static void check_transfer(struct sim_settings *settings, uint32_t id,
                           uint32_t to)
{
    uint32_t transfer_to = settings->nodes[id].transfer_to;
    if (transfer_to != SIM_NONE &&
        is_first_violation(settings, to != transfer_to)) {
        sim_show_node(settings->evidence, "asked for", transfer_to);
        sim_show_node(settings->evidence, "told to campaign", to);
        checker__violate(settings->checker, SIM_CHECK_TRANSFER_TO_ANOTHER, id,
                         to,
                         "leader %u accepts a transfer to node %u, but tells "
                         "node %u to campaign.",
                         id, transfer_to, to);
    }
}

static uint64_t max_message_bytes(const struct sim_settings *settings,
                                  const struct settings_node *node)
{
    return settings->checker->traits.lacks_byte_limit
               ? UINT64_MAX
               : node->options->max_bytes_per_message;
}

/* Checks limits. A single entry or message may exceed any number of bytes. */
static void check_append(struct sim_settings *settings, uint32_t id,
                         struct settings_peer *peer,
                         const struct sim_message *message)
{
    const struct settings_node *node = &settings->nodes[id];
    const struct sim_node_options *options = node->options;
    uint64_t first = message->place.index + 1;
    uint64_t bytes =
        payload_of(settings, node, first, first + message->n_entries - 1);
    bool follows = peer->messages > 0 && peer->next_index == first;
    peer->messages = follows ? peer->messages + 1 : 1;
    peer->bytes = follows ? peer->bytes + bytes : bytes;
    peer->next_index = first + message->n_entries;
    if (promises(settings, SIM_PROMISES_MESSAGE_LIMITS)) {
        check_limit(settings, SIM_CHECK_MESSAGE_TOO_LARGE, id,
                    "entries in a message", message->n_entries,
                    "max_entries_per_message",
                    options->max_entries_per_message);
        check_limit(settings, SIM_CHECK_MESSAGE_TOO_LARGE, id,
                    "bytes of entries in a message",
                    message->n_entries > 1 ? bytes : 0, "max_bytes_per_message",
                    max_message_bytes(settings, node));
    }
    if (promises(settings, SIM_PROMISES_INFLIGHT_LIMITS) && follows) {
        check_limit(settings, SIM_CHECK_TOO_MUCH_IN_FLIGHT, id,
                    "messages in flight to one follower", peer->messages,
                    "max_inflight_messages", options->max_inflight_messages);
        check_limit(settings, SIM_CHECK_TOO_MUCH_IN_FLIGHT, id,
                    "bytes in flight to one follower",
                    bytes > 0 ? peer->bytes : 0, "max_inflight_bytes",
                    options->max_inflight_bytes);
    }
}

void sim_settings_send(struct sim_settings *settings, uint32_t from,
                       uint32_t to, const struct sim_message *message)
{
    struct settings_node *node = &settings->nodes[from];
    node->peers[to].sent_us = node->now_us;
    if (message->kind == SIM_MESSAGE_VOTE_REQUEST &&
        message->term > node->campaign_term &&
        has_feature(settings, SIM_FEATURE_PRE_VOTE)) {
        check_campaign(settings, from, message->term);
    } else if (message->kind == SIM_MESSAGE_TIMEOUT_NOW) {
        check_transfer(settings, from, to);
    } else if (message->kind == SIM_MESSAGE_PRE_VOTE_RESPONSE) {
        if (message->granted && promises(settings, SIM_PROMISES_TIMEOUTS)) {
            settings__check_waited(
                settings, SIM_CHECK_PRE_VOTE_DISTURBS, from, to,
                node->leader != SIM_NONE && node->leader != from &&
                    node->leader != to);
        }
        settings__check_response(settings, from, to, message);
    } else if (message->kind == SIM_MESSAGE_VOTE_RESPONSE &&
               has_feature(settings, SIM_FEATURE_PRE_VOTE)) {
        settings__check_response(settings, from, to, message);
    } else if (message->kind == SIM_MESSAGE_APPEND_REQUEST &&
               message->n_entries > 0 &&
               promises(settings, SIM_PROMISES_MESSAGE_LIMITS |
                                      SIM_PROMISES_INFLIGHT_LIMITS)) {
        check_append(settings, from, &node->peers[to], message);
    } else if (message->kind == SIM_MESSAGE_INSTALL_REQUEST &&
               promises(settings, SIM_PROMISES_MESSAGE_LIMITS)) {
        check_limit(settings, SIM_CHECK_MESSAGE_TOO_LARGE, from,
                    "bytes of a snapshot in a message", message->chunk_size,
                    "max_bytes_per_message", max_message_bytes(settings, node));
    }
}
