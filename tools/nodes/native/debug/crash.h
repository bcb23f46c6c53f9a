/* Reports to raftsim why and where the program has crashed or hangs. */
#ifndef NATIVE_CRASH_H
#define NATIVE_CRASH_H

#include <stdint.h>

/* Ends this process as the signal would have ended the program. `fault` is the
 * address of the instruction that has faulted, or 0. */
_Noreturn void crash_by_signal(int signal, uintptr_t fault);

/* Reports an exit that the settings do not allow. */
void crash_by_exit(int code);

/* Prints where the current thread is, and ends this process. */
_Noreturn void crash_dump_stack(void);

#endif
