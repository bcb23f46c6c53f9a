/* Sentences on why `raftsim test` left scenarios out, or reached no verdict.
 * The screen and all reports use the same ones. */
#ifndef TOOLS_TEST_REASONS_H
#define TOOLS_TEST_REASONS_H

#include "tools/command/search/plan/verdict.h"

/* For each reason to omit scenarios: its `name` in JSON, and the `clause` that
 * states it in a sentence. */
extern const struct test_omission_text {
    const char *name, *clause;
} test_omission_texts[TEST_OMISSIONS];

/* Appends why a topic (the index of a group of scenarios) has no runs. */
void test_add_why_untested(struct sim_text *text,
                           const struct test_verdict *verdict, uint32_t topic);

/* Appends why the test is undecided, and what to do about it. */
void test_add_why_undecided(struct sim_text *text,
                            const struct test_verdict *verdict);

/* Appends the sentences on how many pairs of fault kinds and how many single
 * faults the runs have tried. */
void test_add_search(struct sim_text *text, const struct test_verdict *verdict);

/* Appends how many single faults were tried, as in "all 1,825 single faults of
 * 9 episodes". Appends nothing if there was none. */
void test_add_single_faults(struct sim_text *text,
                            const struct test_verdict *verdict);

#endif
