/* Simulated signals. A thread gets only those that it causes itself. */
#ifndef NATIVE_SIGNALS_H
#define NATIVE_SIGNALS_H

#include <signal.h>

/* Raises a signal in the current thread, which may block or ignore it. */
void signals_raise(int signal);

/* Runs the program's handler for the signal in `info` at once, or ends the
 * program if it has none. `context` has the interrupted registers. */
void signals_deliver(siginfo_t *info, ucontext_t *context);

#endif
