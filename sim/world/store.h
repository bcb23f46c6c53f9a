/* The data that a program keeps on its disk: bytes by key, and the changes that
 * are not durable yet. Changes become durable in their order. */
#ifndef SIM_STORE_H
#define SIM_STORE_H

#include "sim/node/program.h"
#include "sim/random/prng.h"
#include "sim/scenario/scenario.h"

struct sim_store;

struct sim_store *sim_store_new(void);
void sim_store_free(struct sim_store *store); /* may be NULL */

/* Copies the changes. Their sync covers them and all before them. */
void sim_store_change(struct sim_store *store,
                      const struct sim_data_changes *changes);

/* Makes durable what this sync covers; UINT64_MAX covers everything. */
void sim_store_sync(struct sim_store *store, uint64_t sync);

/* Keeps none, all or a prefix of the changes that are not durable. */
void sim_store_crash(struct sim_store *store, enum sim_unfinished unfinished,
                     struct sim_prng *prng);

/* Returns how many bytes it has copied so far, which is what it costs. */
uint64_t sim_store_bytes_moved(const struct sim_store *store);

/* Returns what is durable, sorted by key; it is valid until that changes. */
const struct sim_data *sim_store_read(const struct sim_store *store,
                                      size_t *count);

#endif
