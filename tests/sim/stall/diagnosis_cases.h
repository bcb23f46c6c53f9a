/* Table-driven tests for the diagnosis of runs that stall or miss an
 * expectation. A case has a scenario, the causes that must be found, and the
 * text that must be printed. A symptom is what was missed, such as a commit or
 * a leader. */
#ifndef TESTS_DIAGNOSIS_CASES_H
#define TESTS_DIAGNOSIS_CASES_H

#include "sim/run/symptoms.h"

#define MAX_LINES 6u

struct diagnosis_case {
    const char *body;                 /* the scenario's keys, with ' for " */
    const struct sim_node_type *type; /* NULL for the built-in Raft */

    /* The causes of the first symptom, with each of 20 seeds that has one: */
    enum sim_cause_kind
        causes[SIM_MAX_CAUSES]; /* in their order, among others */
    enum sim_cause_kind never;  /* a cause that must not be found */
    bool by_chance;             /* Two seeds with these causes are enough. */

    /* With seed 1; '#' stands for a number: */
    const char *text;             /* a part of the causes' text; NULL: none */
    const char *rule;             /* the explanation's rule; or NULL */
    const char *lines[MAX_LINES]; /* parts of its lines, in their order */
};

/* Runs each case with several seeds, and reports mismatches as test
 * failures. */
void expect_cases(const struct diagnosis_case *cases, size_t count);

#define EXPECT_CASES(cases) expect_cases(cases, sizeof(cases) / sizeof *(cases))

/* Runs a scenario with the built-in Raft, and returns the finished simulation.
 * The caller frees it before the scenario. If `recorded`, the run keeps the
 * records that a diagnosis needs. */
struct sim_simulation *run_to_end(const struct sim_scenario *scenario,
                                  uint64_t seed, bool recorded);

#endif
