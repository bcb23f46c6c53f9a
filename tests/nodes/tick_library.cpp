// An adapter in C++ for tick_raft.h, a library that counts ticks and whose
// messages are structs.
#include <vector>

#include "sim/library.h"

extern "C" {
#include "tick_raft.h"
}

namespace
{

tick_raft *raft_of(const sim_adapter *node)
{
    return static_cast<tick_raft *>(node->raft);
}

sim_message summarize(const tick_message &message)
{
    static const sim_message_kind kinds[] = {
        SIM_MESSAGE_VOTE_REQUEST, SIM_MESSAGE_VOTE_RESPONSE,
        SIM_MESSAGE_APPEND_REQUEST, SIM_MESSAGE_APPEND_RESPONSE};
    sim_message summary = {};
    summary.kind = kinds[message.type];
    summary.term = message.term;
    summary.granted = message.yes;
    summary.match_index = message.index;
    summary.n_entries = static_cast<uint32_t>(message.n_entries);
    summary.place = {message.index_term, message.index};
    summary.commit_index = message.committed;
    return summary;
}

void transmit(void *node, uint32_t to, const tick_message *message)
{
    sim_adapter_put(node, message->type);
    sim_adapter_put(node, message->term);
    sim_adapter_put(node, message->yes ? 1 : 0);
    sim_adapter_put(node, message->index);
    sim_adapter_put(node, message->index_term);
    sim_adapter_put(node, message->committed);
    sim_adapter_put(node, message->n_entries);
    for (size_t i = 0; i < message->n_entries; i++) {
        const tick_entry &entry = message->entries[i];
        sim_adapter_put(node, entry.term);
        sim_adapter_put_bytes(node, entry.data, entry.size);
    }
    sim_message summary = summarize(*message);
    sim_adapter_send(node, to, &summary);
}

void receive(sim_adapter *node, uint32_t from)
{
    tick_message message = {};
    message.type = static_cast<tick_message_type>(sim_adapter_get(node));
    message.term = sim_adapter_get(node);
    message.yes = sim_adapter_get(node) != 0;
    message.index = sim_adapter_get(node);
    message.index_term = sim_adapter_get(node);
    message.committed = sim_adapter_get(node);
    message.n_entries = sim_adapter_get(node);
    std::vector<tick_entry> entries(message.n_entries);
    for (tick_entry &entry : entries) {
        entry.term = sim_adapter_get(node);
        entry.data = sim_adapter_get_bytes(node, &entry.size);
    }
    message.entries = entries.data();
    tick_receive(raft_of(node), from, &message);
}

void save_log(void *node, uint64_t from, const tick_entry *entries, size_t n)
{
    sim_adapter_truncate(node, from);
    for (size_t i = 0; i < n; i++) {
        sim_adapter_save_entry(node, from + i, entries[i].term, entries[i].data,
                               entries[i].size);
    }
}

void apply(void *node, uint64_t index, const tick_entry *entry)
{
    sim_adapter_apply(node, index, entry->term, entry->data, entry->size);
}

unsigned draw(void *node, unsigned below)
{
    return sim_adapter_random(node) % below;
}

unsigned in_ticks(const sim_adapter *node, uint64_t time_us)
{
    return static_cast<unsigned>((time_us + node->tick_us - 1) / node->tick_us);
}

void *create(sim_adapter *node, const sim_image *disk)
{
    static const tick_calls calls = {transmit, sim_adapter_save_vote, save_log,
                                     apply, draw};
    const sim_node_options &options = node->options;
    tick_settings settings = {};
    settings.id = options.id;
    settings.members = options.n_nodes;
    settings.heartbeat_ticks = in_ticks(node, options.heartbeat_interval_us);
    settings.election_ticks = in_ticks(node, options.election_timeout_min_us);
    settings.batch = options.max_entries_per_message;

    std::vector<tick_entry> log;
    for (uint64_t i = 0; i < disk->n_entries; i++) {
        const sim_entry &entry = disk->entries[i];
        log.push_back(
            {entry.term, entry.size, const_cast<uint8_t *>(entry.data)});
    }
    return tick_new(&settings, &calls, node, disk->hard_state.term,
                    disk->hard_state.vote, log.data(), log.size());
}

void inspect(const sim_adapter *node, sim_view *view)
{
    static const sim_role roles[] = {SIM_FOLLOWER, SIM_CANDIDATE, SIM_LEADER};
    view->role = roles[tick_role(raft_of(node))];
    view->leader = tick_leader(raft_of(node));
}

const sim_library library = []() noexcept {
    sim_library table = {};
    table.name = "tick-library";
    table.create = create;
    table.destroy = [](sim_adapter *node) { tick_free(raft_of(node)); };
    table.receive = receive;
    table.propose = [](sim_adapter *node, const void *command, size_t size) {
        return tick_propose(raft_of(node), command, size);
    };
    table.inspect = inspect;
    table.tick = [](sim_adapter *node) { tick_tick(raft_of(node)); };
    table.type.shows = SIM_SHOWS_ROLE | SIM_SHOWS_LEADER;
    return table;
}();

} // namespace

SIM_EXPORT_LIBRARY(library);
