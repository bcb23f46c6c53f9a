/* After `raftsim test` has searched, this module saves, explains and shrinks an
 * example run of each failure that it found, and makes web pages of them. A
 * finding is all runs that failed one check; a cause stands for the findings
 * with the same defect. To shrink a run is to minimize its scenario. */
#ifndef TOOLS_TEST_EVIDENCE_H
#define TOOLS_TEST_EVIDENCE_H

#include "tools/command/search/plan/test.h"

/* Prints the first failure on stderr during the search. With `may_explain`,
 * workers first find its lines in the Raft's source. Nothing is kept. */
void test_preview(struct test *test, bool may_explain);

/* Makes the decision, saves and explains the examples that fail, and groups
 * them by cause. Returns false, after printing why, if a file could not be
 * written. */
bool test_explain_findings(struct test *test);

/* Shrinks each cause's example, as time allows, and makes its web page. */
void test_shrink_and_draw(struct test *test);

/* Updates the baseline if that was asked for and the test is complete, and then
 * adds its remarks. Returns false, after printing why, if the file
 * cannot be written. Without a baseline, it does nothing. */
bool test_apply_baseline(struct baseline *baseline,
                         struct test_verdict *verdict, const char *program);

#endif
