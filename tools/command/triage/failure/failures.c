#include "tools/command/triage/failure/failures.h"

#include <assert.h>
#include <stdint.h>

#include "sim/engine/run/simulation.h"
#include "tools/command/cli/json_tree.h"

void failures_add(struct failures *failures, const struct failure *failure,
                  const struct strvec *allow)
{
    assert(failures->count < FAILURES_MAX);
    struct failure *item = &failures->items[failures->count++];
    *item = *failure;
    item->is_allowed = allow != NULL && failure_is_allowed(failure, allow);
}

static void add_misses(struct failures *failures,
                       const struct runner_outcome *outcome,
                       const struct strvec *allow)
{
    const struct sim_failures *found = &outcome->failures;
    struct failure miss;
    for (uint32_t i = 0; i < found->n_misses; i++) {
        failure_of_miss(&miss, &found->misses[i], "");
        failures_add(failures, &miss, allow);
    }
    for (uint32_t i = 0; i < found->n_rules; i++) {
        failure_of_miss(&miss, &found->rules[i].unmet, found->rules[i].rule);
        failures_add(failures, &miss, allow);
    }
}

void failures_add_run(struct failures *failures,
                      const struct runner_outcome *outcome, bool differs,
                      const struct strvec *allow)
{
    const struct sim_run_result *result = &outcome->result;
    enum failure_type type = failure_type_of(result);
    struct failure failure;
    if (differs) {
        failure_of(&failure, result, true);
        failures_add(failures, &failure, allow);
    }
    if (type != FAILURE_NONE && type != FAILURE_EXPECTATION &&
        !outcome->failures.is_violation_expected) {
        failure_of(&failure, result, false);
        failures_add(failures, &failure, allow);
    }
    add_misses(failures, outcome, allow);
}

const struct failure *failures_first_failing(const struct failures *failures)
{
    for (size_t i = 0; i < failures->count; i++) {
        if (!failures->items[i].is_allowed) {
            return &failures->items[i];
        }
    }
    return NULL;
}

enum exit_code failures_exit_code(const struct failures *failures)
{
    enum exit_code highest = EXIT_AS_EXPECTED;
    for (size_t i = 0; i < failures->count; i++) {
        const struct failure *item = &failures->items[i];
        enum exit_code code = failure_exit_code(item->type);
        highest = !item->is_allowed && code > highest ? code : highest;
    }
    return highest;
}

void failures_put(struct sim_json_writer *json, const struct failures *failures)
{
    if (failures->count == 0) {
        return;
    }
    sim_json_open_list(json, "failures");
    for (size_t i = 0; i < failures->count; i++) {
        const struct failure *item = &failures->items[i];
        sim_json_open_object(json, NULL);
        failure_put(json, item, FAILURE_OF_RUN);
        sim_json_put_text(json, "text", item->problem);
        json_put_if_true(json, "allowed", item->is_allowed);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}
