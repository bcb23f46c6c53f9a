#include <assert.h>
#include <string.h>

#include "sim/base/bytes.h"
#include "sim/base/memory.h"
#include "sim/checks/model/kv.h"
#include "sim/engine/clients/internal.h"

/* Keys and values are remembered by their numbers. */
#define NUMBER_SIZE 8u

/* "k", 20 digits and NUL. */
#define KEY_SIZE 22u

/* --- numbers ------------------------------------------------------------- */

static uint64_t number_value(struct sim_clients *clients, const uint8_t *value,
                             uint32_t size)
{
    return sim_intern_add(clients->values, value, size);
}

static uint64_t number_written(struct sim_clients *clients, uint32_t client,
                               const uint8_t *value, uint32_t size)
{
    uint64_t number = number_value(clients, value, size);
    uint32_t *writer = sim_intern_note(clients->values, number);
    if (*writer == NO_WRITER) {
        *writer = client;
    }
    return number;
}

/* The value that the client saw last for the key, or wrote; 0: none. */
static uint64_t last_seen(const struct client *client, uint64_t key)
{
    uint8_t bytes[NUMBER_SIZE];
    const uint8_t *value;
    uint32_t size;
    sim_put_le(bytes, key, NUMBER_SIZE);
    if (!sim_table_get(&client->seen, bytes, NUMBER_SIZE, &value, &size)) {
        return 0;
    }
    return sim_get_le(value, NUMBER_SIZE);
}

static void remember(struct client *client, uint64_t key, uint64_t value)
{
    uint8_t key_bytes[NUMBER_SIZE];
    uint8_t value_bytes[NUMBER_SIZE];
    sim_put_le(key_bytes, key, NUMBER_SIZE);
    sim_put_le(value_bytes, value, NUMBER_SIZE);
    sim_table_put(&client->seen, key_bytes, NUMBER_SIZE, value_bytes,
                  NUMBER_SIZE);
}

/* --- what is of no use any more ------------------------------------------ */

struct marker {
    struct sim_history_visitor base;
    struct sim_intern *values;
};

static void mark(struct sim_history_visitor *base, uint64_t value)
{
    sim_intern_mark(((struct marker *)base)->values, value);
}

/* Drops the values that no verdict will be about and no client will expect. */
static void drop_values(struct sim_clients *clients)
{
    struct marker marker = {{mark}, clients->values};
    if (clients->history != NULL) {
        sim_history_each_value(clients->history, &marker.base);
    }
    for (uint32_t i = 0; i < clients->count; i++) {
        if (clients->history == NULL) {
            mark(&marker.base, clients->items[i].recorded.value);
        }
        const struct sim_table *seen = &clients->items[i].seen;
        for (size_t j = 0; j < seen->capacity; j++) {
            const struct sim_table_pair *pair = &seen->pairs[j];
            if (pair->bytes != NULL) {
                mark(&marker.base,
                     sim_get_le(pair->bytes + pair->key_size, NUMBER_SIZE));
            }
        }
    }
    sim_intern_sweep(clients->values);
    clients->dropped_values = true;
}

/* Looks for such values once so many have come that it is worth while, if the
 * history has forgotten anything since the last time. */
static void tidy(struct sim_clients *clients)
{
    if (sim_intern_count(clients->values) < clients->values_limit) {
        return;
    }
    if (clients->history != NULL) {
        uint64_t n = sim_history_forgettings(clients->history);
        if (n == clients->n_forgettings) {
            return;
        }
        clients->n_forgettings = n;
    }
    drop_values(clients);
    size_t kept = sim_intern_count(clients->values);
    if (clients->values_limit < 2 * kept) {
        clients->values_limit = 2 * kept;
    }
}

/* --- what is asked for --------------------------------------------------- */

/* The next command of the client, by a request of this kind. Fills in who asks.
 */
static void compose(struct sim_clients *clients, uint32_t number,
                    enum sim_request_kind request, struct sim_command *command)
{
    struct client *client = &clients->items[number];
    command->client = number;
    command->number = ++client->n_commands;
    client->request_kind = request;
    if (request == SIM_REQUEST_COMMAND && client->session != 0) {
        client->sequence++;
    }
    client->data =
        sim_grow(client->data, &client->capacity, sim_command_size(command), 1);
    client->size = sim_command_encode(command, client->data);
}

static void record(struct sim_clients *clients, uint32_t number,
                   uint64_t now_us, const struct sim_history_request *asked)
{
    struct client *client = &clients->items[number];
    client->recorded = *asked;
    if (client->kind == CLIENT_PROBE) {
        return;
    }
    if (clients->history != NULL) {
        client->operation =
            sim_history_invoke(clients->history, number, now_us, asked);
    }
    tidy(clients);
}

