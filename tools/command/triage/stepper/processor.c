/* The names of registers, and dl_iterate_phdr(), need this. */
#define _GNU_SOURCE

#include "tools/command/triage/stepper/processor.h"

#if PROCESSOR_IS_SUPPORTED

#include <link.h>
#include <linux/futex.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <ucontext.h>
#include <unistd.h>

#include "tools/symbols/symbols.h"

#define TRAP_FLAG 0x100
#define BREAK_OPCODE 0xccu
#define MAX_INSTRUCTION_BYTES 15u
#define SYSTEM_CALL_BYTES 2
#define PAGE_BYTES 4096u

/* The node's own functions run on this stack when it is stopped. */
#define HANDLER_STACK_BYTES (8u << 20)

#define WAIT_CHECK_US 2000
#define CONTENDED_MUTEX 2 /* The value at which glibc waits for a mutex. */
#define MAX_SEGMENTS 64u

/* These exist if the adapter was built with a sanitizer. */
/* NOLINTNEXTLINE(bugprone-reserved-identifier) */
void __asan_unpoison_memory_region(const volatile void *start, size_t size)
    __attribute__((weak));
/* NOLINTNEXTLINE(bugprone-reserved-identifier) */
void __sanitizer_set_death_callback(void (*callback)(void))
    __attribute__((weak));

struct segment {
    uintptr_t start, end;
};

/* Signal handlers have no other context. */
static struct {
    struct segment segments[MAX_SEGMENTS]; /* The user's code. */
    size_t n_segments;
    struct instructions *instructions;
    bool is_outside; /* Other code runs, and the user's is not executable. */

    struct breakpoint breakpoint;
    uint8_t opcode;  /* The byte that the breakpoint has replaced. */
    bool is_passing; /* That byte is back, for one instruction. */
} cpu;

static uint8_t *bytes_at(uintptr_t address)
{
    return (uint8_t *)address; /* NOLINT(performance-no-int-to-ptr) */
}

static greg_t *registers_of(void *context)
{
    return ((ucontext_t *)context)->uc_mcontext.gregs;
}

static void handle(int number, void (*handler)(int, siginfo_t *, void *))
{
    struct sigaction action = {.sa_sigaction = handler,
                               .sa_flags =
                                   SA_SIGINFO | SA_ONSTACK | SA_RESTART};
    sigaction(number, &action, NULL);
}

static void protect(uintptr_t start, uintptr_t end, int protection)
{
    start -= start % PAGE_BYTES;
    if (mprotect(bytes_at(start), end - start, protection) != 0) {
        _exit(EXIT_FAILURE);
    }
}

static bool is_at_system_call(const greg_t *registers, greg_t number)
{
    const uint8_t *code = bytes_at((uintptr_t)registers[REG_RIP]);
    return registers[REG_RAX] == number && code[0] == 0x0f && code[1] == 0x05;
}

/* --- limits --------------------------------------------------------------- */

static void exit_at_once(void)
{
    _exit(EXIT_FAILURE);
}

static void give_up(int number, siginfo_t *info, void *context)
{
    (void)number;
    (void)info;
    (void)context;
    _exit(EXIT_FAILURE);
}

/* A fork has only one thread, so nothing else would end a wait. */
static void end_wait(int number, siginfo_t *info, void *context)
{
    const greg_t *registers = registers_of(context);
    if (!is_at_system_call(registers, SYS_futex)) {
        return;
    }
#ifdef __GLIBC__
    pthread_mutex_t *mutex = (void *)bytes_at((uintptr_t)registers[REG_RDI]);
    if (mutex->__data.__lock == CONTENDED_MUTEX &&
        mutex->__data.__owner == getpid()) {
        mutex->__data.__lock = 0;
        mutex->__data.__owner = 0;
        return;
    }
#endif
    if ((registers[REG_RSI] & FUTEX_CMD_MASK) != FUTEX_WAKE &&
        *(int *)bytes_at((uintptr_t)registers[REG_RDI]) ==
            (int)registers[REG_RDX]) {
        give_up(number, info, context);
    }
}

