// changing NODE NODES MEMBERS: runs raft.h's Raft with callbacks for membership
// changes and leader transfers. MEMBERS has a digit per initial member.
#include <raftsim/native.h>

#include "raft.h"

static uint32_t set_of(const std::set<int> &nodes)
{
    uint32_t set = 0;
    for (int node : nodes) {
        set |= 1u << node;
    }
    return set;
}

static void show(void *context, uint64_t from, raftsim_view *view)
{
    Raft &raft = *static_cast<Raft *>(context);
    const int roles[] = {RAFTSIM_FOLLOWER, RAFTSIM_CANDIDATE, RAFTSIM_LEADER};
    raftsim_state(view, roles[raft.role], raft.term, raft.vote, raft.commit);
    for (uint64_t index = from; index <= raft.log.size(); index++) {
        const auto &[term, command] = raft.log[index - 1];
        if (command[0] == '=') {
            uint32_t voters = set_of(raft.members_in(command));
            raftsim_members_entry(view, index, term, {voters, 0, 0});
        } else {
            raftsim_entry(view, index, term, command.data(), command.size());
        }
    }
}

static void propose(void *context, const char *command)
{
    static_cast<Raft *>(context)->submit(command);
}

static void change(void *context, raftsim_members wanted)
{
    Raft &raft = *static_cast<Raft *>(context);
    uint32_t differing = wanted.voters ^ set_of(raft.members());
    if (differing != 0) {
        int node = __builtin_ctz(differing);
        raft.change(node, (wanted.voters >> node & 1u) != 0);
    }
}

static void transfer(void *context, int to)
{
    static_cast<Raft *>(context)->transfer(to);
}

int main(int argc, char **argv)
{
    if (argc != 4) {
        fputs("usage: changing NODE NODES MEMBERS\n", stderr);
        return 2;
    }
    Raft raft(std::stoi(argv[1]), std::stoi(argv[2]));
    raft.first_members = argv[3];
    raft.begins_with_no_op = true;
    raftsim_serve_with({&raft, show, propose, nullptr}, {change, transfer});
    raft.run();
}
