#include "tools/server/members.h"

#include <string.h>

#include "tools/server/server.h"

/* The next configuration. */
struct next_members {
    struct raft_member members[RAFT_MAX_MEMBERS];
    uint32_t n;
};

static bool is_committed(const struct raft_view *view)
{
    return view->configuration.index <= view->commit_index;
}

const struct raft_member *members_find(const struct server *server, raft_id id)
{
    uint32_t n = 0;
    const struct raft_member *members =
        server->raft == NULL ? NULL : raft_members(server->raft, &n);
    for (uint32_t i = 0; i < n; i++) {
        if (members[i].id == id) {
            return &members[i];
        }
    }
    return NULL;
}

/* Returns whether a server has to leave, and is not a member in this log. */
static bool is_out(const struct server *server, raft_id id)
{
    return server->raft != NULL && machine_has_left(&server->machine, id) &&
           members_find(server, id) == NULL;
}

bool members_is_gone(const struct server *server, raft_id id)
{
    return is_out(server, id) && is_committed(&server->view);
}

/* Finds out whether the removal of this server is committed. It no longer
 * receives the log, but a server that knows says so when a link begins. */
static void check_removal(struct server *server)
{
    if (is_committed(&server->view)) {
        server_end(server);
    } else {
        peers_renew(server);
    }
}

static bool is_caught_up(const struct server *server, raft_id id)
{
    struct raft_progress progress;
    return id == server->metadata.id ||
           (raft_follow(server->raft, id, &progress) && progress.caught_up);
}

/* Returns whether the others can go on without this one, as far as is known. */
static bool is_dispensable(const struct server *server,
                           const struct next_members *next, raft_id id)
{
    uint32_t voters = 0;
    uint32_t caught_up = 0;
    for (uint32_t i = 0; i < next->n; i++) {
        const struct raft_member *member = &next->members[i];
        if (member->id != id && (member->flags & RAFT_MEMBER_VOTER) != 0) {
            voters++;
            caught_up += is_caught_up(server, member->id) ? 1 : 0;
        }
    }
    return caught_up > voters / 2;
}

/* Promotes a learner that has caught up. Returns false if there is none. */
static bool promote(const struct server *server, struct next_members *next)
{
    for (uint32_t i = 0; i < next->n; i++) {
        struct raft_member *member = &next->members[i];
        if ((member->flags & RAFT_MEMBER_LEARNER) != 0 &&
            machine_server(&server->machine, member->id) != NULL &&
            is_caught_up(server, member->id)) {
            member->flags = RAFT_MEMBER_VOTER;
            return true;
        }
    }
    return false;
}

static bool drop(const struct server *server, struct next_members *next)
{
    for (uint32_t i = 0; i < next->n; i++) {
        struct raft_member *member = &next->members[i];
        if (machine_server(&server->machine, member->id) == NULL &&
            is_dispensable(server, next, member->id)) {
            next->n--;
            memmove(member, member + 1, (next->n - i) * sizeof *member);
            return true;
        }
    }
    return false;
}

static bool add(const struct server *server, struct next_members *next)
{
    for (raft_id id = 1; id <= server->machine.n_servers; id++) {
        if (machine_server(&server->machine, id) != NULL &&
            members_find(server, id) == NULL) {
            next->members[next->n] =
                (struct raft_member){.id = id, .flags = RAFT_MEMBER_LEARNER};
            next->n++;
            return true;
        }
    }
    return false;
}

/* Adds the founder, which is a member from the start, to the machine's list. */
static void join_first(struct server *server)
{
    struct buffer command = {0};
    batch_command(&command, BATCH_JOIN, BATCH_BOOTSTRAP, 2);
    buffer_add_slice(&command, slice_of_text(server->metadata.address));
    batch_number(&command, server->metadata.identity);
    writes_offer(server, buffer_slice(&command));
    buffer_free(&command);
}

void members_tick(struct server *server)
{
    struct next_members next;
    if (server->view.role != RAFT_LEADER &&
        is_out(server, server->metadata.id)) {
        check_removal(server);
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
    const struct raft_member *members = raft_members(server->raft, &next.n);
    memcpy(next.members, members, next.n * sizeof *members);
    if (promote(server, &next) || drop(server, &next) || add(server, &next)) {
        struct raft_input input = {.kind = RAFT_INPUT_CHANGE};
        input.change.tag = server_tag(SERVER_CHANGE, server->metadata.id, 0);
        input.change.members = next.members;
        input.change.n_members = next.n;
        server_step(server, &input);
    }
}
