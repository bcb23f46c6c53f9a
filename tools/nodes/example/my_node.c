/* Connects the Raft of my_raft.h to raftsim; see 'raftsim help adapters'. */
#include "my_raft.h"
#include "sim/answers.h"

static void transmit(void *node, uint32_t to, const struct raft_message *m)
{
    static const enum sim_message_kind kinds[] = {
        SIM_MESSAGE_VOTE_REQUEST, SIM_MESSAGE_VOTE_RESPONSE,
        SIM_MESSAGE_APPEND_REQUEST, SIM_MESSAGE_APPEND_RESPONSE};
    struct sim_message summary = {.kind = kinds[m->type],
                                  .term = m->term,
                                  .granted = m->ok,
                                  .match_index = m->log_index,
                                  .n_entries = m->n_entries,
                                  .place = {m->log_term, m->log_index},
                                  .commit_index = m->commit_index};
    sim_adapter_put_bytes(node, m, m->size);
    sim_adapter_send(node, to, &summary);
}

static void *create(struct sim_adapter *node, const struct sim_image *disk)
{
    struct raft_config config = {
        .me = node->options.id,
        .n_servers = node->options.n_nodes,
        .election_timeout_us = node->options.election_timeout_min_us,
        .heartbeat_us = node->options.heartbeat_interval_us,
        .user = node,
        .send = transmit,
        .set_timer = sim_adapter_set_timer,
        .save_vote = sim_adapter_save_vote,
        .save_entry = sim_adapter_save_entry,
        .apply = sim_adapter_apply};
    struct raft *raft =
        raft_new(&config, disk->hard_state.term, disk->hard_state.vote);
    for (uint64_t i = 0; i < disk->n_entries; i++) {
        const struct sim_entry *entry = &disk->entries[i];
        raft_load(raft, entry->term, entry->data, entry->size);
    }
    return raft;
}

static void destroy(struct sim_adapter *node)
{
    raft_free(node->raft);
}

static void receive(struct sim_adapter *node, uint32_t from)
{
    raft_receive(node->raft, from, sim_adapter_get_bytes(node, NULL));
}

static uint64_t propose(struct sim_adapter *node, const void *data, size_t size)
{
    return raft_submit(node->raft, data, size);
}

static void inspect(const struct sim_adapter *node, struct sim_view *view)
{
    const enum sim_role roles[] = {SIM_FOLLOWER, SIM_CANDIDATE, SIM_LEADER};
    const struct raft *raft = node->raft;
    view->role = roles[raft->role];
    view->hard_state = (struct sim_hard_state){raft->term, raft->voted_for};
    view->leader = raft->leader;
    view->commit_index = raft->commit_index;
}

static void timeout(struct sim_adapter *node)
{
    raft_timeout(node->raft);
}

static const struct sim_library library = {
    "my-raft", create, destroy, receive, propose, inspect, .timeout = timeout};
SIM_EXPORT_LIBRARY(library);
