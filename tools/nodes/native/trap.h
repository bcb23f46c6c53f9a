/* The ways from the program into the kit: each system call, the instruction
 * rdtsc, and faults. It also has the program's signals, of which only those
 * that a thread causes itself are delivered. */
#ifndef NATIVE_TRAP_H
#define NATIVE_TRAP_H

#include "tools/nodes/native/kit.h"

/* From now on, code below PROGRAM_END reaches only the kit. */
void trap_begin(void);

/* Carries out a system call, as if the current thread had made it. */
long trap_call(int number, const union argument *a);

/* Returns whether there is a byte at the address. */
bool trap_can_read(const void *address);

/* Delivers a signal to the current thread. */
void trap_raise(int signal);

#endif
