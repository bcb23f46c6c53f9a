/* The command `raftsim replay` runs saved failures (artifacts) again, and
 * reports whether each still fails. "Isolated" means in a child process. */
#include <cjson/cJSON.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/expect/listing.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/text_file.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/launch.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/origin.h"
#include "tools/command/report/report.h"
#include "tools/command/subcommands/replay/search.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/debug.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/failures.h"
#include "tools/command/triage/failure/guilty_place.h"
#include "tools/command/triage/failure/isolation.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/triage/failure/replay.h"
#include "tools/command/triage/failure/replay_state.h"
#include "tools/command/triage/failure/rule_test.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/process/pool.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"
#include "tools/command/workers/runner/tail.h"

struct replayer {
    struct run_request request;   /* Options shared with `raftsim run`. */
    const char *program;          /* raftsim's name, as typed. */
    struct runner_options runner; /* Options of the simulation. */
    bool is_strict;               /* --strict. */
    struct debug_request debug;   /* --debug and --step. */
    uint32_t n_workers;           /* --jobs. */
    struct input_text text;       /* The file that is being replayed. */
    bool is_brief;                /* Print only whether each still fails. */
    uint64_t *counts;            /* Files per replay_state, in shared memory. */
    struct rule_test *rule_test; /* It is in shared memory too. */
};

static const struct option_row options[] = {
    {.group = run_request_rows, .offset = offsetof(struct replayer, request)},
    {.group = jobs_long_option, .offset = offsetof(struct replayer, n_workers)},
    {.name = "strict",
     OPTION_FIELD(struct replayer, is_strict),
     .help = "Exit with 1 if a failure is undecided, so that 0 means that all "
             "are fixed."},
    {.group = debug_rows, .offset = offsetof(struct replayer, debug)},
    {0},
};

/* Prints the run's own message on its failure, or else the check. */
static void print_failure(const struct replay *replay, const char *message)
{
    char text[FAILURE_TEXT_SIZE];
    terminal_wrap(stdout,
                  message[0] != '\0' ? message
                                     : failure_print(&replay->failure, text),
                  4, terminal_width(stdout));
}

/* Prints the result of a replay. `message` describes its failure, if any. */
static void print_result(const struct replayer *replaying, const char *path,
                         const struct artifact *artifact,
                         const struct replay *replay, const char *message)
{
    char *implementation = report_implementation(&replaying->runner);
    fputs(replaying->is_brief ? "" : "\n", stdout);
    replay_print(artifact, replay, implementation, stdout);
    free(implementation);
    if (replaying->is_brief && replay_has_failure(replay->end)) {
        puts("  The failure of this run:");
        print_failure(replay, message);
    }
    origin_print(origin_of_node(replaying->runner.node,
                                replaying->runner.simulation.node_type,
                                replaying->program, "replay", path, artifact),
                 stdout);
}

static void print_edit_warning(const struct diagnosis *diagnosis)
{
    if (diagnosis->warns_of_edit) {
        terminal_wrap(stdout, diagnosis->hint, 2, terminal_width(stdout));
    }
}

/* A fix that was not built still fails. As in `explain`, only the sources of
 * the failure are compared with the build, so they have to be found first. */
static void warn_of_edits(const struct artifact *artifact,
                          const struct report *report)
{
    const struct sim_run_result *result = &report->outcome->result;
    const char *node = report->options->node;
    if (node_is_builtin(node) || launch_kind_of(node) == LAUNCH_PYTHON ||
        result->is_silent) {
        return;
    }

    fflush(stdout);
    struct diagnosis diagnosis = guilty_place_diagnose(
        artifact->scenario, report->options, report->outcome);
    print_edit_warning(&diagnosis);
    diagnosis_clear(&diagnosis);
}

static void print_report(const struct replayer *replaying, const char *path,
                         const struct artifact *artifact,
                         const struct replay *replay, struct report *report)
{
    report->replay = replay;
    if (replaying->request.json) {
        report_print_json(report, output_reports());
        return;
    }
    if (!replaying->is_brief) {
        report_print(report, stdout);
    }
    const char *message = report->outcome->is_too_slow
                              ? RUNNER_TOO_SLOW
                              : failure_message(&report->outcome->result);
    print_result(replaying, path, artifact, replay,
                 replay->differs ? "" : message);
    if (replay->end == REPLAY_SAME && !replay->differs) {
        warn_of_edits(artifact, report);
    }
}

