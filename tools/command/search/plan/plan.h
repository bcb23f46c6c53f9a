/* The plan of a test says which scenarios run on the Raft under test, how many
 * seeds of each a pass requires, and why each other scenario is left out. Only
 * plan.c decides that; the verdict records it, and output only prints it. */
#ifndef TOOLS_TEST_PLAN_H
#define TOOLS_TEST_PLAN_H

#include "tools/command/search/plan/verdict.h"

/* All that the plan needs to know about the Raft under test. */
struct test_target {
    uint32_t features;             /* SIM_FEATURE_... bits that it supports. */
    uint64_t min_nodes, max_nodes; /* Its cluster sizes; 0 means any. */
    struct scope scope;            /* What it hides from the checks. */
    uint64_t compose_support;      /* Abilities for generated runs (mask). */
    bool is_program;               /* Whether its nodes are processes. */
    bool cuts_large_values; /* Whether its adapter truncates large values. */
    bool limits_commands;   /* Whether it declares "max_commands". */
    bool is_library;        /* Whether it is built on sim/library.h. */
    bool permits_wipes;     /* Whether a node may return with an empty disk. */
    /* Whether an operator's requests may go to a node that does not lead. */
    bool permits_any_node;
    const struct baseline *baseline; /* Its known defects, or NULL. */
};

/* One scenario of a topic (a group of scenarios about one part of Raft), or a
 * swarm (a fully random scenario). */
struct test_entry {
    struct test_scenario scenario; /* Its `needs` include the topic's. */
    uint32_t topic;                /* Index into test_topics. */
    enum test_omission omission;   /* Why it is not run, if it is not. */
    uint32_t required_seeds;       /* A pass needs the seeds from 1 to this. */
    /* Number of its latest consecutive runs that repeated an old failure. */
    uint32_t repeats;
    bool has_run;           /* Whether this shard has made a required run. */
    bool has_reached_point; /* Whether a run did what the scenario is for. */
    bool has_failed;        /* Whether its latest run has ended at a failure. */
    /* For quiet runs, the bit 1 << seed of each required seed that has not
     * reached its situation, and of those among them that a failure has ended.
     */
    uint64_t missed_seeds, ended_seeds;
};

struct test_plan {
    /* The caller sets the fields from `target` to `swarms`. */
    struct test_target target;
    const struct strvec *set; /* KEY=VALUE overrides of scenarios (--set). */
    char *folder;             /* Owned path of the shipped scenarios. */
    struct strvec swarms;     /* Names of the swarms in `folder`. */

    struct test_entry *entries; /* In the order of the topics. */
    size_t count, capacity;
    uint64_t required_runs; /* Sum of all required seeds. */

    /* The seeds of the single faults in their order. Owned; NULL until they are
     * found. In a schedule, that entry's seeds are positions in this list. */
    uint64_t *single_faults;
    size_t n_single_faults;
};

/* Makes the entries, and records in the verdict what each topic requires and
 * what it leaves out. */
void test_plan_make(struct test_plan *plan, struct test_verdict *verdict);

/* Returns why the target or --set rules the entry out, or TEST_NOT_OMITTED. */
enum test_omission test_plan_check(const struct test_plan *plan,
                                   const struct test_entry *entry);

static inline bool test_is_of_single_faults(const struct test_entry *entry)
{
    return entry->scenario.family == QUIET_EPISODES;
}

/* Returns the quiet runs of a scenario with the rank TEST_QUIET. */
struct quiet_runs test_quiet_runs(const struct test_plan *plan,
                                  const struct test_scenario *scenario);

/* Returns the path of a topic's scenario, to be freed. */
char *test_plan_path(const struct test_plan *plan, uint32_t topic,
                     const char *name);

/* Returns the names of all scenarios that a plan can have, as "test/churn". */
struct strvec test_plan_all_scenarios(void);

void test_plan_clear(struct test_plan *plan);

/* Returns whether --set leaves a scenario valid, on a cluster of its size, and
 * with the features that it is about (fit.c). */
bool test_settings_fit(const struct test_plan *plan,
                       const struct test_entry *entry);

#endif
