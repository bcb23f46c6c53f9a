#include "tools/server/failover.h"

#include "raft/message.h"
#include "tools/server/server.h"

/* An election takes less than this. */
#define TURN_US ((uint64_t)50000)

/* Reports are forgotten after this time. */
#define MEMORY_US ((uint64_t)1000000)

/* Schedules a campaign if a majority, with this server, has reported. Servers
 * with lower ids have their turn first. */
static void count(struct server *server)
{
    struct failover *failover = &server->failover;
    uint32_t n = 0;
    uint32_t voters = 0;
    uint32_t reports = 0;
    uint64_t before = 0;
    bool is_own = false;
    const struct raft_member *members = raft_members(server->raft, &n);
    for (uint32_t i = 0; i < n; i++) {
        bool counts = (members[i].flags & RAFT_MEMBER_VOTER) != 0;
        voters += counts ? 1 : 0;
        reports += counts && failover->has_reported[i] ? 1 : 0;
        before += counts && members[i].id < server->metadata.id &&
                          members[i].id != failover->dead
                      ? 1
                      : 0;
        is_own = is_own || (members[i].id == server->metadata.id &&
                            failover->has_reported[i]);
    }
    if (is_own && reports > voters / 2 && failover->due_us == 0) {
        failover->due_us = server_now_us() + before * TURN_US;
        failover_tick(server);
    }
}

static void note(struct server *server, raft_id from, raft_id dead,
                 uint64_t term)
{
    struct failover *failover = &server->failover;
    uint32_t n = 0;
    if (server->raft == NULL || dead != server->view.leader ||
        term != server->view.hard_state.current_term) {
        return;
    }
    if (failover->dead != dead || failover->term != term ||
        server_now_us() - failover->since_us > MEMORY_US) {
        *failover = (struct failover){
            .dead = dead, .term = term, .since_us = server_now_us()};
    }
    const struct raft_member *members = raft_members(server->raft, &n);
    for (uint32_t i = 0; i < n; i++) {
        failover->has_reported[i] =
            failover->has_reported[i] || members[i].id == from;
    }
    count(server);
}

void failover_begin(struct server *server, raft_id dead)
{
    struct buffer frame = {0};
    uint32_t n = 0;
    if (server->raft == NULL || dead != server->view.leader) {
        return;
    }
    uint64_t term = server->view.hard_state.current_term;
    buffer_add_64(&frame, dead);
    buffer_add_64(&frame, term);
    const struct raft_member *members = raft_members(server->raft, &n);
    for (uint32_t i = 0; i < n; i++) {
        peers_send(server, members[i].id, PEERS_REFUSED_BY,
                   buffer_slice(&frame));
    }
    buffer_free(&frame);
    note(server, server->metadata.id, dead, term);
}

void failover_receive(struct server *server, raft_id from, struct slice frame)
{
    struct byte_reader reader = {.at = frame.bytes, .left = frame.size};
    raft_id dead = read_64(&reader);
    uint64_t term = read_64(&reader);
    if (!reader.failed) {
        note(server, from, dead, term);
    }
}

void failover_tick(struct server *server)
{
    struct failover *failover = &server->failover;
    if (failover->due_us == 0 || server_now_us() < failover->due_us) {
        return;
    }
    raft_id dead = failover->dead;
    *failover = (struct failover){0};
    if (server->raft == NULL || server->view.leader != dead) {
        return;
    }
    /* This is the message of a leadership transfer (dissertation, 3.10). */
    const struct raft_message message = {
        .kind = RAFT_MESSAGE_TIMEOUT_NOW,
        .term = server->view.hard_state.current_term,
    };
    uint8_t bytes[64];
    struct raft_input input = {.kind = RAFT_INPUT_MESSAGE};
    input.message.from = dead;
    input.message.bytes = bytes;
    input.message.size = raft_message_encode(&message, bytes);
    server_step(server, &input);
}
