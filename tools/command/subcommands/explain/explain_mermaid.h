/* Prints the events that led to a failure as a Mermaid sequence diagram. */
#ifndef TOOLS_EXPLAIN_MERMAID_H
#define TOOLS_EXPLAIN_MERMAID_H

#include <stdio.h>

#include "sim/explain/why/why.h"

/* Prints `narrative`, the events that led to the failure (NULL: none), with a
 * column for each node. The Raft's name, `implementation`, is a note above
 * them, and `message`, which says what went wrong or is "", is a note below. */
void explain_print_mermaid(const char *message, const char *implementation,
                           const struct sim_why_story *narrative, FILE *out);

#endif
