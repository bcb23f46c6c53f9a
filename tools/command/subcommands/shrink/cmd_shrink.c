#define _POSIX_C_SOURCE 200809L

#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_pretty.h"
#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/scenario/expand.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/load/node.h"
#include "tools/command/process/jobs_option.h"
#include "tools/command/process/pool.h"
#include "tools/command/program/program.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/origin.h"
#include "tools/command/runner/request.h"
#include "tools/command/shrink/shrink.h"
#include "tools/command/shrink/tree.h"

#define USUAL_TIME_US UINT64_C(60000000)

struct shrinking {
    struct run_request request;
    const struct command_line *line;
    const char *output; /* NULL means standard output. */
    uint64_t seed;      /* The failure has this seed. */
    uint64_t limit_us;
    const char *control;      /* NULL means the usual one. */
    const char *file;         /* The failure came from this file. */
    bool json;                /* A summary goes to standard output. */
    bool is_late;             /* The time or the runs ran out. */
    struct artifact artifact; /* It is zeroed if the file is a scenario. */
    char *origin;             /* It is the note of origin.h, or NULL. */
    struct shrink shrink;
};

static const struct option_row options[] = {
    {.group = run_request_rows, .offset = offsetof(struct shrinking, request)},
    {.name = "control",
     .value = "NODE|COMMAND",
     .type = &option_text,
     .offset = offsetof(struct shrinking, control),
     .hint = HINT_NODE,
     .help = "A correct implementation, which has to pass the result: a node, "
             "as for --node, or another raftsim command (default: 'builtin', "
             "unless that is what failed)."},
    {.name = "output",
     .letter = 'o',
     .value = "FILE",
     .type = &option_text,
     .offset = offsetof(struct shrinking, output),
     .hint = HINT_FILE,
     .help = "Write the scenario to FILE (default: standard output)."},
    {.group = jobs_option,
     .offset = offsetof(struct shrinking, shrink.oracle.workers)},
    {.name = "time",
     .value = "DURATION",
     .type = &option_duration,
     .offset = offsetof(struct shrinking, limit_us),
     .help = "Stop after this time, with the smallest scenario found so far "
             "(default: 60s; with --runs, no limit)."},
    {.name = "runs",
     .value = "N",
     .type = &option_count,
     .offset = offsetof(struct shrinking, shrink.oracle.max_runs),
     .help = "Try no further change after N runs. Without --time, the result "
             "is the same for any -j and on any machine."},
    {.name = "json",
     .type = &option_flag,
     .offset = offsetof(struct shrinking, json),
     .help = "With -o FILE, print one line of JSON that has \"smaller\", "
             "\"steps_before\", \"steps\" and \"out_of_time\"."},
    {0},
};

/* Ends a line on stderr with the implementation that ran. */
static void end_line(const struct shrinking *shrinking)
{
    implementation_end_line(
        shrinking->request.node,
        program_substituted(shrinking->shrink.oracle.node_type), stderr);
}

/* Returns whether the failure can be shrunk, and prints why if not. */
static bool can_shrink(struct shrinking *shrinking, const char *path,
                       const struct failure *failure)
{
    struct shrink *shrink = &shrinking->shrink;
    const char *reason =
        failure_unshrinkable(failure, shrink->control.command != NULL);
    shrink->needs_control = failure_unshrinkable(failure, false) != NULL;
    if (reason != NULL) {
        fprintf(stderr, "raftsim: %s: %s", input_name(path), reason);
        end_line(shrinking);
    }
    return reason == NULL;
}

static void begin_with(struct shrinking *shrinking, const char *expanded,
                       const struct failure *failure)
{
    struct shrink *shrink = &shrinking->shrink;
    shrink->best.scenario = cJSON_Parse(expanded);
    shrink->best.run.seed = shrinking->seed;
    shrink->oracle.wanted = *failure;
    shrink_expectations(shrink->best.scenario, &shrink->oracle.wanted);
}

/* Loads the node that was typed, or else `node`, which the file at `path`
 * names. The built-in library is the default control for any other node, and
 * has none itself. */