static struct progress_bar new_bar(const struct replayer *replaying)
{
    struct progress_bar bar;
    if (replaying->request.json) {
        progress_bar_start(&bar);
    } else {
        progress_bar_start_with_lines(&bar);
    }
    return bar;
}

static struct search_task search_task_of(const struct replayer *replaying,
                                         const char *path,
                                         const struct artifact *artifact)
{
    return (struct search_task){.artifact = artifact,
                                .path = path,
                                .text = &replaying->text,
                                .request = &replaying->request,
                                .options = &replaying->runner,
                                .program = replaying->program,
                                .n_workers = replaying->n_workers};
}

/* Tries other seeds if the replay is not conclusive, saves a failure that they
 * find beside the file at `path`, and counts the result. */
static void search_and_count(const struct replayer *replaying, const char *path,
                             const struct artifact *artifact,
                             struct replay *replay)
{
    const struct search_task task = search_task_of(replaying, path, artifact);
    struct progress_bar bar = new_bar(replaying);
    search_other_seeds(&task, &bar, replay);
    if (replay_state(replay) == REPLAY_STATE_FIXED && replay->search.runs > 0 &&
        replay->root_cause.rule[0] != '\0') {
        replay->is_broken_in_test = rule_test_finds(
            replaying->rule_test, replaying->program, replaying->runner.node,
            replaying->n_workers, isolation_limits(NULL).memory_bytes,
            replay->root_cause.rule);
        if (runner_is_interrupted() || replaying->rule_test->has_error) {
            replay->end = REPLAY_INTERRUPTED;
        }
    }
    replay->is_strict = replaying->is_strict;
    if (!program_is_refused(replaying->runner.simulation.node_type)) {
        replaying->counts[replay_state(replay)]++;
    }
}

static enum exit_code replay_artifact(struct replayer *replaying,
                                      struct artifact *artifact,
                                      const char *path)
{
    struct runner_outcome outcome;
    struct replay replay;
    char message[FAILURE_TEXT_SIZE];
    if (artifact->recording == NULL && !replaying->request.json &&
        !replaying->is_brief) {
        printf("%s: no decisions are recorded (%s), so it is run again from "
               "its seed\n",
               path, failure_print(&artifact->failure, message));
        fflush(stdout);
    }
    struct sim_expectations expectations = {.items = NULL};
    struct tail tail = {.is_attached = false};
    struct runner_options first = replaying->runner;
    first.tail = program_is_type(first.simulation.node_type) ? &tail : NULL;
    first.is_replay = true;
    first.expectations = replaying->request.json ? NULL : &expectations;
    struct progress_bar bar = new_bar(replaying);
    replay_run(artifact, &first, replaying->request.verbose ? NULL : &bar,
               &outcome, &replay);
    replaying->runner.simulation = first.simulation;
    if (outcome.trace_error != 0) {
        tail_clear(&tail);
        output_print_error(replaying->request.trace, outcome.trace_error);
        replay_clear(&replay);
        sim_expectations_clear(&expectations);
        return EXIT_BAD_INPUT;
    }
    char *repeat = quoting_with_node(replaying->program, "replay", path,
                                     replaying->request.node);
    char *explain = quoting_with_node(replaying->program, "explain", path,
                                      replaying->request.node);
    struct report report = {.path = artifact->file,
                            .scenario = artifact->scenario,
                            .options = &first,
                            .outcome = &outcome,
                            .expectations = first.expectations,
                            .twice = replay.twice,
                            .differs = replay.differs,
                            .difference =
                                replay.differs ? &replay.difference : NULL,
                            .repro_command = repeat,
                            .explain_command = explain,
                            .reads_stream = scenario_files_is_stream(path)};
    report_repeat_failure(&report);
    if (report.differs && !replay.differs) {
        replay_set_differs(artifact, &outcome.result, &replay);
    }
    struct failures failures = {.count = 0};
    failures_add_run(&failures, &outcome, report.differs, NULL);
    report.failures = &failures;
    tail_clear(&tail);
    replay_compare_place(artifact, &replaying->runner, &outcome, &replay);
    search_and_count(replaying, path, artifact, &replay);
    enum exit_code code = EXIT_BAD_INPUT;
    if (!program_report_refusal(replaying->runner.simulation.node_type)) {
        print_report(replaying, path, artifact, &replay, &report);
        bool is_unconfirmed =
            replay.end == REPLAY_INTERRUPTED &&
            (replaying->rule_test->has_error || replay.search.has_error) &&
            !runner_is_interrupted();
        code = is_unconfirmed ? EXIT_BAD_INPUT : report_exit_code(&report);
    }
    sim_expectations_clear(&expectations);
    free(report.last_steps);
    free(explain);
    free(repeat);
    replay_clear(&replay);
    return code;
}

