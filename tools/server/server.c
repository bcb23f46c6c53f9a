#include "tools/server/server.h"

#include <inttypes.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <unistd.h>

#include "tools/server/members.h"
#include "tools/server/node.h"

#define TICK_MS 10u

/* The longest time that a shutdown takes. */
#define SHUTDOWN_US ((uint64_t)3000000)

uint64_t server_now_us(void)
{
    return uv_hrtime() / 1000;
}

void server_log(const struct server *server, const char *format, ...)
{
    char text[1024];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    fprintf(stderr, "raftkv %" PRIu64 ": %s\n", server->metadata.id, text);
}

void server_receive(struct server *server, raft_id from, uint8_t kind,
                    struct slice frame)
{
    struct raft_input input = {.kind = RAFT_INPUT_MESSAGE};
    switch ((enum peers_kind)kind) {
    case PEERS_MESSAGE:
        input.message.from = from;
        input.message.bytes = frame.bytes;
        input.message.size = frame.size;
        server_step(server, &input);
        break;
    case PEERS_PROPOSAL:
    case PEERS_SESSION:
        leader_receive(server, from, kind, frame);
        break;
    case PEERS_OPENED:
    case PEERS_APPLIED:
    case PEERS_REFUSED:
        writes_receive(server, kind, frame);
        break;
    case PEERS_REFUSED_BY:
        failover_receive(server, from, frame);
        break;
    }
}

/* --- the loop ------------------------------------------------------------- */

void server_flush(struct server *server)
{
    do {
        clients_serve(server);
        writes_send(server);
        reads_send(server);
    } while (server->clients.busy.first != NULL);
    node_compact(server);
    peers_flush(server);
}

static void on_flush(uv_prepare_t *handle)
{
    server_flush(handle->data);
}

static void on_disk_progress(uv_async_t *handle)
{
    node_poll_disk(handle->data);
}

/* Shuts down in steps. It first transfers the leadership, because no other
 * server can lead before that, and then finishes the commands of clients. */
static void leave(struct server *server)
{
    uint64_t since_us = server_now_us() - server->leaving_since_us;
    bool is_handing_over = server->view.role == RAFT_LEADER &&
                           server->view.transfer_to != RAFT_NONE;
    if (!is_handing_over) {
        clients_leave(server);
    }
    if ((!is_handing_over && !clients_are_waiting(server)) ||
        since_us > SHUTDOWN_US) {
        uv_stop(&server->loop);
    }
}

static void on_tick(uv_timer_t *handle)
{
    struct server *server = handle->data;
    node_tick(server);
    peers_tick(server);
    failover_tick(server);
    clients_tick(server);
    members_tick(server);
    if (server->leaving_since_us != 0) {
        leave(server);
    }
}

static void on_signal(uv_signal_t *handle, int number)
{
    struct server *server = handle->data;
    (void)number;
    if (server->leaving_since_us != 0) {
        uv_stop(&server->loop);
        return;
    }
    server->leaving_since_us = server_now_us();
    if (server->view.role == RAFT_LEADER) {
        struct raft_input input = {.kind = RAFT_INPUT_TRANSFER};
        input.transfer.tag =
            server_tag(SERVER_TRANSFER, server->metadata.id, 0);
        server_step(server, &input);
    }
    leave(server);
}

void server_end(struct server *server)
{
    server_log(server,
               "this server was removed from the cluster, and ends; its "
               "folder is of no more use");
    uv_stop(&server->loop);
}

static void open_loop(struct server *server)
{
    static const int numbers[] = {SIGTERM, SIGINT};
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN); /* a file that grows too large is an error */
    uv_loop_init(&server->loop);
    uv_timer_init(&server->loop, &server->deadline);
    uv_timer_init(&server->loop, &server->tick);
    uv_async_init(&server->loop, &server->disk_wakeup, on_disk_progress);
    uv_prepare_init(&server->loop, &server->flush);
    server->deadline.data = server;
    server->tick.data = server;
    server->disk_wakeup.data = server;
    server->flush.data = server;
    uv_timer_start(&server->tick, on_tick, 0, TICK_MS);
    uv_prepare_start(&server->flush, on_flush);
    for (size_t i = 0; i < 2; i++) {
        uv_signal_init(&server->loop, &server->signals[i]);
        server->signals[i].data = server;
        uv_signal_start(&server->signals[i], on_signal, numbers[i]);
    }
}

int server_run(struct server *server, int socket)
{
    open_loop(server);
    peers_open(server);
    clients_open(server, socket);
    if (!node_start(server)) {
        return 1;
    }
    server_log(server, "listens on %s", server->metadata.listen);
    uv_run(&server->loop, UV_RUN_DEFAULT);
    clients_serve(server); /* sends the last answers */
    node_poll_disk(server);
    if (server->disk.busy_since_us != 0 &&
        server_now_us() - server->disk.busy_since_us > SHUTDOWN_US) {
        server_log(server, "the disk does not answer; ended without it");
        _exit(1);
    }
    node_stop(server);
    return 0;
}
