/* If a Raft node may end its process ("die"), `raftsim run` makes its runs in a
 * child, and reports the death here. `is_allowed`: --allow waives it. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/input.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/screenful.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/failure/artifact.h"
#include "tools/command/failure/failure.h"
#include "tools/command/failure/post_mortem.h"
#include "tools/command/subcommands/run/run.h"

void run_set_current(struct run *run, const char *path,
                     const struct input_text *text, uint64_t seed)
{
    run->state->path = path;
    run->state->text = text;
    run->state->seed = seed;
    memcpy(run->state->draws, run->request.draws, DRAWS_SIZE);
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
                                  bool is_allowed)
{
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
                                   .diagnosis = &death->diagnosis,
                                   .is_allowed = is_allowed,
                                   .repro_command = repeat},
            output_reports());
    } else if (is_allowed) {
        printf("%s, %s: %s\nALLOWED: died is waived by --allow",
               input_name(path), title, message);
        report_end_verdict(&run->runner, stdout);
    } else {
        printf("%s, %s: %s", input_name(path), title, message);
        report_end_verdict(&run->runner, stdout);
        print_diagnosis(run, death);
        if (run->request.failures != NULL && !run->state->io_failed) {
            printf("The failure is saved in %s.\n", run->request.failures);
        }
        printf("To see the steps before it: %s --trace -\n", repeat);
    }
    if (!is_allowed) {
        failure_list_add(run->failures, path, title, message, repeat);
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
        /* Later seeds are not run, and must not seem to have passed. */
        bool is_allowed =
            !run->many_seeds &&
            failure_is_allowed(&death.failure, &run->request.allow);
        save_and_report_death(run, &death, is_allowed);
        death_clear(&death);
        *code = is_allowed ? EXIT_AS_EXPECTED : EXIT_BROKEN;
        return false;
    }
    return true;
}
