#include "tools/command/triage/failure/failures.h"

#include <assert.h>
#include <inttypes.h>
#include <stdint.h>

#include "sim/base/text.h"
#include "sim/engine/run/simulation.h"
#include "tools/command/cli/json_tree.h"

static struct sim_text add_item(struct failures *failures,
                                const struct failure *id,
                                const struct strvec *allow)
{
    assert(failures->count < FAILURES_MAX);
    struct failure_item *item = &failures->items[failures->count++];
    item->id = *id;
    item->is_allowed = allow != NULL && failure_is_allowed(id, allow);
    return sim_text_in(item->text, sizeof item->text);
}

void failures_add(struct failures *failures, const struct failure *id,
                  const char *text, const struct strvec *allow)
{
    struct sim_text room = add_item(failures, id, allow);
    sim_text_put(&room, text);
}

static void add_miss(struct failures *failures, const struct sim_unmet *miss,
                     const char *rule, const struct strvec *allow)
{
    struct failure id;
    failure_of_miss(&id, miss->pointer, rule);
    struct sim_text text = add_item(failures, &id, allow);
    sim_text_add(&text, "%s: %s", miss->pointer, miss->text);
}

static void add_misses(struct failures *failures,
                       const struct runner_outcome *outcome,
                       const struct strvec *allow)
{
    const struct sim_failures *found = &outcome->failures;
    for (uint32_t i = 0; i < found->n_misses; i++) {
        add_miss(failures, &found->misses[i], "", allow);
    }
    for (uint32_t i = 0; i < found->n_rules; i++) {
        add_miss(failures, &found->rules[i].unmet, found->rules[i].rule, allow);
    }
}

static void add_end(struct failures *failures,
                    const struct sim_run_result *result,
                    const struct strvec *allow)
{
    struct failure id;
    failure_of(&id, result, false);
    struct sim_text text = add_item(failures, &id, allow);
    if (id.type == FAILURE_VIOLATION) {
        sim_text_add(&text, "%s was violated in step %" PRIu64, id.what,
                     result->violation.step);
    } else if (id.type == FAILURE_CONTRACT) {
        sim_text_add(&text, "%s%s",
                     result->headline[0] != '\0' ? "" : "broke the contract: ",
                     result->contract);
    } else {
        sim_text_put(&text, "undecided, stopped at a limit");
    }
}

void failures_add_run(struct failures *failures,
                      const struct runner_outcome *outcome, bool differs,
                      const struct strvec *allow)
{
    const struct sim_run_result *result = &outcome->result;
    enum failure_type type = failure_type_of(result);
    if (differs) {
        struct failure id;
        failure_of(&id, result, true);
        failures_add(failures, &id, "not reproducible", allow);
    }
    if (type != FAILURE_NONE && type != FAILURE_EXPECTATION &&
        !outcome->failures.is_violation_expected) {
        add_end(failures, result, allow);
    }
    add_misses(failures, outcome, allow);
}

const struct failure_item *
failures_first_failing(const struct failures *failures)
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
        const struct failure_item *item = &failures->items[i];
        enum exit_code code = failure_exit_code(item->id.type);
        highest = !item->is_allowed && code > highest ? code : highest;
    }
    return highest;
}

void failure_put_members(struct sim_json_writer *json,
                         const struct failure *failure)
{
    sim_json_put_text(json, "what", failure->what);
    sim_json_put_text(json, "kind", failure->kind);
    json_put_if_any(json, "site", failure->site);
    json_put_if_any(json, "check", failure->check);
    json_put_if_any(json, "rule", failure->rule);
}

void failures_put(struct sim_json_writer *json, const struct failures *failures)
{
    if (failures->count == 0) {
        return;
    }
    sim_json_open_list(json, "failures");
    for (size_t i = 0; i < failures->count; i++) {
        const struct failure_item *item = &failures->items[i];
        sim_json_open_object(json, NULL);
        failure_put_members(json, &item->id);
        sim_json_put_text(json, "text", item->text);
        json_put_if_true(json, "allowed", item->is_allowed);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}
