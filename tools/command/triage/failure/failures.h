/* All failures of one run. The run passes only if each of them is excused by
 * itself. They are in this order:
 *
 * 1. A death of its process.
 * 2. A repetition that has differed.
 * 3. The violation, misuse or limit that has ended it, unless that is expected.
 * 4. Each missed expectation.
 * 5. Each broken rule, if the scenario has "keeps_rules". */
#ifndef TOOLS_FAILURES_H
#define TOOLS_FAILURES_H

#include <stdbool.h>
#include <stddef.h>

#include "sim/base/json_write.h"
#include "tools/command/cli/command.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/runner/runner.h"

/* One of each of the first three kinds, and all of the others. */
#define FAILURES_MAX (3u + SIM_MAX_UNMET + SIM_MAX_BREACHES)

/* It has no pointers, so that a child process can fill it in. */
struct failures {
    size_t count;
    struct failure items[FAILURES_MAX];
};

/* Adds a failure. `allow` has the values of --allow, or is NULL. */
void failures_add(struct failures *failures, const struct failure *failure,
                  const struct strvec *allow);

/* Adds those of a run that has ended. With `differs`, it does not repeat. */
void failures_add_run(struct failures *failures,
                      const struct runner_outcome *outcome, bool differs,
                      const struct strvec *allow);

/* Returns the first that is not waived, or NULL. */
const struct failure *failures_first_failing(const struct failures *failures);

/* Returns the highest exit code of those that are not waived. */
enum exit_code failures_exit_code(const struct failures *failures);

/* Writes the member "failures", unless there is none. */
void failures_put(struct sim_json_writer *json,
                  const struct failures *failures);

#endif
