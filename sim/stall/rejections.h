/* A leader has to go further back after each rejection of its entries. The rule
 * about that is broken only once a follower has waited for long, but a stall
 * has its origin in the first rejection that the leader ignored. */
#ifndef SIM_STALL_REJECTIONS_H
#define SIM_STALL_REJECTIONS_H

#include "sim/record/queries.h"

#define SIM_RULE_OF_REJECTIONS "sends_what_is_missing" /* that rule's name */

/* Returns the first step in which a leader got a rejection of its latest
 * request and did not go further back, or 0 unless leaders have repeated
 * several rejected requests in the run. */
uint64_t sim_stall_first_ignored_rejection(const struct sim_recorder *rec);

#endif
