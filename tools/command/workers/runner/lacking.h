/* Lists the keys of a scenario that do not have their effect on a type of node,
 * because it lacks a feature. A key is also listed if it has that value only by
 * default, so the caller has to look whether the scenario's text states it. */
#ifndef TOOLS_RUNNER_LACKING_H
#define TOOLS_RUNNER_LACKING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/base/text.h"
#include "sim/node.h"
#include "sim/scenario/parsed.h"

/* What follows from a node's traits, and has no SIM_FEATURE_... to declare. */
enum {
    ABILITY_APPENDS = 1,
    ABILITY_DELETES = 2,
    ABILITY_COMPARE_AND_SET = 4,
    ABILITY_LEARNERS = 8,
    ABILITY_INITIAL_MEMBERS = 16,
    ABILITY_CORRUPT_MESSAGES = 32,
    ABILITY_LATE_TIMERS = 64,
    ABILITY_LATE_SNAPSHOTS = 128,
};

struct lacking_key {
    struct sim_phrase pointer; /* "/raft/lease_reads", "/faults/2/add" */
    uint32_t features;         /* A sum of SIM_FEATURE_... */
    uint32_t abilities;        /* A sum of ABILITY_... */
    bool is_essential; /* Its step or nemesis is not valid without the key. */
};

struct lacking_keys {
    struct lacking_key *items; /* The caller frees them. */
    size_t count, capacity;
};

/* Returns those keys, the items of each list in their order. Steps that are
 * "optional" and nemeses that the seed has left out have none. */
struct lacking_keys lacking_keys_of(const struct sim_scenario *scenario,
                                    const struct sim_node_type *type);

/* Returns the name of one ABILITY_..., such as "deletes", or NULL. */
const char *ability_name(uint32_t ability);

/* Returns the declared features, and those that the simulator provides. */
uint32_t features_with_provided(const struct sim_node_type *type);

#endif
