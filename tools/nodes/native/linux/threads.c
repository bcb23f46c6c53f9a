#include "tools/nodes/native/linux/threads.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "sim/base/memory.h"

/* A runtime's own handler of faults runs on this stack too. */
#define STACK_BYTES ((size_t)256 << 10)
#define MAX_THREADS 4096u

/* A shorter sleep than this share of a timeout shares a step. */
#define TICKS_PER_TIMEOUT 30u

/* After this number of polls without a wait, a thread is in a busy loop. It
 * then gets POLLS_PER_STEP in each step. */
#define BUSY_POLLS 20000u
#define POLLS_PER_STEP 20u

/* Go's monitor acts on what it sees at its second look. It looks each 20 us at
 * first, and in the end only each 10 ms. */
#define USEFUL_NAPS 2u
#define IDLE_NS (10 * NS_PER_MS)

/* A pause is at most a quarter of a timeout, and a thread is paused
 * for at most this share of the time. */
#define LONGEST_PAUSE_DIVISOR 4u
#define PAUSED_SHARE_DIVISOR 7u

/* Linux has it since 4.7, but not the headers of the C library. */
#define STACK_AUTODISARM INT_MIN
#define USER_CODE_SEGMENT 0x33

struct thread *current;
uint64_t shared_signals;
uintptr_t kit_tls;

static struct {
    struct thread **all;
    size_t count, capacity;
    struct thread *interrupted;
    void *stack_pointer; /* of the scheduler */
    void *spare_stack;
    int next_id, last_id;
    uint32_t n_naps; /* of the thread that ran last, since another one did */
    uint32_t switch_ppm, pause_ppm;
} threads;

/* --- switching ------------------------------------------------------------ */

/* Saves the registers that a call keeps, and goes on with another stack. */
void threads__switch(void **save, void *stack_pointer);

/* Sets FS, and returns from a signal that there never was: Linux then loads
 * the registers and the stack for signals from the context. */
_Noreturn void threads__return(const ucontext_t *context, uintptr_t tls);

#define SAVED_REGISTERS 6

__asm__(".pushsection .text\n"
        ".globl threads__switch, threads__return\n"
        "threads__switch:\n"
        "    push %rbx; push %rbp; push %r12; push %r13; push %r14; push %r15\n"
        "    mov %rsp, (%rdi)\n"
        "    mov %rsi, %rsp\n"
        "    pop %r15; pop %r14; pop %r13; pop %r12; pop %rbp; pop %rbx\n"
        "    ret\n"
        "threads__return:\n"
        "    wrfsbase %rsi\n"
        "    mov %rdi, %rsp\n"
        "    mov $15, %eax\n"
        "    syscall\n"
        ".popsection\n");

/* The stack is disarmed while a handler runs, and each return from one arms
 * that of its own thread. So a switch needs no call of sigaltstack(). */
void threads_enter(const mcontext_t *registers)
{
    assert(current != NULL);
    ucontext_t context = {.uc_stack = {.ss_sp = current->stack,
                                       .ss_flags = STACK_AUTODISARM,
                                       .ss_size = STACK_BYTES}};
    memcpy(context.uc_mcontext.gregs, registers->gregs,
           (REG_RIP + 1) * sizeof(greg_t));
    context.uc_mcontext.gregs[REG_CSGSFS] = USER_CODE_SEGMENT;
    if (hooks.enter_program != NULL) {
        hooks.enter_program(&context);
    }
    threads_continue(&context);
}

void threads_continue(const ucontext_t *context)
{
    threads__return(context, current->tls);
}

void threads_yield(void)
{
    assert(current != NULL);
    threads__switch(&current->stack_pointer, threads.stack_pointer);
}

void threads_end(void)
{
    current->wait = HAS_ENDED;
    threads_yield();
}

static void begin_thread(void)
{
    current->function(current->argument);
    threads_end();
}

