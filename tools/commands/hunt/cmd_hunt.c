#define _POSIX_C_SOURCE 200809L

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/cli/atomic_file.h"
#include "tools/cli/help.h"
#include "tools/cli/output.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/self.h"
#include "tools/cli/shipped.h"
#include "tools/commands/hunt/hunt.h"
#include "tools/process/jobs_option.h"

static const char *const usual_scenarios[] = {
    "scenarios/swarm.json", "scenarios/swarm-leases.json", NULL};

struct command {
    struct hunt_options hunt;
    const char *mutants, *build, *only, *output;
    uint64_t starts, share_ppm;
    struct arguments scenarios; /* as typed */
};

static const struct option_row options[] = {
    {.name = "mutants",
     .letter = 'm',
     .value = "DIR",
     .type = &option_text,
     .offset = offsetof(struct command, mutants),
     .hint = HINT_DIRECTORY,
     .help = "Directory of the mutants: a patch NAME.patch for each, with a "
             "header that describes the defect. Required."},
    {.name = "build",
     .letter = 'b',
     .value = "DIR",
     .type = &option_text,
     .offset = offsetof(struct command, build),
     .hint = HINT_DIRECTORY,
     .help = "Directory in which they were built, each as the command "
             "raftsim-NAME. Required."},
    {.name = "scenario",
     .letter = 's',
     .value = "FILE",
     .type = &option_list,
     .offset = offsetof(struct command, scenarios),
     .hint = HINT_FILE,
     .help = "Scenario to hunt all mutants with; may be given several times "
             "(default: those that a mutant's header names, or else "
             "scenarios/swarm.json and scenarios/swarm-leases.json)."},
    {.group = jobs_option, .offset = offsetof(struct command, hunt.workers)},
    {.name = "budget",
     .value = "TIME",
     .type = &option_duration,
     .offset = offsetof(struct command, hunt.budget_us),
     .preset = "60s",
     .help = "Processor time for each trial: 500ms, 1.5s, 5m or 1h."},
    {.name = "starts",
     .value = "N",
     .type = &option_count,
     .offset = offsetof(struct command, starts),
     .preset = "10",
     .max = HUNT_MAX_STARTS,
     .help = "Number of independent trials for each mutant, each with its own "
             "seeds."},
    {.name = "share",
     .value = "PERCENT",
     .type = &option_share,
     .offset = offsetof(struct command, share_ppm),
     .preset = "90%",
     .help = "Share of the trials, and at least one, that must find a mutant."},
    {.name = "once",
     .type = &option_flag,
     .offset = offsetof(struct command, hunt.once),
     .help = "Find each mutant only once. Its next trial runs only if it "
             "escaped the one before."},
    {.group = run_request_rows,
     .offset = offsetof(struct command, hunt.request)},
    {.name = "only",
     .value = "NAME,...",
     .type = &option_text,
     .offset = offsetof(struct command, only),
     .help = "Hunt only these mutants."},
    {.name = "control",
     .value = "FILE",
     .type = &option_text,
     .offset = offsetof(struct command, hunt.control),
     .hint = HINT_FILE,
     .help = "Command to use as the control, instead of this one."},
    {.name = "output",
     .letter = 'o',
     .value = "FILE",
     .type = &option_text,
     .offset = offsetof(struct command, output),
     .hint = HINT_FILE,
     .help = "Also write the tables to FILE, as Markdown."},
    {0},
};

/* Why the command line cannot be done; NULL if it can. */
static const char *problem_of(const struct command_line *line)
{
    const struct command *command = line->values;
    for (size_t i = 0; i < command->scenarios.count; i++) {
        if (scenario_files_is_stream(command->scenarios.argv[i])) {
            return "hunt reads each scenario many times, which a stream such "
                   "as standard input does not allow; save it to a file first";
        }
    }
    if (line->n_operands > 0) {
        return "hunt takes options only; scenarios are given with --scenario "
               "FILE";
    }
    if (command->mutants == NULL || command->build == NULL) {
        return "hunt needs --mutants DIR and --build DIR";
    }
    return NULL;
}

/* The paths of the general scenarios; to be freed. */
static struct arguments find_scenarios(const struct arguments *given)
{
    struct arguments paths = {0};
    const char *const *name = given->count > 0 ? given->argv : usual_scenarios;
    for (; *name != NULL; name++) {
        char *path = shipped_find(*name);
        arguments_add(&paths, "%s", path);
        free(path);
    }
    return paths;
}

