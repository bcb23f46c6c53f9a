/* The command `compare` runs scenarios on several Rafts, here "nodes". */
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/atomic_file.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/option_types.h"
#include "tools/command/cli/options.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/scenario_files.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/load/node.h"
#include "tools/command/subcommands/compare/compare.h"
#include "tools/command/workers/runner/request.h"

struct option_values {
    struct compare_options compare; /* What compare_run() gets. */
    struct strvec nodes;            /* Values of --node. */
    struct option_seeds seeds;      /* Value of --seeds. */
    struct strvec scenarios;        /* Paths, with folders expanded. */
    const char *output;             /* Markdown file to write, or NULL. */
};

static const struct option_row option_rows[] = {
    {.name = "node",
     .value = "RAFT",
     OPTION_FIELD(struct option_values, nodes),
     .hint = HINT_NODE,
     .help = "An implementation to compare, as for 'raftsim run'. Give this "
             "option once for each implementation. See 'raftsim help nodes'."},
    {.name = "seeds",
     .value = "A..B",
     OPTION_FIELD(struct option_values, seeds),
     .preset = "1..10",
     .help = "Run each scenario with these seeds on each implementation."},
    {.group = run_request_rows,
     .offset = offsetof(struct option_values, compare.request)},
    {.group = jobs_option,
     .offset = offsetof(struct option_values, compare.workers)},
    {.name = "output",
     .letter = 'o',
     .value = "FILE",
     OPTION_FIELD(struct option_values, output),
     .hint = HINT_FILE,
     .help = "Also write the tables to FILE, as Markdown."},
    {0},
};

static bool take_nodes_and_seeds(struct option_values *values)
{
    struct compare_options *compare = &values->compare;
    compare->seeds = values->seeds.range;
    if (compare->seeds.last - compare->seeds.first >= COMPARE_MAX_SEEDS) {
        return complain("--seeds: compare runs %u seeds at most",
                        COMPARE_MAX_SEEDS);
    }
    if (values->nodes.count > COMPARE_MAX_NODES) {
        return complain("--node can be given %u times at most",
                        COMPARE_MAX_NODES);
    }
    for (; compare->n_nodes < values->nodes.count; compare->n_nodes++) {
        compare->nodes[compare->n_nodes].word =
            values->nodes.items[compare->n_nodes];
    }
    return compare->n_nodes > 0 ||
           options_usage_error(
               "compare", "compare needs --node NODE for each implementation");
}

/* Refuses streams, because workers read the scenarios again and again. */
static bool check_scenarios(const struct option_values *values)
{
    for (uint32_t i = 0; i < values->compare.n_scenarios; i++) {
        const char *path = values->compare.scenarios[i];
        if (scenario_files_is_stream(path)) {
            return options_usage_error(
                "compare", "compare reads each scenario many times, which a "
                           "stream such as standard input does not allow; "
                           "save it to a file first");
        }
        if (!run_request_is_fixed("compare", path) ||
            !run_request_check(&values->compare.request, path)) {
            return false;
        }
    }
    return true;
}

/* Returns false, after printing why, if the command line is not valid. */
static bool validate_options(struct option_values *values,
                             const struct command_line *line)
{
    if (!take_nodes_and_seeds(values) ||
        !scenario_files_add(&values->scenarios, line->operands,
                            line->n_operands)) {
        return false;
    }
    values->compare.scenarios = values->scenarios.items;
    values->compare.n_scenarios = (uint32_t)values->scenarios.count;
    return check_scenarios(values) &&
           driver_can_afford(values->compare.workers) &&
           output_check("--output", values->output, FILE_COMPARISON);
}

/* Loads all nodes here, so that an error is not printed by each worker. */
static enum exit_code load_nodes(struct compare_options *compare)
{
    for (uint32_t i = 0; i < compare->n_nodes; i++) {
        enum exit_code code =
            node_load(compare->nodes[i].word, &compare->nodes[i].type);
        if (code == EXIT_AS_EXPECTED) {
            code = node_check_start(compare->nodes[i].type);
        }
        if (code != EXIT_AS_EXPECTED) {
            return code;
        }
        for (uint32_t k = 0; k < i; k++) {
            if (strcmp(compare->nodes[k].type->name,
                       compare->nodes[i].type->name) == 0) {
                complain("two implementations are called \"%s\"; rename one in "
                         "its adapter",
                         compare->nodes[i].type->name);
                return EXIT_BAD_INPUT;
            }
        }
    }
    return EXIT_AS_EXPECTED;
}

/* Writes the tables to --output, without a date, so they can be diffed. */
static bool write_markdown(const struct option_values *values,
                           const struct compare *compare)
{
    const struct compare_options *options = &compare->options;
    struct output_capture page;
    output_capture_begin(&page);
    FILE *file = page.file;
    char *line = run_request_command(&compare->options.request, "raftsim",
                                     "compare", NULL);
    fprintf(file, "# Comparison\n\n    %s --seeds %" PRIu64 "..%" PRIu64, line,
            options->seeds.first, options->seeds.last);
    free(line);
    for (uint32_t i = 0; i < options->n_nodes; i++) {
        struct sim_text word = {0};
        quoting_add(&word, options->nodes[i].word);
        terminal_make_plain(word.bytes, TERMINAL_ONE_LINE);
        fprintf(file, " --node%s", word.bytes);
        free(word.bytes);
    }
    fprintf(file, " FILE...\n\nraftsim %s%s\n\n", RAFTSIM_VERSION,
            compare->end == DRIVER_INTERRUPTED ? ", interrupted: incomplete"
            : compare->end == DRIVER_GIVEN_UP  ? ", given up: incomplete"
                                               : "");
    compare_print(compare, true, file);
    char *text = output_capture_end(&page);
    bool good = atomic_file_write(values->output, text, page.size);
    free(text);
    return good;
}

static enum exit_code run_and_print(const struct option_values *values)
{
    struct compare compare;
    enum exit_code code = EXIT_AS_EXPECTED;
    compare_run(&compare, &values->compare);
    if (compare.end != DRIVER_DONE) {
        printf("%s: these are the runs so far\n\n",
               compare.end == DRIVER_INTERRUPTED ? "INTERRUPTED" : "GIVEN UP");
        code = EXIT_BAD_INPUT;
    }
    compare_print(&compare, false, stdout);
    if (values->output != NULL && !write_markdown(values, &compare)) {
        code = EXIT_BAD_INPUT;
    }
    code = compare.end == DRIVER_INTERRUPTED ? EXIT_INTERRUPTED : code;
    compare_free(&compare);
    return code;
}

static enum exit_code cmd_compare(const struct command_line *line)
{
    struct option_values *values = line->values;
    enum exit_code code = validate_options(values, line)
                              ? load_nodes(&values->compare)
                              : EXIT_BAD_INPUT;
    if (code == EXIT_AS_EXPECTED) {
        char *path = self_path(line->program);
        values->compare.executable = path;
        code = run_and_print(values);
        free(path);
    }
    strvec_free(&values->scenarios);
    return code;
}

extern const struct help_section compare_page[];

const struct help_page help_compare = {
    .name = "compare",
    .purpose = "run the same scenarios on several Raft implementations",
    .run = cmd_compare,
    .usage = "FILE... --node RAFT...",
    .options = option_rows,
    .size = sizeof(struct option_values),
    .operands = OPERANDS_SCENARIOS,
    .needs = "a scenario file, or a folder of them",
    .sections = compare_page,
};
