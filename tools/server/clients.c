#include "tools/server/clients.h"

#include <errno.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tools/server/members.h"
#include "tools/server/owner.h"
#include "tools/server/server.h"

/* So many bytes are read while earlier requests wait for the cluster. */
#define READ_AHEAD ((size_t)512 << 10)

/* So many are read while a client does not take its replies. Some libraries
 * send a whole pipeline before they read anything. */
#define MAX_BACKLOG ((size_t)64 << 20)

/* What is read from a client, and from a server, before others have a turn. */
#define CLIENT_TURN ((size_t)64 << 10)
#define PEER_TURN ((size_t)2 << 20)

/* What the server opens besides its clients: files, and links to the others. */
#define OTHER_FILES 64u

/* A guest has this time to say that it is a server. */
#define GUEST_US ((uint64_t)1000000)

/* --- the end -------------------------------------------------------------- */

static bool is_closed(const struct kv_client *client)
{
    return client->in_all.queue == NULL;
}

static void on_close(uv_handle_t *handle)
{
    memory_resize(handle->data, 0);
}

static void forget_guest(struct kv_client *client)
{
    client->server->clients.n_guests -= client->guest_since_us != 0 ? 1 : 0;
    client->guest_since_us = 0;
}

void clients_close(struct kv_client *client)
{
    struct clients *clients = &client->server->clients;
    forget_guest(client);
    queue_leave(&client->in_all);
    queue_leave(&client->in_busy);
    clients->count--;
    clients->n_bytes -= client->n_bytes;
    requests_free(client);
    connection_close(&client->connection, on_close);
}

/* Closes the client at once, because its descriptor is needed. */
static void refuse(struct kv_client *client)
{
    resp_error(&client->connection.out, "ERR max number of clients reached");
    connection_send(&client->connection);
    clients_close(client);
}

/* --- memory --------------------------------------------------------------- */

static struct kv_client *heaviest(const struct clients *clients)
{
    struct kv_client *found = queue_first(&clients->all);
    for (const struct queue_link *link = clients->all.first; link != NULL;
         link = link->after) {
        found = link->client->n_bytes > found->n_bytes ? link->client : found;
    }
    return found;
}

/* Links of other servers weigh nothing: the cluster must not lose them to its
 * clients, and a frame has a limit of its own. */
static void weigh(struct kv_client *client)
{
    struct clients *clients = &client->server->clients;
    size_t n_bytes = client->peer != RAFT_NONE
                         ? 0
                         : client->connection.in.capacity +
                               client->connection.out.capacity +
                               requests_bytes(&client->requests);
    clients->n_bytes += n_bytes - client->n_bytes;
    client->n_bytes = n_bytes;
    while (clients->n_bytes > CLIENTS_MAX_BYTES) {
        struct kv_client *victim = heaviest(clients);
        server_log(client->server,
                   "closed a client that held %zu KiB, because all clients "
                   "together may hold %zu MiB",
                   victim->n_bytes >> 10, CLIENTS_MAX_BYTES >> 20);
        clients_close(victim);
    }
}

static bool needs_to_send(const struct kv_client *client)
{
    return connection_unsent(&client->connection) > 0 ||
           client->requests.need == REQUESTS_ROOM;
}

/* Returns how many bytes may be read from the client now. */
static size_t room_to_read(const struct kv_client *client, bool can_send)
{
    const struct connection *connection = &client->connection;
    if (connection->is_at_end) {
        return 0;
    }
    switch (client->requests.need) {
    case REQUESTS_LINK:
        return PEER_TURN;
    case REQUESTS_INPUT: /* it holds less than one request */
    case REQUESTS_END:   /* what comes is dropped */
        return CLIENT_TURN;
    case REQUESTS_ROOM:
    case REQUESTS_CLUSTER:
        break;
    }
    size_t most = needs_to_send(client) && !can_send ? MAX_BACKLOG : READ_AHEAD;
    bool is_scarce = client->server->clients.n_bytes > CLIENTS_MAX_BYTES / 2;
    size_t room = is_scarce || connection->in.size >= most
                      ? 0
                      : most - connection->in.size;
    return room < CLIENT_TURN ? room : CLIENT_TURN;
}

