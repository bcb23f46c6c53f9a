#define _POSIX_C_SOURCE 200809L

#include "tools/command/subcommands/replay/gdb.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/node/node_type.h"

#define IS_WAITING "RAFTSIM_IN_GDB"

/* At a function's first instruction, its arguments are not yet where gdb looks
 * for them. So the script takes a 'step', and 'step-mode' keeps that from
 * leaving a function that has no lines. */
static const char script[] =
    "set environment " IS_WAITING " 1\n"
    "handle SIGUSR2 nopass\n"
    "catch signal SIGUSR2\n"
    "commands\n"
    "  silent\n"
    "  tbreak *$_siginfo._sifields._rt.si_sigval.sival_ptr\n"
    "  commands\n"
    "    silent\n"
    "    with step-mode on -- step\n"
    "  end\n"
    "  continue\n"
    "end\n"
    "run\n";

/* This state is global because no parameter of step() could lead to it. */
static struct {
    const struct sim_node_type *original;
    struct sim_node_type type;
    uint64_t step, steps_begun;
} stop;

void gdb_start(const struct strvec *command)
{
    struct strvec argv = {0};
    FILE *file = tmpfile(); /* gdb cannot read commands from a pipe. */
    if (file != NULL && fputs(script, file) >= 0 && fflush(file) == 0) {
        strvec_add(&argv, "gdb");
        strvec_add(&argv, "--quiet");
        strvec_add(&argv, "--command=/dev/fd/%d", fileno(file));
        strvec_add(&argv, "--args");
        strvec_add_all(&argv, command);
        fflush(NULL);
        execvp("gdb", (char *const *)argv.items);
    }
    if (file != NULL && errno == ENOENT) {
        fputs("raftsim: --debug needs gdb for this node, but gdb is not on "
              "PATH; install it\n",
              stderr);
    } else {
        fprintf(stderr, "raftsim: cannot start gdb: %s\n", strerror(errno));
    }
    if (file != NULL) {
        fclose(file);
    }
    strvec_free(&argv);
}

bool gdb_is_waiting(void)
{
    return getenv(IS_WAITING) != NULL;
}

static enum sim_node_status stop_and_step(struct sim_node *node,
                                          const struct sim_input *input,
                                          struct sim_outputs *outputs)
{
    if (++stop.steps_begun == stop.step) {
        union sigval address;
        memcpy(&address.sival_ptr, &stop.original->step, sizeof(void *));
        sigqueue(getpid(), SIGUSR2, address);
    }
    return stop.original->step(node, input, outputs);
}

const struct sim_node_type *gdb_stop_at(const struct sim_node_type *type,
                                        uint64_t step)
{
    stop.original = type;
    stop.type = sim_node_type_complete(type);
    stop.type.step = stop_and_step;
    stop.step = step;
    return &stop.type;
}

bool gdb_has_stopped(void)
{
    return stop.step > 0 && stop.steps_begun >= stop.step;
}
