#include "tools/nodes/native/debug/crash.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/nodes/native/debug/console.h"
#include "tools/nodes/native/debug/debugger.h"
#include "tools/nodes/native/debug/tracing.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/loader.h"
#include "tools/nodes/native/linux/pipe.h"

/* A program in Rust exits with this code if its main thread panics. */
#define EXIT_OF_PANIC 101

/* A fault this near to the stack pointer is beyond the end of the stack. */
#define NEAR_STACK_BYTES 65536

static bool has_overflowed_stack(void)
{
    const greg_t *registers = current->signalled->uc_mcontext.gregs;
    uintptr_t above = (uintptr_t)registers[REG_CR2] -
                      (uintptr_t)registers[REG_RSP] + NEAR_STACK_BYTES;
    return above < 2 * (uintptr_t)NEAR_STACK_BYTES &&
           stacks_of(current).count == STACK_MAX_CALLS;
}

/* Prints the frames in the form that raftsim reads. */
static void print_stack(int descriptor, const struct locations *locations)
{
    for (size_t i = 0; i < locations->count; i++) {
        const struct source_location *at = &locations->items[i];
        dprintf(descriptor, "%s  at %s:%lu, in %s\n", i == 0 ? "\n" : "",
                at->file, at->line, at->function);
    }
}

/* `address` is 0 if it is unknown, or if a stack says more. */
static void report_signal(int signal, bool is_overflow, uintptr_t address)
{
    struct sim_json_writer line = {0};
    struct sim_text error = {0};
    sim_json_open_object(&line, NULL);
    sim_text_add(&error, "%s (signal %d)", strsignal(signal), signal);
    if (is_overflow) {
        sim_text_put(&error, ", by a stack overflow");
        sim_json_put_bool(&line, "stack_overflow", true);
    } else if (address != 0) {
        struct sim_phrase hex = sim_phrase("%#lx", (unsigned long)address);
        sim_text_add(&error, "; 'addr2line -Cfie PROGRAM %s' tells where",
                     hex.text);
        sim_json_put_text(&line, "crash_address", hex.text);
    }
    pipe_put_text(&line, "crashed", error.bytes);
    sim_json_close_object(&line);
    pipe_send(&line);
}

/* An abort() follows the line that states its error, by which raftsim names the
 * crash. Before any other signal, the last lines do not tell the reason. */
void crash_by_signal(int signal, uintptr_t fault)
{
    uintptr_t location = fault != 0 ? loader_code_offset(fault) : 0;
    kernel_flush();
    debugger_stop_at_end();
    console_forward();
    tracing_end(signal == SIGABRT ? "aborts"
                                  : sim_phrase("gets the signal %d (%s)",
                                               signal, strsignal(signal))
                                        .text,
                false);
    struct locations locations = tracing_end_locations(false);
    print_stack(STDERR_FILENO, &locations);
    if (signal != SIGABRT) {
        report_signal(signal,
                      signal == SIGSEGV && fault != 0 && has_overflowed_stack(),
                      locations.count == 0 ? location : 0);
    }
    sigaction(signal, &(struct sigaction){.sa_handler = SIG_DFL}, NULL);
    raise(signal);
    _exit(128 + signal);
}

/* Go's line does not have the location, which tells one panic from another. */
void crash_by_exit(int code)
{
    bool is_of_go = console_traceback()[0] != '\0';
    bool is_by_panic =
        is_of_go || (code == EXIT_OF_PANIC && console_first_panic() != NULL);
    kernel_flush();
    debugger_stop_at_end();
    console_forward();
    tracing_end(
        is_by_panic
            ? console_panic("panics")
            : sim_phrase("%sexits with code %d",
                         current->n_handlers > 0 ? "gets a signal, and " : "",
                         code)
                  .text,
        is_by_panic);
    struct locations locations = is_by_panic ? tracing_end_locations(true)
                                             : (struct locations){.count = 0};
    print_stack(STDERR_FILENO, &locations);
    if (is_of_go && locations.count > 0) {
        pipe_send_text("crashed",
                       sim_format("%.125s at %s:%lu", console_panic("panic"),
                                  basename(locations.items->file),
                                  locations.items->line));
    }
}

void crash_dump_stack(void)
{
    signal(SIGWINCH, SIG_IGN);
    struct call_stack stack = stacks_of(current);
    struct locations locations = stacks_locate(&stack);
    print_stack(STDOUT_FILENO, &locations);
    _exit(2);
}
