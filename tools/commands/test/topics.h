/* The plan of `raftsim test`, as data: its topics from easy to hard, and then
 * the swarms. */
#ifndef TOOLS_TEST_TOPICS_H
#define TOOLS_TEST_TOPICS_H

#include <stdbool.h>
#include <stdint.h>

#define TEST_MAX_TOPICS 32u
#define TEST_MAX_OWNED 4u

/* Each topic runs the seeds from 1 to this, if the budget allows. The first
 * three draw 3, 4 and 5 nodes, unless the scenario is a script. */
#define TEST_TOPIC_SEEDS 50u

/* The scenario of a topic is the shipped test/NAME.json. The last topic has
 * none: it stands for all swarms. */
struct test_topic {
    const char *name;
    uint32_t needs; /* SIM_FEATURE_... */
    /* Checks and properties that are about its feature alone. Other topics use
     * that too, in their audit or by default, and are not blamed for these. */
    const char *owns[TEST_MAX_OWNED];
    bool twice; /* each run is double-checked */
    bool
        is_special; /* its line is printed only for nodes that have its needs */
    const char *note; /* for a failure that it finds; or NULL */
};

extern const struct test_topic test_topics[];
extern const uint32_t test_n_topics;

/* How many seeds a swarm runs at each of its turns. */
uint32_t test_swarm_share(const char *name);

#endif
