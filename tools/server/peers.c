#include "tools/server/peers.h"

#include <inttypes.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <uv.h>

#include "raft/bytes.h"
#include "tools/server/addresses.h"
#include "tools/server/members.h"
#include "tools/server/owner.h"
#include "tools/server/server.h"

/* The version of the protocol between servers. */
#define PEERS_VERSION "1"

/* The most bytes that wait for a link. */
#define MAX_QUEUE ((size_t)64 << 20)

/* The pause between attempts to connect. It is shorter when a working link has
 * just ended, because a dying process may not refuse connections at once. */
#define PAUSE_US ((uint64_t)100000)
#define SHORT_PAUSE_US ((uint64_t)10000)

/* A connection without a reply for so long is closed. So a link that was cut
 * is back soon after the network is, and not only when TCP tries again. */
#define SILENCE_US ((uint64_t)1000000)

/* One connection. It may briefly outlive its use by a peer. */
struct peers_link {
    uv_tcp_t tcp; /* first */
    struct server *server;
    struct peer *peer; /* NULL after cut() */
    uv_connect_t connecting;
    uv_write_t writing;
    bool is_writing;
    uint64_t since_us;
    struct buffer written;
    char room[512]; /* for its reply to the greeting */
    size_t n_read;
};

static struct peer *find(const struct server *server, raft_id id)
{
    struct peer *peer = server->peers.first;
    while (peer != NULL && peer->id != id) {
        peer = peer->next;
    }
    return peer;
}

/* --- a link's end --------------------------------------------------------- */

static void on_close(uv_handle_t *handle)
{
    struct peers_link *link = handle->data;
    buffer_free(&link->written);
    memory_resize(link, 0);
}

/* Closes the link, and prints the problem unless it repeats the last one. */
static void cut(struct peers_link *link, const char *problem)
{
    struct peer *peer = link->peer;
    if (peer == NULL) {
        return;
    }
    if (strcmp(peer->problem, problem) != 0) {
        snprintf(peer->problem, sizeof peer->problem, "%s", problem);
        server_log(link->server, "no link to server %" PRIu64 " at %s: %s",
                   peer->id, peer->address, problem);
    }
    uint64_t now_us = server_now_us();
    peer->lost_us = peer->is_up ? now_us : peer->lost_us;
    peer->retry_us =
        now_us +
        (now_us - peer->lost_us < PAUSE_US ? SHORT_PAUSE_US : PAUSE_US);
    link->peer = NULL;
    peer->link = NULL;
    peer->is_up = false;
    buffer_free(&peer->queue);
    uv_close((uv_handle_t *)&link->tcp, on_close);
}

/* --- its beginning -------------------------------------------------------- */

static void on_room(uv_handle_t *handle, size_t suggested, uv_buf_t *room)
{
    struct peers_link *link = handle->data;
    (void)suggested;
    *room = uv_buf_init(link->room + link->n_read,
                        (unsigned)(sizeof link->room - 1 - link->n_read));
}

/* Another user can listen at the loopback port of a server that is down.
 * Returns why the link must not be used, or NULL. */
static const char *check_listener(const struct peers_link *link)
{
    struct sockaddr_storage address;
    uv_os_fd_t socket = -1;
    if (link->server->trusts_network ||
        (address_parse(link->peer->address, &address) &&
         !address_is_loopback(&address))) {
        return NULL;
    }
    uv_fileno((const uv_handle_t *)&link->tcp, &socket);
    return owner_check(socket);
}

/* The other server sends +OK or an error, and nothing more. */
static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *room)
{
    struct peers_link *link = stream->data;
    (void)room;
    if (link->peer == NULL || size == 0) {
        return;
    }
    if (size < 0) {
        cut(link, uv_strerror((int)size));
        return;
    }
    link->n_read += (size_t)size;
    link->room[link->n_read] = '\0';
    char *end = strstr(link->room, "\r\n");
    if (end == NULL) {
        return;
    }
    *end = '\0';
    const char *problem = check_listener(link);
    if (problem != NULL) {
        cut(link, problem);
    } else if (strncmp(link->room, "-GONE", 5) == 0) {
        cut(link, link->room + 1);
        server_end(link->server);
    } else if (strcmp(link->room, "+OK") != 0) {
        cut(link, link->room + 1);
    } else if (!link->peer->is_up) {
        link->peer->is_up = true;
        if (link->peer->problem[0] != '\0') {
            server_log(link->server, "linked to server %" PRIu64,
                       link->peer->id);
        }
        link->peer->problem[0] = '\0';
    }
}

static void on_written(uv_write_t *writing, int status)
{
    struct peers_link *link = writing->data;
    link->is_writing = false;
    if (status < 0) {
        cut(link, uv_strerror(status));
    }
}

