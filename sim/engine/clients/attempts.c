#include "sim/base/numbers.h"
#include "sim/engine/clients/internal.h"
#include "sim/engine/clients/outcomes.h"

/* After a refusal the client waits this long, twice as long each time, and at
 * most that long: an election takes some hundred milliseconds. */
#define FIRST_PAUSE_US UINT64_C(2000)
#define LONGEST_PAUSE_US UINT64_C(128000)

uint32_t clients__number_of(const struct sim_clients *clients,
                            const struct client *client)
{
    return (uint32_t)(client - clients->items);
}

bool clients__is_open(const struct client *client)
{
    return client->phase == CLIENT_ASKING || client->phase == CLIENT_PAUSING;
}

void clients__enter(struct sim_clients *clients, struct client *client,
                    enum client_phase phase, uint64_t until_us,
                    struct sim_client_action *action)
{
    bool was_open = clients__is_open(client);
    client->phase = phase;
    client->wake_at_us = until_us;
    action->wake_at_us = until_us;
    if (client->kind != CLIENT_PROBE) {
        clients->outstanding += clients__is_open(client);
        clients->outstanding -= was_open;
    }
}

static void ask(struct sim_clients *clients, struct client *client,
                uint64_t now_us, struct sim_client_action *action)
{
    client->attempt++;
    clients__open_call(clients, client, now_us);
    if (client->step > 0 && client->request_kind != SIM_REQUEST_SESSION) {
        clients__script_asked(clients, client);
    }
    client->wait.asked_us = now_us;
    action->send = true;
    action->request = client->request_kind;
    action->node = client->node;
    action->tag =
        (uint64_t)clients__number_of(clients, client) << 32 | client->attempt;
    if (clients->outcomes != NULL && client->kind != CLIENT_PROBE) {
        bool is_read = client->request_kind != SIM_REQUEST_SESSION &&
                       client->recorded.kind == SIM_HISTORY_READ;
        sim_outcomes_add_attempt(
            clients->outcomes,
            (struct sim_attempt){.tag = action->tag,
                                 .node = client->node,
                                 .is_read = is_read,
                                 .is_command =
                                     !is_read || client->request_kind ==
                                                     SIM_REQUEST_COMMAND,
                                 .sent_us = now_us,
                                 .unknown_us = SIM_NEVER});
    }
    switch (client->request_kind) {
    case SIM_REQUEST_SESSION:
        break;
    case SIM_REQUEST_COMMAND:
        action->session = client->session;
        action->sequence = client->sequence;
        action->data = client->data;
        action->size = client->size;
        break;
    case SIM_REQUEST_READ:
    case SIM_REQUEST_READ_LEASE:
        action->data = client->data;
        action->size = client->size;
        break;
    }
    clients__enter(clients, client, CLIENT_ASKING,
                   client->asks_once ? SIM_NEVER
                                     : sim_min(now_us + client->timeout_us,
                                               client->give_up_at_us),
                   action);
}

void clients__ask_first(struct sim_clients *clients, struct client *client,
                        uint64_t now_us, struct sim_client_action *action)
{
    client->since_us = now_us;
    clients__wait_begins(clients, client, now_us);
    client->first_attempt = client->attempt + 1;
    client->pause_us = FIRST_PAUSE_US;
    client->hinted = false;
    ask(clients, client, now_us, action);
}

void clients__ask_again(struct sim_clients *clients, struct client *client,
                        uint64_t now_us, struct sim_client_action *action)
{
    if (client->kind == CLIENT_OF_WORKLOAD &&
        client->request_kind != SIM_REQUEST_SESSION) {
        clients->counters.retries++;
    }
    clients__renew_call(clients, client, now_us, action);
    /* A service may fail every read of a missing key, or every read until its
     * next write, and likewise a delete or an append. The workload has to go on
     * all the same. */
    if (clients->service_reads &&
        (client->kind == CLIENT_OF_WORKLOAD || client->key_may_be_absent) &&
        (client->request_kind == SIM_REQUEST_READ ||
         client->write_way != SIM_WRITE_SET) &&
        client->attempt + 2 - client->first_attempt >= 2 * clients->n_nodes) {
        client->give_up_at_us =
            sim_min(client->give_up_at_us, now_us + client->timeout_us);
    }
    ask(clients, client, now_us, action);
}

uint32_t clients__next_node(const struct sim_clients *clients, uint32_t node)
{
    return node % clients->n_nodes + 1;
}

void clients__pause_before(struct sim_clients *clients, struct client *client,
                           uint32_t node, uint64_t now_us,
                           struct sim_client_action *action)
{
    client->node = node;
    client->hinted = false;
    clients__enter(clients, client, CLIENT_PAUSING,
                   sim_min(now_us + client->pause_us, client->give_up_at_us),
                   action);
    client->pause_us = sim_min(client->pause_us * 2, LONGEST_PAUSE_US);
}

void clients__refused(struct sim_clients *clients, struct client *client,
                      uint32_t leader, uint64_t now_us,
                      struct sim_client_action *action)
{
    bool usable = leader != SIM_NONE && leader <= clients->n_nodes &&
                  leader != client->node;
    if (usable && !client->hinted) {
        client->hinted = true;
        client->node = leader;
        clients__ask_again(clients, client, now_us, action);
    } else {
        uint32_t next = clients__next_node(clients, client->node);
        clients__pause_before(clients, client, usable ? leader : next, now_us,
                              action);
    }
}

void clients__report_end(const struct sim_clients *clients,
                         const struct client *client, uint64_t asked_us)
{
    if (client->kind != CLIENT_PROBE && clients__is_open(client)) {
        const struct sim_request_end end = {
            client->since_us, asked_us,
            client->request_kind == SIM_REQUEST_SESSION, asked_us != SIM_NEVER};
        clients->watcher->note(clients->watcher, &end);
    }
}

void sim_clients_watch_requests(struct sim_clients *clients,
                                struct sim_request_watcher *watcher)
{
    clients->watcher = watcher;
}

void sim_clients_unwatch_requests(struct sim_clients *clients)
{
    for (uint32_t i = 0; i < clients->count; i++) {
        clients__report_end(clients, &clients->items[i], SIM_NEVER);
    }
    clients->watcher = NULL;
}