/* --- a node that ended its process ---------------------------------------- */

struct replay_work {
    struct isolated_work base;
    struct replayer *replaying;
    struct artifact *artifact;
    const char *path;
};

static enum exit_code replay_in_child(struct isolated_work *self)
{
    struct replay_work *work = (struct replay_work *)self;
    return replay_artifact(work->replaying, work->artifact, work->path);
}

static enum exit_code replay_isolated(struct replayer *replaying,
                                      struct artifact *artifact,
                                      const char *path)
{
    struct replay_work work = {
        {replay_in_child, &artifact->failure, true}, replaying, artifact, path};
    struct replay replay = {.has_recording = false};
    struct death death;
    enum exit_code code;
    if (isolation_run(&work.base, &code, &death)) {
        return code;
    }
    replay.failure = death.failure;
    replay.binary_changed = artifact_has_other_binary(
        artifact, replaying->runner.simulation.node_type);
    replay.end = replay_end_of(&replay.failure, &artifact->failure);
    replaying->counts[replay_state(&replay)]++;
    if (replaying->request.json) {
        char *repeat = quoting_with_node(replaying->program, "replay", path,
                                         replaying->request.node);
        const struct death_report report = {.path = artifact->file,
                                            .options = &replaying->runner,
                                            .seed = artifact->seed,
                                            .steps = artifact->steps,
                                            .failure = &death.failure,
                                            .diagnosis = &death.diagnosis,
                                            .last_steps = artifact->last_steps,
                                            .replay = &replay,
                                            .repro_command = repeat};
        report_print_death_json(&report, output_reports());
        free(repeat);
    } else {
        char *implementation = report_implementation(&replaying->runner);
        char message[DEATH_TEXT_SIZE];
        if (!replaying->is_brief) {
            death_print(artifact, &death, implementation, stdout);
        }
        free(implementation);
        print_result(replaying, path, artifact, &replay,
                     death_describe(&death, message));
        if (replaying->is_brief) {
            print_edit_warning(&death.diagnosis);
        }
    }
    death_clear(&death);
    return EXIT_BROKEN;
}

/* --- one file ------------------------------------------------------------- */

static enum exit_code replay_file(const struct command_line *line,
                                  const char *path)
{
    struct replayer *replaying = line->values;
    struct run_request request = replaying->request;
    struct artifact artifact = {.text = NULL};
    enum exit_code code = EXIT_BAD_INPUT;
    char *bytes = input_read_any(path, &replaying->text.size);
    replaying->text.bytes = bytes;
    if (bytes != NULL && artifact_parse(path, &replaying->text, &artifact)) {
        code = artifact_load_node(&artifact, path, &request, line,
                                  &replaying->runner.simulation.node_type);
        replaying->runner.node = request.node;
    }
    if (code == EXIT_AS_EXPECTED && request.seeds.given) {
        const struct search_task task =
            search_task_of(replaying, path, &artifact);
        code = search_in_worker(&task);
    } else if (code == EXIT_AS_EXPECTED) {
        code = isolation_is_needed_for(&artifact, &replaying->runner)
                   ? replay_isolated(replaying, &artifact, path)
                   : replay_artifact(replaying, &artifact, path);
    }
    artifact_clear(&artifact);
    free(bytes);
    return code;
}

/* --- all files ------------------------------------------------------------ */

/* Prints "3 saved failures: 1 still failing, 2 fixed". */
static void print_totals(const struct replayer *replaying, uint64_t n_files)
{
    uint64_t n_left = n_files;
    fputs(sim_count(n_files, "saved failure").text, stdout);
    replay_print_counts(replaying->counts, replay_labels, stdout);
    for (size_t i = 0; i < REPLAY_STATES; i++) {
        n_left -= replaying->counts[i];
    }
    if (n_left > 0) {
        printf("%s %" PRIu64 " not replayed", n_left < n_files ? "," : ":",
               n_left);
    }
    putchar('\n');
}