struct thread *threads_start(void (*function)(void *argument), void *argument)
{
    void *stack =
        threads.spare_stack != NULL
            ? threads.spare_stack
            : mmap(NULL, STACK_BYTES, PROT_READ | PROT_WRITE,
                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (stack == MAP_FAILED || threads.count == MAX_THREADS) {
        kit_refuse("more than %zu threads at once", threads.count);
    }
    threads.spare_stack = NULL;
    uintptr_t *top = (void *)((char *)stack + STACK_BYTES);
    top[-1] = 0;
    top[-2] = (uintptr_t)begin_thread;
    struct thread *thread = sim_calloc(1, sizeof *thread);
    *thread = (struct thread){.id = threads.next_id++,
                              .stack = stack,
                              .stack_pointer = top - 2 - SAVED_REGISTERS,
                              .until_ns = NEVER,
                              .function = function,
                              .argument = argument};
    threads.all = sim_grow(threads.all, &threads.capacity, threads.count + 1,
                           sizeof(struct thread *));
    threads.all[threads.count++] = thread;
    return thread;
}

static void free_thread(struct thread *thread)
{
    assert(thread != threads.interrupted);
    size_t i = 0;
    while (threads.all[i] != thread) {
        i++;
        assert(i < threads.count);
    }
    threads.all[i] = threads.all[--threads.count];
    if (threads.spare_stack != NULL) {
        munmap(threads.spare_stack, STACK_BYTES);
    }
    threads.spare_stack = thread->stack;
    free(thread);
}

void threads_begin(void)
{
    static const uint32_t switch_ppm[] = {20000, 100000, 400000};
    static const uint32_t pause_ppm[] = {0, 20000, 100000, 100000};
    assert(threads.count == 0 && machine.timeout_ns > 0);
    threads.next_id = machine.process;
    threads.switch_ppm = switch_ppm[sim_prng_below(&machine.schedule, 3)];
    threads.pause_ppm = pause_ppm[sim_prng_below(&machine.schedule, 4)];
}

/* --- the scheduler -------------------------------------------------------- */

static bool can_run(const struct thread *thread)
{
    return thread->wait == RUNS || thread->until_ns <= machine.now_ns;
}

static void resume(struct thread *thread)
{
    assert(current == NULL);
    assert(thread->wait != HAS_ENDED);
    if (thread->id != threads.last_id) {
        if (threads.n_naps > USEFUL_NAPS) {
            threads_wake(IDLES);
        }
        threads.last_id = thread->id;
        threads.n_naps = 0;
    }
    current = thread;
    thread->wait = RUNS;
    thread->until_ns = NEVER;
    threads__switch(&threads.stack_pointer, thread->stack_pointer);
    current = NULL;
    if (thread->wait == HAS_ENDED) {
        free_thread(thread);
    }
}

static struct thread *pick(void)
{
    size_t n_able = 0;
    for (size_t i = 0; i < threads.count; i++) {
        n_able += can_run(threads.all[i]) ? 1 : 0;
    }
    uint64_t skipped =
        n_able > 1 ? sim_prng_below(&machine.schedule, n_able) : 0;
    for (size_t i = 0; i < threads.count && n_able > 0; i++) {
        if (can_run(threads.all[i]) && skipped-- == 0) {
            return threads.all[i];
        }
    }
    return NULL;
}

bool threads_run(void)
{
    struct thread *next =
        threads.interrupted != NULL ? threads.interrupted : pick();
    threads.interrupted = NULL;
    while (next != NULL) {
        resume(next);
        next = threads.interrupted == NULL ? pick() : NULL;
    }
    return threads.interrupted == NULL;
}

void threads_run_only(struct thread *thread)
{
    int id = thread->id;
    do {
        resume(thread);
        thread = threads_find(id); /* It may have ended. */
    } while (thread != NULL && thread->wait == RUNS &&
             threads.interrupted != thread);
}

uint64_t threads_next_ns(uint64_t *call_ns)
{
    uint64_t next_ns = NEVER;
    *call_ns = NEVER;
    for (size_t i = 0; i < threads.count; i++) {
        const struct thread *thread = threads.all[i];
        bool runs = thread->wait == RUNS;
        next_ns = sim_min(next_ns, runs ? machine.now_ns : thread->until_ns);
        *call_ns = sim_min(*call_ns, runs ? machine.now_ns : thread->call_ns);
    }
    return next_ns;
}

bool threads_are_mid_change(void)
{
    for (size_t i = 0; i < threads.count; i++) {
        enum wait wait = threads.all[i]->wait;
        if (wait == WAITS_FOR_DISK || wait == IS_PAUSED || wait == SPINS) {
            return true;
        }
    }
    return threads.interrupted != NULL;
}

stack_t threads_signal_stack(void)
{
    return (stack_t){current->stack, SS_ONSTACK, STACK_BYTES};
}

struct thread *threads_find(int id)
{
    for (size_t i = 0; i < threads.count; i++) {
        if (threads.all[i]->id == id) {
            return threads.all[i];
        }
    }
    return NULL;
}

struct thread *threads_at(size_t index)
{
    return index < threads.count ? threads.all[index] : NULL;
}

size_t threads_count(void)
{
    return threads.count;
}

int threads_next_id(void)
{
    return threads.next_id;
}

/* --- waiting -------------------------------------------------------------- */

uint64_t threads_tick_ns(void)
{
    return machine.timeout_ns / TICKS_PER_TIMEOUT;
}

bool threads_wait(enum wait wait, uint64_t until_ns)
{
    assert(current != NULL);
    assert(wait != RUNS && wait != HAS_ENDED);
    if (until_ns <= machine.now_ns ||
        (threads_due_signals(current) != 0 && wait != WAITS_FOR_DISK)) {
        threads_poll();
        return false;
    }
    if (until_ns != NEVER) {
        machine.longest_wait_ns =
            sim_max(machine.longest_wait_ns, until_ns - machine.now_ns);
    }
    current->wait = wait;
    current->until_ns = until_ns;
    current->call_ns = sim_max(until_ns, machine.now_ns + threads_tick_ns());
    current->polls = 0;
    current->busy_ns = 0;
    threads_yield();
    return machine.now_ns < until_ns;
}

long threads_signalled_or(long result, bool may_restart)
{
    long error = may_restart ? -ERESTARTSYS : -EINTR;
    return threads_due_signals(current) != 0 ? error : result;
}

void threads_idle_sleep(uint64_t until_ns)
{
    threads_wait(SLEEPS, until_ns);
    if (++threads.n_naps > USEFUL_NAPS) {
        threads_wait(IDLES, machine.now_ns + IDLE_NS);
    }
}

void threads_wake(enum wait wait)
{
    for (size_t i = 0; i < threads.count; i++) {
        if (threads.all[i]->wait == wait) {
            threads.all[i]->wait = RUNS;
        }
    }
}

void threads_poll(void)
{
    assert(current != NULL);
    if (++current->polls > BUSY_POLLS) {
        if (current->busy_ns == 0) {
            current->busy_ns = machine.now_ns;
        }
        current->wait = SPINS;
        current->until_ns = current->call_ns =
            machine.now_ns + threads_tick_ns();
        threads_yield();
        current->polls = BUSY_POLLS - POLLS_PER_STEP;
    }
}

/* Go has one processor, so only one of its threads has goroutines to run. */
void threads_offer_switch(void)
{
    if (!machine.is_go &&
        sim_prng_chance(&machine.schedule, threads.switch_ppm)) {
        threads_yield();
    }
}

void threads_offer_pause(void)
{
    if (machine.is_starting || machine.now_ns < current->no_pause_until_ns ||
        !sim_prng_chance(&machine.schedule, threads.pause_ppm)) {
        return;
    }
    uint64_t most_ns = machine.timeout_ns / LONGEST_PAUSE_DIVISOR;
    uint64_t pause_ns =
        1 + sim_prng_below(&machine.schedule,
                           1 + sim_prng_below(&machine.schedule, most_ns));
    current->no_pause_until_ns =
        machine.now_ns + pause_ns * PAUSED_SHARE_DIVISOR;
    threads_pause(pause_ns);
}

void threads_pause(uint64_t pause_ns)
{
    current->wait = IS_PAUSED;
    current->until_ns = current->call_ns = machine.now_ns + pause_ns;
    threads_yield();
}

void threads_halt(void)
{
    for (size_t i = 0; i < threads.count; i++) {
        struct thread *thread = threads.all[i];
        if (threads_is_of_program(thread)) {
            thread->wait = IS_PAUSED;
            thread->until_ns = thread->call_ns = NEVER;
        }
    }
    threads_yield();
}

void threads_interrupt(void)
{
    assert(current != NULL);
    threads.interrupted = current;
    threads_yield();
}

long threads_wake_futex(const int *futex, int limit, unsigned bits)
{
    assert(threads.count > 0);
    long n_woken = 0;
    size_t first = (size_t)sim_prng_below(&machine.schedule, threads.count);
    for (size_t i = 0; i < threads.count && n_woken < limit; i++) {
        struct thread *thread = threads.all[(first + i) % threads.count];
        if (thread->wait == WAITS_FOR_FUTEX && thread->futex == futex &&
            (thread->futex_bits & bits) != 0) {
            thread->wait = RUNS;
            thread->futex = NULL;
            n_woken++;
        }
    }
    return n_woken;
}
