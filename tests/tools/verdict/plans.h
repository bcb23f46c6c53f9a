/* Makes the plan of a test for a made-up Raft, without running any. */
#ifndef TESTS_VERDICT_PLANS_H
#define TESTS_VERDICT_PLANS_H

#include <stdint.h>

#include "tools/command/verdict/plan.h"

/* A plan, and the verdict in which it is recorded. */
struct planned_test {
    struct test_plan plan;
    struct test_verdict verdict;
    struct strvec set;
};

/* Returns a Raft that shows its state and has these SIM_FEATURE_... */
struct test_target target_with(uint32_t features);

/* Returns a server with files that shows only its responses to clients. */
struct test_target target_without_state(void);

/* Makes the plan with one value of --set, or with none if that is NULL. */
void planned_test_make(struct planned_test *test, struct test_target target,
                       const char *setting);
void planned_test_clear(struct planned_test *test);

/* These fail the test if there is none of that name. */
uint32_t topic_named(const char *name);
struct test_entry *entry_named(const struct test_plan *plan, const char *name);

#endif
