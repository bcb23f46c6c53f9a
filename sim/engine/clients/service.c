/* Calls a node's own service.
 *
 * Each attempt is an operation of its own. A server without sessions applies a
 * write as often as it gets it, and may apply one long after it has called it
 * failed. If a retry were the same operation, a correct server would seem to
 * bring an old value back.
 *
 * A call stays open in the history until the server answers it, whatever its
 * client has done since, because the server has to stand by each answer. */
#include "sim/engine/clients/service.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/checks/model/kv.h"
#include "sim/engine/clients/internal.h"
#include "sim/engine/clients/outcomes.h"
#include "sim/engine/clients/probe.h"
#include "sim/engine/random/prng.h"

/* The last reads go to the keys with one of these notes. A key is WRITTEN once
 * a write to it is answered with OK, unless a client has asked to delete it. */
enum { WRITTEN, MAY_BE_EMPTY };

/* A refusal that takes longer than the client's timeout divided by this may
 * have come after the server had logged the write. */
#define PROMPT_DIVISOR 10u

void sim_clients_use_service(struct sim_clients *clients, bool reads)
{
    clients->service_writes = true;
    clients->service_reads = reads;
}

/* The probe's requests are in no history, so it may repeat them. */
static bool calls_service(const struct sim_clients *clients,
                          const struct client *client)
{
    if (client->kind == CLIENT_PROBE) {
        return false;
    }
    return client->request_kind == SIM_REQUEST_COMMAND
               ? clients->service_writes &&
                     client->recorded.kind == SIM_HISTORY_WRITE
               : clients->service_reads &&
                     client->request_kind == SIM_REQUEST_READ;
}

void clients__open_call(const struct sim_clients *clients,
                        struct client *client, uint64_t now_us)
{
    if (!calls_service(clients, client)) {
        return;
    }
    if (client->write_way == SIM_WRITE_DELETE) {
        *sim_intern_note(clients->keys, client->recorded.key) = MAY_BE_EMPTY;
    }
    client->may_reuse_key = false;
    SIM_PUSH(client->calls, client->n_calls, client->calls_capacity,
             (struct client_call){.attempt = client->attempt,
                                  .operation = client->operation,
                                  .key = client->recorded.key,
                                  .asked_us = now_us,
                                  .writes_once = client->writes_once,
                                  .is_write = client->recorded.kind ==
                                              SIM_HISTORY_WRITE});
    client->operation = SIM_NO_OPERATION;
}

/* Derives the bytes from the last command, because retries take nothing from
 * the client's stream. */
static void derive_value(const struct client *client, uint8_t *value,
                         uint32_t size)
{
    struct sim_prng prng = {.state = sim_hash_of(client->data, client->size)};
    for (uint32_t i = 0; i < size; i++) {
        value[i] = (uint8_t)sim_prng_next(&prng);
    }
}

static void renew_write(struct sim_clients *clients, struct client *client,
                        uint64_t now_us)
{
    struct sim_command last;
    bool is_command = sim_command_decode(client->data, client->size, &last);
    assert(is_command);
    char *key =
        client->writes_once && !client->may_reuse_key
            ? sim_strdup(clients__new_key(clients, client).text)
            : sim_format("%.*s", (int)last.key_size, (const char *)last.key);
    uint8_t *value = sim_calloc((size_t)last.value_size + 1, 1);
    if (client->has_random_value) {
        derive_value(client, value, last.value_size);
    } else if (last.value_size > 0) {
        memcpy(value, last.value, last.value_size);
    }
    clients__begin_write(clients, clients__number_of(clients, client), now_us,
                         key, value, last.value_size);
    free(value);
    free(key);
}

void clients__renew_call(struct sim_clients *clients, struct client *client,
                         uint64_t now_us, struct sim_client_action *action)
{
    if (!calls_service(clients, client)) {
        return;
    }
    if (client->recorded.kind == SIM_HISTORY_WRITE) {
        renew_write(clients, client, now_us);
    } else if (clients->history != NULL) {
        client->operation = sim_history_invoke(
            clients->history, clients__number_of(clients, client), now_us,
            &client->recorded);
    }
    action->begun = client->operation;
}

/* Takes out the call of an attempt, or returns false if it is not open. */
static bool take_call(struct client *client, uint32_t attempt,
                      struct client_call *call)
{
    size_t end = client->n_calls;
    while (end > 0 && client->calls[end - 1].attempt > attempt) {
        end--;
    }
    if (end == 0 || client->calls[end - 1].attempt != attempt) {
        return false;
    }
    *call = client->calls[end - 1];
    SIM_REMOVE(client->calls, client->n_calls, end - 1, 1);
    return true;
}

