/* Describes the faults of links. */
#ifndef SIM_WHY_EPOCHS_H
#define SIM_WHY_EPOCHS_H

#include "sim/base/text.h"
#include "sim/record/recorder.h"

/* Adds the faults of the links between nodes that run in the epoch, if any:
 * "the network was split into 1, 2 | 4, 5". */
void why__add_link_faults(struct sim_text *text, const struct sim_epoch *epoch);

/* Adds the links that this fault affects, whatever other faults do: ": by
 * itself, it causes a split into 1, 2 | 3". */
void why__add_links(struct sim_text *text, const struct sim_world_event *fault,
                    uint32_t n_nodes);

#endif
