#define _POSIX_C_SOURCE 200809L

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/cli/amounts.h"
#include "tools/cli/atomic_file.h"
#include "tools/cli/command.h"
#include "tools/cli/help.h"
#include "tools/cli/input.h"
#include "tools/cli/options.h"
#include "tools/cli/output.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/self.h"
#include "tools/commands/compare/compare.h"
#include "tools/jobs/workers.h"
#include "tools/load/node.h"
#include "tools/process/pool.h"

struct command {
    struct compare_options compare;
    struct scenario_files scenarios;
    const char *output;
};

static bool complain(const char *problem)
{
    fprintf(stderr, "raftsim: %s\n", problem);
    options_hint("compare");
    return false;
}

static bool add_node(struct command *command, const char *word)
{
    if (command->compare.n_nodes == COMPARE_MAX_NODES) {
        fprintf(stderr, "raftsim: --node can be given %u times at most\n",
                COMPARE_MAX_NODES);
        return false;
    }
    command->compare.nodes[command->compare.n_nodes++].word = word;
    return true;
}

static bool take_seeds(struct command *command, const char *text)
{
    struct seeds *seeds = &command->compare.seeds;
    if (!seeds_parse("seeds", text, seeds)) {
        return false;
    }
    if (seeds->last - seeds->first >= COMPARE_MAX_SEEDS) {
        fprintf(stderr, "raftsim: --seeds %s: compare runs %u seeds at most\n",
                text, COMPARE_MAX_SEEDS);
        return false;
    }
    return true;
}

/* True if the option is one, and good. */
static bool take_option(struct command *command, int key, const char *value)
{
    uint64_t number = 0;
    switch (key) {
    case HELP_COMPARE_NODE:
        return add_node(command, value);
    case HELP_COMPARE_SEEDS:
        return take_seeds(command, value);
    case 'j':
        if (!amounts_count("jobs", value, 1, POOL_MAX_WORKERS, &number)) {
            return false;
        }
        command->compare.workers = (uint32_t)number;
        return true;
    case 'o':
        command->output = value;
        return true;
    default:
        return false;
    }
}

/* Workers read them again and again. */
static bool check_scenarios(const struct command *command)
{
    for (uint32_t i = 0; i < command->compare.n_scenarios; i++) {
        const char *path = command->compare.scenarios[i];
        if (scenario_files_is_stream(path)) {
            return complain("compare reads each scenario many times, which a "
                            "stream such as standard input does not allow; "
                            "save it to a file first");
        }
        struct sim_scenario *scenario = input_scenario(path, NULL, stderr);
        if (scenario == NULL) {
            return false;
        }
        sim_scenario_free(scenario);
    }
    return command->compare.n_scenarios > 0 ||
           complain("compare needs a scenario file, or a folder of them");
}

/* True if the command line was good; else `*code` is what to exit with. */
static bool parse_options(struct command *command,
                          const struct options *options, int *code)
{
    const char *value;
    int key, count;
    *code = EXIT_BAD_INPUT;
    while ((key = options_next(options, &value)) != OPTIONS_END) {
        if (key == 'h') {
            *code =
                help_page("compare", stdout) ? EXIT_AS_EXPECTED : EXIT_BROKEN;
            return false;
        }
        if (!take_option(command, key, value)) {
            return false;
        }
    }
    char **operands = options_operands(options, &count);
    if (!scenario_files_add(&command->scenarios, operands, count)) {
        return false;
    }
    command->compare.scenarios = (const char *const *)command->scenarios.paths;
    command->compare.n_scenarios = (uint32_t)command->scenarios.count;
    if (command->compare.n_nodes == 0) {
        return complain("compare needs --node NODE for each implementation");
    }
    return check_scenarios(command) &&
           workers_afford(command->compare.workers) &&
           (command->output == NULL ||
            (output_may_replace("--output", command->output,
                                FILE_COMPARISON) &&
             atomic_file_probe(command->output)));
}

/* Loads all of them: better said before than by each worker. */
static enum exit_code find_nodes(struct compare_options *compare)
{
    for (uint32_t i = 0; i < compare->n_nodes; i++) {
        struct runner_options runner = {.node = compare->nodes[i].word};
        enum exit_code code = node_set(&runner);
        if (code != EXIT_AS_EXPECTED) {
            return code;
        }
        compare->nodes[i].type = runner.simulation.node_type;
        for (uint32_t k = 0; k < i; k++) {
            if (strcmp(compare->nodes[k].type->name,
                       compare->nodes[i].type->name) == 0) {
                fprintf(stderr,
                        "raftsim: two implementations are called \"%s\"; "
                        "rename one in its adapter\n",
                        compare->nodes[i].type->name);
                return EXIT_BAD_INPUT;
            }
        }
    }
    return EXIT_AS_EXPECTED;
}

/* The file can be made again, and compared: nothing in it tells when. */
static bool write_file(const struct command *command,
                       const struct compare *compare)
{
    const struct compare_options *options = &compare->options;
    char *text = NULL;
    size_t size = 0;
    FILE *file = open_memstream(&text, &size);
    bool good = file != NULL;
    if (good) {
        fprintf(file,
                "# Comparison\n\n    raftsim compare --seeds %" PRIu64
                "..%" PRIu64,
                options->seeds.first, options->seeds.last);
        for (uint32_t i = 0; i < options->n_nodes; i++) {
            fprintf(file, " --node %s", options->nodes[i].word);
        }
        fprintf(file, " FILE...\n\nraftsim %s%s\n\n", RAFTSIM_VERSION,
                compare->interrupted ? ", interrupted: incomplete"
                : compare->failed    ? ", given up: incomplete"
                                     : "");
        compare_print(compare, true, file);
        good = fclose(file) == 0;
    }
    if (!good) {
        fputs("raftsim: out of memory\n", stderr);
    }
    good = good && atomic_file_write(command->output, text, size);
    free(text);
    return good;
}

static enum exit_code go(const struct command *command)
{
    struct compare compare;
    enum exit_code code = EXIT_AS_EXPECTED;
    compare_run(&compare, &command->compare);
    if (compare.interrupted || compare.failed) {
        printf("%s: these are the runs so far\n\n",
               compare.interrupted ? "INTERRUPTED" : "GIVEN UP");
        code = EXIT_BAD_INPUT;
    }
    compare_print(&compare, false, stdout);
    if (command->output != NULL && !write_file(command, &compare)) {
        code = EXIT_BAD_INPUT;
    }
    code = compare.interrupted ? EXIT_INTERRUPTED : code;
    compare_free(&compare);
    return code;
}

int cmd_compare(const char *program, int argc, char **argv)
{
    struct options options = {"compare", help_compare_options, argc, argv};
    struct command command = {
        .compare = {.seeds = {1, 10}, .workers = pool_processors()}};
    int code;
    if (!parse_options(&command, &options, &code)) {
        scenario_files_free(&command.scenarios);
        return code;
    }
    code = (int)find_nodes(&command.compare);
    if (code != EXIT_AS_EXPECTED) {
        scenario_files_free(&command.scenarios);
        return code;
    }
    char *path = self_path(program);
    command.compare.executable = path != NULL ? path : program;
    code = (int)go(&command);
    free(path);
    scenario_files_free(&command.scenarios);
    return code;
}
