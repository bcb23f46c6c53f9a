/* The attacks that turn a broken rule about safety into harm, as data. Each is
 * a shipped scenario, test/NAME.json. There are two kinds:
 *
 *   - Most begin at the step that broke the rule: their steps are added to the
 *     scenario of that run. Their steps all have "at", counted from the
 * violation, and all numbers in them are nodes. Node 1 stands for the node that
 * broke the rule, and node 2 for each other one in turn.
 *   - Some harm needs a stage that cannot be set afterwards, such as a rival
 *     that is still in an older term. A staged attack runs on a new cluster,
 * and provokes the violation again. The first kind then follows that violation,
 * too.
 */
#ifndef TOOLS_TEST_ATTACKS_H
#define TOOLS_TEST_ATTACKS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/command/jobs/outcome.h"

#define TEST_MAX_ATTACKED_RULES 6u

struct test_attack {
    const char *name;
    uint32_t new_cluster_nodes; /* the fewest that a staged one needs; 0: not
                                   staged */
    uint32_t needs;             /* SIM_FEATURE_... that a staged one needs */
    /* The rules that it is for. Without any, it is for every rule. */
    const char *rules[TEST_MAX_ATTACKED_RULES];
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
