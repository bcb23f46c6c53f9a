/* The names of registers need this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/loop.h"

#if defined(__x86_64__)

#include <signal.h>
#include <sys/syscall.h>
#include <ucontext.h>

#include "tools/command/host/guard/stack.h"

#define TRAP_FLAG 0x100

/* Each one costs a signal, and the user has already waited for the hang. */
#define FOLLOWED_INSTRUCTIONS 100000u

/* A signal handler has no other context. */
static struct loop {
    uint32_t instructions_left;
    /* The outermost frame so far, and the highest address that it has run. */
    greg_t stack_pointer, address;
} loop;

/* Other calls than a print may sleep, or may make the next trap fatal. */
static bool is_at_risky_call(const greg_t *registers)
{
    /* NOLINTNEXTLINE(performance-no-int-to-ptr) */
    const uint8_t *code = (const uint8_t *)registers[REG_RIP];
    return code[0] == 0x0f && code[1] == 0x05 &&
           registers[REG_RAX] != SYS_write;
}

static void set_next_trap(struct crash_record *record, greg_t *registers)
{
    record->follows_loop =
        loop.instructions_left > 0 && !is_at_risky_call(registers);
    registers[REG_EFL] &= ~TRAP_FLAG;
    if (record->follows_loop) {
        registers[REG_EFL] |= TRAP_FLAG;
        loop.instructions_left--;
    }
}

void loop_follow(struct crash_record *record, void *context)
{
    ucontext_t *interrupted = context;
    if (!sigismember(&interrupted->uc_sigmask, SIGTRAP)) {
        loop = (struct loop){.instructions_left = FOLLOWED_INSTRUCTIONS};
        set_next_trap(record, interrupted->uc_mcontext.gregs);
    }
}

void loop_take_instruction(struct crash_record *record, void *context)
{
    greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
    if (record->call.number != record->sampled_call) {
        loop.instructions_left = 0; /* The step was only slow. */
    } else if (registers[REG_RSP] > loop.stack_pointer ||
               (registers[REG_RSP] == loop.stack_pointer &&
                registers[REG_RIP] > loop.address)) {
        struct crash_stack sample;
        loop.stack_pointer = registers[REG_RSP];
        loop.address = registers[REG_RIP];
        stack_take(record, &sample);
        stack_intersect(&record->stack, &sample);
    }
    set_next_trap(record, registers);
}

#else

void loop_follow(struct crash_record *record, void *context)
{
    (void)record;
    (void)context;
}

void loop_take_instruction(struct crash_record *record, void *context)
{
    (void)record;
    (void)context;
}

#endif
