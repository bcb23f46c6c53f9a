/* Adapts a scenario to a Raft that it was not written for. No value changes its
 * position in the JSON, so a seed makes the same random choices as before. */
#ifndef TOOLS_ADAPT_H
#define TOOLS_ADAPT_H

#include <cjson/cJSON.h>

#include "sim/node.h"

#include "tools/command/host/program/program.h"

/* Returns the scenario format's default for the minimum election timeout. */
uint64_t adapt_usual_timeout_us(void);

/* Scales all times of a valid scenario, defaults included, so that the default
 * election timeout becomes `timeout_us`. Rates and bandwidths are divided. The
 * scaled defaults replace any timeouts that the scenario sets, because the
 * nodes are assumed to have no others, and the checks rely on them. */
void adapt_scale(cJSON *scenario, uint64_t timeout_us);

/* Scales the times of a valid scenario's faults and nemeses, and its duration.
 * The nodes keep their timeouts. */
void adapt_retime_faults(cJSON *scenario, uint32_t percent);

/* Makes a valid scenario expect only what every correct Raft achieves, whatever
 * its speed and features. Removes what nodes of this type cannot work with:
 * reordered messages, clock drift or narrow links. */
void adapt_make_portable(cJSON *scenario, const struct sim_node_type *type);

/* Caps the scenario's cluster sizes and load at the limits that a program (a
 * node that runs as a child process) declares. It is idempotent. */
void adapt_to_limits(cJSON *scenario, struct program_limits limits);

/* Makes a valid scenario ask that clients are served, but not how quickly. It
 * lowers the load to a program's limits. */
void adapt_to_any_pace(cJSON *scenario, const struct sim_node_type *type);

/* Makes a valid scenario portable, and lets it expect nothing but safety. */
void adapt_to_safety(cJSON *scenario, const struct sim_node_type *type);

#endif
