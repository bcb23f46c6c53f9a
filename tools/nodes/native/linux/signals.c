#include "tools/nodes/native/linux/signals.h"

#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/threads.h"

#define N_SIGNALS 65
#define LEAST_SIGNAL_STACK_BYTES 2048u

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

void signals_raise(int signal)
{
    if ((current->blocked_signals & bit_of(signal)) != 0) {
        current->pending_signals |= bit_of(signal);
    } else if (!is_ignored(signal)) {
        signals_deliver(&(siginfo_t){.si_signo = signal, .si_code = SI_TKILL},
                        current->context);
    }
}

static long send_signal(bool is_to_self, int signal)
{
    if (signal < 0 || signal >= N_SIGNALS) {
        return -EINVAL;
    }
    /* Go asks another thread to yield. That thread is in a call, and finds the
     * same request when it next enters a function. */
    if (signal == SIGURG && !is_to_self && machine.is_go) {
        return 0;
    }
    if (signal != 0 && !is_to_self) {
        kit_refuse("a signal to another thread, as by pthread_cancel()");
    }
    if (signal != 0) {
        signals_raise(signal);
    }
    return 0;
}

/* A signal that this thread blocks would go to another one. */
SYSCALL(kill, int process, int signal)
{
    bool is_blocked = signal > 0 && signal < N_SIGNALS &&
                      (current->blocked_signals & bit_of(signal)) != 0;
    return process == machine.process || process == 0
               ? send_signal(!is_blocked, signal)
               : -ESRCH;
}

SYSCALL(tgkill, int process, int thread, int signal)
{
    const struct thread *other = threads_find(thread);
    (void)process;
    if (other == NULL) {
        return -ESRCH;
    }
    bool is_lost = signal > 0 && signal < N_SIGNALS && is_ignored(signal) &&
                   (other->blocked_signals & bit_of(signal)) == 0;
    return is_lost ? 0 : send_signal(other == current, signal);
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
    for (int signal; (signal = take_pending(~current->blocked_signals)) != 0;) {
        signals_raise(signal);
    }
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
    int signal = take_pending(*set);
    if (signal == 0) {
        threads_wait(SLEEPS, clock_after_ns(timeout));
        return -EAGAIN;
    }
    if (info != NULL) {
        *info = (siginfo_t){.si_signo = signal};
    }
    return signal;
}
