/* Table-driven tests for the report on runs that stall or miss an expectation.
 * A case has a scenario, and the text that must be printed. A symptom is what
 * was missed, such as a commit or a leader. */
#ifndef TESTS_DIAGNOSIS_CASES_H
#define TESTS_DIAGNOSIS_CASES_H

#include "sim/run/symptoms.h"

#define MAX_LINES 6u /* the most lines that a case can expect */

struct diagnosis_case {
    const char *body; /* the scenario's JSON members, with ' for " */
    const struct sim_node_type *type; /* NULL for the built-in Raft */

    /* What seed 1 must print; '#' stands for a number: */
    const char *says[MAX_LINES];  /* parts of the text on the first symptom */
    const char *never;            /* what that text must not have, or NULL */
    const char *lines[MAX_LINES]; /* parts of its timeline's lines, in order */
};

/* Reports mismatches as test failures. It also runs other seeds, and requires
 * that none cites a rule that no node has broken. */
void expect_cases(const struct diagnosis_case *cases, size_t count);

#define EXPECT_CASES(cases) expect_cases(cases, sizeof(cases) / sizeof *(cases))

/* Runs a scenario with the built-in Raft, and returns the finished simulation.
 * The caller frees it before the scenario. If `recorded`, the run keeps the
 * history of its steps and messages, which a diagnosis needs. */
struct sim_simulation *run_to_end(const struct sim_scenario *scenario,
                                  uint64_t seed, bool recorded);

#endif
