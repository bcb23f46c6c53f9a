/* Describes the events of a run in the words of the Raft paper, for timelines.
 * The trace has their exact links and settings. */
#ifndef SIM_TRACE_PLAIN_H
#define SIM_TRACE_PLAIN_H

#include "sim/explain/trace/event.h"

/* Returns the words for a kind of event that has only a node, as a pattern; or
 * NULL. Several nodes can share the line of such an event. */
const char *sim_plain_pattern(enum sim_world_event_kind kind);

/* Appends the pattern with the nodes in place of '@'. Brackets hold the forms
 * for one node and for several: "@ crash[es|]" gives "nodes 2, 3 crash". */
void sim_plain_add_pattern(struct sim_text *text, const char *pattern,
                           const struct sim_set *nodes);

/* Appends an event in a cluster of `n_nodes`. It appends nothing for one that
 * timelines leave out, such as a client's lost request. */
void sim_plain_add_event(struct sim_text *text,
                         const struct sim_world_event *event, uint32_t n_nodes);

#endif
