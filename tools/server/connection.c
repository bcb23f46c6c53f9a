#include "tools/server/connection.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tools/server/addresses.h"

int connection_listen(const char *address)
{
    struct sockaddr_storage own;
    const int yes = 1;
    const int no = 0;
    if (!address_parse(address, &own)) {
        errno = EINVAL;
        return -1;
    }
    int file =
        socket(own.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (file < 0) {
        return -1;
    }
    setsockopt(file, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (own.ss_family == AF_INET6) {
        setsockopt(file, IPPROTO_IPV6, IPV6_V6ONLY, &no, sizeof no);
    }
    if (bind(file, (const struct sockaddr *)&own, sizeof own) != 0 ||
        listen(file, 511) != 0) {
        int reason = errno;
        close(file);
        errno = reason;
        return -1;
    }
    return file;
}

bool connection_open(struct connection *connection, uv_loop_t *loop, int socket)
{
    const int yes = 1;
    *connection =
        (struct connection){.socket = socket, .sent_ms = uv_now(loop)};
    if (uv_poll_init_socket(loop, &connection->poll, socket) != 0) {
        close(socket);
        return false;
    }
    setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    return true;
}

void connection_watch(struct connection *connection, int events,
                      uv_poll_cb callback)
{
    if (events != connection->events) {
        connection->events = events;
        uv_poll_start(&connection->poll, events, callback); /* 0 stops it */
    }
}

static void note_error(struct connection *connection)
{
    if (errno != EAGAIN && errno != EINTR) {
        connection->is_broken = true;
    }
}

/* Moves the rest to the front only when it is the smaller half, so that a long
 * queue costs no more than one move for each byte. */
static void drop_front(struct buffer *buffer, size_t *at)
{
    if (*at == buffer->size) {
        buffer_clear(buffer);
        *at = 0;
    } else if (*at >= buffer->size / 2) {
        buffer_drop(buffer, *at);
        *at = 0;
    }
}

void connection_read(struct connection *connection, size_t max_bytes)
{
    uint8_t room[65536];
    while (max_bytes > 0) {
        size_t wanted = max_bytes < sizeof room ? max_bytes : sizeof room;
        ssize_t size = recv(connection->socket, room, wanted, 0);
        if (size < 0) {
            note_error(connection);
            return;
        }
        connection->is_at_end = size == 0;
        buffer_add(&connection->in, room, (size_t)size);
        max_bytes = (size_t)size < wanted ? 0 : max_bytes - wanted;
    }
}

struct slice connection_unread(const struct connection *connection)
{
    const struct buffer *in = &connection->in;
    return in->size == 0 ? (struct slice){0}
                         : (struct slice){in->bytes + connection->in_at,
                                          in->size - connection->in_at};
}

void connection_take(struct connection *connection, size_t size)
{
    connection->in_at += size;
    connection->n_taken += size;
    drop_front(&connection->in, &connection->in_at);
}

void connection_send(struct connection *connection)
{
    size_t unsent = connection_unsent(connection);
    if (unsent == 0) {
        return;
    }
    ssize_t size =
        send(connection->socket, connection->out.bytes + connection->out_at,
             unsent, MSG_NOSIGNAL);
    if (size < 0) {
        note_error(connection);
        return;
    }
    connection->sent_ms = uv_now(connection->poll.loop);
    connection->out_at += (size_t)size;
    drop_front(&connection->out, &connection->out_at);
}

size_t connection_unsent(const struct connection *connection)
{
    return connection->out.size - connection->out_at;
}

void connection_shut(struct connection *connection)
{
    if (!connection->is_shut) {
        connection->is_shut = true;
        connection->sent_ms = uv_now(connection->poll.loop);
        shutdown(connection->socket, SHUT_WR);
    }
}

void connection_close(struct connection *connection, uv_close_cb closed)
{
    uv_close((uv_handle_t *)&connection->poll, closed);
    close(connection->socket);
    buffer_free(&connection->in);
    buffer_free(&connection->out);
    connection->in_at = 0;
    connection->out_at = 0;
}
