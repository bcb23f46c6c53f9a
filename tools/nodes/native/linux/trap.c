/* Intercepts the system calls, rdtsc instructions and faults of the program
 * under test as signals, for the kit (the code that simulates Linux). */
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/time.h>

#include "tools/nodes/native/linux/buffers.h"
#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/kernel.h"
#include "tools/nodes/native/linux/preemption.h"
#include "tools/nodes/native/linux/signals.h"
#include "tools/nodes/native/linux/sockets.h"
#include "tools/nodes/native/linux/spinning.h"

static struct {
    bool owes_stack; /* raftsim waits for a stack dump */
    int number;      /* number of the latest system call */
    bool traces;     /* RAFTSIM_CALLS is set, so each call is printed */
} trap;

static void print_call(int number, const union argument *a, long result)
{
    const char *path = number == SYS_openat || number == SYS_newfstatat
                           ? a[1].text
                       : number == SYS_access || number == SYS_stat ? a[0].text
                                                                    : "";
    fprintf(stderr, "node %u, %llu us, thread %d: %s(%ld, %ld, %ld) %s = %ld\n",
            machine.node, (unsigned long long)(machine.now_ns / NS_PER_US),
            current->id - machine.process, syscalls_name(number), a[0].number,
            a[1].number, a[2].number, path, result);
}

static long make_call(int number, const union argument *a)
{
    long result = 0;
    if (!netlink_take_call(number, a, &result)) {
        result = syscalls_call(number, a);
    }
    if (trap.traces) {
        print_call(number, a, result);
    }
    return result;
}

static void handle_syscall(int number, ucontext_t *context)
{
    greg_t *registers = context->uc_mcontext.gregs;
    const union argument a[] = {{registers[REG_RDI]}, {registers[REG_RSI]},
                                {registers[REG_RDX]}, {registers[REG_R10]},
                                {registers[REG_R8]},  {registers[REG_R9]}};
    current->context = context;
    if (trap.owes_stack) {
        hooks.dump_stack();
    }
    kernel_pace_thread();
    preempt_at_call(number, a);
    trap.number = number;
    signals_make_call(number, a, make_call);
}

/* Carries out rdtsc or rdtscp. Returns false for any other instruction. */
static bool emulate_rdtsc(greg_t *registers)
{
    const unsigned char *code = pointer_to((uintptr_t)registers[REG_RIP]);
    bool has_processor = code[0] == 0x0f && code[1] == 0x01 && code[2] == 0xf9;
    if (!has_processor && (code[0] != 0x0f || code[1] != 0x31)) {
        return false;
    }
    uint64_t ticks = clock_read_ns();
    registers[REG_RAX] = (greg_t)(ticks & UINT32_MAX);
    registers[REG_RDX] = (greg_t)(ticks >> 32);
    registers[REG_RCX] = has_processor ? 0 : registers[REG_RCX];
    registers[REG_RIP] += has_processor ? 3 : 2;
    return true;
}

/* Dumps a hung thread's stack. In the kit's code (always, unless the thread
 * `has_own_tls`), it waits for the next system call or request. */
static void handle_stack_request(bool has_own_tls, ucontext_t *context)
{
    bool is_in_program =
        has_own_tls &&
        (uintptr_t)context->uc_mcontext.gregs[REG_RIP] < PROGRAM_END;
    if (is_in_program) {
        current->context = context;
    }
    if (is_in_program || (trap.owes_stack && current != NULL)) {
        hooks.dump_stack();
    }
    trap.owes_stack = true;
}

/* Fails for a fault in the kit's own code, unless it was probing a buffer. */
static void handle_kit_fault(const siginfo_t *info, greg_t *registers)
{
    static bool has_faulted;
    if ((uintptr_t)registers[REG_RIP] == (uintptr_t)buffer__can_read) {
        registers[REG_RIP] = (greg_t)buffer__unreadable;
        return;
    }
    bool is_in_call = current != NULL && !has_faulted;
    has_faulted = true;
    kit_fail(
        "the native kit has faulted at the address %p, in the system call "
        "%s. If the program has passed that address, Linux gives EFAULT.%s",
        info->si_addr, syscalls_name(trap.number),
        is_in_call ? hooks.describe_stack(current) : "");
}

static void handle_signal(siginfo_t *info, ucontext_t *context, uintptr_t tls)
{
    greg_t *registers = context->uc_mcontext.gregs;
    if (hooks.take_signal != NULL && hooks.take_signal(info, context)) {
        return;
    }
    if (info->si_signo == SIGWINCH) {
        handle_stack_request(tls != kit_tls, context);
        return;
    }
    if (spinning_take_signal(info, context)) {
        return;
    }
    if (tls == kit_tls) {
        handle_kit_fault(info, registers);
        return;
    }
    current->tls = tls;
    if (info->si_signo == SIGSYS) {
        handle_syscall(info->si_syscall, context);
    } else if (info->si_code != SI_KERNEL || !emulate_rdtsc(registers)) {
        signals_deliver_fault(info, context);
    }
    if (hooks.enter_program != NULL) {
        hooks.enter_program(context);
    }
}

__attribute__((no_stack_protector)) static void
on_signal(int signal, siginfo_t *info, void *context)
{
    static void (*volatile const not_inlined)(siginfo_t *, ucontext_t *,
                                              uintptr_t) = handle_signal;
    uintptr_t tls = exchange_tls(kit_tls);
    not_inlined(info, context, tls);
    exchange_tls(signal == SIGSYS ? current->tls : tls);
}

/* --- installing the handlers ---------------------------------------------- */

static void install_seccomp_filter(void)
{
    /* madvise() changes only the program's memory. The vsyscall page lies above
     * the kit, and would give the real time. */
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_madvise, 4, 0),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS,
                 offsetof(struct seccomp_data, instruction_pointer) + 4),
        BPF_JUMP(BPF_JMP | BPF_JEQ, UINT32_MAX, 1, 0),
        BPF_JUMP(BPF_JMP | BPF_JGE, PROGRAM_END >> 32, 1, 0),
        BPF_STMT(BPF_RET, SECCOMP_RET_TRAP),
        BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
        prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) != 0 ||
        prctl(PR_SET_TSC, PR_TSC_SIGSEGV) != 0) {
        kit_fail("the native kit needs seccomp filters and PR_SET_TSC: %s",
                 strerror(errno));
    }
}

void trap_begin(void)
{
    static const int signals[] = {SIGSYS, SIGSEGV, SIGBUS,   SIGILL,
                                  SIGFPE, SIGTRAP, SIGWINCH, SIGVTALRM};
    __asm__("rdfsbase %0" : "=r"(kit_tls));
    trap.traces = getenv("RAFTSIM_CALLS") != NULL;
    const struct sigaction action = {.sa_sigaction = on_signal,
                                     .sa_flags = SA_SIGINFO | SA_NODEFER |
                                                 SA_RESTART | SA_ONSTACK};
    for (size_t i = 0; i < sizeof signals / sizeof *signals; i++) {
        sigaction(signals[i], &action, NULL);
    }
    install_seccomp_filter();
    const struct timeval tick = {.tv_usec = 5000}; /* for spinning.c */
    setitimer(ITIMER_VIRTUAL, &(struct itimerval){tick, tick}, NULL);
}
