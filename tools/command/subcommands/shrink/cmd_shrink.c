/* The command `shrink` reduces a failure to a small scenario. The oracle runs
 * the candidates; the control is a correct Raft that must pass the result. */
#include <cjson/cJSON.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_pretty.h"
#include "sim/base/json_write.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "sim/scenario/expand.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/implementation.h"
#include "tools/command/report/origin.h"
#include "tools/command/subcommands/shrink/control.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/shrink/oracle.h"
#include "tools/command/triage/shrink/tree.h"
#include "tools/command/workers/process/pool.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"

#define DEFAULT_TIME_LIMIT_US UINT64_C(60000000)
#define REPORT_INTERVAL_US UINT64_C(200000) /* Between progress lines. */

struct shrinker {
    struct shrink shrink; /* First, so that callbacks can find the command. */
    struct run_request request; /* Options shared with `raftsim run`. */
    const struct command_line *line;
    const char *output;  /* Path of the result, or "-". */
    const char *control; /* Value of --control or its default; may be NULL. */
    uint64_t limit_us, started_us; /* Time limit (0: none); start instant. */
    const char *file;              /* Scenario file of the failure. */
    uint64_t seed;                 /* Seed of the failure. */
    bool json;                     /* Whether to print a summary as JSON. */
    bool hit_limit;                /* Whether the time or the runs ran out. */
    struct artifact artifact;      /* Saved failure; zeroed for a scenario. */
    char *origin;                  /* Warning if the Raft differs, or NULL. */
    struct progress_bar bar;
    bool reports_progress; /* Whether lines of JSON replace the bar. */
};

static const struct option_row options[] = {
    {.group = run_request_rows, .offset = offsetof(struct shrinker, request)},
    {.name = "control",
     .value = "NODE|COMMAND",
     OPTION_FIELD(struct shrinker, control),
     .hint = HINT_NODE,
     .help = "A correct implementation, which has to pass the result: a node, "
             "as for --node, or another raftsim command (default: 'builtin', "
             "unless that is what failed)."},
    {.name = "output",
     .letter = 'o',
     .value = "FILE",
     OPTION_FIELD(struct shrinker, output),
     .hint = HINT_FILE,
     .help = "Write the scenario to FILE (default: standard output)."},
    {.group = jobs_option,
     .offset = offsetof(struct shrinker, shrink.oracle.workers)},
    {.name = "time",
     .value = "DURATION",
     .type = &option_duration,
     .offset = offsetof(struct shrinker, limit_us),
     .help = "Stop after this time, with the smallest scenario found so far "
             "(default: 60s; with --runs, no limit)."},
    {.name = "runs",
     .value = "N",
     OPTION_FIELD(struct shrinker, shrink.oracle.max_runs),
     .help = "Try no further change after N runs. Without --time, the result "
             "is the same for any -j and on any machine."},
    {.name = "json",
     OPTION_FIELD(struct shrinker, json),
     .help = "With -o FILE, print one line of JSON that has \"smaller\", "
             "\"steps_before\", \"steps\" and \"out_of_time\", and "
             "\"needs_timing\" if the file has that key."},
    {0},
};

static void end_line_with_raft_name(const struct shrinker *command)
{
    implementation_end_line(
        command->request.node,
        program_substituted(command->shrink.oracle.node_type), stderr);
}

/* Returns whether the failure can be shrunk, and prints why if not. */
static bool can_shrink(struct shrinker *command, const char *path,
                       const struct failure *failure)
{
    struct shrink *shrink = &command->shrink;
    const char *reason =
        failure_unshrinkable(failure, command->control != NULL);
    shrink->needs_control = failure_unshrinkable(failure, false) != NULL;
    if (reason != NULL) {
        fprintf(stderr, "raftsim: %s: %s", input_name(path), reason);
        end_line_with_raft_name(command);
    }
    return reason == NULL;
}

static enum control_result run_control(const struct shrink *self,
                                       const cJSON *scenario, uint64_t first,
                                       uint64_t last)
{
    const struct shrinker *command = (const struct shrinker *)self;
    return control_run(command->control, command->line->program, scenario,
                       first, last, &self->oracle);
}

