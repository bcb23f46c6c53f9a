/* The experiment that decides whether a failure is new, if its run goes
 * differently on the other build. Both builds run the failure's own scenario
 * with the same fresh seeds. That scenario keeps the cluster and the faults
 * which the failed run drew, so a defect that fails one run of a whole test
 * often fails many of its seeds.
 *
 * The failure is new if it is clearly more frequent here. Otherwise it is old
 * if the other build shows it at all. For that, the other build gets further
 * seeds, and at last the whole test or sweep with more runs. All limits count
 * runs. */
#ifndef TOOLS_CAUSES_EXPERIMENT_H
#define TOOLS_CAUSES_EXPERIMENT_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/triage/causes/findings.h"
#include "tools/command/triage/causes/reference.h"
#include "tools/command/triage/causes/tracer.h"

/* A harmless change of timing can move the rate of an old defect. So a failure
 * is clearly more frequent only if so many times as many seeds have it here. */
#define EXPERIMENT_MIN_FACTOR 4u

/* Returns the `other.sample` of the finding of a single run, which is about to
 * be added to the findings. */
uint64_t experiment_sample(const struct findings *findings,
                           const struct finding *finding);

/* Gathers the evidence on each open finding, until one is new and fails. It may
 * be called again after more runs. Returns false if it was cut short. */
bool experiment_decide(const struct reference *reference,
                       const struct tracer *tracer, struct findings *findings,
                       const struct topic_list *topics);

#endif
