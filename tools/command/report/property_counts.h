/* How often each checked property of Raft was evaluated, in one run or several.
 * A run's line of JSON and a test's report have these counts in this form:
 *
 *   "properties": [{"name": "election_safety", "evaluated": 90, "compared": 2}]
 */
#ifndef TOOLS_PROPERTY_COUNTS_H
#define TOOLS_PROPERTY_COUNTS_H

#include <stdint.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "tools/command/cli/json_tree.h"

/* The column of a table that holds sim_property_heading(). */
#define PROPERTY_HEADING_WIDTH 31

/* Both masks have a bit for each enum sim_property. */
struct property_counts {
    uint64_t evaluated[SIM_PROPERTY_COUNT]; /* How often, by property. */
    uint64_t compared[SIM_PROPERTY_COUNT];  /* See sim_checker_compared(). */
    uint32_t listed; /* Mask of the properties in the runs' reports. */
    uint32_t partly; /* Mask of those that only partly test the node's code. */
};

/* Returns the bit of an enum sim_property in those masks. */
static inline uint32_t property_bit(uint32_t property)
{
    return UINT32_C(1) << property;
}

/* Returns a count with what it is of, such as "1,200 entries". */
struct sim_phrase property_compared(uint32_t property, uint64_t count);

/* Does that for `counts`. A report of release 1.2.0 has only evaluations. */
struct sim_phrase property_counts_describe(const struct property_counts *counts,
                                           uint32_t property);

void property_counts_add(struct property_counts *sum,
                         const struct property_counts *more);

/* Writes the member "properties" of the open object. */
void property_counts_put(struct sim_json_writer *json,
                         const struct property_counts *counts);

/* Reads that member, without unknown names. Without it, the result is zero. */
struct property_counts property_counts_read(const cJSON *object);

#endif
