/* Lets other threads run while one spins without a system call.
 *
 * A real timer notices such a thread at a moment that does not repeat, so the
 * timer only starts a proof. The thread is single-stepped until its registers
 * recur, and then for a second lap, which has to leave them and all memory as
 * they were. It would then loop for ever, and so it yields, at an instruction
 * that depends only on the loop. A loop that counts is never interrupted. */
#ifndef NATIVE_SPINNING_H
#define NATIVE_SPINNING_H

#include <signal.h>
#include <stdbool.h>

/* Has to see each real signal, with the registers that it has interrupted.
 * Returns true if it was the timer's SIGVTALRM, or the trap of a step. */
bool spinning_take_signal(const siginfo_t *info, ucontext_t *context);

#endif
