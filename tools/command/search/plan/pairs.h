/* Coverage of fault pairs in `raftsim test`: which kind of fault has followed
 * which in its composed (generated) scenarios, and which values of the
 * composer's dimensions have met. Both must have taken place. */
#ifndef TOOLS_TEST_PAIRS_H
#define TOOLS_TEST_PAIRS_H

#include "sim/base/json_write.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/workers/jobs/outcome.h"

/* All zero if the test has no composed runs. */
struct test_pairs {
    uint64_t n_kinds; /* Number of kinds of fault that the node can get. */
    /* Bit b of followers[a] is set if kind b has followed kind a. */
    uint64_t followers[COMPOSE_MAX_KINDS];
    uint64_t runs_for_all; /* A value of --runs that tries every pair. */
    /* Bit b of met[a] is set if the values a < b have met (covering.h). */
    uint64_t met[COVERING_MAX_VALUES];
    uint64_t n_combinations; /* How many such pairs the node can get. */
};

/* Sets the numbers of pairs that a node with this `support` can get. */
void test_pairs_begin(struct test_pairs *pairs, uint64_t support);

/* Adds the pairs of a run of the generated scenario `composition`. */
void test_pairs_add_run(struct test_pairs *pairs,
                        const struct composition *composition,
                        const struct outcome *outcome);

void test_pairs_merge(struct test_pairs *pairs, const struct test_pairs *other);

/* Returns the number of different ordered pairs that have occurred. */
uint64_t test_pairs_reached(const struct test_pairs *pairs);

/* Returns the number of pairs of values that have met. */
uint64_t test_pairs_met(const struct test_pairs *pairs);

/* Writes the member "pairs" of a JSON report, unless `pairs` is all zero. */
void test_pairs_put(struct sim_json_writer *json,
                    const struct test_pairs *pairs);
/* Reads the member "pairs" of a report; all zero if it is missing. */
struct test_pairs test_pairs_read(const cJSON *report);

#endif
