/* The evidence for what a test has found: saved, explained and shrunk failures,
 * and their pages. */
#ifndef TOOLS_TEST_EVIDENCE_H
#define TOOLS_TEST_EVIDENCE_H

#include "tools/command/verdict/test.h"

/* Prints the first failure on stderr. With `may_explain`, workers find its
 * source first. It changes nothing in the verdict, and leaves no file. */
void test_preview(struct test *test, bool may_explain);

/* Saves and explains the examples, and groups them by cause. Returns false,
 * after printing why, if a file could not be written. */
bool test_explain_findings(struct test *test);

/* Shrinks the causes as far as the time allows, and makes their web pages. */
void test_shrink_and_draw(struct test *test);

#endif
