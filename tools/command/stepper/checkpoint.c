/* MAP_ANONYMOUS needs this. */
#define _GNU_SOURCE

#include "tools/command/stepper/checkpoint.h"

#include <errno.h>
#include <glob.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/command/cli/wall_clock.h"
#include "tools/command/runner/runner.h"

#define MAX_WAIT_FOR_THREADS_MS 500u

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
        while (rerun > 0 && waitpid(rerun, NULL, 0) < 0 && errno == EINTR) {
        }
        if (write(STDIN_FILENO, &byte, 1) != 1) {
            break;
        }
    }
    return EXIT_SUCCESS;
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
            count += fscanf(file, "%*[^)]) %c", &state) == 1 && state != 'S';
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
    for (unsigned ms = 0;
         ms < MAX_WAIT_FOR_THREADS_MS && count_running_threads() > 1; ms++) {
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

static size_t count_passes(const struct instructions *instructions, size_t stop)
{
    size_t passes = 0;
    for (size_t i = 0; i < stop; i++) {
        passes +=
            instructions->items[i].address == instructions->items[stop].address;
    }
    return passes;
}

static bool wait_for_answer(const struct child *process, uint64_t deadline_us)
{
    struct pollfd answer = {process->in, .events = POLLIN};
    char byte;
    while (wall_clock_us() < deadline_us && !runner_is_interrupted()) {
        if (poll(&answer, 1, CHILD_TURN_US / 1000) > 0) {
            return read(process->in, &byte, 1) == 1;
        }
    }
    return false;
}

enum rerun_result checkpoint_try(struct checkpoint *checkpoint,
                                 const struct rerun *rerun,
                                 uint64_t deadline_us)
{
    struct rerun_memory *memory = checkpoint->memory;
    if (rerun->kind == RERUN_RECORD) {
        memory->instructions.count = 0;
    }
    if (checkpoint->process.pid == 0) {
        return RERUN_FAILED;
    }

    memory->rerun = *rerun;
    memory->passes = count_passes(&memory->instructions, rerun->stop);
    memory->result = RERUN_FAILED;
    child_write(&checkpoint->process, "t", 1, true);
    if (!wait_for_answer(&checkpoint->process, deadline_us)) {
        checkpoint_free(checkpoint);
        return RERUN_FAILED;
    }
    return memory->result;
}

void checkpoint_free(struct checkpoint *checkpoint)
{
    child_finish(&checkpoint->process, CHILD_STOPPED);
}
