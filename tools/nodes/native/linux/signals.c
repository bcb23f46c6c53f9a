#include "tools/nodes/native/linux/signals.h"

#include <assert.h>
#include <stdint.h>

#include "tools/nodes/native/linux/clock.h"
#include "tools/nodes/native/linux/process.h"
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

/* Ends the program if the signal has no handler. */
static void run_handler(siginfo_t *info, ucontext_t *context)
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

static bool blocks(const struct thread *thread, int signal)
{
    return (thread->blocked_signals & bit_of(signal)) != 0;
}

static siginfo_t info_of(int signal, int code)
{
    return (siginfo_t){.si_signo = signal,
                       .si_code = code,
                       .si_pid = machine.process,
                       .si_uid = PROCESS_USER};
}

/* A signal that is pending already keeps its first code. */
static void add_pending(struct thread *thread, int signal, int code)
{
    uint64_t added = bit_of(signal) & ~thread->pending_signals;
    thread->pending_signals |= added;
    thread->tkill_signals &= ~added;
    thread->tkill_signals |= code == SI_TKILL ? added : 0;
}

/* Removes and returns a signal of the set that is pending for this thread, or
 * else for the process, and describes it in `info` unless that is NULL. Returns
 * 0 if there is none. */
static int take_pending(uint64_t set, siginfo_t *info)
{
    bool is_own = (current->pending_signals & set) != 0;
    uint64_t *pending = is_own ? &current->pending_signals : &shared_signals;
    int signal = __builtin_ffsll((long long)(*pending & set));
    if (signal == 0) {
        return 0;
    }

    *pending &= ~bit_of(signal);
    bool is_tkill = is_own && (current->tkill_signals & bit_of(signal)) != 0;
    if (info != NULL) {
        *info = info_of(signal, is_tkill ? SI_TKILL : SI_USER);
    }
    return signal;
}

static bool is_ignored(int signal)
{
    uintptr_t handler = actions[signal].handler.number;
    bool is_harmless = signal == SIGCHLD || signal == SIGCONT ||
                       signal == SIGURG || signal == SIGWINCH;
    return handler == IGNORED || (handler == BY_DEFAULT && is_harmless);
}

/* Runs the handler with the mask that sigaction(2) describes. */
static void deliver(siginfo_t *info, ucontext_t *context)
{
    const struct action *action = &actions[info->si_signo];
    const uint64_t old_mask = current->blocked_signals;
    bool defers = (action->flags & SA_NODEFER) == 0;
    current->blocked_signals |=
        action->mask | (defers ? bit_of(info->si_signo) : 0);
    run_handler(info, context);
    current->blocked_signals = old_mask;
}

void signals_raise(int signal, int code)
{
    add_pending(current, signal, code);
}

void signals_deliver_due(void)
{
    if (current->must_end) {
        threads_end();
    }
    siginfo_t info;
    while (take_pending(~current->blocked_signals, &info) != 0) {
        if (!is_ignored(info.si_signo)) {
            deliver(&info, current->context);
        }
    }
}

void signals_deliver_fault(siginfo_t *info, ucontext_t *context)
{
    if (blocks(current, info->si_signo)) {
        actions[info->si_signo].handler.number = BY_DEFAULT;
    }
    deliver(info, context);
    signals_deliver_due();
}

/* As on Linux, SIGKILL ends the wait of each thread, so that its system call
 * releases what it holds. Returns whether there is such a thread. */
static bool tell_others_to_end(void)
{
    bool has_others = false;
    struct thread *thread = NULL;
    for (size_t i = 0; (thread = threads_at(i)) != NULL; i++) {
        if (thread != current && threads_is_of_program(thread)) {
            thread->must_end = true;
            thread->pending_signals |= bit_of(SIGKILL);
            thread->blocked_signals = 0;
            thread->wait = RUNS;
            has_others = true;
        }
    }
    return has_others;
}

void signals_end_other_threads(void)
{
    while (tell_others_to_end()) {
        threads_pause(NS_PER_MS);
    }
}

void signals_forget_handlers(void)
{
    for (int signal = 1; signal < N_SIGNALS; signal++) {
        bool stays = actions[signal].handler.number == IGNORED;
        actions[signal] =
            (struct action){.handler.number = stays ? IGNORED : BY_DEFAULT};
    }
    current->n_handlers = 0;
    current->signal_stack.ss_size = 0;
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

static long send_to_thread(int thread, int signal, int code)
{
    struct thread *target = threads_find(thread);
    if (target == NULL || signal < 0 || signal >= N_SIGNALS) {
        return target == NULL ? -ESRCH : -EINVAL;
    }
    if (signal == 0 || (is_ignored(signal) && !blocks(target, signal))) {
        return 0;
    }
    /* Its handler would unwind no further than to the kit's frames. */
    if (target != current && signal == SIGCANCEL) {
        kit_refuse("pthread_cancel()");
    }
    /* With SIGURG, Go asks another thread to yield. That thread is in a call,
     * and finds the same request when it next enters a function. */
    if (target == current) {
        signals_raise(signal, code);
    } else if (signal != SIGURG || !machine.is_go) {
        add_pending(target, signal, code);
        if (target->wait == WAITS_FOR_SIGNAL ||
            (threads_due_signals(target) != 0 && target->wait != IS_PAUSED)) {
            target->wait = RUNS;
        }
        threads_offer_switch();
    }
    return 0;
}

SYSCALL(tgkill, int process, int thread, int signal)
{
    (void)process;
    return send_to_thread(thread, signal, SI_TKILL);
}

/* Returns the thread that gets a signal for the process, or NULL if all block
 * it. Linux prefers the main thread. A signal without a handler ends all
 * threads at once, so the sender takes it before it can go on. */
static const struct thread *find_receiver(int signal)
{
    bool has_handler = actions[signal].handler.number > IGNORED;
    const struct thread *thread =
        has_handler ? threads_find(machine.process) : current;
    if (thread != NULL && !blocks(thread, signal)) {
        return thread;
    }
    for (size_t i = 0; (thread = threads_at(i)) != NULL; i++) {
        if (threads_is_of_program(thread) && !blocks(thread, signal)) {
            break;
        }
    }
    return thread;
}

SYSCALL(kill, int process, int signal)
{
    if (process != machine.process && process != 0) {
        return -ESRCH;
    }
    if (signal <= 0 || signal >= N_SIGNALS) {
        return signal == 0 ? 0 : -EINVAL;
    }
    const struct thread *receiver = find_receiver(signal);
    if (receiver != NULL) {
        return send_to_thread(receiver->id, signal, SI_USER);
    }
    shared_signals |= bit_of(signal);
    threads_wake(WAITS_FOR_SIGNAL);
    return 0;
}

static void discard_pending(int signal)
{
    struct thread *thread = NULL;
    for (size_t i = 0; (thread = threads_at(i)) != NULL; i++) {
        thread->pending_signals &= ~bit_of(signal);
    }
    shared_signals &= ~bit_of(signal);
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
        actions[signal].mask &= ~(bit_of(SIGKILL) | bit_of(SIGSTOP));
    }
    if (wanted != NULL && is_ignored(signal)) {
        discard_pending(signal);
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
    *set = current->pending_signals | shared_signals;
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
    while (((current->pending_signals | shared_signals) & *set) == 0 &&
           threads_wait(WAITS_FOR_SIGNAL, until_ns)) {
    }
    int signal = take_pending(*set, info);
    return signal != 0 ? signal : threads_signalled_or(-EAGAIN, false);
}
