/* What clients ask for and are told, line by line in the story of a run, and as
 * records of JSON Lines. */
#ifndef SIM_TRACE_OPERATIONS_H
#define SIM_TRACE_OPERATIONS_H

#include "sim/clients/clients.h"
#include "sim/trace/records.h"

/* Tells what a client was told, and what it asks for next, if this action is
 * the end or the beginning of an operation. The line of an end has the words
 * that the judge has for the operation. `origin`: the step or nemesis that
 * asks, or NULL. */
void sim_history_tell(struct sim_trace *trace, struct sim_trace_moment at,
                      const struct sim_client_action *action,
                      const struct sim_action *origin);

#endif