void clients__abandon(struct sim_clients *clients, struct client *client)
{
    if (clients->watcher != NULL) {
        clients__report_end(clients, client, SIM_NEVER);
    }
    if (client->operation != SIM_NO_OPERATION) {
        sim_history_give_up(clients->history, client->operation);
        client->operation = SIM_NO_OPERATION;
    }
}

void clients__begin_write(struct sim_clients *clients, uint32_t client,
                          uint64_t now_us, const char *key,
                          const uint8_t *value, uint32_t value_size)
{
    static const enum sim_command_op ops[] = {
        [SIM_WRITE_SET] = SIM_COMMAND_SET,
        [SIM_WRITE_APPEND] = SIM_COMMAND_APPEND,
        [SIM_WRITE_DELETE] = SIM_COMMAND_DELETE,
    };
    enum sim_write_way way = clients->items[client].write_way;
    struct sim_command command = {
        .op = ops[way],
        .key = (const uint8_t *)key,
        .value = value,
        .key_size = (uint32_t)strlen(key),
        .value_size = value_size,
    };
    compose(clients, client, SIM_REQUEST_COMMAND, &command);
    if (clients->items[client].kind == CLIENT_PROBE) {
        return;
    }
    struct sim_history_request asked = {
        .kind = SIM_HISTORY_WRITE,
        .appends = way == SIM_WRITE_APPEND,
        .key = sim_intern_add(clients->keys, command.key, command.key_size),
        .value = way == SIM_WRITE_DELETE
                     ? 0
                     : number_written(clients, client, value, value_size),
    };
    record(clients, client, now_us, &asked);
}

static void compare_and_set(struct sim_clients *clients, uint32_t client,
                            uint64_t now_us, const char *key,
                            const uint8_t *value, uint32_t value_size)
{
    struct sim_command command = {
        .op = SIM_COMMAND_COMPARE_AND_SET,
        .key = (const uint8_t *)key,
        .value = value,
        .key_size = (uint32_t)strlen(key),
        .value_size = value_size,
    };
    struct sim_history_request asked = {
        .kind = SIM_HISTORY_COMPARE_AND_SET,
        .key = sim_intern_add(clients->keys, command.key, command.key_size),
        .value = number_written(clients, client, value, value_size),
    };
    asked.expected = last_seen(&clients->items[client], asked.key);
    if (asked.expected != 0) {
        command.expected = sim_intern_bytes(clients->values, asked.expected,
                                            &command.expected_size);
    }
    compose(clients, client, SIM_REQUEST_COMMAND, &command);
    record(clients, client, now_us, &asked);
}

static void get(struct sim_clients *clients, uint32_t client, uint64_t now_us,
                const char *key, enum sim_request_kind request)
{
    struct sim_command command = {
        .op = SIM_COMMAND_GET,
        .key = (const uint8_t *)key,
        .key_size = (uint32_t)strlen(key),
    };
    struct sim_history_request asked = {
        .kind = SIM_HISTORY_READ,
        .key = sim_intern_add(clients->keys, command.key, command.key_size),
    };
    compose(clients, client, request, &command);
    record(clients, client, now_us, &asked);
}

/* --- what is drawn ------------------------------------------------------- */

uint64_t clients__draw_gap(const struct sim_clients *clients,
                           struct client *client)
{
    if (clients->workload.interval_us == 0) {
        return 0;
    }
    return sim_distribution_draw(&clients->gap, &client->prng);
}

static enum sim_operation draw_operation(const struct sim_clients *clients,
                                         struct client *client)
{
    const uint32_t *weights = clients->workload.weights;
    uint64_t at = sim_prng_below(&client->prng, clients->total_weight);
    uint32_t operation = 0;
    while (at >= weights[operation]) {
        at -= weights[operation++];
    }
    assert(operation < SIM_OPERATION_COUNT);
    return (enum sim_operation)operation;
}

/* A large value follows from one number, which is all that a recording keeps of
 * it. */
static void draw_value(struct sim_clients *clients, struct client *client,
                       uint32_t size)
{
    struct sim_prng *prng = &client->prng;
    struct sim_prng derived;
    if (size > SIM_LARGE_VALUE_BYTES) {
        derived = (struct sim_prng){.state = sim_prng_next(prng)};
        prng = &derived;
    }
    uint32_t at = 0;
    for (; size - at >= 8; at += 8) {
        sim_put_le(clients->value + at, sim_prng_next(prng), 8);
    }
    if (at < size) {
        sim_put_le(clients->value + at, sim_prng_next(prng), size - at);
    }
}

/* Returns what a client does in place of an operation that a service lacks. */
static enum sim_operation offered(const struct sim_clients *clients,
                                  enum sim_operation operation)
{
    if (operation == SIM_OPERATION_SET ||
        operation == SIM_OPERATION_COMPARE_AND_SET) {
        return clients->service_writes ? SIM_OPERATION_SET : operation;
    }
    return clients->service_reads ? SIM_OPERATION_READ : operation;
}

