/* dladdr1() and dlinfo() need this. */
#define _GNU_SOURCE

#include "tools/command/triage/failure/debug_gdb.h"

#include <dlfcn.h>
#include <errno.h>
#include <inttypes.h>
#include <link.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/engine/node/node_type.h"
#include "tools/command/cli/self.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/host/guard/sanitizer.h"
#include "tools/command/triage/stepper/checkpoint.h"
#include "tools/command/triage/stepper/origin.h"
#include "tools/command/workers/process/child.h"
#include "tools/command/workers/runner/runner.h"

/* It has the stop for the process in gdb, as "STEP OFFSET OBJECT". */
#define STOP_VARIABLE "RAFTSIM_IN_GDB"

/* This state is global because no parameter of step() could lead to it. */
static struct {
    struct sim_node_type original, type;
    uint64_t step, steps_begun;
    void (*before_step)(const struct node_step *step);
    uintptr_t address;     /* In gdb: where to stop. */
    struct gdb_stop *stop; /* The rest is what gdb_stop_find() was given. */
    const char *function;
    uint64_t line;
} target;

static enum sim_node_status count_and_step(struct sim_node *node,
                                           const struct sim_input *input,
                                           struct sim_outputs *outputs)
{
    if (++target.steps_begun == target.step) {
        target.before_step(
            &(struct node_step){&target.original, node, .input = input});
    }
    return target.original.step(node, input, outputs);
}

static void intercept(const struct sim_node_type **type, uint64_t step,
                      void (*before_step)(const struct node_step *step))
{
    target.original = sim_node_type_complete(*type);
    target.type = target.original;
    target.type.step = count_and_step;
    target.step = step;
    target.before_step = before_step;
    *type = &target.type;
}

/* --- before gdb ----------------------------------------------------------- */

void gdb_stop_set(struct gdb_stop *stop, uintptr_t address, size_t passes)
{
    Dl_info symbol;
    struct link_map *object = NULL;
    void *pointer;
    memcpy(&pointer, &address, sizeof pointer);
    if (dladdr1(pointer, &symbol, (void **)&object, RTLD_DL_LINKMAP) != 0 &&
        object->l_name[0] != '\0') {
        snprintf(stop->object, sizeof stop->object, "%s", object->l_name);
        stop->offset = address - object->l_addr;
        stop->passes = passes;
    }
}

static void search_step(const struct node_step *step)
{
    struct rerun_memory *memory = checkpoint_share_memory();
    if (memory == NULL) {
        return;
    }

    struct checkpoint checkpoint = checkpoint_take(target.step, step, memory);
    struct origin_search search = {&checkpoint, .count = 1};
    struct origin origin =
        origin_of_line(&search, target.function, target.line);
    gdb_stop_set(target.stop, origin.address, origin.passes);
    origin_search_free(&search);
    checkpoint_free(&checkpoint);
    child_unshare(memory, sizeof *memory);
}

void gdb_stop_find(struct gdb_stop *stop, const struct subject *subject,
                   const char *function, uint64_t line)
{
    struct runner_options options = subject->runner;
    struct runner_outcome outcome;
    target.stop = stop;
    target.function = function;
    target.line = line;
    options.simulation.max_steps = stop->step;
    intercept(&options.simulation.node_type, stop->step, search_step);
    runner_run(subject->scenario, &options, NULL, &outcome);
}

/* At a function's first instruction, its arguments are not yet where gdb looks
 * for them. So the script takes a 'step' there, unless the function has no
 * lines, because that would leave it. 'info line' sets $_ only if it has. */
static bool write_script(const struct gdb_stop *stop, FILE *file)
{
    fputs("handle SIGUSR2 nopass\n"
          "catch signal SIGUSR2\n"
          "commands\n"
          "  silent\n"
          "  tbreak *$_siginfo._sifields._rt.si_sigval.sival_ptr\n",
          file);
    if (stop->object[0] == '\0') {
        fputs("  commands\n"
              "    silent\n"
              "    set $_ = 0\n"
              "    pipe info line *$pc | cat >/dev/null\n"
              "    if $_\n"
              "      step\n"
              "    else\n"
              "      frame\n"
              "    end\n"
              "  end\n",
              file);
    } else if (stop->passes > 0) {
        fprintf(file, "  ignore $bpnum %zu\n", stop->passes);
    }
    fputs("  continue\n"
          "end\n"
          "run\n",
          file);
    return fflush(file) == 0;
}

void gdb_start(const struct command_line *line, const char *node,
               const struct gdb_stop *stop)
{
    struct strvec argv = {0};
    FILE *file = tmpfile(); /* gdb cannot read commands from a pipe. */
    if (file != NULL && write_script(stop, file)) {
        strvec_add(&argv, "gdb");
        strvec_add(&argv, "--quiet");
        strvec_add(&argv, "--command=/dev/fd/%d", fileno(file));
        strvec_add(&argv, "--args");
        strvec_take(&argv, self_path(line->program));
        strvec_add(&argv, "%s", line->command);
        if (node != NULL) {
            strvec_add(&argv, "--node=%s", node);
        }
        strvec_add_words(&argv, (const char *const *)line->argv + 1);

        char *value = sim_format("%" PRIu64 " %" PRIuPTR " %s", stop->step,
                                 stop->offset, stop->object);
        setenv(STOP_VARIABLE, value, 1);
        free(value);
        fflush(NULL);
        sanitizer_restore_environment();
        execvp("gdb", (char *const *)argv.items);
    }
    if (file != NULL && errno == ENOENT) {
        fputs("raftsim: --debug needs gdb for this node, but gdb is not on "
              "PATH; install it\n",
              stderr);
    } else {
        complain("cannot start gdb: %s", strerror(errno));
    }
    if (file != NULL) {
        fclose(file);
    }
    strvec_free(&argv);
}

/* --- in gdb --------------------------------------------------------------- */

static void signal_gdb(const struct node_step *step)
{
    union sigval address;
    (void)step;
    memcpy(&address.sival_ptr, &target.address, sizeof(void *));
    sigqueue(getpid(), SIGUSR2, address);
}

uint64_t gdb_arm(const struct sim_node_type **type)
{
    char *text = getenv(STOP_VARIABLE);
    if (text == NULL) {
        return 0;
    }

    uint64_t step = strtoull(text, &text, 10);
    uintptr_t offset = (uintptr_t)strtoull(text, &text, 10);
    const char *path = text + strspn(text, " ");
    void *handle =
        path[0] != '\0' ? dlopen(path, RTLD_LAZY | RTLD_NOLOAD) : NULL;
    struct link_map *object = NULL;
    target.address =
        handle != NULL && dlinfo(handle, RTLD_DI_LINKMAP, &object) == 0
            ? object->l_addr + offset
            : (uintptr_t)(*type)->step;

    printf("Running to step %" PRIu64 ".\n", step);
    fflush(stdout);
    guard_unload(); /* The user sees what the node prints. */
    intercept(type, step, signal_gdb);
    return step;
}

bool gdb_has_stopped(void)
{
    return target.step > 0 && target.steps_begun >= target.step;
}
