/* The command `raftsim run`: its options, the loop that simulates each scenario
 * file with one seed, and the JUnit report. */
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/github.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/seeds.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/program/notes.h"
#include "tools/command/host/program/program.h"
#include "tools/command/host/program/sources.h"
#include "tools/command/report/features.h"
#include "tools/command/report/files.h"
#include "tools/command/report/junit.h"
#include "tools/command/subcommands/run/run.h"
#include "tools/command/triage/failure/debug.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/runner/draws.h"
#include "tools/command/workers/runner/other_rafts.h"
#include "tools/command/workers/runner/runner.h"
#include "tools/command/workers/runner/source.h"

/* The longest line of JSON that is written at once, in bytes. */
#define JSON_BUFFER_SIZE (1u << 20)

static const char *const trace_formats[] = {
    [SIM_TRACE_STORY] = "story",
    [SIM_TRACE_JSONL] = "jsonl",
    [SIM_TRACE_ETCD_TLA] = "etcd-tla",
    NULL,
};

static const struct option_row options[] = {
    {.group = run_request_rows, .offset = offsetof(struct run, request)},
    {.group = debug_rows, .offset = offsetof(struct run, debug)},
    {.name = "trace-format",
     .value = "story|jsonl|etcd-tla",
     .type = &option_choice,
     .offset = offsetof(struct run, trace_format),
     .choices = trace_formats,
     .help = "Format of the trace: 'story' is text for people (default); "
             "'jsonl' is JSON Lines with all that is needed to check the run "
             "with another program; 'etcd-tla' is the input of the TLA+ trace "
             "specification of etcd-io/raft, for one run only."},
    {.name = "junit",
     .value = "FILE",
     OPTION_FIELD(struct run, junit),
     .hint = HINT_FILE,
     .help = "Write a report as JUnit XML, with a test case for each scenario. "
             "For many seeds, use 'raftsim sweep --junit'."},
    {.name = "details",
     OPTION_FIELD(struct run, details),
     .help = "Print the whole summary: the metrics, the table of all "
             "properties and, after a failure, the last steps. Unlike "
             "--verbose, it prints no trace."},
    {.name = "situations",
     OPTION_FIELD(struct run, runner.situations),
     .help = "List every coverage point in the summary, with the number of "
             "times the run reached it. See 'raftsim help situations'."},
    {0},
};

static const char *option_without_json(const struct run_request *request)
{
    if (request->json) {
        return NULL;
    }
    if (request->lines) {
        return "--lines needs --json";
    }
    return request->sources ? "--sources needs --json" : NULL;
}

/* Returns why the options conflict, or NULL. */
static const char *option_conflict(const struct run *run)
{
    const struct run_request *request = &run->request;
    bool is_partial = request->without != NULL || request->no_checks;
    if (request->verbose && run->trace_format != SIM_TRACE_STORY) {
        return "--verbose prints the trace in the format 'story' only; for "
               "another --trace-format, use --trace FILE";
    }
    if (request->json && request->trace != NULL &&
        strcmp(request->trace, "-") == 0) {
        return "--json and --trace - both write to standard output; give "
               "--trace a file";
    }
    if (request->failures != NULL && is_partial) {
        return "--failures cannot be combined with --without or --no-checks, "
               "because it saves checked runs of whole scenarios";
    }
    if (request->strict && is_partial) {
        return "--strict cannot be combined with --without or --no-checks, "
               "which leave out what it asks for";
    }
    if (request->samples && (!request->json || request->double_check > 0)) {
        return "--samples needs --json, and cannot be combined with "
               "--double-check";
    }
    if (run->debug.is_wanted &&
        (run->many_seeds || run->junit != NULL || request->failures != NULL ||
         request->no_checks || request->double_check > 0)) {
        return "--debug cannot be combined with --seeds, --until-failure, "
               "--junit, --failures, --no-checks or --double-check";
    }
    if (option_without_json(request) != NULL) {
        return option_without_json(request);
    }
    if (guide_conflict(request) != NULL) {
        return guide_conflict(request);
    }
    if (request->draws[0] != '\0' && run->many_seeds) {
        return "--draws is for a single run; give one --seed, without --seeds "
               "and --until-failure";
    }
    if (run->junit != NULL && run->many_seeds) {
        return "--junit takes one seed for each scenario; for many seeds, use "
               "'raftsim sweep --junit'";
    }
    if (output_is_stdout(run->junit)) {
        return "--junit needs a file, because the results go to standard "
               "output";
    }
    if (request->seeds.given && request->seed.given) {
        return "--seed and --seeds cannot be combined; give one of them";
    }
    return NULL;
}

