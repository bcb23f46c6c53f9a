#include "tools/server/requests.h"

#include <assert.h>

#include "tools/server/server.h"

/* No further request is processed for a client that has so much to read. */
#define MAX_UNSENT ((size_t)64 << 10)

#define NOT_APPLIED "TRYAGAIN the command was not applied: %s"

void requests_open(struct kv_client *client, uint64_t id)
{
    client->requests = (struct requests){
        .context = {.id = id, .protocol = RESP_2},
        .in_waiting.client = client,
        .lane = (uint32_t)(id % WRITES_LANES),
    };
}

/* --- processing ----------------------------------------------------------- */

/* Returns the position after all that was read. */
static uint64_t end_of_input(const struct kv_client *client)
{
    return client->connection.n_taken +
           connection_unread(&client->connection).size;
}

static bool ends_before(const struct kv_client *client,
                        const struct resp_request *request, uint64_t position)
{
    return client->connection.n_taken + request->size <= position;
}

/* These functions return whether the request is done with. If it is not, they
 * have changed nothing but what the client needs. */

static bool stop(struct kv_client *client, enum requests_need need)
{
    client->requests.need = need;
    return false;
}

static bool refuse(struct kv_client *client)
{
    resp_error(&client->connection.out, NOT_APPLIED, client->requests.refusal);
    return true;
}

static bool take_read(struct kv_client *client,
                      const struct resp_request *request)
{
    struct requests *requests = &client->requests;
    struct buffer *out = &client->connection.out;
    struct slice value;
    if (ends_before(client, request, requests->refused_until)) {
        return refuse(client);
    }
    if (!ends_before(client, request, requests->readable_until) ||
        !reads_are_permitted(client->server, requests->query)) {
        return stop(client, REQUESTS_CLUSTER);
    }
    if (map_get(&client->server->machine.map, request->arguments[1], &value)) {
        resp_string(out, value);
    } else {
        resp_null(out, requests->context.protocol);
    }
    return true;
}

/* Takes the first write of a run, which always has room. */
static bool take_write(struct kv_client *client,
                       const struct resp_request *request, struct slice command)
{
    if (ends_before(client, request, client->requests.refused_until)) {
        return refuse(client);
    }
    bool has_room = writes_extend(&client->requests.run, command);
    assert(has_room);
    return true;
}

static bool take_link(struct kv_client *client,
                      const struct resp_request *request)
{
    client->peer =
        peers_greet(client->server, request->arguments + 2,
                    request->n_arguments - 2, &client->connection.out);
    client->requests.need =
        client->peer == RAFT_NONE ? REQUESTS_END : REQUESTS_LINK;
    return true;
}

static bool take_command(struct kv_client *client,
                         const struct resp_request *request,
                         struct buffer *made)
{
    struct requests *requests = &client->requests;
    switch (
        commands_process(client->server, &requests->context, request, made)) {
    case COMMANDS_LAST:
        requests->need = REQUESTS_END;
        break;
    case COMMANDS_NOW:
    case COMMANDS_UNSUPPORTED:
        break;
    case COMMANDS_READ:
        return take_read(client, request);
    case COMMANDS_WRITE:
        return take_write(client, request, buffer_slice(made));
    case COMMANDS_LINK:
        return take_link(client, request);
    }
    buffer_add(&client->connection.out, made->bytes, made->size);
    return true;
}

static void say_http(struct server *server)
{
    if (!server->clients.has_logged_http) {
        server->clients.has_logged_http = true;
        server_log(server, "closed a connection that speaks HTTP; a web page "
                           "or service may be trying to reach this server");
    }
}

/* Takes a request when all earlier ones are answered. */
static bool take_first(struct kv_client *client, enum resp_status status,
                       const struct resp_request *request, struct buffer *made)
{
    struct connection *connection = &client->connection;
    switch (status) {
    case RESP_WHOLE:
        return request->n_arguments == 0 || take_command(client, request, made);
    case RESP_PARTIAL:
        return stop(client,
                    connection->is_at_end ? REQUESTS_END : REQUESTS_INPUT);
    case RESP_TOO_LARGE:
        resp_error(&connection->out, "%s", request->problem);
        commands_abort(&client->requests.context);
        return true;
    case RESP_BROKEN:
        resp_error(&connection->out, "%s", request->problem);
        break;
    case RESP_HTTP:
        say_http(client->server);
        break;
    }
    return stop(client, REQUESTS_END);
}

