/* Table-driven tests for the steps that explain a stall or a missed
 * expectation. A case has a scenario, and the lines that it must give. A
 * symptom is what was missed, such as a commit or a leader. */
#ifndef TESTS_DIAGNOSIS_CASES_H
#define TESTS_DIAGNOSIS_CASES_H

#include "sim/engine/run/symptoms.h"

#define MAX_LINES 6u /* the most lines that a case can expect */

struct diagnosis_case {
    const char *body; /* the scenario's JSON members, with ' for " */
    const struct sim_node_type *type; /* NULL for the built-in Raft */

    /* Parts of the lines that seed 1 must give, in order. '#' is any number. */
    const char *lines[MAX_LINES];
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
