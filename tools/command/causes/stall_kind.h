/* The identity of a stall names the exchange that repeats, or an earlier
 * breach. Both vary among the runs of one defect, so the other build can have a
 * rare stall without ever showing its identity. If that build stalls in the
 * same kind of way, own_rate_measure() decides: the finding's scenario, in
 * which the other build has never shown the identity, gets the same seeds on
 * this build. The stall is new only if it is frequent there. */
#ifndef TOOLS_CAUSES_STALL_KIND_H
#define TOOLS_CAUSES_STALL_KIND_H

#include <stdbool.h>

#include "tools/command/causes/findings.h"
#include "tools/command/causes/other_build.h"
#include "tools/command/failure/failed_run.h"

/* Notes a failure of the other build, if that is a stall. */
void stall_kind_note(struct other_build *other,
                     const struct failed_run *failure);

/* Returns whether the finding is a stall of a kind that the other build has
 * shown. A stuck thread is evidence of its own, so it is false for that. */
bool stall_kind_is_old(const struct other_build *other,
                       const struct finding *finding);

#endif
