/* Helpers for the tests of the shrinker, which reduces a failing scenario to a
 * small one. They start no process. JSON in their arguments has ' for ". */
#ifndef TESTS_SHRINK_HARNESS_H
#define TESTS_SHRINK_HARNESS_H

#include "tools/command/triage/shrink/shrink.h"
#include "tools/command/triage/shrink/tree.h"

/* Parses the JSON. The caller frees the tree with cJSON_Delete(). */
cJSON *tree_of(const char *json);

/* Fails the test unless the tree equals this JSON. */
void expect_tree(const cJSON *tree, const char *json);

/* Runs a valid scenario with the Raft `type` for at most `max_steps` simulation
 * steps, and returns its result. */
struct sim_run_result run_tree(const cJSON *scenario, uint64_t seed,
                               const struct sim_node_type *type,
                               uint64_t max_steps);

/* Returns a shrinker for a scenario that fails with this seed and the Raft
 * `type`. It makes its runs in this process. Free it with shrink_free(). */
struct shrink shrinker_of(const cJSON *scenario, uint64_t seed,
                          const struct sim_node_type *type);

#endif
