/* Describes the faults of links. */
#ifndef SIM_WHY_EPOCHS_H
#define SIM_WHY_EPOCHS_H

#include "sim/base/text.h"
#include "sim/explain/record/recorder.h"

/* Adds the links that this fault affects, whatever other faults do: ": by
 * itself, it causes a split into 1, 2 | 3". */
void why__add_links(struct sim_text *text, const struct sim_world_event *fault,
                    uint32_t n_nodes);

#endif
