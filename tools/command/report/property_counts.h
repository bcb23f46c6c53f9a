/* How often each checked property of Raft was evaluated, in one run or several.
 * A run's line of JSON and a test's report have these counts in this form:
 *
 *   "properties": [{"name": "exactly_once", "evaluated": 12, "partly": true}]
 */
#ifndef TOOLS_PROPERTY_COUNTS_H
#define TOOLS_PROPERTY_COUNTS_H

#include <stdint.h>

#include "sim/base/json_write.h"
#include "sim/check/checker.h"
#include "tools/command/cli/json_tree.h"

/* Both masks have a bit for each enum sim_property. */
struct property_counts {
    uint64_t evaluated[SIM_MAX_PROPERTIES]; /* How often, by property. */
    uint32_t listed; /* Mask of the properties in the runs' reports. */
    uint32_t partly; /* Mask of those that only partly test the node's code. */
};

/* Returns the bit of an enum sim_property in those masks. */
static inline uint32_t property_bit(uint32_t property)
{
    return UINT32_C(1) << property;
}

void property_counts_add(struct property_counts *sum,
                         const struct property_counts *more);

/* Writes the member "properties" of the open object. */
void property_counts_put(struct sim_json_writer *json,
                         const struct property_counts *counts);

/* Reads that member, without unknown names. Without it, the result is zero. */
struct property_counts property_counts_read(const cJSON *object);

#endif
