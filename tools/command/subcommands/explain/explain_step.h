/* `raftsim explain --step` repeats a run up to one step, and prints what the
 * step did and the state that it left. */
#ifndef TOOLS_EXPLAIN_STEP_H
#define TOOLS_EXPLAIN_STEP_H

#include "tools/command/triage/failure/subject.h"

/* With `all`, it prints the whole logs. A step that the run does not complete
 * is an error. */
enum exit_code explain_step(const struct subject *subject, uint64_t step,
                            bool all);

#endif
