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

/* Records where the current thread counts the locks that it holds. NULL
 * means that this is not known, as in a new program. */
void preempt_note_locks(const int *n_held);

/* May preempt this thread before system call `number` with arguments `a`. */
void preempt_at_call(int number, const union argument *a);
/* May preempt a new thread. `creator` is its parent's stack pointer at clone(),
 * which stands for the call site. */
void preempt_at_start(uintptr_t creator);

/* Returns "a send" or "its start": where a thread was preempted since the last
 * call of this function. Returns NULL if none was. */
const char *preempt_take_latest(void);

#endif
