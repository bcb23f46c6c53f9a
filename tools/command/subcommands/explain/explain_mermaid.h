/* An explanation as a sequence diagram for Mermaid, which GitHub and GitLab
 * draw in issues, pull requests and summaries. */
#ifndef TOOLS_EXPLAIN_MERMAID_H
#define TOOLS_EXPLAIN_MERMAID_H

#include <stdio.h>

#include "sim/explain/why.h"

/* Prints the nodes side by side with the steps from top to bottom.
 * `implementation` stands above them, and `message`, what went wrong or "",
 * below. `narrative` may be NULL. */
void explain_print_mermaid(const char *message, const char *implementation,
                           const struct sim_why_story *narrative, FILE *out);

#endif
