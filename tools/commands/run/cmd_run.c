#define _POSIX_C_SOURCE 200809L

#include <stdio.h>
#include <stdlib.h>

#include "tools/cli/command.h"
#include "tools/cli/help.h"
#include "tools/cli/input.h"
#include "tools/cli/scenario_files.h"
#include "tools/commands/run/run.h"
#include "tools/load/node.h"

/* The longest line of JSON that is written at once, in bytes. */
#define LINE_ROOM (1u << 20)

/* A file that could not be run, which was said. */
static void note_bad_file(struct run *run, const char *path,
                          const char *problem)
{
    char *check = report_command(run->program, "check", path);
    ending_add(&run->ending, path, "", problem, check);
    free(check);
}

static enum exit_code run_file(struct run *run, char **files, int i)
{
    const uint64_t *seed = run->has_seed ? &run->seed : NULL;
    struct artifact_text text;
    char *bytes = input_read(files[i], &text.size);
    text.bytes = bytes;
    struct sim_scenario *scenario =
        bytes == NULL ? NULL
                      : draws_scenario(files[i], &text, seed, run->draws);
    if (scenario == NULL) {
        note_bad_file(run, files[i],
                      bytes == NULL ? "cannot be read" : "not valid");
        free(bytes);
        return runner_is_interrupted() ? EXIT_INTERRUPTED : EXIT_BAD_INPUT;
    }
    enum exit_code code = EXIT_BAD_INPUT;
    if (!without_apply(&run->without, scenario, files[i])) {
        note_bad_file(run, files[i], "--without names a nemesis that it lacks");
    } else if (run_open_trace(run)) {
        if (i > 0 && !run->json && !run->quiet) {
            putchar('\n');
        }
        code = run_scenario_apart(run, files[i], &text, scenario,
                                  run->has_seed ? run->seed : scenario->seed);
    }
    sim_scenario_free(scenario);
    free(bytes);
    return code;
}

/* Each file once. */
static enum exit_code run_files(struct run *run, char **files, int count)
{
    enum exit_code code = EXIT_AS_EXPECTED;
    int good = 0;
    for (int i = 0; i < count && !run->failed && code != EXIT_INTERRUPTED;
         i++) {
        enum exit_code one = run_file(run, files, i);
        code = one > code ? one : code;
        good += one == EXIT_AS_EXPECTED ? 1 : 0;
    }
    if (!run->json && count > 1) {
        ending_print(&run->ending, stdout);
        printf("%s%d of %d scenarios as expected\n", run->quiet ? "" : "\n",
               good, count);
    } else if (!run->json && run->quiet && good == 1) {
        puts("1 of 1 scenario as expected");
    }
    return code;
}

/* The scenarios, at least one, are told in the order given. */
static int go(struct run *run, char **files, int count)
{
    run->many = run->has_seeds || run->until_failure;
    run->runner.tells_death = !run->json;
    int code = (int)(run_check_files(run, count) ? node_set(&run->runner)
                                                 : EXIT_BAD_INPUT);
    if (code != EXIT_AS_EXPECTED) {
        return code;
    }
    if (run->json) {
        static char room[LINE_ROOM]; /* until the very end */
        setvbuf(stdout, room, _IOFBF, sizeof room);
    }
    return (int)run_finish(run, run->batches ? run_batches(run)
                                : run->many  ? run_seeds(run, files, count)
                                             : run_files(run, files, count));
}

int cmd_run(const char *program, int argc, char **argv)
{
    struct options options = {"run", help_run_options, argc, argv};
    struct scenario_files files = {0};
    struct run run = {.program = program, .max_alike = ALIKE_USUAL};
    int count;
    int code;
    run.runner = (struct runner_options){
        .simulation = {.checks = true, .max_steps = SIM_UNLIMITED},
        .node = NODE_BUILTIN,
    };
    if (run_take_options(&run, &options, &code)) {
        char **operands = options_operands(&options, &count);
        code = scenario_files_add(&files, operands, count)
                   ? go(&run, files.paths, (int)files.count)
                   : EXIT_BAD_INPUT;
    }
    alike_clear(&run.alike);
    ending_clear(&run.ending);
    scenario_files_free(&files);
    without_free(&run.without);
    return code;
}
