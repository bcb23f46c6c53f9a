/* The command `raftsim sweep` runs scenarios with many seeds in parallel worker
 * processes, saves the failures, and prints and writes a report. */
#include <inttypes.h>
#include <stdckdint.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/github.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/sweep/sweep.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/workers/jobs/start_from.h"
#include "tools/command/workers/jobs/subcommand.h"
#include "tools/command/workers/runner/request.h"

struct option_values {
    struct sweep_options sweep;
    struct option_seeds seeds;  /* --seeds, before --start-from shifts it. */
    struct option_number start; /* Seed of --start-from. */
    const char *corpus;         /* Saved failures to replay first, or NULL. */
    const char *command; /* Executable of the workers; NULL means this one. */
    struct strvec scenarios;   /* Paths of the scenario files. */
    struct report_files files; /* The reports to write. */
    const char *pages;         /* Directory of --html, or NULL. */
    struct reference reference;
};

static const struct option_row options[] = {
    {.name = "seeds",
     .value = "A..B",
     OPTION_FIELD(struct option_values, seeds),
     .help = "Run the seeds from A to B, both included. With --start-from, "
             "both count from there: '--start-from 1000 --seeds 1..50' runs "
             "1000 to 1049."},
    {.name = "time",
     .letter = 't',
     .value = "TIME",
     .type = &option_duration,
     .offset = offsetof(struct option_values, sweep.plan.time_us),
     .help = "Start no further batch after TIME of wall-clock time: 500ms, "
             "1.5s, 5m or 1h. Without --seeds, run seeds without end, from 1 "
             "or --start-from."},
    {.group = jobs_option,
     .offset = offsetof(struct option_values, sweep.plan.n_workers)},
    {.name = "start-from",
     .value = "git|SEED",
     .type = &start_from_type,
     .offset = offsetof(struct option_values, start),
     .choices = start_from_choices,
     .help = "Begin at this seed; 'git' derives it from the hash of the "
             "checked-out commit. Each commit tests different seeds, and "
             "always the same ones."},
    {.group = run_request_rows,
     .offset = offsetof(struct option_values, sweep.request)},
    {.group = plan_rows, .offset = offsetof(struct option_values, sweep.plan)},
    {.group = reference_rows,
     .offset = offsetof(struct option_values, reference)},
    {.group = baseline_rows,
     .offset = offsetof(struct option_values, reference.baseline)},
    {.name = "stop-after",
     .value = "N",
     OPTION_FIELD(struct option_values, sweep.stop_after),
     .help = "Stop after the batch that contains the Nth failure."},
    {.name = "command",
     .value = "FILE",
     OPTION_FIELD(struct option_values, command),
     .hint = HINT_FILE,
     .help = "Command that the workers run instead of this one, such as a "
             "build with another Raft library or a wrapper script."},
    {.name = "failures",
     .letter = 'f',
     .value = "DIR",
     OPTION_FIELD(struct option_values, sweep.request.failures),
     .hint = HINT_DIRECTORY,
     .help = "Save each failure in DIR as soon as it is found (default: "
             "raftsim-failures)."},
    {.name = "corpus",
     .value = "DIR",
     OPTION_FIELD(struct option_values, corpus),
     .hint = HINT_DIRECTORY,
     .help = "Save failures in DIR instead of that of --failures, and replay "
             "those that are already there before the first seed."},
    {.group = report_files_rows,
     .offset = offsetof(struct option_values, files)},
    {.name = "html",
     .value = "DIR",
     OPTION_FIELD(struct option_values, pages),
     .hint = HINT_DIRECTORY,
     .help = "Leave a page for each saved failure in this directory, as "
             "'raftsim view' makes it."},
    {0},
};

/* Chooses the seeds, from --start-from if given. Returns false on an error. */
static bool choose_seeds(struct option_values *command)
{
    struct sweep_options *sweep = &command->sweep;
    if (!command->seeds.given && sweep->plan.time_us == 0) {
        return options_usage_error("sweep",
                                   "a sweep needs --seeds A..B or --time TIME");
    }
    sweep->by_time = !command->seeds.given;
    sweep->seeds = command->seeds.range;
    if (sweep->by_time) {
        sweep->seeds = (struct seeds){
            command->start.given ? command->start.value : 1, UINT64_MAX};
    } else if (command->start.given) {
        /* Seed 1 moves to the start. If that is 0, seed 0 has no room. */
        uint64_t more = command->start.value - 1;
        if ((command->start.value == 0 && sweep->seeds.first == 0) ||
            (command->start.value > 0 &&
             ckd_add(&(uint64_t){0}, sweep->seeds.last, more))) {
            return options_usage_error(
                "sweep", "--start-from moves --seeds out of the range of "
                         "seeds, 0 to 18446744073709551615");
        }
        sweep->seeds.first += more;
        sweep->seeds.last += more;
    }
    return true;
}

