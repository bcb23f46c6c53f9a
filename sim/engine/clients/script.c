/* Clients of the script. */
#include "sim/engine/clients/script.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/table.h"
#include "sim/engine/clients/internal.h"
#include "sim/engine/clients/service.h"

/* The client of this name, or a client without one that has nothing to do: an
 * old one, or one more. */
static uint32_t script_client(struct sim_clients *clients, uint32_t name)
{
    uint32_t number = clients->workload.clients + 1;
    while (number < clients->count &&
           (clients->items[number].name != name ||
            (name == 0 && clients->items[number].phase != CLIENT_FINISHED))) {
        number++;
    }
    if (number == clients->count) {
        clients->count++;
        clients->items = sim_grow(clients->items, &clients->capacity,
                                  clients->count, sizeof *clients->items);
        clients__init(clients, number, CLIENT_OF_SCRIPT);
        clients->items[number].name = name;
    } else if (name == 0) {
        /* Somebody else, who has seen nothing yet. */
        sim_table_clear(&clients->items[number].seen);
    }
    return number;
}

/* Direct reads need no session, and neither does a request without retries. */
static bool wants_session(const struct sim_clients *clients,
                          const struct client *client,
                          enum sim_operation operation)
{
    bool is_read = operation == SIM_OPERATION_READ ||
                   operation == SIM_OPERATION_READ_LEASE;
    return client->name != 0 && clients->have_sessions &&
           client->session == 0 && !client->is_sent_once &&
           !(is_read && clients->have_reads);
}

static void begin(struct sim_clients *clients, struct client *client,
                  uint64_t now_us, enum sim_operation operation,
                  const char *key, const char *value,
                  struct sim_client_action *action)
{
    clients__begin(clients, clients__number_of(clients, client), now_us,
                   operation, key, value);
    clients->counters.scripted++;
    action->begun = client->operation;
    clients__ask_first(clients, client, now_us, action);
}

/* The client asks for something for this step. */
static void note_step(struct sim_clients *clients, struct client *client,
                      uint32_t step, uint64_t now_us)
{
    if (clients__is_open(client) &&
        clients->steps[client->step].timeout_at_us > now_us) {
        clients->steps[client->step].timeout_at_us = SIM_NEVER; /* cut short */
    }
    client->step = step;
    clients->steps = sim_grow(clients->steps, &clients->steps_capacity,
                              (size_t)step + 1, sizeof *clients->steps);
    while (clients->n_steps <= step) {
        clients->steps[clients->n_steps++] = (struct client_step){0};
    }
    clients->steps[step] =
        (struct client_step){.timeout_at_us = now_us + client->timeout_us,
                             .heard_us = SIM_NEVER,
                             .client = clients__number_of(clients, client),
                             .result = {.outcome = SIM_SCRIPT_UNSENT,
                                        .sent_us = now_us,
                                        .ended_us = SIM_NEVER}};
}

void clients__script_asked(struct sim_clients *clients,
                           const struct client *client)
{
    struct client_step *step = &clients->steps[client->step];
    if (step->result.outcome == SIM_SCRIPT_UNSENT) {
        step->result.outcome = SIM_SCRIPT_UNANSWERED;
        step->first_attempt = client->attempt;
        step->first_command = client->n_commands;
    }
    step->last_attempt = client->attempt;
    step->last_command = client->n_commands;
}

/* Returns the step that has made the attempt with this tag, or NULL. */
static struct client_step *step_of_tag(struct sim_clients *clients,
                                       uint64_t tag)
{
    uint32_t attempt = (uint32_t)tag;
    for (size_t i = clients->n_steps; i-- > 1;) {
        struct client_step *step = &clients->steps[i];
        if (step->client == sim_clients_number(tag) &&
            step->first_attempt <= attempt && attempt <= step->last_attempt) {
            return step;
        }
    }
    return NULL;
}

void clients__script_answered(struct sim_clients *clients, uint64_t now_us,
                              const struct sim_reply *reply)
{
    const struct client *client =
        &clients->items[sim_clients_number(reply->tag)];
    struct client_step *step = step_of_tag(clients, reply->tag);
    if (step == NULL || step->result.outcome == SIM_SCRIPT_DONE) {
        return;
    }

    struct sim_script_result *result = &step->result;
    bool is_refusal = reply->answer == SIM_ANSWER_NOT_LEADER ||
                      reply->answer == SIM_ANSWER_LATER;
    if (reply->answer == SIM_ANSWER_DONE) {
        result->outcome = SIM_SCRIPT_DONE;
        result->ended_us = now_us;
        result->has_failed_comparison = !reply->success;
        result->has_value = reply->has_value;
        result->value_size = reply->has_value ? reply->value_size : 0;
        if (result->value_size > 0) {
            memcpy(result->value, reply->value,
                   sim_min(result->value_size, sizeof result->value));
        }
    } else if (is_refusal && client->is_sent_once &&
               step == &clients->steps[client->step]) {
        result->outcome = SIM_SCRIPT_REFUSED;
        result->ended_us = now_us;
    }
}

