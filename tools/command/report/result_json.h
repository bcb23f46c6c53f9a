/* Writes the parts of a run's result in JSON that all commands share. The keys
 * are released, and must not change. `name` is the key of the new member. */
#ifndef TOOLS_RESULT_JSON_H
#define TOOLS_RESULT_JSON_H

#include "sim/base/json_write.h"
#include "tools/command/workers/runner/runner.h"

/* Returns how the run ended: "as_expected", "unexpected", "interrupted",
 * "step_limit", "time_limit", or "contract" (a breach of sim/node.h). */
const char *result_json_verdict(const struct sim_run_result *result);

/* Writes which property was violated, when and by which nodes, or null. */
void result_json_put_violation(struct sim_json_writer *json, const char *name,
                               const struct sim_run_result *result);

/* Writes a list of the expectations that the run missed. */
void result_json_put_unmet(struct sim_json_writer *json, const char *name,
                           const struct runner_outcome *outcome);

/* Writes a list of the remarks: parts of the scenario that tested nothing. */
void result_json_put_remarks(struct sim_json_writer *json, const char *name,
                             const struct sim_remarks *remarks);

#endif