void processor_confine(uint64_t limit_us)
{
    static const int fatal[] = {SIGSEGV, SIGBUS,  SIGILL,
                                SIGFPE,  SIGABRT, SIGTRAP};
    const stack_t stack = {.ss_sp = mmap(NULL, HANDLER_STACK_BYTES,
                                         PROT_READ | PROT_WRITE,
                                         MAP_PRIVATE | MAP_ANONYMOUS, -1, 0),
                           .ss_size = HANDLER_STACK_BYTES};
    if (stack.ss_sp == MAP_FAILED || sigaltstack(&stack, NULL) != 0) {
        _exit(EXIT_FAILURE);
    }
    prctl(PR_SET_PDEATHSIG, SIGKILL);

    /* The other handlers would report the death of a node. */
    atexit(exit_at_once);
    if (__sanitizer_set_death_callback != NULL) {
        __sanitizer_set_death_callback(NULL);
    }

    for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++) {
        handle(fatal[i], give_up);
    }
    signal(SIGPROF, SIG_DFL);
    handle(SIGALRM, end_wait);
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);

    const struct itimerval check = {{0, WAIT_CHECK_US}, {0, WAIT_CHECK_US}};
    const struct itimerval limit = {
        .it_value = {(time_t)(limit_us / 1000000),
                     (suseconds_t)(limit_us % 1000000)}};
    setitimer(ITIMER_REAL, &check, NULL);
    setitimer(ITIMER_PROF, &limit, NULL);
}

/* --- recording ------------------------------------------------------------ */

/* A compiler that is not the system's has its runtimes in other folders. */
static bool is_users_library(const char *path)
{
    static const char *const runtimes[] = {
        "/libc.so",  "/libm.so",    "/ld-linux",    "/libstdc++",   "/libc++",
        "/libgcc_s", "/libasan.so", "/libubsan.so", "/libclang_rt."};
    for (size_t i = 0; i < sizeof runtimes / sizeof *runtimes; i++) {
        if (strstr(path, runtimes[i]) != NULL) {
            return false;
        }
    }
    return path[0] != '\0' && !symbols_is_of_system(path);
}

static int add_segments(struct dl_phdr_info *file, size_t size, void *context)
{
    (void)size;
    (void)context;
    for (size_t i = 0; i < file->dlpi_phnum; i++) {
        const ElfW(Phdr) *header = &file->dlpi_phdr[i];
        uintptr_t start = file->dlpi_addr + header->p_vaddr;
        if (header->p_type == PT_LOAD && header->p_flags == (PF_R | PF_X) &&
            cpu.n_segments < MAX_SEGMENTS &&
            is_users_library(file->dlpi_name)) {
            cpu.segments[cpu.n_segments++] =
                (struct segment){start, start + header->p_memsz};
        }
    }
    return 0;
}

static bool is_users_code(uintptr_t address)
{
    for (size_t i = 0; i < cpu.n_segments; i++) {
        if (address >= cpu.segments[i].start && address < cpu.segments[i].end) {
            return true;
        }
    }
    return false;
}

/* However other code comes back, by a return, a callback or an exception, it
 * faults on code that is not executable. */
static void set_outside(bool is_outside)
{
    cpu.is_outside = is_outside;
    for (size_t i = 0; i < cpu.n_segments; i++) {
        protect(cpu.segments[i].start, cpu.segments[i].end,
                is_outside ? PROT_READ : PROT_READ | PROT_EXEC);
    }
}

/* Returns whether the instruction calls or jumps through a pointer. A pointer
 * at a fixed address is the linker's, and does not count. */
static bool uses_pointer(const uint8_t *code)
{
    enum { CALL = 2, JUMP = 4 };
    code += (code[0] & 0xf0) == 0x40; /* The prefix REX. */
    if (code[0] != 0xff) {
        return false;
    }
    int operation = code[1] >> 3 & 7;
    bool is_fixed = (code[1] & 0xc7) == 0x05;
    return (operation == CALL || operation == JUMP) && !is_fixed;
}

static enum arrival arrival_at(const struct instruction *now,
                               const struct instruction *before)
{
    if (now->stack_pointer + sizeof(void *) == before->stack_pointer &&
        now->stack[0] > before->address &&
        now->stack[0] <= before->address + MAX_INSTRUCTION_BYTES) {
        return ARRIVAL_CALL;
    }
    if (now->stack_pointer == before->stack_pointer + sizeof(void *) &&
        now->address == before->stack[0]) {
        return ARRIVAL_RETURN;
    }
    return now->address - before->address > MAX_INSTRUCTION_BYTES
               ? ARRIVAL_JUMP
               : ARRIVAL_ONWARD;
}

/* The stack has parts that a sanitizer's memcpy() would refuse. */
__attribute__((no_sanitize_address)) static void
copy_stack(volatile uintptr_t *to, const uintptr_t *from)
{
    for (size_t i = 0; i < PROCESSOR_STACK_WORDS; i++) {
        to[i] = from[i];
    }
}

