#include "tools/nodes/native/client/clients.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <fnmatch.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/engine/random/prng.h"
#include "tools/nodes/native/client/patterns.h"
#include "tools/nodes/native/client/protocols.h"
#include "tools/nodes/native/common/encodings.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/linux/addresses.h"
#include "tools/nodes/native/linux/bytes.h"
#include "tools/nodes/native/linux/descriptors.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/linux/sockets.h"
#include "tools/nodes/native/linux/threads.h"

/* A client waits this number of the longest election timeouts. */
#define REPLY_TIMEOUTS 10u

/* A late reply counts, so some clients of a node wait many times as long. The
 * others hang up, because a correct server may need that to free its slots. */
#define MAX_OVERDUE 32u
#define OVERDUE_FACTOR 10u

#define QUOTED_BYTES 160u
#define READ_BYTES ((size_t)4096)
#define MAX_REPLY_BYTES ((size_t)1 << 20)
#define MAX_IDLE 16u

struct client {
    int64_t id;
    enum sim_server_call call;
    char *key, *value; /* The value is NULL for a read and a delete. */
};

/* Its replies belong to its requests in their order. */
struct connection {
    struct description *socket;
    uint32_t node;
    uint64_t n_sent, n_done;  /* Counts of requests. */
    struct sim_text received; /* Bytes not yet parsed. */
    long error;               /* Error that has ended it, or 0. */
    bool is_shared;           /* Two requests were on it at once. */
};

enum delivery { NOT_SENT, ALONE, PIPELINED };

static struct {
    /* Unused connections to this node. */
    struct connection *idle[MAX_IDLE];
    size_t n_idle;
    struct connection *busy; /* Connection that a request may join. */

    uint64_t last_us; /* Time in the latest id. */
    size_t n_overdue; /* Connections that wait longer than usual. */
    struct sim_json_writer results; /* Results not yet reported. */
} clients;

static const char *const call_names[] = {"write", "read", "append", "delete"};

static const struct sim_server_request *request_of(enum sim_server_call call)
{
    return &settings.client.calls[call];
}

uint16_t clients_port_of(uint32_t node)
{
    const char *given = or_default(settings.client.port, protocol()->port);
    char *text = given != NULL ? template_expand(given, node) : NULL;
    char *end = NULL;
    long port = text != NULL ? strtol(text, &end, 10) : addresses_of(node).port;
    if (port < 1 || port > UINT16_MAX || (end != NULL && *end != '\0')) {
        kit_fail("/client/port: %s is not a port", text);
    }
    free(text);
    return (uint16_t)port;
}

/* Returns the pattern for a successful call, or NULL. */
static const char *ok_of(enum sim_server_call call)
{
    return or_default(request_of(call)->ok, protocol()->oks[call]);
}

/* --- a reply that fits no pattern ----------------------------------------- */

static void add_escaped(struct sim_text *text, const char *bytes, size_t size)
{
    for (const char *at = bytes; size-- > 0; at++) {
        if (*at >= ' ' && *at <= '~') {
            bytes_add(text, at, 1);
        } else {
            sim_text_add(text,
                         *at == '\r'   ? "\\r"
                         : *at == '\n' ? "\\n"
                                       : "\\x%02x",
                         (unsigned char)*at);
        }
    }
}

static void put_reason(struct sim_json_writer *result, long error,
                       const struct sim_text *reply)
{
    struct sim_text text = {0};
    if (error == 0) {
        sim_text_put(&text, "the server answered: ");
    } else {
        sim_text_add(&text, "port %u: %s", clients_port_of(machine.node),
                     strerror((int)-error));
    }
    if (error != 0 && reply->size > 0) {
        sim_text_add(&text, " after %s: ", sim_count(reply->size, "byte").text);
    }
    /* raftsim leaves out the middle of a long reply. */
    size_t head = sim_min(reply->size, QUOTED_BYTES);
    size_t tail = sim_min(reply->size - head, QUOTED_BYTES);
    add_escaped(&text, reply->bytes, head);
    add_escaped(&text, reply->bytes + reply->size - tail, tail);
    sim_json_put_text(result, "reason", text.bytes);
    bytes_free(&text);
}

/* Adds the patterns for a call, and then `advice`. */
static void put_patterns(struct sim_json_writer *result,
                         enum sim_server_call call, const char *advice)
{
    const char *ok = ok_of(call);
    const char *missing =
        or_default(request_of(call)->missing, protocol()->missing[0]);
    struct sim_text text = {0};
    sim_text_add(&text, "/client/%s: \"ok\" is '", call_names[call]);
    add_escaped(&text, ok, strlen(ok));
    if (call == SIM_SERVER_READ) {
        sim_text_put(&text, "', and \"missing\" is '");
        add_escaped(&text, missing, missing != NULL ? strlen(missing) : 0);
    }
    sim_text_add(&text, "'%s", advice);
    sim_json_put_text(result, "mismatch", text.bytes);
    bytes_free(&text);
}

