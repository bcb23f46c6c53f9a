/* Names the optional features of a Raft, such as snapshots, in reports. A set
 * of them is a sum of SIM_FEATURE_... */
#ifndef TOOLS_FEATURES_H
#define TOOLS_FEATURES_H

#include "sim/base/text.h"
#include "sim/engine/faults/asks.h"
#include "tools/command/workers/runner/other_rafts.h"

/* Returns the keyword by which a node declares one feature, or NULL if there is
 * none. It is the name in JSON, but "joint" for "joint_consensus". */
const char *features_keyword(uint32_t feature);

/* Appends the features' keywords, such as "members, transfer". */
void features_add(struct sim_text *text, uint32_t features);

/* Returns "the scenario needs ...", to be freed. Some need must be unmet. */
char *features_describe_needs(struct unmet_needs needs);

#endif
