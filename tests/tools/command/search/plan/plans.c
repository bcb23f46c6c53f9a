#include "tests/tools/command/search/plan/plans.h"

#include <criterion/criterion.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/engine/faults/asks.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/workers/jobs/shards.h"

struct test_target target_with(uint32_t features)
{
    return (struct test_target){.features = features,
                                .compose_support = features | COMPOSE_STATE |
                                                   COMPOSE_FIVE_NODES};
}

struct test_target target_without_state(void)
{
    return (struct test_target){.features =
                                    SIM_FEATURE_FILES | SIM_FEATURE_SERVICE,
                                .scope.untested = SCOPE_STATE,
                                .compose_support = COMPOSE_FIVE_NODES,
                                .is_program = true};
}

void planned_test_make(struct planned_test *test, struct test_target target,
                       const char *setting)
{
    struct strvec names;
    *test = (struct planned_test){
        .plan = {target, &test->set, .folder = sim_strdup("scenarios")},
        .verdict = {.node = sim_strdup("made-up"),
                    .scope = target.scope,
                    .shards = shards_one(1, 1)}};
    if (setting != NULL) {
        strvec_add(&test->set, "%s", setting);
    }
    cr_assert(folder_stems(test->plan.folder, ".json", &names));
    for (size_t i = 0; i < names.count; i++) {
        if (strncmp(names.items[i], "swarm", strlen("swarm")) == 0) {
            strvec_add(&test->plan.swarms, "%s", names.items[i]);
        }
    }
    strvec_free(&names);
    test_plan_make(&test->plan, &test->verdict);
}

void planned_test_clear(struct planned_test *test)
{
    test_plan_clear(&test->plan);
    test_verdict_clear(&test->verdict);
    strvec_free(&test->set);
}

uint32_t topic_named(const char *name)
{
    uint32_t topic = 0;
    while (strcmp(test_topics[topic].name, name) != 0) {
        topic++;
        cr_assert_lt(topic, test_n_topics, "no topic %s", name);
    }
    return topic;
}

struct test_entry *entry_named(const struct test_plan *plan, const char *name)
{
    size_t i = 0;
    while (strcmp(plan->entries[i].scenario.name, name) != 0) {
        i++;
        cr_assert_lt(i, plan->count, "no scenario %s", name);
    }
    return &plan->entries[i];
}
