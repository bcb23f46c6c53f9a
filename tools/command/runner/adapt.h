/* These functions adapt a scenario to an implementation that it was not written
 * for. All changes go by the table of keys, and move no value,
 * so a seed draws the same alternatives as before. */
#ifndef TOOLS_ADAPT_H
#define TOOLS_ADAPT_H

#include <cjson/cJSON.h>

#include "sim/node.h"

#include "tools/command/program/program.h"

/* Returns the shortest election timeout of a scenario that names none. */
uint64_t adapt_usual_timeout_us(void);

/* Multiplies all times of a valid scenario, defaults included, so that the
 * usual timeout becomes `timeout_us`. Rates and bandwidths are divided. The
 * usual timeouts replace those that the scenario names, because the nodes are
 * assumed to have no others, and the checks go by them. */
void adapt_scale(cJSON *scenario, uint64_t timeout_us);

/* Reduces a valid scenario to what every correct Raft meets, whatever its speed
 * and its features: properties and promises, in a network that this type can
 * work in. */
void adapt_make_portable(cJSON *scenario, const struct sim_node_type *type);

/* Keeps the scenario's cluster sizes and load within a program's limits. Doing
 * that again changes nothing. */
void adapt_to_limits(cJSON *scenario, struct program_limits limits);

#endif
