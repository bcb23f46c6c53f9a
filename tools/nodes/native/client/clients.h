/* The clients of the server under test: threads in the server's own process
 * that send it raftsim's writes and reads, as its JSON settings describe. If
 * "client.pipelines" is set there, about every second request follows another
 * on its connection without waiting for the reply.
 *
 * A reply that fits no pattern leaves the outcome unknown, and goes to raftsim
 * with the patterns. raftsim also decides what the values in a reply mean. */
#ifndef NATIVE_CLIENTS_H
#define NATIVE_CLIENTS_H

#include "sim/node.h"
#include "tools/nodes/native/common/input.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/common/templates.h"

/* Returns the port at which the node serves clients. */
uint16_t clients_port_of(uint32_t node);

/* Begins a request; `id` labels its result, or is 0 if it only proposes a Raft
 * command. `digits` is the value of a write or an append in hex, or NULL. */
void clients_call(int64_t id, enum sim_server_call call, const char *key,
                  const char *digits);

/* Begins the request in an input from raftsim if its `kind` is "write", "read",
 * "append" or "delete". Otherwise returns false. */
bool clients_take_input(const cJSON *input, const char *kind);

/* Adds the finished requests' results to the next reply to raftsim. */
void clients_report(void);

/* Sends the request template `form` to node `to`, waits, and adds the reply or
 * an error to `reply`. `admin_values` is NULL unless the request is from the
 * "admin" settings (member changes, leadership transfers). It then has the
 * template's {node} (the member concerned) and {found} (text from an earlier
 * lookup), and enables {id} (a unique number) and the "refused" patterns. */
enum sim_outcome clients_ask(uint32_t to, const struct sim_server_request *form,
                             const struct placeholders *admin_values,
                             struct sim_text *reply);

#endif
