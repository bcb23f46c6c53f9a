/* The contents of a message, in the words of the node that made it. `type` has
 * all its functions, as from sim_node_type_complete(). */
#ifndef SIM_TRACE_CONTENTS_H
#define SIM_TRACE_CONTENTS_H

#include "sim/base/text.h"
#include "sim/node.h"

/* Calls type->describe(), and makes its text one line that steers no terminal.
 */
void sim_trace_describe(const struct sim_node_type *type, const uint8_t *bytes,
                        size_t size, char *text);

/* Appends that text, with the message's log `position` spelled out. */
void sim_trace_add_contents(struct sim_text *line,
                            const struct sim_node_type *type,
                            const uint8_t *bytes, size_t size,
                            struct sim_position position);

#endif
