/* An examination gathers what is needed to tell whether the failures of one run
 * are old. It makes these further runs, one after the other:
 *
 * 1. With --against, the same run on the other build. A failure that is
 *    identical there needs nothing more.
 * 2. A run that finds the failure's guilty statement. It takes ten times as
 *    long as the others, and is left out if the other build fails alike in that
 *    run.
 *
 * The result depends only on the run: not on the time, and not on other runs.
 */
#ifndef TOOLS_JOBS_EXAMINATION_H
#define TOOLS_JOBS_EXAMINATION_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/outcome.h"

/* Derive from it to add context. */
struct examiner {
    /* Returns whether to examine this failure. */
    bool (*wants)(const struct examiner *self,
                  const struct failed_run *failure);
    const char *against; /* The value of --against, or NULL. */
};

/* Examines the outcome of one of the job's runs, and sets the `examined` and
 * the `diagnosis` of its failures. It then calls `on_end`, perhaps at once, and
 * also if the driver has ended early. All arguments have to live until then. */
void examination_begin(const struct examiner *examiner, struct driver *driver,
                       struct job *job, struct outcome *outcome,
                       void (*on_end)(struct job *job));

/* Returns whether the guilty statements of the request's node can be found. */
bool examination_has_source(const struct run_request *request);

/* Returns false, and gives up, if the outcome says that the other build cannot
 * be loaded. */
bool examination_check_load(struct driver *driver,
                            const struct outcome *outcome);

#endif