static bool have_same_base_name(const char *a, const char *b)
{
    size_t a_size;
    size_t b_size;
    const char *a_name = artifact_name(a, &a_size);
    const char *b_name = artifact_name(b, &b_size);
    return a_size == b_size && memcmp(a_name, b_name, a_size) == 0;
}

/* Refuses two scenarios with one name, which their failures would share. */
static bool check_scenarios(const struct sweep_options *sweep)
{
    for (uint32_t i = 0; i < sweep->n_scenarios; i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (have_same_base_name(sweep->scenarios[k], sweep->scenarios[i])) {
                return complain(
                    "%s and %s have the same name, and so would the files of "
                    "their failures; rename one of them",
                    sweep->scenarios[k], sweep->scenarios[i]);
            }
        }
    }
    return true;
}

/* Returns false, after printing why, if the command line is not valid. */
static bool prepare_options(struct option_values *command,
                            const struct command_line *line)
{
    struct run_request *request = &command->sweep.request;
    if (request->max_steps.given && request->max_steps.value == 0) {
        return options_refuse("max-steps", "0",
                              "expected a number from 1, because runs without "
                              "a step test nothing");
    }
    if (command->corpus != NULL && request->failures != NULL) {
        return options_usage_error("sweep",
                                   "--corpus and --failures both say where "
                                   "failures are saved; give one of them");
    }
    if (reference_is_given(&command->reference) && request->guided) {
        return options_usage_error(
            "sweep", "--guided makes rare failures frequent, so their rates "
                     "cannot be compared; leave it out");
    }
    command->reference.allow = &request->allow;
    command->sweep.reference = &command->reference;
    command->sweep.corpus = command->corpus != NULL;
    if (request->failures == NULL) {
        request->failures =
            command->sweep.corpus ? command->corpus : "raftsim-failures";
    }
    if (!scenario_files_add(&command->scenarios, line->operands,
                            line->n_operands)) {
        return false;
    }
    command->sweep.scenarios = command->scenarios.items;
    command->sweep.n_scenarios = (uint32_t)command->scenarios.count;
    return check_scenarios(&command->sweep) && choose_seeds(command) &&
           reference_open(&command->reference, "sweep",
                          command->sweep.plan.shards) &&
           report_files_check(&command->files, FILE_SWEEP_REPORT) &&
           (command->pages == NULL || subcommand_prepare_pages(command->pages));
}

static bool can_shrink(const struct failed_run *failure)
{
    return failure_unshrinkable(&failure->id, false) == NULL;
}

static bool can_explain(const struct failed_run *failure)
{
    return failure->id.type != FAILURE_NOT_REPEATABLE;
}

/* Prints subcommand `name` for the first saved failure that `is_suitable`. */
static void print_command(const struct sweep *sweep, const char *name,
                          bool (*is_suitable)(const struct failed_run *failure),
                          FILE *out)
{
    const char *path = sweep_first_saved(sweep, is_suitable);
    if (path != NULL) {
        char *command = quoting_command(sweep->options.program, name, path);
        fprintf(out, "To %s the first failure: %s\n", name, command);
        free(command);
    }
}

static void print_next_steps(const struct sweep *sweep, FILE *out)
{
    fprintf(out, "Failures are saved in %s.\n",
            sweep->options.request.failures);
    print_command(sweep, "explain", can_explain, out);
    print_command(sweep, "shrink", can_shrink, out);
}

static bool is_cut_short(const struct sweep *sweep)
{
    return sweep->end == DRIVER_INTERRUPTED || sweep->end == DRIVER_GIVEN_UP;
}

