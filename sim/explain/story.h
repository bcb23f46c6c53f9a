/* Stories from a recorder, as sim_why_tell() and sim_why_add_breach() of
 * sim/explain/why.h describe them. */
#ifndef SIM_WHY_STORY_H
#define SIM_WHY_STORY_H

#include "sim/explain/why.h"
#include "sim/record/recorder.h"

void why__tell(struct sim_recorder *rec, const struct sim_violation *violation,
               const struct sim_clients *clients, size_t max_lines,
               struct sim_why_story *story);

void why__add_breach(struct sim_recorder *rec, bool safety_only,
                     struct sim_why_story *story);

#endif
