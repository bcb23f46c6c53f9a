/* Lays out the state of all nodes at one moment, with their logs below each
 * other as in Figure 7 of the Raft paper. */
#ifndef TOOLS_EXPLAIN_STATE_H
#define TOOLS_EXPLAIN_STATE_H

#include "sim/base/text.h"
#include "sim/record/recorder.h"

/* Appends the table of the state after `record`, and notes on it. Without
 * `all`, it leaves out the beginning of logs that have many terms. */
void explain_add_state(struct sim_text *text, const struct sim_recorder *rec,
                       uint32_t record, bool all);

#endif
