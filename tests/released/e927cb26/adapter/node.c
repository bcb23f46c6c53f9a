/* Connects the Raft of raft.h with members, transfers, snapshots and calls that
 * fail, as 'raftsim help adapters' describes them. */
#include <stdint.h>
#include <stdlib.h>

#include "raft.h"
#include "sim/configuration.h"
#include "sim/library.h"

/* --- members -------------------------------------------------------------- */

static struct sim_configuration members_of(const struct roles *roles)
{
    struct sim_configuration members = {0};
    for (uint32_t id = 1; id <= MAX_SERVERS; id++) {
        if (roles->of[id] != ABSENT) {
            sim_set_add(roles->of[id] == VOTER ? &members.voters
                                               : &members.learners,
                        id);
        }
    }
    return members;
}

static struct roles roles_of(struct sim_configuration members)
{
    struct roles roles = {{ABSENT}};
    for (uint32_t id = 1; id <= MAX_SERVERS; id++) {
        if (sim_set_has(&members.voters, id)) {
            roles.of[id] = VOTER;
        } else if (sim_set_has(&members.learners, id)) {
            roles.of[id] = LEARNER;
        }
    }
    return roles;
}

/* --- what the library calls ----------------------------------------------- */

static bool save_vote(void *node, uint64_t term, uint32_t vote)
{
    if (sim_adapter_save_fails(node)) {
        return false;
    }
    sim_adapter_save_vote(node, term, vote);
    return true;
}

static bool save_entry(void *node, uint64_t index, const struct entry *entry)
{
    const enum sim_member_role roles[] = {SIM_NON_MEMBER, SIM_LEARNER,
                                          SIM_VOTER};
    if (sim_adapter_save_fails(node)) {
        return false;
    }
    if (entry->is_change) {
        const struct change *change = entry->data;
        sim_adapter_save_change(node, index, entry->term, change->server,
                                roles[change->role], entry->data, entry->size);
    } else {
        sim_adapter_save_entry(node, index, entry->term, entry->data,
                               entry->size);
    }
    return true;
}

static struct sim_snapshot snapshot_of(const struct snapshot *snapshot)
{
    return (struct sim_snapshot){.position = {snapshot->term, snapshot->index},
                                 .image = snapshot->image,
                                 .image_size = snapshot->size};
}

static bool save_snapshot(void *node, const struct snapshot *snapshot,
                          bool keeps_log)
{
    if (sim_adapter_save_fails(node)) {
        return false;
    }
    struct sim_snapshot saved = snapshot_of(snapshot);
    struct sim_configuration members = members_of(&snapshot->roles);
    sim_adapter_save_snapshot_with_members(
        node, &saved, keeps_log ? snapshot->index + 1 : 0, &members);
    return true;
}

static void restore(void *node, const struct snapshot *snapshot)
{
    struct sim_snapshot restored = snapshot_of(snapshot);
    sim_adapter_restore(node, &restored);
}

static void apply(void *node, uint64_t index, const struct entry *entry)
{
    sim_adapter_apply(node, index, entry->term, entry->data, entry->size);
}

static void put_message(struct sim_adapter *node, const struct message *m)
{
    sim_adapter_put(node, m->type);
    sim_adapter_put(node, m->term);
    sim_adapter_put(node, m->log_term);
    sim_adapter_put(node, m->log_index);
    sim_adapter_put(node, m->commit_index);
    sim_adapter_put(node, m->ok);
    sim_adapter_put(node, m->n_entries);
    for (size_t i = 0; i < m->n_entries; i++) {
        sim_adapter_put(node, m->entries[i].term);
        sim_adapter_put(node, m->entries[i].is_change);
        sim_adapter_put_bytes(node, m->entries[i].data, m->entries[i].size);
    }
    if (m->type == INSTALL) {
        sim_adapter_put_bytes(node, m->snapshot->image, m->snapshot->size);
        for (uint32_t id = 1; id <= node->options.n_nodes; id++) {
            sim_adapter_put(node, m->snapshot->roles.of[id]);
        }
    }
}

static bool transmit(void *node, uint32_t to, const struct message *m)
{
    static const enum sim_message_kind kinds[] = {
        SIM_MESSAGE_VOTE_REQUEST,    SIM_MESSAGE_VOTE_RESPONSE,
        SIM_MESSAGE_APPEND_REQUEST,  SIM_MESSAGE_APPEND_RESPONSE,
        SIM_MESSAGE_INSTALL_REQUEST, SIM_MESSAGE_TIMEOUT_NOW};
    if (sim_adapter_send_fails(node, to)) {
        return false;
    }
    struct sim_message summary = {
        .kind = kinds[m->type],
        .term = m->term,
        .granted = m->ok,
        .match_index = m->log_index,
        .n_entries = (uint32_t)m->n_entries,
        .place = {m->log_term, m->log_index},
        .chunk_size = m->type == INSTALL ? (uint32_t)m->snapshot->size : 0,
        .commit_index = m->commit_index};
    put_message(node, m);
    sim_adapter_send(node, to, &summary);
    return true;
}

