#include "tools/server/reads.h"

#include "tools/server/server.h"

/* The most queries in flight; further clients gather meanwhile. */
#define MAX_OPEN 8u

#define PAUSE_US ((uint64_t)20000)

uint64_t reads_wait(struct server *server, struct kv_client *client)
{
    queue_add(&server->reads.waiting, &client->requests.in_waiting);
    return server->reads.asked + 1;
}

bool reads_are_permitted(const struct server *server, uint64_t query)
{
    return query > server->reads.forgotten && query <= server->reads.permitted;
}

void reads_send(struct server *server)
{
    struct reads *reads = &server->reads;
    if (server->raft == NULL || reads->waiting.last == NULL ||
        reads->n_open == MAX_OPEN) {
        return;
    }
    if (reads->was_rejected
            ? server_now_us() >= reads->retry_us
            : reads->waiting.last->client->requests.query > reads->asked) {
        struct raft_input input = {.kind = RAFT_INPUT_READ};
        reads->asked++;
        reads->n_open++;
        reads->was_rejected = false;
        input.read.tag = server_tag(SERVER_READ, 0, 0) | reads->asked;
        server_step(server, &input);
    }
}

static uint64_t query_of(uint64_t tag)
{
    return tag & ~server_tag(SERVER_READ, 0, 0);
}

void reads_ready(struct server *server, uint64_t tag)
{
    struct reads *reads = &server->reads;
    reads->n_open--;
    if (query_of(tag) > reads->permitted) {
        reads->permitted = query_of(tag);
    }
    while (reads->waiting.first != NULL &&
           queue_first(&reads->waiting)->requests.query <= reads->permitted) {
        requests_resume(queue_first(&reads->waiting));
    }
}

void reads_rejected(struct server *server, uint64_t tag)
{
    struct reads *reads = &server->reads;
    reads->n_open--;
    if (query_of(tag) == reads->asked) {
        reads->was_rejected = true;
        reads->retry_us = server_now_us() + PAUSE_US;
    }
}

void reads_reset(struct server *server)
{
    struct reads *reads = &server->reads;
    reads->n_open = 0;
    reads->forgotten = reads->asked;
    while (reads->waiting.first != NULL) {
        requests_fail(queue_first(&reads->waiting), SERVER_DISK_FAILED);
    }
}
