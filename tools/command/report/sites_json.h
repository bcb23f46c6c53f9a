/* The member "sites" of a worker's report: the steps and messages of an episode
 * at which a single fault can strike. */
#ifndef TOOLS_SITES_JSON_H
#define TOOLS_SITES_JSON_H

#include <cjson/cJSON.h>

#include "sim/base/json_write.h"
#include "sim/engine/world/sites.h"

/* Writes the member, unless `sites` is NULL. */
void sites_json_put(struct sim_json_writer *json,
                    const struct sim_sites *sites);

/* Returns the sites of a report, without their times. The caller frees their
 * `items`. */
struct sim_sites sites_json_read(const cJSON *report);

#endif
