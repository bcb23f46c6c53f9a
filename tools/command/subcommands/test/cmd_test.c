/* The command `raftsim test` runs the shipped scenarios on a Raft, and gives
 * one verdict. A finding is all runs that failed one check. */
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/node/node_type.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/progress_bar.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/cli/wall_clock.h"
#include "tools/command/host/load/line_counters.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/launch.h"
#include "tools/command/host/program/program.h"
#include "tools/command/report/files.h"
#include "tools/command/report/scope.h"
#include "tools/command/search/plan/plan.h"
#include "tools/command/search/plan/stage.h"
#include "tools/command/search/plan/verdict.h"
#include "tools/command/subcommands/test/evidence.h"
#include "tools/command/subcommands/test/screen.h"
#include "tools/command/triage/causes/known.h"
#include "tools/command/triage/causes/reference.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/jobs/progress.h"
#include "tools/command/workers/jobs/shards.h"
#include "tools/command/workers/jobs/start_from.h"
#include "tools/command/workers/jobs/subcommand.h"
#include "tools/command/workers/runner/request.h"
#include "tools/command/workers/runner/runner.h"
#include "tools/command/workers/runner/smoke.h"

#define DEFAULT_TIME_LIMIT_US UINT64_C(60000000)

static const char *const runs_choices[] = {"required", NULL};

static bool parse_runs_option(const struct option_row *row, const char *text,
                              void *field)
{
    uint64_t *runs = field;
    if (strcmp(text, runs_choices[0]) == 0) {
        *runs = TEST_REQUIRED_RUNS;
        return true;
    }
    return (options_number(text, runs) && *runs > 0 &&
            *runs <= OPTION_JSON_MAX) ||
           options_refuse(row->name, text,
                          "expected required, or a number from 1 to %" PRIu64,
                          OPTION_JSON_MAX);
}

static const struct option_type runs_option_type = {.read = parse_runs_option};

static const struct option_row options[] = {
    {.group = run_request_rows, .offset = offsetof(struct test, request)},
    {.name = "time",
     .letter = 't',
     .value = "TIME",
     .type = &option_duration,
     .offset = offsetof(struct test, time_us),
     .help =
         "Search and shrink for this much wall-clock time (default: 1m, or "
         "as long as the required runs need; with --runs, no limit). The few "
         "replays that explain a failure are made even if the time is up."},
    {.name = "runs",
     .value = "N|required",
     .type = &runs_option_type,
     .offset = offsetof(struct test, budget.runs),
     .choices = runs_choices,
     .help =
         "Make N runs, in all shards together, and the attacks on broken rules "
         "besides. 'required' makes exactly the runs that a pass needs, whose "
         "number depends on the Raft and on the release. Without --time, the "
         "result is the same for any -j and on any machine."},
    {.group = jobs_option, .offset = offsetof(struct test, workers.n_workers)},
    {.name = "start-from",
     .value = "git|SEED",
     .type = &start_from_type,
     .offset = offsetof(struct test, start),
     .choices = start_from_choices,
     .help = "After the required runs, begin the swarms, churn and the quiet "
             "runs at this "
             "seed, and the composed runs at one that follows from it; 'git' "
             "derives it from the hash of the checked-out commit. The other "
             "topics keep their seeds."},
    {.group = plan_rows, .offset = offsetof(struct test, workers)},
    {.group = reference_rows, .offset = offsetof(struct test, reference)},
    {.group = baseline_rows,
     .offset = offsetof(struct test, reference.baseline)},
    {.name = "stop-after",
     .value = "N",
     OPTION_FIELD(struct test, stop_after),
     .help = "End the search with the Nth run that fails."},
    {.name = "no-shrink",
     OPTION_FIELD(struct test, no_shrink),
     .help = "Save and explain the failures, but do not shrink them, and try "
             "few other seeds, so that the test ends soon after its search."},
    {.name = "failures",
     .letter = 'f',
     .value = "DIR",
     OPTION_FIELD(struct test, request.failures),
     .hint = HINT_DIRECTORY,
     .preset = "raftsim-failures",
     .help = "Save a run of each failed check in DIR, and the shrunk scenarios "
             "in DIR/shrunk."},
    {.name = "json",
     .value = "FILE",
     OPTION_FIELD(struct test, files.json),
     .hint = HINT_FILE,
     .help = "Write the verdict as JSON, for programs and for 'raftsim merge'. "
             "'-' is standard output; the text for people then goes to "
             "standard error."},
    {.name = "junit",
     .value = "FILE",
     OPTION_FIELD(struct test, files.junit),
     .hint = HINT_FILE,
     .help =
         "Write the verdict as JUnit XML, with a test case for each topic."},
    {.group = report_lcov_rows, .offset = offsetof(struct test, files)},
    {.name = "html",
     .value = "DIR",
     OPTION_FIELD(struct test, pages),
     .hint = HINT_DIRECTORY,
     .help =
         "Write the verdict as a web page, DIR/index.html, also after a pass. "
         "It links to a page for each cause, as 'raftsim view' makes it."},
    {.name = "verbose",
     .letter = 'v',
     OPTION_FIELD(struct test, verbose),
     .help = "Print every cause in full, with the name of its check, the table "
             "of topics, and all that was not tested. With -q, print this "
             "without progress."},
    {0},
};

