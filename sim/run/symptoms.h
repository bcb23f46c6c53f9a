/* Diagnoses a finished run that stalled or missed an expectation. It gives as
 * data what sim_simulation_tell_obstacle() gives as text. */
#ifndef SIM_RUN_SYMPTOMS_H
#define SIM_RUN_SYMPTOMS_H

#include "sim/simulation.h"
#include "sim/stall/stall.h"

/* Finds the symptom and causes of the result's `unmet[number]`, or of missing
 * progress for SIM_OBSTACLE_TO_PROGRESS. A run without the option `explain` has
 * no causes. Causes point into `symptom`, which points into the run. */
void sim_simulation_diagnose(const struct sim_simulation *simulation,
                             uint32_t number, struct sim_symptom *symptom,
                             struct sim_diagnosis *diagnosis);

/* Returns the step that broke the result's `rule`, or 0. */
uint64_t sim_simulation_rule_step(const struct sim_simulation *simulation);

#endif
