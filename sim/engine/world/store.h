/* The simulated key-value storage of a node that runs as a child process, with
 * the changes that are not durable yet. They become durable in their order. */
#ifndef SIM_STORE_H
#define SIM_STORE_H

#include "sim/engine/node/program.h"
#include "sim/engine/random/prng.h"
#include "sim/scenario/parsed.h"

struct sim_store;

struct sim_store *sim_store_new(void);
void sim_store_free(struct sim_store *store); /* may be NULL */

/* Queues copies of the changes. A nonzero `changes->sync` numbers a request to
 * sync, which covers these changes and all earlier ones. */
void sim_store_change(struct sim_store *store,
                      const struct sim_data_changes *changes);

/* Completes the sync requests up to number `sync`; UINT64_MAX: all changes. */
void sim_store_sync(struct sim_store *store, uint64_t sync);

/* Simulates a crash: of the changes that are not durable, none, all or a prefix
 * drawn from `prng` survive, as `unfinished` says. */
void sim_store_crash(struct sim_store *store, enum sim_unfinished unfinished,
                     struct sim_prng *prng);

/* Returns how many bytes the store has copied so far, as a measure of cost. */
uint64_t sim_store_bytes_moved(const struct sim_store *store);

/* Returns the `*count` durable items in key order, valid until a change. */
const struct sim_data *sim_store_read(const struct sim_store *store,
                                      size_t *count);

#endif
