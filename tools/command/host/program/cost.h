/* Where the time of a program's runs goes, by the kinds of their steps. Times
 * are by the wall clock, so nothing in a verdict may depend on them. */
#ifndef TOOLS_PROGRAM_COST_H
#define TOOLS_PROGRAM_COST_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/base/json_write.h"
#include "sim/node.h"
#include "tools/command/cli/json_tree.h"

/* A step through a kit takes a small part of this, unless the Raft computes. */
#define PROGRAM_LONG_STEP_US 2000u

/* A step has the first of these kinds that fits it. */
enum program_cost_kind {
    PROGRAM_COST_STARTS,
    PROGRAM_COST_POLLS,      /* A timer at which nothing is sent or stored. */
    PROGRAM_COST_LONG_STEPS, /* It takes over PROGRAM_LONG_STEP_US. */
    PROGRAM_COST_MESSAGES,   /* All others, also those of requests and disks. */
    PROGRAM_COST_KINDS,
};

/* All zero is no cost. */
struct program_cost {
    uint64_t us[PROGRAM_COST_KINDS], steps[PROGRAM_COST_KINDS];
    char polls_at[128]; /* Such as "raft.py:12", if a kit has named a line. */
};

/* Counts a step. `is_idle` says that it has sent and stored nothing. */
void program_cost_count(struct program_cost *cost, enum sim_input_kind input,
                        bool is_idle, uint64_t us);

void program_cost_add(struct program_cost *cost,
                      const struct program_cost *more);

/* Returns the cost since the last call, or none if `type` is not a program. */
struct program_cost program_take_cost(const struct sim_node_type *type);

/* Write and read the member "cost" of a report. It is left out if it is zero.
 */
void program_cost_put(struct sim_json_writer *json,
                      const struct program_cost *cost);
struct program_cost program_cost_read(const cJSON *report);

#endif
