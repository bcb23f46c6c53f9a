/* An explanation as a sequence diagram for Mermaid, which GitHub and GitLab
 * draw in issues, pull requests and summaries. */
#ifndef TOOLS_EXPLAIN_MERMAID_H
#define TOOLS_EXPLAIN_MERMAID_H

#include <stdio.h>

#include "sim/explain/why.h"

/* The nodes of the story side by side, with its steps from top to bottom, and
 * below in `words` what went wrong, "" if nothing did. `implementation` stands
 * above the steps. `story` may be NULL. */
void explain_print_mermaid(const char *words, const char *implementation,
                           const struct sim_why_story *story, FILE *out);

#endif
