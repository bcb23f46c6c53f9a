/* Connections: of clients, and of other servers, which connect in the same way
 * and then identify themselves.
 *
 * Whatever happens to a client, it is served: its requests are taken up as far
 * as they can be (requests.h), its answers are sent, and it is weighed. What it
 * waits for next is then derived from its state alone, so no event is missed.
 */
#ifndef SERVER_CLIENTS_H
#define SERVER_CLIENTS_H

#include <uv.h>

#include "raft/raft.h"
#include "tools/server/connection.h"
#include "tools/server/queue.h"
#include "tools/server/requests.h"

/* At most, if the system allows for so many open files. */
#define CLIENTS_MAX 4096u

/* Beyond that, so many may connect for a moment: they may be other servers. */
#define CLIENTS_GUESTS 16u

/* What the buffers of all clients together may hold. A client is weighed each
 * time that it has grown, and the heaviest ones are closed until the sum fits.
 */
#define CLIENTS_MAX_BYTES ((size_t)256 << 20)

struct server;

struct kv_client {
    struct server *server;
    struct connection connection;
    struct requests requests;
    struct queue_place of_all; /* in no queue: it is closed */
    struct queue_place of_busy;
    size_t weight; /* bytes of its buffers, as counted */
    raft_id peer;  /* the server that sends messages here; or RAFT_NONE */
    uint64_t guest_since_us; /* 0: it is not a guest */
};

struct clients {
    int socket; /* that listens */
    uv_poll_t listener;
    struct queue all;
    struct queue busy; /* those that are to be served */
    size_t count;
    size_t most; /* without guests */
    size_t n_guests;
    size_t weight;     /* of all */
    uint64_t n_opened; /* since the start */
    bool are_leaving;
    bool has_said_http;
    struct resp_request request; /* that is being taken up */
};

/* Accepts connections at this socket, which listens already. */
void clients_open(struct server *server, int socket);

/* Takes over a connected socket. */
void clients_add(struct server *server, int socket);

/* Something has happened to it: it is weighed now, which may close it or
 * others, and served in this round of the loop. */
void clients_touch(struct kv_client *client);

/* Serves those that were touched. */
void clients_serve(struct server *server);

/* Ends what takes too long. */
void clients_tick(struct server *server);

/* Takes no further connections, and asks the cluster for nothing new. */
void clients_leave(struct server *server);

/* Whether a client waits for the cluster. */
bool clients_are_waiting(const struct server *server);

/* Its struct stays until the end of this round of the loop. */
void clients_close(struct kv_client *client);

#endif
