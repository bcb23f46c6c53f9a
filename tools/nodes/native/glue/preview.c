/* A single step is slow, so a segment is stepped through only once. A later
 * fork finds its position as a certain visit to a breakpoint. */
#include "tools/nodes/native/glue/preview.h"

#include <assert.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/numbers.h"
#include "tools/nodes/native/glue/glue.h"
#include "tools/nodes/native/glue/state_parser.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/threads.h"

#define BREAKPOINT 0xcc /* the instruction int3 */

/* Work is counted in traps, so that its limits do not depend on the machine. */
#define TRAPS_PER_FORK 200u
#define TRAPS_PER_TIMEOUT 100000u
#define MAX_TRAPS_PER_STEP 500000u
#define MAX_TRAPS 2000000u

/* A thread may spin, and the glue may loop on a change that is half made. So a
 * fork ends after this much processor time, and this much more for each trap.
 */
#define TIMEOUT_US 500000u
#define TIMEOUT_US_PER_TRAP 100u

enum goal { READS_STATE, READS_STACK, LISTS_INSTRUCTIONS };

/* What a fork hands back, in shared memory. */
static struct {
    bool is_done;
    size_t n_traps, n_instructions;
    struct call_stack stack;
    char role[128]; /* In the glue's own word. */
    struct preview state;
    uintptr_t instructions[PREVIEW_MAX_TRAPS]; /* Their addresses. */
} *result;

static struct {
    size_t n_traps, limit; /* So far, and when this step has to give up. */
    size_t listing_limit;  /* The traps that preview_measure() may take. */
} work;

/* What this fork has to do. */
static struct task {
    enum goal goal;
    uintptr_t breakpoint; /* 0 to run to the segment's end. */
    size_t n_passes;      /* Visits to the breakpoint before the stop. */
    uint8_t replaced;     /* The byte of code that belongs there. */
} task;

/* --- in the fork ---------------------------------------------------------- */

static bool read_state(struct preview *state)
{
    struct glue_state node;
    struct log log = {.count = 0};
    if (!glue_insist() || !glue_state_ask(1, &node, &log) ||
        log.count > PREVIEW_MAX_ENTRIES) {
        return false;
    }

    state->term = node.term;
    state->vote = node.vote;
    snprintf(result->role, sizeof result->role, "%s", node.role);
    state->commit = node.commit;
    state->snapshot = log.snapshot;
    state->n_entries = log.count;
    for (size_t i = 0; i < log.count; i++) {
        state->terms[i] = log.entries[i].term;
    }
    return true;
}

static bool end_at_fault(const siginfo_t *info, ucontext_t *context)
{
    (void)context;
    if (info->si_signo != SIGSYS) {
        _exit(0);
    }
    return false;
}

static void end_at_exit(int status)
{
    _exit(status);
}

static void end_at_signal(int signal, uintptr_t fault)
{
    (void)fault;
    _exit(signal);
}

static _Noreturn void finish(ucontext_t *context)
{
    hooks.take_signal = end_at_fault;
    if (task.goal == READS_STACK) {
        current->context = context;
        result->stack = stacks_of(current);
    }
    current = NULL; /* The thread never goes on, so this is the scheduler. */
    result->is_done = task.goal != READS_STATE || read_state(&result->state);
    _exit(0);
}

/* Leaves out the kit's code for the clock, and the repeats of a string
 * instruction, which visit a breakpoint only once. */
static void list_instruction(uintptr_t address)
{
    size_t count = result->n_instructions;
    if (address < PROGRAM_END &&
        (count == 0 || result->instructions[count - 1] != address)) {
        result->instructions[result->n_instructions++] = address;
    }
}

/* Steps over the breakpoint, or finishes there. */
static void take_trap(bool is_step, ucontext_t *context)
{
    greg_t *registers = context->uc_mcontext.gregs;
    uint8_t *code = pointer_to(task.breakpoint);
    if (!is_step) {
        *code = task.replaced;
        registers[REG_RIP]--;
        registers[REG_EFL] |= TRAP_FLAG;
        if (task.n_passes-- == 0) {
            finish(context);
        }
    } else if ((uintptr_t)registers[REG_RIP] != task.breakpoint) {
        *code = BREAKPOINT;
        registers[REG_EFL] &= ~TRAP_FLAG;
    }
}

