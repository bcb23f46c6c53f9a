#include "tools/server/members.h"

#include <string.h>

#include "tools/server/server.h"

/* The members as they are to be next. */
struct wish {
    struct raft_member members[RAFT_MAX_MEMBERS];
    uint32_t n;
};

static bool is_committed(const struct raft_view *view)
{
    return view->configuration.index <= view->commit_index;
}

static struct raft_member *find(struct wish *wish, raft_id id)
{
    for (uint32_t i = 0; i < wish->n; i++) {
        if (wish->members[i].id == id) {
            return &wish->members[i];
        }
    }
    return NULL;
}

/* Whether it is to go, and is no member any more by the log of this server. */
static bool is_out(const struct server *server, raft_id id)
{
    uint32_t n = 0;
    if (server->raft == NULL || id > server->machine.n_servers ||
        machine_server(&server->machine, id) != NULL) {
        return false;
    }
    const struct raft_member *members = raft_members(server->raft, &n);
    for (uint32_t i = 0; i < n; i++) {
        if (members[i].id == id) {
            return false;
        }
    }
    return true;
}

bool members_is_gone(const struct server *server, raft_id id)
{
    return is_out(server, id) && is_committed(&server->view);
}

/* This server is out, and has to know whether that is committed. It no longer
 * receives the log, but a server that knows says so when a link begins. */
static void take_leave(struct server *server)
{
    if (is_committed(&server->view)) {
        server_end(server);
    } else {
        peers_renew(server);
    }
}

static bool is_well(const struct server *server, raft_id id)
{
    struct raft_progress progress;
    return id == server->facts.id ||
           (raft_follow(server->raft, id, &progress) && progress.caught_up);
}

/* Whether the others can go on without this one, as far as is known. */
static bool is_dispensable(const struct server *server, const struct wish *wish,
                           raft_id id)
{
    uint32_t voters = 0;
    uint32_t well = 0;
    for (uint32_t i = 0; i < wish->n; i++) {
        const struct raft_member *member = &wish->members[i];
        if (member->id != id && (member->flags & RAFT_MEMBER_VOTER) != 0) {
            voters++;
            well += is_well(server, member->id) ? 1 : 0;
        }
    }
    return well > voters / 2;
}

/* A learner that has caught up becomes a voter. */
static bool promote(const struct server *server, struct wish *wish)
{
    for (uint32_t i = 0; i < wish->n; i++) {
        struct raft_member *member = &wish->members[i];
        if ((member->flags & RAFT_MEMBER_LEARNER) != 0 &&
            machine_server(&server->machine, member->id) != NULL &&
            is_well(server, member->id)) {
            member->flags = RAFT_MEMBER_VOTER;
            return true;
        }
    }
    return false;
}

static bool drop(const struct server *server, struct wish *wish)
{
    for (uint32_t i = 0; i < wish->n; i++) {
        struct raft_member *member = &wish->members[i];
        if (machine_server(&server->machine, member->id) == NULL &&
            is_dispensable(server, wish, member->id)) {
            wish->n--;
            memmove(member, member + 1, (wish->n - i) * sizeof *member);
            return true;
        }
    }
    return false;
}

static bool add(const struct server *server, struct wish *wish)
{
    for (raft_id id = 1; id <= server->machine.n_servers; id++) {
        if (machine_server(&server->machine, id) != NULL &&
            find(wish, id) == NULL) {
            wish->members[wish->n] =
                (struct raft_member){.id = id, .flags = RAFT_MEMBER_LEARNER};
            wish->n++;
            return true;
        }
    }
    return false;
}

/* The founder is a member from the start, and joins the machine's list as the
 * others do. */
static void join_first(struct server *server)
{
    struct buffer command = {0};
    batch_command(&command, BATCH_JOIN, BATCH_FOUNDS, 2);
    buffer_add_slice(&command, slice_of_text(server->facts.address));
    batch_number(&command, server->facts.identity);
    writes_offer(server, buffer_slice(&command));
    buffer_free(&command);
}

void members_tick(struct server *server)
{
    struct wish wish;
    if (server->view.role != RAFT_LEADER && is_out(server, server->facts.id)) {
        take_leave(server);
        return;
    }
    if (server->raft == NULL || server->view.role != RAFT_LEADER ||
        !is_committed(&server->view)) {
        return;
    }
    if (server->machine.n_servers == 0) {
        join_first(server);
        return;
    }
    const struct raft_member *members = raft_members(server->raft, &wish.n);
    memcpy(wish.members, members, wish.n * sizeof *members);
    if (promote(server, &wish) || drop(server, &wish) || add(server, &wish)) {
        struct raft_input input = {.kind = RAFT_INPUT_CHANGE};
        input.change.tag = server_tag(SERVER_CHANGE, server->facts.id, 0);
        input.change.members = wish.members;
        input.change.n_members = wish.n;
        server_give(server, &input);
    }
}
