/* Clients of nodes that answer reads and writes with a key-value service of
 * their own, and not with the simulator's. The "last reads" read back the
 * written keys after the run. The history records operations for the
 * linearizability check. Each `action` gets what the caller must do next.
 */
#ifndef SIM_CLIENTS_SERVICE_H
#define SIM_CLIENTS_SERVICE_H

#include "sim/engine/clients/clients.h"

/* Sends all writes to the service, and with `reads` all reads, too. Call it
 * before the clients start. */
void sim_clients_use_service(struct sim_clients *clients, bool reads);

/* Lets the service's reads return old values. The last reads retry for
 * `timeout_us` until they get a new one. Call it before the clients start. */
void sim_clients_allow_stale_reads(struct sim_clients *clients,
                                   uint64_t timeout_us);

/* Declares whether the service `appends` and `deletes`. `lasting` has the
 * workload's shares of appends, deletes and sets of a key that is set only
 * once. Call it after the two above, and before the clients start. */
void sim_clients_offer(struct sim_clients *clients,
                       const struct sim_lasting *lasting, bool appends,
                       bool deletes);

/* Stops the workload after this number of responses. 0 means never. */
void sim_clients_stop_after(struct sim_clients *clients, uint64_t answers);

/* Returns whether clients may append, delete, or set a key only once. */
bool sim_clients_leave_lasting_state(const struct sim_clients *clients);

/* Puts a service's answer into the history, and does not tell the client. This
 * is for an answer that is lost on its way: sim_clients_answer() does the same
 * for one that arrives. It ignores a `reply` that is not to an open attempt. */
void sim_clients_note_response(struct sim_clients *clients,
                               const struct sim_reply *reply, uint64_t now_us,
                               struct sim_client_action *action);

/* Starts the read `request` on the first key after number `*key` that had an
 * acknowledged write, a delete, or a single write refused so late that it may
 * be in the log. Sets `*key` (0 at first) to that key. Returns false if there
 * is none, or if a stale read has already timed out. */
bool sim_clients_read_next(struct sim_clients *clients, uint64_t now_us,
                           struct sim_client_order request, uint64_t *key,
                           struct sim_client_action *action);

/* Stops the workload, and starts one of the last reads: it calls
 * sim_clients_read_next() with the simulator's own client and request. */
bool sim_clients_read_back(struct sim_clients *clients, uint64_t now_us,
                           uint64_t *key, struct sim_client_action *action);

/* Returns whether the client reads back a key that may have no value, and so
 * gives up by itself if it gets no answer. */
bool sim_clients_may_fail(const struct sim_clients *clients, uint32_t client);

/* Returns whether the client has nothing more to do. */
bool sim_clients_is_done(const struct sim_clients *clients, uint32_t client);

#endif
