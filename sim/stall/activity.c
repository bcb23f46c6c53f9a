#include "sim/stall/activity.h"

#include <assert.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/stall/rounds.h"

static size_t position_of_link(const struct sim_activity *activity,
                               uint32_t from, uint32_t to)
{
    assert(from <= activity->n);
    assert(to <= activity->n);
    return (size_t)from * (activity->n + 1) + to;
}

const struct sim_link_activity *
sim_activity_link(const struct sim_activity *activity, uint32_t from,
                  uint32_t to)
{
    return &activity->links[position_of_link(activity, from, to)];
}

bool sim_activity_counts_only_leaders(const struct sim_traits *traits)
{
    return !traits->hides_role && !traits->serves_writes;
}

static void count_request(struct sim_request_activity *requests,
                          const struct rec_record *r)
{
    requests->asked++;
    requests->accepted += r->accepted;
    requests->refused += r->rejected;
}

static void count_input(struct sim_node_activity *node,
                        const struct rec_record *r, bool takes_commands)
{
    bool is_command =
        r->input == SIM_INPUT_PROPOSAL || r->input == SIM_INPUT_SESSION;
    node->timeouts += r->input == SIM_INPUT_TIMER;
    node->reads.accepted += r->n_ready;
    if (r->input == SIM_INPUT_READ) {
        node->reads.asked++;
        node->reads.refused += r->rejected;
    } else if (r->input == SIM_INPUT_CHANGE) {
        count_request(&node->changes, r);
    } else if (r->input == SIM_INPUT_TRANSFER) {
        count_request(&node->transfers, r);
    } else if (is_command && takes_commands) {
        node->commands.asked++;
        node->commands.accepted += r->accepted && r->accepted_index > 0;
        node->commands.refused += r->rejected;
    }
}

static void count_step(struct sim_activity *activity,
                       const struct sim_recorder *rec, uint32_t record)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    struct sim_node_activity *node = &activity->nodes[r->node];
    const struct sim_view before = sim_rec_view_before(rec, record);
    const struct sim_hard_state hard = r->view.hard_state;
    const struct sim_traits *traits = &rec->machines[r->node].traits;
    bool is_same_term = hard.term == before.hard_state.term;
    bool led = before.role == SIM_LEADER;
    bool leads = r->view.role == SIM_LEADER;

    count_input(node, r, led || !sim_activity_counts_only_leaders(traits));
    /* A program's half-made changes can show one campaign twice. */
    if (sim_campaign_begins(rec, record) &&
        (hard.term != node->campaign_term || !traits->exempt.interleaving)) {
        node->campaigns++;
        node->campaign_term = hard.term;
    }
    node->pre_campaigns +=
        sim_rec_first_sent(rec, record, SIM_MESSAGE_PRE_VOTE_REQUEST) != NULL;
    node->wins += leads && !(led && is_same_term);
    node->resignations += led && !leads && is_same_term;
    if (leads && r->view.last.index > before.last.index) {
        node->appended += r->view.last.index - before.last.index;
    }

    bool is_new_vote = !is_same_term || hard.vote != before.hard_state.vote;
    if (is_new_vote && hard.vote != SIM_NONE && hard.vote <= activity->n) {
        activity->links[position_of_link(activity, r->node, hard.vote)].votes++;
    }
}

static void count_message(struct sim_activity *activity,
                          const struct rec_message *sent)
{
    struct sim_link_activity *link =
        &activity->links[position_of_link(activity, sent->from, sent->to)];
    const struct sim_message *message = &sent->message;
    bool has_left = sent->left_us != SIM_NEVER && sent->left <= activity->end;
    bool is_append = message->kind == SIM_MESSAGE_APPEND_REQUEST;

    link->made++;
    link->held += !has_left;
    link->lost +=
        has_left && sent->arrived == REC_NONE && sent->outcome != REC_IN_FLIGHT;
    link->in_flight += has_left && (sent->arrived == REC_NONE
                                        ? sent->outcome == REC_IN_FLIGHT
                                        : sent->arrived >= activity->end);
    link->heartbeats += is_append && message->n_entries == 0;
    link->with_entries += is_append && message->n_entries > 0;
    link->with_snapshot += message->kind == SIM_MESSAGE_INSTALL_REQUEST;
    link->accepting += sim_rec_is_acknowledgement(message);
    link->rejecting +=
        message->kind == SIM_MESSAGE_APPEND_RESPONSE && !message->granted;
    link->unfinished +=
        message->kind == SIM_MESSAGE_INSTALL_RESPONSE && !message->granted;
    if (has_left && sim_rec_is_acknowledgement(message)) {
        link->acknowledged = sim_max(link->acknowledged, message->match_index);
    }
}

static void count_results(struct sim_activity *activity,
                          const struct sim_recorder *rec)
{
    for (size_t i = 0; i < rec->n_results; i++) {
        const struct rec_result *result = &rec->results[i];
        struct sim_node_activity *node =
            &activity->nodes[sim_rec_get(rec, result->record)->node];
        if (result->record >= activity->first &&
            result->record < activity->end) {
            node->reads.accepted += result->is_read;
            node->writes_served += !result->is_read;
        }
    }
}

struct sim_activity *sim_activity_new(const struct sim_recorder *rec,
                                      struct sim_interval time)
{
    size_t n_links = (size_t)(rec->n + 1) * (rec->n + 1);
    struct sim_activity *activity =
        sim_calloc(1, sizeof *activity + n_links * sizeof *activity->links);
    activity->n = rec->n;
    activity->first = sim_rec_count_before(rec, time.from_us);
    activity->end = sim_rec_count_before(rec, time.until_us);
    for (uint32_t node = 1; node <= rec->n; node++) {
        activity->nodes[node].last =
            activity->end > 0 ? sim_rec_at(rec, node, activity->end - 1)
                              : REC_NONE;
    }

    for (uint32_t at = activity->first; at < activity->end; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        activity->nodes[r->node].crashes += r->kind == REC_CRASH;
        if (r->kind == REC_STEP) {
            count_step(activity, rec, at);
        }
    }

    /* A kernel's own packets, such as acknowledgements, are not the node's. */
    for (uint32_t i = sim_rec_sent_from(rec, activity->first);
         i < rec->n_messages && rec->messages[i].made < activity->end; i++) {
        if (rec->messages[i].outcome != REC_DISCARDED) {
            count_message(activity, &rec->messages[i]);
        }
    }
    count_results(activity, rec);
    return activity;
}
