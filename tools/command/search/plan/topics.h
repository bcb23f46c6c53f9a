/* The table of all that `raftsim test` can run. A topic is a group of scenarios
 * about one part of Raft, and has one line in the verdict. A test passes only
 * after the required runs: a set number of seeds of each scenario. */
#ifndef TOOLS_TEST_TOPICS_H
#define TOOLS_TEST_TOPICS_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/report/points.h"
#include "tools/command/search/compose/quiet.h"

#define TEST_MAX_TOPICS 40u           /* Upper bound on test_n_topics. */
#define TEST_MAX_OWNED_CHECKS 4u      /* Most `owned_checks` of a topic. */
#define TEST_LARGE_VALUE_BYTES 40960u /* Size of a client's large value. */

/* How much a scenario's runs find. That and their cost decide their order. */
enum test_rank {
    TEST_ORDINARY, /* Any scenario that is none of the following. */
    TEST_UNIQUE,   /* A script that finds defects which the others miss. */
    TEST_COMPOSED, /* Generated from the seed: a "composed" run. */
    TEST_QUIET,    /* Generated from the seed: a "quiet" run. */
    TEST_DENSE,    /* Finds many defects; gets most seeds. */
    TEST_RANKS     /* The number of ranks. */
};

/* The nodes that a scenario is for: some show their role, term and log, and
 * others only respond to clients. */
enum test_visibility {
    TEST_ANY_NODE,
    /* Only for nodes that show their state: the scenario needs exact elections,
     * harms only the state, or begins with a fault. */
    TEST_WITH_STATE,
    TEST_WITHOUT_STATE, /* Only for nodes that hide their state. */
};

/* The shipped scenario test/NAME.json. In most of them, the seeds 1 to 3 draw
 * 3, 4 and 5 nodes. */
struct test_scenario {
    const char *name;
    uint32_t cost;  /* Of one run, in hundreds of steps: see README.md. */
    uint32_t needs; /* SIM_FEATURE_... bits beyond its topic's. */
    uint32_t min_nodes, max_nodes; /* Size of its cluster; 0 means any. */
    /* Number of seeds that a pass requires. The default is 1 for a fixed size,
     * 6 for a dense scenario, and otherwise 3. */
    uint32_t seeds;
    /* The most of those seeds that each kind of generated run replaces, because
     * it finds the same defects. A test without such runs replaces none. */
    uint32_t composed_seeds, quiet_seeds, family_seeds, episode_seeds;
    enum quiet_family family; /* With the rank TEST_QUIET, which runs it has. */
    /* A script that is newer than the generated runs. Like them, it gets seeds
     * that other scripts give up, so that a pass needs no more runs. */
    bool is_addition;
    bool is_unlimited;     /* Whether a long test runs ever more seeds of it. */
    bool has_large_values; /* Whether values have TEST_LARGE_VALUE_BYTES. */
    enum point point;      /* The situation that it is for. */
    enum test_rank rank;
    enum test_visibility visibility;
};

/* Where the runs of a topic come from. Most topics are scripted. */
enum test_topic_kind {
    TOPIC_SCRIPTED, /* Scenarios that were written for it. */
    TOPIC_COMPOSED, /* Scenarios that are generated from a seed. */
    TOPIC_QUIET,    /* The same, but the cluster has to depend on one node. */
    TOPIC_SINGLE_FAULTS, /* Each fault at each step of a few episodes. */
    TOPIC_FOLLOW_UP,     /* Faults that try to turn a broken rule into harm. */
    TOPIC_SWARMS,        /* The shipped swarm*.json: fully random scenarios. */
};

struct test_topic {
    const char *name;
    const char *about; /* One sentence on what happens in its runs. */
    enum test_topic_kind kind;
    uint32_t needs; /* SIM_FEATURE_... bits that the node must have. */
    /* List that ends at a NULL name. The follow-up and the swarms have none. */
    const struct test_scenario *scenarios;
    /* Checks of its feature alone, like "progress.reads_do_not_work". Their
     * failures count here even if they occur in a topic on another feature. */
    const char *owned_checks[TEST_MAX_OWNED_CHECKS];
    bool runs_twice; /* Whether each run is repeated and compared. */
    /* Whether it tests that the cluster works with a minority of nodes down. */
    bool proves_tolerance;
    /* If it is set, the topic is tested only if its first scenario reaches its
     * point, and this clause says what is missing otherwise. */
    const char *without_point;
    const char *note; /* Text that is added to its failures, or NULL. */
    /* A further sentence for each kind of node, on what its author can do about
     * such a failure, or NULL. */
    const char *program_advice, *adapter_advice;
    /* This is only for an adapter that is not built on sim/library.h. */
    const char *own_step_advice;
    /* The value of --set that takes away what the advice is about. The advice
     * is given only if the failed scenario also fails without its faults, and
     * then passes with this. */
    const char *control;
};

/* Elsewhere, a `topic` is an index into this table. */
extern const struct test_topic test_topics[];
extern const uint32_t test_n_topics;

/* Returns the first topic of a kind. */
uint32_t test_topic_of(enum test_topic_kind kind);

/* Returns the folder prefix of a topic's scenarios: "test/" or "". */
const char *test_topic_folder(uint32_t topic);

/* Returns whether each seed makes another scenario of it. */
bool test_is_generated(const struct test_scenario *scenario);

/* The generated runs that a test has. */
struct test_generated {
    bool has_composed, has_quiet;
    bool has_families; /* The families of quiet runs after the first. */
    bool has_episodes; /* The single faults. */
};

#define TEST_ALL_GENERATED ((struct test_generated){true, true, true, true})

/* Returns how many seeds of the scenario a pass requires. */
uint32_t test_required_seeds(const struct test_scenario *scenario,
                             struct test_generated generated);

/* Returns how many seeds the swarm `name` runs before another scenario. */
uint32_t test_swarm_batch_size(const char *name);

/* Returns the point of the scenario test/NAME, or POINT_NONE if it is unknown.
 */
enum point test_point_of(const char *name);

#endif