void clients__begin(struct sim_clients *clients, uint32_t client,
                    uint64_t now_us, enum sim_operation operation,
                    const char *key, const char *value)
{
    const uint8_t *bytes = (const uint8_t *)value;
    uint32_t size = value != NULL ? (uint32_t)strlen(value) : 0;
    bool direct = clients->have_reads;
    bool writes = operation == SIM_OPERATION_SET ||
                  operation == SIM_OPERATION_COMPARE_AND_SET;
    enum sim_write_way *way = &clients->items[client].write_way;
    if (!writes || !(*way == SIM_WRITE_APPEND ? clients->service_appends
                                              : clients->service_deletes)) {
        *way = SIM_WRITE_SET;
    }
    if (writes && value == NULL) {
        size = *way == SIM_WRITE_SET      ? clients->workload.value_bytes
               : *way == SIM_WRITE_APPEND ? PART_BYTES
                                          : 0;
        draw_value(clients, &clients->items[client], size);
        bytes = clients->value;
    }
    operation = offered(clients, operation);
    clients->items[client].has_random_value = value == NULL;
    clients->items[client].op_kind = operation;
    switch (operation) {
    case SIM_OPERATION_SET:
        clients__begin_write(clients, client, now_us, key, bytes, size);
        break;
    case SIM_OPERATION_COMPARE_AND_SET:
        compare_and_set(clients, client, now_us, key, bytes, size);
        break;
    case SIM_OPERATION_READ:
        get(clients, client, now_us, key,
            direct ? SIM_REQUEST_READ : SIM_REQUEST_COMMAND);
        break;
    case SIM_OPERATION_READ_LEASE:
        get(clients, client, now_us, key,
            direct ? SIM_REQUEST_READ_LEASE : SIM_REQUEST_COMMAND);
        break;
    case SIM_OPERATION_READ_LOG:
        get(clients, client, now_us, key, SIM_REQUEST_COMMAND);
        break;
    case SIM_OPERATION_COUNT:
        break;
    }
}

/* "k17". A key is named for each command: by hand is fast. */
static void name_key(uint64_t place, char key[KEY_SIZE])
{
    char digits[KEY_SIZE];
    size_t n = 0;
    do {
        digits[n++] = (char)('0' + place % 10);
        place /= 10;
    } while (place > 0);
    *key++ = 'k';
    while (n > 0) {
        *key++ = digits[--n];
    }
    *key = '\0';
}

void clients__draw(struct sim_clients *clients, uint32_t client,
                   uint64_t now_us)
{
    struct client *c = &clients->items[client];
    enum sim_operation operation = offered(clients, draw_operation(clients, c));
    uint64_t place = sim_prng_below(&c->prng, clients->workload.keys);
    struct sim_phrase key;
    if (!clients->has_lasting ||
        !clients__draw_lasting(clients, c, operation == SIM_OPERATION_SET,
                               &key)) {
        name_key(place, key.text);
    }
    if (operation == SIM_OPERATION_READ && clients->have_reads) {
        uint64_t node = sim_prng_below(&c->prng, clients->n_nodes);
        c->node = (uint32_t)node + 1;
    }
    clients__begin(clients, client, now_us, operation, key.text, NULL);
    uint64_t gap_us = clients__draw_gap(clients, c);
    /* At most one command a microsecond, so that time goes on even where
     * nothing takes any. */
    c->due_us = now_us + (gap_us > 0 ? gap_us : 1);
}

/* --- what is answered ---------------------------------------------------- */

void clients__conclude(struct sim_clients *clients, uint32_t client,
                       const struct sim_reply *reply, uint64_t now_us,
                       struct sim_client_action *action)
{
    struct client *c = &clients->items[client];
    uint64_t told = 0;
    if (reply->has_value) {
        told = number_value(clients, reply->value, reply->value_size);
    }
    struct sim_history_result result = {.by_service = reply->by_service,
                                        .node = reply->node,
                                        .way = reply->way};
    uint64_t known = told;
    switch (c->recorded.kind) {
    case SIM_HISTORY_READ:
        result.value = told;
        clients->counters.reads += c->request_kind != SIM_REQUEST_COMMAND;
        clients->counters.reads_logged +=
            c->request_kind == SIM_REQUEST_COMMAND;
        break;
    case SIM_HISTORY_WRITE:
        known = c->recorded.value;
        break;
    case SIM_HISTORY_COMPARE_AND_SET:
        result.succeeded = reply->success;
        result.saw_value = true;
        result.value = told;
        if (reply->success) {
            known = c->recorded.value;
        }
        break;
    }
    if (c->operation != SIM_NO_OPERATION) {
        sim_history_return(clients->history, c->operation, now_us, &result);
        action->ended = c->operation;
        c->operation = SIM_NO_OPERATION;
    }
    if (clients->workload.weights[SIM_OPERATION_COMPARE_AND_SET] > 0 ||
        c->name != 0) {
        remember(c, c->recorded.key, known);
    }
}
