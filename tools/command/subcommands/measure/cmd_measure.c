/* The command `raftsim measure` runs a scenario with each row of a grid of
 * settings, and reports statistics. Here are its options and output files. */
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/measure/measure.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/workers/jobs/driver.h"
#include "tools/command/workers/runner/request.h"

/* The most seeds. All samples of a row stay in memory until it is done. */
#define MAX_SEEDS 1000000u

enum { OUT_CSV, OUT_JSON, OUT_HTML, N_OUTPUTS };

static char *(*const formatters[N_OUTPUTS])(const struct measurement *) = {
    [OUT_CSV] = measure_csv,
    [OUT_JSON] = measure_json,
    [OUT_HTML] = measure_page};

struct measure_state {
    struct measurement measurement;
    const char *baseline; /* File of --beside to compare with, or NULL. */
    const char *paths[N_OUTPUTS]; /* Output files; NULL: not wanted. */
};

static const struct option_row options[] = {
    {.name = "vary",
     .value = "KEY=A,B,C",
     .type = &axes_vary,
     .offset = offsetof(struct measure_state, measurement.axes),
     .hint = HINT_KEY,
     .help = "Make a row for each of these values of KEY, written as for "
             "--set. For a key that takes a whole number, 3..7 is each of "
             "them. Several --vary make a grid."},
    {.name = "with",
     .value = "KEY=A,B,C",
     .type = &axes_with,
     .offset = offsetof(struct measure_state, measurement.axes),
     .hint = HINT_KEY,
     .help = "Change KEY in step with the --vary before it: one value for each "
             "of that one's, and no further rows."},
    {.name = "seeds",
     .value = "A..B",
     OPTION_FIELD(struct measure_state, measurement.seeds),
     .preset = "1..100",
     .help = "Run each row with the seeds from A to B, both included."},
    {.name = "node",
     .value = "RAFT",
     OPTION_FIELD(struct measure_state, measurement.nodes),
     .hint = HINT_NODE,
     .help = "An implementation to measure, as for 'raftsim run'. Several "
             "stand side by side (default: 'builtin')."},
    {.group = run_request_rows,
     .offset = offsetof(struct measure_state, measurement.request)},
    {.name = "beside",
     .value = "FILE",
     OPTION_FIELD(struct measure_state, baseline),
     .hint = HINT_FILE,
     .help = "Show the figures of FILE beside the new ones: an earlier --json, "
             "or published figures in that form. Without --vary, measure the "
             "rows of FILE."},
    {.name = "csv",
     .value = "FILE",
     OPTION_FIELD(struct measure_state, paths[OUT_CSV]),
     .hint = HINT_FILE,
     .help = "Write the figures as CSV, a line for each row. Here and below, "
             "'-' is standard output; the text for people then goes to "
             "standard error."},
    {.name = "json",
     .value = "FILE",
     OPTION_FIELD(struct measure_state, paths[OUT_JSON]),
     .hint = HINT_FILE,
     .help = "Write the figures as JSON, for programs and for --beside."},
    {.name = "html",
     .value = "FILE",
     OPTION_FIELD(struct measure_state, paths[OUT_HTML]),
     .hint = HINT_FILE,
     .help = "Write one page with plots of the distributions, and the command "
             "that shows the worst run of each row."},
    {.name = "failures",
     .letter = 'f',
     .value = "DIR",
     OPTION_FIELD(struct measure_state, measurement.failures),
     .hint = HINT_DIRECTORY,
     .preset = "raftsim-failures",
     .help = "Save the first failure of each kind in each row in DIR."},
    {.name = "quiet",
     .letter = 'q',
     OPTION_FIELD(struct measure_state, measurement.request.quiet),
     .help = "Print no progress."},
    {.group = jobs_option,
     .offset = offsetof(struct measure_state, measurement.plan.n_workers)},
    {.group = plan_rows,
     .offset = offsetof(struct measure_state, measurement.plan)},
    {0},
};

