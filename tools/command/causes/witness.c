#include "tools/command/causes/witness.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/command/failure/failure.h"
#include "tools/command/jobs/driver.h"

struct witness_run {
    struct plan plan;
    const struct finding *origin;
    const char *rule;
    struct findings *found;
};

static bool has_finding_about(const struct findings *findings, const char *rule)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        if (finding->result == TEST_DEVIATES &&
            strcmp(finding->id.rule, rule) == 0) {
            return true;
        }
    }
    return false;
}

/* The breach and the old failure may be in one step, which leaves no witness.
 */
static void take_run(struct plan *self, const struct plan_batch *batch,
                     struct driver *driver)
{
    (void)driver;
    const struct witness_run *run = (struct witness_run *)self;
    const struct finding_example *origin = &run->origin->example;
    const struct failed_run *failure =
        batch->n_outcomes > 0 ? batch->outcomes->failure : NULL;
    if (failure == NULL || test_result_of(&failure->id) != TEST_DEVIATES ||
        strcmp(failure->id.rule, run->rule) != 0) {
        return;
    }

    struct finding witness = finding_of_run(
        failure, origin->scenario, origin->topic, run->origin->n_topics);
    witness.is_witness = true;
    witness.runs[origin->topic] = 0; /* Its origin counts that run. */
    witness.example.position = origin->position;
    witness.example.file = self->items->path;
    failed_run_set(&witness.example.run.repro_command,
                   sim_strdup(origin->run.repro_command));
    finding_note_broken_rules(&witness);
    findings_add(run->found, witness);
}

static void find_witness(const struct tracer *tracer,
                         const struct finding *origin, const char *rule,
                         struct findings *found)
{
    uint64_t seed = origin->example.run.seed;
    struct plan_item item = tracer_item_until_rule(
        tracer, &origin->example, rule, (struct seeds){seed, seed});

    struct witness_run run = {tracer_plan(tracer), origin, rule, found};
    run.plan.items = &item;
    run.plan.n_items = 1;
    run.plan.take = take_run;
    if (item.path != NULL) {
        plan_run(&run.plan);
    }
}

void witness_add_missing(const struct tracer *tracer, struct findings *findings)
{
    struct findings found = {.items = NULL};
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *origin = &findings->items[i];
        for (size_t k = 0; origin->standing == STANDING_NEW_RULE &&
                           k < origin->new_rules.count;
             k++) {
            const char *rule = origin->new_rules.items[k];
            if (!failure_is_own_miss(rule) &&
                !has_finding_about(findings, rule) &&
                !has_finding_about(&found, rule)) {
                find_witness(tracer, origin, rule, &found);
            }
        }
    }
    for (size_t i = 0; i < found.count; i++) {
        findings_add(findings, found.items[i]);
    }
    free(found.items);
}
