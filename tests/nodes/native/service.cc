// service NODE NODES: a key-value service on raft.h's Raft, which raftsim's
// clients call through callbacks. Writes and reads go through the log.
#include <raftsim/native.h>

#include "tests/nodes/native/defect.h"
#include "tests/nodes/native/raft.h"

static int write_key(void *context, const char *key, const char *value)
{
    Raft &raft = *static_cast<Raft *>(context);
    auto position = raft.submit(std::string(key) + "=" + value);
    if (!position) {
        return RAFTSIM_REFUSED;
    }
    return has_defect("early_reply") || raft.await(*position) ? RAFTSIM_OK
                                                              : RAFTSIM_UNKNOWN;
}

static int append_to_key(void *context, const char *key, const char *value)
{
    return write_key(context, key, ("+" + std::string(value)).c_str());
}

static int delete_key(void *context, const char *key)
{
    return write_key(context, key, "");
}

static int read_key(void *context, const char *key, raftsim_reply *reply)
{
    Raft &raft = *static_cast<Raft *>(context);
    auto position = raft.submit("read");
    if (!position || !raft.await(*position)) {
        return RAFTSIM_UNKNOWN;
    }
    if (auto command = raft.find(std::string(key) + "=", position->index)) {
        const std::string &value = *command;
        raftsim_value(reply, value.data(), value.size());
    }
    return RAFTSIM_OK;
}

int main(int argc, char **argv)
{
    if (argc != 3) {
        fputs("usage: service NODE NODES\n", stderr);
        return 2;
    }
    Raft raft(std::stoi(argv[1]), std::stoi(argv[2]));
    show_to_raftsim(raft);
    raftsim_serve_clients_with({&raft, write_key, read_key},
                               {append_to_key, delete_key});
    raft.run();
}
