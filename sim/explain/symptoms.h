/* Explains a symptom (something that a recorded run failed to do, or did too
 * often) by the faults, leaders, members and lost elections of its time. */
#ifndef SIM_WHY_SYMPTOMS_H
#define SIM_WHY_SYMPTOMS_H

#include "sim/explain/why.h"
#include "sim/stall/stall.h"

/* Explains all these symptoms together, in at most `max_lines` lines (0: no
 * limit). The caller frees the result with sim_why_story_free(). */
void why__explain_symptoms(const struct sim_stall_observer *observer,
                           const struct sim_symptom *symptoms, size_t count,
                           size_t max_lines, struct sim_why_story *story);

/* Adds the explanation of one symptom to that of a violation. A line that both
 * have appears once. */
void why__add_symptom(const struct sim_stall_observer *observer,
                      const struct sim_symptom *symptom, size_t max_lines,
                      struct sim_why_story *story);

#endif
