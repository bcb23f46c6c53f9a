/* Makes the calls of raftsim's kernel, which has the files and sockets
 * (sim/kernel/calls.def). Descriptors are the kernel's here. */
#ifndef NATIVE_KERNEL_H
#define NATIVE_KERNEL_H

#include <stddef.h>

/* Makes a call, and waits for the disk if it has to. Each character of `types`
 * is an argument: 'i' an int, 'n' a long, 's' a string, and 'b' a pointer and a
 * size_t. Returns the result, which is negative for an error. */
long kernel_call(const char *name, const char *types, ...);

/* Take the next value of the last reply. The data is valid until the next use
 * of this file. */
long kernel_next_int(void);
const char *kernel_next_data(size_t *size);

/* Wakes the thread whose call has waited for the disk with this ticket. */
void kernel_take_result(long ticket, long result);

#endif
