/* Simulates the system calls for threads, and execve(). It refuses fork(). */
#include <asm/prctl.h>
#include <limits.h>
#include <linux/futex.h>
#include <sched.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/files.h"
#include "tools/nodes/native/linux/inside.h"
#include "tools/nodes/native/linux/loader.h"
#include "tools/nodes/native/linux/memory.h"
#include "tools/nodes/native/linux/preemption.h"
#include "tools/nodes/native/linux/process.h"
#include "tools/nodes/native/linux/signals.h"

static long wait_for_futex(const int *futex, int expected, unsigned bits,
                           uint64_t until_ns)
{
    if (futex == NULL || *futex != expected) {
        return futex == NULL ? -EFAULT : -EAGAIN;
    }
    current->futex = futex;
    current->futex_bits = bits;
    threads_wait(WAITS_FOR_FUTEX, until_ns);
    return current->futex == NULL
               ? 0
               : threads_signalled_or(-ETIMEDOUT, until_ns == NEVER);
}

/* `value` is what a wait expects, or how many threads to wake. Only for a wait
 * is `timeout` a pointer. */
SYSCALL(futex, const int *futex, int flags, int value,
        const struct timespec *timeout, const int *second_futex, unsigned bits)
{
    int operation = flags & FUTEX_CMD_MASK;
    bool is_of_day = (flags & FUTEX_CLOCK_REALTIME) != 0;
    bool waits = operation == FUTEX_WAIT || operation == FUTEX_WAIT_BITSET;
    long n_woken = 0;
    (void)second_futex;
    if (waits && clock_is_invalid(timeout)) {
        return -EINVAL;
    }
    switch (operation) {
    case FUTEX_WAIT:
        return wait_for_futex(futex, value, UINT_MAX, clock_after_ns(timeout));
    case FUTEX_WAIT_BITSET:
        return wait_for_futex(futex, value, bits,
                              clock_at_ns(timeout, is_of_day));
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET:
        bits = operation == FUTEX_WAKE ? UINT_MAX : bits;
        n_woken = threads_wake_futex(futex, value, bits);
        break;
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE: /* a thread may always wake without a reason */
        n_woken = threads_wake_futex(futex, INT_MAX, UINT_MAX);
        break;
    default:
        kit_refuse("the operation %d of futex(), as for a mutex that inherits "
                   "priorities",
                   operation);
    }
    if (n_woken > 0) {
        threads_offer_switch();
    }
    return n_woken;
}

static void start_cloned_thread(void *argument)
{
    mcontext_t registers = *(mcontext_t *)argument;
    free(argument);
    preempt_at_start(current->creator);
    if (current->must_end) {
        threads_end();
    }
    threads_enter(&registers);
}

SYSCALL_0(fork)
{
    if (machine.is_go) { /* Its libraries ask such programs as getconf. */
        return process_unsupported("child processes", EAGAIN);
    }
    hooks.refuse_child();
    return 0;
}
SYSCALL_ALIAS(vfork, fork);

/* Copies a list out of the program's memory. */
static char **copy_list(char *const *list)
{
    size_t count = loader_count(list);
    char **copy = sim_calloc(count + 1, sizeof *copy);
    for (size_t i = 0; i < count; i++) {
        /* NOLINTNEXTLINE(clang-analyzer-core.*): the list has so many. */
        copy[i] = sim_strdup(list[i]);
    }
    return copy;
}

SYSCALL(execve, const char *path, char *const *arguments,
        char *const *environment)
{
    char *real = NULL;
    long error = paths_find_executable(path, &real);
    if (error != 0 || !loader_knows_format(real) || current->must_end) {
        free(real);
        return error != 0 ? error : -ENOEXEC;
    }
    sanitizers_refuse(real);

    /* Linux gives a program without arguments an empty name. */
    char *const unnamed[] = {(char[]){""}, NULL};
    char *name = sim_strdup(path);
    arguments = copy_list(loader_count(arguments) > 0 ? arguments : unnamed);
    environment = copy_list(environment);

    signals_end_other_threads();
    signals_forget_handlers();
    memory_unmap_all();
    descriptors_close_on_exec();
    preempt_note_locks(NULL);
    current->id = machine.process;
    current->tls = 0;
    current->clear_tid = NULL;
    memset(current->name, 0, sizeof current->name);
    loader_run(real, name, arguments, environment);
}

SYSCALL(clone, size_t flags, long stack, int *id_for_parent, int *id_for_child,
        uintptr_t tls)
{
    if ((flags & CLONE_THREAD) == 0) {
        return call_fork();
    }
    mcontext_t *registers = sim_calloc(1, sizeof *registers);
    *registers = current->context->uc_mcontext;
    registers->gregs[REG_RSP] = stack;
    registers->gregs[REG_RAX] = 0;
    struct thread *thread = threads_start(start_cloned_thread, registers);
    int id = thread->id;
    thread->tls = (flags & CLONE_SETTLS) != 0 ? tls : current->tls;
    thread->creator = (uintptr_t)current->context->uc_mcontext.gregs[REG_RSP];
    thread->blocked_signals = current->blocked_signals;
    thread->clear_tid =
        (flags & CLONE_CHILD_CLEARTID) != 0 ? id_for_child : NULL;
    if ((flags & CLONE_PARENT_SETTID) != 0) {
        *id_for_parent = id;
    }
    threads_offer_switch();
    return id;
}

SYSCALL_0(exit)
{
    if (current->clear_tid != NULL) {
        *current->clear_tid = 0;
        threads_wake_futex(current->clear_tid, 1, UINT_MAX);
    }
    threads_end();
    return 0;
}

SYSCALL_0(gettid)
{
    return current->id;
}

SYSCALL(set_tid_address, int *clear_tid)
{
    current->clear_tid = clear_tid;
    return current->id;
}

SYSCALL_0(sched_yield)
{
    threads_poll();
    threads_yield();
    return 0;
}

/* Handles the call that our preloaded library makes before each lock. It pauses
 * only a thread whose count of held locks, `*n_held`, is 0. */
SYSCALL(inside_lock, const int *n_held)
{
    preempt_note_locks(n_held);
    if (*n_held == 0) {
        threads_poll();
        threads_offer_pause();
    }
    threads_offer_switch();
    return 0;
}

SYSCALL(arch_prctl, int operation, uintptr_t *address)
{
    if (operation == ARCH_SET_FS) {
        current->tls = (uintptr_t)address;
    } else if (operation == ARCH_GET_FS) {
        *address = current->tls;
    } else {
        return -EINVAL;
    }
    return 0;
}
