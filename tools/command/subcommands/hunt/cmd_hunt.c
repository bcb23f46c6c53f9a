/* The command `hunt` measures how well scenarios find mutants: a corpus of
 * patches, or generated ("mechanical") changes. */
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/subcommands/hunt/mechanical.h"

static const char *const corpus_default_scenarios[] = {
    "scenarios/swarm.json", "scenarios/swarm-leases.json", NULL};

static const char *const node_default_scenarios[] = {
    "test/elections",
    "test/replication",
    "test/partitions",
    "test/figure-8",
    "test/crashes",
    "test/disks",
    NULL,
};

struct option_values {
    struct hunt_options hunt; /* Options for both kinds of mutants. */
    struct mechanical_options mechanical; /* Has --build and --only too. */
    const char *mutants; /* The corpus's folder; NULL: mechanical mutants. */
    const char *output;  /* Markdown file to write, or NULL. */
    const char *json;    /* JSON file to write, or NULL. */
    uint64_t starts;     /* Independent searches for each mutant. */
    uint64_t share_ppm;  /* Millionths of the searches that must find it. */
    struct strvec scenarios; /* Values of --scenario. */
};

static const struct option_row options[] = {
    {.name = "mutants",
     .letter = 'm',
     .value = "DIR",
     OPTION_FIELD(struct option_values, mutants),
     .hint = HINT_DIRECTORY,
     .help = "Directory of the mutants: a patch NAME.patch for each, with a "
             "header that describes the defect."},
    {.name = "draw",
     .value = "N",
     OPTION_FIELD(struct option_values, mechanical.count),
     .help = "Instead of --mutants: draw N mechanical mutants, and build them. "
             "See MECHANICAL MUTANTS."},
    {.name = "seed",
     .value = "N",
     OPTION_FIELD(struct option_values, mechanical.seed),
     .help = "Seed of the draw (default: 1)."},
    {.name = "node",
     .value = "FILE.py|FOLDER",
     OPTION_FIELD(struct option_values, mechanical.node),
     .hint = HINT_FILE,
     .help = "Draw from this Raft in Python or Go, instead of from raft/."},
    {.name = "source",
     .value = "FILE",
     OPTION_FIELD(struct option_values, mechanical.sources),
     .hint = HINT_FILE,
     .help = "File of that Raft to change; may be given several times. "
             "Required with --node."},
    {.name = "runs",
     .value = "N",
     OPTION_FIELD(struct option_values, mechanical.runs),
     .preset = "600",
     .max = MECHANICAL_MAX_RUNS,
     .help = "Runs for each mechanical mutant."},
    {.name = "build",
     .letter = 'b',
     .value = "DIR",
     OPTION_FIELD(struct option_values, mechanical.build),
     .hint = HINT_DIRECTORY,
     .help = "Directory in which they were built, each as the command "
             "raftsim-NAME; or in which to build mechanical ones. Required."},
    {.name = "scenario",
     .letter = 's',
     .value = "FILE",
     OPTION_FIELD(struct option_values, scenarios),
     .hint = HINT_FILE,
     .help = "Scenario to hunt all mutants with; may be given several times "
             "(default: those that a mutant's header names, or else "
             "scenarios/swarm.json and scenarios/swarm-leases.json; for "
             "mechanical mutants, all swarms; with --node, six topics of "
             "'raftsim test')."},
    {.group = jobs_option,
     .offset = offsetof(struct option_values, hunt.workers)},
    {.name = "budget",
     .value = "TIME",
     .type = &option_duration,
     .offset = offsetof(struct option_values, hunt.budget_us),
     .preset = "60s",
     .help = "Processor time for each trial: 500ms, 1.5s, 5m or 1h."},
    {.name = "starts",
     .value = "N",
     OPTION_FIELD(struct option_values, starts),
     .preset = "10",
     .max = HUNT_MAX_STARTS,
     .help = "Number of independent trials for each mutant, each with its own "
             "seeds."},
    {.name = "share",
     .value = "PERCENT",
     .type = &option_share,
     .offset = offsetof(struct option_values, share_ppm),
     .preset = "90%",
     .help = "Share of the trials, and at least one, that must find a mutant."},
    {.name = "once",
     OPTION_FIELD(struct option_values, hunt.once),
     .help = "Find each mutant only once. Its next trial runs only if it "
             "escaped the one before."},
    {.group = run_request_rows,
     .offset = offsetof(struct option_values, hunt.request)},
    {.name = "only",
     .value = "NAME,...",
     OPTION_FIELD(struct option_values, mechanical.only),
     .help = "Hunt only these mutants. Without --mutants, they are mechanical "
             "ones."},
    {.name = "control",
     .value = "FILE",
     OPTION_FIELD(struct option_values, hunt.control),
     .hint = HINT_FILE,
     .help = "Command to use as the control, instead of this one."},
    {.name = "output",
     .letter = 'o',
     .value = "FILE",
     OPTION_FIELD(struct option_values, output),
     .hint = HINT_FILE,
     .help = "Also write the tables to FILE, as Markdown."},
    {.name = "json",
     .value = "FILE",
     OPTION_FIELD(struct option_values, json),
     .hint = HINT_FILE,
     .help = "Also write the results of mechanical mutants to FILE, as JSON."},
    {0},
};