static void write_bytes(struct peers_link *link)
{
    uv_buf_t bytes =
        uv_buf_init((char *)link->written.bytes, (unsigned)link->written.size);
    link->writing.data = link;
    link->is_writing = true;
    int result = uv_write(&link->writing, (uv_stream_t *)&link->tcp, &bytes, 1,
                          on_written);
    if (result != 0) {
        link->is_writing = false;
        cut(link, uv_strerror(result));
    }
}

static void on_connect(uv_connect_t *connecting, int status)
{
    struct peers_link *link = connecting->data;
    unsigned silence_ms = (unsigned)(SILENCE_US / 1000);
    uv_os_fd_t socket;
    if (link->peer == NULL) {
        return;
    }
    if (status < 0) {
        raft_id id = link->peer->id;
        cut(link, uv_strerror(status));
        if (status == UV_ECONNREFUSED) {
            failover_begin(link->server, id);
        }
        return;
    }
    uv_tcp_nodelay(&link->tcp, 1);
    if (uv_fileno((uv_handle_t *)&link->tcp, &socket) == 0) {
        setsockopt(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, &silence_ms,
                   sizeof silence_ms);
    }
    uv_read_start((uv_stream_t *)&link->tcp, on_room, on_read);
    buffer_print(&link->written,
                 "RAFTKV LINK " PEERS_VERSION " %" PRIu64 " %" PRIu64
                 " %" PRIu64 " %s\r\n",
                 link->server->metadata.cluster, link->server->metadata.id,
                 link->peer->id, link->server->metadata.address);
    write_bytes(link);
}

static void begin_link(struct server *server, struct peer *peer)
{
    struct sockaddr_storage address;
    if (!address_parse(peer->address, &address)) {
        return;
    }
    struct peers_link *link = memory_new(sizeof *link);
    link->server = server;
    link->peer = peer;
    link->since_us = server_now_us();
    peer->link = link;
    uv_tcp_init(&server->loop, &link->tcp);
    link->tcp.data = link;
    link->connecting.data = link;
    int result = uv_tcp_connect(&link->connecting, &link->tcp,
                                (const struct sockaddr *)&address, on_connect);
    if (result != 0) {
        cut(link, uv_strerror(result));
    }
}

/* --- the list ------------------------------------------------------------- */

/* The list is in the order of the ids. */
static struct peer *find_or_add(struct server *server, raft_id id)
{
    struct peer **at = &server->peers.first;
    while (*at != NULL && (*at)->id < id) {
        at = &(*at)->next;
    }
    if (*at == NULL || (*at)->id != id) {
        struct peer *peer = memory_new(sizeof *peer);
        peer->id = id;
        peer->next = *at;
        *at = peer;
    }
    return *at;
}

void peers_open(struct server *server)
{
    uint64_t id;
    int size = 0;
    char address[BATCH_MAX_ADDRESS];
    for (const char *at = server->metadata.others;
         sscanf(at, "%" SCNu64 "=%63s %n", &id, address, &size) == 2;
         at += size) {
        struct peer *peer = find_or_add(server, id);
        snprintf(peer->address, sizeof peer->address, "%s", address);
    }
}

/* Stores the addresses of the other servers, if they have changed. */
static void note_others(struct server *server)
{
    char others[TABLE_MAX_OTHERS] = "";
    size_t size = 0;
    for (const struct peer *peer = server->peers.first; peer != NULL;
         peer = peer->next) {
        if (!machine_has_left(&server->machine, peer->id) &&
            sizeof others - size > BATCH_MAX_ADDRESS + 24) {
            size +=
                (size_t)snprintf(others + size, sizeof others - size,
                                 "%" PRIu64 "=%s ", peer->id, peer->address);
        }
    }
    if (strcmp(others, server->metadata.others) != 0) {
        memcpy(server->metadata.others, others, sizeof others);
        store_metadata(server->store, &server->metadata);
    }
}

void peers_learn(struct server *server)
{
    for (raft_id id = 1; id <= server->machine.n_servers; id++) {
        const struct machine_server *known =
            machine_server(&server->machine, id);
        if (known != NULL && id != server->metadata.id) {
            struct peer *peer = find_or_add(server, id);
            snprintf(peer->address, sizeof peer->address, "%s", known->address);
        }
    }
    note_others(server);
}