static void show_progress(struct shrink *shrink)
{
    struct shrinker *command = (struct shrinker *)shrink;
    char text[128];
    if (!progress_bar_due(&command->bar)) {
        return;
    }
    uint64_t now_us = wall_clock_us();
    snprintf(text, sizeof text,
             "%s: %" PRIu64 " steps; %" PRIu64 " of %" PRIu64
             " changes kept, %" PRIu64 " runs",
             shrink->stage, shrink->best.run.steps, shrink->n_accepted,
             shrink->n_tried, shrink->oracle.n_runs);
    const struct oracle *oracle = &shrink->oracle;
    bool by_runs = oracle->max_runs > 0;
    uint64_t all =
        by_runs ? oracle->max_runs : oracle->deadline_us - command->started_us;
    uint64_t done =
        by_runs ? sim_min(oracle->n_runs, all) : now_us - command->started_us;
    if (command->reports_progress) {
        struct sim_json_writer json = {.text = NULL};
        sim_json_open_object(&json, NULL);
        sim_json_put_number(&json, "done", done);
        sim_json_put_number(&json, "all", all);
        sim_json_put_text(&json, "text", text);
        json_print_line(&json, stdout);
        fflush(stdout);
        command->bar.next_us = now_us + REPORT_INTERVAL_US;
    } else {
        progress_bar_draw(&command->bar, done, all, text);
    }
}

/* Loads the node that was typed, or else that of `artifact`, the saved failure
 * at `path`, which may be NULL. The built-in Raft is the default control for
 * any other node, and has none itself. */
static enum exit_code choose_node(struct shrinker *command,
                                  struct artifact *artifact, const char *path)
{
    struct run_request *request = &command->request;
    const struct sim_node_type **type = &command->shrink.oracle.node_type;
    enum exit_code code =
        artifact != NULL
            ? artifact_load_node(artifact, path, request, command->line, type)
            : run_request_load(request, NULL, path, command->line, type);
    if (command->control == NULL && !node_is_builtin(command->request.node)) {
        command->control = NODE_BUILTIN;
    }
    command->shrink.run_control = command->control != NULL ? run_control : NULL;
    return code;
}

/* Returns "runs" or "time", whichever limit has stopped the oracle. */
static const char *limit_name(const struct oracle *oracle)
{
    return oracle_is_out_of_runs(oracle) ? "runs" : "time";
}

/* Prints why the failure was not seen, and returns the exit code. */
static enum exit_code print_not_reproduced(const struct shrinker *command,
                                           const char *path)
{
    const struct oracle *oracle = &command->shrink.oracle;
    const char *file = input_name(path);
    const struct shrink *shrink = &command->shrink;
    if (shrink->control_result == CONTROL_UNUSABLE) {
        complain("--control %s: it cannot run this scenario", command->control);
        return EXIT_BAD_INPUT;
    }
    if (shrink->control_result == CONTROL_FAILS && shrink->needs_control) {
        complain("%s: cannot shrink this failure, because %s does not meet the "
                 "expectation either; name an implementation that does with "
                 "--control",
                 file, command->control);
        return EXIT_BAD_INPUT;
    }
    if (oracle->error != 0) {
        complain("cannot start a process: %s", strerror(oracle->error));
        return EXIT_BAD_INPUT;
    }
    if (runner_is_interrupted()) {
        complain("%s: interrupted before the failure was reproduced", file);
        return EXIT_INTERRUPTED;
    }
    if (oracle_is_done(oracle)) {
        complain("%s: %s ran out before the failure was reproduced; allow more "
                 "with --%s",
                 file, limit_name(oracle), limit_name(oracle));
        return EXIT_UNEXPECTED;
    }
    fprintf(stderr,
            "raftsim: %s: the failure could not be reproduced, so it cannot be "
            "shrunk",
            file);
    end_line_with_raft_name(command);
    return EXIT_UNEXPECTED;
}

/* Runs a scenario's seed to find the failure that is to be shrunk. */
static enum exit_code find_failure(struct shrinker *command, const char *path,
                                   const char *text, size_t size)
{
    const struct option_number *seed = &command->request.seed;
    struct sim_scenario *scenario =
        input_parse(path, text, size, seed->given ? &seed->value : NULL);
    if (scenario == NULL) {
        return EXIT_BAD_INPUT;
    }
    command->seed = seed->given ? seed->value : scenario->seed;
    command->origin = origin_of_scenario(
        &command->request, command->line->program, "shrink", path, scenario);
    struct failure failure;
    bool ended = oracle_find_failure(&command->shrink.oracle, scenario,
                                     command->seed, &failure);
    sim_scenario_free(scenario);
    if (!ended) {
        return print_not_reproduced(command, path);
    }
    if (program_is_refused(command->shrink.oracle.node_type) ||
        !can_shrink(command, path, &failure)) {
        return EXIT_BAD_INPUT;
    }
    char *expanded = sim_scenario_expand(text, size, command->seed);
    shrink_init(&command->shrink, expanded, command->seed, &failure);
    free(expanded);
    return EXIT_AS_EXPECTED;
}

