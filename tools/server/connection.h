/* A non-blocking socket with its input and output buffers. The system holds no
 * pointer to either, so closing frees them at once. */
#ifndef SERVER_CONNECTION_H
#define SERVER_CONNECTION_H

#include <uv.h>

#include "tools/server/buffer.h"

struct connection {
    uv_poll_t poll; /* libuv's watcher; the caller may use `poll.data` */
    int socket;
    int events;        /* the watched events: UV_READABLE, UV_WRITABLE */
    struct buffer in;  /* received bytes */
    size_t in_at;      /* offset of the first unconsumed byte in `in` */
    uint64_t n_taken;  /* bytes consumed since the connection began */
    struct buffer out; /* bytes to send */
    size_t out_at;     /* offset of the first unsent byte in `out` */
    uint64_t sent_ms;  /* uv_now() when bytes were last sent */
    bool is_at_end;    /* the other side sends nothing more */
    bool is_shut;      /* this side sends nothing more */
    bool is_broken;    /* it has failed, and has to be closed */
};

/* Returns a socket that listens at this address, or -1 with errno set. */
int connection_listen(const char *address);

/* Takes the socket over. If that fails, closes it and returns false. */
bool connection_open(struct connection *connection, uv_loop_t *loop,
                     int socket);

/* Calls back whenever one of these events (UV_READABLE, UV_WRITABLE) holds, not
 * only when it begins to. */
void connection_watch(struct connection *connection, int events,
                      uv_poll_cb callback);

/* Reads what has arrived, but at most `max_bytes` bytes. */
void connection_read(struct connection *connection, size_t max_bytes);

/* Returns the unconsumed input, which is valid until the next read or take. */
struct slice connection_unread(const struct connection *connection);
/* Consumes the first `size` bytes of that input. */
void connection_take(struct connection *connection, size_t size);

/* Sends as much of `out` as the system takes. */
void connection_send(struct connection *connection);
size_t connection_unsent(const struct connection *connection); /* bytes */

/* Tells the other side that nothing more is sent. */
void connection_shut(struct connection *connection);

/* Closes the socket and frees the buffers. Keep the struct until libuv calls
 * `closed`. */
void connection_close(struct connection *connection, uv_close_cb closed);

#endif
