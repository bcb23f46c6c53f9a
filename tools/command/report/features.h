/* Names the optional features of a Raft, such as snapshots, in reports. A set
 * of them is a sum of SIM_FEATURE_... */
#ifndef TOOLS_FEATURES_H
#define TOOLS_FEATURES_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/engine/faults/asks.h"
#include "tools/command/workers/runner/other_rafts.h"

/* Returns the name of one bit, or NULL, as sim_feature_name() does. */
typedef const char *bit_name(uint32_t bit);

/* Writes `bits` as the member `key`, a list of names, without unknown ones. */
void bit_names_put(struct sim_json_writer *json, const char *key, uint32_t bits,
                   bit_name *name_of);
/* Returns the bits of such a list. Unknown names are left out. */
uint32_t bit_names_read(const cJSON *list, bit_name *name_of);

/* Returns the keyword by which a node declares one feature, or NULL if there is
 * none. It is the name in JSON, but "joint" for "joint_consensus". */
const char *features_keyword(uint32_t feature);

/* Appends the features' keywords, such as "members, transfer". */
void features_add(struct sim_text *text, uint32_t features);

/* Returns "the scenario needs ...", to be freed. Some need must be unmet. */
char *features_describe_needs(struct unmet_needs needs);

#endif
