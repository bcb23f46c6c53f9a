/* Diagnoses a finished run that made no progress or missed an expectation. The
 * symptom says what was missed, and the diagnosis lists the causes. */
#ifndef SIM_RUN_SYMPTOMS_H
#define SIM_RUN_SYMPTOMS_H

#include "sim/simulation.h"
#include "sim/stall/stall.h"

/* Fills in `symptom` and `diagnosis` for the result's `unmet[number]`, or for
 * missing progress if `number` is SIM_OBSTACLE_TO_PROGRESS. Only a recorded run
 * has causes. Causes point into `symptom`, which points into the run. */
void sim_simulation_diagnose(const struct sim_simulation *simulation,
                             uint32_t number, struct sim_symptom *symptom,
                             struct sim_diagnosis *diagnosis);

/* Returns the number of the step that failed the expectation "keeps_rules",
 * such as by a second vote in a term, or 0. */
uint64_t sim_simulation_rule_step(const struct sim_simulation *simulation);

#endif
