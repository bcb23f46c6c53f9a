/* Answers questions about a node's whole past without a walk through it. Rules
 * are checked at every step, so such a walk would make their cost quadratic.
 *
 * A question is a function of one record. The first call applies it to all
 * records in their order, and keeps where its answer changes. Later calls only
 * bisect that list. So the function has to depend on nothing but its record and
 * the past.
 *
 * `record` may be any number, and REC_NONE stands for the end of the run. The
 * `node` SIM_NONE stands for all nodes together. */
#ifndef SIM_RECORD_INDEX_H
#define SIM_RECORD_INDEX_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/explain/record/recorder.h"

/* One START, CRASH or STEP, as a question sees it. */
struct rec_visit {
    const struct sim_recorder *rec;
    uint32_t record;
    const struct rec_record *r;
    uint32_t subject; /* The caller's parameter, such as another node. */
    uint64_t so_far;  /* A fold's value before the record; at first 0. */
};

/* A mark selects records, and a fold returns its value after each. */
typedef bool rec_mark(const struct rec_visit *visit);
typedef uint64_t rec_fold(const struct rec_visit *visit);

struct rec_indexes *sim_rec_indexes_new(void);
void sim_rec_indexes_free(struct rec_indexes *indexes);

/* Returns the node's last record, not after `record`, that has the mark; or
 * REC_NONE. */
uint32_t sim_rec_last(const struct sim_recorder *rec, uint32_t node,
                      uint32_t record, rec_mark *mark, uint32_t subject);

/* Returns the node's last START or DURABLE, not after `record`; or REC_NONE. */
uint32_t sim_rec_last_disk(const struct sim_recorder *rec, uint32_t node,
                           uint32_t record);

/* Returns the fold's value after the node's records up to `record`. */
uint64_t sim_rec_fold(const struct sim_recorder *rec, uint32_t node,
                      uint32_t record, rec_fold *fold, uint32_t subject);

/* Returns the node's first record after which a fold that never falls has
 * reached `value`, or REC_NONE. For the value 0, it returns 0. */
uint32_t sim_rec_first_reaching(const struct sim_recorder *rec, uint32_t node,
                                rec_fold *fold, uint64_t value);

#endif
