#include "tools/command/triage/failure/isolation.h"

#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "tools/command/cli/output.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/host/load/node.h"
#include "tools/command/host/program/program.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/command/workers/process/pool.h"
#include "tools/command/workers/process/watchdog.h"
#include "tools/command/workers/runner/death.h"

/* A search gives up on a step far sooner. A single run can afford to wait. */
#define SINGLE_RUN_STEP_US UINT64_C(60000000)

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

bool isolation_is_needed(const struct runner_options *options)
{
    return !node_is_builtin(options->node) &&
           !program_is_type(options->simulation.node_type) &&
           getenv(POOL_WORKER_VARIABLE) == NULL && status_of("TracerPid:") == 0;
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
};

static int work_isolated(struct child_work *self)
{
    struct child_task *isolated = (struct child_task *)self;
    guard_report_to_parent();
    enum exit_code code = isolated->work->run(isolated->work);
    if ((fflush(NULL) != 0 || ferror(output_reports()) != 0) &&
        code < EXIT_BAD_INPUT) {
        fputs("raftsim: cannot write standard output\n", stderr);
        code = EXIT_BAD_INPUT;
    }
    return (int)code;
}

/* Without --max-memory, a leak must still not take the machine. */
struct pool_limits isolation_limits(const struct failure *repeats)
{
    bool has_hung = repeats != NULL && failure_is_hang(repeats);
    struct pool_limits limits = {
        .memory_bytes = child_own_memory_limit(),
        .step_us = watchdog_step_limit_us(has_hung ? 0 : SINGLE_RUN_STEP_US)};
    if (limits.memory_bytes == 0) {
        limits.memory_bytes = (uint64_t)sysconf(_SC_PHYS_PAGES) / 2 *
                              (uint64_t)sysconf(_SC_PAGESIZE);
    }
    if (has_hung && failure_is_slow_run(repeats) && guard_record() != NULL) {
        limits.silence_us = watchdog_step_limit_us(WORKERS_SILENCE_US);
    }
    return limits;
}

static bool has_died(const struct child_end *end)
{
    bool gave_up = end->record != NULL && end->record->cause == CRASH_GAVE_UP;
    return !end->returned && !gave_up && end->kind != CHILD_NOT_STARTED;
}

/* The client of a pool with one job. */
struct waiter {
    struct pool_client base;
    struct pool *pool;
    bool has_passed_on; /* An interrupt that only this process may have got. */
    struct child_end end;
    struct death *death;
};

static void pass_on_interrupt(struct pool_client *self)
{
    struct waiter *waiter = (struct waiter *)self;
    if (runner_is_interrupted() && !waiter->has_passed_on) {
        pool_terminate(waiter->pool, 0);
        waiter->has_passed_on = true;
    }
}

static void take_end(struct pool_client *self, uint32_t job,
                     const struct child_end *end)
{
    struct waiter *waiter = (struct waiter *)self;
    (void)job;
    waiter->end = (struct child_end){end->kind, end->code, !has_died(end),
                                     .complaint = ""};
    if (has_died(end)) {
        *waiter->death = death_read(end);
    }
}

static struct child_end run_in_child(struct child_task *task,
                                     struct death *death)
{
    const struct pool_limits limits = isolation_limits(task->work->repeats);
    struct waiter waiter = {{.end = take_end, .turn = pass_on_interrupt},
                            .death = death};
    waiter.pool = pool_new(&(struct pool_options){.workers = 1}, &waiter.base);
    pool_submit_deputy(waiter.pool, &task->base, &limits);
    pool_run(waiter.pool);
    pool_free(waiter.pool);
    return waiter.end;
}

/* --- a thread in place of a process --------------------------------------- */

#define THREAD_TURN_NS 2000000

struct thread_task {
    struct child_task *task;
    struct child_end end;
    _Atomic bool has_ended;
};

static void *work_in_thread(void *data)
{
    struct thread_task *thread = data;
    guard_confine_to_thread(&thread->end, &thread->has_ended);
    thread->end.code = work_isolated(&thread->task->base);
    thread->end.returned = true;
    guard_leave_thread();
    thread->has_ended = true;
    return NULL;
}

/* The threads that an adapter has started, as Go's runtime does, would not
 * survive a fork. So the work gets a thread, which stops for ever if it dies.
 */
static struct child_end run_in_thread(struct child_task *task,
                                      struct death *death)
{
    const struct pool_limits limits = isolation_limits(task->work->repeats);
    struct crash_record *record = crash_record_own();
    struct watchdog watchdog = {.record = record, .process = getpid()};
    struct thread_task thread = {
        task, {.kind = CHILD_EXITED, .complaint = "", .record = record}, false};
    pthread_t id;
    if (pthread_create(&id, NULL, work_in_thread, &thread) != 0) {
        return (struct child_end){.kind = CHILD_NOT_STARTED};
    }
    pthread_detach(id);

    while (!thread.has_ended) {
        nanosleep(&(struct timespec){.tv_nsec = THREAD_TURN_NS}, NULL);
        if (watchdog_finds_hang(&watchdog, limits.step_us)) {
            thread.end.kind = CHILD_SILENT;
            break;
        }
        if (watchdog_finds_memory_full(&watchdog, limits.memory_bytes)) {
            pthread_kill(id, SIGABRT);
        }
    }

    if (has_died(&thread.end)) {
        *death = death_read(&thread.end);
    }
    guard_recover();
    death_unwatch();
    return thread.end;
}

/* --- both ----------------------------------------------------------------- */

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
    struct child_task task = {{work_isolated}, work};
    bool has_threads = guard_record() != NULL && status_of("Threads:") > 1;
    runner_catch_interrupt();
    *death = (struct death){.is_of_adapter = false};
    struct child_end end =
        has_threads ? run_in_thread(&task, death) : run_in_child(&task, death);
    if (death->hides_failure && work->needs_failure &&
        (work->repeats == NULL || work->repeats->type != FAILURE_DIED)) {
        death_clear(death);
        *death = (struct death){.is_of_adapter = false};
        runner_keep_failed_nodes();
        end = has_threads ? run_in_thread(&task, death)
                          : run_in_child(&task, death);
    }

    /* Within a node's call, that signal is from a pipe of the node's. */
    if (end.code != SIGPIPE || death->at.node == SIM_NONE) {
        follow_signal(&end);
    }
    *code = end.kind == CHILD_EXITED ? (enum exit_code)end.code : EXIT_BROKEN;
    if (end.kind == CHILD_NOT_STARTED) {
        *code = work->run(work); /* running here is better than not at all */
    } else if (death->is_memory_limit) {
        char *text = death_describe_memory_limit(death);
        complain("the run %s", text);
        free(text);
        death_clear(death);
        *code = EXIT_BAD_INPUT;
    }
    return !has_died(&end) || death->is_memory_limit;
}

/* --- printing ------------------------------------------------------------- */

void death_print(const struct artifact *artifact, const struct death *death,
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
    fprintf(out, "\n  %s %s%s: %s\n",
            death->is_of_raftsim ? "raftsim itself" : "The node",
            death_verb(death),
            artifact->failure.type == FAILURE_DIED ? " again" : "", death->how);
    death_print_diagnosis(death, out);
    bool is_same_site =
        death->is_of_adapter &&
        strcmp(death->failure.site, artifact->failure.site) == 0;
    if (artifact->text[0] != '\0' && !is_same_site) {
        fputs("  When the failure was saved:\n", out);
        terminal_wrap(out, artifact->text, 4, terminal_width(out));
    }
}