/* Returns whether `value` is not the default of the option with this name. */
static bool is_overridden(const char *name, uint64_t value)
{
    struct option_table table;
    options_list(&table, options, "hunt");
    const struct option_row *row = options_find(&table, name);

    uint64_t preset = 0;
    row->type->read(row, row->preset, &preset);
    return value != preset;
}

/* Returns an error if corpus and mechanical options are mixed, or NULL. */
static const char *problem_of_kind(const struct option_values *values)
{
    const struct hunt_options *hunt = &values->hunt;
    if (values->mutants != NULL &&
        (values->mechanical.count > 0 || values->json != NULL ||
         is_overridden("runs", values->mechanical.runs))) {
        return "--draw, --runs and --json are for mechanical mutants; leave "
               "out --mutants";
    }
    if ((values->mechanical.node != NULL) !=
            (values->mechanical.sources.count > 0) ||
        (values->mechanical.node != NULL && values->mutants != NULL)) {
        return "--node and --source need each other, and are for mechanical "
               "mutants";
    }
    if (values->mechanical.seed.given && values->mechanical.count == 0) {
        return "--seed is that of a draw; add --draw N";
    }
    if (values->mutants == NULL &&
        (hunt->once || hunt->control != NULL || hunt->request.guided ||
         is_overridden("budget", hunt->budget_us) ||
         is_overridden("starts", values->starts) ||
         is_overridden("share", values->share_ppm))) {
        return "--budget, --starts, --share, --once, --guided and --control "
               "need --mutants DIR; a mechanical mutant has one trial of "
               "--runs N";
    }
    return NULL;
}

/* Returns why the command line is not valid, or NULL. */
static const char *problem_of(const struct command_line *line)
{
    const struct option_values *values = line->values;
    for (size_t i = 0; i < values->scenarios.count; i++) {
        if (scenario_files_is_stream(values->scenarios.items[i])) {
            return "hunt reads each scenario many times, which a stream such "
                   "as standard input does not allow; save it to a file first";
        }
    }
    if (line->n_operands > 0) {
        return "hunt takes options only; scenarios are given with --scenario "
               "FILE";
    }
    if (values->mechanical.build == NULL ||
        (values->mutants == NULL && values->mechanical.count == 0 &&
         values->mechanical.only == NULL)) {
        return "hunt needs --mutants DIR or --draw N, and --build DIR";
    }
    if (values->json != NULL && values->output != NULL &&
        (strcmp(values->json, values->output) == 0 ||
         input_is_same_file(values->json, values->output))) {
        return "--json and --output both write to the same file; give each its "
               "own";
    }
    return problem_of_kind(values);
}

/* Returns the paths of --scenario, or else of the defaults, to be freed. */
static struct strvec find_scenarios(const struct option_values *values)
{
    struct strvec swarms = {0};
    if (values->mutants == NULL && values->mechanical.node == NULL) {
        struct strvec names = shipped_swarms();
        for (size_t i = 0; i < names.count; i++) {
            strvec_add(&swarms, "scenarios/%s.json", names.items[i]);
        }
        strvec_free(&names);
    }

    const char *const *name = corpus_default_scenarios;
    if (values->scenarios.count > 0) {
        name = values->scenarios.items;
    } else if (swarms.count > 0) {
        name = swarms.items;
    } else if (values->mechanical.node != NULL) {
        name = node_default_scenarios;
    }

    struct strvec paths = {0};
    for (; *name != NULL; name++) {
        strvec_take(&paths, shipped_find(*name));
    }
    strvec_free(&swarms);
    return paths;
}

/* Returns how many of a mutant's searches have to find it: at least one. */
static uint32_t required_finds(const struct option_values *values)
{
    uint64_t min_finds =
        (values->starts * values->share_ppm + 999999) / 1000000;
    return min_finds < 1 || values->hunt.once ? 1 : (uint32_t)min_finds;
}

static bool has_hunt_passed(const struct hunt *hunt, uint32_t min_finds)
{
    bool good = hunt_false_alarms(hunt) == 0;
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        good = good && (hunt->corpus->mutants[m].escapes != NULL ||
                        hunt_found(hunt, m) >= min_finds);
    }
    for (uint32_t k = 0; k < hunt->n_controls; k++) {
        good = good && hunt->controls[k].over == hunt->controls[k].begun;
    }
    return good;
}

/* The results. Exactly one of the two pointers is set. */
struct results {
    enum driver_end end;     /* Whether the hunt was completed or stopped. */
    const struct hunt *hunt; /* Results for a corpus. */
    const struct mechanical *mechanical; /* Results for generated mutants. */
};

