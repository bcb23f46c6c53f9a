/* Reports to raftsim why and where the server under test has crashed or
 * hangs. */
#ifndef NATIVE_CRASH_H
#define NATIVE_CRASH_H

#include <stdint.h>

/* Reports the server's fatal signal, and ends the process with it. `fault` is
 * the address of the instruction that has faulted, or 0. */
_Noreturn void crash_by_signal(int signal, uintptr_t fault);

/* Reports an unexpected exit of the server. It may return. */
void crash_by_exit(int code);

/* Prints where the current thread is, and ends this process. */
_Noreturn void crash_dump_stack(void);

#endif
