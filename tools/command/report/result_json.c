#include "tools/command/report/result_json.h"

#include "sim/base/remarks.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/stall_kind.h"
#include "sim/engine/run/simulation.h"

const char *result_json_verdict(const struct sim_run_result *result)
{
    static const char *const labels[] = {
        [SIM_VERDICT_RUNNING] = "interrupted",
        [SIM_VERDICT_AS_EXPECTED] = "as_expected",
        [SIM_VERDICT_UNEXPECTED] = "unexpected",
        [SIM_VERDICT_CONTRACT] = "contract",
        [SIM_VERDICT_STEP_LIMIT] = "step_limit",
        [SIM_VERDICT_TIME_LIMIT] = "time_limit",
    };
    return labels[result->verdict];
}

void result_json_put_violation(struct sim_json_writer *json, const char *name,
                               const struct sim_run_result *result)
{
    const struct sim_violation *violation = &result->violation;
    if (!result->violated) {
        sim_json_put_null(json, name);
        return;
    }
    sim_json_open_object(json, name);
    sim_json_put_text(json, "property", sim_property_name(violation->property));
    sim_json_put_text(json, "check", result->check);
    sim_json_put_number(json, "step", violation->step);
    sim_json_put_number(json, "time_us", violation->time_us);
    sim_json_open_list(json, "nodes");
    for (uint32_t i = 0; i < violation->n_nodes; i++) {
        sim_json_put_number(json, NULL, violation->nodes[i]);
    }
    sim_json_close_list(json);
    sim_json_put_text(json, "text", violation->text);
    sim_json_put_text(json, "headline", result->headline);
    if (result->stall != SIM_STALL_UNNAMED) {
        sim_json_put_text(json, "stall", sim_stall_kind_name(result->stall));
    }
    sim_json_close_object(json);
}

void result_json_put_unmet(struct sim_json_writer *json, const char *name,
                           const struct runner_outcome *outcome)
{
    const struct sim_run_result *result = &outcome->result;
    sim_json_open_list(json, name);
    for (uint32_t i = 0; i < result->n_unmet; i++) {
        sim_json_open_object(json, NULL);
        sim_json_put_text(json, "pointer", result->unmet[i].pointer);
        sim_json_put_text(json, "text", result->unmet[i].text);
        if (result->unmet_kinds[i] == SIM_UNMET_CUT_SHORT) {
            sim_json_put_bool(json, "cut_short", true);
        }
        if (outcome->obstacles[i][0] != '\0') {
            sim_json_put_text(json, "in_the_way", outcome->obstacles[i]);
        }
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}

void result_json_put_remarks(struct sim_json_writer *json, const char *name,
                             const struct sim_remarks *remarks)
{
    sim_json_open_list(json, name);
    for (size_t i = 0; i < remarks->count; i++) {
        const struct sim_remark *remark = &remarks->items[i];
        sim_json_open_object(json, NULL);
        sim_json_put_text(json, "id", sim_remark_name(remark->kind));
        sim_json_put_text(json, "pointer", remark->pointer);
        sim_json_put_text(json, "text", remark->text);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}
