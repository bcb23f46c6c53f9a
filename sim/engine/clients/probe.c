#include <assert.h>

#include "sim/checks/model/kv.h"
#include "sim/engine/clients/internal.h"
#include "sim/engine/clients/probe.h"

static struct client *probe_of(const struct sim_clients *clients)
{
    return &clients->items[clients->workload.clients];
}

/* Begins a request at `node`, or at the usual node for SIM_NONE. */
static void ask(struct sim_clients *clients, uint64_t now_us,
                enum sim_probe_request request, uint32_t node,
                struct sim_client_action *action)
{
    static const enum sim_operation operations[] = {
        [SIM_PROBE_WRITE] = SIM_OPERATION_SET,
        [SIM_PROBE_READ_LOG] = SIM_OPERATION_READ_LOG,
        [SIM_PROBE_READ] = SIM_OPERATION_READ,
        [SIM_PROBE_READ_LEASE] = SIM_OPERATION_READ_LEASE,
    };
    assert(request < SIM_PROBE_REQUEST_COUNT);
    uint32_t number = clients->workload.clients;
    clients__no_action(clients, number, action);
    if (request == SIM_PROBE_SESSION) {
        probe_of(clients)->request_kind = SIM_REQUEST_SESSION;
    } else {
        clients__begin(clients, number, now_us, operations[request],
                       SIM_PROBE_KEY, "");
    }
    if (node != SIM_NONE) {
        probe_of(clients)->node = node;
    }
    clients__ask_first(clients, probe_of(clients), now_us, action);
}

void sim_clients_probe_ask(struct sim_clients *clients, uint64_t now_us,
                           enum sim_probe_request request,
                           struct sim_client_action *action)
{
    ask(clients, now_us, request, SIM_NONE, action);
}

void sim_clients_probe_once(struct sim_clients *clients, uint64_t now_us,
                            enum sim_probe_request request, uint32_t node,
                            struct sim_client_action *action)
{
    probe_of(clients)->asks_once = true;
    probe_of(clients)->was_refused = false;
    ask(clients, now_us, request, node, action);
}

void sim_clients_probe_redirect(struct sim_clients *clients, uint64_t now_us,
                                uint32_t node, struct sim_client_action *action)
{
    struct client *probe = probe_of(clients);
    clients__no_action(clients, clients->workload.clients, action);
    if (clients__is_open(probe)) {
        probe->node = node;
        probe->hinted = false;
        clients__ask_again(clients, probe, now_us, action);
    }
}

bool sim_clients_probe_was_refused(const struct sim_clients *clients)
{
    return probe_of(clients)->was_refused;
}

bool sim_clients_probe_has_session(const struct sim_clients *clients)
{
    return probe_of(clients)->session != 0;
}

const char *sim_probe_request_name(enum sim_probe_request request)
{
    static const char *const names[] = {
        [SIM_PROBE_SESSION] = "to open a session",
        [SIM_PROBE_WRITE] = "to write",
        [SIM_PROBE_READ_LOG] = "to read through the log",
        [SIM_PROBE_READ] = "to read",
        [SIM_PROBE_READ_LEASE] = "to read by lease",
    };
    assert(request < SIM_PROBE_REQUEST_COUNT);
    return names[request];
}

void sim_clients_fall_silent(struct sim_clients *clients)
{
    for (uint32_t i = 0; i < clients->count; i++) {
        struct client *client = &clients->items[i];
        if (client->kind != CLIENT_PROBE) {
            client->phase = CLIENT_FINISHED;
            client->wake_at_us = SIM_NEVER;
        }
    }
    clients->outstanding = 0;
}
