/* MAP_ANONYMOUS needs this. */
#define _GNU_SOURCE

#include "tools/command/triage/stepper/checkpoint.h"

#include <errno.h>
#include <glob.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/command/cli/wall_clock.h"
#include "tools/command/workers/process/stopwatch.h"
#include "tools/command/workers/process/tree.h"
#include "tools/command/workers/runner/runner.h"

/* Work is counted in traps, so that its limit does not depend on the machine.
 */
#define TRAPS_PER_FORK 200u
#define TRAPS_PER_ENDLESS_RERUN 200000u
#define MAX_WORK 4000000u

/* Threads that are still busy after this much processor time never rest. */
#define BUSY_THREADS_US UINT64_C(500000)

/* A rerun that has slept for this long waits for something that never comes. */
#define BLOCKED_US UINT64_C(20000000)

struct server {
    struct child_work base;
    const struct node_step *step;
    struct rerun_memory *memory;
};

struct rerun_memory *checkpoint_share_memory(void)
{
    void *memory =
        mmap(NULL, sizeof(struct rerun_memory), PROT_READ | PROT_WRITE,
             MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    return memory != MAP_FAILED ? memory : NULL;
}

/* Standard input is a socket. Each byte on it asks for a rerun, and is sent
 * back after that. */
static int serve(struct child_work *self)
{
    const struct server *server = (struct server *)self;
    char byte;
    while (read(STDIN_FILENO, &byte, 1) == 1) {
        pid_t rerun = fork();
        if (rerun == 0) {
            rerun_perform(server->step, server->memory);
        }
        int status = 0;
        while (rerun > 0 && waitpid(rerun, &status, 0) < 0 && errno == EINTR) {
        }
        if (WIFSIGNALED(status) && WTERMSIG(status) == SIGPROF) {
            server->memory->work += TRAPS_PER_ENDLESS_RERUN;
        }
        if (write(STDIN_FILENO, &byte, 1) != 1) {
            break;
        }
    }
    return EXIT_SUCCESS;
}

bool checkpoint_lacks_threads(void)
{
    return tree_has_threads();
}

static size_t count_running_threads(void)
{
    glob_t paths = {0};
    size_t count = 0;
    glob("/proc/self/task/*/stat", 0, NULL, &paths);
    for (size_t i = 0; i < paths.gl_pathc; i++) {
        FILE *file = fopen(paths.gl_pathv[i], "r");
        char state = 'S';
        if (file != NULL) {
            count += fscanf(file, "%*[^)]) %c", &state) == 1 &&
                     (state == 'R' || state == 'D');
            fclose(file);
        }
    }
    globfree(&paths);
    return count;
}

struct checkpoint checkpoint_take(uint64_t number, const struct node_step *step,
                                  struct rerun_memory *memory)
{
    /* A fork lacks the other threads, such as those of Go's garbage collector,
     * so it could not finish what they have begun. */
    uint64_t limit_us = stopwatch_other_threads_us() + BUSY_THREADS_US;
    while (count_running_threads() > 1 &&
           stopwatch_other_threads_us() < limit_us) {
        poll(NULL, 0, 1);
    }

    struct checkpoint checkpoint = {number, .memory = memory};
    struct server server = {{serve}, step, memory};
    child_start(&checkpoint.process,
                &(struct child_options){.work = &server.base,
                                        .in = CHILD_PIPE,
                                        .out = CHILD_NOWHERE,
                                        .err = CHILD_NOWHERE,
                                        .own_group = true,
                                        .no_core_dump = true});
    return checkpoint;
}

size_t checkpoint_count_passes(const struct instructions *instructions,
                               size_t stop)
{
    size_t passes = 0;
    for (size_t i = 0; i < stop; i++) {
        passes +=
            instructions->items[i].address == instructions->items[stop].address;
    }
    return passes;
}

/* A rerun enforces its own limit, unless it sleeps or blocks that signal. */
static bool wait_for_answer(const struct checkpoint *checkpoint)
{
    const struct child *process = &checkpoint->process;
    uint64_t limit_us = rerun_limit_us(checkpoint->memory) + BLOCKED_US;
    struct stopwatch waiting = stopwatch_at(wall_clock_us());
    struct pollfd answer = {process->in, .events = POLLIN};
    char byte;
    while (!stopwatch_has_reached(&waiting, process->pid, limit_us) &&
           waiting.asleep_us < BLOCKED_US && !runner_is_interrupted()) {
        if (poll(&answer, 1, CHILD_TURN_US / 1000) > 0) {
            return read(process->in, &byte, 1) == 1;
        }
    }
    return false;
}

enum rerun_result checkpoint_try(struct checkpoint *checkpoint,
                                 const struct rerun *rerun)
{
    struct rerun_memory *memory = checkpoint->memory;
    if (rerun->kind == RERUN_RECORD) {
        memory->instructions.count = 0;
    }
    if (checkpoint->process.pid == 0 || checkpoint_is_exhausted(checkpoint)) {
        return RERUN_FAILED;
    }

    memory->rerun = *rerun;
    memory->passes =
        checkpoint_count_passes(&memory->instructions, rerun->stop);
    memory->result = RERUN_FAILED;
    child_write(&checkpoint->process, "t", 1, true);
    if (!wait_for_answer(checkpoint)) {
        checkpoint_free(checkpoint);
        memory->work = MAX_WORK;
        return RERUN_FAILED;
    }

    memory->work += TRAPS_PER_FORK + TRAPS_PER_PASS * memory->passes;
    if (rerun->kind == RERUN_RECORD) {
        memory->work += memory->instructions.count;
    }
    return memory->result;
}

bool checkpoint_is_exhausted(const struct checkpoint *checkpoint)
{
    return checkpoint->memory->work >= MAX_WORK;
}

void checkpoint_free(struct checkpoint *checkpoint)
{
    child_finish(&checkpoint->process, CHILD_STOPPED);
}
