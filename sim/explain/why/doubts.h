/* Finds reasons to doubt the blame for a failure.
 *
 * raftsim sees a library only through its adapter: by the summaries of its
 * messages, the state that it shows, and the saves that it passes on. Where two
 * of these differ, either the library or the adapter is wrong. A doubt changes
 * no verdict, and no cause in a baseline. */
#ifndef SIM_WHY_DOUBTS_H
#define SIM_WHY_DOUBTS_H

#include "sim/explain/why/blame.h"

/* Sets `blame->doubt` if there is such a difference. */
void sim_why_doubt(const struct sim_recorder *rec,
                   const struct sim_why_story *story, struct sim_blame *blame);

#endif
