/* Test cases for the diagnosis of stalls: a scenario that misses what it
 * expects, the causes that have to be found, and the text that has to be
 * printed. */
#ifndef TESTS_DIAGNOSIS_CASES_H
#define TESTS_DIAGNOSIS_CASES_H

#include "sim/run/symptoms.h"

#define MAX_LINES 6u

struct diagnosis_case {
    const char *body;                 /* the scenario, for harness_parse() */
    const struct sim_node_type *type; /* NULL: raft/ */

    /* The causes of the first symptom, with each of 20 seeds that has one: */
    enum sim_cause_kind
        causes[SIM_MAX_CAUSES]; /* in their order, among others */
    enum sim_cause_kind never;  /* a cause that must not be found */
    bool by_chance; /* only some seeds have them, by which node leads */

    /* With seed 1; '#' stands for a number: */
    const char *text;             /* a part of the causes' text; NULL: none */
    const char *rule;             /* the explanation's rule; or NULL */
    const char *lines[MAX_LINES]; /* parts of its lines, in their order */
};

void expect_cases(const struct diagnosis_case *cases, size_t count);

#define EXPECT_CASES(cases) expect_cases(cases, sizeof(cases) / sizeof *(cases))

/* Returns a whole run, which is to be freed before the scenario. */
struct sim_simulation *run_to_end(const struct sim_scenario *scenario,
                                  uint64_t seed, bool recorded);

#endif
