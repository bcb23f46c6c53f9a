/* Requests of the probe that nothing pushes: to one node, and without a retry.
 */
#ifndef SIM_CLIENTS_PROBE_H
#define SIM_CLIENTS_PROBE_H

#include "sim/clients/clients.h"

/* As sim_clients_probe_ask(). From now on the probe waits for ever, and is done
 * with any answer. */
void sim_clients_probe_once(struct sim_clients *clients, uint64_t now_us,
                            enum sim_probe_request request, uint32_t node,
                            struct sim_client_action *action);

/* Whether that answer was a refusal. */
bool sim_clients_probe_was_refused(const struct sim_clients *clients);

#endif
