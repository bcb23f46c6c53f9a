/* Prints the line of JSON for a run, or for a process that died in one. Its
 * field names are released, and must stay. It is not built with cJSON, because
 * it has 64-bit numbers, and parts that the browser build shares. */
#include <stdlib.h>
#include <string.h>

#include "sim/checks/coverage/situations.h"
#include "sim/engine/clients/waits.h"
#include "sim/engine/run/recording_json.h"
#include "tools/command/host/load/build_name.h"
#include "tools/command/host/program/lines.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/features.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/points.h"
#include "tools/command/report/property_counts.h"
#include "tools/command/report/report.h"
#include "tools/command/report/result_json.h"
#include "tools/command/report/run_counts.h"
#include "tools/command/report/samples_json.h"
#include "tools/command/report/scope.h"
#include "tools/command/report/sites_json.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/failures.h"
#include "tools/command/triage/failure/guilty_place.h"
#include "tools/command/triage/failure/machine.h"
#include "tools/command/triage/failure/replay.h"
#include "tools/command/triage/failure/replay_state.h"

static void put_metrics(struct sim_json_writer *json,
                        const struct runner_outcome *outcome)
{
    const struct sim_run_result *r = &outcome->result;
    const struct sim_read_counts *reads = &r->read_counts;
    uint64_t wall_us = outcome->wall_us > 0 ? outcome->wall_us : 1;
    sim_json_put_number(json, "virtual_time_us", r->time_us);
    sim_json_put_number(json, "steps", r->steps);
    sim_json_put_number(json, "leaders_elected", r->elections);
    sim_json_put_number(json, "highest_term", r->highest_term);
    sim_json_put_number(json, "commits", r->commits);
    sim_json_put_number(json, "proposals", r->proposals);
    sim_json_put_number(json, "proposals_answered", r->proposals_answered);
    sim_json_put_number(json, "reads", r->reads);
    sim_json_put_number(json, "reads_by_lease", reads->by_way[SIM_WAY_LEASE]);
    sim_json_put_number(json, "reads_by_read_index",
                        reads->by_way[SIM_WAY_READ_INDEX]);
    sim_json_put_number(json, "reads_by_followers",
                        reads->by_way[SIM_WAY_FOLLOWER]);
    sim_json_put_number(json, "reads_through_log", reads->by_way[SIM_WAY_LOG]);
    sim_json_put_number(json, "reads_refused", reads->refused);
    sim_json_put_number(json, "reads_timed_out", reads->timed_out);
    sim_json_put_number(json, "sessions", r->sessions);
    sim_json_put_number(json, "history_operations", r->history);
    sim_json_put_number(json, "snapshots", r->snapshots);
    sim_json_put_number(json, "snapshots_installed", r->installs);
    sim_json_put_number(json, "configurations", r->configurations);
    sim_json_put_number(json, "faults", r->faults);
    sim_json_put_number(json, "wishes", r->requests_made);
    sim_json_put_number(json, "wishes_true", r->requests_completed);
    sim_json_put_number(json, "wishes_refused", r->requests_refused);
    sim_json_put_number(json, "crashes", r->crashes);
    sim_json_put_number(json, "restarts", r->restarts);
    sim_json_put_number(json, "messages_sent", r->messages_sent);
    sim_json_put_number(json, "messages_delivered", r->messages_delivered);
    sim_json_put_number(json, "messages_dropped", r->messages_dropped);
    sim_json_put_number(json, "messages_duplicated", r->messages_duplicated);
    sim_json_put_number(json, "bytes_sent", r->bytes_sent);
    sim_json_put_number(json, "observed_us", r->observed_us);
    sim_json_put_number(json, "leaderless_us", r->leaderless_us);
    sim_json_put_number(json, "recoveries", r->recoveries);
    sim_json_put_number(json, "recovery_us", r->recovery_us);
    sim_json_put_number(json, "longest_recovery_us", r->longest_recovery_us);
    sim_json_put_number(json, "unrecovered", r->unrecovered);
    sim_json_put_number(json, "unrecovered_us", r->unrecovered_us);
    sim_json_put_number(json, "disk_writes", r->writes);
    sim_json_put_number(json, "disk_errors", r->write_errors);
    sim_json_put_number(json, "disk_torn_records", r->torn_records);
    sim_json_put_number(json, "disk_refused_starts", r->refused_starts);
    sim_json_put_number(json, "wall_time_us", outcome->wall_us);
    sim_json_put_number(json, "steps_per_second",
                        r->steps * 1000000u / wall_us);
}

