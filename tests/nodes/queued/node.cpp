// The adapter of election.hpp. It does without sim/answers.h, and shows only
// the role. It holds elections for ever, and rejects all commands.
#include <deque>

#include "election.hpp"
#include "sim/node.h"

extern "C" const sim_node_type raftsim_node_type;

namespace
{
struct Node : sim_node {
    sim_node_options options;
    election::Server server;
    uint64_t last_write = 0;
    std::vector<sim_output> outputs = {};
    std::deque<std::vector<uint8_t>> buffers = {};
};

sim_output &add(Node &node, sim_output_kind kind)
{
    node.outputs.emplace_back();
    node.outputs.back().kind = kind;
    return node.outputs.back();
}

void collect(Node &node)
{
    const election::Ready ready = node.server.take_ready();
    if (ready.must_save) {
        const election::State state = node.server.state();
        sim_write &write = add(node, SIM_OUTPUT_WRITE).write;
        write.id = ++node.last_write;
        write.has_hard_state = true;
        write.hard_state = {state.term, state.vote};
    }
    for (const election::Message &message : ready.messages) {
        node.buffers.push_back(election::encode(message));
        add(node, SIM_OUTPUT_SEND).send = {message.to, node.last_write,
                                           node.buffers.back().data(),
                                           node.buffers.back().size()};
    }
}

sim_node_status step(sim_node *base, const sim_input *input,
                     sim_outputs *outputs)
{
    Node &node = *static_cast<Node *>(base);
    node.outputs.clear();
    node.buffers.clear();
    if (input->kind == SIM_INPUT_MESSAGE) {
        node.server.receive(*election::decode(input->message.bytes));
    } else if (input->kind == SIM_INPUT_TIMER) {
        node.server.campaign();
    } else if (input->kind == SIM_INPUT_PROPOSAL) {
        add(node, SIM_OUTPUT_REJECTED).rejected.tag = input->proposal.tag;
    }
    collect(node);

    // Nodes 1 and 2 campaign at the same moments.
    if (node.options.id <= 2 &&
        (input->kind == SIM_INPUT_START || input->kind == SIM_INPUT_TIMER)) {
        add(node, SIM_OUTPUT_TIMER).timer.deadline_us =
            input->now_us + node.options.election_timeout_min_us;
    }
    *outputs = {node.outputs.data(), node.outputs.size()};
    return SIM_NODE_OK;
}

sim_node *create(const sim_node_options *options, const sim_image *image)
{
    const election::State state = {image->hard_state.term,
                                   image->hard_state.vote, false};
    return new Node{
        {&raftsim_node_type}, *options, {options->id, options->n_nodes, state}};
}

void inspect(const sim_node *base, sim_view *view)
{
    const Node &node = *static_cast<const Node *>(base);
    const election::State state = node.server.state();
    view->role = state.vote == node.options.id ? SIM_CANDIDATE : SIM_FOLLOWER;
    view->role = state.leads ? SIM_LEADER : view->role;
}

void classify(const uint8_t *bytes, size_t size, sim_message *summary)
{
    *summary = {};
    if (size == sizeof(election::Message)) {
        const auto message = election::decode(bytes);
        summary->kind = message->is_reply != 0 ? SIM_MESSAGE_VOTE_RESPONSE
                                               : SIM_MESSAGE_VOTE_REQUEST;
        summary->term = message->term;
        summary->granted = message->is_granted != 0;
    }
}
} // namespace

const sim_node_type raftsim_node_type = []() noexcept {
    sim_node_type type = {};
    type.abi = SIM_NODE_ABI;
    type.size = sizeof type;
    type.name = "queued";
    type.shows = SIM_SHOWS_ROLE;
    type.create = create;
    type.step = step;
    type.inspect = inspect;
    type.destroy = [](sim_node *node) { delete static_cast<Node *>(node); };
    type.classify = classify;
    return type;
}();