struct sim_script_result sim_clients_result(const struct sim_clients *clients,
                                            uint32_t step)
{
    if (step >= clients->n_steps) {
        return (struct sim_script_result){.outcome = SIM_SCRIPT_NOT_BEGUN};
    }
    struct sim_script_result result = clients->steps[step].result;
    if (result.outcome == SIM_SCRIPT_UNSENT ||
        result.outcome == SIM_SCRIPT_UNANSWERED) {
        const struct client *client =
            &clients->items[clients->steps[step].client];
        result.is_open = client->step == step && clients__is_open(client);
    }
    return result;
}

uint32_t sim_clients_step_of_command(const struct sim_clients *clients,
                                     uint32_t client, uint64_t number)
{
    if (client <= clients->workload.clients) {
        return 0; /* It is of the workload, or the probe. */
    }
    for (size_t i = clients->n_steps; i-- > 1;) {
        const struct client_step *step = &clients->steps[i];
        if (step->client == client && step->first_command <= number &&
            number <= step->last_command) {
            return (uint32_t)i;
        }
    }
    return 0;
}

void clients__script_heard(struct sim_clients *clients,
                           const struct client *client, uint64_t now_us)
{
    struct client_step *order = &clients->steps[client->step];
    order->heard_us = now_us < order->heard_us ? now_us : order->heard_us;
}

bool sim_clients_was_heard(const struct sim_clients *clients, uint32_t step,
                           uint64_t until_us)
{
    return step >= clients->n_steps ||
           clients->steps[step].timeout_at_us == 0 ||
           clients->steps[step].timeout_at_us > until_us ||
           clients->steps[step].heard_us <= until_us;
}

void sim_clients_order(struct sim_clients *clients, uint64_t now_us,
                       const struct sim_client_order *order,
                       struct sim_client_action *action)
{
    sim_clients_submit(clients, now_us, order,
                       (struct sim_script_manner){.way = SIM_WRITE_SET},
                       action);
}

void sim_clients_submit(struct sim_clients *clients, uint64_t now_us,
                        const struct sim_client_order *order,
                        struct sim_script_manner manner,
                        struct sim_client_action *action)
{
    assert(order->node <= clients->n_nodes);
    uint32_t number = script_client(clients, order->name);
    struct client *client = &clients->items[number];
    if (order->node != SIM_NONE) {
        client->node = order->node;
    }
    client->write_way = manner.way;
    client->is_sent_once = manner.is_sent_once;
    client->key_may_be_absent = false;
    client->give_up_at_us = SIM_NEVER;
    note_step(clients, client, order->step, now_us);
    clients__no_action(clients, number, action);
    clients__wait_ends(clients, client, now_us, SIM_WAIT_GIVEN_UP);
    clients__abandon(clients, client);
    if (!wants_session(clients, client, order->operation)) {
        begin(clients, client, now_us, order->operation, order->key,
              order->value, action);
        return;
    }
    free(client->next.key);
    free(client->next.value);
    client->next = (struct client_next){
        .waits = true,
        .operation = order->operation,
        .key = sim_strdup(order->key),
        .value = order->value != NULL ? sim_strdup(order->value) : NULL,
    };
    client->request_kind = SIM_REQUEST_SESSION;
    clients__ask_first(clients, client, now_us, action);
}

void sim_clients_propose(struct sim_clients *clients, uint64_t now_us,
                         uint32_t node, const char *key, const char *value,
                         struct sim_client_action *action)
{
    struct sim_client_order order = {.operation = SIM_OPERATION_SET,
                                     .node = node,
                                     .key = key,
                                     .value = value};
    sim_clients_order(clients, now_us, &order, action);
}

void clients__script_done(struct sim_clients *clients, struct client *client,
                          const struct sim_reply *reply, uint64_t now_us,
                          struct sim_client_action *action)
{
    if (client->request_kind == SIM_REQUEST_SESSION) {
        assert(reply->session != 0);
        assert(client->next.waits);
        client->session = reply->session;
        client->sequence = 0;
        clients->counters.sessions++;
        client->next.waits = false;
        begin(clients, client, now_us, client->next.operation, client->next.key,
              client->next.value, action);
        return;
    }
    if (client->reads_again) {
        if (client->key_may_be_absent) {
            client->first_attempt = client->attempt + 1;
        }
        client->give_up_at_us = SIM_NEVER;
        clients__wait_begins(clients, client, now_us);
        clients__pause_before(clients, client,
                              clients__next_node(clients, client->node), now_us,
                              action);
        return;
    }
    clients->counters.scripted_answered++;
    clients__conclude(clients, clients__number_of(clients, client), reply,
                      now_us, action);
    clients__finish(clients, client, action);
}
