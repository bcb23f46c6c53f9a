/* Describes faults and requests in the words of the Raft paper, for the
 * timeline of a run. The trace has their exact links and settings. */
#ifndef TOOLS_FAULT_TEXT_H
#define TOOLS_FAULT_TEXT_H

#include "sim/trace/event.h"

/* Appends the pattern with the nodes in place of '@'. Brackets hold the forms
 * for one node and for several: "@ crash[es|]" gives "nodes 2, 3 crash". */
void fault_text_add_pattern(struct sim_text *text, const char *pattern,
                            const struct sim_set *nodes);

/* Appends the beginning or the end of a fault in a cluster of `n_nodes`. */
void fault_text_add(struct sim_text *text, const struct sim_world_event *event,
                    uint32_t n_nodes);

/* Appends a request for other members or another leader, or its rejection. It
 * appends nothing for a request that is only postponed. */
void fault_text_add_request(struct sim_text *text,
                            const struct sim_world_event *event);

#endif
