#include "tools/nodes/native/linux/signals.h"

#include <assert.h>
#include <stdint.h>

#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/threads.h"

#define N_SIGNALS 65
#define LEAST_SIGNAL_STACK_BYTES 2048u
#define SIGCANCEL 32    /* the C library's signal for pthread_cancel() */
#define SYSCALL_BYTES 2 /* the length of the instruction */

/* As the kernel has it. */
struct action {
    union {
        uintptr_t number;
        void (*function)(int signal, siginfo_t *info, void *context);
    } handler;
    unsigned long flags, restorer, mask;
};

enum { BY_DEFAULT, IGNORED };

static struct action actions[N_SIGNALS];

void signals_deliver(siginfo_t *info, ucontext_t *context)
{
    struct action *action = &actions[info->si_signo];
    const struct action taken = *action;
    if ((taken.flags & SA_RESETHAND) != 0) {
        action->handler.number = BY_DEFAULT;
    }
    if (current->n_handlers++ == 0) {
        current->signalled = context;
    }
    if (taken.handler.number <= IGNORED) {
        uintptr_t code = (uintptr_t)context->uc_mcontext.gregs[REG_RIP];
        bool is_fault = info->si_code > 0;
        hooks.kill(info->si_signo, is_fault ? code : 0);
    }
    exchange_tls(current->tls);
    taken.handler.function(info->si_signo, info, context);
    exchange_tls(kit_tls);
    current->n_handlers--;
    current->context = context;
}

static uint64_t bit_of(int signal)
{
    assert(signal >= 1);
    assert(signal < N_SIGNALS);
    return UINT64_C(1) << (signal - 1);
}

/* Returns one of the thread's pending signals in the set, or 0. */
static int take_pending(uint64_t set)
{
    int signal = __builtin_ffsll((long long)(current->pending_signals & set));
    current->pending_signals &= signal != 0 ? ~bit_of(signal) : UINT64_MAX;
    return signal;
}

static bool is_ignored(int signal)
{
    uintptr_t handler = actions[signal].handler.number;
    bool is_harmless = signal == SIGCHLD || signal == SIGCONT ||
                       signal == SIGURG || signal == SIGWINCH;
    return handler == IGNORED || (handler == BY_DEFAULT && is_harmless);
}

static siginfo_t info_of(int signal)
{
    return (siginfo_t){
        .si_signo = signal, .si_code = SI_TKILL, .si_pid = machine.process};
}

void signals_raise(int signal)
{
    siginfo_t info = info_of(signal);
    if ((current->blocked_signals & bit_of(signal)) != 0) {
        current->pending_signals |= bit_of(signal);
    } else if (!is_ignored(signal)) {
        signals_deliver(&info, current->context);
    }
}

void signals_deliver_due(void)
{
    const uint64_t old_mask = current->blocked_signals;
    for (int signal; (signal = take_pending(~old_mask)) != 0;) {
        siginfo_t info = info_of(signal);
        bool defers = (actions[signal].flags & SA_NODEFER) == 0;
        current->blocked_signals |=
            actions[signal].mask | (defers ? bit_of(signal) : 0);
        if (!is_ignored(signal)) {
            signals_deliver(&info, current->context);
        }
        current->blocked_signals = old_mask;
    }
}

/* Returns the mask that a call sets while it waits, or NULL. */
static const uint64_t *mask_of_call(int number, const union argument *a)
{
    if (number == SYS_pselect6 && a[5].pointer != NULL) {
        return *(const uint64_t **)a[5].pointer;
    }
    bool is_epoll = number == SYS_epoll_pwait || number == SYS_epoll_pwait2;
    return number == SYS_rt_sigsuspend ? a[0].pointer
           : number == SYS_ppoll       ? a[3].pointer
           : is_epoll                  ? a[4].pointer
                                       : NULL;
}

void signals_make_call(int number, const union argument *a,
                       long (*call)(int number, const union argument *a))
{
    greg_t *registers = current->context->uc_mcontext.gregs;
    const uint64_t *mask = mask_of_call(number, a);
    const uint64_t old_mask = current->blocked_signals;
    current->blocked_signals = mask != NULL ? *mask : old_mask;
    registers[REG_RAX] = call(number, a);
    if (registers[REG_RAX] == -ERESTARTSYS) {
        int first = __builtin_ffsll((long long)threads_due_signals(current));
        bool restarts = (actions[first].flags & SA_RESTART) != 0;
        registers[REG_RAX] = restarts ? number : -EINTR;
        registers[REG_RIP] -= restarts ? SYSCALL_BYTES : 0;
    } else if (registers[REG_RAX] == -EINTR) {
        signals_deliver_due();
    }
    if (mask != NULL) {
        current->blocked_signals = old_mask;
    }
    signals_deliver_due();
}

