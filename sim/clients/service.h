/* Clients of nodes that have a service of their own. clients.h says how they
 * behave. */
#ifndef SIM_CLIENTS_SERVICE_H
#define SIM_CLIENTS_SERVICE_H

#include "sim/clients/clients.h"

/* Sends all writes to the service, and with `reads` all reads, too. Call it
 * before the clients start. */
void sim_clients_use_service(struct sim_clients *clients, bool reads);

#endif
