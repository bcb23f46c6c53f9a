/* The ways from the program into the kit: each system call, the instruction
 * rdtsc, and faults. */
#ifndef NATIVE_TRAP_H
#define NATIVE_TRAP_H

/* From now on, code below PROGRAM_END reaches only the kit. */
void trap_begin(void);

#endif