/* Takes a request when a run has begun, which only another write can join. */
static bool take_further(struct kv_client *client, enum resp_status status,
                         const struct resp_request *request,
                         struct buffer *made)
{
    struct requests *requests = &client->requests;
    return (status == RESP_WHOLE && request->n_arguments > 0 &&
            commands_process_write(request, made) &&
            writes_extend(&requests->run, buffer_slice(made))) ||
           stop(client, REQUESTS_CLUSTER);
}

static void begin_to_wait(struct kv_client *client)
{
    struct requests *requests = &client->requests;
    struct server *server = client->server;
    requests->since_us = server_now_us();
    if (server->clients.are_leaving) {
        requests->need = REQUESTS_END;
    } else if (requests->run.n_commands > 0) {
        /* The leader may answer before this server has applied the writes, so
         * reads behind them need a new permission. */
        requests->readable_until = 0;
        writes_wait(server, client);
    } else {
        requests->readable_until = end_of_input(client);
        requests->query = reads_wait(server, client);
    }
}

bool requests_process(struct kv_client *client)
{
    struct requests *requests = &client->requests;
    struct connection *connection = &client->connection;
    struct resp_request *request = &client->server->clients.request;
    struct buffer made = {0};
    if (requests->need != REQUESTS_INPUT && requests->need != REQUESTS_ROOM) {
        return true;
    }
    /* Room is what is needed if nothing else ends this loop. */
    requests->need = REQUESTS_ROOM;
    while (requests->need == REQUESTS_ROOM &&
           connection_unsent(connection) < MAX_UNSENT) {
        enum resp_status status =
            resp_parse(connection_unread(connection), requests->rest, request);
        if (client->guest_since_us != 0 && status != RESP_PARTIAL &&
            (status != RESP_WHOLE || !commands_is_link(request))) {
            buffer_free(&made);
            return false;
        }
        made.size = 0;
        if (requests->run.n_commands == 0
                ? take_first(client, status, request, &made)
                : take_further(client, status, request, &made)) {
            requests->rest = request->rest;
            connection_take(connection, request->size);
        }
    }
    buffer_free(&made);
    if (requests->need == REQUESTS_CLUSTER) {
        begin_to_wait(client);
    }
    return true;
}

/* --- the end of waiting --------------------------------------------------- */

void requests_resume(struct kv_client *client)
{
    struct requests *requests = &client->requests;
    assert(requests->need == REQUESTS_CLUSTER);
    requests->need = REQUESTS_ROOM;
    writes_clear(&requests->run);
    queue_leave(&requests->in_waiting);
    clients_touch(client);
}

void requests_reply(struct kv_client *client, struct byte_reader *replies)
{
    struct buffer *out = &client->connection.out;
    for (uint32_t i = 0; i < client->requests.run.n_commands; i++) {
        struct slice reply = read_slice(replies);
        if (reply.size == 0) {
            resp_error(out,
                       "LOST the command was applied, but its answer is lost");
        } else {
            resp_translate(out, reply, client->requests.context.protocol);
        }
    }
    requests_resume(client);
}

/* The requests behind the failed ones have waited too, and are refused. */
void requests_fail(struct kv_client *client, const char *why)
{
    struct requests *requests = &client->requests;
    requests->refusal = why;
    requests->refused_until = end_of_input(client);
    for (uint32_t i = 0; i < requests->run.n_commands; i++) {
        if (requests->run.is_sent) {
            resp_error(&client->connection.out,
                       "UNKNOWN the command may have been applied, may yet be, "
                       "or never: %s",
                       why);
        } else {
            refuse(client);
        }
    }
    requests_resume(client);
}

void requests_tick(struct kv_client *client, uint64_t now_us)
{
    const struct requests *requests = &client->requests;
    uint64_t since_us = requests->since_us;
    uint64_t moved_us = client->server->lanes[requests->lane].moved_us;
    /* While the queue moves, each run gets its turn, however late. */
    if (requests->run.n_commands > 0 && moved_us > since_us) {
        since_us = moved_us;
    }
    if (now_us >= since_us + SERVER_TIMEOUT_US) {
        requests_fail(client, client->server->view.leader == RAFT_NONE
                                  ? "the cluster has no leader"
                                  : "the cluster did not answer in time");
    }
}

size_t requests_bytes(const struct requests *requests)
{
    return requests->run.commands.capacity + requests->context.name.capacity +
           requests->context.queued.capacity;
}

void requests_free(struct kv_client *client)
{
    queue_leave(&client->requests.in_waiting);
    buffer_free(&client->requests.run.commands);
    buffer_free(&client->requests.context.name);
    buffer_free(&client->requests.context.queued);
}
