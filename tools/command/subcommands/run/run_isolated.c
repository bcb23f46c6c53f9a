/* If a Raft node may end its process ("die"), `raftsim run` makes its runs in a
 * child, and reports the death here. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/run/double_check.h"
#include "sim/scenario/parsed.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/screenful.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/wording.h"
#include "tools/command/subcommands/run/run.h"
#include "tools/command/triage/failure/artifact.h"
#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/failures.h"
#include "tools/command/triage/failure/post_mortem.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/runner/runner.h"

void run_set_current(struct run *run, const char *path,
                     const struct input_text *text, uint64_t seed)
{
    run->state->path = path;
    run->state->text = text;
    run->state->seed = seed;
    memcpy(run->state->draws, run->request.draws, DRAWS_SIZE);
}

/* Makes the run of a death again, up to that death, for its other failures. */
struct run_before_death {
    struct isolated_work base;
    const struct run *run;
    const struct death *death;
    struct failures *failures; /* Shared with the parent. */
};

static enum exit_code list_failures_before(struct isolated_work *work)
{
    const struct run_before_death *self = (struct run_before_death *)work;
    const struct run *run = self->run;
    const struct run_state *state = run->state;
    uint64_t seed = state->seed;
    struct input_text text = run_request_instantiate(
        &run->request, state->path, state->text, seed, state->draws);
    struct sim_scenario *scenario =
        input_parse(state->path, text.bytes, text.size, &seed);
    if (scenario != NULL &&
        without_apply(run->request.without, scenario, state->path)) {
        struct runner_options options = {.simulation = run->runner.simulation,
                                         .is_brief = true,
                                         .is_quiet = true};
        struct runner_outcome outcome;
        options.simulation.seed = seed;
        if (!self->death->hides_failure) {
            options.simulation.max_steps = self->death->at.step - 1;
        }
        runner_keep_failed_nodes();
        struct sim_difference difference = {0};
        bool differs = false;
        if (run_request_is_twice(&run->request, seed)) {
            differs = runner_run_twice(scenario, &options, NULL, &outcome,
                                       &difference);
        } else {
            runner_run(scenario, &options, NULL, &outcome);
        }
        sim_difference_clear(&difference);
        if (!self->death->hides_failure) {
            /* The limit on steps only stands for the death. */
            outcome.result.verdict = SIM_VERDICT_AS_EXPECTED;
        }
        failures_add_run(self->failures, &outcome, differs,
                         &run->request.allow);
    }
    sim_scenario_free(scenario);
    free((char *)text.bytes);
    return EXIT_AS_EXPECTED;
}

/* Returns the death and the failures that it hides, in shared memory. A death
 * in the middle of a run is enough to fail it, unless it is waived. */
static struct failures *list_failures(const struct run *run,
                                      const struct death *death)
{
    struct run_before_death before = {{.run = list_failures_before},
                                      run,
                                      death,
                                      child_share(sizeof(struct failures))};
    char message[DEATH_TEXT_SIZE];
    struct failure failure = death->failure;
    failure_set_problem(&failure, "%s", death_describe(death, message));
    /* Later seeds are not run, and must not seem to have passed. */
    failures_add(before.failures, &failure,
                 run->many_seeds ? NULL : &run->request.allow);
    if (death->hides_failure ||
        (before.failures->items->is_allowed && death->at.step > 1)) {
        struct death again;
        enum exit_code code;
        if (!isolation_run(&before.base, &code, &again)) {
            death_clear(&again);
        }
    }
    return before.failures;
}

static void print_hidden_failures(const struct failures *failures)
{
    for (size_t i = 1; i < failures->count; i++) {
        printf("Before that, the run has also failed%s: %s\n",
               failures->items[i].is_allowed ? ", which is waived" : "",
               wording_of_failure(&failures->items[i], NULL).text);
    }
}

/* The lines around a diagnosis take about this many rows of the screen. */
#define OTHER_ROWS 7u

static void print_diagnosis(const struct run *run, const struct death *death)
{
    struct output_capture capture;
    output_capture_begin(&capture);
    death_print_diagnosis(death, capture.file);
    char *text = output_capture_end(&capture);

    size_t size = run->details || run->request.verbose
                      ? strlen(text)
                      : screenful_prefix(text, terminal_width(stdout),
                                         SCREENFUL_ROWS - OTHER_ROWS);
    fwrite(text, 1, size, stdout);
    if (text[size] != '\0') {
        puts("    ... --details prints the rest.");
    }
    free(text);
}

static void save_and_report_death(struct run *run, const struct death *death,
                                  const struct failures *failures)
{
    const struct failure *failing = failures_first_failing(failures);
    bool is_allowed = failing == NULL;
    const char *path = run->state->path;
    uint64_t seed = run->state->seed;
    char message[DEATH_TEXT_SIZE];
    char title[32];
    memcpy(run->request.draws, run->state->draws, DRAWS_SIZE);
    death_describe(death, message);
    if (run->request.failures != NULL && !is_allowed) {
        struct input_text made = run_request_instantiate(
            &run->request, path, run->state->text, seed, run->request.draws);
        char *saved_path = artifact_save_unrecorded(
            run->request.failures, path, &made, seed, &run->runner,
            &death->failure, message, "", &death->diagnosis);
        run->state->io_failed = run->state->io_failed || saved_path == NULL;
        free(saved_path);
        free((char *)made.bytes);
    }
    struct run_request single = run_request_single(
        &run->request, seed, run_request_is_twice(&run->request, seed));
    char *repeat = run_request_command(&single, run->program, "run", path);
    snprintf(title, sizeof title, "seed %" PRIu64, seed);
    if (run->mode.output == RUN_PRINT_JSON) {
        report_print_death_json(
            &(struct death_report){.path = path,
                                   .options = &run->runner,
                                   .seed = seed,
                                   .steps = death->at.step,
                                   .failure = &death->failure,
                                   .failures = failures,
                                   .diagnosis = &death->diagnosis,
                                   .is_allowed = is_allowed,
                                   .repro_command = repeat},
            output_reports());
    } else if (failures->items->is_allowed) {
        printf("%s, %s: %s\n", input_name(path), title, message);
        print_hidden_failures(failures);
        if (is_allowed) {
            fputs("ALLOWED: died is waived by --allow", stdout);
        } else {
            printf("FAILED: died is waived, but %s is not",
                   failure_check_name(failing));
        }
        report_end_verdict(&run->runner, stdout);
    } else {
        printf("%s, %s: %s", input_name(path), title, message);
        report_end_verdict(&run->runner, stdout);
        print_diagnosis(run, death);
        print_hidden_failures(failures);
        if (run->request.failures != NULL && !run->state->io_failed) {
            printf("The failure is saved in %s.\n", run->request.failures);
        }
        printf("To see the steps before it: %s --trace -\n", repeat);
    }
    if (!is_allowed) {
        failure_list_add(run->failures, path, title,
                         wording_of_failure(failing, NULL).text, repeat);
    }
    free(repeat);
}

bool run_isolated(struct run *run, struct isolated_work *work,
                  enum exit_code *code)
{
    struct death death;
    if (!isolation_is_needed(&run->runner)) {
        *code = work->run(work);
    } else if (!isolation_run(work, code, &death)) {
        struct failures *failures = list_failures(run, &death);
        save_and_report_death(run, &death, failures);
        *code = failures_exit_code(failures);
        child_unshare(failures, sizeof *failures);
        death_clear(&death);
        return false;
    }
    return true;
}
