/* With /host/preempts, a new thread can be late, and so can one that has given
 * up its locks and is about to send. Later messages then overtake it.
 *
 * As in PCT (Burckhardt et al., 2010), an incarnation has only a few such
 * holds. The chance of a place falls with its visits, so a frequent one does
 * not use up the time that they may take. */
#ifndef NATIVE_PREEMPTION_H
#define NATIVE_PREEMPTION_H

#include "tools/nodes/native/linux/threads.h"

/* Notes where the current thread counts the locks that it holds. */
void preempt_note_locks(const int *n_held);

/* These may hold the current thread up: before it makes this system call, or
 * before it runs. `creator` is the stack pointer at its call of clone(). */
void preempt_at_call(int number, const union argument *a);
void preempt_at_start(uintptr_t creator);

/* Returns the words for where a hold has begun since the last call, or NULL. */
const char *preempt_take_latest(void);

#endif
