#include "tools/nodes/native/debug/debugger.h"

#include <poll.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/time.h>
#include <unistd.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "tools/nodes/native/common/input.h"
#include "tools/nodes/native/debug/stacks.h"
#include "tools/nodes/native/linux/pipe.h"

#define LOOK_MS 10

static struct {
    bool is_wanted;
    bool awaits_end; /* The stop is at a crash, and not before its step. */
    bool is_started;
    volatile int is_attached; /* gdb sets it. */
} debugger;

void debugger_take_input(const cJSON *input)
{
    const cJSON *stop = input_member(input, "debug");
    if (stop != NULL) {
        debugger.is_wanted = true;
        debugger.awaits_end = input_member(stop, "function") != NULL;
    }
}

/* gdb has a breakpoint here. */
__attribute__((noinline)) static void program_is_stopped(void)
{
    __asm__ volatile("" ::: "memory");
}

/* `last` are gdb's commands at the first stop. */
static char *script_with(const char *last)
{
    struct sim_text script = {0};
    sim_text_add(&script,
                 "set confirm off\n"
                 "set pagination off\n"
                 "handle SIGSYS nostop noprint\n"
                 "attach %d\n",
                 getpid());
    for (const struct loaded_file *at = stacks_objects(); at->path != NULL;
         at++) {
        sim_text_add(&script,
                     "pipe add-symbol-file \"%s\" -o %#lx | cat >/dev/null\n",
                     at->path, at->bias);
    }
    sim_text_add(&script,
                 "set confirm on\n"
                 "set language c\n"
                 "set {int}%p = 1\n"
                 "break *%#lx\n"
                 "set language auto\n"
                 "continue\n%s",
                 (volatile void *)&debugger.is_attached,
                 (uintptr_t)program_is_stopped, last);
    return script.bytes;
}

/* Returns once gdb has attached itself to this process, or has ended. */
static void start_gdb(const char *last)
{
    struct sim_json_writer line = {0};
    char *script = script_with(last);
    debugger.is_started = true;
    /* gdb would stop at each single step of spinning.c. */
    setitimer(ITIMER_VIRTUAL, &(struct itimerval){{0, 0}, {0, 0}}, NULL);
    prctl(PR_SET_PTRACER, PR_SET_PTRACER_ANY);
    sim_json_open_list(&line, NULL);
    sim_json_put_text(&line, NULL, "gdb");
    sim_json_put_text(&line, NULL, script);
    sim_json_close_list(&line);
    pipe_send(&line);
    long process = strtol(pipe_receive() + 1, NULL, 10);
    struct pollfd gdb = {(int)syscall(SYS_pidfd_open, process, 0), POLLIN, 0};
    while (gdb.fd >= 0 && !debugger.is_attached &&
           poll(&gdb, 1, LOOK_MS) <= 0) {
    }
    prctl(PR_SET_PTRACER, 0);
    close(gdb.fd);
    sim_json_writer_clear(&line);
    free(script);
}

void debugger_stop_before_step(void)
{
    if (debugger.is_wanted && !debugger.awaits_end && !debugger.is_started) {
        start_gdb("echo The server is about to run. Set breakpoints in it, and "
                  "type 'continue'.\\n\n");
        program_is_stopped();
    }
}

void debugger_stop_at_end(void)
{
    if (!debugger.is_wanted) {
        return;
    }
    if (!debugger.is_started) {
        struct call_stack stack = stacks_of(current);
        struct locations locations = stacks_locate(&stack);
        /* The address of a caller is the last byte of its call. */
        uintptr_t address = locations.items->address;
        char *last = sim_format("while (unsigned long)$pc - %#lx > 1\n"
                                "up-silently\n"
                                "end\n"
                                "frame\n",
                                address);
        start_gdb(locations.count > 0 && !machine.is_go ? last : "");
        free(last);
    }
    program_is_stopped();
}
