/* What the command line of `raftsim run` asks for. */
#include <stdio.h>
#include <string.h>

#include "tools/cli/amounts.h"
#include "tools/cli/command.h"
#include "tools/cli/help.h"
#include "tools/cli/input.h"
#include "tools/commands/run/run.h"

static bool parse_format(const char *text, enum sim_trace_format *format)
{
    static const char *const names[] = {
        [SIM_TRACE_STORY] = "story",
        [SIM_TRACE_JSONL] = "jsonl",
        [SIM_TRACE_ETCD_TLA] = "etcd-tla",
    };
    size_t count = sizeof names / sizeof *names;
    for (size_t i = 0; i < count; i++) {
        if (strcmp(names[i], text) == 0) {
            *format = (enum sim_trace_format)i;
            return true;
        }
    }
    options_unknown("trace format", text, names, count);
    options_hint("run");
    return false;
}

/* True if the option is one, and good. */
static bool take_option(struct run *run, int key, const char *value)
{
    struct sim_options *simulation = &run->runner.simulation;
    switch (key) {
    case 's':
        run->has_seed = true;
        return options_take_number("seed", value, &run->seed);
    case HELP_RUN_NODE:
        run->runner.node = value;
        return true;
    case HELP_RUN_SEEDS:
        run->has_seeds = true;
        run->batches = strcmp(value, "-") == 0;
        return run->batches || seeds_parse("seeds", value, &run->seeds);
    case HELP_RUN_UNTIL_FAILURE:
        run->until_failure = true;
        return true;
    case HELP_RUN_WITHOUT:
        without_free(&run->without);
        return without_parse(value, &run->without);
    case 't':
        run->trace_path = value;
        return true;
    case HELP_RUN_TRACE_FORMAT:
        return parse_format(value, &simulation->trace_format);
    case 'v':
        run->runner.verbose = true;
        return true;
    case 'j':
        run->json = true;
        return true;
    case 'q':
        run->quiet = true;
        return true;
    case HELP_RUN_MAX_ALIKE:
        return amounts_count("max-alike", value, 1, UINT64_MAX,
                             &run->max_alike);
    case 'm':
        return amounts_count("max-steps", value, 0, AMOUNTS_MAX,
                             &simulation->max_steps);
    case HELP_RUN_GUIDED:
        run->guided = true;
        return true;
    case HELP_RUN_DRAWS:
        return draws_take(value, run->draws);
    case HELP_RUN_RULES:
        input_expect_rules();
        return true;
    case HELP_RUN_FAILURES:
        run->failures = value;
        return true;
    case HELP_RUN_MAX_TIME:
        return amounts_duration("max-virtual-time", value,
                                &simulation->max_time_us);
    case HELP_RUN_DOUBLE_CHECK:
        return amounts_count("double-check", value, 1, UINT64_MAX,
                             &run->double_check);
    case HELP_RUN_STRICT:
        run->strict = true;
        return true;
    case HELP_RUN_SITUATIONS:
        run->runner.situations = true;
        return true;
    case HELP_RUN_NO_CHECKS:
        simulation->checks = false;
        return true;
    default:
        return false;
    }
}

static bool refuse(const char *problem)
{
    fprintf(stderr, "raftsim: %s\n", problem);
    return false;
}

/* Whether the options mean something together. */
static bool fits_together(const struct run *run)
{
    if (run->runner.verbose &&
        run->runner.simulation.trace_format != SIM_TRACE_STORY) {
        return refuse("--verbose prints the trace in the format 'story' only; "
                      "for another --trace-format, use --trace FILE");
    }
    if (run->json && run->trace_path != NULL &&
        strcmp(run->trace_path, "-") == 0) {
        return refuse("--json and --trace - both write to standard output; "
                      "give --trace a file");
    }
    if (run->failures != NULL &&
        (run->without.text != NULL || !run->runner.simulation.checks)) {
        return refuse("--failures cannot be combined with --without or "
                      "--no-checks, because it saves checked runs of whole "
                      "scenarios");
    }
    if (run->strict &&
        (run->without.text != NULL || !run->runner.simulation.checks)) {
        return refuse("--strict cannot be combined with --without or "
                      "--no-checks, which leave out what it asks for");
    }
    if (run->guided && !run->has_seeds && !run->until_failure) {
        return refuse("--guided needs --seeds or --until-failure, because runs "
                      "learn from those before");
    }
    if (run->guided &&
        (run->without.text != NULL || !run->runner.simulation.checks)) {
        return refuse("--guided cannot be combined with --without or "
                      "--no-checks, because it learns from checked runs of "
                      "whole scenarios");
    }
    if (run->draws[0] != '\0' && (run->has_seeds || run->until_failure)) {
        return refuse("--draws is for a single run; give one --seed, without "
                      "--seeds and --until-failure");
    }
    if (run->has_seeds && run->has_seed) {
        return refuse("--seed and --seeds cannot be combined; give one of "
                      "them");
    }
    return true;
}

bool run_take_options(struct run *run, const struct options *options, int *code)
{
    const char *value;
    int key;
    *code = EXIT_BAD_INPUT;
    while ((key = options_next(options, &value)) != OPTIONS_END) {
        if (key == 'h') {
            *code = help_page("run", stdout) ? EXIT_AS_EXPECTED : EXIT_BROKEN;
            return false;
        }
        if (!take_option(run, key, value)) {
            return false;
        }
    }
    return fits_together(run);
}

bool run_check_files(const struct run *run, int n_files)
{
    struct seeds seeds;
    if (run->batches &&
        (n_files > 0 || !run->json || run->trace_path != NULL)) {
        return seeds_parse("seeds", "-", &seeds); /* for people, it is none */
    }
    if (n_files == 0 && !run->batches) {
        fputs("raftsim: run needs a scenario file, or a folder of them\n",
              stderr);
        options_hint("run");
        return false;
    }
    if (run->runner.simulation.trace_format == SIM_TRACE_ETCD_TLA &&
        (run->many || n_files > 1)) {
        fputs("raftsim: --trace-format etcd-tla is for a single run; give one "
              "FILE, without --seeds and --until-failure\n",
              stderr);
        return false;
    }
    return true;
}
