/* A run may break a safety rule of Raft without any harm. An attack then tries
 * to cause harm. It is a shipped scenario, test/NAME.json, of one of two kinds:
 *
 * - Most are appended to the run, at the step that broke the rule. Their steps
 *   all have "at", counted from there, and all numbers in them are nodes. Node
 *   1 stands for the node that broke the rule, and node 2 for each other one.
 * - Some harm needs a state that cannot be reached afterwards, such as a rival
 *   that is still in an older term. Such an attack runs on a new cluster, and
 *   provokes the violation again. The first kind then follows that one too. */
#ifndef TOOLS_TEST_ATTACKS_H
#define TOOLS_TEST_ATTACKS_H

#include "tools/command/jobs/outcome.h"

#define TEST_MAX_ATTACKED_RULES 6u

struct test_attack {
    const char *name;
    uint32_t new_cluster_nodes; /* Fewest nodes; 0 for an appended attack. */
    uint32_t needs;             /* SIM_FEATURE_... of a new cluster. */
    const char *rules[TEST_MAX_ATTACKED_RULES]; /* None means every rule. */
};

extern const struct test_attack test_attacks[];
extern const size_t test_n_attacks;

bool test_attack_is_for(const struct test_attack *attack, const char *rule);

/* Returns the text of a scenario whose run with this seed is the same as that
 * of `base` up to the violation, and then suffers the attack, to be freed. Both
 * texts are valid scenarios. `rival` counts the nodes but the one of the
 * violation, from 0; a single node is its own rival. Returns NULL if there are
 * not so many, or if the attack does not fit into the scenario. */
char *test_attack_append(const char *base, uint64_t seed,
                         const struct rule_violation *violation,
                         const char *attack, uint32_t rival);

#endif
