/* Test helpers that make the plan of `raftsim test`, its list of scenarios to
 * run, for a made-up Raft. Nothing is run. */
#ifndef TESTS_VERDICT_PLANS_H
#define TESTS_VERDICT_PLANS_H

#include <stdint.h>

#include "tools/command/search/plan/plan.h"

/* A plan, and the verdict (the report of `raftsim test`) that records it. */
struct planned_test {
    struct test_plan plan;
    struct test_verdict verdict;
    struct strvec set; /* The values of --set, to which the plan points. */
};

/* Describes a Raft under test that shows its role, term and log. `features` is
 * a mask of SIM_FEATURE_... bits. */
struct test_target target_with(uint32_t features);

/* Describes a server under test that keeps its data in files, and shows only
 * its responses to clients. */
struct test_target target_without_state(void);

/* Fills `test` with the plan for `target`. `setting` is a value of --set, which
 * overrides a key of the scenarios, or NULL for none. */
void planned_test_make(struct planned_test *test, struct test_target target,
                       const char *setting);
void planned_test_clear(struct planned_test *test);

/* Returns the index of the topic (a group of scenarios) with this name. Fails
 * the test if there is none. */
uint32_t topic_named(const char *name);
/* Returns the plan's entry for this scenario. Fails the test without one. */
struct test_entry *entry_named(const struct test_plan *plan, const char *name);

#endif