/* --- what raftsim calls --------------------------------------------------- */

static struct raft *raft_now(struct sim_adapter *node)
{
    struct raft *raft = node->raft;
    raft->now_us = node->now_us;
    return raft;
}

static void *create(struct sim_adapter *node, const struct sim_image *disk)
{
    struct raft *raft = malloc(sizeof *raft);
    if (raft == NULL) {
        return NULL;
    }
    *raft = (struct raft){.host = {node, sim_adapter_realloc, transmit,
                                   save_vote, save_entry, save_snapshot,
                                   restore, apply, sim_adapter_set_timer},
                          .me = node->options.id,
                          .n_servers = node->options.n_nodes,
                          .vote = disk->hard_state.vote,
                          .term = disk->hard_state.term,
                          .timeout_us = node->options.election_timeout_min_us,
                          .heartbeat_us = node->options.heartbeat_interval_us};

    struct snapshot snapshot = {.term = disk->snapshot.position.term,
                                .index = disk->snapshot.position.index,
                                .roles = roles_of(sim_adapter_members(node, 0)),
                                .image = disk->snapshot.image,
                                .size = disk->snapshot.image_size};
    raft_start(raft, &snapshot);

    uint64_t n_entries = node->answers.log_is_void ? 0 : disk->n_entries;
    for (uint64_t i = 0; i < n_entries; i++) {
        const struct sim_entry *saved = &disk->entries[i];
        struct entry entry = {saved->term,
                              saved->kind == SIM_ENTRY_CONFIGURATION,
                              saved->data, saved->size};
        if (disk->first_index + i > snapshot.index) {
            raft_load(raft, &entry);
        }
    }
    return raft;
}

static void destroy(struct sim_adapter *node)
{
    raft_close(node->raft);
    free(node->raft);
}

static void receive(struct sim_adapter *node, uint32_t from)
{
    struct entry entries[MAX_ENTRIES];
    struct snapshot snapshot = {0};
    struct message m = {.entries = entries, .snapshot = &snapshot};
    m.type = (enum type)sim_adapter_get(node);
    m.term = sim_adapter_get(node);
    m.log_term = snapshot.term = sim_adapter_get(node);
    m.log_index = snapshot.index = sim_adapter_get(node);
    m.commit_index = sim_adapter_get(node);
    m.ok = sim_adapter_get(node);
    m.n_entries = (size_t)sim_adapter_get(node);
    for (size_t i = 0; i < m.n_entries; i++) {
        entries[i].term = sim_adapter_get(node);
        entries[i].is_change = sim_adapter_get(node);
        entries[i].data = sim_adapter_get_bytes(node, &entries[i].size);
    }
    if (m.type == INSTALL) {
        snapshot.image = sim_adapter_get_bytes(node, &snapshot.size);
        for (uint32_t id = 1; id <= node->options.n_nodes; id++) {
            snapshot.roles.of[id] = (uint8_t)sim_adapter_get(node);
        }
    }
    raft_receive(raft_now(node), from, &m);
}

static uint64_t propose(struct sim_adapter *node, const void *data, size_t size)
{
    return raft_submit(raft_now(node), data, size);
}

static void inspect(const struct sim_adapter *node, struct sim_view *view)
{
    const enum sim_role roles[] = {SIM_FOLLOWER, SIM_CANDIDATE, SIM_LEADER};
    const struct raft *raft = node->raft;
    view->role = roles[raft->state];
    view->hard_state = (struct sim_hard_state){raft->term, raft->vote};
    view->leader = raft->leader;
    view->commit_index = raft->commit_index;
}

static void timeout(struct sim_adapter *node)
{
    raft_timeout(raft_now(node));
}

static void compact(struct sim_adapter *node, const struct sim_input *input)
{
    raft_compact(raft_now(node), input->snapshot.index, input->snapshot.image,
                 input->snapshot.size);
}

static uint64_t change(struct sim_adapter *node, const struct sim_change *asked)
{
    const uint8_t roles[] = {[SIM_NON_MEMBER] = ABSENT,
                             [SIM_LEARNER] = LEARNER,
                             [SIM_VOTER] = VOTER};
    struct change one = {(uint8_t)asked->server, roles[asked->role]};
    return raft_change(raft_now(node), one);
}

static void members(const struct sim_adapter *node,
                    struct sim_configuration *in_use)
{
    const struct raft *raft = node->raft;
    *in_use = members_of(&raft->roles);
}

static bool transfer(struct sim_adapter *node, uint32_t to)
{
    return raft_transfer(raft_now(node), to);
}

static const struct sim_library library = {
    .name = "careful",
    .create = create,
    .destroy = destroy,
    .receive = receive,
    .propose = propose,
    .inspect = inspect,
    .timeout = timeout,
    .request = compact,
    .type.features = SIM_FEATURE_SNAPSHOTS | SIM_FEATURE_FAILED_SAVES |
                     SIM_FEATURE_FAILED_SENDS | SIM_FEATURE_FAILED_ALLOCATIONS,
    .change = change,
    .members = members,
    .transfer = transfer,
};
SIM_EXPORT_LIBRARY(library);