void peers_tick(struct server *server)
{
    uint64_t now_us = server_now_us();
    for (struct peer *peer = server->peers.first; peer != NULL;
         peer = peer->next) {
        if (members_is_gone(server, peer->id)) {
            if (peer->link != NULL) {
                cut(peer->link, "it has left the cluster");
            }
        } else if (peer->link == NULL && now_us >= peer->retry_us) {
            begin_link(server, peer);
        } else if (peer->link != NULL && !peer->is_up &&
                   now_us - peer->link->since_us > SILENCE_US) {
            cut(peer->link, "no answer");
        }
    }
}

void peers_renew(struct server *server)
{
    for (struct peer *peer = server->peers.first; peer != NULL;
         peer = peer->next) {
        if (peer->is_up &&
            server_now_us() - peer->link->since_us > SILENCE_US) {
            cut(peer->link, "asking whether this server was removed");
        }
    }
}

raft_id peers_greet(struct server *server, const struct slice *words, size_t n,
                    struct buffer *reply)
{
    int64_t from;
    int64_t to;
    char cluster[24];
    snprintf(cluster, sizeof cluster, "%" PRIu64, server->metadata.cluster);
    if (n != 5 || !resp_is(words[0], PEERS_VERSION)) {
        resp_error(reply, "ERR this server speaks version " PEERS_VERSION
                          " of what servers say to each other");
    } else if (!resp_is(words[1], cluster)) {
        resp_error(reply, "ERR this server is one of another cluster");
    } else if (!resp_number(words[2], &from) || !resp_number(words[3], &to) ||
               from < 1 || from > UINT32_MAX ||
               (uint64_t)to != server->metadata.id || from == to ||
               words[4].size >= BATCH_MAX_ADDRESS) {
        resp_error(reply, "ERR this is server %" PRIu64, server->metadata.id);
    } else if (members_is_gone(server, (raft_id)from)) {
        resp_error(reply,
                   "GONE server %" PRId64 " was removed from the cluster",
                   from);
    } else {
        struct peer *peer = find_or_add(server, (raft_id)from);
        if (machine_server(&server->machine, peer->id) == NULL) {
            snprintf(peer->address, sizeof peer->address, "%.*s",
                     (int)words[4].size, (const char *)words[4].bytes);
        }
        resp_line(reply, "OK");
        return peer->id;
    }
    return RAFT_NONE;
}

/* --- frames --------------------------------------------------------------- */

void peers_send(struct server *server, raft_id to, enum peers_kind kind,
                struct slice bytes)
{
    struct peer *peer = find(server, to);
    if (peer != NULL && peer->is_up &&
        peer->queue.size + bytes.size <= MAX_QUEUE) {
        buffer_add_32(&peer->queue, (uint32_t)bytes.size);
        buffer_add_8(&peer->queue, (uint8_t)kind);
        buffer_add(&peer->queue, bytes.bytes, bytes.size);
    }
}

void peers_defer(struct server *server, raft_id to, uint64_t after_write,
                 struct slice message)
{
    struct peers_deferred deferred = {after_write, to, message.size};
    if (after_write <= server->disk.durable) {
        peers_send(server, to, PEERS_MESSAGE, message);
        return;
    }
    buffer_add(&server->peers.deferred, &deferred, sizeof deferred);
    buffer_add(&server->peers.deferred, message.bytes, message.size);
}

void peers_release(struct server *server)
{
    struct buffer deferred = server->peers.deferred;
    server->peers.deferred = (struct buffer){0};
    size_t at = 0;
    while (at < deferred.size) {
        struct peers_deferred head;
        memcpy(&head, deferred.bytes + at, sizeof head);
        struct slice message = {deferred.bytes + at + sizeof head, head.size};
        peers_defer(server, head.to, head.after_write, message);
        at += sizeof head + head.size;
    }
    buffer_free(&deferred);
}

void peers_reset(struct server *server)
{
    buffer_free(&server->peers.deferred);
}

void peers_flush(struct server *server)
{
    for (struct peer *peer = server->peers.first; peer != NULL;
         peer = peer->next) {
        struct peers_link *link = peer->link;
        if (peer->is_up && !link->is_writing && peer->queue.size > 0) {
            struct buffer empty = link->written;
            empty.size = 0;
            link->written = peer->queue;
            peer->queue = empty;
            write_bytes(link);
        }
    }
}

size_t peers_receive(struct server *server, raft_id from, struct slice bytes)
{
    size_t taken = 0;
    while (bytes.size - taken >= 5) {
        size_t size = raft__get32(bytes.bytes + taken);
        if (size > PEERS_MAX_FRAME) {
            return bytes.size + 1;
        }
        if (bytes.size - taken - 5 < size) {
            break;
        }
        server_receive(server, from, bytes.bytes[taken + 4],
                       (struct slice){bytes.bytes + taken + 5, size});
        taken += 5 + size;
    }
    return taken;
}
