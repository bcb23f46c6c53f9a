/* Parts of the report of a run, for cJSON. The field names are released: they
 * stay. */
#ifndef TOOLS_REPORT_JSON_H
#define TOOLS_REPORT_JSON_H

#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdio.h>

#include "tools/run/runner.h"

/* cJSON holds numbers as doubles, which would change large ones: they are put
 * in as text. */
static inline void add_number(cJSON *object, const char *name, uint64_t number)
{
    char digits[32];
    snprintf(digits, sizeof digits, "%" PRIu64, number);
    cJSON_AddRawToObject(object, name, digits);
}

/* A story as a list of its lines. */
void report_json_add_lines(cJSON *object, const char *name, const char *story);

/* "latencies", "latencies_by_node" of nodes 1 to `nodes`, "longest_wait", and
 * "overloaded_waits" with "backlog". */
void report_json_add_waits(cJSON *object, const struct sim_result *result,
                           uint32_t nodes);

#endif