static enum exit_code choose_node(struct shrinking *shrinking, const char *node,
                                  const char *path)
{
    enum exit_code code =
        run_request_load(&shrinking->request, node, path, shrinking->line,
                         &shrinking->shrink.oracle.node_type);
    const char *control = shrinking->control;
    if (control == NULL && !node_is_builtin(shrinking->request.node)) {
        control = NODE_BUILTIN;
    }
    if (control != NULL) {
        shrinking->shrink.control =
            control_of(control, shrinking->line->program);
    }
    return code;
}

/* Returns the name of the limit that has stopped the oracle. */
static const char *limit_of(const struct oracle *oracle)
{
    return oracle_is_out_of_runs(oracle) ? "runs" : "time";
}

/* Prints why the failure was not seen, and returns the exit code. */
static enum exit_code print_not_seen(const struct shrinking *shrinking,
                                     const char *path)
{
    const struct oracle *oracle = &shrinking->shrink.oracle;
    const char *file = input_name(path);
    const struct shrink *shrink = &shrinking->shrink;
    if (shrink->control_result == CONTROL_UNUSABLE) {
        fprintf(stderr, "raftsim: --control %s: it cannot run this scenario\n",
                control_name(&shrink->control));
        return EXIT_BAD_INPUT;
    }
    if (shrink->control_result == CONTROL_FAILS && shrink->needs_control) {
        fprintf(stderr,
                "raftsim: %s: cannot shrink this failure, because %s does not "
                "meet the expectation either; name an implementation that "
                "does with --control\n",
                file, control_name(&shrink->control));
        return EXIT_BAD_INPUT;
    }
    if (oracle->error != 0) {
        fprintf(stderr, "raftsim: cannot start a process: %s\n",
                strerror(oracle->error));
        return EXIT_BAD_INPUT;
    }
    if (runner_is_interrupted()) {
        fprintf(stderr,
                "raftsim: %s: interrupted before the failure was reproduced\n",
                file);
        return EXIT_INTERRUPTED;
    }
    if (oracle_is_done(oracle)) {
        fprintf(stderr,
                "raftsim: %s: %s ran out before the failure was reproduced; "
                "allow more with --%s\n",
                file, limit_of(oracle), limit_of(oracle));
        return EXIT_UNEXPECTED;
    }
    fprintf(stderr,
            "raftsim: %s: the failure could not be reproduced, so it cannot be "
            "shrunk",
            file);
    end_line(shrinking);
    return EXIT_UNEXPECTED;
}

/* Runs a scenario's seed to find the failure that is to be shrunk. */
static enum exit_code find_failure(struct shrinking *shrinking,
                                   const char *path, const char *text,
                                   size_t size)
{
    const struct option_number *seed = &shrinking->request.seed;
    struct sim_scenario *scenario =
        input_parse(path, text, size, seed->given ? &seed->value : NULL);
    if (scenario == NULL) {
        return EXIT_BAD_INPUT;
    }
    shrinking->seed = seed->given ? seed->value : scenario->seed;
    shrinking->origin =
        origin_of_scenario(&shrinking->request, shrinking->line->program,
                           "shrink", path, scenario);
    struct failure failure;
    bool ended = oracle_find_failure(&shrinking->shrink.oracle, scenario,
                                     shrinking->seed, &failure);
    sim_scenario_free(scenario);
    if (!ended) {
        return print_not_seen(shrinking, path);
    }
    if (!can_shrink(shrinking, path, &failure)) {
        return EXIT_BAD_INPUT;
    }
    char *expanded = sim_scenario_expand(text, size, shrinking->seed);
    begin_with(shrinking, expanded, &failure);
    free(expanded);
    return EXIT_AS_EXPECTED;
}

