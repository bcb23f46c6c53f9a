/* The Raft of 'raftsim init' with snapshots, which are connected as the page on
 * adapters says. The meta of a snapshot holds the terms of its entries, so the
 * Raft can keep a log from index 1 on. */
#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/library.h"
// NOLINTNEXTLINE(bugprone-suspicious-include): this extends its internals.
#include "tools/nodes/example/my_raft.c"

struct server {
    struct raft *raft;
    struct sim_snapshot snapshot; /* It owns its bytes. */
};

static void free_snapshot(struct server *server)
{
    free((void *)server->snapshot.meta);
    free((void *)server->snapshot.image);
}

static void keep_snapshot(struct server *server, struct sim_snapshot snapshot)
{
    free_snapshot(server);
    snapshot.meta = sim_answers_copy(snapshot.meta, snapshot.meta_size);
    snapshot.image = sim_answers_copy(snapshot.image, snapshot.image_size);
    server->snapshot = snapshot;
}

static void load_snapshot(struct server *server,
                          const struct sim_snapshot *snapshot)
{
    struct raft *raft = server->raft;
    drop_entries(raft, 1);
    for (size_t at = 0; at < snapshot->meta_size; at += sizeof(uint64_t)) {
        uint64_t term;
        memcpy(&term, snapshot->meta + at, sizeof term);
        raft_load(raft, term, NULL, 0);
    }
    raft->commit_index = raft->last_applied = raft->last_index;
    keep_snapshot(server, *snapshot);
    sim_adapter_restore(raft->config.user, snapshot);
}

static void take_snapshot(struct sim_adapter *node,
                          const struct sim_input *input)
{
    struct server *server = node->raft;
    const struct raft_entry *entries = server->raft->log;
    size_t index = (size_t)input->snapshot.index;
    uint64_t *terms = resize(NULL, index * sizeof *terms);
    for (size_t i = 0; i < index; i++) {
        terms[i] = entries[i + 1].term;
    }

    struct sim_snapshot own = {.position = {entries[index].term, index},
                               .meta = (const uint8_t *)terms,
                               .meta_size = index * sizeof *terms,
                               .image = input->snapshot.image,
                               .image_size = input->snapshot.size};
    sim_adapter_save_snapshot(node, &own, input->snapshot.keep_from);
    keep_snapshot(server, own);
    free(terms);
}

/* A snapshot travels behind an empty request that names its last entry. */
static void send_snapshot(struct sim_adapter *node, uint32_t to)
{
    const struct server *server = node->raft;
    const struct sim_snapshot *snapshot = &server->snapshot;
    struct raft_message request = {.type = APPEND,
                                   .term = server->raft->term,
                                   .log_term = snapshot->position.term,
                                   .log_index = snapshot->position.index,
                                   .commit_index = snapshot->position.index};
    struct sim_message summary = {.kind = SIM_MESSAGE_INSTALL_REQUEST,
                                  .term = request.term,
                                  .place = snapshot->position,
                                  .chunk_size = (uint32_t)snapshot->image_size};
    sim_adapter_put_bytes(node, &request, sizeof request);
    sim_adapter_put(node, true);
    sim_adapter_put_bytes(node, snapshot->meta, snapshot->meta_size);
    sim_adapter_put_bytes(node, snapshot->image, snapshot->image_size);
    sim_adapter_send(node, to, &summary);
}

static void receive_snapshot(struct sim_adapter *node,
                             const struct raft_message *request)
{
    struct server *server = node->raft;
    struct sim_snapshot sent = {
        .position = {request->log_term, request->log_index}};
    sent.meta = sim_adapter_get_bytes(node, &sent.meta_size);
    sent.image = sim_adapter_get_bytes(node, &sent.image_size);

    if (request->term > server->raft->term) {
        become_follower(server->raft, request->term);
    }
    if (request->term == server->raft->term &&
        !has_entry(server->raft, request->log_index, request->log_term)) {
        sim_adapter_save_snapshot(node, &sent, 0);
        load_snapshot(server, &sent);
    }
}

static void transmit(void *user, uint32_t to, const struct raft_message *m)
{
    static const enum sim_message_kind kinds[] = {
        SIM_MESSAGE_VOTE_REQUEST, SIM_MESSAGE_VOTE_RESPONSE,
        SIM_MESSAGE_APPEND_REQUEST, SIM_MESSAGE_APPEND_RESPONSE};
    struct sim_adapter *node = user;
    const struct server *server = node->raft;
    if (m->type == APPEND && m->log_index < server->snapshot.position.index) {
        send_snapshot(node, to);
        return;
    }

    struct sim_message summary = {.kind = kinds[m->type],
                                  .term = m->term,
                                  .granted = m->ok,
                                  .match_index = m->log_index,
                                  .n_entries = m->n_entries,
                                  .place = {m->log_term, m->log_index},
                                  .commit_index = m->commit_index};
    sim_adapter_put_bytes(node, m, m->size);
    sim_adapter_put(node, false);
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
    struct server *server = resize(NULL, sizeof *server);
    *server = (struct server){.raft = raft_new(&config, disk->hard_state.term,
                                               disk->hard_state.vote)};

    if (disk->snapshot.position.index > 0) {
        load_snapshot(server, &disk->snapshot);
    }
    uint64_t n_entries = node->answers.log_is_void ? 0 : disk->n_entries;
    for (uint64_t i = 0; i < n_entries; i++) {
        const struct sim_entry *entry = &disk->entries[i];
        if (disk->first_index + i > disk->snapshot.position.index) {
            raft_load(server->raft, entry->term, entry->data, entry->size);
        }
    }
    return server;
}

static struct raft *raft_of(const struct sim_adapter *node)
{
    return ((struct server *)node->raft)->raft;
}

static void destroy(struct sim_adapter *node)
{
    raft_free(raft_of(node));
    free_snapshot(node->raft);
    free(node->raft);
}

static void receive(struct sim_adapter *node, uint32_t from)
{
    const struct raft_message *message = sim_adapter_get_bytes(node, NULL);
    if (message == NULL) {
        abort();
    }
    if (sim_adapter_get(node)) {
        receive_snapshot(node, message);
    }
    raft_receive(raft_of(node), from, message);
}

static uint64_t propose(struct sim_adapter *node, const void *data, size_t size)
{
    return raft_submit(raft_of(node), data, size);
}

static void inspect(const struct sim_adapter *node, struct sim_view *view)
{
    const enum sim_role roles[] = {SIM_FOLLOWER, SIM_CANDIDATE, SIM_LEADER};
    const struct raft *raft = raft_of(node);
    view->role = roles[raft->role];
    view->hard_state = (struct sim_hard_state){raft->term, raft->voted_for};
    view->leader = raft->leader;
    view->commit_index = raft->commit_index;
}

static void timeout(struct sim_adapter *node)
{
    raft_timeout(raft_of(node));
}

static const struct sim_library library = {
    .name = "snapshots",
    .create = create,
    .destroy = destroy,
    .receive = receive,
    .propose = propose,
    .inspect = inspect,
    .timeout = timeout,
    .request = take_snapshot,
    .type.features = SIM_FEATURE_SNAPSHOTS,
};
SIM_EXPORT_LIBRARY(library);