static void print_results(const struct option_values *values,
                          const struct results *results, bool markdown,
                          FILE *out)
{
    if (results->hunt != NULL) {
        hunt_print(results->hunt, required_finds(values), markdown, out);
    } else {
        mechanical_print(results->mechanical, markdown, out);
    }
}

/* Writes the results to --output, without a date, so they can be diffed. */
static bool write_markdown(const struct option_values *values,
                           const struct results *results, char **argv)
{
    struct output_capture page;
    output_capture_begin(&page);
    FILE *file = page.file;
    fputs("# What the hunt found\n\n    raftsim", file);
    for (; *argv != NULL; argv++) {
        fprintf(file, " %s", *argv);
    }
    fprintf(file, "\n\nraftsim %s%s%s\n\n", RAFTSIM_VERSION,
            results->end == DRIVER_INTERRUPTED ? ", interrupted: incomplete"
                                               : "",
            results->end == DRIVER_GIVEN_UP ? ", given up: incomplete" : "");
    print_results(values, results, true, file);
    char *text = output_capture_end(&page);
    bool good = atomic_file_write(values->output, text, page.size);
    free(text);
    return good;
}

/* Prints and writes the results, and returns the exit code. `is_good` says that
 * there was no false alarm and no unexpected miss. */
static enum exit_code finish(const struct command_line *line,
                             const struct results *results, bool is_good)
{
    const struct option_values *values = line->values;
    if (results->end != DRIVER_DONE) {
        printf("%s: these are the results so far\n\n",
               results->end == DRIVER_INTERRUPTED ? "INTERRUPTED" : "GIVEN UP");
    }
    print_results(values, results, false, stdout);
    bool has_page =
        values->output == NULL || write_markdown(values, results, line->argv);
    char *json =
        values->json != NULL ? mechanical_json(results->mechanical) : NULL;
    bool has_json =
        json == NULL || atomic_file_write(values->json, json, strlen(json));
    free(json);
    if (results->end == DRIVER_INTERRUPTED) {
        return EXIT_INTERRUPTED;
    }
    if (results->end == DRIVER_GIVEN_UP || !has_page || !has_json) {
        return EXIT_BAD_INPUT;
    }
    return is_good ? EXIT_AS_EXPECTED : EXIT_UNEXPECTED;
}

static enum exit_code hunt_corpus(const struct command_line *line)
{
    const struct option_values *values = line->values;
    struct corpus corpus = {0};
    enum exit_code code = EXIT_BAD_INPUT;
    if (corpus_load(&corpus, values->mutants, values->mechanical.build,
                    values->mechanical.only)) {
        struct hunt hunt;
        if (hunt_init(&hunt, &values->hunt, &corpus) &&
            output_check("--output", values->output, FILE_HUNT)) {
            hunt_run(&hunt);
            code = finish(line, &(struct results){hunt.end, &hunt, NULL},
                          has_hunt_passed(&hunt, required_finds(values)));
        }
        hunt_free(&hunt);
    }
    corpus_free(&corpus);
    return code;
}

static enum exit_code hunt_mechanical(const struct command_line *line)
{
    const struct option_values *values = line->values;
    struct mechanical hunt = {0};
    enum exit_code code = EXIT_BAD_INPUT;
    if (output_check("--output", values->output, FILE_HUNT) &&
        output_check("--json", values->json, FILE_HUNT) &&
        mechanical_init(&hunt, &values->mechanical)) {
        mechanical_run(&hunt);
        code = finish(line, &(struct results){hunt.end, NULL, &hunt},
                      hunt.control.result == MECHANICAL_NO_EFFECT);
    }
    mechanical_free(&hunt);
    return code;
}

static enum exit_code cmd_hunt(const struct command_line *line)
{
    struct option_values *values = line->values;
    struct hunt_options *hunt = &values->hunt;
    if (problem_of(line) != NULL) {
        options_usage_error("hunt", problem_of(line));
        return EXIT_BAD_INPUT;
    }
    struct strvec scenarios = find_scenarios(values);
    char *self = self_path(line->program);
    values->mechanical.common = hunt;
    hunt->scenarios = scenarios.items;
    hunt->n_scenarios = (uint32_t)scenarios.count;
    hunt->only_general = values->scenarios.count > 0;
    hunt->starts = (uint32_t)values->starts;
    if (hunt->control == NULL) {
        hunt->control = self;
    }
    enum exit_code code =
        values->mutants != NULL ? hunt_corpus(line) : hunt_mechanical(line);
    free(self);
    strvec_free(&scenarios);
    return code;
}

extern const struct help_section hunt_page[];

const struct help_page help_hunt = {
    .name = "hunt",
    .purpose = "measure how fast raftsim finds known defects (mutants)",
    .run = cmd_hunt,
    .usage = "--mutants DIR | --draw N --build DIR",
    .options = options,
    .size = sizeof(struct option_values),
    .sections = hunt_page,
};
