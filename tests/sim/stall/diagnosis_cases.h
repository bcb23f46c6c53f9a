/* Table-driven tests for the diagnosis of runs that stall or miss an
 * expectation. A case has a scenario, the causes that must be found, and the
 * text that must be printed. A symptom is what was missed, such as a commit or
 * a leader. */
#ifndef TESTS_DIAGNOSIS_CASES_H
#define TESTS_DIAGNOSIS_CASES_H

#include "sim/run/symptoms.h"

#define MAX_LINES 6u /* the most lines that a case can expect */

struct diagnosis_case {
    const char *body; /* the scenario's JSON members, with ' for " */
    const struct sim_node_type *type; /* NULL for the built-in Raft */

    /* The causes that the first symptom must have with each failing seed, in
     * this order; others may lie between them. SIM_CAUSE_NONE (0) ends it. */
    enum sim_cause_kind causes[SIM_MAX_CAUSES];
    enum sim_cause_kind never; /* a cause that must not be found, or 0 */
    bool by_chance; /* If true, only two of 20 seeds need to have `causes`. */

    /* What seed 1 must print; '#' stands for a number: */
    const char *text; /* a part of the text on the causes; NULL: it is empty */
    const char *rule; /* the rule of Raft that is blamed; NULL: none */
    const char *lines[MAX_LINES]; /* parts of its timeline's lines, in order */
};

/* Runs each case with several seeds, and reports mismatches as test
 * failures. */
void expect_cases(const struct diagnosis_case *cases, size_t count);

#define EXPECT_CASES(cases) expect_cases(cases, sizeof(cases) / sizeof *(cases))

/* Runs a scenario with the built-in Raft, and returns the finished simulation.
 * The caller frees it before the scenario. If `recorded`, the run keeps the
 * history of its steps and messages, which a diagnosis needs. */
struct sim_simulation *run_to_end(const struct sim_scenario *scenario,
                                  uint64_t seed, bool recorded);

#endif