/* Returns whether the options allow this many files, and prints why if not. */
static bool check_files(const struct run *run, int n_files)
{
    const struct run_request *request = &run->request;
    struct seeds seeds;
    if (request->seeds.from_input &&
        (n_files > 0 || !request->json || request->trace != NULL)) {
        return seeds_parse("seeds", "-",
                           &seeds); /* only a worker may give "-" */
    }
    if (n_files == 0 && !request->seeds.from_input) {
        return options_usage_error(
            "run", "run needs a scenario file, or a folder of them");
    }
    if (run->trace_format == SIM_TRACE_ETCD_TLA &&
        (run->many_seeds || n_files > 1)) {
        return options_usage_error(
            "run", "--trace-format etcd-tla is for a single run; give one "
                   "FILE, without --seeds and --until-failure");
    }
    return true;
}

/* Adds a file that could not be run to the list of failures at the end. */
static void note_bad_file(struct run *run, const char *path,
                          const char *problem)
{
    char *check =
        run_request_command(&run->request, run->program, "check", path);
    failure_list_add(run->failures, path, "", problem, check);
    free(check);
}

struct file_work {
    struct isolated_work base;
    struct run *run;
    const struct sim_scenario *scenario;
};

static enum exit_code run_file_work(struct isolated_work *self)
{
    struct file_work *work = (struct file_work *)self;
    const struct run_state *state = work->run->state;
    return run_scenario(work->run, state->path, state->text, work->scenario,
                        state->seed);
}

static struct scenario_source read_source(const struct run_request *request,
                                          const char *path)
{
    size_t size;
    char *bytes = input_read(path, &size);
    return bytes != NULL ? scenario_source_of(request, path, bytes, size)
                         : (struct scenario_source){.edited.bytes = NULL};
}

static enum exit_code run_file(struct run *run, const char *const *files, int i)
{
    const uint64_t *seed =
        run->request.seed.given ? &run->request.seed.value : NULL;
    struct sim_remarks changes = {0};
    struct run_request request = run->request;
    request.changes = &changes;
    struct scenario_source source = read_source(&request, files[i]);
    const struct input_text text = source.edited;
    const char *bytes = text.bytes;
    struct sim_scenario *scenario =
        bytes == NULL
            ? NULL
            : draws_scenario(files[i], &text, seed, run->request.draws);
    if (scenario == NULL) {
        note_bad_file(run, files[i],
                      bytes != NULL                ? "not valid"
                      : run->request.set.count > 0 ? "cannot be read, or --set "
                                                     "does not fit it"
                                                   : "cannot be read");
        sim_remarks_clear(&changes);
        scenario_source_clear(&source);
        return runner_is_interrupted() ? EXIT_INTERRUPTED : EXIT_BAD_INPUT;
    }
    enum exit_code code = EXIT_BAD_INPUT;
    if (!without_apply(run->request.without, scenario, files[i])) {
        note_bad_file(run, files[i], "--without names a nemesis that it lacks");
    } else if (run_open_trace(run)) {
        if (i > 0 && run->mode.output != RUN_PRINT_JSON &&
            !run->request.quiet) {
            putchar('\n');
        }
        run_add_origin(run, files[i], scenario);
        struct file_work work = {{.run = run_file_work}, run, scenario};
        run_set_current(run, files[i], &text,
                        seed != NULL ? *seed : scenario->seed);
        struct demands demands =
            demands_of(files[i], &source.written, &request.set);
        run->changes = &changes;
        run->source = &source;
        run->demands = &demands;
        run_isolated(run, &work.base, &code);
        run->changes = nullptr;
        run->source = nullptr;
        run->demands = nullptr;
        demands_clear(&demands);
    }
    sim_scenario_free(scenario);
    sim_remarks_clear(&changes);
    scenario_source_clear(&source);
    return code;
}

