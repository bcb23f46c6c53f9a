/* Sentences on what a verdict leaves open, and why. The screen and all reports
 * use the same ones. */
#ifndef TOOLS_TEST_REASONS_H
#define TOOLS_TEST_REASONS_H

#include "tools/command/verdict/verdict.h"

/* Each omission has a name in reports, and a clause about a whole topic. */
extern const struct test_omission_text {
    const char *name, *clause;
} test_omission_texts[TEST_OMISSIONS];

/* Appends why a topic has no runs. */
void test_add_why_untested(struct sim_text *text,
                           const struct test_verdict *verdict, uint32_t topic);

/* Appends why the test is undecided, and what to do about it. */
void test_add_why_undecided(struct sim_text *text,
                            const struct test_verdict *verdict);

/* Appends how many pairs of faults a whole test that has not failed reached. */
void test_add_pairs(struct sim_text *text, const struct test_verdict *verdict);

#endif
