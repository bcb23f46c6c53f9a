#include "election.hpp"

#include <cstdlib>
#include <cstring>
#include <utility>

namespace election
{
namespace
{
struct NewerTerm {
};

bool has_defect(const char *name)
{
    const char *defect = std::getenv("DEFECT");
    return defect != nullptr && std::strcmp(defect, name) == 0;
}
} // namespace

std::vector<uint8_t> encode(const Message &message)
{
    std::vector<uint8_t> bytes(sizeof message);
    std::memcpy(bytes.data(), &message, sizeof message);
    return bytes;
}

std::unique_ptr<Message> decode(const uint8_t *bytes)
{
    auto message = std::make_unique<Message>();
    std::memcpy(message.get(), bytes, sizeof *message);
    return message;
}

Server::Server(uint32_t id, uint32_t n_servers, State state)
    : id_(id), n_servers_(n_servers), state_(state)
{
}

void Server::campaign()
{
    const std::lock_guard<std::mutex> lock(mutex_);
    state_ = {state_.term + 1, id_, false};
    ready_.must_save = true;
    voters_ = {id_};
    for (uint32_t to = 1; to <= n_servers_; to++) {
        if (to != id_) {
            ready_.messages.push_back({state_.term, id_, to, 0, 0});
        }
    }
}

void Server::check_term(const Message &message)
{
    if (message.term > state_.term) {
        throw NewerTerm();
    }
}

void Server::on_request(const Message &request)
{
    Message reply = {state_.term, id_, request.from, 1, 0};
    if (state_.vote == 0 || has_defect("votes_twice")) {
        state_.vote = request.from;
        ready_.must_save = !has_defect("does_not_save");
        reply.is_granted = 1;
    }
    ready_.messages.push_back(reply);
}

void Server::on_reply(const Message &reply)
{
    if (reply.is_granted != 0 || has_defect("counts_refusals")) {
        voters_.insert(reply.from);
    }
    if (state_.vote == id_ && 2 * voters_.size() > n_servers_) {
        state_.leads = true;
    }
}

void Server::receive(const Message &message)
{
    const std::lock_guard<std::mutex> lock(mutex_);
    try {
        check_term(message);
    } catch (const NewerTerm &) {
        state_ = {message.term, 0, false};
        ready_.must_save = true;
    }

    if (message.term == state_.term && message.is_reply != 0) {
        on_reply(message);
    } else if (message.term == state_.term) {
        on_request(message);
    }
}

Ready Server::take_ready()
{
    const std::lock_guard<std::mutex> lock(mutex_);
    return std::exchange(ready_, {});
}

State Server::state() const
{
    const std::lock_guard<std::mutex> lock(mutex_);
    return state_;
}
} // namespace election
