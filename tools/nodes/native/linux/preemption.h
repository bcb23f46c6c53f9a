/* Preempts threads, if the scenario has /host/preempts: a new thread, or one
 * that has given up its locks and is about to send. Later messages then
 * overtake it.
 *
 * As in PCT (Burckhardt et al., 2010), an incarnation has only a few
 * preemptions. The chance of a call site falls with its visits, so a frequent
 * one does not use up the time that they may take. */
#ifndef NATIVE_PREEMPTION_H
#define NATIVE_PREEMPTION_H

#include "tools/nodes/native/linux/threads.h"

/* Notes where the current thread counts the locks that it holds. */
void preempt_note_locks(const int *n_held);

/* These may preempt the current thread: before it makes this system call, or
 * before it runs. `creator` is the stack pointer at its call of clone(). */
void preempt_at_call(int number, const union argument *a);
void preempt_at_start(uintptr_t creator);

/* Returns "a send" or "its start" if a preemption has begun there since the
 * last call, or else NULL. */
const char *preempt_take_latest(void);

#endif