/* Adds the setting that says where a reply ends. */
static void put_framing(struct sim_json_writer *result)
{
    cJSON *value = cJSON_Parse(settings.client.framing_json);
    char *setting = cJSON_PrintUnformatted(value);
    char *text = sim_format("/client/%s: the reply is not complete by %s",
                            settings.client.framing_key, setting);
    cJSON_Delete(value);
    pipe_put_text(result, "mismatch", text);
    free(text);
    free(setting);
}

/* A client that waits longer would report this only after the run has stalled.
 */
static void report_incomplete(const struct client *client,
                              const struct sim_text *received)
{
    if (client->id != 0 && received->size > 0) {
        sim_json_open_object(&clients.results, NULL);
        sim_json_put_number(&clients.results, "id", (uint64_t)client->id);
        put_reason(&clients.results, -ETIMEDOUT, received);
        put_framing(&clients.results);
        sim_json_close_object(&clients.results);
    }
}

/* --- a request ------------------------------------------------------------ */

static void hang_up(struct connection *connection)
{
    description_release(connection->socket);
    bytes_free(&connection->received);
    free(connection);
}

static struct connection *connection_to(uint32_t node, long *error)
{
    assert(node >= 1);
    assert(node <= machine.nodes);
    struct connection *busy = clients.busy;
    if (node == machine.node && busy != NULL && busy->error == 0 &&
        sim_prng_below(&machine.schedule, 2) == 0) {
        busy->is_shared = true;
        return busy;
    }
    while (node == machine.node && clients.n_idle > 0) {
        struct connection *idle = clients.idle[--clients.n_idle];
        if (description_events(idle->socket) == POLLOUT) {
            return idle;
        }
        hang_up(idle);
    }
    struct description *socket =
        sockets_dial(node, clients_port_of(node),
                     REPLY_TIMEOUTS * settings_longest_timeout_ns(), error);
    if (socket == NULL) {
        return NULL;
    }
    struct connection *connection = sim_calloc(1, sizeof *connection);
    *connection = (struct connection){.socket = socket, .node = node};
    sim_text_put(&connection->received, "");
    return connection;
}

/* Ends a request, and lets the next one on its connection have its reply. */
static void leave(struct connection *connection)
{
    assert(connection->n_done < connection->n_sent);
    if (++connection->n_done < connection->n_sent) {
        threads_wake(WAITS_FOR_EVENT);
        return;
    }
    clients.busy = clients.busy != connection ? clients.busy : NULL;
    if (connection->error == 0 && connection->received.size == 0 &&
        protocol()->keeps_connections && connection->node == machine.node &&
        clients.n_idle < MAX_IDLE) {
        clients.idle[clients.n_idle++] = connection;
    } else {
        hang_up(connection);
    }
}

/* Returns the error of a read or a write that has not done its work. */
static long error_of(long size)
{
    if (size == -EAGAIN || size > 0) {
        return -ETIMEDOUT;
    }
    return size < 0 ? size : -ECONNRESET;
}

/* Returns when it is this request's turn to read a reply. */
static void send_request(struct connection *connection,
                         const struct sim_text *request)
{
    uint64_t turn = connection->n_sent++;
    clients.busy = NULL; /* The write may block half-way. */
    long size =
        description_write(connection->socket, request->bytes, request->size);
    if (size != (long)request->size) {
        connection->error = error_of(size);
    } else if (settings.client.pipelines && connection->node == machine.node) {
        clients.busy = connection;
    }
    while (connection->n_done < turn) {
        threads_wait(WAITS_FOR_EVENT, NEVER);
    }
}

/* Goes on with a read that has timed out, and returns its result. */
static long read_overdue(struct connection *connection, char *part)
{
    long size = -EAGAIN;
    clients.n_overdue++;
    for (unsigned n = 1; n < OVERDUE_FACTOR && size == -EAGAIN; n++) {
        clients.busy = clients.busy != connection ? clients.busy : NULL;
        size = description_read(connection->socket, part, READ_BYTES);
    }
    clients.n_overdue--;
    return size;
}

/* Returns 0 if `reply` has the whole reply, or else an error. The `client`, if
 * there is one, waits longer, and gets what has come also after an error. */
