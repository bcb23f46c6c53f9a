/* Measures how fast the disks of a recorded run worked. */
#ifndef SIM_STALL_WRITE_TIME_H
#define SIM_STALL_WRITE_TIME_H

#include "sim/explain/record/queries.h"

/* Returns how long these nodes took on average to store an entry, from when it
 * was in their logs, or 0 if they stored none. */
uint64_t sim_stall_write_us(const struct sim_recorder *rec,
                            const struct sim_set *nodes,
                            struct sim_interval time);

#endif
