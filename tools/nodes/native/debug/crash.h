/* Reports why and where the server under test has crashed or hangs. */
#ifndef NATIVE_CRASH_H
#define NATIVE_CRASH_H

#include <stdint.h>

/* Reports the server's fatal signal, and ends the process with it. `fault` is
 * the address of the instruction that has faulted, or 0. */
_Noreturn void crash_by_signal(int signal, uintptr_t fault);

/* Reports that the server has unexpectedly exited with `code`. Ends the process
 * if raftsim wants details of this event (tracing.h), and otherwise returns. */
void crash_by_exit(int code);

/* Prints where the current thread is, and ends this process. */
_Noreturn void crash_dump_stack(void);

#endif