static bool take_signal(const siginfo_t *info, ucontext_t *context)
{
    uintptr_t address = (uintptr_t)context->uc_mcontext.gregs[REG_RIP];
    bool is_trap = info->si_signo == SIGTRAP;
    bool is_step = is_trap && info->si_code == TRAP_TRACE;
    result->n_traps++;
    if (task.breakpoint != 0) {
        if (!is_step && (!is_trap || address != task.breakpoint + 1)) {
            _exit(0); /* The segment has gone another way. */
        }
        take_trap(is_step, context);
    } else if (is_step && result->n_traps < work.listing_limit) {
        list_instruction(address);
    } else {
        finish(context);
    }
    return true;
}

/* A call to raftsim gets no reply, which ends the process. */
static void isolate(void)
{
    size_t n_traps = task.goal == LISTS_INSTRUCTIONS ? work.listing_limit
                                                     : 2 * task.n_passes;
    long timeout_us = (long)(TIMEOUT_US + n_traps * TIMEOUT_US_PER_TRAP);
    const struct itimerval timer = {
        .it_value = {timeout_us / 1000000, timeout_us % 1000000}};
    signal(SIGPROF, SIG_DFL);
    setitimer(ITIMER_PROF, &timer, NULL);

    int nowhere = open("/dev/null", O_RDWR);
    if (dup2(nowhere, STDIN_FILENO) < 0 || dup2(nowhere, STDOUT_FILENO) < 0 ||
        dup2(nowhere, STDERR_FILENO) < 0 || !memory_unshare()) {
        _exit(0);
    }

    hooks.exit = end_at_exit;
    hooks.kill = end_at_signal;
    hooks.enter_program = NULL;
    hooks.take_signal = take_signal;
}

static _Noreturn void run_segment(ucontext_t *start)
{
    assert(start != NULL);
    greg_t *registers = start->uc_mcontext.gregs;
    if (task.goal == LISTS_INSTRUCTIONS) {
        list_instruction((uintptr_t)registers[REG_RIP]);
        registers[REG_EFL] |= TRAP_FLAG;
    } else if (task.breakpoint != 0) {
        uint8_t *code = pointer_to(task.breakpoint);
        if (mprotect(code - task.breakpoint % PAGE_BYTES, PAGE_BYTES,
                     PROT_READ | PROT_WRITE | PROT_EXEC) != 0) {
            _exit(0);
        }
        task.replaced = *code;
        *code = BREAKPOINT;
    }
    threads_continue(start);
}

/* --- in the server's process ---------------------------------------------- */

/* Returns whether a fork has reached the goal at the position. */
static bool run_fork(enum goal goal, ucontext_t *start, size_t position)
{
    if (start != NULL && work.n_traps >= work.limit) {
        return false;
    }
    task = (struct task){.goal = goal};
    if (position != 0 && position != PREVIEW_END) {
        task.breakpoint = result->instructions[position];
        for (size_t i = 0; i < position; i++) {
            task.n_passes += result->instructions[i] == task.breakpoint;
        }
    }
    result->is_done = false;
    result->n_traps = 0;

    pid_t child = fork();
    if (child == 0) {
        isolate();
        if (position == 0) {
            finish(start);
        }
        run_segment(start);
    }

    int status = 0;
    if (child > 0) {
        waitpid(child, &status, 0);
    }
    work.n_traps += result->n_traps +
                    (WIFSIGNALED(status) ? TRAPS_PER_TIMEOUT : TRAPS_PER_FORK);
    return result->is_done;
}

void preview_begin_step(void)
{
    if (result == NULL) {
        result = mmap(NULL, sizeof *result, PROT_READ | PROT_WRITE,
                      MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    }
    if (result == MAP_FAILED) {
        kit_fail("the native kit has no memory: %s", strerror(errno));
    }
    work.limit = sim_min(work.n_traps + MAX_TRAPS_PER_STEP, MAX_TRAPS);
}

const struct preview *preview_now(void)
{
    return preview_state(NULL, 0);
}

const struct preview *preview_state(ucontext_t *start, size_t position)
{
    bool is_read = run_fork(READS_STATE, start, position) &&
                   glue_role_number(result->role, &result->state.role);
    return is_read ? &result->state : NULL;
}

size_t preview_measure(ucontext_t *start, size_t max_traps)
{
    assert(max_traps <= PREVIEW_MAX_TRAPS);
    work.listing_limit = max_traps;
    result->n_instructions = 0;
    run_fork(LISTS_INSTRUCTIONS, start, PREVIEW_END);
    return result->n_instructions;
}

struct call_stack preview_stack(ucontext_t *start, size_t position)
{
    return run_fork(READS_STACK, start, position)
               ? result->stack
               : (struct call_stack){.count = 0};
}
