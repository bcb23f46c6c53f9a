/* Finds in a recorded run where a leader began to ignore rejections. After a
 * follower rejects its entries, a leader has to send earlier ones. The check of
 * this fails only after a long wait; this module finds the first occasion. */
#ifndef SIM_STALL_REJECTIONS_H
#define SIM_STALL_REJECTIONS_H

#include "sim/explain/record/queries.h"

#define SIM_RULE_OF_REJECTIONS "sends_what_is_missing" /* that check's name */

/* Returns the number of the first step in which a leader got a rejection of its
 * latest request and did not go further back. Returns 0 unless leaders have
 * repeated several rejected requests in the run. */
uint64_t sim_stall_first_ignored_rejection(const struct sim_recorder *rec);

#endif
