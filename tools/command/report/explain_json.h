/* Writes the result of `raftsim explain`, why a run failed, as JSON. */
#ifndef TOOLS_EXPLAIN_JSON_H
#define TOOLS_EXPLAIN_JSON_H

#include "sim/base/json_write.h"
#include "sim/explain/why/why.h"
#include "tools/command/triage/failure/inevitability.h"

/* Writes the members that 'raftsim help explain' lists into the open object.
 * `path` is the scenario or saved failure, as typed. These may be NULL:
 * `narrative`, the events that led to the failure; `remarks`, on what was not
 * tested; `inevitability`, the event from which the failure was certain;
 * `repeat`, the command that repeats the run. */
void explain_put_members(struct sim_json_writer *json, const char *path,
                         const struct runner_outcome *outcome,
                         const struct sim_why_story *narrative,
                         const struct sim_remarks *remarks,
                         const struct inevitability *inevitability,
                         const char *repeat);

#endif