/* So many starts have to find a mutant: once at least. */
static uint32_t enough_starts(const struct command *command)
{
    uint64_t enough = (command->starts * command->share_ppm + 999999) / 1000000;
    return enough < 1 || command->hunt.once ? 1 : (uint32_t)enough;
}

static enum exit_code judge(const struct hunt *hunt, uint32_t enough)
{
    if (hunt->end == DRIVER_INTERRUPTED) {
        return EXIT_INTERRUPTED;
    }
    if (hunt->end == DRIVER_GIVEN_UP) {
        return EXIT_BAD_INPUT;
    }
    bool good = hunt_false_alarms(hunt) == 0;
    for (size_t m = 0; m < hunt->corpus->count; m++) {
        good = good && (hunt->corpus->mutants[m].escapes != NULL ||
                        hunt_found(hunt, m) >= enough);
    }
    for (uint32_t k = 0; k < hunt->n_controls; k++) {
        good = good && hunt->controls[k].over == hunt->controls[k].begun;
    }
    return good ? EXIT_AS_EXPECTED : EXIT_UNEXPECTED;
}

/* The file can be made again, and compared: nothing in it tells when. */
static bool write_file(const struct command *command, const struct hunt *hunt,
                       char **words)
{
    char *text = NULL;
    size_t size = 0;
    FILE *file = open_memstream(&text, &size);
    bool good = file != NULL;
    if (good) {
        fputs("# What the hunt found\n\n    raftsim", file);
        for (; *words != NULL; words++) {
            fprintf(file, " %s", *words);
        }
        fprintf(file, "\n\nraftsim %s%s\n\n", RAFTSIM_VERSION,
                hunt->end == DRIVER_INTERRUPTED ? ", interrupted: incomplete"
                : hunt->end == DRIVER_GIVEN_UP  ? ", given up: incomplete"
                                                : "");
        hunt_print(hunt, enough_starts(command), true, file);
        good = fclose(file) == 0;
    }
    if (!good) {
        fputs("raftsim: out of memory\n", stderr);
    }
    good = good && atomic_file_write(command->output, text, size);
    free(text);
    return good;
}

/* A hunt may take hours, so that its table has a place to go is seen before. */
static bool can_write(const struct command *command)
{
    return command->output == NULL ||
           (output_may_replace("--output", command->output, FILE_HUNT) &&
            atomic_file_probe(command->output));
}

static enum exit_code go_hunting(struct command *command,
                                 const struct corpus *corpus, char **words)
{
    struct hunt hunt;
    enum exit_code code = EXIT_BAD_INPUT;
    if (hunt_init(&hunt, &command->hunt, corpus) && can_write(command)) {
        hunt_run(&hunt);
        code = judge(&hunt, enough_starts(command));
        if (hunt.end != DRIVER_DONE) {
            printf("%s: these are the results so far\n\n",
                   hunt.end == DRIVER_INTERRUPTED ? "INTERRUPTED" : "GIVEN UP");
        }
        hunt_print(&hunt, enough_starts(command), false, stdout);
        if (command->output != NULL && !write_file(command, &hunt, words) &&
            code < EXIT_BAD_INPUT) {
            code = EXIT_BAD_INPUT;
        }
    }
    hunt_free(&hunt);
    return code;
}

static enum exit_code cmd_hunt(const struct command_line *line)
{
    struct command *command = line->values;
    struct hunt_options *hunt = &command->hunt;
    struct corpus corpus = {0};
    enum exit_code code = EXIT_BAD_INPUT;
    if (problem_of(line) != NULL) {
        options_complain("hunt", problem_of(line));
        return code;
    }
    struct arguments scenarios = find_scenarios(&command->scenarios);
    char *self = self_path(line->program);
    hunt->scenarios = scenarios.argv;
    hunt->n_scenarios = (uint32_t)scenarios.count;
    hunt->only_general = command->scenarios.count > 0;
    hunt->starts = (uint32_t)command->starts;
    if (hunt->control == NULL) {
        hunt->control = self != NULL ? self : line->program;
    }
    if (corpus_load(&corpus, command->mutants, command->build, command->only)) {
        code = go_hunting(command, &corpus, line->words);
    }
    corpus_free(&corpus);
    free(self);
    arguments_free(&scenarios);
    return code;
}

extern const struct help_section hunt_page[];

const struct help_topic help_hunt = {
    .name = "hunt",
    .chapter = '1',
    .purpose = "measure how fast raftsim finds known defects (mutants)",
    .run = cmd_hunt,
    .usage = "--mutants DIR --build DIR",
    .options = options,
    .size = sizeof(struct command),
    .sections = hunt_page,
};
