/* Test helpers that make the plan of `raftsim test`, its list of scenarios to
 * run, for a made-up Raft. Nothing is run. */
#ifndef TESTS_VERDICT_PLANS_H
#define TESTS_VERDICT_PLANS_H

#include <stdint.h>

#include "tools/command/verdict/plan.h"

/* A plan, and the verdict in which it is recorded. */
struct planned_test {
    struct test_plan plan;
    struct test_verdict verdict;
    struct strvec set; /* The values of --set, to which the plan points. */
};

/* Returns a Raft that shows its state and has these SIM_FEATURE_... */
struct test_target target_with(uint32_t features);

/* Returns a server with files that shows only its responses to clients. */
struct test_target target_without_state(void);

/* Makes the plan with one value of --set, or with none if that is NULL. */
void planned_test_make(struct planned_test *test, struct test_target target,
                       const char *setting);
void planned_test_clear(struct planned_test *test);

/* These return the index of a topic (a group of scenarios), and the plan's
 * entry for a scenario. They fail the test if there is none of that name. */
uint32_t topic_named(const char *name);
struct test_entry *entry_named(const struct test_plan *plan, const char *name);

#endif
