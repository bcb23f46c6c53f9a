/* Lays out the state of all nodes at one moment, with their logs below each
 * other as in Figure 7 of the Raft paper. */
#ifndef SIM_EXPLAIN_STATE_TABLE_H
#define SIM_EXPLAIN_STATE_TABLE_H

#include "sim/base/text.h"
#include "sim/explain/record/recorder.h"

/* A node that is down has the term, the vote and the log of its disk. If it
 * manages its own files, it has what was last in its memory. */
struct sim_why_node {
    bool is_up;
    struct sim_view view;
    sim_tip log; /* SIM_NO_TIP if it has never started. */
    /* Those that it counts by. NULL if it is down, or they cannot be read. */
    const struct sim_configuration *members;
    uint64_t change_index; /* The last change of the members in its log. */
};

/* Returns the node's state after `record`. */
struct sim_why_node sim_why_node_at(const struct sim_recorder *rec,
                                    uint32_t node, uint32_t record);

/* Appends the table of the state after `record`, and notes on it. These
 * include the members that each node uses, if they differ. Without `all`, it
 * leaves out the beginning of logs that have many terms. */
void sim_why_add_state_table(struct sim_text *text,
                             const struct sim_recorder *rec, uint32_t record,
                             bool all);

#endif
