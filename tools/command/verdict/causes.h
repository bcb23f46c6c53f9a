/* The grouping of a test's findings by their causes.
 *
 * Two findings have the same cause if the same statement led to both; or else,
 * where that is not known, the same broken rule; or else the same harm. */
#ifndef TOOLS_TEST_CAUSES_H
#define TOOLS_TEST_CAUSES_H

#include "tools/command/verdict/verdict.h"

/* Returns whether both failed the same check, with the same kind of stall. */
bool test_is_same_harm(const struct test_finding *a,
                       const struct test_finding *b);

/* Sets the `cause` of each finding. Call it again when their order or their
 * examples have changed. */
void test_find_causes(struct test_verdict *verdict);

#endif