static long receive_reply(struct connection *connection,
                          const struct client *client, struct sim_text *reply)
{
    struct sim_text *received = &connection->received;
    assert(reply->size == 0);
    size_t taken = protocol()->take_reply(received, false, reply);
    while (taken == 0 && connection->error == 0) {
        char part[READ_BYTES];
        long size = description_read(connection->socket, part, sizeof part);
        if (size == -EAGAIN && client != NULL &&
            clients.n_overdue < MAX_OVERDUE) {
            report_incomplete(client, received);
            size = read_overdue(connection, part);
        }
        bytes_add(received, part, size > 0 ? (size_t)size : 0);
        taken = protocol()->take_reply(received, size == 0, reply);
        if (size <= 0 || received->size >= MAX_REPLY_BYTES) {
            connection->error = size > 0 ? -EMSGSIZE : error_of(size);
        }
    }
    assert(taken <= received->size);
    bytes_drop(received, taken);
    for (size_t i = 0; i < reply->size; i++) {
        reply->bytes[i] =
            (char)(reply->bytes[i] == '\0' ? ' ' : reply->bytes[i]);
    }
    if (taken == 0 && client != NULL) {
        bytes_add(reply, received->bytes, received->size);
    }
    return taken > 0 ? 0 : connection->error;
}

/* Returns 0 or an error. */
static long make_request(uint32_t node, struct request request,
                         const struct client *client, struct sim_text *reply,
                         enum delivery *delivery)
{
    struct sim_text bytes = {0};
    long error = 0;
    struct connection *connection = connection_to(node, &error);
    *delivery = NOT_SENT;
    sim_text_put(reply, "");
    if (connection == NULL) {
        return error;
    }
    const char *usual =
        client != NULL ? protocol()->requests[client->call] : "";
    request.values.is_raw = settings.client.protocol == SIM_SERVER_RAW;
    request.line = template_expand_with(
        or_default(request.form->request, usual), &request.values);
    protocol()->put_request(&bytes, &request);
    send_request(connection, &bytes);
    error = receive_reply(connection, client, reply);
    *delivery = connection->is_shared ? PIPELINED : ALONE;
    leave(connection);
    bytes_free(&bytes);
    bytes_free(&request.line);
    return error;
}

static bool matches(const char *pattern, const struct sim_text *reply)
{
    return pattern != NULL && fnmatch(pattern, reply->bytes, 0) == 0;
}

/* --- writes and reads ----------------------------------------------------- */

static bool is_refusal(const struct sim_server_request *request,
                       const struct sim_text *reply)
{
    return matches_any(&request->refused, reply->bytes) ||
           matches(protocol()->refused, reply);
}

static bool is_missing(const struct sim_text *reply)
{
    const char *given = request_of(SIM_SERVER_READ)->missing;
    if (given != NULL) {
        return matches(given, reply);
    }
    const char *const *usual = protocol()->missing;
    while (*usual != NULL && !matches(*usual, reply)) {
        usual++;
    }
    return *usual != NULL;
}

/* Adds all that looks like a value in the reply, which raftsim then judges. */
static void put_values(struct sim_json_writer *result,
                       const struct sim_text *reply)
{
    const char *encoding = settings.client.encoding;
    struct sim_text plain = {0};
    size_t size = 0;
    sim_text_put(&plain, reply->bytes);
    if (encoding != NULL) {
        encoding_add_decoded(encoding_named(encoding, strlen(encoding)), &plain,
                             reply->bytes);
    }
    sim_json_open_list(result, "values");
    for (const char *at = plain.bytes;
         (at = command_find(at, &size)) != NULL;) {
        char *digits = strndup(at, size);
        sim_json_put_text(result, NULL, digits);
        free(digits);
    }
    sim_json_close_list(result);
    sim_json_put_bool(result, "missing", is_missing(reply));
    put_reason(result, 0, reply);
    if (command_find(plain.bytes, &size) == NULL) {
        put_patterns(
            result, SIM_SERVER_READ,
            ". The reply is \"ok\", but has no value. If it means that "
            "the key has none, let \"missing\" match it. If it is an "
            "error, let \"ok\" leave it out.");
    }
    bytes_free(&plain);
}

/* Returns whether a read has got the OK of a write. */
static bool is_reply_to_write(const struct sim_text *reply)
{
    size_t size = 0;
    return !is_missing(reply) && command_find(reply->bytes, &size) == NULL &&
           matches(ok_of(SIM_SERVER_WRITE), reply);
}

