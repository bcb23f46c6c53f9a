/* Simulated signals. They come only from the program's own threads. */
#ifndef NATIVE_SIGNALS_H
#define NATIVE_SIGNALS_H

#include <signal.h>

#include "tools/nodes/native/linux/syscalls.h"

/* Raises a signal in the current thread, which may block or ignore it. */
void signals_raise(int signal);

/* Runs the program's handler for the signal in `info` at once, or ends the
 * program if it has none. `context` has the interrupted registers. */
void signals_deliver(siginfo_t *info, ucontext_t *context);

/* Runs the handlers of the current thread's due signals. */
void signals_deliver_due(void);

/* Carries out a system call by `call`, with the mask that one like ppoll()
 * has. Then sets the result in the registers, and runs the due handlers. */
void signals_make_call(int number, const union argument *a,
                       long (*call)(int number, const union argument *a));

#endif
