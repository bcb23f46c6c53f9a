/* Names the optional features of a Raft, such as snapshots, in reports. A set
 * of them is a sum of SIM_FEATURE_... */
#ifndef TOOLS_FEATURES_H
#define TOOLS_FEATURES_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"

/* Write and read them as a list in JSON. Unknown names are left out. */
void features_put(struct sim_json_writer *json, const char *key,
                  uint32_t features);
uint32_t features_read(const cJSON *list);

/* Returns the keyword by which a node declares one feature, or NULL if there is
 * no such feature. It is the name in JSON, except for "joint". */
const char *features_keyword(uint32_t feature);

/* Appends "members, transfer". */
void features_add(struct sim_text *text, uint32_t features);

#endif
