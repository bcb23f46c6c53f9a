/* Runs the threads of the program under test, and those of the kit, as
 * coroutines of one real thread.
 *
 * Each has a stack on which the kit carries out its system calls, so a call
 * that blocks simply switches to the scheduler. The seed decides which thread
 * runs next. Computing takes no time. Each `until_ns` is a deadline on the
 * simulated monotonic clock, or NEVER. A tick is the shortest wait for which a
 * thread asks raftsim for another step. */
#ifndef NATIVE_THREADS_H
#define NATIVE_THREADS_H

#include <signal.h>
#include <ucontext.h>

#include "tools/nodes/native/linux/syscalls.h"

#define ERESTARTSYS 512 /* becomes EINTR, or with SA_RESTART a new attempt */

/* A mutex of glibc has the id of its owner at this index from its futex. */
#define OWNER_OF_MUTEX 2

enum wait {
    RUNS, /* running, or ready to run */
    SLEEPS,
    IDLES,           /* in threads_idle_sleep(), until another runs */
    WAITS_FOR_EVENT, /* on any descriptor; the thread then checks again */
    WAITS_FOR_FUTEX,
    WAITS_FOR_SIGNAL, /* in sigwait(); the thread then checks again */
    WAITS_FOR_DISK,
    SPINS,     /* in a busy loop, and so suspended until the next step */
    IS_PAUSED, /* descheduled, as on a busy machine */
    HAS_ENDED,
};

struct thread {
    int id;              /* result of gettid() */
    uintptr_t tls;       /* its register FS */
    ucontext_t *context; /* registers at its current system call */
    uint64_t blocked_signals, pending_signals; /* masks, as in sigset_t */
    uint64_t tkill_signals; /* which pending ones have come from tgkill() */
    unsigned n_handlers;    /* Depth of nested signal handlers. */
    ucontext_t *signalled;  /* Registers before the outermost handler ran. */
    stack_t signal_stack;   /* from sigaltstack(); its size is 0 without one */
    char name[16];          /* from prctl(PR_SET_NAME) */
    int *clear_tid; /* zeroed and woken as a futex when the thread ends */
    bool must_end;  /* Another thread has called execve(). */

    /* The rest is for the scheduler. */
    void *stack, *stack_pointer; /* its stack in the kit, and its saved SP */
    enum wait wait;
    uint64_t until_ns;   /* when its wait times out */
    uint64_t call_ns;    /* when it asks raftsim for a step to wake it */
    const int *futex;    /* the int that it waits on; NULL once woken */
    unsigned futex_bits; /* the mask of FUTEX_WAIT_BITSET */
    uint32_t polls;      /* calls of threads_poll() since its last wait */
    uint64_t busy_ns;    /* since when it is in a busy loop, or 0 */
    uintptr_t creator;   /* the parent's stack pointer at clone() */
    uint64_t no_pause_until_ns;       /* no random pause before this time */
    void (*function)(void *argument); /* what the thread runs */
    void *argument;
};

/* The thread that runs, or NULL in the scheduler. */
extern struct thread *current;

/* The signals that are pending for the process, because each thread blocked
 * them when they were sent. */
extern uint64_t shared_signals;

/* The kit's own value of the register FS. */
extern uintptr_t kit_tls;

/* Sets the register FS (thread-local storage), and returns its old value. The
 * program and the kit each have their own, so use none around this call. */
static inline uintptr_t exchange_tls(uintptr_t tls)
{
    uintptr_t before;
    __asm__ volatile("rdfsbase %0; wrfsbase %1"
                     : "=&r"(before)
                     : "r"(tls)
                     : "memory");
    return before;
}

/* Returns whether the thread is the program's, and not one of the kit's. */
static inline bool threads_is_of_program(const struct thread *thread)
{
    return thread->context != NULL || thread->tls != 0;
}

/* Returns the mask of the thread's due signals: pending, and not blocked. */
static inline uint64_t threads_due_signals(const struct thread *thread)
{
    uint64_t shared = threads_is_of_program(thread) ? shared_signals : 0;
    return (thread->pending_signals | shared) & ~thread->blocked_signals;
}

void threads_begin(void); /* initializes the scheduler from the seed */

/* Makes a thread that runs a function of the kit. */
struct thread *threads_start(void (*function)(void *argument), void *argument);

/* Jumps into the program's code in this thread, with these registers. */
_Noreturn void threads_enter(const mcontext_t *registers);

/* The same with the whole context of a signal, whose handler is abandoned. */
_Noreturn void threads_continue(const ucontext_t *context);

/* --- for a thread --------------------------------------------------------- */

/* Blocks this thread in state `wait`. Returns false at the deadline, and at
 * once if a signal is due, except in a wait for the disk. */
bool threads_wait(enum wait wait, uint64_t until_ns);

/* Returns the result of a call that has given up a wait: `result`, unless a
 * signal is due. Then it is -EINTR, or -ERESTARTSYS if the call `may_restart`.
 */
long threads_signalled_or(long result, bool may_restart);

/* Sleeps for Go's monitor thread. If no other thread has run during several
 * such sleeps, this one lasts until one does, or up to 10 ms more. */
void threads_idle_sleep(uint64_t until_ns);

/* Wakes all threads that are in this kind of wait. */
void threads_wake(enum wait wait);

/* Wakes up to `limit` waiters whose mask overlaps `bits`. Returns how many. */
long threads_wake_futex(const int *futex, int limit, unsigned bits);

/* Lets the scheduler choose again. */
void threads_yield(void);

/* Ends this thread, and so does not return. */
void threads_end(void);

/* Counts a read of the clock, or a failed attempt, to notice a busy loop. */
void threads_poll(void);

void threads_offer_switch(void); /* yields at random, except in Go */
void threads_offer_pause(void);  /* pauses this thread, at random */

/* Pauses this thread for the duration `pause_ns`, as a busy machine would. */
void threads_pause(uint64_t pause_ns);

/* Pauses all threads of the program for ever, the current one too. */
void threads_halt(void);

/* Makes threads_run() return. Its next call goes on with this thread. */
void threads_interrupt(void);

/* --- for the scheduler ---------------------------------------------------- */

/* Runs threads until all wait. Returns false after threads_interrupt(). */
bool threads_run(void);

/* Runs only this thread, until it waits. */
void threads_run_only(struct thread *thread);

/* Returns the earliest `until_ns` of any thread, or NEVER. Sets `*call_ns` to
 * the earliest `call_ns`, which is later if a wait is shorter than a tick. */
uint64_t threads_next_ns(uint64_t *call_ns);

/* Returns whether a thread may be in the middle of a change: it waits for the
 * disk, is paused or stopped in a busy loop, or has not yet had its turn. */
bool threads_are_mid_change(void);

/* Returns a tick's length: a small fixed fraction of `machine.timeout_ns`. */
uint64_t threads_tick_ns(void);

/* Returns the stack on which the current thread handles signals. */
stack_t threads_signal_stack(void);

/* Returns the thread with this id, or NULL. */
struct thread *threads_find(int id);

/* Returns the thread at this index from 0 on, or NULL after the last. */
struct thread *threads_at(size_t index);
size_t threads_count(void);

/* Returns the id that the next thread gets. Ids count up by one. */
int threads_next_id(void);

#endif
