#include "tools/command/failure/isolation.h"

#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/terminal.h"
#include "tools/command/load/node.h"
#include "tools/command/process/pool.h"
#include "tools/command/program/program.h"
#include "tools/command/runner/death.h"

/* Returns a number from /proc/self/status, or 0 if it is not there. */
static long status_of(const char *key)
{
    char line[256];
    long number = 0;
    FILE *status = fopen("/proc/self/status", "r");
    if (status == NULL) {
        return 0;
    }
    while (fgets(line, sizeof line, status) != NULL) {
        if (strncmp(line, key, strlen(key)) == 0) {
            number = strtol(line + strlen(key), NULL, 10);
        }
    }
    fclose(status);
    return number;
}

/* Threads that an adapter started when it was loaded do not survive a fork. */
bool isolation_is_needed(const struct runner_options *options)
{
    return !node_is_builtin(options->node) &&
           !program_is_type(options->simulation.node_type) &&
           getenv(POOL_WORKER_VARIABLE) == NULL &&
           status_of("TracerPid:") == 0 && status_of("Threads:") <= 1;
}

bool isolation_is_needed_for(const struct artifact *artifact,
                             const struct runner_options *options)
{
    return artifact->failure.type == FAILURE_DIED ||
           isolation_is_needed(options);
}

/* --- the process ---------------------------------------------------------- */

struct child_task {
    struct child_work base;
    struct isolated_work *work;
    struct sim_whereabouts *position; /* in shared memory */
};

static int work_isolated(struct child_work *self)
{
    struct child_task *isolated = (struct child_task *)self;
    death_note_in(isolated->position);
    enum exit_code code = isolated->work->run(isolated->work);
    if ((fflush(NULL) != 0 || ferror(stdout) != 0) && code < EXIT_BAD_INPUT) {
        fputs("raftsim: cannot write standard output\n", stderr);
        code = EXIT_BAD_INPUT;
    }
    return (int)code;
}

/* Waits for the child, and passes on a signal that only this process got. */
static void wait_for(struct child *child)
{
    bool passed_on = false;
    while (!child_wait(child, CHILD_TURN_US)) {
        if (runner_is_interrupted() && !passed_on) {
            passed_on = kill(child->pid, SIGTERM) == 0;
        }
    }
    child_finish(child, CHILD_STOPPED);
}

/* Ends this process too if the child died of a signal from outside. */
static void follow_signal(const struct child_end *end)
{
    int number = end->kind == CHILD_KILLED ? end->code : 0;
    if (number == SIGPIPE || number == SIGINT || number == SIGTERM ||
        number == SIGHUP) {
        signal(number, SIG_DFL);
        raise(number);
    }
}

bool isolation_run(struct isolated_work *work, enum exit_code *code,
                   struct death *death)
{
    struct child_task isolated = {
        {work_isolated}, work, child_share(sizeof death->at)};
    struct child child;
    runner_catch_interrupt();
    child_start(&child, &(struct child_options){.work = &isolated.base});
    wait_for(&child);
    death->at = *isolated.position;
    child_unshare(isolated.position, sizeof death->at);
    if (child.end.kind == CHILD_NOT_STARTED) {
        *code = work->run(work); /* running here is better than not at all */
        return true;
    }
    *code = child.end.kind == CHILD_EXITED ? (enum exit_code)child.end.code
                                           : EXIT_BROKEN;
    if (!child.end.returned) {
        follow_signal(&child.end);
        failure_of_death(&death->failure, &child.end);
    }
    return child.end.returned;
}

/* --- printing ------------------------------------------------------------- */

const char *death_describe(const struct death *death,
                           char message[DEATH_TEXT_SIZE])
{
    const struct sim_whereabouts *at = &death->at;
    struct sim_text text = sim_text_in(message, DEATH_TEXT_SIZE);
    if (at->step > 0 && at->node != SIM_NONE) {
        sim_text_add(&text, "node %" PRIu32 " ended its process", at->node);
    } else {
        sim_text_put(&text, "the node ended its process");
    }
    if (at->step > 0) {
        sim_text_add(&text, " in step %" PRIu64 " at %s", at->step,
                     sim_seconds(at->time_us).text);
    }
    sim_text_add(&text, ": %s", death->failure.kind);
    return message;
}

void death_print(const struct artifact *artifact, const struct failure *failure,
                 const char *implementation, FILE *out)
{
    terminal_print(out, TERMINAL_TITLE, input_name(artifact->file));
    fprintf(out, ", seed %" PRIu64 " (%s)\n", artifact->seed, implementation);
    if (artifact->failure.type == FAILURE_DIED &&
        artifact->last_steps[0] != '\0') {
        fprintf(
            out,
            "\n  The last steps before the node ended its process, as saved "
            "with the failure:\n\n%s",
            artifact->last_steps);
    }
    fprintf(out, "\n  The node ended its process%s: %s\n",
            artifact->failure.type == FAILURE_DIED ? " again" : "",
            failure->kind);
    if (artifact->text[0] != '\0') {
        fputs("  When the failure was saved:\n", out);
        terminal_wrap(out, artifact->text, 4, terminal_width(out));
    }
}