/* Returns whether the server is not there, or does not know the request. */
static bool suggests_wrong_settings(long error, const struct sim_text *reply)
{
    static const char *const patterns[] = {
        "40[045] *", "415 *", "-ERR unknown*command*", "-ERR wrong number*"};
    bool is = error == -ECONNREFUSED;
    for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
        is = is || (error == 0 && matches(patterns[i], reply));
    }
    return is;
}

static void put_result(struct sim_json_writer *result,
                       enum sim_server_call call, enum delivery delivery,
                       long error, const struct sim_text *reply)
{
    static const uint8_t misplaced[] = "another's reply";
    bool is_read = call == SIM_SERVER_READ;
    bool is_refused = delivery == NOT_SENT ||
                      (error == 0 && is_refusal(request_of(call), reply));
    bool has_reply = error == 0 && !is_refused;
    bool fits_ok = matches(ok_of(call), reply);
    bool is_misplaced =
        is_read && delivery == PIPELINED && is_reply_to_write(reply);
    if (has_reply &&
        (fits_ok || is_misplaced || (is_read && is_missing(reply)))) {
        sim_json_put_text(result, "outcome", "ok");
        if (is_misplaced) {
            /* A real client would take the reply for the value. No client has
             * written this one, so the history shows it. */
            sim_json_put_bytes(result, "value", misplaced,
                               sizeof misplaced - 1);
        } else if (is_read && fits_ok) {
            put_values(result, reply);
            sim_json_put_bool(result, "pipelined", delivery == PIPELINED);
        }
        return;
    }
    sim_json_put_text(result, "outcome", is_refused ? "refused" : "unknown");
    put_reason(result, error, reply);
    sim_json_put_bool(result, "misfit", suggests_wrong_settings(error, reply));
    if (has_reply) {
        put_patterns(result, call, "");
    } else if (error != 0 && reply->size > 0) {
        put_framing(result);
    }
}

/* Returns a number that differs between nodes, and grows across their
 * incarnations. */
static uint64_t new_id(void)
{
    clients.last_us = sim_max(clients.last_us + 1, machine.now_ns / NS_PER_US);
    return clients.last_us * 10 + machine.node;
}

enum sim_outcome clients_ask(uint32_t to, const struct sim_server_request *form,
                             const struct placeholders *admin_values,
                             struct sim_text *reply)
{
    struct request request = {form, .values.node = machine.node};
    enum delivery delivery = NOT_SENT;
    if (admin_values != NULL) {
        request.values = *admin_values;
        request.values.id = new_id();
    }
    long error = make_request(to, request, NULL, reply, &delivery);
    if (error != 0) {
        sim_text_put(reply, strerror((int)-error));
        return delivery == NOT_SENT ? SIM_OUTCOME_REFUSED : SIM_OUTCOME_UNKNOWN;
    }
    if (admin_values != NULL && is_refusal(form, reply)) {
        return SIM_OUTCOME_REFUSED;
    }
    return matches(or_default(form->ok, protocol()->oks[SIM_SERVER_WRITE]),
                   reply)
               ? SIM_OUTCOME_OK
               : SIM_OUTCOME_UNKNOWN;
}

static void run_client(void *argument)
{
    struct client *client = argument;
    struct sim_text reply = {0};
    enum delivery delivery = NOT_SENT;
    const struct request request = {
        request_of(client->call),
        .values = {machine.node, client->key, client->value, .id = new_id()}};
    long error = make_request(machine.node, request, client, &reply, &delivery);
    if (client->id != 0) {
        sim_json_open_object(&clients.results, NULL);
        sim_json_put_number(&clients.results, "id", (uint64_t)client->id);
        put_result(&clients.results, client->call, delivery, error, &reply);
        sim_json_close_object(&clients.results);
    }
    bytes_free(&reply);
    free(client->key);
    free(client->value);
    free(client);
}

void clients_call(int64_t id, enum sim_server_call call, const char *key,
                  const char *digits)
{
    assert(key != NULL);
    struct client *client = sim_calloc(1, sizeof *client);
    *client = (struct client){
        id, call, sim_strdup(key),
        digits != NULL ? sim_format(COMMAND_BEGINNING "%s" COMMAND_END, digits)
                       : NULL};
    threads_start(run_client, client);
}

bool clients_take_input(const cJSON *input, const char *kind)
{
    for (unsigned call = 0; call < SIM_SERVER_CALLS; call++) {
        if (strcmp(kind, call_names[call]) == 0) {
            clients_call((int64_t)input_number(input, "id"), call,
                         or_default(input_text(input, "key"), ""),
                         input_text(input, "value"));
            return true;
        }
    }
    return false;
}

void clients_report(void)
{
    output_move_list("results", &clients.results);
}