static bool check_shipped_scenarios(const struct test *test)
{
    char *path = test_plan_path(&test->plan, 0, test_topics[0].scenarios->name);
    bool has = access(path, R_OK) == 0;
    if (!has) {
        complain("the shipped scenarios are not in %s; install raftsim again, "
                 "or use the command in its build folder",
                 test->plan.folder);
    }
    free(path);
    return has;
}

/* Returns false, after printing why, if the command line is not valid. */
static bool check_options(const struct test *test,
                          const struct command_line *line)
{
    if (line->n_operands > 0) {
        return options_usage_error(
            "test", "test takes no file; name your Raft with --node, or run a "
                    "scenario with 'raftsim sweep'");
    }
    return check_shipped_scenarios(test) &&
           artifact_check_folder(test->request.failures) &&
           report_files_check(&test->files, FILE_VERDICT) &&
           (test->pages == NULL ||
            (subcommand_prepare_pages(test->pages) &&
             output_check("--html", test->index_page, FILE_VERDICT_PAGE))) &&
           driver_can_afford(test->workers.n_workers);
}

/* Returns a hash of the options. The order of --allow does not matter. */
static uint64_t hash_settings(const struct test *test)
{
    const struct strvec *allow = &test->request.allow;
    struct sim_hash hash = {0};
    sim_hash_word(&hash, test->budget.runs);
    sim_hash_word(&hash, test->budget.first_seed);
    for (size_t i = 0; i < test->request.set.count; i++) {
        const char *word = test->request.set.items[i];
        sim_hash_bytes(&hash, (const uint8_t *)word, strlen(word) + 1);
    }
    uint64_t sum = sim_hash_value(&hash);
    for (size_t i = 0; i < allow->count; i++) {
        sum += sim_hash_of(allow->items[i], strlen(allow->items[i]));
    }
    return sum;
}

/* Returns a bit for each enum sim_property that the node shows too little state
 * to check, except those of features that it lacks. */
static uint32_t hidden_properties(const struct sim_node_type *type)
{
    struct sim_node_type able = sim_node_type_complete(type);
    uint32_t hidden = 0;
    able.features = SIM_FEATURES_ALL;
    able.classify = type->classify;
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        const char *reason = sim_property_hidden((enum sim_property)i, type);
        if (reason != NULL &&
            reason == sim_property_hidden((enum sim_property)i, &able)) {
            hidden |= UINT32_C(1) << i;
        }
    }
    return hidden;
}

static void init_test(struct test *test)
{
    struct test_verdict *verdict = &test->verdict;
    const char *node = test->request.node;
    enum launch_kind kind =
        node_is_builtin(node) ? LAUNCH_NONE : launch_kind_of(node);
    if (kind == LAUNCH_KIT || kind == LAUNCH_FOLDER) {
        /* A kit has built the node, which can take longer than the test. */
        progress_bar_start(&test->bar);
    }
    test->has_budget = test->time_us > 0 || test->budget.runs > 0;
    if (!test->has_budget) {
        test->time_us = DEFAULT_TIME_LIMIT_US;
    }
    verdict->node = sim_strdup(test->request.node);
    strvec_add_all(&verdict->substituted, program_substituted(test->type));
    strvec_add_all(&verdict->set, &test->request.set);
    verdict->scope = scope_of_test(test->type);
    verdict->unchecked = hidden_properties(test->type);
    verdict->has_baseline = test->reference.baseline.path != NULL;
    verdict->rules = true;
    verdict->shards = shards_one(test->workers.shard, test->workers.shards);
    test->budget.first_seed = test->start.given ? test->start.value : 1;
    test->budget.shard = test->workers.shard;
    test->budget.shards = test->workers.shards;
    test->progress =
        (struct progress){.time_us = test->time_us, .has_lines = true};
}

