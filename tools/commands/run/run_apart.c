/* Runs of `raftsim run` whose node may end its process. They happen in a
 * process of their own, so that this one can report the death and the totals.
 */
#include <inttypes.h>
#include <stdlib.h>

#include "tools/cli/input.h"
#include "tools/commands/run/run.h"
#include "tools/failure/died.h"

void run_tell_death(struct run *run, const char *path,
                    const struct input_text *text, uint64_t seed,
                    const struct death *death)
{
    char words[DIED_WORDS_SIZE];
    char title[32];
    struct sim_options *simulation = &run->runner.simulation;
    simulation->seed = seed;
    died_words(death, words);
    if (run->request.failures != NULL) {
        struct input_text made = draws_make(text, seed, run->request.draws);
        run->failed =
            !artifact_keep_told(run->request.failures, path, &made, seed,
                                &run->runner, &death->failure, words, "") ||
            run->failed;
        free((char *)made.bytes);
    }
    struct run_request single = run_request_single(
        &run->request, seed, run_request_is_twice(&run->request, seed));
    char *repeat = run_request_command(&single, run->program, "run", path);
    snprintf(title, sizeof title, "seed %" PRIu64, seed);
    if (run->request.json) {
        report_print_death_json(
            &(struct death_report){.path = path,
                                   .seed = seed,
                                   .steps = death->at.step,
                                   .failure = &death->failure,
                                   .repeat = repeat},
            stdout);
    } else {
        printf("%s, %s: %s\n", input_name(path), title, words);
        if (run->request.failures != NULL && !run->failed) {
            printf("The failure is saved in %s.\n", run->request.failures);
        }
        printf("To see the steps before it: %s --trace -\n", repeat);
    }
    ending_add(&run->ending, path, title, words, repeat);
    free(repeat);
}

/* What the process of a run leaves for the one that waits. */
struct left {
    bool failed;
    bool has_failure;
    char title[32];
    char problem[REPORT_PROBLEM_SIZE];
    char command[16384];
};

struct scenario_work {
    struct died_work base;
    struct run *run;
    const char *path;
    const struct input_text *text;
    const struct sim_scenario *scenario;
    uint64_t seed;
    struct left *left;
};

static enum exit_code go_apart(struct died_work *self)
{
    struct scenario_work *work = (struct scenario_work *)self;
    struct run *run = work->run;
    struct left *left = work->left;
    size_t before = run->ending.count;
    run->runner.tells_death = false;
    enum exit_code code =
        run_scenario(run, work->path, work->text, work->scenario, work->seed);
    left->failed = run->failed;
    left->has_failure = run->ending.count > before;
    if (left->has_failure) {
        const struct ending_failure *failure = &run->ending.failures[before];
        snprintf(left->title, sizeof left->title, "%s", failure->title);
        snprintf(left->problem, sizeof left->problem, "%s", failure->problem);
        snprintf(left->command, sizeof left->command, "%s", failure->command);
    }
    return code;
}

enum exit_code run_scenario_apart(struct run *run, const char *path,
                                  const struct input_text *text,
                                  const struct sim_scenario *scenario,
                                  uint64_t seed)
{
    if (!died_is_possible(&run->runner)) {
        return run_scenario(run, path, text, scenario, seed);
    }
    struct left *left = child_share(sizeof *left);
    struct scenario_work work = {{go_apart}, run,  path, text,
                                 scenario,   seed, left};
    struct death death;
    enum exit_code code;
    size_t before = run->ending.count;
    if (!died_run(&work.base, &code, &death)) {
        run_tell_death(run, path, text, seed, &death);
        code = EXIT_BROKEN;
    } else if (left->has_failure && run->ending.count == before) {
        ending_add(&run->ending, path, left->title, left->problem,
                   left->command);
    }
    run->failed = run->failed || left->failed;
    child_unshare(left, sizeof *left);
    return code;
}