static void put_latency(struct sim_json_writer *json,
                        const struct sim_latency *latency)
{
    sim_json_put_number(json, "median_us", latency->median_us);
    sim_json_put_number(json, "p99_us", latency->p99_us);
    sim_json_put_number(json, "longest_us", latency->longest_us);
}

static void put_longest_wait(struct sim_json_writer *json,
                             const struct sim_wait *wait)
{
    char text[SIM_WAIT_TEXT_SIZE];
    if (wait->waited_us == 0) {
        sim_json_put_null(json, "longest_wait");
        return;
    }
    sim_json_open_object(json, "longest_wait");
    sim_json_put_number(json, "client", wait->client);
    sim_json_put_number(json, "waited_us", wait->waited_us);
    sim_json_put_number(json, "from_us", wait->from_us);
    sim_json_put_number(json, "until_us", wait->until_us);
    sim_json_put_text(json, "operation", sim_waits_for_name(wait->asks_for));
    sim_json_put_text(json, "key", wait->key);
    sim_json_put_bool(json, "answered", wait->end == SIM_WAIT_ANSWERED);
    sim_json_put_number(json, "given_up", wait->given_up);
    sim_json_put_number(json, "node", wait->node);
    sim_json_put_text(json, "reason", sim_wait_reason_name(wait->reason));
    sim_json_put_number(json, "leaderless_us", wait->leaderless_us);
    sim_json_put_text(json, "text", sim_wait_describe(wait, text));
    sim_json_close_object(json);
}

static void put_client_waits(struct sim_json_writer *json,
                             const struct sim_run_result *result,
                             uint32_t nodes)
{
    sim_json_open_object(json, "latencies");
    for (uint32_t kind = 0; kind < SIM_WAITS_FOR_COUNT; kind++) {
        if (report_has_waits(result, kind)) {
            sim_json_open_object(json, sim_waits_for_name(kind));
            sim_json_put_number(json, "answers", result->latencies[kind].count);
            put_latency(json, &result->latencies[kind]);
            sim_json_put_number(json, "longest_without_us",
                                result->longest_without_us[kind]);
            sim_json_close_object(json);
        }
    }
    sim_json_close_object(json);
    sim_json_open_list(json, "latencies_by_node");
    for (uint32_t node = 1; node <= nodes; node++) {
        sim_json_open_object(json, NULL);
        sim_json_put_number(json, "node", node);
        sim_json_put_number(json, "requests",
                            result->latencies_of_nodes[node].count);
        sim_json_put_number(json, "unanswered", result->silent[node]);
        put_latency(json, &result->latencies_of_nodes[node]);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
    put_longest_wait(json, &result->longest_wait);
    sim_json_put_number(json, "overloaded_waits", result->overloaded_waits);
    sim_json_put_number(json, "backlog", result->backlog);
}

/* Writes the features that the node lacks and the scenario would use. */
static void put_missing_features(struct sim_json_writer *json,
                                 const struct report *report)
{
    uint32_t has = report->options->simulation.node_type->features;
    uint32_t needed = report->unmet_needs.features;
    bit_names_put(json, "lacks",
                  sim_scenario_lacks(report->scenario,
                                     report->options->simulation.node_type) |
                      needed,
                  sim_feature_name);
    json_put_if_true(json, "needs_builtin", report->unmet_needs.builtin);
    bit_names_put(json, "is_without",
                  sim_scenario_uses(report->scenario) & ~has & ~needed,
                  sim_feature_name);
}

static void put_property_counts(struct sim_json_writer *json,
                                const struct report *report,
                                const struct sim_run_result *result)
{
    struct property_counts counts = {.listed = 0};
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        enum sim_property property = (enum sim_property)i;
        counts.evaluated[i] = result->evaluated[property];
        counts.compared[i] = result->compared[i];
        if (report_has_property(report, property)) {
            counts.listed |= property_bit(i);
        }
        if (scope_limit(property, report->options->simulation.node_type,
                        result) != NULL) {
            counts.partly |= property_bit(i);
        }
    }
    property_counts_put(json, &counts);
}

/* Writes what the run could not test. A brief report lists unchecked rules only
 * if they differ from those that the node's type implies. */
