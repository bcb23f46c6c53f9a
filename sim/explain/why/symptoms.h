/* Explains a symptom (something that a recorded run failed to do, or did too
 * often) by the faults, leaders and members of its time. */
#ifndef SIM_WHY_SYMPTOMS_H
#define SIM_WHY_SYMPTOMS_H

#include "sim/explain/stall/stall.h"
#include "sim/explain/why/why.h"

/* Writes to `story` at most `max_lines` lines (0: no limit) about all symptoms
 * of the run. Free it with sim_why_story_free(). */
void why__explain_symptoms(const struct sim_recorder *rec,
                           const struct sim_symptom *symptoms, size_t count,
                           size_t max_lines, struct sim_why_story *story);

/* Adds the explanation of one symptom to `story`, which explains a failed
 * check. A line that both have appears once. `max_lines` limits the total. */
void why__add_symptom(const struct sim_recorder *rec,
                      const struct sim_symptom *symptom, size_t max_lines,
                      struct sim_why_story *story);

#endif