static void print_final_summary(const struct sweep *sweep, FILE *out)
{
    const struct sweep_report *report = &sweep->report;
    const struct sweep_summary summary = {
        .program = sweep->options.program,
        .type = sweep->options.type,
        .max_alike = sweep->options.request.max_alike,
        .saved = true,
        .strict = sweep->options.request.strict,
        .quiet = sweep->options.request.quiet};
    if (is_cut_short(sweep)) {
        fprintf(out, "%s: these are the runs so far\n",
                sweep->end == DRIVER_INTERRUPTED ? "INTERRUPTED" : "GIVEN UP");
    } else if (sweep->end == DRIVER_STOPPED) {
        fprintf(out, "STOPPED after %s (--stop-after)\n",
                sim_count(sweep_report_failed(report), "failure").text);
    }
    sweep_print_summary(report, &summary, out);
    if (sweep->options.plan.shards > 1) {
        fprintf(out, "This is shard %" PRIu32 " of %" PRIu32 ".\n",
                sweep->options.plan.shard, sweep->options.plan.shards);
    } else {
        sweep_print_missing(report, out);
    }
    sweep_print_first(report, out);
    if (sweep_report_failed(report) > 0 && sweep->end != DRIVER_GIVEN_UP) {
        print_next_steps(sweep, out);
    }
    if (sweep_corpus_count(&report->corpus, REPLAY_STATE_FIXED) > 0) {
        fprintf(out, "Fixed failures stay in %s until you remove them.\n",
                sweep->options.request.failures);
    }
}

/* Draws failures (pages: a folder or NULL). Returns false if a page fails. */
static bool draw_failures(struct sweep *sweep, const char *pages)
{
    bool good = true;
    if (is_cut_short(sweep) || sweep_report_failed(&sweep->report) == 0) {
        return true;
    }
    if (pages != NULL) {
        good = sweep_make_pages(sweep, pages);
    }
    if (github_summary_path() != NULL) {
        sweep->report.diagram = sweep_draw_first(sweep);
    }
    return good;
}

static enum exit_code run_sweep(const struct option_values *command,
                                bool *has_failed_runs)
{
    struct sweep sweep;
    enum exit_code code = EXIT_BAD_INPUT;
    if (sweep_init(&sweep, &command->sweep)) {
        sweep_run(&sweep);
        bool is_judged = sweep_judge(&sweep);
        print_final_summary(&sweep, command->sweep.out);
        code = sweep.report.decision.exit_code;
        *has_failed_runs = sweep_report_failed(&sweep.report) > 0;
        struct report_files files = command->files;
        files.strict =
            command->sweep.request.strict && sweep.end != DRIVER_INTERRUPTED;
        if (files.strict && command->sweep.request.quiet) {
            /* Otherwise the summary has it. */
            sweep_print_idle(&sweep.report, command->sweep.out);
        }
        bool drawn = draw_failures(&sweep, command->pages);
        sweep_print_verdict(&sweep.report, command->sweep.out);
        bool written = sweep_publish(&files, &sweep.report);
        if ((!is_judged || !written || !drawn) && code < EXIT_BAD_INPUT) {
            code = EXIT_BAD_INPUT;
        }
    }
    sweep_free(&sweep);
    return code;
}

static enum exit_code cmd_sweep(const struct command_line *line)
{
    struct option_values *command = line->values;
    struct sweep_options *sweep = &command->sweep;
    const char *given_node = sweep->request.node; /* Loading sets it. */
    /* The node is loaded here, so that not every worker prints its error. */
    enum exit_code code =
        prepare_options(command, line)
            ? run_request_load(&sweep->request, NULL, NULL, line, &sweep->type)
            : EXIT_BAD_INPUT;
    if (code == EXIT_AS_EXPECTED) {
        sweep->plan.is_foreign = command->command != NULL;
        if (!sweep->plan.is_foreign) { /* That may have a Raft of its own. */
            report_files_warn_of_builtin(&command->files, command->pages,
                                         given_node);
        }
        sweep->request.brief = !sweep->plan.is_foreign;
        sweep->program =
            command->command != NULL ? command->command : line->program;
        char *path = self_path(sweep->program);
        sweep->plan.executable = path;
        sweep->names_build = command->files.json != NULL;
        sweep->out = report_files_out(&command->files);
        struct sweep_streams streams = {0};
        bool has_failed_runs = false;
        code =
            sweep_streams_save(&streams, &command->scenarios, &sweep->request)
                ? run_sweep(command, &has_failed_runs)
                : EXIT_BAD_INPUT;
        sweep_streams_end(&streams, sweep->request.failures, has_failed_runs);
        free(path);
    }
    strvec_free(&command->scenarios);
    reference_clear(&command->reference);
    return code;
}

extern const struct help_section sweep_page[];

const struct help_page help_sweep = {
    .name = "sweep",
    .purpose = "run many seeds in parallel, isolated from each other",
    .run = cmd_sweep,
    .usage = "FILE... --seeds A..B | --time TIME",
    .options = options,
    .size = sizeof(struct option_values),
    .operands = OPERANDS_SCENARIOS,
    .needs = "a scenario file, or a folder of them",
    .sections = sweep_page,
};
