/* Scenarios that miss what they expect, and what is found and told about it. */
#ifndef TESTS_TALES_H
#define TESTS_TALES_H

#include "sim/run/symptoms.h"

#define MAX_LINES 6u

struct tale {
    const char *body;                 /* the scenario, for harness_parse() */
    const struct sim_node_type *type; /* NULL: raft/ */

    /* The causes of the first miss, with each of 20 seeds that has one: */
    enum sim_cause_kind
        causes[SIM_MAX_CAUSES]; /* in their order, among others */
    enum sim_cause_kind never;
    bool by_chance; /* only some seeds have them, by which node leads */

    /* With seed 1; '#' stands for a number: */
    const char *words; /* a part of what was in the way; NULL: nothing was */
    const char *rule;  /* the explanation's rule; or NULL */
    const char *lines[MAX_LINES]; /* parts of its lines, in their order */
};

void expect_tales(const struct tale *tales, size_t count);

#define EXPECT_TALES(tales) expect_tales(tales, sizeof(tales) / sizeof *(tales))

/* Returns a whole run, which is to be freed before the scenario. */
struct sim_simulation *run_to_end(const struct sim_scenario *scenario,
                                  uint64_t seed, bool recorded);

#endif