static void put_scope(struct sim_json_writer *json, const struct report *report)
{
    const struct sim_node_type *type = report->options->simulation.node_type;
    struct scope scope = scope_of_run(type, &report->outcome->result);
    bool is_brief = report->options->is_brief;
    json_put_if_any(json, "unsynced_folder",
                    report->outcome->result.unsynced_folder);
    if (!is_brief) {
        scope_put_untested(json, &scope);
    }
    if (report->scenario->expect.keeps_rules &&
        (!is_brief || scope.rules_off != scope_of(type).rules_off)) {
        scope_put_rules_off(json, &scope);
    }
}

static void put_coverage(struct sim_json_writer *json,
                         const struct sim_run_result *result)
{
    sim_json_open_object(json, "situations");
    for (unsigned i = 0; i < SIM_SITUATION_COUNT; i++) {
        sim_json_put_number(json, sim_situation_name((enum sim_situation)i),
                            result->situations[i]);
    }
    sim_json_close_object(json);
}

/* Writes a text as a list of its lines. */
static void put_lines(struct sim_json_writer *json, const char *name,
                      const char *text)
{
    sim_json_open_list(json, name);
    for (const char *line = text; *line != '\0';) {
        size_t size = strcspn(line, "\n");
        char *copy = sim_format("%.*s", (int)size, line);
        sim_json_put_text(json, NULL, copy);
        free(copy);
        line += size + (line[size] == '\n' ? 1 : 0);
    }
    sim_json_close_list(json);
}

static void put_failure(struct sim_json_writer *json,
                        const struct failure *failure)
{
    if (failure->type == FAILURE_NONE) {
        sim_json_put_null(json, "failure");
        return;
    }
    sim_json_open_object(json, "failure");
    failure_put(json, failure, FAILURE_OF_RUN);
    sim_json_close_object(json);
}

static void put_rule_violations(struct sim_json_writer *json,
                                const struct sim_run_result *result)
{
    sim_json_open_list(json, "breaches");
    for (uint32_t i = 0; i < result->n_breaches; i++) {
        sim_json_open_object(json, NULL);
        sim_json_put_text(json, "rule", result->breaches[i].rule);
        sim_json_put_number(json, "time_us", result->breaches[i].time_us);
        sim_json_put_number(json, "node", result->breaches[i].node);
        sim_json_close_object(json);
    }
    sim_json_close_list(json);
}

/* Writes the result of searching other seeds for a saved failure. */
static void put_search(struct sim_json_writer *json,
                       const struct replay *replay)
{
    const struct replay_search *search = &replay->search;
    sim_json_open_object(json, "search");
    sim_json_put_number(json, "runs", search->runs);
    sim_json_put_bool(json, "found", search->found);
    json_put_if_nonzero(json, "failed_otherwise", search->n_other_failures);
    if (replay_state(replay) != REPLAY_STATE_FIXED) {
        json_put_if_nonzero(json, "broke_rule", search->n_rule_broken);
    }
    json_put_if_true(json, "test_broke_rule", replay->is_broken_in_test);
    if (search->found) {
        sim_json_put_seed(json, "seed", search->seed);
    }
    json_put_if_any(json, "saved", search->saved_path);
    sim_json_close_object(json);
}

static void put_replay_result(struct sim_json_writer *json,
                              const struct replay *replay)
{
    const struct sim_parting *divergence = &replay->divergence;
    sim_json_open_object(json, "replay");
    char text[SIM_RECORDED_STEP_SIZE];
    bool blames_mend = replay_blames_mend(replay);
    sim_json_put_text(
        json, "end",
        replay_end_name(blames_mend ? REPLAY_OUTDATED : replay->end));
    sim_json_put_bool(json, "followed",
                      replay->has_recording && !divergence->parted);
    sim_json_put_bool(json, "same_hash", replay->same_hash);
    sim_json_put_text(json, "state", replay_labels[replay_state(replay)].key);
    if (replay_state(replay) == REPLAY_STATE_FIXED) {
        sim_json_put_text(json, "evidence",
                          replay_rests_on_rate(replay) ? "rate" : "run");
    }
    json_put_if_true(json, "raftsim_changed",
                     replay->raftsim_changed || blames_mend);
    json_put_if_true(json, "binary_changed", replay->binary_changed);
    json_put_if_true(json, "check_off", replay->is_check_off);
    json_put_if_true(json, "too_slow", replay->search.is_too_slow);
    json_put_if_nonzero(json, "guilty_step", replay->root_cause.step);
    if (replay_state(replay) != REPLAY_STATE_FIXED) {
        json_put_if_nonzero(json, "breaks_rule_in_step",
                            replay->violation_step);
    }
    guilty_place_put(json, "other_place", &replay->other_place);
    if (replay->search.runs > 0) {
        put_search(json, replay);
    }
    if (divergence->parted) {
        sim_json_put_number(json, "parted_at_step", divergence->step);
    }
    if (divergence->parted && divergence->has_recorded) {
        sim_json_put_text(json, "recorded",
                          sim_recorded_step_print(&divergence->recorded, text));
    }
    if (divergence->parted && divergence->has_here) {
        sim_json_put_text(json, "here",
                          sim_recorded_step_print(&divergence->here, text));
    }
    sim_json_close_object(json);
}