static void add_instruction(const greg_t *registers)
{
    struct instructions *list = cpu.instructions;
    struct instruction *now = list->items + list->count;
    uintptr_t address = (uintptr_t)registers[REG_RIP];
    if (list->count == MAX_INSTRUCTIONS) {
        _exit(EXIT_FAILURE);
    }
    if (!cpu.is_outside && now[-1].address == address) {
        return; /* An instruction on a string traps after each element. */
    }

    now->address = address;
    now->stack_pointer = (uintptr_t)registers[REG_RSP];
    memcpy(now->registers, registers, sizeof now->registers);
    copy_stack(now->stack, (void *)bytes_at(now->stack_pointer));
    now->arrival =
        cpu.is_outside ? ARRIVAL_FROM_OUTSIDE : arrival_at(now, now - 1);
    now->is_indirect =
        !cpu.is_outside && uses_pointer(bytes_at(now[-1].address));
    list->count++;
}

static void on_entry(int number, siginfo_t *info, void *context)
{
    greg_t *registers = registers_of(context);
    if (!cpu.is_outside || !is_users_code((uintptr_t)registers[REG_RIP])) {
        give_up(number, info, context);
    }
    add_instruction(registers);
    set_outside(false);
    registers[REG_EFL] |= TRAP_FLAG;
}

static void on_instruction(int number, siginfo_t *info, void *context)
{
    greg_t *registers = registers_of(context);
    (void)number;
    (void)info;
    if (!is_users_code((uintptr_t)registers[REG_RIP])) {
        registers[REG_EFL] &= ~TRAP_FLAG;
        set_outside(true);
        return;
    }

    /* Go's runtime blocks all signals at times, which makes a trap fatal. */
    if (is_at_system_call(registers, SYS_rt_sigprocmask)) {
        registers[REG_RIP] += SYSTEM_CALL_BYTES;
        registers[REG_RAX] = 0;
    }
    add_instruction(registers);
}

void processor_record(struct instructions *instructions)
{
    cpu.instructions = instructions;
    dl_iterate_phdr(add_segments, NULL);
    handle(SIGSEGV, on_entry);
    handle(SIGTRAP, on_instruction);
    set_outside(true);
}

/* --- the breakpoint ------------------------------------------------------- */

static void jump(greg_t *registers, const struct breakpoint *breakpoint)
{
    const struct instruction *target = breakpoint->jump;
    uintptr_t top = (uintptr_t)registers[REG_RSP];
    /* The abandoned functions cannot remove their guards from the stack. */
    if (__asan_unpoison_memory_region != NULL && top < target->stack_pointer) {
        __asan_unpoison_memory_region(bytes_at(top),
                                      target->stack_pointer - top);
    }
    if (breakpoint->restores_stack) {
        copy_stack((void *)bytes_at(target->stack_pointer), target->stack);
    }
    memcpy(registers, target->registers, sizeof target->registers);
}

static void on_break(int number, siginfo_t *info, void *context)
{
    greg_t *registers = registers_of(context);
    struct breakpoint *breakpoint = &cpu.breakpoint;
    uintptr_t address = (uintptr_t)registers[REG_RIP];
    if (cpu.is_passing) {
        if (address != breakpoint->address) {
            cpu.is_passing = false;
            *bytes_at(breakpoint->address) = BREAK_OPCODE;
            registers[REG_EFL] &= ~TRAP_FLAG;
        }
        return;
    }
    if (address != breakpoint->address + 1) {
        give_up(number, info, context);
    }

    *bytes_at(breakpoint->address) = cpu.opcode;
    registers[REG_RIP]--;
    if (breakpoint->passes > 0) {
        breakpoint->passes--;
        cpu.is_passing = true;
        registers[REG_EFL] |= TRAP_FLAG;
        return;
    }
    breakpoint->on_stop();
    jump(registers, breakpoint);
}

void processor_break(const struct breakpoint *breakpoint)
{
    cpu.breakpoint = *breakpoint;
    handle(SIGTRAP, on_break);
    protect(breakpoint->address, breakpoint->address + 1,
            PROT_READ | PROT_WRITE | PROT_EXEC);
    cpu.opcode = *bytes_at(breakpoint->address);
    *bytes_at(breakpoint->address) = BREAK_OPCODE;
}

#else

void processor_confine(uint64_t limit_us)
{
    (void)limit_us;
}

void processor_record(struct instructions *instructions)
{
    (void)instructions;
}

void processor_break(const struct breakpoint *breakpoint)
{
    (void)breakpoint;
}

#endif
