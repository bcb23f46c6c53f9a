/* Lays out the state of all nodes at one moment, with their logs below each
 * other as in Figure 7 of the Raft paper. */
#ifndef SIM_EXPLAIN_STATE_TABLE_H
#define SIM_EXPLAIN_STATE_TABLE_H

#include "sim/base/text.h"
#include "sim/record/recorder.h"

/* Appends the table of the state after `record`, and notes on it. These
 * include the members that each node uses, if they differ. Without `all`, it
 * leaves out the beginning of logs that have many terms. */
void sim_why_add_state_table(struct sim_text *text,
                             const struct sim_recorder *rec, uint32_t record,
                             bool all);

#endif