static void put_run_difference(struct sim_json_writer *json,
                               const struct sim_difference *difference)
{
    static const char *const part_names[SIM_PART_COUNT] = {"moment", "input",
                                                           "outputs", "state"};
    sim_json_open_object(json, "difference");
    sim_json_put_number(json, "step", difference->step);
    sim_json_put_number(json, "time_us", difference->sides[0].time_us);
    sim_json_put_bool(json, "at_end", difference->at_end);
    sim_json_open_list(json, "parts");
    for (int i = 0; i < SIM_PART_COUNT; i++) {
        if (difference->parts[i]) {
            sim_json_put_text(json, NULL, part_names[i]);
        }
    }
    sim_json_close_list(json);
    for (int i = 0; i < 2; i++) {
        const struct sim_side *side = &difference->sides[i];
        sim_json_open_object(json, i == 0 ? "first" : "second");
        sim_json_put_number(json, "time_us", side->time_us);
        sim_json_put_bool(json, "has_step", side->has_step);
        put_lines(json, "story", side->trace);
        sim_json_close_object(json);
    }
    char *text = report_difference_text(difference);
    sim_json_put_text(json, "text", text);
    free(text);
    sim_json_close_object(json);
}

/* Writes how the run ended, and what went wrong. */
static void put_ending(struct sim_json_writer *json,
                       const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    const struct failure failure = report_failure(report);
    if (report_exit_code(report) != EXIT_AS_EXPECTED) {
        sim_json_put_text(json, "problem", failure.problem);
    }
    result_json_put_violation(json, "violation", result);
    result_json_put_unmet(json, "unmet", report->outcome);
    if (report->expectations != NULL) {
        report_put_expectations(json, report->expectations);
    }
    if (report->remarks != NULL) {
        result_json_put_remarks(json, "remarks", report->remarks);
    }
    if (report->options->is_brief) {
        run_counts_put(json, result);
        json_put_if_true(json, "idle", result->was_idle);
        sim_json_put_hash(json, "struck_steps", result->struck.steps);
        sim_json_put_hash(json, "struck_nemeses", result->struck.nemeses);
    }
    if (report->options->is_brief && report->options->keeps_coverage) {
        sim_json_put_hash(json, "points", points_reached(result));
        sim_json_put_hash(json, "log_relations", result->log_relations);
        sim_json_put_number(json, "largest_batch",
                            report->outcome->largest_batch);
    }
    sites_json_put(json, report->options->sites);
    if (result->verdict == SIM_VERDICT_CONTRACT) {
        sim_json_put_text(json, "contract", result->contract);
        json_put_if_any(json, "headline", result->headline);
    }
    if (report->last_steps != NULL) {
        put_lines(json, "last_steps", report->last_steps);
    }
    sim_json_put_bool(json, "double_checked", report->twice);
    if (report->difference != NULL) {
        put_run_difference(json, report->difference);
    }
    put_failure(json, &failure);
    if (report->failures != NULL) {
        failures_put(json, report->failures);
    }
    if (result->n_breaches > 0) {
        put_rule_violations(json, result);
    }
    if (report->diagnosis != NULL) {
        sim_json_put_bool(json, "diagnosed", true);
        diagnosis_put(json, report->diagnosis);
    } else if (failure.type != FAILURE_NONE) {
        struct diagnosis diagnosis =
            diagnosis_of_notes(report->options->simulation.node_type, result);
        diagnosis_put(json, &diagnosis);
        diagnosis_clear(&diagnosis);
    }
    json_put_if_true(json, "continues", report->continues);
    json_put_if_any(json, "continues_at", report->continues_at);
    json_put_if_any(json, "kept", report->saved_path);
    if (report->replay != NULL) {
        put_replay_result(json, report->replay);
    }
}