/* Adds a case for the file just run, with its failure or unmet needs. */
static void add_junit_case(struct junit_suite *suite, const struct run *run,
                           const char *path, enum exit_code code)
{
    const struct failure_list *failures = run->failures;
    struct junit_case one = {.name = path};
    const struct failure_list_entry *last =
        failures->count > 0 ? &failures->entries[failures->count - 1] : NULL;
    if (code != EXIT_AS_EXPECTED) {
        one.failure = code == EXIT_BAD_INPUT ? "not_run" : "not_as_expected";
    }
    if (one.failure != NULL && last != NULL && last->path == path) {
        sim_text_add(&one.message, "%s%s%s", last->title,
                     last->title[0] != '\0' ? ": " : "", last->problem);
        sim_text_add(&one.text, "To reproduce it: %s\n", last->command);
    } else if (one.failure != NULL) {
        sim_text_put(&one.message, "the run did not finish");
    } else if (unmet_needs_any(run->state->unmet_needs)) {
        char *needs = features_describe_needs(run->state->unmet_needs);
        sim_text_put(&one.message, needs);
        free(needs);
    } else if (run->state->is_undecided) {
        sim_text_put(&one.message, "an expectation could not be checked");
        sim_text_put(&one.text, run->state->limits);
    } else if (!run->runner.simulation.checks) {
        sim_text_put(&one.text, REPORT_NO_CHECKS);
    } else if (run->state->limits[0] != '\0') {
        sim_text_put(&one.text, run->state->limits);
    }
    junit_add(suite, one);
}

/* Writes the report, if one is wanted, and frees the suite. */
static bool write_junit(const struct run *run, struct junit_suite *suite)
{
    char *text = junit_file(
        suite, 1, run->runner.node,
        program_substituted(run->runner.simulation.node_type), &run->guesses);
    if (run->junit != NULL) {
        return output_put(run->junit, text);
    }
    free(text);
    return true;
}

static enum exit_code run_files(struct run *run, const char *const *files,
                                int count)
{
    enum exit_code code = EXIT_AS_EXPECTED;
    struct junit_suite suite = {.name = "run"};
    int good = 0;
    bool is_undecided = false;
    for (int i = 0;
         i < count && !run->state->io_failed && code != EXIT_INTERRUPTED; i++) {
        run->state->unmet_needs = (struct unmet_needs){0};
        run->state->is_undecided = false;
        enum exit_code one = run_file(run, files, i);
        is_undecided = is_undecided || run->state->is_undecided;
        if (program_is_refused(run->runner.simulation.node_type)) {
            add_junit_case(&suite, run, files[i], EXIT_BAD_INPUT);
            write_junit(run, &suite);
            return EXIT_BAD_INPUT;
        }
        code = one > code ? one : code;
        good += one == EXIT_AS_EXPECTED ? 1 : 0;
        add_junit_case(&suite, run, files[i], one);
    }
    bool is_untested = run->state->n_not_tested == (uint64_t)count;
    if (is_untested || is_undecided) {
        struct junit_case one = {.name = "verdict", .failure = "undecided"};
        sim_text_put(&one.message, is_untested ? "No scenario could be tested."
                                               : REMARK_COUNTS_UNDECIDED);
        junit_add(&suite, one);
    }
    if (!write_junit(run, &suite) && code < EXIT_BAD_INPUT) {
        code = EXIT_BAD_INPUT;
    }
    if (run->mode.prints_totals && count > 1) {
        failure_list_print(run->failures, stdout);
        fputs(run->request.quiet ? "" : "\n", stdout);
        run_print_origins(run);
        run_print_counts(run, (uint64_t)good, (uint64_t)count, "scenario");
    } else if (run->mode.prints_totals && run->request.quiet && good == 1) {
        run_print_origins(run);
        run_print_counts(run, 1, 1, "scenario");
    }
    return run_decide(run, (uint64_t)count, is_undecided, code);
}

