/* Describes a finished run that made no progress or missed an expectation. The
 * symptom says what was missed. */
#ifndef SIM_RUN_SYMPTOMS_H
#define SIM_RUN_SYMPTOMS_H

#include "sim/explain/stall_report.h"
#include "sim/simulation.h"
#include "sim/stall/stall.h"

/* Returns the symptom of the result's `unmet[number]`, or of missing progress
 * if `number` is SIM_OBSTACLE_TO_PROGRESS. It points into the run, and is all
 * zero if there is none. */
struct sim_symptom
sim_simulation_symptom(const struct sim_simulation *simulation,
                       uint32_t number);

/* Lets a recorded run keep what its messages say, for the report of a stall.
 * Call it before the first event. */
void sim_simulation_keep_contents(struct sim_simulation *simulation);

/* Returns false unless a recorded run has stalled. It then fills in `report`,
 * which is to be cleared. `all` is for the whole logs. */
bool sim_simulation_report_stall(const struct sim_simulation *simulation,
                                 bool all, struct sim_stall_report *report);

/* Returns the number of the step that failed the expectation "keeps_rules",
 * such as by a second vote in a term, or 0. */
uint64_t sim_simulation_rule_step(const struct sim_simulation *simulation);

#endif
