/* A run may break a safety rule of Raft without any harm. An attack then tries
 * to cause harm. It is a shipped scenario, test/NAME.json, of one of two kinds:
 *
 * - Most are appended to the run, at the moment when it broke the rule. Their
 *   actions have times ("at") counted from there, and all numbers in them are
 *   nodes. Node 1 stands for the violator, and node 2 for each other node.
 * - Some harm needs a state that cannot be reached afterwards, such as a rival
 *   that is still in an older term. Such an attack runs on a new cluster, and
 *   provokes the violation again. Appended attacks then follow it. */
#ifndef TOOLS_TEST_ATTACKS_H
#define TOOLS_TEST_ATTACKS_H

#include "tools/command/workers/jobs/outcome.h"

#define TEST_MAX_ATTACKED_RULES 6u /* Most rules that one attack names. */

struct test_attack {
    const char *name;           /* The NAME in test/NAME.json. */
    uint32_t new_cluster_nodes; /* Least cluster size; 0 if it is appended. */
    uint32_t needs;             /* SIM_FEATURE_ bits its new cluster needs. */
    /* Broken rules that it is for, like "durable_first"; none means all. */
    const char *rules[TEST_MAX_ATTACKED_RULES];
};

extern const struct test_attack test_attacks[];
extern const size_t test_n_attacks;

bool test_attack_is_for(const struct test_attack *attack, const char *rule);

/* The old entries that the shipped file of the next attack leaves in a log. */
#define TEST_USUAL_BACKLOG 150u

/* Returns the attack that plays Figure 8 with more entries than one message
 * has. */
const struct test_attack *test_attack_in_batches(void);

/* Returns that attack's valid `text` with about so many entries, to be freed.
 */
char *test_attack_with_backlog(const char *text, uint64_t n_entries);

/* Returns a scenario's text, to be freed, that runs as `base` does with this
 * seed up to the violation, and then plays `attack`. Both texts are valid
 * scenarios. `rival` picks the attack's node 2: an index from 0 into the nodes
 * other than the violator, or 0 in a cluster of one. Returns NULL if `rival` is
 * out of range, or if the attack does not fit into the scenario. */
char *test_attack_append(const char *base, uint64_t seed,
                         const struct rule_violation *violation,
                         const char *attack, uint32_t rival);

#endif
