#include "tools/command/triage/failure/regression.h"

#include <cjson/cJSON.h>
#include <inttypes.h>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/host/load/node.h"

#define TIMING "/needs_timing"
#define ORIGIN "/shrunk_with"
#define ADVICE ", so this pass does not show a fix; replay the saved failure"

/* Users commit this hash, so it must never change. */
static uint64_t hash_steps(const struct sim_recording *recording,
                           uint64_t steps)
{
    struct sim_hash hash = {0};
    for (size_t i = 0; i < steps && i < recording->n_steps; i++) {
        const struct sim_recorded_step *step = &recording->steps[i];
        sim_hash_word(&hash, step->time_us);
        sim_hash_word(&hash, step->node);
        sim_hash_word(&hash, step->input);
        sim_hash_word(&hash, step->message);
        sim_hash_word(&hash, step->from);
    }
    return hash.state;
}

/* Returns the number of the first step that got a message, or 0. */
static uint64_t first_delivery(const struct sim_recording *recording)
{
    for (size_t i = 0; i < recording->n_steps; i++) {
        if (recording->steps[i].input == SIM_INPUT_MESSAGE) {
            return i + 1;
        }
    }
    return 0;
}

cJSON *regression_timing(const struct sim_recording *recording,
                         const struct root_cause *root_cause)
{
    bool has_rule =
        root_cause->step > 0 && root_cause->step <= recording->n_steps;
    uint64_t steps = has_rule ? root_cause->step : first_delivery(recording);
    struct sim_phrase hash =
        sim_phrase("0x%016" PRIx64, hash_steps(recording, steps));

    cJSON *timing = cJSON_CreateObject();
    if (steps > 0) {
        cJSON_AddNumberToObject(timing, "steps", (double)steps);
        cJSON_AddStringToObject(timing, "hash", hash.text);
    }
    if (has_rule) {
        cJSON_AddStringToObject(timing, "rule", root_cause->rule);
    }
    return timing;
}

static void remark_dependence(const char *pointer, struct sim_remarks *remarks)
{
    sim_remarks_add(
        remarks, SIM_REMARK_UNCONFIRMED, pointer,
        "the failure may depend on the nodes' random numbers" ADVICE);
}

/* Repeats the run, and compares it with the one that failed. */
static void remark_timing(const struct sim_scenario *scenario,
                          const struct runner_options *options,
                          struct sim_remarks *remarks)
{
    const struct sim_timing *timing = &scenario->timing;
    struct runner_options again = {.simulation = options->simulation,
                                   .node = options->node,
                                   .is_brief = true,
                                   .is_quiet = true,
                                   .rule = timing->rule};
    struct runner_outcome outcome;
    again.simulation.checks = true;
    again.simulation.recording = sim_recording_new();
    runner_run(scenario, &again, NULL, &outcome);
    bool is_same =
        hash_steps(again.simulation.recording, timing->steps) == timing->hash;
    sim_recording_free(again.simulation.recording);

    /* The hash is that of the file's own seed. */
    bool is_comparable =
        options->simulation.seed == scenario->seed && !outcome.interrupted;
    if (outcome.violation_step > 0) {
        sim_remarks_add(remarks, SIM_REMARK_MISSED, TIMING,
                        "the run missed the failure, but step %" PRIu64
                        " still breaks the rule %s" ADVICE,
                        outcome.violation_step, timing->rule);
    } else if (!is_same && is_comparable) {
        sim_remarks_add(remarks, SIM_REMARK_MISSED, TIMING,
                        "the nodes' timing has changed and the run missed the "
                        "situation of the failure" ADVICE);
    } else if (!is_same || timing->rule == NULL ||
               !root_cause_is_checked(timing->rule,
                                      options->simulation.node_type,
                                      &outcome.result)) {
        remark_dependence(TIMING, remarks);
    }
}

/* Remarks on an optional fault whose event did not come, or came in vain. A fix
 * may be the reason. */
static void remark_skipped_fault(const struct sim_scenario *scenario,
                                 struct sim_remarks *remarks)
{
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        struct sim_phrase pointer = sim_phrase("/faults/%" PRIu32, i);
        const struct sim_remark *remark =
            sim_remarks_find(remarks, pointer.text);
        if (remark != NULL && remark->kind == SIM_REMARK_OPTIONAL &&
            scenario->faults[i].trigger.kind == SIM_TRIGGER_WHEN) {
            sim_remarks_add(remarks, SIM_REMARK_UNCONFIRMED, ORIGIN,
                            "%s did not take effect" ADVICE, pointer.text);
            return;
        }
    }
}

void regression_remark(const struct sim_scenario *scenario,
                       const struct runner_options *options,
                       const struct sim_run_result *result,
                       struct sim_remarks *remarks)
{
    /* The built-in Raft is only the control for another Raft's file. */
    bool is_control =
        scenario->shrunk_with != NULL && node_is_builtin(options->node);
    if (result->verdict != SIM_VERDICT_AS_EXPECTED || result->violated ||
        is_control) {
        return;
    }

    if (scenario->needs_timing) {
        remark_timing(scenario, options, remarks);
    } else if (scenario->shrunk_with == NULL) {
        return;
    } else if (scenario->has_seed || scenario->has_random_seed) {
        remark_dependence(ORIGIN, remarks); /* An earlier release wrote it. */
    } else {
        remark_skipped_fault(scenario, remarks);
    }
}

const struct sim_remark *regression_doubt(const struct sim_remarks *remarks)
{
    const struct sim_remark *remark = sim_remarks_find(remarks, TIMING);
    return remark != NULL ? remark : sim_remarks_find(remarks, ORIGIN);
}
