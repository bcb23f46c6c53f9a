/* The texts by which files and reports name a failure; private to failure/. */
#ifndef TOOLS_FAILURE_TEXT_H
#define TOOLS_FAILURE_TEXT_H

#include "tools/command/failure/failure.h"

/* Starts a failure of this type, with the texts that the result of its run
 * gives it. */
void failure__name(struct failure *failure, enum failure_type type,
                   const struct sim_result *result);

/* Starts a failure of a process. `code` is its signal or exit code. */
void failure__name_death(struct failure *failure, enum failure_death death,
                         int code);

#endif