static bool check_options(const struct measure_state *command)
{
    const struct measurement *measurement = &command->measurement;
    const struct seeds *seeds = &measurement->seeds.range;
    if (seeds->last - seeds->first >= MAX_SEEDS) {
        return complain("--seeds: measure runs %u seeds at most", MAX_SEEDS);
    }
    if (scenario_files_is_stream(measurement->path)) {
        return options_usage_error(
            "measure", "measure reads the scenario many times, which a stream "
                       "such as standard input does not allow; save it to a "
                       "file first");
    }
    const struct output_file files[N_OUTPUTS] = {
        {"--csv", command->paths[OUT_CSV], FILE_MEASURED_CSV},
        {"--json", command->paths[OUT_JSON], FILE_MEASURED},
        {"--html", command->paths[OUT_HTML], FILE_MEASURED_PAGE}};
    return output_check_all(files, N_OUTPUTS) &&
           artifact_check_folder(measurement->failures) &&
           driver_can_afford(measurement->plan.n_workers);
}

static void add_option(struct sim_text *line, const char *name,
                       const char *value)
{
    sim_text_add(line, " --%s", name);
    quoting_add(line, value);
}

/* Returns the command that repeats the measurement, without -j and outputs. */
static char *repeat_command(const struct measure_state *command)
{
    const struct measurement *measurement = &command->measurement;
    struct sim_text line = {0};
    char *start =
        run_request_command(&measurement->request, measurement->program,
                            "measure", measurement->scenario_name);
    sim_text_put(&line, start);
    free(start);
    for (size_t i = 0; i < measurement->axes.count; i++) {
        const struct axes_column *column = &measurement->axes.columns[i];
        struct sim_text list = {0};
        sim_text_put(&list, column->settings.items[0]);
        for (size_t k = 1; k < column->settings.count; k++) {
            sim_text_add(&list, ",%s",
                         strchr(column->settings.items[k], '=') + 1);
        }
        add_option(&line, column->shares_axis ? "with" : "vary", list.bytes);
        free(list.bytes);
    }
    for (size_t i = 0; i < measurement->nodes.count; i++) {
        add_option(&line, "node", measurement->nodes.items[i]);
    }
    if (command->baseline != NULL) {
        add_option(&line, "beside", command->baseline);
    }
    sim_text_add(&line, " --seeds %" PRIu64 "..%" PRIu64,
                 measurement->seeds.range.first, measurement->seeds.range.last);
    return line.bytes;
}

static enum exit_code run_and_report(struct measure_state *command)
{
    struct measurement *measurement = &command->measurement;
    FILE *out = stdout;
    for (size_t i = 0; i < N_OUTPUTS; i++) {
        out = output_is_stdout(command->paths[i]) ? stderr : out;
    }
    measure_run(measurement);
    measure_print(measurement, out);
    fflush(out);
    bool good = measurement->end != DRIVER_GIVEN_UP;
    for (size_t i = 0; i < N_OUTPUTS; i++) {
        good = (command->paths[i] == NULL ||
                output_put(command->paths[i], formatters[i](measurement))) &&
               good;
    }
    enum exit_code code = measure_exit_code(measurement);
    if (code == EXIT_AS_EXPECTED &&
        measure_undecided_row(measurement) != NULL) {
        code = EXIT_UNEXPECTED;
    }
    return measurement->end == DRIVER_INTERRUPTED ? EXIT_INTERRUPTED
           : !good && code < EXIT_BAD_INPUT       ? EXIT_BAD_INPUT
                                                  : code;
}

static enum exit_code cmd_measure(const struct command_line *line)
{
    struct measure_state *command = line->values;
    struct measurement *measurement = &command->measurement;
    char *self = self_path(line->program);
    measurement->program = line->program;
    measurement->scenario_name = line->operands[0];
    measurement->path = shipped_find(measurement->scenario_name);
    measurement->plan.executable = self;
    measurement->command = repeat_command(command);
    enum exit_code code = !check_options(command) ? EXIT_BAD_INPUT
                          : command->baseline != NULL
                              ? baseline_prepare(measurement, command->baseline)
                              : measure_prepare(measurement);
    if (code == EXIT_AS_EXPECTED) {
        code = run_and_report(command);
    }
    measure_clear(measurement);
    free(self);
    return code;
}

extern const struct help_section measure_help[];

const struct help_page help_measure = {
    .name = "measure",
    .purpose = "measure recovery, latency and throughput across settings",
    .run = cmd_measure,
    .usage = "FILE",
    .options = options,
    .size = sizeof(struct measure_state),
    .operands = OPERANDS_SCENARIOS,
    .needs = "exactly one scenario file",
    .needs_one = true,
    .sections = measure_help,
};
