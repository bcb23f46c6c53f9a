#include "tools/command/triage/failure/root_cause.h"

#include <stdio.h>

#include "sim/checks/rules/off.h"
#include "sim/checks/rules/rules.h"
#include "sim/engine/node/traits.h"
#include "sim/engine/run/records.h"
#include "sim/explain/stall/rejections.h"
#include "sim/explain/why/why.h"
#include "tools/command/workers/runner/runner.h"

/* The start of a run is busier than the rest, so it counts as this long. */
#define LEAST_TIME_US 100000u

bool root_cause_is_affordable(const struct sim_scenario *scenario,
                              const struct sim_run_result *result)
{
    uint64_t time_us =
        result->time_us > LEAST_TIME_US ? result->time_us : LEAST_TIME_US;
    uint64_t times = scenario->duration_us / time_us + 1;
    return scenario->expect.keeps_rules ||
           result->steps <= RUNNER_MAX_RECORDED_STEPS / times;
}

struct root_cause root_cause_find(struct sim_simulation *simulation)
{
    const struct sim_run_result *result = sim_simulation_run_result(simulation);
    struct sim_blame blame = {.rule = result->rule,
                              .led_there = result->rule != NULL};
    struct sim_why_story narrative;
    struct root_cause root_cause = {0};
    if (sim_simulation_tell_why(simulation, 0, &narrative)) {
        sim_simulation_blame(simulation, &narrative, &blame);
        sim_why_story_free(&narrative);
    }
    const char *rule = blame.led_there ? blame.rule : NULL;
    if (!blame.led_there && result->violated &&
        result->violation.property == SIM_PROGRESS) {
        rule = SIM_RULE_OF_REJECTIONS;
    }
    if (rule != NULL) {
        root_cause.step = sim_simulation_first_rule_violation(simulation, rule);
        root_cause.shown_in = blame.led_there ? blame.step : 0;
        snprintf(root_cause.rule, sizeof root_cause.rule, "%s", rule);
    }
    return root_cause;
}

bool root_cause_is_checked(const char *rule, const struct sim_node_type *type,
                           const struct sim_run_result *result)
{
    bool sees_votes = !sim_traits_of(type).hides_vote ||
                      (result->rules_off & SIM_OFF_NO_MESSAGE_READ) == 0;
    const struct sim_rule *row = sim_rule_named(rule);
    return row != NULL && sim_off_can_see(row, result->rules_off) &&
           (sees_votes || row->fact_kind != REC_FACT_VOTE);
}
