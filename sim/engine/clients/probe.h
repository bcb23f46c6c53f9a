/* Requests that the probe sends to a chosen node. The probe is the
 * simulator's own client, which tests for progress. */
#ifndef SIM_CLIENTS_PROBE_H
#define SIM_CLIENTS_PROBE_H

#include <stdint.h>

#include "sim/engine/clients/clients.h"

/* The probe's wait before it asks another server. Late answers still count. */
#define SIM_PROBE_TIMEOUT_US UINT64_C(500000)

/* Sends the probe's request to `node`; `action` gets what the caller has to do.
 * From now on the probe never times out, and any answer ends a request. */
void sim_clients_probe_once(struct sim_clients *clients, uint64_t now_us,
                            enum sim_probe_request request, uint32_t node,
                            struct sim_client_action *action);

/* Returns whether the last request of sim_clients_probe_once() was refused. */
bool sim_clients_probe_was_refused(const struct sim_clients *clients);

/* If the probe has no answer yet, it asks `node` at once.
 * `action` gets what the caller has to do. */
void sim_clients_probe_redirect(struct sim_clients *clients, uint64_t now_us,
                                uint32_t node,
                                struct sim_client_action *action);

#endif