/* Notes what the answer to a write means for later commands on its key. */
static void note_write(struct sim_clients *clients, struct client *client,
                       const struct client_call *call, enum sim_answer answer,
                       uint64_t now_us)
{
    uint32_t *note = sim_intern_note(clients->keys, call->key);
    bool is_refused =
        answer == SIM_ANSWER_NOT_LEADER || answer == SIM_ANSWER_LATER;
    bool is_prompt =
        now_us - call->asked_us <= client->timeout_us / PROMPT_DIVISOR;
    if (answer == SIM_ANSWER_DONE) {
        *note = *note == MAY_BE_EMPTY ? MAY_BE_EMPTY : WRITTEN;
        if (call->writes_once) {
            clients__keep_key(client, call->key);
        }
    } else if (is_prompt && call->attempt == client->attempt) {
        client->may_reuse_key = true;
    } else if (is_refused && call->writes_once && *note != WRITTEN) {
        *note = MAY_BE_EMPTY;
    }
}

void sim_clients_note_response(struct sim_clients *clients,
                               const struct sim_reply *reply, uint64_t now_us,
                               struct sim_client_action *action)
{
    uint32_t number = sim_clients_number(reply->tag);
    struct client_call call;
    assert(number < clients->count);
    clients__no_action(clients, number, action);
    if (clients->outcomes != NULL) {
        sim_outcomes_add_reply(clients->outcomes, reply, now_us);
    }
    if (!take_call(&clients->items[number], (uint32_t)reply->tag, &call)) {
        return;
    }
    if (call.is_write) {
        note_write(clients, &clients->items[number], &call, reply->answer,
                   now_us);
    }
    if (clients->history == NULL) {
        return;
    }
    struct sim_history_result result = {.by_service = reply->by_service,
                                        .node = reply->node,
                                        .way = reply->way};
    switch (reply->answer) {
    case SIM_ANSWER_DONE:
        if (!call.is_write && reply->has_value) {
            result.value = sim_intern_add(clients->values, reply->value,
                                          reply->value_size);
        }
        result.is_excused =
            !call.is_write && clients->has_stale_reads &&
            clients__exempt_read(clients, &clients->items[number],
                                 call.operation, result.value);
        sim_history_return(clients->history, call.operation, now_us, &result);
        action->ended = call.operation;
        break;
    case SIM_ANSWER_NOT_LEADER:
    case SIM_ANSWER_LATER:
        sim_history_fail(clients->history, call.operation);
        if (call.is_write && clients->has_stale_reads) {
            clients__revoke_exemptions(clients, call.operation);
        }
        break;
    case SIM_ANSWER_UNKNOWN:
    case SIM_ANSWER_EXPIRED:
        sim_history_give_up(clients->history, call.operation);
        break;
    }
}

bool sim_clients_read_next(struct sim_clients *clients, uint64_t now_us,
                           struct sim_client_order request, uint64_t *key,
                           struct sim_client_action *action)
{
    do {
        if (clients->has_lost_write ||
            ++*key > sim_intern_count(clients->keys)) {
            return false;
        }
    } while (*sim_intern_note(clients->keys, *key) == SIM_INTERN_NO_NOTE);
    uint32_t size;
    const uint8_t *bytes = sim_intern_bytes(clients->keys, *key, &size);
    char *name = sim_format("%.*s", (int)size, (const char *)bytes);
    request.key = name;
    sim_clients_order(clients, now_us, &request, action);
    clients->items[action->client].key_may_be_absent =
        *sim_intern_note(clients->keys, *key) == MAY_BE_EMPTY;
    free(name);
    return true;
}

bool sim_clients_read_back(struct sim_clients *clients, uint64_t now_us,
                           uint64_t *key, struct sim_client_action *action)
{
    clients->workload.stop_us = sim_min(clients->workload.stop_us, now_us);
    /* The new client takes this timeout. */
    clients->workload.timeout_us = SIM_PROBE_TIMEOUT_US;
    struct sim_client_order request = {.operation = SIM_OPERATION_READ,
                                       .name = READER};
    return sim_clients_read_next(clients, now_us, request, key, action);
}

bool sim_clients_may_fail(const struct sim_clients *clients, uint32_t client)
{
    return clients->items[client].key_may_be_absent;
}

bool sim_clients_is_done(const struct sim_clients *clients, uint32_t client)
{
    return clients->items[client].phase == CLIENT_FINISHED;
}