static struct run_mode mode_of(const struct run *run)
{
    const struct run_request *request = &run->request;
    bool is_program = program_is_type(run->runner.simulation.node_type);
    struct run_mode mode = {.repeat = RUN_REPEAT_FULLY,
                            .prints_totals = !request->json,
                            .notes = request->json ? stderr : stdout};
    if (request->json) {
        mode.output = RUN_PRINT_JSON;
        mode.is_brief = request->brief;
        mode.keeps_going = request->keep_going;
        mode.diagnosis = request->diagnose   ? RUN_DIAGNOSE_STATEMENT
                         : request->identify ? RUN_DIAGNOSE_STEP
                                             : RUN_DIAGNOSE_NOTHING;
        /* Recording slows a Raft in this process down, so its failures are
         * repeated instead; a program's would take long. */
        mode.finds_blame =
            request->diagnose || (request->identify && is_program);
        if (request->brief) {
            mode.repeat =
                request->diagnose ? RUN_REPEAT_NEVER : RUN_REPEAT_ONCE;
        }
    } else if (run->many_seeds) {
        mode.output = RUN_PRINT_LINE;
        mode.is_brief = true;
        mode.repeat = RUN_REPEAT_NEVER;
    } else {
        mode.output = run->details || request->verbose ? RUN_PRINT_DETAILS
                                                       : RUN_PRINT_SCREEN;
    }
    mode.skips_statistics =
        mode.is_brief && !request->guided && !request->diagnose;
    /* Tracing costs up to a fifth of a run, which many seeds should not pay. */
    mode.keeps_tail = is_program && !mode.is_brief && !run->many_seeds;
    return mode;
}

/* Runs the scenarios, at least one, and reports them in the order given. */
static enum exit_code load_node_and_run(struct run *run,
                                        const char *const *files, int count)
{
    struct runner_options *runner = &run->runner;
    runner->simulation = run_request_simulation(&run->request);
    runner->simulation.trace_format = run->trace_format;
    runner->node = run_request_node(&run->request);
    runner->verbose = run->request.verbose;
    runner->numbers_steps = run->request.step_numbers;
    runner->reports_death = !run->request.json;
    if (run->request.sources) {
        sources_watch();
    }
    const char *given_node = run->request.node; /* Loading sets it. */
    enum exit_code code =
        check_files(run, count) &&
                output_check("--junit", run->junit, FILE_JUNIT)
            ? run_request_load(&run->request, NULL, NULL, NULL,
                               &runner->simulation.node_type)
            : EXIT_BAD_INPUT;
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    report_files_warn_of_builtin(&(struct report_files){.junit = run->junit},
                                 NULL, given_node);
    if (run->request.json) {
        static char room[JSON_BUFFER_SIZE]; /* until the very end */
        setvbuf(stdout, room, _IOFBF, sizeof room);
    }
    /* With many seeds, the first failures are enough. */
    run->failures = failure_list_new(run->many_seeds ? GITHUB_MAX_ANNOTATIONS
                                                     : (size_t)count);
    run->mode = mode_of(run);
    run->is_single = count == 1 && !run->many_seeds;
    if (run->request.sources) {
        sources_watch();
    }
    run->state = child_share(sizeof *run->state);
    code = run_finish(run, run->request.seeds.from_input ? run_batches(run)
                           : run->many_seeds ? run_seeds(run, files, count)
                                             : run_files(run, files, count));
    child_unshare(run->state, sizeof *run->state);
    failure_list_free(run->failures);
    return code;
}

static enum exit_code cmd_run(const struct command_line *line)
{
    struct run *run = line->values;
    struct strvec files = {0};
    run->program = line->program;
    run->many_seeds = run->request.seeds.given || run->request.until_failure;
    if (option_conflict(run) != NULL) {
        options_usage_error("run", option_conflict(run));
        return EXIT_BAD_INPUT;
    }
    if (run->debug.is_wanted || run->debug.step > 0) {
        return debug_command(line, &run->request, &run->debug);
    }
    enum exit_code code =
        scenario_files_add(&files, line->operands, line->n_operands)
            ? load_node_and_run(run, files.items, (int)files.count)
            : EXIT_BAD_INPUT;
    duplicates_clear(&run->duplicates);
    free(run->origin_warnings.bytes);
    strvec_free(&run->guesses);
    strvec_free(&run->paths);
    strvec_free(&run->operands);
    strvec_free(&files);
    return code;
}

extern const struct help_section run_page[];

const struct help_page help_run = {
    .name = "run",
    .purpose = "run scenarios and report the results",
    .run = cmd_run,
    .usage = "FILE...",
    .options = options,
    .size = sizeof(struct run),
    .operands = OPERANDS_SCENARIOS,
    .sections = run_page,
};
