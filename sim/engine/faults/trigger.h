/* Matches and describes triggers: the events or states, such as a leader's
 * election, for which a scenario's faults wait. */
#ifndef SIM_TRIGGER_H
#define SIM_TRIGGER_H

#include "sim/engine/world/cluster.h"

/* Returns the first node that has already reached the awaited term or index.
 * Returns SIM_NONE if none has, or if the trigger is of another kind. */
uint32_t sim_trigger_find_node(const struct sim_trigger *trigger,
                               const struct sim_cluster *cluster);

/* Returns whether the trigger waits for this event. */
bool sim_trigger_fits(const struct sim_trigger *trigger,
                      const struct sim_trigger_event *event);

/* Does the same for a trigger that is waiting, and may count steps. `*n_steps`
 * is its count so far, which begins at 0. */
bool sim_trigger_fires(const struct sim_trigger *trigger,
                       const struct sim_trigger_event *event, uint64_t now_us,
                       uint64_t *n_steps);

/* Room for an event as text, its NUL included. */
#define SIM_TRIGGER_TEXT_SIZE 96u

/* Appends the event that the trigger waits for, as a scenario writes it:
 * {"configured": 2, "joint": true}. */
void sim_trigger_describe(struct sim_text *text,
                          const struct sim_trigger *trigger);

/* Returns whether the simulator cannot observe the awaited event in this run,
 * and if so appends a clause that says why: ", which is not looked for ...". */
bool sim_trigger_add_hidden(struct sim_text *text,
                            const struct sim_trigger *trigger,
                            const struct sim_cluster *cluster);

#endif
