/* The raftkv server's connections from clients, and from other servers, which
 * connect in the same way and then identify themselves.
 *
 * After any event, a client is served: its requests are processed as far as
 * possible, its replies are sent, and its memory is counted. What it waits for
 * next follows from its state alone, so no event is missed. */
#ifndef SERVER_CLIENTS_H
#define SERVER_CLIENTS_H

#include <uv.h>

#include "tools/server/connection.h"
#include "tools/server/requests.h"

/* The limit on clients, if the system allows that many open files. */
#define CLIENTS_MAX 4096u

/* The extra connections that are accepted for a moment beyond that limit,
 * because they may be other servers. They are called guests. */
#define CLIENTS_GUESTS 16u

/* The limit for the buffers of all clients. A client's bytes are counted each
 * time that it grows, and the largest are closed until the sum fits. */
#define CLIENTS_MAX_BYTES ((size_t)256 << 20)

struct server;

struct kv_client {
    struct server *server;
    struct connection connection;
    struct requests requests;  /* the state of its Redis requests */
    struct queue_link in_all;  /* in clients.all, until it is closed */
    struct queue_link in_busy; /* in clients.busy, if it is to be served */
    size_t n_bytes;            /* buffer bytes at the last count */
    raft_id peer; /* the server at the other end; RAFT_NONE for a client */
    uint64_t guest_since_us; /* when it was accepted; 0: it is no guest */
};

struct clients {
    int socket;                  /* the listening socket */
    uv_poll_t listener;          /* watches `socket` for new connections */
    struct queue all;            /* every open connection */
    struct queue busy;           /* those that are to be served */
    size_t count;                /* open connections */
    size_t most;                 /* the limit for `count`, without guests */
    size_t n_guests;             /* clients with a `guest_since_us` */
    size_t n_bytes;              /* the sum of the clients' `n_bytes` */
    uint64_t n_opened;           /* connections accepted since the start */
    bool are_leaving;            /* clients_leave() was called */
    bool has_logged_http;        /* the warning about HTTP was printed */
    struct resp_request request; /* the one that is being processed */
};

/* Accepts connections at this socket, which listens already. */
void clients_open(struct server *server, int socket);

/* Takes over a connected socket. */
void clients_add(struct server *server, int socket);

/* Schedules the client for this round of the loop, after an event. Its bytes
 * are counted at once, which may close it or others. */
void clients_touch(struct kv_client *client);

/* Serves the clients that clients_touch() has scheduled. */
void clients_serve(struct server *server);

/* Fails the requests, and closes the connections, that have timed out. */
void clients_tick(struct server *server);

/* Begins the shutdown: stops listening. From now on, a new request to read or
 * write keys ends its connection. */
void clients_leave(struct server *server);

/* Returns whether a client waits for the cluster. */
bool clients_are_waiting(const struct server *server);

/* Closes the client. Its struct stays until this round of the loop ends. */
void clients_close(struct kv_client *client);

#endif
