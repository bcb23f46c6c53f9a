/* A vDSO lets a program read the simulated clock without a system call. The
 * runtime of Go reads it at almost every switch of goroutines. */
#ifndef NATIVE_VDSO_H
#define NATIVE_VDSO_H

#include <stdint.h>

/* Maps one among the program's addresses, and returns where. */
uintptr_t vdso_make(void);

#endif
