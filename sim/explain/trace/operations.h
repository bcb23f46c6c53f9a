/* Writes the requests and answers of clients to the trace (a run's log), as
 * text or as JSON Lines. */
#ifndef SIM_TRACE_OPERATIONS_H
#define SIM_TRACE_OPERATIONS_H

#include "sim/engine/clients/clients.h"
#include "sim/explain/trace/records.h"

/* Traces the end of the client operation that `action` completes, and the start
 * of the one that it begins, if any, at the moment `at` of the run. `origin` is
 * the scripted or random action that made the request, or NULL. */
void sim_trace_operation_of(struct sim_trace *trace, struct sim_trace_moment at,
                            const struct sim_client_action *action,
                            const struct sim_action *origin);

/* Returns the name of the request's kind, such as "compare_and_set". */
const char *sim_history_kind_name(const struct sim_history_request *request);

#endif