/* Returns false, after printing why, if a saved stall is really a mistake in
 * the file that describes the node. Shrinking itself would not notice that. */
static bool check_program_file(struct shrinker *command)
{
    struct oracle *oracle = &command->shrink.oracle;
    const struct artifact *artifact = &command->artifact;
    struct failure failure;
    return !program_is_type(oracle->node_type) ||
           strcmp(artifact->failure.what, sim_property_name(SIM_PROGRESS)) !=
               0 ||
           !oracle_find_failure(oracle, artifact->scenario, artifact->seed,
                                &failure) ||
           !program_is_refused(oracle->node_type);
}

static enum exit_code load_saved_failure(struct shrinker *command,
                                         const char *path,
                                         const struct input_text *text)
{
    struct artifact *artifact = &command->artifact;
    if (!artifact_parse(path, text, artifact)) {
        return EXIT_BAD_INPUT;
    }
    command->seed = artifact->seed;
    command->file = input_name(artifact->file);
    enum exit_code code = choose_node(command, artifact, path);
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    command->origin = origin_of_failure(
        command->request.node, command->shrink.oracle.node_type,
        command->line->program, "shrink", path, artifact);
    if (!check_program_file(command) ||
        !can_shrink(command, path, &artifact->failure)) {
        return EXIT_BAD_INPUT;
    }
    const struct failure failure =
        oracle_update_failure(&command->shrink.oracle, artifact);
    shrink_init(&command->shrink, artifact->expanded.bytes, command->seed,
                &failure);
    return EXIT_AS_EXPECTED;
}

static enum exit_code load_failure_or_scenario(struct shrinker *command,
                                               const char *path)
{
    struct input_text text;
    char *bytes = input_read_scenario_or_failure(path, &text.size);
    enum exit_code code = EXIT_BAD_INPUT;
    if (bytes == NULL) {
        return code;
    }
    text.bytes = bytes;
    command->file = input_name(path);
    if (!artifact_recognize(&text)) {
        /* This comes first, because a portable scenario depends on its node. */
        code = choose_node(command, NULL, path);
        if (code == EXIT_AS_EXPECTED) {
            bytes =
                run_request_edit(&command->request, path, bytes, &text.size);
            code = bytes != NULL ? find_failure(command, path, bytes, text.size)
                                 : EXIT_BAD_INPUT;
        }
    } else if (run_request_fits_failure(&command->request, path)) {
        code = load_saved_failure(command, path, &text);
    }
    free(bytes);
    return code;
}

/* Checks the output file before shrinking, which may take minutes. */
static bool check_output(const struct shrinker *command, const char *path)
{
    if (output_is_stdout(command->output)) {
        return !command->json ||
               options_usage_error("shrink",
                                   "--json needs -o FILE, because both "
                                   "would go to standard output");
    }
    if (input_is_same_file(command->output, path)) {
        return complain("-o %s would overwrite the input file",
                        command->output);
    }
    return output_check("-o", command->output, FILE_SHRUNK);
}

static bool write_shrunk_scenario(const struct shrinker *command)
{
    char *text = json_print(command->shrink.result.scenario);
    char *pretty = sim_json_pretty(text, strlen(text));
    free(text);
    return output_put(command->output, pretty);
}

static void print_control_result(const struct shrinker *command)
{
    if (command->control == NULL) {
        fputs("  not run without the defect: to make sure that it passes "
              "there, name a correct implementation with --control\n",
              stderr);
    } else if (command->shrink.control_result == CONTROL_PASSES) {
        fprintf(stderr, "  passes with %s\n", command->control);
    } else {
        fprintf(stderr,
                "  not a regression test: %s fails in this scenario as well, "
                "so the scenario asks for too much, or both have the defect\n",
                command->control);
    }
}

