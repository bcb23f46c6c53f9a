/* Writes the result of `raftsim explain` as JSON. The playground links this
 * too. */
#ifndef TOOLS_EXPLAIN_JSON_H
#define TOOLS_EXPLAIN_JSON_H

#include "sim/base/json_write.h"
#include "sim/explain/why.h"
#include "tools/command/failure/inevitability.h"

/* Writes the members that 'raftsim help explain' lists into an object that is
 * open. `path` is the file as typed. `narrative`, `remarks`, `inevitability`
 * and `repeat`, the command that repeats the run, may be NULL. */
void explain_put_members(struct sim_json_writer *json, const char *path,
                         const struct runner_outcome *outcome,
                         const struct sim_why_story *narrative,
                         const struct sim_remarks *remarks,
                         const struct inevitability *inevitability,
                         const char *repeat);

#endif
