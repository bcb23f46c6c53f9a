/* The plan of `raftsim test`, as data: its topics with their scenarios, the
 * floor that a pass needs, and the shares of the swarms. */
#ifndef TOOLS_TEST_TOPICS_H
#define TOOLS_TEST_TOPICS_H

#include <stdbool.h>
#include <stdint.h>

#define TEST_MAX_TOPICS 40u
#define TEST_MAX_OWNED 4u
#define TEST_MAX_SCENARIOS 4u /* One topic has at most so many. */

/* A scenario that is not dense runs the seeds from 1 to this, if the budget
 * allows. */
#define TEST_TOPIC_SEEDS 50u

#define TEST_LARGE_VALUE_BYTES 40960u

/* Which scenarios come first in a round of the floor. */
enum test_rank {
    TEST_USUAL,
    TEST_COMPOSED, /* Each seed is another scenario (compose/compose.h). */
    TEST_EARLY,    /* It is short, and reaches what no dense one does. */
    /* It finds the most for its steps, and so gets the most seeds. */
    TEST_DENSE,
    TEST_RANKS
};

/* The nodes that a scenario tests. */
enum test_sight {
    TEST_ANY_NODE,
    /* The scenario needs exact elections, harms only the state, or begins with
     * a fault, before answers can show that the cluster works. */
    TEST_WITH_STATE,
    TEST_BY_ANSWERS, /* It is for nodes whose state is not tested. */
};

/* The shipped scenario test/NAME.json. In most of them, the seeds 1 to 3 draw
 * 3, 4 and 5 nodes. No node's floor may grow beyond that of a release, because
 * scripts name its size in --runs. */
struct test_scenario {
    const char *name;
    uint32_t needs;     /* It needs these SIM_FEATURE_... beyond its topic's. */
    uint32_t min_nodes; /* It needs so many nodes; 0 means any number. */
    uint32_t max_nodes; /* It allows so many; 0 means any number. */
    /* The floor has the seeds from 1 to this. The default is 1 for a fixed
     * size, 6 for a dense scenario, and otherwise 3. */
    uint32_t seeds;
    /* Composed runs find what it finds, and so take up to so many of those
     * seeds. It keeps them if the node or --set allows no composed runs. */
    uint32_t yields;
    bool recurs; /* Later rounds give it several batches, and no last seed. */
    bool has_large_values; /* They have TEST_LARGE_VALUE_BYTES. */
    enum test_rank rank;
    enum test_sight sight;
};

struct test_topic {
    const char *name;
    const char *about; /* One sentence on what happens in its runs. */
    uint32_t needs;    /* SIM_FEATURE_... */
    /* Without any, it has the one of its name; see test_scenario_at(). */
    struct test_scenario scenarios[TEST_MAX_SCENARIOS];
    /* Checks and properties that are about its feature alone. Other topics use
     * that too, in their audit or by default, and are not blamed for these. */
    const char *owns[TEST_MAX_OWNED];
    bool twice;       /* Each run is double-checked. */
    const char *note; /* A failure of the topic gets this note, if any. */
};

/* The last two topics have no scenarios of their own: the attacks that follow
 * up on broken rules (follow_up.c), and the swarms. */
extern const struct test_topic test_topics[];
extern const uint32_t test_n_topics;

/* A node that has not opted into these features lacks nothing. */
#define TEST_OPT_INS ((uint32_t)SIM_FEATURE_UPGRADE | SIM_FEATURE_CORRUPTION)

#define TEST_MINORITY_DOWN 1u
#define TEST_COMPOSING (test_n_topics - 3)
#define TEST_FOLLOW_UP (test_n_topics - 2)
#define TEST_SWARMS (test_n_topics - 1)

/* Convert between topics and places. A place is a number that orders the plan's
 * scenarios: each topic has TEST_MAX_SCENARIOS, and the swarms have the
 * rest. */
uint64_t test_first_place(uint32_t topic);
uint32_t test_topic_at(uint64_t place);

/* Returns the scenario at a place before the follow-up's, with the needs of its
 * topic. Its name is NULL if the place is empty. */
struct test_scenario test_scenario_at(uint64_t place);

bool test_scenario_suits(const struct test_scenario *scenario,
                         bool tests_state);

/* Returns how many of its seeds belong to the floor. */
uint32_t test_required_seeds(const struct test_scenario *scenario);

/* Returns how many of those it runs itself, in a test with or without composed
 * runs. If that is 0, it is not part of the test. */
uint32_t test_own_seeds(const struct test_scenario *scenario, bool composes);

/* Returns how many seeds a swarm runs at each of its turns. */
uint32_t test_swarm_share(const char *name);

#endif