static enum exit_code take_artifact(struct shrinking *shrinking,
                                    const char *path,
                                    const struct input_text *text)
{
    struct artifact *artifact = &shrinking->artifact;
    if (!artifact_parse(path, text, artifact)) {
        return EXIT_BAD_INPUT;
    }
    shrinking->seed = artifact->seed;
    shrinking->file = artifact->file;
    shrinking->request.may_not_start = artifact_fails_at_start(artifact);
    enum exit_code code = choose_node(shrinking, artifact->node, path);
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    shrinking->origin = origin_of_failure(
        shrinking->request.node, shrinking->shrink.oracle.node_type,
        shrinking->line->program, "shrink", path, artifact);
    if (!can_shrink(shrinking, path, &artifact->failure)) {
        return EXIT_BAD_INPUT;
    }
    begin_with(shrinking, artifact->expanded.bytes, &artifact->failure);
    if (artifact->scenario->machine_version != 0) {
        put(shrinking->shrink.best.scenario, "machine_version",
            cJSON_CreateNumber(artifact->scenario->machine_version));
    }
    return EXIT_AS_EXPECTED;
}

static enum exit_code read_input(struct shrinking *shrinking, const char *path)
{
    struct input_text text;
    char *bytes = input_read_any(path, &text.size);
    enum exit_code code = EXIT_BAD_INPUT;
    if (bytes == NULL) {
        return code;
    }
    text.bytes = bytes;
    shrinking->file = input_name(path);
    if (!artifact_is_one(&text)) {
        /* This comes first, because a portable scenario depends on its node. */
        code = choose_node(shrinking, NULL, path);
        if (code == EXIT_AS_EXPECTED) {
            bytes =
                run_request_edit(&shrinking->request, path, bytes, &text.size);
            code = bytes != NULL
                       ? find_failure(shrinking, path, bytes, text.size)
                       : EXIT_BAD_INPUT;
        }
    } else if (run_request_fits_failure(&shrinking->request, path)) {
        code = take_artifact(shrinking, path, &text);
    }
    free(bytes);
    return code;
}

static bool to_stdout(const struct shrinking *shrinking)
{
    return shrinking->output == NULL || strcmp(shrinking->output, "-") == 0;
}

/* Checks the output file before shrinking, which may take minutes. */
static bool check_output(const struct shrinking *shrinking, const char *path)
{
    if (to_stdout(shrinking)) {
        return !shrinking->json ||
               options_usage_error("shrink",
                                   "--json needs -o FILE, because both "
                                   "would go to standard output");
    }
    if (input_is_same_file(shrinking->output, path)) {
        fprintf(stderr, "raftsim: -o %s would overwrite the input file\n",
                shrinking->output);
        return false;
    }
    return output_check("-o", shrinking->output, FILE_SHRUNK);
}

static bool write_output(const struct shrinking *shrinking)
{
    char *text = json_print(shrinking->shrink.result.scenario);
    char *pretty = sim_json_pretty(text, strlen(text));
    free(text);
    return output_put(to_stdout(shrinking) ? "-" : shrinking->output, pretty);
}

static void print_control(const struct shrink *shrink)
{
    if (shrink->control.command == NULL) {
        fputs("  not run without the defect: to make sure that it passes "
              "there, name a correct implementation with --control\n",
              stderr);
    } else if (shrink->control_result == CONTROL_PASSES) {
        fprintf(stderr, "  passes with %s\n", control_name(&shrink->control));
    } else {
        fprintf(stderr,
                "  not a regression test: %s fails in this scenario as well, "
                "so the scenario asks for too much, or both have the defect\n",
                control_name(&shrink->control));
    }
}

static void print_result(const struct shrinking *shrinking)
{
    const struct shrink *shrink = &shrinking->shrink;
    const struct repro *result = &shrink->result;
    uint64_t us = wall_clock_us() - shrink->started_us;
    fprintf(stderr, "%s, seed %" PRIu64 ": %s", shrinking->file,
            shrinking->seed, shrink->oracle.wanted.what);
    end_line(shrinking);
    fprintf(stderr, "  %sfrom %s to %" PRIu64 "%s and %s",
            shrink->is_smaller ? "" : "not shrunk: ",
            sim_count(shrink->first.steps, "step").text, result->run.steps,
            result->run.stalls ? " before the stall," : "",
            sim_count(repro_actions(result), "action").text);
    if (result->form == SHRINK_ANY_SEED) {
        fputs("; any seed reproduces it\n", stderr);
    } else {
        const char *limit = limit_of(&shrink->oracle);
        struct sim_phrase why = sim_phrase(
            ", because the %s ran out (allow more with --%s)", limit, limit);
        fprintf(stderr,
                "; some randomness is left%s; reproduce it with seed "
                "%" PRIu64 "\n",
                shrinking->is_late ? why.text : "", result->run.seed);
    }
    print_control(shrink);
    fprintf(stderr, "  %" PRIu64 " changes tried in %" PRIu64 " runs, %s\n",
            shrink->n_tried, shrink->oracle.n_runs,
            sim_seconds_cut(us, 1).text);
}

