/* Pauses threads of the program under test at random, if the scenario has
 * /host/preempts: a new thread, or one that holds no lock and is about to send.
 * Later messages then overtake its message.
 *
 * As in PCT (Burckhardt et al., 2010), there are only a few preemptions. The
 * chance of one at a call site falls with its visits, so a frequent site does
 * not use up the time budget. */
#ifndef NATIVE_PREEMPTION_H
#define NATIVE_PREEMPTION_H

#include "tools/nodes/native/linux/threads.h"

/* Records the address of the thread-local count of held locks. */
void preempt_note_locks(const int *n_held);

/* These may preempt the current thread: before it makes this system call, or
 * before it runs. `creator` is the stack pointer at its call of clone(). */
void preempt_at_call(int number, const union argument *a);
void preempt_at_start(uintptr_t creator);

/* Returns "a send" or "its start" if a preemption has begun there since the
 * last call, or else NULL. */
const char *preempt_take_latest(void);

#endif
