/* The result of a run as JSON: the parts that all commands share. The names of
 * the fields are released: they stay. */
#ifndef TOOLS_RESULT_JSON_H
#define TOOLS_RESULT_JSON_H

#include "sim/base/json_write.h"
#include "tools/command/runner/runner.h"

/* Returns a literal for how the run ended: "as_expected", "contract" ... */
const char *result_json_verdict(const struct sim_result *result);

/* Writes what was violated, when and by which nodes, or null. `name` is as for
 * all of the writer's functions. */
void result_json_put_violation(struct sim_json_writer *json, const char *name,
                               const struct sim_result *result);

/* Writes a list of the expectations that the run missed. */
void result_json_put_unmet(struct sim_json_writer *json, const char *name,
                           const struct runner_outcome *outcome);

/* Writes a list of what tested nothing. */
void result_json_put_remarks(struct sim_json_writer *json, const char *name,
                             const struct sim_remarks *remarks);

#endif