void report_put_implementation(struct sim_json_writer *json,
                               const struct runner_options *options)
{
    sim_json_put_text(json, "node", options->node);
    implementation_put_substituted(
        json, program_substituted(options->simulation.node_type));
    const struct strvec *guesses =
        program_guesses(options->simulation.node_type);
    if (guesses->count > 0) {
        json_put_strings(json, "guesses", guesses);
    }
}

void report_print_json(const struct report *report, FILE *out)
{
    const struct sim_run_result *result = &report->outcome->result;
    struct sim_json_writer *json = &(struct sim_json_writer){.text = NULL};
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "scenario", report->path);
    if (report->scenario->description != NULL) {
        sim_json_put_text(json, "description", report->scenario->description);
    }
    sim_json_put_seed(json, "seed", result->seed);
    const char *verdict = result_json_verdict(result);
    if (report_fails_strict(report)) {
        verdict = "tested_nothing";
    } else if (report_is_not_tested(report)) {
        verdict = "not_tested";
    } else if (report_is_undecided(report)) {
        verdict = "not_evaluated";
    } else if (report->is_allowed) {
        verdict = "allowed";
    } else if (report->differs) {
        verdict = "not_repeatable";
    }
    sim_json_put_text(json, "verdict", verdict);
    bool is_undecided = report->is_single && (report_is_not_tested(report) ||
                                              report_is_undecided(report));
    sim_json_put_number(json, "exit_code",
                        is_undecided ? EXIT_UNEXPECTED
                                     : report_exit_code(report));
    sim_json_put_hash(json, "hash", result->hash);
    sim_json_put_number(json, "nodes", report->scenario->nodes);
    report_put_implementation(json, report->options);
    if (report->scenario->shrunk_with != NULL) {
        sim_json_put_text(json, "shrunk_with", report->scenario->shrunk_with);
    }
    json_put_if_true(
        json, "raftsim_changed",
        machine_differs_for_scenario(report->scenario,
                                     report->options->simulation.node_type));
    put_missing_features(json, report);
    put_metrics(json, report->outcome);
    if (!report->options->is_brief) {
        put_client_waits(json, result, report->scenario->nodes);
    }
    sim_json_put_bool(json, "checks", report->options->simulation.checks);
    put_property_counts(json, report, result);
    put_scope(json, report);
    if (!report->options->is_brief) {
        put_coverage(json, result);
        report_put_drawn(json, report->scenario);
    }
    if (report->samples != NULL) {
        samples_json_put(json, "samples", report->samples);
    }
    if (report->line_coverage != NULL) {
        lines_put(json, report->line_coverage);
    }
    if (report->sources != NULL && report->sources->count > 0) {
        json_put_strings(json, "sources", report->sources);
        sim_json_put_hash(json, "build",
                          build_name(report->options->node,
                                     report->options->simulation.node_type,
                                     report->sources));
    }
    if (report->cost != NULL) {
        program_cost_put(json, report->cost);
    }
    put_ending(json, report);
    sim_json_put_text(json, "repeat", report->repro_command);
    json_print_line(json, out);
}

void report_print_death_json(const struct death_report *report, FILE *out)
{
    struct sim_json_writer *json = &(struct sim_json_writer){.text = NULL};
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, report->for_explain ? "file" : "scenario",
                      report->path);
    sim_json_put_seed(json, "seed", report->seed);
    sim_json_put_text(json, "verdict",
                      report->is_allowed ? "allowed" : report->failure->what);
    sim_json_put_text(json, "problem", report->failure->kind);
    sim_json_put_number(json, "steps", report->steps);
    report_put_implementation(json, report->options);
    put_lines(json, "last_steps",
              report->last_steps != NULL ? report->last_steps : "");
    put_failure(json, report->failure);
    if (report->failures != NULL) {
        failures_put(json, report->failures);
    }
    diagnosis_put(json, report->diagnosis);
    if (!report->for_explain) {
        sim_json_put_number(json, "exit_code",
                            report->failures != NULL
                                ? failures_exit_code(report->failures)
                                : EXIT_BROKEN);
    }
    if (report->replay != NULL) {
        sim_json_open_object(json, "replay");
        sim_json_put_text(json, "end", replay_end_name(report->replay->end));
        sim_json_put_text(json, "state",
                          replay_labels[replay_state(report->replay)].key);
        json_put_if_true(json, "binary_changed",
                         report->replay->binary_changed);
        sim_json_close_object(json);
    }
    sim_json_put_text(json, "repeat", report->repro_command);
    json_print_line(json, out);
}
