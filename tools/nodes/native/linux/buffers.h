/* Checks and copies the buffers of the simulated program's system calls. A
 * vector is an array of `count` buffers, its `parts`, as in readv(). */
#ifndef NATIVE_BUFFERS_H
#define NATIVE_BUFFERS_H

#include <sys/uio.h>

#include "tools/nodes/native/linux/bytes.h"

/* The end of the user address space on x86-64. */
#define LINUX_END ((uintptr_t)1 << 47)

/* Returns false for a buffer whose first byte cannot be read, or that has a
 * size such as -1. Its other bytes are not looked at. */
bool buffer_is_valid(const void *data, size_t size);

/* Returns -errno, as Linux would, for a vector with an invalid part, or 0. */
long vector_check(const struct iovec *parts, size_t count);

/* Appends all parts of a vector to `all`. */
void vector_gather(const struct iovec *parts, size_t count,
                   struct sim_text *all);
size_t vector_size(const struct iovec *parts, size_t count); /* in bytes */
/* Copies `size` bytes of `data` into the parts, in their order. */
void vector_scatter(const struct iovec *parts, const char *data, size_t size);

/* Returns whether a byte can be read. If the read faults, the signal handler
 * jumps to the assembly label buffer__unreadable, which returns false. */
bool buffer__can_read(const void *address);
extern const char buffer__unreadable[];

#endif