/* --- serving -------------------------------------------------------------- */

void clients_touch(struct kv_client *client)
{
    if (client->in_busy.queue == NULL) {
        queue_add(&client->server->clients.busy, &client->in_busy);
    }
    weigh(client);
}

static void on_event(uv_poll_t *poll, int status, int events)
{
    struct kv_client *client = poll->data;
    bool has_failed = status < 0; /* what came before that still counts */
    if (has_failed || (events & UV_READABLE) != 0) {
        connection_read(&client->connection,
                        room_to_read(client, (events & UV_WRITABLE) != 0));
    }
    client->connection.is_broken = client->connection.is_broken || has_failed;
    clients_touch(client);
}

static void take_frames(struct kv_client *client)
{
    struct connection *connection = &client->connection;
    struct slice unread = connection_unread(connection);
    size_t size = peers_receive(client->server, client->peer, unread);
    /* A server that was removed is told so when it comes again. */
    if (size > unread.size || connection->is_at_end ||
        members_is_gone(client->server, client->peer)) {
        connection->is_broken = true;
    } else {
        connection_take(connection, size);
    }
}

/* Returns whether the client can be closed. It has to close first, because
 * closing a socket with unread bytes may cost it its last answers. */
static bool is_over(struct kv_client *client)
{
    struct connection *connection = &client->connection;
    if (client->requests.need != REQUESTS_END) {
        return false;
    }
    connection_take(connection, connection_unread(connection).size);
    if (connection_unsent(connection) > 0) {
        return false;
    }
    connection_shut(connection);
    return connection->is_at_end;
}

static void serve(struct kv_client *client)
{
    struct connection *connection = &client->connection;
    if (!requests_process(client)) {
        refuse(client);
        return;
    }
    if (client->requests.need == REQUESTS_LINK) {
        forget_guest(client);
        weigh(client); /* as a link, before its frames make others grow */
        take_frames(client);
    }
    connection_send(connection);
    if (connection->is_broken || is_over(client)) {
        clients_close(client);
        return;
    }
    weigh(client);
    if (!is_closed(client)) {
        connection_watch(connection,
                         (room_to_read(client, false) > 0 ? UV_READABLE : 0) |
                             (needs_to_send(client) ? UV_WRITABLE : 0),
                         on_event);
    }
}

void clients_serve(struct server *server)
{
    struct queue *busy = &server->clients.busy;
    while (busy->first != NULL) {
        struct kv_client *client = queue_first(busy);
        queue_leave(&client->in_busy);
        serve(client);
    }
}

/* --- the beginning -------------------------------------------------------- */

void clients_add(struct server *server, int socket)
{
    struct clients *clients = &server->clients;
    struct kv_client *client = memory_new(sizeof *client);
    if (!connection_open(&client->connection, &server->loop, socket)) {
        memory_resize(client, 0);
        return;
    }
    client->server = server;
    client->connection.poll.data = client;
    client->in_all.client = client;
    client->in_busy.client = client;
    queue_add(&clients->all, &client->in_all);
    clients->count++;
    clients->n_opened++;
    requests_open(client, clients->n_opened);
    if (clients->count > clients->most) {
        client->guest_since_us = server_now_us();
        clients->n_guests++;
    }
    if (clients->n_guests > CLIENTS_GUESTS) {
        refuse(client);
    } else {
        clients_touch(client);
    }
}

/* Takes over a new socket. Another user's is closed before anything is read,
 * so that it takes no client's place. */
static void admit(struct server *server, int socket)
{
    const char *problem = server->trusts_network ? NULL : owner_check(socket);
    if (problem == NULL) {
        clients_add(server, socket);
        return;
    }

    struct buffer reply = {0};
    resp_error(&reply, "ERR %s", problem);
    send(socket, reply.bytes, reply.size, MSG_NOSIGNAL);
    buffer_free(&reply);
    close(socket);
}

