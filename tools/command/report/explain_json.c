#include "tools/command/report/explain_json.h"

#include "sim/checks/safety/checker.h"
#include "tools/command/report/result_json.h"

static void put_text_or_null(struct sim_json_writer *json, const char *name,
                             const char *text)
{
    if (text != NULL) {
        sim_json_put_text(json, name, text);
    } else {
        sim_json_put_null(json, name);
    }
}

/* Writes the text, unless it is NULL. */
static void put_name(struct sim_json_writer *json, const char *name,
                     const char *text)
{
    if (text != NULL) {
        sim_json_put_text(json, name, text);
    }
}

static void put_line(struct sim_json_writer *json, const char *name,
                     const struct sim_why_line *line)
{
    sim_json_open_object(json, name);
    sim_json_put_number(json, "step", line->step);
    sim_json_put_number(json, "time_us", line->time_us);
    if (line->node == SIM_NONE) {
        sim_json_put_null(json, "node");
    } else {
        sim_json_put_number(json, "node", line->node);
    }
    sim_json_put_bool(json, "breach", line->breach);
    sim_json_put_text(json, "text", line->text);
    put_name(json, "rule", line->rule);
    put_name(json, "role", line->role);
    put_name(json, "input", line->input);
    if (line->from != SIM_NONE) {
        sim_json_put_number(json, "from", line->from);
    }
    put_name(json, "message", line->message);
    sim_json_close_object(json);
}

static void put_narrative(struct sim_json_writer *json,
                          const struct sim_why_story *narrative)
{
    sim_json_put_bool(json, "traced", narrative->told);
    sim_json_open_list(json, "steps");
    for (size_t i = 0; i < narrative->n_lines; i++) {
        put_line(json, NULL, &narrative->lines[i]);
    }
    sim_json_close_list(json);
    sim_json_put_number(json, "steps_left_out", narrative->n_left_out);
    put_text_or_null(json, "rule", narrative->rule);
    if (narrative->has_breach) {
        put_line(json, "first_breach", &narrative->breach);
    } else {
        sim_json_put_null(json, "first_breach");
    }
}

static void put_inevitability(struct sim_json_writer *json,
                              const struct inevitability *inevitability)
{
    sim_json_open_object(json, "decided");
    sim_json_put_number(json, "always_us", inevitability->always_us);
    sim_json_put_number(json, "tries", inevitability->tries);
    sim_json_open_list(json, "moments");
    for (uint32_t i = 0; i < inevitability->count; i++) {
        sim_json_open_object(json, NULL);
        sim_json_put_number(json, "time_us", inevitability->points[i].time_us);
        sim_json_put_number(json, "failed", inevitability->points[i].failed);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
    sim_json_close_object(json);
}

void explain_put_members(struct sim_json_writer *json, const char *path,
                         const struct runner_outcome *outcome,
                         const struct sim_why_story *narrative,
                         const struct sim_remarks *remarks,
                         const struct inevitability *inevitability,
                         const char *repeat)
{
    const struct sim_run_result *result = &outcome->result;
    sim_json_put_text(json, "file", path);
    sim_json_put_seed(json, "seed", result->seed);
    sim_json_put_text(json, "verdict", result_json_verdict(result));
    sim_json_put_number(json, "run_steps", result->steps);
    sim_json_put_number(json, "run_time_us", result->time_us);
    result_json_put_violation(json, "violation", result);
    put_text_or_null(json, "property",
                     result->violated
                         ? sim_property_text(result->violation.property)
                         : NULL);
    result_json_put_unmet(json, "unmet", outcome);
    if (result->verdict == SIM_VERDICT_CONTRACT) {
        sim_json_put_text(json, "contract", result->contract);
        if (result->headline[0] != '\0') {
            sim_json_put_text(json, "headline", result->headline);
        }
    }
    if (outcome->obstacles[SIM_OBSTACLE_TO_PROGRESS][0] != '\0') {
        sim_json_put_text(json, "in_the_way",
                          outcome->obstacles[SIM_OBSTACLE_TO_PROGRESS]);
    }
    if (narrative != NULL) {
        put_narrative(json, narrative);
    }
    if (remarks != NULL) {
        result_json_put_remarks(json, "remarks", remarks);
    }
    if (inevitability != NULL && inevitability->count > 0) {
        put_inevitability(json, inevitability);
    }
    put_text_or_null(json, "repeat", repeat);
}
