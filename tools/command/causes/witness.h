/* An old failure counts as new if its run has also broken a rule that was kept
 * before. What the commit has broken is then that rule. A *witness* is the same
 * run, ended at its first breach of the rule, so that this breach is what gets
 * explained, saved and shrunk. A witness never changes a verdict. */
#ifndef TOOLS_CAUSES_WITNESS_H
#define TOOLS_CAUSES_WITNESS_H

#include "tools/command/causes/findings.h"
#include "tools/command/causes/tracer.h"

/* Adds a witness for each such rule that no finding is about. The findings have
 * to be judged before, and again afterwards. */
void witness_add_missing(const struct tracer *tracer,
                         struct findings *findings);

#endif
