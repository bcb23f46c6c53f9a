/* Clients of nodes that answer reads and writes with a key-value service of
 * their own, and not with the simulator's. clients.h says how they behave. */
#ifndef SIM_CLIENTS_SERVICE_H
#define SIM_CLIENTS_SERVICE_H

#include "sim/clients/clients.h"

/* Sends all writes to the service, and with `reads` all reads, too. Call it
 * before the clients start. */
void sim_clients_use_service(struct sim_clients *clients, bool reads);

/* Lets the service's reads return old values. The last reads ask again until
 * they get a new one, for `timeout_us`. Call it before the clients start. */
void sim_clients_allow_stale_reads(struct sim_clients *clients,
                                   uint64_t timeout_us);

/* Says what else a service that reads can do, and lets the `lasting` shares
 * take effect. Call it after the two above, and before the clients start. */
void sim_clients_offer(struct sim_clients *clients,
                       const struct sim_lasting *lasting, bool appends,
                       bool deletes);

/* Stops the workload after this number of responses. 0 means never. */
void sim_clients_stop_after(struct sim_clients *clients, uint64_t answers);

/* Does what sim_clients_order() does, and makes a write in this `way`. */
void sim_clients_submit(struct sim_clients *clients, uint64_t now_us,
                        const struct sim_client_order *request,
                        enum sim_write_way way,
                        struct sim_client_action *action);

/* Returns whether clients may write what only the last reads will look at. */
bool sim_clients_leave_lasting_state(const struct sim_clients *clients);

/* Puts a service's answer into the history, and does not tell the client. This
 * is for an answer that is lost on its way: sim_clients_answer() does the same
 * for one that arrives. Any other answer has no effect. */
void sim_clients_note_response(struct sim_clients *clients,
                               const struct sim_reply *reply, uint64_t now_us,
                               struct sim_client_action *action);

/* Carries out `request` for the first key after number `*key` that has had a
 * write answered with OK, or a delete, or whose only write was refused late.
 * Sets `*key` to it, or returns false if there is none, or if waiting for a
 * stale read has already been in vain. The client gives up on a key that may
 * have no value, as one of the workload does. */
bool sim_clients_read_next(struct sim_clients *clients, uint64_t now_us,
                           struct sim_client_order request, uint64_t *key,
                           struct sim_client_action *action);

/* Stops the workload, and does the same with the client of the last reads. */
bool sim_clients_read_back(struct sim_clients *clients, uint64_t now_us,
                           uint64_t *key, struct sim_client_action *action);

/* Returns whether the client will give up by itself if it gets no answer. */
bool sim_clients_may_fail(const struct sim_clients *clients, uint32_t client);

/* Returns whether the client has nothing more to do. */
bool sim_clients_is_done(const struct sim_clients *clients, uint32_t client);

#endif