static void on_connection(uv_poll_t *listener, int status, int events)
{
    struct server *server = listener->data;
    (void)status;
    (void)events;
    for (size_t i = 0; i < 512; i++) {
        int socket = accept4(server->clients.socket, NULL, NULL,
                             SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (socket < 0) {
            if (errno != EAGAIN) { /* no descriptor is free: wait for a tick */
                uv_poll_stop(listener);
            }
            return;
        }
        admit(server, socket);
    }
}

/* Raises the limit of open files, and returns how many clients fit into it. */
static size_t most_clients(void)
{
    struct rlimit files;
    if (getrlimit(RLIMIT_NOFILE, &files) != 0) {
        return CLIENTS_MAX;
    }
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
    return files.rlim_cur >= CLIENTS_MAX + OTHER_FILES ? CLIENTS_MAX
           : files.rlim_cur > OTHER_FILES ? (size_t)files.rlim_cur - OTHER_FILES
                                          : 1;
}

void clients_open(struct server *server, int socket)
{
    struct clients *clients = &server->clients;
    clients->most = most_clients();
    clients->socket = socket;
    uv_poll_init_socket(&server->loop, &clients->listener, socket);
    clients->listener.data = server;
    uv_poll_start(&clients->listener, UV_READABLE, on_connection);
}

/* --- time ----------------------------------------------------------------- */

/* Returns whether the client has read nothing for a long time. */
static bool is_still(const struct kv_client *client)
{
    return uv_now(&client->server->loop) - client->connection.sent_ms >=
           SERVER_TIMEOUT_US / 1000;
}

/* Returns whether neither side reads. A client that is blocked in sending would
 * then wait for ever. */
static bool is_in_stalemate(const struct kv_client *client)
{
    return !is_closed(client) && client->connection.events == UV_WRITABLE &&
           !client->connection.is_at_end && is_still(client);
}

static void end_stalemate(struct kv_client *client)
{
    serve(client); /* the system does not report a little room */
    if (is_in_stalemate(client)) {
        server_log(client->server,
                   "closed a client that goes on sending requests without "
                   "reading its answers");
        clients_close(client);
    }
}

static void look_at(struct kv_client *client, uint64_t now_us)
{
    const struct connection *connection = &client->connection;
    if (client->guest_since_us != 0 &&
        now_us - client->guest_since_us >= GUEST_US) {
        refuse(client);
    } else if (client->requests.need == REQUESTS_CLUSTER) {
        requests_tick(client, now_us);
    } else if (connection->is_shut && is_still(client)) {
        clients_close(client);
    } else if (is_in_stalemate(client)) {
        end_stalemate(client);
    }
}

void clients_tick(struct server *server)
{
    struct clients *clients = &server->clients;
    uint64_t now_us = server_now_us();
    /* Rotates the queue once, because the next client may get closed. */
    for (size_t n = clients->count; n > 0 && clients->count > 0; n--) {
        struct kv_client *client = queue_first(&clients->all);
        queue_add(&clients->all, &client->in_all);
        look_at(client, now_us);
    }
    if (!clients->are_leaving &&
        uv_is_active((uv_handle_t *)&clients->listener) == 0) {
        uv_poll_start(&clients->listener, UV_READABLE, on_connection);
    }
}

void clients_leave(struct server *server)
{
    if (!server->clients.are_leaving) {
        server->clients.are_leaving = true;
        uv_close((uv_handle_t *)&server->clients.listener, NULL);
        close(server->clients.socket);
    }
}

bool clients_are_waiting(const struct server *server)
{
    const struct queue_link *link = server->clients.all.first;
    while (link != NULL && link->client->requests.need != REQUESTS_CLUSTER) {
        link = link->after;
    }
    return link != NULL;
}
