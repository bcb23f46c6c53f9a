/* Diagnoses a finished run that made no progress or missed an expectation. The
 * symptom says what was missed, and the diagnosis lists the causes. */
#ifndef SIM_RUN_SYMPTOMS_H
#define SIM_RUN_SYMPTOMS_H

#include "sim/simulation.h"
#include "sim/stall/stall.h"

/* Diagnoses the result's unmet expectation `number`, or missing progress for
 * SIM_OBSTACLE_TO_PROGRESS. A run without the option `explain` has no causes.
 * Causes point into `symptom`, which points into the run. */
void sim_simulation_diagnose(const struct sim_simulation *simulation,
                             uint32_t number, struct sim_symptom *symptom,
                             struct sim_diagnosis *diagnosis);

/* Returns the number of the node step that broke a rule of Raft, or 0. */
uint64_t sim_simulation_rule_step(const struct sim_simulation *simulation);

#endif