static void print_result(const struct shrinker *command)
{
    const struct shrink *shrink = &command->shrink;
    const struct repro *result = &shrink->result;
    uint64_t us = wall_clock_us() - command->started_us;
    fprintf(stderr, "%s, seed %" PRIu64 ": %s", command->file, command->seed,
            failure_title(shrink->oracle.wanted.what));
    end_line_with_raft_name(command);
    fprintf(stderr, "  %sfrom %s to %" PRIu64 "%s and %s",
            shrink->is_smaller ? "" : "not shrunk: ",
            sim_count(shrink->original.steps, "step").text, result->run.steps,
            result->run.stalls ? " before the stall," : "",
            sim_count(repro_actions(result), "action").text);
    if (result->form == SHRINK_ANY_SEED) {
        fputs("; any seed reproduces it\n", stderr);
    } else {
        const char *limit = limit_name(&shrink->oracle);
        struct sim_phrase why = sim_phrase(
            ", because the %s ran out (allow more with --%s)", limit, limit);
        fprintf(stderr,
                "; some randomness is left%s; reproduce it with seed "
                "%" PRIu64 "\n",
                command->hit_limit ? why.text : "", result->run.seed);
    }
    if (shrink->needs_timing) {
        fputs("  may depend on the nodes' random numbers, so keep the saved "
              "failure too\n",
              stderr);
    }
    print_control_result(command);
    fprintf(stderr, "  %" PRIu64 " changes tried in %" PRIu64 " runs, %s\n",
            shrink->n_tried, shrink->oracle.n_runs,
            sim_seconds_cut(us, 1).text);
}

static void print_json_summary(const struct shrinker *command)
{
    const struct shrink *shrink = &command->shrink;
    struct sim_json_writer json = {.text = NULL};
    sim_json_open_object(&json, NULL);
    sim_json_put_bool(&json, "smaller", shrink->is_smaller);
    sim_json_put_number(&json, "steps_before", shrink->original.steps);
    sim_json_put_number(&json, "steps", shrink->result.run.steps);
    sim_json_put_bool(&json, "out_of_time", command->hit_limit);
    if (shrink->needs_timing) {
        sim_json_put_bool(&json, "needs_timing", true);
    }
    json_print_line(&json, stdout);
}

static enum exit_code shrink_input(struct shrinker *command, const char *path)
{
    struct shrink *shrink = &command->shrink;
    command->started_us = wall_clock_us();
    if (command->limit_us == 0 && shrink->oracle.max_runs == 0) {
        command->limit_us = DEFAULT_TIME_LIMIT_US;
    }
    shrink->oracle.deadline_us = command->limit_us > 0
                                     ? command->started_us + command->limit_us
                                     : UINT64_MAX;
    shrink->on_progress = show_progress;
    progress_bar_start(&command->bar);
    command->reports_progress =
        command->json && getenv(POOL_WORKER_VARIABLE) != NULL;
    command->bar.wanted |= command->reports_progress;
    enum exit_code code = check_output(command, path)
                              ? load_failure_or_scenario(command, path)
                              : EXIT_BAD_INPUT;
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    bool is_seen = shrink_run(shrink, command->artifact.recording,
                              command->artifact.steps);
    progress_bar_clear(&command->bar);
    if (!is_seen) {
        return print_not_reproduced(command, path);
    }
    command->hit_limit = oracle_is_out_of_runs(&shrink->oracle) ||
                         wall_clock_us() >= shrink->oracle.deadline_us;
    shrink_describe(shrink, command->file, command->seed,
                    command->request.node);
    if (!write_shrunk_scenario(command)) {
        return EXIT_BAD_INPUT;
    }
    print_result(command);
    if (command->json) {
        print_json_summary(command);
    }
    return runner_is_interrupted() ? EXIT_INTERRUPTED : EXIT_AS_EXPECTED;
}

static enum exit_code cmd_shrink(const struct command_line *line)
{
    struct shrinker *command = line->values;
    command->line = line;
    command->output = command->output != NULL ? command->output : "-";
    runner_catch_interrupt();
    char *path = shipped_find(line->operands[0]);
    enum exit_code code = shrink_input(command, path);
    shrink_free(&command->shrink);
    origin_print(command->origin, stderr);
    free(path);
    artifact_clear(&command->artifact);
    return code;
}

extern const struct help_section shrink_page[];

const struct help_page help_shrink = {
    .name = "shrink",
    .purpose = "reduce a failure to a minimal scenario",
    .run = cmd_shrink,
    .usage = "FAILURE | FILE",
    .options = options,
    .size = sizeof(struct shrinker),
    .operands = OPERANDS_SCENARIOS,
    .needs = "exactly one failure or scenario file",
    .needs_one = true,
    .sections = shrink_page,
};
