/* Simulated signals. They come only from the program's own threads. */
#ifndef NATIVE_SIGNALS_H
#define NATIVE_SIGNALS_H

#include <signal.h>

#include "tools/nodes/native/linux/syscalls.h"

/* Makes a signal pending for the current thread, which may block or ignore it.
 * Its handler runs when the thread's system call ends. `code` is SI_USER or
 * SI_TKILL. */
void signals_raise(int signal, int code);

/* Runs the program's handler for the fault in `info`, or ends the program if it
 * has none or blocks the signal. `context` has the interrupted registers. */
void signals_deliver_fault(siginfo_t *info, ucontext_t *context);

/* Runs the handlers of the current thread's due signals. */
void signals_deliver_due(void);

/* For execve(): ends the program's other threads, and waits for that. */
void signals_end_other_threads(void);

/* For execve(): gives each signal that is not ignored its default action. */
void signals_forget_handlers(void);

/* Carries out a system call by `call`, with the mask that one like ppoll()
 * has. Then sets the result in the registers, and runs the due handlers. */
void signals_make_call(int number, const union argument *a,
                       long (*call)(int number, const union argument *a));

#endif
