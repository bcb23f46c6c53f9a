// Raft's elections, as a library that never calls its application. It queues
// what is to be saved and sent, guards its state with a mutex, and has its own
// codec. The environment variable DEFECT chooses a defect.
#ifndef TESTS_ELECTION_HPP
#define TESTS_ELECTION_HPP

#include <cstdint>
#include <memory>
#include <mutex>
#include <set>
#include <vector>

namespace election
{
struct Message {
    uint64_t term;
    uint32_t from, to;
    uint32_t is_reply, is_granted;
};

std::vector<uint8_t> encode(const Message &message);
std::unique_ptr<Message> decode(const uint8_t *bytes);

struct State {
    uint64_t term;
    uint32_t vote;
    bool leads;
};

struct Ready {
    bool must_save = false;
    std::vector<Message> messages;
};

class Server
{
  public:
    Server(uint32_t id, uint32_t n_servers, State state);
    void campaign();
    void receive(const Message &message);
    Ready take_ready();
    State state() const;

  private:
    void check_term(const Message &message);
    void on_request(const Message &request);
    void on_reply(const Message &reply);

    mutable std::mutex mutex_;
    uint32_t id_, n_servers_;
    State state_;
    std::set<uint32_t> voters_;
    Ready ready_;
};
} // namespace election

#endif
