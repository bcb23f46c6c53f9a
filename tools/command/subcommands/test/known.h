/* The baseline's part in `test` and `merge`: its update, and its sentences. */
#ifndef TOOLS_TEST_KNOWN_H
#define TOOLS_TEST_KNOWN_H

#include "tools/command/verdict/baseline.h"

/* Updates the baseline if that was asked for and the test is complete, and then
 * judges the verdict by it. Returns false, after printing why, if the file
 * cannot be written. Without a baseline, it does nothing. */
bool test_apply_baseline(struct baseline *baseline,
                         struct test_verdict *verdict, const char *program);

/* Appends why the baseline does not simply accept a finding although it has its
 * cause. Appends nothing for any other finding. */
void test_add_standing(struct sim_text *text,
                       const struct test_finding *finding);

/* Returns those sentences for all findings, and one for each entry that did not
 * occur; to be freed. */
struct strvec test_baseline_notes(const struct test_verdict *verdict);

void test_print_baseline_notes(const struct test_verdict *verdict, FILE *out);

#endif
