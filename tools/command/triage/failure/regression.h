/* Decides whether a shrunk scenario that passes has met the situation of its
 * failure. One that depends on the nodes' random numbers misses it after a
 * harmless change, so its file says how the failing run began ("needs_timing").
 *
 * A fix may change a run from the first step that broke a rule, so no later
 * step is compared. If that step is not known, only the steps up to the first
 * message are. They can show a miss, but cannot rule one out. */
#ifndef TOOLS_REGRESSION_H
#define TOOLS_REGRESSION_H

#include "sim/base/remarks.h"
#include "sim/engine/random/recording.h"
#include "tools/command/triage/failure/root_cause.h"
#include "tools/command/workers/runner/runner.h"

struct cJSON;

/* Returns the value of "needs_timing" for a failing run, to be freed. */
struct cJSON *regression_timing(const struct sim_recording *recording,
                                const struct root_cause *root_cause);

/* Adds the remark "missed" or "unconfirmed" if the scenario is a shrunk one,
 * and its run has passed without showing a fix. It may repeat the run. */
void regression_remark(const struct sim_scenario *scenario,
                       const struct runner_options *options,
                       const struct sim_run_result *result,
                       struct sim_remarks *remarks);

/* Returns that remark, or NULL. */
const struct sim_remark *regression_doubt(const struct sim_remarks *remarks);

#endif
