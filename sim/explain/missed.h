/* The story of what did not happen, or too often: faults, leaders, changes of
 * the members and lost elections of the time in question. The run has a
 * recorder. */
#ifndef SIM_WHY_MISSED_H
#define SIM_WHY_MISSED_H

#include "sim/explain/why.h"
#include "sim/stall/stall.h"

/* The story of all these questions together, in at most `max_lines` lines (0:
 * as many as there are). To be freed with sim_why_story_free(). */
void why__tell_missed(const struct sim_watch *watch,
                      const struct sim_question *questions, size_t count,
                      size_t max_lines, struct sim_why_story *story);

/* Adds the story of one question to that of a violation, which has what its own
 * walk back found: lines that both have are told once. */
void why__add_missed(const struct sim_watch *watch,
                     const struct sim_question *question, size_t max_lines,
                     struct sim_why_story *story);

#endif
