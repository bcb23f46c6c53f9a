/* Finds the request that one node of a recorded run repeats to another without
 * achieving its purpose. Baselines identify a stall by it, so the choice must
 * not change. */
#ifndef SIM_STALL_EXCHANGE_H
#define SIM_STALL_EXCHANGE_H

#include "sim/explain/stall/stall.h"

/* Fewer messages may be one request and its duplicates. */
#define SIM_FEWEST_REPETITIONS 4u

struct sim_exchange {
    const struct rec_message
        *last;      /* The latest request; NULL: none repeats. */
    uint64_t count; /* The requests that arrived. */
    uint64_t same;  /* The latest of them in a row with the same log index. */
    uint64_t accepted, declined;         /* The answers yes and no. */
    const struct rec_message *latest[2]; /* The latest answer no, and yes. */
    /* It is a snapshot, and its receiver has neither committed nor stored the
     * entry at which that ends. */
    bool is_snapshot_needed;
    /* It has entries that the receiver has, and has accepted before. */
    bool is_acknowledged;
};

/* Returns the exchange of a stall. Other symptoms have none. */
struct sim_exchange sim_exchange_find(const struct sim_recorder *rec,
                                      const struct sim_symptom *symptom);

#endif
