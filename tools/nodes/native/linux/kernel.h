/* Remote calls to the simulated kernel in the raftsim process, which has the
 * files and sockets (sim/kernel/calls.def), and its own descriptor numbers. */
#ifndef NATIVE_KERNEL_H
#define NATIVE_KERNEL_H

#include <stddef.h>

/* Makes a call, and waits for the disk if it has to. Each character of `types`
 * is an argument: 'i' an int, 'n' a long, 's' a string, and 'b' a pointer and a
 * size_t. Returns the result, which is negative for an error. */
long kernel_call(const char *name, const char *types, ...);

/* Return the next extra value in the reply to the last kernel_call(). The data
 * is valid until the next call. */
long kernel_next_int(void);
const char *kernel_next_data(size_t *size);

/* Completes the disk call to which the kernel gave the number `ticket`. */
void kernel_take_result(long ticket, long result);

#endif
