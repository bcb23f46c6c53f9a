/* Helpers for the tests of the shrinker, which reduces a failing scenario to a
 * small one. They start no process. JSON in their arguments has ' for ". */
#ifndef TESTS_SHRINK_HARNESS_H
#define TESTS_SHRINK_HARNESS_H

#include "tools/command/shrink/shrink.h"
#include "tools/command/shrink/tree.h"

/* Returns the tree of this JSON, to be deleted. */
cJSON *tree_of(const char *json);

/* Fails the test unless the tree equals this JSON. */
void expect_tree(const cJSON *tree, const char *json);

/* Runs a valid scenario for at most `max_steps`, and returns its result. */
struct sim_result run_tree(const cJSON *scenario, uint64_t seed,
                           const struct sim_node_type *type,
                           uint64_t max_steps);

/* Returns a shrinker, for shrink_free(), whose input is a scenario that fails
 * with this seed. It makes its runs in this process. */
struct shrink shrinker_of(const cJSON *scenario, uint64_t seed,
                          const struct sim_node_type *type);

#endif