/* Expands the operands; returns false, with an error, for an empty folder. */
static bool list_files(const struct command_line *line, struct strvec *files)
{
    struct replayer *replaying = line->values;
    bool good = true;
    for (int i = 0; i < line->n_operands; i++) {
        const char *path = line->operands[i];
        if (scenario_files_is_folder(path)) {
            replaying->is_brief = !replaying->request.json;
            good = scenario_files_add_folder(files, path, "saved failures") &&
                   good;
        } else {
            strvec_add(files, "%s", path);
        }
    }
    return good;
}

/* An adapter with a sanitizer starts raftsim anew, which has to happen before
 * the first file is replayed. The replay reports a file that is unreadable. */
static void prepare_process_for(const char *path)
{
    size_t size;
    char *text = text_file_read(path, &size);
    cJSON *saved = text != NULL ? json_parse(text, size) : NULL;
    const char *node = json_text(saved, "node");
    if (node != NULL) {
        node_prepare_saved(node);
    }
    cJSON_Delete(saved);
    free(text);
}

static enum exit_code replay_all(const struct command_line *line)
{
    struct replayer *replaying = line->values;
    struct strvec files = {0};
    size_t shared = REPLAY_STATES * sizeof *replaying->counts;
    enum exit_code code =
        list_files(line, &files) ? EXIT_AS_EXPECTED : EXIT_BAD_INPUT;
    for (size_t i = 0; i < files.count; i++) {
        if (replaying->request.node == NULL &&
            !scenario_files_is_stream(files.items[i])) {
            prepare_process_for(files.items[i]);
        }
    }
    replaying->counts = child_share(shared);
    replaying->rule_test = child_share(sizeof *replaying->rule_test);
    for (size_t i = 0; i < files.count && code != EXIT_INTERRUPTED; i++) {
        if (replaying->is_brief) {
            terminal_hang(stdout, TERMINAL_TITLE, files.items[i], 0, UINT_MAX);
            fflush(stdout);
        }
        enum exit_code one = replay_file(line, files.items[i]);
        /* A sweep would take the next line for this file's. */
        if (program_forget_refusal(replaying->runner.simulation.node_type) &&
            getenv(POOL_WORKER_VARIABLE) != NULL) {
            code = EXIT_BAD_INPUT;
            break;
        }
        code = one > code ? one : code;
        fputs(replaying->is_brief ? "\n" : "", stdout);
    }
    if (replaying->is_brief && files.count > 0) {
        print_totals(replaying, files.count);
    }
    child_unshare(replaying->counts, shared);
    child_unshare(replaying->rule_test, sizeof *replaying->rule_test);
    strvec_free(&files);
    return code;
}

static enum exit_code cmd_replay(const struct command_line *line)
{
    struct replayer *replaying = line->values;
    struct runner_options *runner = &replaying->runner;
    if (replaying->debug.is_wanted || replaying->debug.step > 0) {
        return debug_command(line, &replaying->request, &replaying->debug);
    }
    replaying->program = line->program;
    runner->simulation = run_request_simulation(&replaying->request);
    runner->verbose = replaying->request.verbose;
    runner->numbers_steps = replaying->request.step_numbers;
    runner->reports_death = !replaying->request.json;
    if (replaying->request.trace != NULL) {
        runner->trace = output_open_trace(replaying->request.trace);
        if (runner->trace == NULL) {
            return EXIT_BAD_INPUT;
        }
    }
    runner_catch_interrupt();
    enum exit_code code = replay_all(line);
    if (runner->trace != NULL && runner->trace != stdout &&
        fclose(runner->trace) != 0) {
        output_print_error(replaying->request.trace, errno);
        code = EXIT_BAD_INPUT;
    }
    return code;
}

extern const struct help_section replay_page[];

const struct help_page help_replay = {
    .name = "replay",
    .purpose = "replay saved failures",
    .run = cmd_replay,
    .usage = "FILE|FOLDER...",
    .options = options,
    .size = sizeof(struct replayer),
    .operands = OPERANDS_FILES,
    .needs = "a saved failure",
    .sections = replay_page,
};