static void print_json(const struct shrinking *shrinking)
{
    const struct shrink *shrink = &shrinking->shrink;
    struct sim_json_writer json = {.text = NULL};
    sim_json_open_object(&json, NULL);
    sim_json_put_bool(&json, "smaller", shrink->is_smaller);
    sim_json_put_number(&json, "steps_before", shrink->first.steps);
    sim_json_put_number(&json, "steps", shrink->result.run.steps);
    sim_json_put_bool(&json, "out_of_time", shrinking->is_late);
    json_print_line(&json, stdout);
}

static enum exit_code shrink_input(struct shrinking *shrinking,
                                   const char *path)
{
    struct shrink *shrink = &shrinking->shrink;
    shrink->started_us = wall_clock_us();
    if (shrinking->limit_us == 0 && shrink->oracle.max_runs == 0) {
        shrinking->limit_us = USUAL_TIME_US;
    }
    shrink->oracle.deadline_us = shrinking->limit_us > 0
                                     ? shrink->started_us + shrinking->limit_us
                                     : UINT64_MAX;
    progress_bar_start(&shrink->bar);
    shrink->reports_progress =
        shrinking->json && getenv(POOL_WORKER_VARIABLE) != NULL;
    shrink->bar.wanted |= shrink->reports_progress;
    enum exit_code code = check_output(shrinking, path)
                              ? read_input(shrinking, path)
                              : EXIT_BAD_INPUT;
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    if (!shrink_all(shrink, shrinking->artifact.recording,
                    shrinking->artifact.steps)) {
        progress_bar_clear(&shrink->bar);
        return print_not_seen(shrinking, path);
    }
    shrinking->is_late = oracle_is_out_of_runs(&shrink->oracle) ||
                         wall_clock_us() >= shrink->oracle.deadline_us;
    progress_bar_clear(&shrink->bar);
    shrink_describe(shrink, shrinking->file, shrinking->seed,
                    shrinking->request.node);
    if (!write_output(shrinking)) {
        return EXIT_BAD_INPUT;
    }
    print_result(shrinking);
    if (shrinking->json) {
        print_json(shrinking);
    }
    return runner_is_interrupted() ? EXIT_INTERRUPTED : EXIT_AS_EXPECTED;
}

static enum exit_code cmd_shrink(const struct command_line *line)
{
    struct shrinking *shrinking = line->values;
    shrinking->line = line;
    runner_catch_interrupt();
    char *path = shipped_find(line->operands[0]);
    enum exit_code code = shrink_input(shrinking, path);
    oracle_close(&shrinking->shrink.oracle);
    origin_print(shrinking->origin, stderr);
    free(path);
    cJSON_Delete(shrinking->shrink.best.scenario);
    cJSON_Delete(shrinking->shrink.checked.scenario);
    cJSON_Delete(shrinking->shrink.result.scenario);
    free(shrinking->shrink.control.command);
    artifact_clear(&shrinking->artifact);
    return code;
}

extern const struct help_section shrink_page[];

const struct help_page help_shrink = {
    .name = "shrink",
    .man_section = '1',
    .purpose = "reduce a failure to a minimal scenario",
    .run = cmd_shrink,
    .usage = "FAILURE | FILE",
    .options = options,
    .size = sizeof(struct shrinking),
    .operands = OPERANDS_SCENARIOS,
    .needs = "exactly one failure or scenario file",
    .needs_one = true,
    .sections = shrink_page,
};