SYSCALL(tgkill, int process, int thread, int signal)
{
    struct thread *target = threads_find(thread);
    (void)process;
    if (target == NULL || signal < 0 || signal >= N_SIGNALS) {
        return target == NULL ? -ESRCH : -EINVAL;
    }
    if (signal == 0 || (is_ignored(signal) &&
                        (target->blocked_signals & bit_of(signal)) == 0)) {
        return 0;
    }
    /* Its handler would unwind no further than to the kit's frames. */
    if (target != current && signal == SIGCANCEL) {
        kit_refuse("pthread_cancel()");
    }
    /* With SIGURG, Go asks another thread to yield. That thread is in a call,
     * and finds the same request when it next enters a function. */
    if (target == current) {
        signals_raise(signal);
    } else if (signal != SIGURG || !machine.is_go) {
        target->pending_signals |= bit_of(signal);
        if (target->wait == WAITS_FOR_SIGNAL ||
            (threads_due_signals(target) != 0 && target->wait != IS_PAUSED)) {
            target->wait = RUNS;
        }
        threads_offer_switch();
    }
    return 0;
}

SYSCALL(kill, int process, int signal)
{
    bool is_own = process == machine.process || process == 0;
    if (is_own && signal > 0 && signal < N_SIGNALS &&
        (current->blocked_signals & bit_of(signal)) != 0) {
        kit_refuse("kill() with a signal that the calling thread blocks");
    }
    return is_own ? call_tgkill(process, current->id, signal) : -ESRCH;
}

SYSCALL(rt_sigaction, int signal, const struct action *wanted,
        struct action *old)
{
    if (signal < 1 || signal >= N_SIGNALS ||
        (wanted != NULL && (signal == SIGKILL || signal == SIGSTOP))) {
        return -EINVAL;
    }
    const struct action before = actions[signal];
    if (wanted != NULL) {
        actions[signal] = *wanted;
    }
    if (old != NULL) {
        *old = before;
    }
    return 0;
}

SYSCALL(rt_sigprocmask, int how, const uint64_t *set, uint64_t *old)
{
    uint64_t before = current->blocked_signals;
    if (set != NULL) {
        switch (how) {
        case SIG_BLOCK:
            current->blocked_signals |= *set;
            break;
        case SIG_UNBLOCK:
            current->blocked_signals &= ~*set;
            break;
        case SIG_SETMASK:
            current->blocked_signals = *set;
            break;
        default:
            return -EINVAL;
        }
    }
    if (old != NULL) {
        *old = before;
    }
    current->blocked_signals &= ~(bit_of(SIGKILL) | bit_of(SIGSTOP));
    return 0;
}

SYSCALL(rt_sigpending, uint64_t *set)
{
    *set = current->pending_signals;
    return 0;
}

/* Every handler runs on the kit's stack, and Go checks where it runs. */
SYSCALL(sigaltstack, const stack_t *wanted, stack_t *old)
{
    const stack_t before = current->signal_stack;
    if (wanted != NULL && (wanted->ss_flags & SS_DISABLE) != 0) {
        current->signal_stack.ss_size = 0;
    } else if (wanted != NULL && wanted->ss_size < LEAST_SIGNAL_STACK_BYTES) {
        return -ENOMEM;
    } else if (wanted != NULL) {
        current->signal_stack = *wanted;
    }
    if (old != NULL && before.ss_size == 0) {
        *old = (stack_t){.ss_flags = SS_DISABLE};
    } else if (old != NULL) {
        *old = current->n_handlers > 0 ? threads_signal_stack() : before;
    }
    return 0;
}

SYSCALL_0(pause)
{
    threads_wait(SLEEPS, NEVER);
    return -EINTR;
}
SYSCALL_ALIAS(rt_sigsuspend, pause);

SYSCALL(rt_sigtimedwait, const uint64_t *set, siginfo_t *info,
        const struct timespec *timeout)
{
    if (clock_is_invalid(timeout)) {
        return -EINVAL;
    }
    uint64_t until_ns = clock_after_ns(timeout);
    while ((current->pending_signals & *set) == 0 &&
           threads_wait(WAITS_FOR_SIGNAL, until_ns)) {
    }
    int signal = take_pending(*set);
    if (signal != 0 && info != NULL) {
        *info = info_of(signal);
    }
    return signal != 0 ? signal : threads_signalled_or(-EAGAIN, false);
}
