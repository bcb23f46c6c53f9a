/* Finds the features of Raft that a scenario needs, such as snapshots. A node
 * that lacks some may still run the scenario, and the report says which it
 * lacked. */
#ifndef SIM_ASKS_H
#define SIM_ASKS_H

#include "sim/scenario/parsed.h"

/* Returns the SIM_FEATURE_… bits that the scenario requires: for its initial
 * members, its expectations, Raft options that it sets, or the steps of its
 * fault script that are not "optional". */
uint32_t sim_scenario_asks(const struct sim_scenario *scenario);

/* Returns the features that the scenario uses but can run without: Raft options
 * that are on by default, and those that its random faults use. */
uint32_t sim_scenario_uses(const struct sim_scenario *scenario);

/* Features of a node that runs as a child process and stores its own data. */
enum {
    SIM_FEATURE_INITIAL_LOGS = 1 << 30, /* it can start with a given log */
    SIM_FEATURE_LOST_WRITES = 1 << 29,  /* its disk can lose durable writes */
    SIM_FEATURE_FILES = 1 << 28,        /* it stores data in files */
    SIM_FEATURE_SERVICE = 1 << 27,      /* it answers clients' writes itself */
    SIM_FEATURE_CORRUPTION = 1 << 26,   /* the action "corrupt" works on it */
};

/* Returns SIM_FEATURE_CORRUPTION or SIM_FEATURE_LOST_WRITES if the action
 * damages or loses a node's durable disk records, and else 0. */
uint32_t sim_action_needs_records(const struct sim_action *action);

/* Returns the features that the scenario requires and nodes of `type` lack. */
uint32_t sim_scenario_lacks(const struct sim_scenario *scenario,
                            const struct sim_node_type *type);

/* Returns the name of one SIM_FEATURE_…, such as "pre_vote", or NULL. */
const char *sim_feature_name(uint32_t feature);

#endif
