/* Experiments on how often a failure occurs in the scenario that has shown it.
 * That scenario keeps the cluster and the faults which the failed run drew, so
 * a defect that fails one run of a whole test often fails many of its seeds. */
#ifndef TOOLS_CAUSES_OWN_RATE_H
#define TOOLS_CAUSES_OWN_RATE_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/causes/findings.h"
#include "tools/command/causes/reference.h"
#include "tools/command/causes/tracer.h"

enum own_rate { OWN_RATE_UNKNOWN, OWN_RATE_RARE, OWN_RATE_FREQUENT };

/* Runs the seeds from 1 to `n_runs` on this build, for a failure that the other
 * build has shown in none of them. The rate is unknown if that was cut short.
 */
enum own_rate own_rate_measure(const struct reference *reference,
                               const struct tracer *tracer,
                               const struct finding *finding, uint64_t n_runs);

/* Runs the same seeds on both builds, for as long as this one keeps failing
 * more of them, and sets the finding's `other.own`. Returns false if that was
 * cut short. */
bool own_rate_compare(const struct reference *reference,
                      const struct tracer *tracer, struct finding *finding);

#endif
