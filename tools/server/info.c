#include "tools/server/info.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "tools/server/members.h"
#include "tools/server/server.h"

static const char *role_of(const struct server *server)
{
    static const char *const names[] = {[RAFT_FOLLOWER] = "follower",
                                        [RAFT_PRE_CANDIDATE] = "candidate",
                                        [RAFT_CANDIDATE] = "candidate",
                                        [RAFT_LEADER] = "leader"};
    return server->raft == NULL ? "stopped" : names[server->view.role];
}

/* Returns a server's state of membership. It joins with an entry of the state
 * machine, and then becomes a learner and a voter. */
static const char *kind_of(const struct server *server, raft_id id)
{
    const struct raft_member *member = members_find(server, id);
    bool stays = server->machine.n_servers == 0 ||
                 machine_server(&server->machine, id) != NULL;
    if (member != NULL) {
        bool votes = (member->flags & RAFT_MEMBER_VOTER) != 0;
        return !stays ? "leaving" : votes ? "voter" : "learner";
    }
    return stays ? "joining" : "gone";
}

static void print_disk(const struct server *server, struct buffer *out)
{
    uint64_t since_us = server->disk.busy_since_us;
    uint64_t now_us = server_now_us();
    if (server->store == NULL) {
        buffer_print(out, "disk:failed, %s\r\n", server->disk.problem);
    } else if (since_us != 0 && now_us > since_us + 1000000) {
        buffer_print(out, "disk:busy for %" PRIu64 " s\r\n",
                     (now_us - since_us) / 1000000);
    } else {
        buffer_print(out, "disk:ok\r\n");
    }
}

static void print_member(const struct server *server, raft_id id,
                         const char *address, struct buffer *out)
{
    const char *kind = kind_of(server, id);
    if (strcmp(kind, "gone") != 0) {
        buffer_print(out, "member%" PRIu64 ":%s %s\r\n", id, address, kind);
    }
}

/* Prints the last known servers until a leader has told what is committed. */
static void print_members(const struct server *server, struct buffer *out)
{
    for (size_t i = 0; i < server->machine.n_servers; i++) {
        print_member(server, i + 1, server->machine.servers[i].address, out);
    }
    if (server->machine.n_servers == 0) {
        print_member(server, server->metadata.id, server->metadata.address,
                     out);
        for (const struct peer *peer = server->peers.first; peer != NULL;
             peer = peer->next) {
            print_member(server, peer->id, peer->address, out);
        }
    }
}

static void print_server(const struct server *server, struct buffer *out)
{
    buffer_print(out,
                 "raftkv_version:%s\r\nredis_version:%s\r\nprocess_id:%ld\r\n"
                 "server:%" PRIu64 "\r\naddress:%s\r\ncluster:%" PRIu64 "\r\n",
                 RAFTKV_VERSION, CONTEXT_REDIS_VERSION, (long)getpid(),
                 server->metadata.id, server->metadata.address,
                 server->metadata.cluster);
    print_disk(server, out);
}

static void print_raft(const struct server *server, struct buffer *out)
{
    const struct raft_view *view = &server->view;
    buffer_print(out,
                 "role:%s\r\nterm:%" PRIu64 "\r\nleader:%" PRIu64
                 "\r\nlast_index:%" PRIu64 "\r\ncommit_index:%" PRIu64
                 "\r\napplied_index:%" PRIu64 "\r\nsnapshot_index:%" PRIu64
                 "\r\n",
                 role_of(server), view->hard_state.current_term, view->leader,
                 view->last.index, view->commit_index, view->last_applied,
                 view->snapshot.index);
}

static void print_data(const struct server *server, struct buffer *out)
{
    buffer_print(out, "keys:%zu\r\nbytes:%zu\r\nclients:%zu\r\n",
                 server->machine.map.n_items, server->machine.map.n_bytes,
                 server->clients.count);
}

static bool is_wanted(const char *section, const struct slice *names, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (resp_is(names[i], section) || resp_is(names[i], "default") ||
            resp_is(names[i], "all") || resp_is(names[i], "everything")) {
            return true;
        }
    }
    return n == 0;
}

void info_print(const struct server *server, const struct slice *names,
                size_t n_names, struct buffer *out)
{
    static const struct {
        const char *name;
        void (*print)(const struct server *, struct buffer *);
    } sections[] = {
        {"Server", print_server},
        {"Raft", print_raft},
        {"Members", print_members},
        {"Data", print_data},
    };
    const char *gap = "";
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
        if (is_wanted(sections[i].name, names, n_names)) {
            buffer_print(out, "%s# %s\r\n", gap, sections[i].name);
            sections[i].print(server, out);
            gap = "\r\n";
        }
    }
}