/* Prints what would let the floor fit into --time, if that has ended it. */
static void advise_on_time(const struct test *test)
{
    const struct test_verdict *verdict = &test->verdict;
    if (test_why_undecided(verdict) != TEST_REQUIRED_UNFINISHED ||
        test_left_us(test) > 0) {
        return;
    }
    if (verdict->required_made > 0) {
        /* Larger clusters come later, and take longer. */
        uint64_t needs_us = 2 * (wall_clock_us() - test->bar.started_us) *
                            test_required_of_shards(verdict) /
                            verdict->required_made;
        complain(
            "at this pace, --time %s should be enough for the required runs",
            sim_duration((needs_us / 10000000 + 1) * 10000000).text);
    }
    if (program_is_type(test->type) &&
        !program_declared(test->type).stays_alive) {
        fputs("raftsim: the program is started anew for each node and restart; "
              "if it declares stays_alive, it runs several times as fast "
              "('raftsim help protocol')\n",
              stderr);
    }
}

/* Returns whether an undeclared limit on the size of the server's commands may
 * explain the findings, and prints it. False if any finding violates safety
 * or is a hang. */
static bool is_explained_by_limit(const struct test *test)
{
    const struct test_verdict *verdict = &test->verdict;
    for (size_t i = 0; i < verdict->findings.count; i++) {
        if (verdict->findings.items[i].result == TEST_UNSAFE ||
            failure_is_hung_program(&verdict->findings.items[i].id)) {
            return false;
        }
    }
    return verdict->findings.count > 0 && !runner_is_interrupted() &&
           smoke_print_unstated_limit(test->type);
}

static enum exit_code run_and_report(struct test *test)
{
    const char *program = test->program;
    struct test_verdict *verdict = &test->verdict;
    init_test(test);
    bool has_searched = test_search(test);
    progress_bar_clear(&test->bar);
    if (!has_searched || is_explained_by_limit(test)) {
        return EXIT_BAD_INPUT;
    }
    verdict->settings = hash_settings(test);
    bool good = test_explain_findings(test);
    FILE *out = report_files_out(&test->files);
    progress_bar_clear(&test->bar);
    if (!test->verbose) {
        test_print_short_causes(verdict, program, test->request.quiet, out);
        /* One cause is usually that of the last edit, and is simply fixed. */
        if (test_n_failing_causes(verdict) > 1 && !test->request.quiet &&
            !reference_is_given(&test->reference)) {
            known_print_advice(out);
        }
        fflush(out);
    } else if (test->bar.wanted && !test->request.quiet &&
               !test->has_previewed && !test->no_shrink) {
        /* The long form lists the shrunk files, so it has to wait for them. */
        test_print_short_causes(verdict, program, true, stderr);
    }
    test_shrink_and_draw(test);
    if (test->verbose && !test->request.quiet) {
        progress_print_total(&test->progress, &test->bar,
                             test->workers.n_workers);
    }
    advise_on_time(test);
    if (test->verbose) {
        test_print(verdict, program, out);
    } else {
        test_print_short_rest(verdict, program, test->request.quiet, out);
    }
    good = test_publish(verdict, &test->files, program) && good;
    good =
        (test->pages == NULL ||
         output_put(test->index_page, test_verdict_page(verdict, program))) &&
        good;
    if (runner_is_interrupted()) {
        return EXIT_INTERRUPTED;
    }
    return good ? verdict->decision.exit_code : EXIT_BAD_INPUT;
}

static enum exit_code cmd_test(const struct command_line *line)
{
    struct test *test = line->values;
    char *path = self_path(line->program);
    test->program = line->program;
    test->preview = test_preview;
    test->reference.allow = &test->request.allow;
    test->index_page =
        test->pages != NULL ? sim_format("%s/index.html", test->pages) : NULL;
    test->workers.executable = path;
    progress_bar_start(&test->bar); /* Loading a program takes time too. */
    test->plan.folder = shipped_folder();
    test->plan.swarms = shipped_swarms();
    enum exit_code code = EXIT_BAD_INPUT;
    if (check_options(test, line) &&
        reference_open(&test->reference, "test", test->workers.shards)) {
        report_files_warn_of_builtin(&test->files, test->pages,
                                     test->request.node);
        code = run_request_load(&test->request, NULL, NULL, line, &test->type);
    }
    if (code == EXIT_AS_EXPECTED) {
        line_counters_prepare();
        code = run_and_report(test);
    }
    test_clear(test);
    free(test->index_page);
    free(path);
    return code;
}

extern const struct help_section test_page[];

const struct help_page help_test = {
    .name = "test",
    .purpose = "test a Raft implementation, and give one verdict",
    .run = cmd_test,
    .usage = "",
    .options = options,
    .size = sizeof(struct test),
    .sections = test_page,
    .table = test_print_table,
};
